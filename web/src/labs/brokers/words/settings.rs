//! The settings of the queue in words: what each is called, what it buys and what it costs.

use lockstep_core::labs::brokers::protocol::ring::Placement;
use lockstep_core::labs::brokers::protocol::setting::{Setting, Sync};

use crate::words::{Language, choose};

impl Language {
    /// The name of a setting of the queue, and what it buys and costs.
    pub(in crate::labs::brokers) const fn queue_setting(
        self,
        setting: Setting,
    ) -> [&'static str; 2] {
        match setting {
            Setting::Visibility => [
                choose!(self, "Visibility timeout", "Visibility timeout"),
                choose!(
                    self,
                    "How long a delivered message stays hidden from other consumers. Without an \
                     ack by then, it is redelivered. A shorter timeout recovers from a crash \
                     sooner, but slow jobs run twice. Amazon SQS: 30 s.",
                    "Lama pesan yang sudah dikirim disembunyikan dari consumer lain. Bila belum \
                     ada ack, pesan dikirim ulang. Timeout pendek mempercepat pemulihan dari \
                     crash, tetapi tugas yang lambat diproses dua kali. Amazon SQS: 30 detik.",
                ),
            ],
            Setting::MostDeliveries => [
                choose!(self, "Delivery limit", "Batas pengiriman"),
                choose!(
                    self,
                    "After this many deliveries, a message becomes a dead letter and its group \
                     continues without it. With no limit (0), a message that always fails is \
                     redelivered forever. RabbitMQ's quorum queues: 20.",
                    "Setelah dikirim sebanyak ini, pesan menjadi dead letter dan grupnya berlanjut \
                     tanpa pesan itu. Tanpa batas (0), pesan yang selalu gagal terus dikirim \
                     ulang. Quorum queue di RabbitMQ: 20.",
                ),
            ],
            Setting::LateAcks => [
                choose!(self, "Late acks", "Ack terlambat"),
                choose!(
                    self,
                    "If on, as in Redis, an ack counts even after the timeout, and a consumer that \
                     received the message in the meantime works for nothing. If off, as in SQS \
                     FIFO, a job that takes longer than the timeout is never done.",
                    "Bila aktif, seperti di Redis, ack tetap dihitung setelah timeout, dan \
                     consumer yang telanjur menerima pesan itu bekerja sia-sia. Bila tidak, \
                     seperti di SQS FIFO, tugas yang lebih lama dari timeout tak pernah selesai.",
                ),
            ],
            Setting::ConfirmedAcks => [
                choose!(self, "Confirmed acks", "Ack dikonfirmasi"),
                choose!(
                    self,
                    "A consumer resends its ack until the broker confirms it, so a lost ack does \
                     not cause repeated work. This costs one extra message per ack.",
                    "Consumer mengirim ulang ack sampai broker mengonfirmasinya, jadi ack yang \
                     hilang tidak membuat pesan diproses ulang. Ongkosnya satu pesan tambahan per \
                     ack.",
                ),
            ],
            Setting::Extending => [
                choose!(self, "Extend timeouts", "Perpanjang timeout"),
                choose!(
                    self,
                    "A consumer keeps extending the timeout while it holds a message, so a short \
                     timeout works even for long jobs. A stuck consumer that still extends holds \
                     its message forever.",
                    "Consumer terus memperpanjang timeout selama memegang pesan, jadi timeout \
                     pendek pun cukup untuk tugas panjang. Consumer yang macet tetapi terus \
                     memperpanjang akan menahan pesannya selamanya.",
                ),
            ],
            Setting::Ordered => [
                choose!(self, "Ordered groups", "Grup berurutan"),
                choose!(
                    self,
                    "Messages in a group are delivered one at a time, in order. A slow or failing \
                     message blocks all those behind it.",
                    "Pesan dalam satu grup dikirim satu per satu sesuai urutan. Pesan yang lambat \
                     atau gagal menahan semua pesan di belakangnya.",
                ),
            ],
            Setting::Credit => [
                choose!(self, "Credit", "Credit", context = "a consumer's prefetch limit"),
                choose!(
                    self,
                    "How many messages a consumer may hold from each broker at once. RabbitMQ \
                     calls this prefetch. More credit means less waiting for the next message, but \
                     all their timeouts run while the consumer processes the first.",
                    "Jumlah pesan dari tiap broker yang boleh dipegang consumer sekaligus. \
                     RabbitMQ menyebutnya prefetch. Makin besar, makin jarang consumer menunggu, \
                     tetapi timeout semua pesan berjalan selagi pesan pertama diproses.",
                ),
            ],
            Setting::Rest => [
                choose!(self, "Retry delay", "Jeda setelah gagal"),
                choose!(
                    self,
                    "How long a rejected message waits before it is redelivered. A longer delay \
                     leaves time to fix the cause, but blocks the message's group.",
                    "Lama pesan yang ditolak menunggu sebelum dikirim ulang. Jeda panjang memberi \
                     waktu untuk memperbaiki penyebabnya, tetapi menahan grup pesan itu.",
                ),
            ],
            _ => self.queue_storing_setting(setting),
        }
    }

