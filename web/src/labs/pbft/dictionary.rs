//! The words of the PBFT lab.

use crate::labs::declared::dictionary::{Dictionary, Entry, entry, joined};
use crate::labs::pbft::checks::CHECKS;
use crate::labs::pbft::rules::RULES;
use crate::labs::pbft::sentences::SENTENCES;
use crate::words::text;

/// The lab's words.
pub const WORDS: Dictionary = Dictionary {
    name: text!("PBFT", "PBFT"),
    subject: text!("Byzantine fault tolerance", "Toleransi kesalahan Bizantium"),
    entries: &joined::<{ TERMS.len() + CHECKS.len() + RULES.len() + SENTENCES.len() }>(&[
        TERMS, CHECKS, RULES, SENTENCES,
    ]),
};

/// The labels, the settings and the stories.
const TERMS: &[Entry] = &[
    // States and timers.
    entry("backup", text!("backup", "backup")),
    entry("primary", text!("primary", "primary")),
    entry("changing_view", text!("changing view", "berganti view")),
    entry("election timer", text!("view timer", "timer view")),
    entry("retransmission timer", text!("resend timer", "timer kirim ulang")),
    // Messages.
    entry("request", text!("request", "permintaan")),
    entry("pre_prepare", text!("pre-prepare", "pre-prepare")),
    entry("prepare", text!("prepare", "prepare")),
    entry("commit", text!("commit", "commit")),
    entry("reply", text!("reply", "balasan")),
    entry("fast_read", text!("fast read", "baca cepat")),
    entry("checkpoint", text!("checkpoint", "checkpoint")),
    entry("view_change", text!("view change", "pergantian view")),
    entry("new_view", text!("new view", "view baru")),
    entry("status", text!("status", "status")),
    entry("state_transfer", text!("state transfer", "transfer state")),
    entry("decision", text!("decision", "keputusan")),
    // A write on the map. Every replica replies, so the client's part is no round trip.
    entry("leader of writes", text!("primary", "primary")),
    entry("write by the client", text!("request and reply", "permintaan dan balasan"))
        .about(text!("client", "klien")),
    entry("write among servers", text!("phases among a quorum", "fase-fase dalam kuorum"))
        .about(text!("phases", "fase")),
    // Fields, facts and their values.
    entry("view", text!("view", "view")),
    entry("executed", text!("last executed number", "nomor terakhir yang dijalankan")),
    entry("stable", text!("stable checkpoint", "checkpoint stabil")),
    entry("awaited", text!("clients with open requests", "klien yang masih menunggu")),
    entry(
        "log_length",
        text!("numbers decided without a gap", "nomor yang diputuskan tanpa celah"),
    ),
    entry("agreed", text!("honest replicas agree", "replika jujur sepakat")),
    entry("tolerated", text!("liars tolerated (f)", "pembohong yang ditoleransi (f)")),
    entry("none", text!("none", "tidak ada")),
    entry("several", text!("several", "lebih dari satu")),
    entry("null", text!("the null request", "permintaan null")),
    entry("forged", text!("a forged request", "permintaan palsu")),
    // Parameters and settings.
    entry("quorum", text!("Quorum", "Kuorum")).about(text!(
        "The matching votes that a replica needs. 0 means the smallest safe number: 3 of 4, 4 of 5 \
         or 6, and 5 of 7. Three replicas tolerate no liar.",
        "Jumlah suara cocok yang dibutuhkan replika. 0 berarti jumlah aman terkecil: 3 dari 4, 4 \
         dari 5 atau 6, dan 5 dari 7. Tiga replika tidak tahan terhadap pembohong."
    )),
    entry("view_timeout", text!("View timeout", "Timeout view")).about(text!(
        "A backup that waits this long for a request asks for a new primary. The time doubles with \
         each view that executes nothing.",
        "Backup yang menunggu permintaan selama ini meminta primary baru. Waktunya berlipat dua \
         pada tiap view yang tidak menjalankan apa pun."
    )),
    entry("resend_interval", text!("Resend interval", "Interval kirim ulang")).about(text!(
        "After this time without progress, a client sends its request to all replicas, and a \
         replica asks for what it lacks.",
        "Jika selama ini tidak ada kemajuan, klien mengirim permintaannya ke semua replika, dan \
         replika meminta apa yang belum dimilikinya."
    )),
    entry("checkpoint_interval", text!("Checkpoint interval", "Interval checkpoint")).about(text!(
        "The number of requests between two checkpoints. A stable checkpoint replaces the log \
         before it.",
        "Jumlah permintaan di antara dua checkpoint. Checkpoint yang stabil menggantikan log \
         sebelumnya."
    )),
    entry("fast_reads", text!("Fast reads", "Baca cepat")).about(text!(
        "Replicas answer reads without ordering them. Clients then need a quorum of matching \
         replies, for writes too.",
        "Replika menjawab pembacaan tanpa mengurutkannya. Klien lalu butuh balasan yang sama dari \
         kuorum, juga untuk penulisan."
    )),
    // Stories.
    entry("pbft-normal-case", text!("Three phases", "Tiga fase"))
        .about(text!(
            "How do replicas agree if any one of them might lie?",
            "Bagaimana replika sepakat jika salah satunya bisa berbohong?"
        ))
        .guide(text!(
            "Crash one backup before the request, and then two. When does c1 get no answer?",
            "Matikan satu backup sebelum permintaan, lalu dua. Kapan c1 tidak dijawab?"
        )),
    entry("pbft-lying-primary", text!("A lying primary", "Primary yang berbohong"))
        .about(text!(
            "Can a lying primary make the backups disagree?",
            "Bisakah primary yang berbohong memecah para backup?"
        ))
        .guide(text!(
            "Give n1's copies other peers. Can you get both A and B executed as number 1?",
            "Ubah lawan bicara kembaran n1. Bisakah A dan B sama-sama dijalankan sebagai nomor 1?"
        )),
    entry("pbft-wrong-reply", text!("A wrong reply", "Balasan yang salah"))
        .about(text!(
            "A wrong reply arrives first. Does the client believe it?",
            "Balasan yang salah tiba lebih dulu. Apakah klien percaya?"
        ))
        .guide(text!(
            "Let n3 send wrong results too. What does c1 accept?",
            "Buat n3 juga mengirim hasil yang salah. Apa yang diterima c1?"
        )),
    entry("pbft-three-replicas", text!("Three replicas, one liar", "Tiga replika, satu pembohong"))
        .about(text!(
            "Three replicas survive a crash. Do they survive a liar?",
            "Tiga replika tahan terhadap crash. Tahankah terhadap pembohong?"
        ))
        .guide(text!(
            "Start a new run with a quorum of 3, and keep the interventions.",
            "Mulai simulasi baru dengan kuorum 3, dan pertahankan intervensinya."
        )),
    entry("pbft-three-unanimous", text!("Three replicas, three votes", "Tiga replika, tiga suara"))
        .about(text!(
            "Does it help if all three replicas must agree?",
            "Apakah menolong jika ketiga replika harus setuju?"
        ))
        .guide(text!(
            "Start a new run with four replicas, and let one of them talk to nobody.",
            "Mulai simulasi baru dengan empat replika, dan buat salah satunya diam."
        )),
    entry("pbft-two-liars", text!("Two liars among four", "Dua pembohong di antara empat"))
        .about(text!(
            "What if two of four replicas lie?",
            "Bagaimana jika dua dari empat replika berbohong?"
        ))
        .guide(text!(
            "Try the same with seven replicas. How many liars does it take?",
            "Coba hal yang sama dengan tujuh replika. Berapa pembohong yang diperlukan?"
        )),
    entry("pbft-view-change", text!("A view change", "Pergantian view"))
        .about(text!(
            "The primary fails mid-request. Does the request keep its number?",
            "Primary gagal di tengah permintaan. Apakah nomornya tetap?"
        ))
        .guide(text!(
            "Select a view change in flight to see the certificate that it carries.",
            "Pilih pesan pergantian view yang sedang dikirim untuk melihat sertifikatnya."
        )),
    entry("pbft-checkpoint", text!("Checkpoints", "Checkpoint"))
        .about(text!(
            "How does a replica catch up once the log is discarded?",
            "Bagaimana replika menyusul setelah log dibuang?"
        ))
        .guide(text!(
            "Let n1 send wrong results to n4 before it restarts. Whose state does n4 install?",
            "Buat n1 mengirim hasil salah ke n4 sebelum n4 hidup lagi. State siapa yang dipasang \
             n4?"
        )),
    entry("pbft-fast-read", text!("Fast reads", "Baca cepat"))
        .about(text!(
            "What does it cost to let reads skip the three phases?",
            "Apa akibatnya jika pembacaan melewati tiga fase?"
        ))
        .guide(text!(
            "Plant the bug “Decisions are not forwarded” before the last write. Is c1 answered?",
            "Tanam bug “Keputusan tidak diteruskan” sebelum penulisan terakhir. Apakah c1 dijawab?"
        )),
];
