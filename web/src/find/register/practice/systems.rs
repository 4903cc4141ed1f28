//! The practice questions of the labs that build services, and of the whole system.

use crate::find::practised::{Practised, as_told, asks};
use crate::words::text;

pub(super) const QUESTIONS: &[Practised] = &[
    asks(
        "lock-opposite-order",
        3,
        text!(
            "c1 started first, and holds the orders lock. c2 holds the stock lock. Each now asks \
             for the other's. In a deadlock, the servers abort the youngest transaction.",
            "c1 mulai lebih dulu, dan memegang lock orders. c2 memegang lock stock. Masing-masing \
             sekarang meminta lock yang lain. Jika deadlock, server membatalkan transaksi termuda."
        ),
    ),
    asks(
        "lock-ring",
        3,
        text!(
            "c1, c2 and c3 started in that order. c1 waits for c2, c2 for c3, and now c3 for c1. \
             In a deadlock, the servers abort the youngest transaction.",
            "c1, c2, dan c3 mulai berurutan. c1 menunggu c2, c2 menunggu c3, dan sekarang c3 \
             menunggu c1. Jika deadlock, server membatalkan transaksi termuda."
        ),
    ),
    asks(
        "lock-both-upgrade",
        3,
        text!(
            "c1, and later c2, took a shared lock on stock. Now both ask to upgrade it to an \
             exclusive lock. In a deadlock, the servers abort the youngest transaction.",
            "c1, lalu c2, mengambil shared lock atas stock. Sekarang keduanya meminta upgrade \
             menjadi exclusive lock. Jika deadlock, server membatalkan transaksi termuda."
        ),
    ),
    asks(
        "lock-soft-cycle",
        3,
        text!(
            "c1 is reading orders, and c2 waits to write it. c3, which holds stock, queues behind \
             c2 to read orders. Now c1 asks for stock. The servers may reorder a queue.",
            "c1 sedang membaca orders, dan c2 menunggu untuk menulisnya. c3, yang memegang stock, \
             mengantre di belakang c2 untuk membaca orders. Sekarang c1 meminta stock. Server \
             boleh mengubah urutan antrean."
        ),
    ),
    as_told("exam-wait-for-graph", 1),
    asks(
        "exam-wait-for-graph",
        3,
        text!(
            "c1, c2, c3 and c4 started in that order, and all wait. An arrow points to the holder \
             of the lock that a client needs. The servers abort the youngest transaction whose \
             abort ends the deadlock.",
            "c1, c2, c3, dan c4 mulai berurutan, dan semuanya menunggu. Panah menunjuk ke pemegang \
             lock yang dibutuhkan klien. Server membatalkan transaksi termuda yang pembatalannya \
             mengakhiri deadlock."
        ),
    ),
    as_told("exam-not-two-phase", 1),
    as_told("exam-not-two-phase", 3),
    asks(
        "lock-prevention",
        2,
        text!(
            "c1 started before c2. c1 holds the orders lock, and c2 the stock lock. Now c2 asks \
             for orders. The servers follow the wait-die rule.",
            "c1 mulai sebelum c2. c1 memegang lock orders, dan c2 lock stock. Sekarang c2 meminta \
             orders. Server mengikuti aturan wait-die."
        ),
    ),
    as_told("lock-no-deadlock", 1),
    asks(
        "lock-paused-client",
        3,
        text!(
            "c1 got a lock with fencing token 1, and was paused until its lease expired. c2 then \
             wrote with token 2. Now c1 resumes, and sends its write.",
            "c1 mendapat lock dengan fencing token 1, lalu dijeda sampai lease-nya habis. c2 \
             kemudian menulis dengan token 2. Sekarang c1 aktif lagi, dan mengirim penulisannya."
        ),
    ),
    asks(
        "lock-leader-crash",
        3,
        text!(
            "c1 held the lock on orders, and c2, c3 and c4 queued for it in that order. Then the \
             lock service's Raft leader crashed. c1's release is on its way to the new leader.",
            "c1 memegang lock orders, dan c2, c3, serta c4 mengantre berurutan. Lalu leader Raft \
             layanan lock itu crash. Pelepasan lock dari c1 sedang menuju leader baru."
        ),
    ),
    asks(
        "incident-aws-2025",
        3,
        text!(
            "c1 was paused while its lease expired and c2 wrote newer plans. c1 resumes, and sends \
             its old plan to the store. The store does not use fencing tokens.",
            "c1 dijeda selagi lease-nya habis dan c2 menulis rencana yang lebih baru. c1 aktif \
             lagi, dan mengirim rencana lamanya ke store. Store tidak memakai fencing token."
        ),
    ),
    asks(
        "cache-silent-upgrade",
        5,
        text!(
            "Under MESI, n1 and n2 share line y. n1 asks directory h1 for permission to write it.",
            "Dalam MESI, n1 dan n2 berbagi baris y. n1 meminta izin kepada direktori h1 untuk \
             menulisnya."
        ),
    )
    .without_picture(),
    asks(
        "cache-read-modified",
        2,
        text!(
            "Under MESI, n1 has written x = 7 to its own cache. n2 asks to read x, and directory \
             h1 forwards the request to n1.",
            "Dalam MESI, n1 sudah menulis x = 7 ke cache-nya sendiri. n2 ingin membaca x, dan \
             direktori h1 meneruskan permintaan itu ke n1."
        ),
    )
    .without_picture(),
    as_told("cache-private-data", 1).without_picture(),
    asks(
        "cache-bus",
        2,
        text!(
            "Under MESI on a bus, n1 has the only copy of x, in state E. The bus now broadcasts \
             n2's request to read x.",
            "Dalam MESI dengan bus, n1 punya satu-satunya salinan x, berstatus E. Bus sekarang \
             menyiarkan permintaan n2 untuk membaca x."
        ),
    )
    .without_picture(),
    as_told("exam-mesi-table", 1),
    as_told("exam-mesi-table", 3),
    as_told("exam-mesi-table", 5),
    as_told("exam-mesi-table", 7),
    as_told("exam-mesi-table", 9),
    asks(
        "cache-padding",
        2,
        text!(
            "Padding puts x and y in separate cache lines. n2 has written y. Next, n1 will write \
             x.",
            "Padding menaruh x dan y di baris cache yang terpisah. n2 sudah menulis y. Berikutnya, \
             n1 akan menulis x."
        ),
    ),
    asks(
        "cache-upgrade-race",
        4,
        text!(
            "Under MESI, n1 and n2 shared x, and both asked to write it. Directory h1 lets n1 \
             write first, and then n2.",
            "Dalam MESI, n1 dan n2 berbagi x, dan keduanya meminta untuk menulisnya. Direktori h1 \
             mengizinkan n1 menulis lebih dulu, lalu n2."
        ),
    ),
    asks(
        "cache-invalidation-race",
        4,
        text!(
            "n2 waits for the data of x, to read it. n3 wants to write x, and the invalidation \
             reaches n2 first. n2 postpones it until the data arrives.",
            "n2 menunggu data x untuk membacanya. n3 ingin menulis x, dan invalidasinya tiba di n2 \
             lebih dulu. n2 menundanya sampai data tiba."
        ),
    ),
    asks(
        "cache-datagrams",
        3,
        text!(
            "n1 is evicting x, which it has written. Directory h1 tells it to send x to n2 \
             (Fwd-GetM), then to drop x (Put-Ack). The network swaps the two messages.",
            "n1 sedang meng-evict x, yang sudah ditulisnya. Direktori h1 menyuruhnya mengirim x ke \
             n2 (Fwd-GetM), lalu membuang x (Put-Ack). Jaringan menukar urutan kedua pesan itu."
        ),
    )
    .without_picture(),
    asks(
        "cache-partitioned-sharer",
        3,
        text!(
            "n2 shares x under a lease of 100 ms, which it must renew at directory h1. Now n2 is \
             cut off, so h1's invalidation cannot reach it.",
            "n2 berbagi x dengan lease 100 ms, yang harus diperpanjangnya di direktori h1. \
             Sekarang n2 terputus, jadi invalidasi dari h1 tidak sampai kepadanya."
        ),
    ),
    asks(
        "queue-fifty-runs",
        2,
        text!(
            "c1 has prefetched ten messages, which take 400 ms each. After a visibility timeout of \
             500 ms, the broker redelivers a message and rejects its late ack.",
            "c1 sudah mem-prefetch sepuluh pesan, masing-masing butuh 400 ms. Setelah visibility \
             timeout 500 ms, broker mengirim ulang pesan dan menolak ack yang terlambat."
        ),
    ),
    asks(
        "queue-exactly-once",
        3,
        text!(
            "c1 has processed message 1, but its link is cut and its ack is lost. The broker's \
             visibility timeout is running, and c2 is idle.",
            "c1 sudah memproses pesan 1, tetapi jalurnya putus dan ack-nya hilang. Visibility \
             timeout di broker sedang berjalan, dan c2 menganggur."
        ),
    ),
    asks(
        "queue-too-late",
        2,
        text!(
            "The visibility timeout of message 1 has expired, and the broker has redelivered it to \
             c2. It rejects late acks. Now c1 finishes the message and sends its ack.",
            "Visibility timeout pesan 1 sudah habis, dan broker mengirimnya ulang ke c2. Broker \
             menolak ack yang terlambat. Sekarang c1 menyelesaikan pesan itu dan mengirim ack."
        ),
    ),
    asks(
        "queue-acknowledged-gone",
        3,
        text!(
            "Two brokers acknowledge from memory, and flush to disk once a second. Message 1 came \
             before the last flush, and message 2 after it. No consumer is connected. Both brokers \
             lose power.",
            "Dua broker mengonfirmasi dari memori, dan flush ke disk tiap detik. Pesan 1 datang \
             sebelum flush terakhir, dan pesan 2 sesudahnya. Belum ada consumer. Listrik kedua \
             broker padam."
        ),
    )
    .without_picture(),
    asks(
        "queue-owner-down",
        2,
        text!(
            "Each message has only one copy here. Broker n1 has crashed with message 1 on its \
             disk, and stays down. Consumer c1 is idle.",
            "Tiap pesan di sini hanya punya satu salinan. Broker n1 crash dengan pesan 1 di \
             disknya, dan tetap mati. Consumer c1 menganggur."
        ),
    ),
    asks(
        "queue-poison",
        3,
        text!(
            "c1 prefetches ten messages, and message 1 crashes it each time. The broker gives up \
             on a message after three deliveries. This is the third delivery of all ten.",
            "c1 mem-prefetch sepuluh pesan, dan pesan 1 selalu membuatnya crash. Broker menyerah \
             atas sebuah pesan setelah tiga pengiriman. Ini pengiriman ketiga bagi kesepuluhnya."
        ),
    ),
    asks(
        "queue-one-leaves",
        2,
        text!(
            "Five brokers share 40 messages by consistent hashing. Message 4 belongs to n1. n4 is \
             about to leave the ring.",
            "Lima broker membagi 40 pesan dengan consistent hashing. n4 akan keluar dari ring. \
             Pesan 4 milik n1."
        ),
    ),
    asks(
        "queue-blip",
        2,
        text!(
            "n1 owns message 3, and the next broker on the hash ring holds a copy (dashed). n1 is \
             down, and is about to be dropped from the ring.",
            "n1 memiliki pesan 3, dan broker berikutnya di hash ring menyimpan salinannya (garis \
             putus-putus). n1 mati, dan akan dikeluarkan dari ring."
        ),
    ),
    as_told("queue-hot-node", 1),
    asks(
        "incident-nats-2025",
        3,
        text!(
            "Three brokers acknowledge from memory, and flush to disk once a second. All three \
             hold message 10, which came after the last flush. All three lose power.",
            "Tiga broker mengonfirmasi dari memori, dan flush ke disk tiap detik. Ketiganya \
             memegang pesan 10, yang datang setelah flush terakhir. Listrik ketiganya padam."
        ),
    )
    .without_picture(),
    asks(
        "detector-behind-parcel",
        2,
        text!(
            "n2 is healthy, and sends jobs and heartbeats to n1 over one ordered connection, like \
             TCP. The network delays one job by 2 s. n1's timeout is 0.5 s.",
            "n2 sehat, dan mengirim tugas serta heartbeat ke n1 lewat satu koneksi berurutan, \
             seperti TCP. Jaringan menunda satu tugas selama 2 s. Timeout n1 0,5 s."
        ),
    ),
    asks(
        "detector-heart-beats",
        2,
        text!(
            "n2's worker is stuck, and a job from n1 is waiting for it. n2's heartbeats come from \
             a separate timer. n1's timeout is 0.5 s.",
            "Worker n2 macet, dan tugas dari n1 menunggunya. Heartbeat n2 berasal dari timer \
             terpisah. Timeout n1 0,5 s."
        ),
    ),
    as_told("exam-detection-time", 1),
    asks(
        "exam-detection-time",
        3,
        text!(
            "n2 sends a heartbeat every 100 ms. n1's timeout declares it failed after 500 ms \
             without one. n2 will crash just before its next heartbeat is due.",
            "n2 mengirim heartbeat tiap 100 ms. Timeout n1 menyatakannya gagal setelah 500 ms \
             tanpa heartbeat. n2 akan crash tepat sebelum heartbeat berikutnya."
        ),
    ),
    as_told("exam-detection-time", 5),
    asks(
        "detector-one-way",
        2,
        text!(
            "In SWIM, a node suspects a peer whose ack does not come back. Messages from n1 to n2 \
             are lost, but those from n2 to n1 arrive. There are no indirect pings.",
            "Dalam SWIM, node mencurigai rekan yang ack-nya tidak kembali. Pesan dari n1 ke n2 \
             hilang, tetapi dari n2 ke n1 sampai. Tidak ada ping tak langsung."
        ),
    ),
    asks(
        "incident-github-2012",
        2,
        text!(
            "Two file servers, n1 and n2, watch each other's heartbeats with a timeout of 0.5 s. \
             Both are healthy, but the network between them goes down.",
            "Dua file server, n1 dan n2, saling memantau heartbeat dengan timeout 0,5 s. Keduanya \
             sehat, tetapi jaringan di antara mereka putus."
        ),
    ),
    asks(
        "lamport-clocks",
        2,
        text!(
            "n1's Lamport clock is 1. It is about to receive h1's reply, which is stamped 3.",
            "Jam Lamport n1 bernilai 1. Ia akan menerima balasan h1, yang ber-timestamp 3."
        ),
    ),
    asks(
        "lamport-clocks",
        4,
        text!(
            "h1's Lamport clock is 3. It is about to receive a message from n2, which is stamped \
             1.",
            "Jam Lamport h1 bernilai 3. Ia akan menerima pesan dari n2, yang ber-timestamp 1."
        ),
    ),
    asks(
        "lamport-clocks",
        6,
        text!(
            "Each line is a node, and each arrow a message. Event d has Lamport time 4, and event \
             h has 6.",
            "Tiap garis adalah node, dan tiap panah adalah pesan. Waktu Lamport peristiwa d adalah \
             4, dan peristiwa h 6."
        ),
    ),
    asks(
        "vector-clocks",
        2,
        text!(
            "A vector clock counts the events of [n1,n2,h1]. n1's clock is [1,0,0]. It is about to \
             receive h1's reply, which is stamped [1,0,2].",
            "Jam vektor menghitung peristiwa di [n1,n2,h1]. Jam n1 bernilai [1,0,0]. Ia akan \
             menerima balasan h1, yang ber-timestamp [1,0,2]."
        ),
    ),
    asks(
        "vector-clocks",
        4,
        text!(
            "Each event is stamped with a vector clock, which counts the events of [n1,n2,h1].",
            "Tiap peristiwa diberi jam vektor, yang menghitung peristiwa di [n1,n2,h1]."
        ),
    ),
    asks(
        "vector-clocks",
        6,
        text!(
            "Each event is stamped with a vector clock, which counts the events of [n1,n2,h1].",
            "Tiap peristiwa diberi jam vektor, yang menghitung peristiwa di [n1,n2,h1]."
        ),
    ),
    asks(
        "system-tour-1",
        4,
        text!(
            "A shop has three replicated machines, but only one stock database, the store. The \
             store is about to crash, and then c1 orders a pen.",
            "Sebuah toko punya tiga mesin tereplikasi, tetapi hanya satu basis data stok, yaitu \
             store. Store akan crash, lalu c1 memesan pena."
        ),
    ),
    as_told("system-tour-2", 1),
    as_told("system-tour-4", 1),
    asks(
        "system-tour-5",
        2,
        text!(
            "The store recorded c1's order of one book, but its answer was lost. c1 retries with \
             the same order number. The store remembers order numbers.",
            "Store mencatat pesanan satu buku dari c1, tetapi jawabannya hilang. c1 mencoba lagi \
             dengan nomor pesanan yang sama. Store mengingat nomor pesanan."
        ),
    ),
    asks(
        "system-tour-6a",
        4,
        text!(
            "c1 was paused until its lease expired. c2 then sold the book, with fencing token 7. \
             Now c1 resumes, and writes with token 6.",
            "c1 dijeda sampai lease-nya habis. c2 lalu menjual buku itu, dengan fencing token 7. \
             Sekarang c1 aktif lagi, dan menulis dengan token 6."
        ),
    ),
    asks(
        "system-tour-6b",
        3,
        text!(
            "The queue has acknowledged order c1-2, but has it only in memory. All three machines \
             are about to lose power.",
            "Antrean sudah mengonfirmasi pesanan c1-2, tetapi baru menyimpannya di memori. Listrik \
             ketiga mesin akan padam."
        ),
    ),
    as_told("system-tour-6c", 1).without_picture(),
    asks(
        "system-tour-6c",
        3,
        text!(
            "Under MESI, n1 has changed the book's price in its own cache. Next, c1 reads that \
             price through another cache.",
            "Dalam MESI, n1 sudah mengubah harga buku di cache-nya sendiri. Berikutnya, c1 membaca \
             harga itu lewat cache lain."
        ),
    )
    .without_picture(),
    asks(
        "system-tour-6c",
        4,
        text!(
            "Under MESI, n1 and c1 share the book's price. Next, n3 changes that price.",
            "Dalam MESI, n1 dan c1 berbagi harga buku. Berikutnya, n3 mengubah harga itu."
        ),
    )
    .without_picture(),
    asks(
        "system-tour-7",
        4,
        text!(
            "When n3 crashed, only its write-back cache had the pen's new price. Now n3 restarts, \
             and c1 orders a pen.",
            "Saat n3 crash, hanya cache write-back miliknya yang punya harga baru pena. Sekarang \
             n3 hidup lagi, dan c1 memesan pena."
        ),
    )
    .without_picture(),
    asks(
        "system-tour-8",
        3,
        text!(
            "A partition has cut machine n1 and shop c2 off from the other two machines and the \
             store. c2 is in the middle of an order.",
            "Partisi memutus mesin n1 dan toko c2 dari dua mesin lain dan store. c2 sedang di \
             tengah sebuah pesanan."
        ),
    ),
];
