//! The practice questions about planted bugs. Each setting states the bug, and the question
//! asks for a consequence.

use crate::find::practised::{Practised, asks};
use crate::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "bug-vote-not-persisted",
        3,
        text!(
            "These Raft servers do not save their votes. n3 voted for n1 in term 1, then crashed \
             and restarted. Now n2 asks for its vote, also in term 1.",
            "Server Raft ini tidak menyimpan suaranya. n3 memilih n1 di term 1, lalu crash dan \
             hidup lagi. Sekarang n2 meminta suaranya, juga di term 1."
        ),
    ),
    asks(
        "bug-commit-old-term",
        4,
        text!(
            "Leader n1 committed an entry from term 2 by counting its copies, on three of five \
             servers, and crashed. No other server has a newer entry than n5, whose last is from \
             term 3. n5 asks for votes.",
            "Leader n1 meng-commit entri term 2 dengan menghitung salinannya, di tiga dari lima \
             server, lalu crash. Tak ada server lain yang entrinya lebih baru daripada entri term \
             3 milik n5. n5 meminta suara."
        ),
    ),
    asks(
        "bug-truncate-always",
        4,
        text!(
            "x = 2 was committed on n1 and n2. A late AppendEntries then made n2 truncate it, \
             though nothing conflicted. n1 has crashed, and n2 asks n3 for its vote.",
            "x = 2 ter-commit di n1 dan n2. AppendEntries yang terlambat lalu membuat n2 \
             memotongnya, padahal tak ada konflik. n1 crash, dan n2 meminta suara n3."
        ),
    ),
    asks(
        "bug-two-changes-at-once",
        4,
        text!(
            "Leader n1 added n4 and n5 to a cluster of three, without committing one change before \
             the next. n2 and n3 are cut off, and missed both. n2 asks n3 for its vote.",
            "Leader n1 menambahkan n4 dan n5 ke klaster bertiga, tanpa meng-commit satu perubahan \
             sebelum berikutnya. n2 dan n3 terputus, dan melewatkan keduanya. n2 meminta suara n3."
        ),
    ),
    asks(
        "bug-newcomer-votes-at-once",
        3,
        text!(
            "A new Raft server gets its vote at once here. n1 has added n4, which is down, to a \
             cluster of three. Now n3 crashes.",
            "Server Raft yang baru di sini langsung punya hak suara. n1 menambahkan n4, yang \
             sedang mati, ke klaster bertiga. Sekarang n3 crash."
        ),
    ),
    asks(
        "bug-one-heartbeat-per-timeout",
        2,
        text!(
            "This Raft leader sends only one heartbeat per election timeout. No message is lost, \
             but delays vary between 5 and 15 ms.",
            "Leader Raft ini hanya mengirim satu heartbeat per election timeout. Tak ada pesan \
             yang hilang, tetapi tundaan bervariasi antara 5 dan 15 ms."
        ),
    ),
    asks(
        "paxos-bug-empty-disk-votes",
        2,
        text!(
            "n1 and n2 have chosen X. n2 has lost its disk, yet acts as an acceptor again. n3, \
             which can reach only n2, wants Y.",
            "n1 dan n2 sudah memilih X. n2 kehilangan disknya, tetapi kembali bertindak sebagai \
             acceptor. n3, yang hanya bisa menghubungi n2, ingin Y."
        ),
    ),
    asks(
        "pbft-bug-view-timeout-never-grows",
        2,
        text!(
            "PBFT's primary is down. A new view needs 450 ms to execute a request. The view \
             timeout here is 300 ms, and never grows.",
            "Primary PBFT mati. View baru butuh 450 ms untuk menjalankan permintaan. Timeout view \
             di sini 300 ms, dan tak pernah bertambah."
        ),
    ),
    asks(
        "lock-bug-stale-read-kept",
        2,
        text!(
            "c1 read stock = 0 and released its lock. c2 has since added one. c1 takes the lock \
             again, with a new fencing token, and writes its old value plus one.",
            "c1 membaca stock = 0 lalu melepas lock-nya. c2 kemudian menambah satu. c1 mengambil \
             lock lagi, dengan fencing token baru, dan menulis nilai lamanya ditambah satu."
        ),
    ),
    asks(
        "cache-bug-ack-count-short",
        2,
        text!(
            "n1, n2 and n3 share x. n1 wants to write it, but is told to wait for one Inv-Ack \
             instead of two. The link to n3 is slow.",
            "n1, n2, dan n3 berbagi x. n1 ingin menulisnya, tetapi disuruh menunggu satu Inv-Ack, \
             bukan dua. Jalur ke n3 lambat."
        ),
    ),
    asks(
        "queue-bug-ack-on-delivery",
        2,
        text!(
            "This broker marks a message as done when it delivers it. c1 is processing message 1, \
             and is about to crash. c2 is idle.",
            "Broker ini menandai pesan selesai begitu mengirimnya. c1 sedang memproses pesan 1, \
             dan akan crash. c2 menganggur."
        ),
    ),
    asks(
        "detector-bug-blames-others",
        1,
        text!(
            "n1 has been paused for longer than its timeout. When it resumes, it checks its \
             timeouts before it reads n2's waiting heartbeats.",
            "n1 dijeda lebih lama daripada timeout-nya. Saat aktif lagi, ia memeriksa timeout \
             sebelum membaca heartbeat n2 yang menunggu."
        ),
    ),
    asks(
        "detector-bug-refutes-equal",
        2,
        text!(
            "In SWIM, n1 suspects n2 at incarnation 0. n2 announces that it is alive, also at \
             incarnation 0.",
            "Dalam SWIM, n1 mencurigai n2 pada inkarnasi 0. n2 mengumumkan bahwa ia hidup, juga \
             pada inkarnasi 0."
        ),
    ),
    asks(
        "system-bug-number-per-attempt",
        2,
        text!(
            "The store recorded c1's sale, but c1's lock expired before it finished the order. c1 \
             retries with a new order number.",
            "Store mencatat penjualan c1, tetapi lock c1 habis sebelum pesanannya tuntas. c1 \
             mencoba lagi dengan nomor pesanan baru."
        ),
    ),
    asks(
        "quorums-bug-counter-restarts",
        1,
        text!(
            "The replicas use version vectors, and stored B with the version n1:2. Then n1 lost \
             its disk. Here it keeps its identity, and counts its writes from 1 again.",
            "Replika memakai vektor versi, dan menyimpan B dengan versi n1:2. Lalu n1 kehilangan \
             disk-nya. Di sini identitasnya tetap, dan ia menghitung penulisannya dari 1 lagi."
        ),
    ),
    asks(
        "quorums-bug-fallback-counted",
        1,
        text!(
            "n1, n2 and n3 are the replicas, and W = 2. Coordinators here do not tell fallbacks \
             from replicas. c2 writes B at n3, which a partition has left with only the fallback \
             n4.",
            "n1, n2, dan n3 adalah replika, dan W = 2. Koordinator di sini tidak membedakan \
             cadangan dari replika. c2 menulis B di n3, yang karena partisi hanya menjangkau \
             cadangan n4."
        ),
    ),
    asks(
        "quorums-bug-siblings-share-vector",
        1,
        text!(
            "Here all siblings of x share one version vector. c1 wrote A and read it back. Then c2 \
             wrote B without reading, so A and B are siblings.",
            "Di sini semua sibling x berbagi satu vektor versi. c1 menulis A dan membacanya \
             kembali. Lalu c2 menulis B tanpa membaca, jadi A dan B adalah sibling."
        ),
    ),
    asks(
        "quorums-bug-write-back-insists",
        1,
        text!(
            "Here a read's write-back counts only the replicas that replied first. c2's read found \
             B on n1, and the older A on n2. n1 writes B back, and n2 crashes.",
            "Di sini write-back hanya menghitung replika yang pertama membalas. Pembacaan c2 \
             menemukan B di n1, dan A yang lebih lama di n2. n1 menulis balik B, lalu n2 crash."
        ),
    ),
];
