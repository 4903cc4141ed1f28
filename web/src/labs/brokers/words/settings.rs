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
                "Visibility timeout",
                choose!(
                    self,
                    "For so long nobody else is given what a consumer has; then it is delivered \
                     again. Shorter makes up for a crash sooner, and has slow work done twice. \
                     Amazon SQS: 30 s.",
                    "Selama ini pesan yang dipegang consumer tak diberikan ke yang lain; lalu \
                     diberikan lagi. Makin pendek makin cepat mengatasi crash, tetapi kerja yang \
                     lambat dilakukan dua kali. Amazon SQS: 30 detik.",
                ),
            ],
            Setting::MostDeliveries => [
                choose!(self, "Most deliveries", "Batas pemberian"),
                choose!(
                    self,
                    "After so many deliveries a message becomes a dead letter, and its group goes \
                     on without it. Without a limit (0), one that always fails comes back for \
                     ever. RabbitMQ's quorum queues: 20.",
                    "Setelah diberikan sebanyak ini, pesan menjadi dead letter, dan grupnya lanjut \
                     tanpanya. Tanpa batas (0), pesan yang selalu gagal kembali selamanya. \
                     Quorum queue di RabbitMQ: 20.",
                ),
            ],
            Setting::LateAcks => [
                choose!(self, "Late acks", "Ack terlambat"),
                choose!(
                    self,
                    "Accepted, as with Redis, finished work counts even after the timeout; who was \
                     given the message meanwhile works in vain. Refused, as with SQS FIFO, work \
                     that takes longer than the timeout is never done.",
                    "Bila diterima, seperti di Redis, kerja yang selesai tetap dihitung walau \
                     timeout sudah lewat; yang sementara itu diberi pesannya bekerja sia-sia. Bila \
                     ditolak, seperti di SQS FIFO, kerja yang lebih lama dari timeout tak pernah \
                     selesai.",
                ),
            ],
            Setting::ConfirmedAcks => [
                choose!(self, "Confirmed acks", "Ack dikonfirmasi"),
                choose!(
                    self,
                    "A consumer repeats its ack until it is answered, so no work is done again \
                     because an ack was lost. That costs one more message each time.",
                    "Consumer mengulang ack sampai dijawab, jadi tak ada kerja yang diulang karena \
                     ack hilang. Biayanya satu pesan lagi setiap kali.",
                ),
            ],
            Setting::Extending => [
                choose!(self, "Ask for more time", "Minta tambahan waktu"),
                choose!(
                    self,
                    "A consumer extends the timeout while it has a message, so a short one will do \
                     for long work. A consumer that is stuck and still extends keeps its message \
                     for ever.",
                    "Consumer memperpanjang timeout selama memegang pesan, jadi timeout pendek \
                     cukup untuk kerja panjang. Consumer yang macet tetapi terus memperpanjang \
                     menahan pesannya selamanya.",
                ),
            ],
            Setting::Ordered => [
                choose!(self, "Order in groups", "Urutan dalam grup"),
                choose!(
                    self,
                    "Messages of one group are delivered one after the other. So one that is slow \
                     or fails holds up all behind it.",
                    "Pesan dari satu grup diberikan satu per satu. Jadi satu yang lambat atau \
                     gagal menahan semua di belakangnya.",
                ),
            ],
            Setting::Credit => [
                "Credit",
                choose!(
                    self,
                    "So many messages of each broker a consumer may have at once; RabbitMQ calls \
                     it prefetch. More saves waiting for the next one, but the timeouts of all run \
                     while it works on the first.",
                    "Sebanyak ini pesan dari tiap broker boleh dipegang consumer sekaligus; \
                     RabbitMQ menyebutnya prefetch. Makin banyak makin jarang menunggu, tetapi \
                     timeout semuanya berjalan selagi yang pertama dikerjakan.",
                ),
            ],
            Setting::Rest => [
                choose!(self, "Rest after a failure", "Jeda setelah gagal"),
                choose!(
                    self,
                    "For so long a message rests that a consumer has refused. Longer gives time to \
                     repair what made it fail, and holds up its group.",
                    "Selama ini pesan yang ditolak consumer beristirahat. Makin lama makin ada \
                     waktu untuk memperbaiki penyebabnya, tetapi grupnya tertahan.",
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
                    "For so long a put that comes again is known, and leads to no second message. \
                     Longer helps producers that were cut off for long, and costs memory. 0: not \
                     at all. Amazon SQS, FIFO queues only: 5 minutes.",
                    "Selama ini put yang datang lagi dikenali, dan tak menghasilkan pesan kedua. \
                     Makin lama makin menolong producer yang lama terputus, tetapi memakan memori. \
                     0: tidak sama sekali. Amazon SQS, hanya antrean FIFO: 5 menit.",
                ),
            ],
            Setting::Sync => [
                choose!(self, "Write to disk", "Tulis ke disk"),
                choose!(
                    self,
                    "Before each answer is safest. Later is faster, and a crash takes what was not \
                     on the disk yet, though its producer heard that it is stored: with Redis \
                     usually up to a second.",
                    "Sebelum setiap jawaban paling aman. Makin lambat ditulis makin cepat dijawab, \
                     tetapi crash menghilangkan yang belum ada di disk, padahal producer mendengar \
                     pesannya tersimpan: pada Redis biasanya sampai satu detik.",
                ),
            ],
            Setting::Copies => [
                choose!(self, "Copies", "Salinan"),
                choose!(
                    self,
                    "Each message is stored on so many brokers. More copies survive more failures, \
                     and each costs messages and disk writes.",
                    "Setiap pesan disimpan di sebanyak ini broker. Makin banyak salinan, makin \
                     banyak broker boleh gagal, tetapi masing-masing menambah pesan dan tulisan ke \
                     disk.",
                ),
            ],
            Setting::Confirm => [
                choose!(self, "Copies before the answer", "Salinan sebelum jawaban"),
                choose!(
                    self,
                    "So many brokers must have a message on disk before its producer hears that it \
                     is stored. Fewer answer sooner; if they fail before the others have it, it is \
                     lost.",
                    "Sebanyak ini broker harus punya pesan di disk sebelum producer mendengar \
                     bahwa pesannya tersimpan. Makin sedikit makin cepat dijawab; bila gagal \
                     sebelum yang lain memilikinya, pesan hilang.",
                ),
            ],
            _ => self.queue_placing_setting(setting),
        }
    }

    /// The same, of who has which messages, and of the ledger.
    const fn queue_placing_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Grace => [
                "Grace",
                choose!(
                    self,
                    "A broker may be silent for so long before others take over its messages. \
                     Shorter has them delivered sooner, and copies everything there and back for a \
                     short absence. Elasticsearch: 1 minute.",
                    "Broker boleh diam selama ini sebelum yang lain mengambil alih pesannya. Makin \
                     pendek makin cepat pesannya diberikan, tetapi semuanya disalin bolak-balik \
                     hanya karena pergi sebentar. Elasticsearch: 1 menit.",
                ),
            ],
            Setting::Placement => [
                choose!(self, "Placement", "Penempatan"),
                choose!(
                    self,
                    "When a broker comes or goes, a ring moves few messages, and modulo nearly \
                     all. A bounded ring spares busy brokers, and passes messages on for that; a \
                     jump hash shares most evenly, but only the last broker can leave without \
                     moving others' messages.",
                    "Saat broker datang atau pergi, ring memindahkan sedikit pesan, dan modulo \
                     hampir semuanya. Ring berbatas meringankan broker yang sibuk dengan \
                     meneruskan pesan; jump hash membagi paling rata, tetapi hanya broker terakhir \
                     yang bisa pergi tanpa memindahkan pesan broker lain.",
                ),
            ],
            Setting::Points => [
                choose!(self, "Points on the ring", "Titik di ring"),
                choose!(
                    self,
                    "Each broker has so many points on the ring. More make shares more even; but \
                     then each broker has copies in common with more others, and two crashes hit \
                     both copies of something more often. Cassandra: 16, once 256.",
                    "Setiap broker punya sebanyak ini titik di ring. Makin banyak makin rata \
                     pembagiannya; tetapi tiap broker lalu berbagi salinan dengan lebih banyak \
                     broker, dan dua crash lebih sering mengenai kedua salinan suatu pesan. \
                     Cassandra: 16, dulu 256.",
                ),
            ],
            Setting::Watched => [
                choose!(self, "Replace silent brokers", "Ganti broker yang diam"),
                choose!(
                    self,
                    "A broker that is silent for longer than the grace is taken out of the ring by \
                     itself, and put back when it returns. Off, nothing moves by mistake, but the \
                     messages of a dead broker wait until it is back.",
                    "Broker yang diam lebih lama dari grace otomatis dikeluarkan dari ring, dan \
                     dimasukkan lagi saat kembali. Bila dimatikan, tak ada yang pindah karena \
                     salah sangka, tetapi pesan broker yang mati menunggu sampai broker itu \
                     kembali.",
                ),
            ],
            _ => [
                choose!(self, "Effects once", "Efek satu kali"),
                choose!(
                    self,
                    "The ledger books the effect of a message once, however often the work is \
                     done. For that it must remember every message that it has booked.",
                    "Ledger mencatat efek sebuah pesan satu kali, sesering apa pun pekerjaannya \
                     dilakukan. Untuk itu ia harus mengingat setiap pesan yang sudah dicatat.",
                ),
            ],
        }
    }

    /// When what a broker has written reaches its disk.
    pub(in crate::labs::brokers) const fn queue_sync(self, sync: Sync) -> &'static str {
        match sync {
            Sync::Always => choose!(self, "before each answer", "sebelum setiap jawaban"),
            Sync::EverySecond => choose!(self, "every second", "setiap detik"),
            Sync::Never => choose!(self, "when the system likes", "terserah sistem operasi"),
        }
    }

    /// How messages are dealt out to brokers.
    pub(in crate::labs::brokers) const fn queue_placement(
        self,
        placement: Placement,
    ) -> &'static str {
        match placement {
            Placement::Ring => "ring",
            Placement::Bounded => choose!(self, "bounded ring", "ring berbatas"),
            Placement::Jump => "jump hash",
            Placement::Modulo => "modulo",
        }
    }
}
