//! The rules of PBFT, in our own words.

use crate::labs::declared::dictionary::{Entry, heading, rule};
use crate::words::text;

pub(super) const RULES: &[Entry] = &[
    heading("ordering", text!("The three phases", "Tiga fase")),
    heading("state", text!("Execution and checkpoints", "Eksekusi dan checkpoint")),
    heading("client", text!("Client", "Klien")),
    heading("view_change", text!("View change", "Pergantian view")),
    heading("catch_up", text!("Catching up", "Menyusul")),
    rule(
        "assign",
        text!(
            "The primary gives each request the next number, and sends a pre-prepare.",
            "Primary memberi tiap permintaan nomor berikutnya, dan mengirim pre-prepare."
        ),
    ),
    rule(
        "accept",
        text!(
            "A backup accepts one signed request for each view and number, and sends a prepare.",
            "Backup menerima satu permintaan bertanda tangan untuk tiap view dan nomor, lalu \
             mengirim prepare."
        ),
    ),
    rule(
        "refuse",
        text!(
            "A backup refuses a second request for a number, and any request that no client \
             signed.",
            "Backup menolak permintaan kedua untuk satu nomor, dan permintaan tanpa tanda tangan \
             klien."
        ),
    ),
    rule(
        "prepare",
        text!(
            "With a quorum of matching prepares, a replica is prepared and sends a commit.",
            "Dengan prepare yang cocok dari kuorum, replika menjadi prepared dan mengirim commit."
        ),
    ),
    rule(
        "decide",
        text!(
            "With a quorum of matching commits, a number is decided in every view.",
            "Dengan commit yang cocok dari kuorum, sebuah nomor diputuskan untuk semua view."
        ),
    ),
    rule(
        "execute",
        text!(
            "A replica executes a number once a quorum has committed it and all lower ones are \
             executed.",
            "Replika menjalankan nomor setelah kuorum meng-commit-nya dan semua nomor sebelumnya \
             dijalankan."
        ),
    ),
    rule(
        "stabilize",
        text!(
            "A checkpoint is stable once a quorum has signed the same digest.",
            "Checkpoint stabil begitu kuorum menandatangani digest yang sama."
        ),
    ),
    rule(
        "install",
        text!(
            "A replica that is behind installs a state that a quorum has signed.",
            "Replika yang tertinggal memasang state yang ditandatangani kuorum."
        ),
    ),
    rule(
        "match_replies",
        text!(
            "A client needs f + 1 matching replies, or a quorum if fast reads are on.",
            "Klien butuh f + 1 balasan yang sama, atau kuorum jika baca cepat aktif."
        ),
    ),
    rule(
        "suspect",
        text!(
            "A backup that waits too long stops voting, and asks for the next view.",
            "Backup yang terlalu lama menunggu berhenti memberi suara, dan meminta view berikutnya."
        ),
    ),
    rule(
        "join",
        text!(
            "A replica joins a view change that f + 1 others ask for.",
            "Replika ikut pergantian view yang diminta f + 1 replika lain."
        ),
    ),
    rule(
        "enter_view",
        text!(
            "A new view needs a quorum of view changes, and keeps every prepared request.",
            "View baru butuh pergantian view dari kuorum, dan mempertahankan tiap permintaan yang \
             prepared."
        ),
    ),
    rule(
        "refuse_view",
        text!(
            "A backup repeats the new primary's computation, and refuses a view that differs.",
            "Backup mengulang perhitungan primary baru, dan menolak view yang berbeda."
        ),
    ),
    rule(
        "adopt",
        text!(
            "The commits of a quorum prove a decision, whoever forwards them.",
            "Commit dari kuorum membuktikan keputusan, siapa pun yang meneruskannya."
        ),
    ),
];
