//! The lab's words. The names and values of a user's program are never looked up here.

use crate::labs::declared::dictionary::{Dictionary, Entry, brief, entry, event};
use crate::words::text;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Your code", "Kode Anda"),
    subject: text!("Your own protocol in JavaScript", "Protokol Anda sendiri dalam JavaScript"),
    entries: ENTRIES,
};

const ENTRIES: &[Entry] = &[
    entry("challenge", text!("Challenge", "Tantangan")).about(text!(
        "Sets the clients' requests and the checks. The code stays the same.",
        "Menentukan permintaan klien dan ujinya. Kodenya tetap sama."
    )),
    entry("blank", text!("Any protocol", "Protokol bebas")),
    entry("echo", text!("Echo", "Echo")),
    entry("exactly-once", text!("Exactly once", "Tepat sekali", context = "a challenge's name")),
    entry("broadcast", text!("Broadcast", "Broadcast")),
    entry("causal-order", text!("Causal order", "Urutan kausal")),
    entry("register", text!("Register", "Register", context = "a replicated register")),
    entry("election", text!("Election", "Pemilihan")),
    entry("one-decision", text!("One decision", "Satu keputusan")),
    entry("raft-store", text!("Raft store", "Penyimpanan Raft")),
    entry("client_pause", text!("Clients' pause", "Jeda klien")).about(text!(
        "The longest time that a client waits before its next request.",
        "Waktu terlama klien menunggu sebelum permintaan berikutnya."
    )),
    // Checks.
    entry("code_no_error", text!("No error", "Tanpa galat")).about(text!(
        "The code throws no error, and its assertions hold.",
        "Kode tidak melempar galat, dan semua assert-nya terpenuhi."
    )),
    entry("code_bounded_work", text!("Bounded work", "Kerja terbatas")).about(text!(
        "The code stays within its limits on work, memory and messages.",
        "Kode tetap dalam batas kerja, memori, dan pesannya."
    )),
    entry("code_right_answers", text!("Right answers", "Jawaban benar")).about(text!(
        "Each answer that a client gets is one that the challenge allows.",
        "Setiap jawaban yang diterima klien diperbolehkan oleh tantangannya."
    )),
    entry("code_right_deliveries", text!("Right deliveries", "Penyerahan benar")).about(text!(
        "Posted values are delivered once, in the order that the challenge asks for.",
        "Nilai yang diposting disampaikan sekali, dalam urutan yang diminta tantangannya."
    )),
    entry("code_fields_shown", text!("Fields shown", "Field ditampilkan")).about(text!(
        "The code shows the fields that the challenge asks for.",
        "Kode menampilkan field yang diminta tantangannya."
    )),
    entry("code_one_leader", text!("One leader per term", "Satu leader per term")).about(text!(
        "Each term has at most one leader, which has heard from a majority.",
        "Setiap term punya paling banyak satu leader, yang sudah mendengar dari mayoritas."
    )),
    entry("code_log_safe", text!("Committed entries stay", "Entri yang di-commit bertahan")).about(
        text!(
            "Committed entries agree, cannot be lost, and hold every answered write.",
            "Entri yang di-commit sama di semua server, tidak bisa hilang, dan memuat setiap \
             penulisan yang dijawab."
        ),
    ),
    entry("code_progress", text!("Progress", "Kemajuan")).about(text!(
        "Once faults stop, the challenge's work gets done.",
        "Setelah gangguan berhenti, tugas tantangannya selesai."
    )),
    // The clients' messages keep the types that the code sees.
    entry("request", text!("request", "request", context = "a message type in JavaScript")),
    entry("reply", text!("reply", "reply", context = "a message type in JavaScript")),
    entry("redirect", text!("redirect", "redirect", context = "a message type in JavaScript")),
    // States.
    entry("running", text!("running", "berjalan")),
    entry("follower", text!("follower", "follower")),
    entry("candidate", text!("candidate", "kandidat")),
    entry("leader", text!("leader", "leader")),
    entry("waiting", text!("waiting", "menunggu")),
    entry("stopped", text!("stopped", "berhenti")),
    // Fields and timers of the built-in nodes, and metrics.
    entry("answer", text!("answer", "jawaban", context = "noun")),
    entry("id", text!("id", "id")),
    entry("echoes", text!("echoes", "echo")),
    entry("term", text!("term", "term")),
    entry("commit", text!("commit index", "indeks commit")),
    entry("work timer", text!("next request", "permintaan berikutnya")),
    // The user's requests.
    entry("value", text!("value", "nilai")),
    entry("next_request", text!("next request", "permintaan berikutnya")),
    event(
        "request",
        text!(
            "{node} gets a request with the value {value}.",
            "{node} menerima request dengan nilai {value}."
        ),
    ),
    brief("request", text!("{node}: request {value}", "{node}: request {value}")),
    event(
        "next_request",
        text!(
            "{node} makes its next request now.",
            "{node} mengirim permintaan berikutnya sekarang."
        ),
    ),
    brief("next_request", text!("{node} asks", "{node} meminta")),
];
