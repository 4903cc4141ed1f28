//! The rules of replication by quorums, in our own words.

use crate::labs::declared::dictionary::{Entry, heading, rule};
use crate::words::text;

pub(super) const RULES: &[Entry] = &[
    heading("coordinator", text!("Coordinator", "Koordinator")),
    heading("versions", text!("Versions", "Versi")),
    heading("replica", text!("Replica", "Replika")),
    heading("hints", text!("Fallback", "Cadangan")),
    rule(
        "ask_all",
        text!(
            "Any server can coordinate a read. It asks all replicas.",
            "Server mana pun bisa mengoordinasi pembacaan. Ia bertanya ke semua replika."
        ),
    ),
    rule(
        "read_versions",
        text!(
            "A write first reads the versions of R replicas.",
            "Penulisan lebih dulu membaca versi dari R replika."
        ),
    ),
    rule(
        "await_replies",
        text!("A query needs replies from R replicas.", "Kueri butuh balasan dari R replika."),
    ),
    rule(
        "await_acks",
        text!(
            "A write or a write-back needs W replicas that hold it.",
            "Penulisan atau write-back butuh W replika yang menyimpannya."
        ),
    ),
    rule(
        "answer_read",
        text!(
            "A read returns the newest of its replies, with any siblings.",
            "Pembacaan memberi balasan terbaru, beserta sibling-nya."
        ),
    ),
    rule(
        "write_back",
        text!(
            "With blocking repair, a read puts its result on W replicas before it answers.",
            "Dengan read repair yang menunggu, pembacaan menaruh hasilnya di W replika sebelum \
             menjawab."
        ),
    ),
    rule(
        "repair_later",
        text!(
            "A read that has found an old copy sends its result to the replicas, without waiting.",
            "Pembacaan yang menemukan salinan lama mengirim hasilnya ke replika, tanpa menunggu."
        ),
    ),
    rule(
        "answer_write",
        text!(
            "A write is done once W servers have acknowledged it.",
            "Penulisan selesai begitu W server mengonfirmasinya."
        ),
    ),
    rule(
        "ask_again",
        text!(
            "After a timeout, the coordinator asks the silent replicas again.",
            "Setelah timeout, koordinator bertanya lagi ke replika yang diam."
        ),
    ),
    rule(
        "keep_version",
        text!(
            "A repeated put keeps its version, so it takes effect only once.",
            "Put yang diulang mempertahankan versinya, jadi hanya berlaku sekali."
        ),
    ),
    rule(
        "count_up",
        text!(
            "A write takes the highest version that it has read, plus one. The server's name \
             breaks ties.",
            "Penulisan memakai versi tertinggi yang dibacanya, tambah satu. Jika seri, nama server \
             menentukan."
        ),
    ),
    rule(
        "read_clock",
        text!(
            "A write takes the time of its coordinator's clock as its version.",
            "Penulisan memakai waktu pada jam koordinatornya sebagai versi."
        ),
    ),
    rule(
        "replace_read",
        text!(
            "A write replaces only the values that its client has read.",
            "Penulisan hanya mengganti nilai yang sudah dibaca kliennya."
        ),
    ),
    rule(
        "new_identity",
        text!(
            "A server with an empty disk takes a new identity, so that no version is used twice.",
            "Server dengan disk kosong memakai identitas baru, agar tak ada versi yang dipakai dua \
             kali."
        ),
    ),
    rule(
        "report_copy",
        text!(
            "A server answers a query with its copy.",
            "Server menjawab kueri dengan salinannya."
        ),
    ),
    rule(
        "merge",
        text!(
            "A replica keeps the newer of two copies, or both if they are concurrent.",
            "Replika menyimpan yang lebih baru dari dua salinan, atau keduanya jika konkuren."
        ),
    ),
    rule(
        "stand_in",
        text!(
            "A silent replica's request also goes to a fallback.",
            "Permintaan untuk replika yang diam juga dikirim ke cadangan."
        ),
    ),
    rule(
        "keep_hint",
        text!(
            "A fallback keeps a write as a hint until its replica has acknowledged it.",
            "Cadangan menyimpan penulisan sebagai hint sampai replikanya mengonfirmasi."
        ),
    ),
];
