//! The lab's words. The names and values of a user's program are never looked up here.

use crate::labs::declared::dictionary::{Dictionary, Entry, brief, entry, event};

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: ["Your code", "Kode Anda"],
    subject: ["Your own protocol in JavaScript", "Protokol Anda sendiri dalam JavaScript"],
    entries: ENTRIES,
};

const ENTRIES: &[Entry] = &[
    entry("challenge", "Challenge", "Tantangan").about(
        "Sets the clients' requests and the checks. The code stays the same.",
        "Menentukan permintaan klien dan ujinya. Kodenya tetap sama.",
    ),
    entry("blank", "Any protocol", "Protokol bebas"),
    entry("echo", "Echo", "Echo"),
    entry("exactly-once", "Exactly once", "Tepat sekali"),
    entry("broadcast", "Broadcast", "Broadcast"),
    entry("causal-order", "Causal order", "Urutan kausal"),
    entry("register", "Register", "Register"),
    entry("election", "Election", "Pemilihan"),
    entry("one-decision", "One decision", "Satu keputusan"),
    entry("raft-store", "Raft store", "Penyimpanan Raft"),
    entry("client_pause", "Clients' pause", "Jeda klien").about(
        "The longest time that a client waits before its next request.",
        "Waktu terlama klien menunggu sebelum permintaan berikutnya.",
    ),
    // Checks.
    entry("code_no_error", "No error", "Tanpa galat").about(
        "The code throws no error, and its assertions hold.",
        "Kode tidak melempar galat, dan semua assert-nya terpenuhi.",
    ),
    entry("code_bounded_work", "Bounded work", "Kerja terbatas").about(
        "The code stays within its limits on work, memory and messages.",
        "Kode tetap dalam batas kerja, memori, dan pesannya.",
    ),
    entry("code_right_answers", "Right answers", "Jawaban benar").about(
        "Each answer that a client gets is one that the challenge allows.",
        "Setiap jawaban yang diterima klien diperbolehkan oleh tantangannya.",
    ),
    entry("code_right_deliveries", "Right deliveries", "Penyerahan benar").about(
        "Posted values are delivered once, in the order that the challenge asks for.",
        "Nilai yang diposting disampaikan sekali, dalam urutan yang diminta tantangannya.",
    ),
    entry("code_fields_shown", "Fields shown", "Field ditampilkan").about(
        "The code shows the fields that the challenge asks for.",
        "Kode menampilkan field yang diminta tantangannya.",
    ),
    entry("code_one_leader", "One leader per term", "Satu leader per term").about(
        "Each term has at most one leader, which has heard from a majority.",
        "Setiap term punya paling banyak satu leader, yang sudah mendengar dari mayoritas.",
    ),
    entry("code_log_safe", "Committed entries stay", "Entri yang di-commit bertahan").about(
        "Committed entries agree, cannot be lost, and hold every answered write.",
        "Entri yang di-commit sama di semua server, tidak bisa hilang, dan memuat setiap \
         penulisan yang dijawab.",
    ),
    entry("code_progress", "Progress", "Kemajuan").about(
        "Once faults stop, the challenge's work gets done.",
        "Setelah gangguan berhenti, tugas tantangannya selesai.",
    ),
    // The clients' messages keep the types that the code sees.
    entry("request", "request", "request"),
    entry("reply", "reply", "reply"),
    entry("redirect", "redirect", "redirect"),
    // States.
    entry("running", "running", "berjalan"),
    entry("follower", "follower", "follower"),
    entry("candidate", "candidate", "kandidat"),
    entry("leader", "leader", "leader"),
    entry("waiting", "waiting", "menunggu"),
    entry("stopped", "stopped", "berhenti"),
    // Fields and timers of the built-in nodes, and metrics.
    entry("answer", "answer", "jawaban"),
    entry("id", "id", "id"),
    entry("echoes", "echoes", "echo"),
    entry("term", "term", "term"),
    entry("commit", "commit index", "indeks commit"),
    entry("work timer", "next request", "permintaan berikutnya"),
    // The user's requests.
    entry("value", "value", "nilai"),
    entry("next_request", "next request", "permintaan berikutnya"),
    event(
        "request",
        "{node} gets a request with the value {value}.",
        "{node} menerima request dengan nilai {value}.",
    ),
    brief("request", "{node}: request {value}", "{node}: request {value}"),
    event(
        "next_request",
        "{node} makes its next request now.",
        "{node} mengirim permintaan berikutnya sekarang.",
    ),
    brief("next_request", "{node} asks", "{node} meminta"),
];
