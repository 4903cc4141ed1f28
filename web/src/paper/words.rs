//! What is said on a handout, and of a QR code.

use crate::paper::code::LONGEST;
use crate::words::{Language, choose, say};

/// A fixed text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PaperWord {
    /// A button: the story is printed.
    PrintHandout,
    /// A button: the run is printed.
    Print,
    /// Beside the code of a handout.
    PlayIt,
    /// In place of a code whose link would open only on this computer.
    NoCodeForLocal,
    /// Below a question.
    Cover,
    /// In place of an answer that takes many runs, where the browser has not waited for it.
    FuturesAnswer,
    /// While such an answer is counted.
    Counting,
}

impl Language {
    /// A fixed text of a handout or a code.
    pub(crate) const fn paper(self, word: PaperWord) -> &'static str {
        match word {
            PaperWord::PrintHandout => choose!(self, "Print a handout", "Cetak lembar kerja"),
            PaperWord::Print => choose!(self, "Print", "Cetak"),
            PaperWord::PlayIt => choose!(
                self,
                "Scan the code to play this story and try your own faults.",
                "Pindai kodenya untuk memutar cerita ini dan mengutak-atiknya.",
            ),
            PaperWord::NoCodeForLocal => choose!(
                self,
                "No QR code: this page's address works only on the computer that serves it. For a \
                 code that phones can open, use a published copy of Lockstep.",
                "Tanpa kode QR: alamat halaman ini hanya berfungsi di komputer yang menyajikannya. \
                 Agar kodenya bisa dibuka ponsel, gunakan Lockstep yang sudah dipublikasikan.",
            ),
            PaperWord::Cover => choose!(
                self,
                "Answer before you turn the page.",
                "Jawab dulu sebelum membalik halaman.",
            ),
            PaperWord::Counting => choose!(
                self,
                "Playing futures for the handout's answers…",
                "Menjalankan masa depan untuk jawaban lembar kerja…",
            ),
            PaperWord::FuturesAnswer => choose!(
                self,
                "This answer needs many simulated runs. Use the page's print button to include it.",
                "Jawaban ini perlu banyak simulasi. Gunakan tombol cetak di halaman agar ikut \
                 tercetak.",
            ),
        }
    }

    /// Why a link has no code.
    pub(super) fn too_long_for_code(self, length: usize) -> String {
        say!(
            self,
            "This link has {length} characters, but a scannable QR code holds only {LONGEST}. \
             Share the link itself, or the run as a file.",
            "Tautan ini {length} karakter, sedangkan kode QR yang bisa dipindai hanya memuat \
             {LONGEST}. Bagikan tautannya saja, atau simulasinya sebagai berkas.",
        )
    }
}