    /// The same, of how messages are stored.
    const fn queue_storing_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::DedupWindow => [
                choose!(self, "Dedup window", "Jendela dedup"),
                choose!(
                    self,
                    "How long a broker recognises a retried put and does not store it twice. A \
                     longer window helps producers after a long disconnection, but uses more \
                     memory. 0: no deduplication. Amazon SQS, FIFO queues only: 5 minutes.",
                    "Lama broker mengenali put yang diulang sehingga tidak menyimpannya dua kali. \
                     Jendela panjang menolong producer yang lama terputus, tetapi memakan memori. \
                     0: tanpa deduplikasi. Amazon SQS, hanya antrean FIFO: 5 menit.",
                ),
            ],
            Setting::Sync => [
                choose!(self, "Write to disk", "Tulis ke disk"),
                choose!(
                    self,
                    "Writing before each reply is safest. Writing later is faster, but a crash \
                     loses acknowledged messages that are not yet on disk: in Redis, usually up to \
                     one second's worth.",
                    "Menulis sebelum setiap jawaban paling aman. Menunda penulisan lebih cepat, \
                     tetapi crash menghilangkan pesan yang sudah dikonfirmasi dan belum ada di \
                     disk: di Redis, biasanya sampai satu detik terakhir.",
                ),
            ],
            Setting::Copies => [
                choose!(self, "Copies", "Salinan"),
                choose!(
                    self,
                    "How many brokers store each message. More copies survive more failures, but \
                     each one costs network traffic and disk writes.",
                    "Jumlah broker yang menyimpan tiap pesan. Makin banyak salinan, makin tahan \
                     terhadap kegagalan, tetapi tiap salinan menambah lalu lintas jaringan dan \
                     penulisan ke disk.",
                ),
            ],
            Setting::Confirm => [
                choose!(self, "Copies before the reply", "Salinan sebelum jawaban"),
                choose!(
                    self,
                    "How many brokers must have a message on disk before the producer is told that \
                     it is stored. Fewer means a faster reply, but the message is lost if they \
                     fail before the others have a copy.",
                    "Jumlah broker yang harus menyimpan pesan di disk sebelum producer mendapat \
                     konfirmasi. Makin sedikit, makin cepat jawabannya, tetapi pesan hilang bila \
                     broker itu gagal sebelum yang lain punya salinan.",
                ),
            ],
            _ => self.queue_placing_setting(setting),
        }
    }

    /// The same, of who has which messages, and of the ledger.
    const fn queue_placing_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Grace => [
                choose!(self, "Grace", "Grace", context = "grace period"),
                choose!(
                    self,
                    "The grace period: how long a broker may be silent before others take over its \
                     messages. A shorter one resumes delivery sooner, but even a brief outage then \
                     copies everything away and back. Elasticsearch: 1 minute.",
                    "Masa tenggang: lama broker boleh diam sebelum broker lain mengambil alih \
                     pesannya. Makin pendek, makin cepat pengiriman berlanjut, tetapi gangguan \
                     singkat pun membuat semua pesan disalin bolak-balik. Elasticsearch: 1 menit.",
                ),
            ],
            Setting::Placement => [
                choose!(self, "Placement", "Penempatan"),
                choose!(
                    self,
                    "When a broker joins or leaves, a hash ring moves few messages, while modulo \
                     moves nearly all. A bounded ring relieves busy brokers by forwarding \
                     messages. Jump hash spreads them most evenly, but only the last broker can \
                     leave without moving other brokers' messages.",
                    "Saat broker masuk atau keluar, hash ring memindahkan sedikit pesan, sedangkan \
                     modulo hampir semuanya. Ring berbatas meringankan broker yang sibuk dengan \
                     meneruskan pesan. Jump hash membagi paling rata, tetapi hanya broker terakhir \
                     yang bisa keluar tanpa memindahkan pesan broker lain.",
                ),
            ],
            Setting::Points => [
                choose!(self, "Points on the ring", "Titik di ring"),
                choose!(
                    self,
                    "How many points (virtual nodes) each broker has on the ring. More points even \
                     out the load. But each broker then shares copies with more brokers, so two \
                     crashes are more likely to hit both copies of a message. Cassandra: 16, \
                     formerly 256.",
                    "Jumlah titik (virtual node) tiap broker di ring. Makin banyak, makin rata \
                     bebannya. Namun tiap broker jadi berbagi salinan dengan lebih banyak broker, \
                     sehingga dua crash lebih mungkin mengenai kedua salinan suatu pesan. \
                     Cassandra: 16, dulu 256.",
                ),
            ],
            Setting::Watched => [
                choose!(self, "Replace silent brokers", "Ganti broker yang diam"),
                choose!(
                    self,
                    "A broker that stays silent past the grace period is removed from the ring \
                     automatically, and added again when it returns. If off, nothing moves by \
                     mistake, but a crashed broker's messages wait until it restarts.",
                    "Broker yang diam melewati masa tenggang otomatis dikeluarkan dari ring, lalu \
                     dimasukkan lagi saat kembali. Bila tidak aktif, tak ada pesan yang pindah \
                     karena salah sangka, tetapi pesan di broker yang mati menunggu sampai broker \
                     itu hidup lagi.",
                ),
            ],
            _ => [
                choose!(self, "Effects once", "Efek satu kali"),
                choose!(
                    self,
                    "The ledger is idempotent: it records a message's effect once, however often \
                     the message is processed. To do so, it must remember every message it has \
                     recorded.",
                    "Ledger bersifat idempoten: efek sebuah pesan dicatat satu kali, berapa kali \
                     pun pesan itu diproses. Untuk itu ledger harus mengingat setiap pesan yang \
                     sudah dicatat.",
                ),
            ],
        }
    }

    /// When what a broker has written reaches its disk.
    pub(in crate::labs::brokers) const fn queue_sync(self, sync: Sync) -> &'static str {
        match sync {
            Sync::Always => choose!(self, "before each reply", "sebelum setiap jawaban"),
            Sync::EverySecond => choose!(self, "every second", "setiap detik"),
            Sync::Never => choose!(self, "when the OS decides", "terserah sistem operasi"),
        }
    }

    /// How messages are dealt out to brokers.
    pub(in crate::labs::brokers) const fn queue_placement(
        self,
        placement: Placement,
    ) -> &'static str {
        match placement {
            Placement::Ring => choose!(self, "ring", "ring"),
            Placement::Bounded => choose!(self, "bounded ring", "ring berbatas"),
            Placement::Jump => choose!(self, "jump hash", "jump hash"),
            Placement::Modulo => choose!(self, "modulo", "modulo"),
        }
    }
}
