//! The view before any file is open: where to drop files, and which files are read.

use lockstep_core::recording::MAX_BYTES;
use yew::prelude::*;

use super::{button, chooser, files};
use crate::recording::Action;
use crate::ui::Page;
use crate::words::{choose, say};

/// The function with which a program prints its events, from the documented example.
const PYTHON: &str = include_str!("../../../../docs/examples/lockstep_trace.py");

pub(super) fn start(page: &Page<Action>) -> Html {
    let (language, max_mib) = (page.language, MAX_BYTES >> 20);
    let format = |name: &'static str, about: &'static str| {
        html! {
            <div><dt>{ name }</dt><dd>{ about }</dd></div>
        }
    };
    html! {
        <>
            <section class="drop-zone">
                <h3>
                    { choose!(
                        language,
                        "Who led when, and which answer was wrong?",
                        "Siapa memimpin kapan, dan jawaban mana yang salah?",
                    ) }
                </h3>
                <p>
                    { say!(
                        language,
                        "Drop all files of one cluster here, together. They may be gzipped, and \
                         have up to {max_mib} MiB.",
                        "Seret semua berkas dari satu klaster ke sini sekaligus. Boleh dalam \
                         gzip, hingga {max_mib} MiB.",
                    ) }
                </p>
                <div>
                    { chooser(
                        page,
                        "primary",
                        choose!(language, "Open files…", "Buka berkas…"),
                        Action::Open,
                    ) }
                    { button(
                        page,
                        choose!(language, "Show an example", "Tampilkan contoh"),
                        Action::Open(Vec::new()),
                    ) }
                </div>
            </section>
            <dl class="known-formats">
                { format("etcd", choose!(
                    language,
                    "Each member's log, in JSON or text, also from journalctl or kubectl logs.",
                    "Log tiap anggota, JSON atau teks, juga dari journalctl atau kubectl logs.",
                )) }
                { format(choose!(language, "Client histories", "Riwayat klien"), choose!(
                    language,
                    "Jepsen's history.edn, history.txt or jepsen.log, Porcupine's files, or \
                     operations in JSON.",
                    "history.edn, history.txt, atau jepsen.log dari Jepsen, berkas Porcupine, \
                     atau operasi dalam JSON.",
                )) }
                { format("Maelstrom", choose!(
                    language,
                    "jepsen.log of a test with --log-net-send and --log-net-recv.",
                    "jepsen.log dari uji dengan --log-net-send dan --log-net-recv.",
                )) }
                { format(choose!(language, "Your own program", "Program Anda sendiri"), choose!(
                    language,
                    "One JSON object for each event, printed as below. A shared recording is \
                     such a file.",
                    "Satu objek JSON per peristiwa, dicetak seperti di bawah. Rekaman yang \
                     dibagikan juga berkas seperti ini.",
                )) }
            </dl>
            <pre class="trace-code" tabindex="0" role="group" aria-label="Python">
                <code>{ PYTHON }</code>
            </pre>
            <p class="recorded-note">{ files::no_link(language) }</p>
        </>
    }
}
