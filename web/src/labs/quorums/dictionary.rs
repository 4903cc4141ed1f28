//! The words of the quorums lab.

use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::labs::quorums::checks::CHECKS;
use crate::labs::quorums::rules::RULES;
use crate::labs::quorums::sentences::SENTENCES;
use crate::words::text;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("Quorums", "Kuorum"),
    subject: text!("Replication without a leader", "Replikasi tanpa leader"),
    entries: &joined::<{ TERMS.len() + CHECKS.len() + RULES.len() + SENTENCES.len() }>(&[
        TERMS, CHECKS, RULES, SENTENCES,
    ]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States.
    entry("replica", text!("replica", "replika")),
    entry("coordinating", text!("coordinates", "koordinator")),
    entry("fallback", text!("fallback", "cadangan")),
    entry("keeping_hints", text!("keeps hints", "menyimpan hint")),
    // Messages and timers.
    entry("client_request", text!("request", "permintaan")),
    entry("client_answer", text!("answer", "jawaban")),
    entry("query", text!("query", "kueri")),
    entry("reply", text!("reply", "balasan")),
    entry("store", text!("store", "simpan")),
    entry("stored", text!("stored", "tersimpan")),
    entry("handoff", text!("handoff", "handoff")),
    entry("handed_off", text!("handed off", "sudah diserahkan")),
    entry("copies", text!("copies", "salinan")),
    entry("heartbeat timer", text!("anti-entropy", "anti-entropy")),
    entry("retransmission timer", text!("handoff", "handoff")),
    // A write on the map.
    entry("leader of writes", text!("coordinator", "koordinator")),
    entry("write among servers", text!("to a quorum and back", "ke kuorum dan kembali"))
        .about(text!("to quorum", "ke kuorum")),
    // Fields, facts and options.
    entry("hints", text!("hints", "hint")),
    entry("most_siblings", text!("most values of a key", "nilai terbanyak per kunci")),
    entry("key", text!("key", "kunci")),
    entry("keys", text!("keys", "kunci")),
    entry("value", text!("value", "nilai")),
    entry("version", text!("version", "versi")),
    entry("context", text!("context", "konteks", context = "a write's causal context")),
    entry("hint_for", text!("hint for", "hint untuk")),
    entry("client", text!("client", "klien")),
    entry("request", text!("request", "permintaan")),
    entry("converged", text!("replicas agree", "replika sama")),
    entry("stale_reads", text!("stale reads", "pembacaan usang")),
    entry("reversed_reads", text!("reads that went back in time", "pembacaan yang mundur")),
    entry("lost_writes", text!("lost writes", "penulisan yang hilang")),
    entry("counter", text!("counter", "penghitung")),
    entry("clock", text!("clock", "jam", context = "versions by wall clock")),
    entry("vector", text!("vector", "vektor")),
    entry("blocking", text!("blocking", "menunggu")),
    entry("background", text!("background", "di latar")),
    entry("off", text!("off", "mati")),
    entry("sloppy", text!("sloppy", "sloppy")),
    // Parameters and settings.
    entry("replicas", text!("Replicas (N)", "Replika (N)")).about(text!(
        "The first N servers hold every key. The others are fallbacks.",
        "N server pertama menyimpan semua kunci. Sisanya adalah cadangan."
    )),
    entry("versions", text!("Versions", "Versi")).about(text!(
        "Counter: the highest in a quorum plus one, as in ABD. Clock: the last writer wins. \
         Vector: concurrent writes stay as siblings.",
        "Penghitung: yang tertinggi di kuorum tambah satu, seperti di ABD. Jam: penulis terakhir \
         menang. Vektor: penulisan konkuren disimpan sebagai sibling."
    )),
    entry("replica_timeout", text!("Replica timeout", "Timeout replika")).about(text!(
        "After this time, the coordinator asks a silent replica again, and turns to a fallback.",
        "Setelah waktu ini, koordinator bertanya lagi ke replika yang diam, dan beralih ke \
         cadangan."
    )),
    entry("read_replies", text!("Read quorum (R)", "Kuorum baca (R)")).about(text!(
        "The replies that a read needs, at most N.",
        "Jumlah balasan yang dibutuhkan pembacaan, paling banyak N."
    )),
    entry("write_acks", text!("Write quorum (W)", "Kuorum tulis (W)")).about(text!(
        "The acknowledgements that a write needs, at most N. With R + W > N, strict read and write \
         quorums overlap.",
        "Jumlah konfirmasi yang dibutuhkan penulisan, paling banyak N. Dengan R + W > N, kuorum \
         baca dan tulis yang ketat selalu beririsan."
    )),
    entry("read_repair", text!("Read repair", "Read repair")).about(text!(
        "Blocking: a read writes its result back to W replicas before it answers. Background: it \
         answers first.",
        "Menunggu: pembacaan menulis balik hasilnya ke W replika sebelum menjawab. Di latar: ia \
         menjawab dulu."
    )),
    entry("fallbacks", text!("Fallbacks", "Cadangan")).about(text!(
        "Hints: a fallback keeps the writes for a silent replica. Sloppy: its replies also count \
         towards quorums.",
        "Hint: cadangan menyimpan penulisan untuk replika yang diam. Sloppy: balasannya juga \
         dihitung dalam kuorum."
    )),
    entry("anti_entropy", text!("Anti-entropy", "Anti-entropy")).about(text!(
        "The interval at which a replica sends its copies to another. 0 switches it off.",
        "Interval replika mengirim salinannya ke replika lain. 0 berarti mati."
    )),
    // Stories.
    entry("quorums-meet", text!("Do the quorums meet?", "Apakah kuorumnya bertemu?"))
        .about(text!(
            "A write is done. Does the next read see it?",
            "Penulisan sudah selesai. Apakah pembacaan berikutnya melihatnya?"
        ))
        .guide(text!(
            "Set W = 3 and R = 1. Then crash a replica: which requests are still answered?",
            "Atur W = 3 dan R = 1. Lalu matikan satu replika: permintaan mana yang masih dijawab?"
        )),
    entry("quorums-back-in-time", text!("Back in time", "Mundur ke masa lalu"))
        .about(text!(
            "One read sees a new value. Must the next?",
            "Satu pembacaan melihat nilai baru. Haruskah yang berikutnya juga?"
        ))
        .guide(text!(
            "Open Clients in the details to see why no order of the operations fits.",
            "Buka Klien di rincian untuk melihat mengapa tak ada urutan operasi yang cocok."
        )),
    entry("quorums-last-writer", text!("The last writer loses", "Penulis terakhir kalah"))
        .about(text!(
            "Clocks order the writes. Does the last writer win?",
            "Jam mengurutkan penulisan. Apakah penulis terakhir menang?"
        ))
        .guide(text!(
            "Go back, and write at n2 at other times. From when on does the write stay?",
            "Mundurlah, lalu tulis di n2 pada waktu lain. Mulai kapan penulisannya bertahan?"
        )),
    entry("quorums-two-carts", text!("Two carts", "Dua keranjang"))
        .about(text!(
            "Two clients change one cart at once. What does a read return?",
            "Dua klien mengubah satu keranjang sekaligus. Apa hasil pembacaan?"
        ))
        .guide(text!(
            "Start a new run with versions from clocks, and keep the interventions. Which item \
             does c1's second read lack?",
            "Mulai simulasi baru dengan versi dari jam, dan pertahankan intervensinya. Barang mana \
             yang hilang dari pembacaan kedua c1?"
        )),
    entry("quorums-sloppy", text!("A sloppy quorum", "Sloppy quorum"))
        .about(text!(
            "Fallbacks acknowledge a write. Does R + W > N still help?",
            "Cadangan mengonfirmasi penulisan. Apakah R + W > N masih menolong?"
        ))
        .guide(text!(
            "Set the fallbacks to hints before the partition. When is c2's write done?",
            "Atur cadangan ke hint sebelum partisi. Kapan penulisan c2 selesai?"
        )),
    entry("quorums-cap", text!("The CAP theorem", "Teorema CAP"))
        .about(text!(
            "CAP: the network splits. Who is answered?",
            "CAP: jaringan terbelah. Siapa yang dijawab?"
        ))
        .guide(text!(
            "Compare with the same partition in Raft: search the stories for “minority”.",
            "Bandingkan dengan partisi yang sama di Raft: cari “minoritas” di daftar cerita."
        )),
];
