//! The practice questions of the Raft lab.

use crate::find::practised::{Practised, as_told, asks};
use crate::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "hung-disk",
        1,
        text!(
            "Leader n1's disk hangs, and c1 is about to write. A server here sends no message, not \
             even a heartbeat, until its earlier writes are on disk.",
            "Disk leader n1 macet, dan c1 akan menulis. Server di sini tidak mengirim pesan apa \
             pun, termasuk heartbeat, sebelum penulisan sebelumnya tersimpan di disk."
        ),
    ),
    asks(
        "smallest-cluster",
        2,
        text!(
            "n1 leads three servers, and n3 is down. c1's latest request is stored only on n1, and \
             n2 is about to crash.",
            "n1 memimpin tiga server, dan n3 mati. Permintaan terbaru c1 baru tersimpan di n1, dan \
             n2 akan crash."
        ),
    ),
    asks(
        "tuned-crash",
        2,
        text!(
            "Election timeouts are tuned to the round trips here: n2's is 29 ms. Heartbeats come \
             twice per timeout. Leader n1 is about to crash.",
            "Election timeout di sini disetel menurut round trip: milik n2 29 ms. Heartbeat datang \
             dua kali per timeout. Leader n1 akan crash."
        ),
    ),
    as_told("tuned-slowdown", 1),
    asks(
        "minority-leader",
        4,
        text!(
            "The old leader n4 stored c1's write x = 2 only on itself and n5. Behind a partition, \
             the other three elected n3 and committed x = 3. The partition is about to heal.",
            "Leader lama n4 menyimpan x = 2 dari c1 hanya di dirinya dan n5. Di balik partisi, \
             tiga server lain memilih n3 dan meng-commit x = 3. Partisi akan pulih."
        ),
    ),
    asks(
        "local-read",
        2,
        text!(
            "Followers answer reads from their own copy here. A partition cut off follower n2 and \
             client c2 while x was 1. The majority has since committed x = 2. Now c2 reads x.",
            "Follower di sini menjawab pembacaan dari salinannya sendiri. Partisi memutus follower \
             n2 dan klien c2 saat x bernilai 1. Mayoritas lalu meng-commit x = 2. Sekarang c2 \
             membaca x."
        ),
    ),
    asks(
        "snapshot-race",
        5,
        text!(
            "x = 4 is committed on n1 and n3, but n2 has missed it. Leader n1 has crashed. n2 asks \
             n3 for its vote. If n2 loses, n3 will try next.",
            "x = 4 ter-commit di n1 dan n3, tetapi n2 melewatkannya. Leader n1 crash. n2 meminta \
             suara n3. Jika n2 kalah, n3 akan mencoba."
        ),
    ),
    asks(
        "lying-leader",
        3,
        text!(
            "Raft's leader n1 lies: it sends x = A to n2 and x = B to n3, both as entry 1. A \
             commit needs two of the three servers.",
            "Leader Raft, n1, berbohong: ia mengirim x = A ke n2 dan x = B ke n3, keduanya sebagai \
             entri 1. Commit butuh dua dari tiga server."
        ),
    ),
    asks(
        "disruptive-server",
        3,
        text!(
            "n1 leads five servers in term 1, without pre-vote. n5 was cut off, missed some \
             writes, and raised its term to 6 in failed elections. Its vote requests are about to \
             get through.",
            "n1 memimpin lima server di term 1, tanpa pre-vote. n5 terputus, melewatkan beberapa \
             penulisan, dan mencapai term 6 lewat pemilihan yang gagal. Permintaan suaranya akan \
             segera sampai."
        ),
    ),
    as_told("maintenance", 1),
    asks(
        "removed-server",
        3,
        text!(
            "n1 leads, and has removed n4 from the cluster. n4 missed that entry, so it times out \
             and asks for votes in a higher term. The servers use neither PreVote nor CheckQuorum.",
            "n1 memimpin, dan sudah mengeluarkan n4 dari klaster. n4 melewatkan entri itu, jadi ia \
             timeout dan meminta suara di term yang lebih tinggi. Server tidak memakai PreVote \
             maupun CheckQuorum."
        ),
    ),
    asks(
        "joint-change",
        4,
        text!(
            "n1 leads while n4, n5 and n6 replace n1, n2 and n3. The joint configuration is \
             committed. n1 is about to commit the configuration that lists only the new members.",
            "n1 memimpin selagi n4, n5, dan n6 menggantikan n1, n2, dan n3. Konfigurasi gabungan \
             sudah ter-commit. n1 akan meng-commit konfigurasi yang hanya memuat anggota baru."
        ),
    ),
    asks(
        "far-leader",
        2,
        text!(
            "The client and the leader are in Jakarta, with followers in Singapore and Virginia. A \
             write takes 20 ms. Virginia is over 200 ms from both, there and back. Next, Virginia \
             becomes the leader.",
            "Klien dan leader ada di Jakarta, follower di Singapura dan Virginia. Satu penulisan \
             butuh 20 ms. Virginia berjarak lebih dari 200 ms pulang-pergi dari keduanya. \
             Berikutnya, Virginia menjadi leader."
        ),
    ),
    as_told("far-follower-fails", 1),
    as_told("near-follower-fails", 1),
    as_told("q2-which-entries-are-safe", 1),
    as_told("q2-which-entries-are-safe", 3),
    as_told("q3-could-this-log-occur", 1),
    as_told("q3-could-this-log-occur", 3),
    as_told("q3-could-this-log-occur", 6),
    as_told("q4-wrong-next-index", 1),
    as_told("q4-wrong-next-index", 4),
    as_told("q5-across-the-world", 1),
    as_told("q5-across-the-world", 3),
    as_told("q6a-vote-lost", 2),
    as_told("q6a-vote-lost", 4),
    as_told("q6b-tail-of-log-lost", 2),
    as_told("q6b-tail-of-log-lost", 4),
    as_told("q7-deposed-leader-commits", 2),
    as_told("q7-deposed-leader-commits", 4),
    as_told("q8-leader-leaves-too-early", 6),
    as_told("q8-leader-leaves-too-early", 8),
];
