//! What the checks of the queue check.

use lockstep_core::labs::brokers::checks::BrokerCheck;

use crate::words::{Language, choose};

impl Language {
    /// The name of a check of the queue, and what it says about the run.
    pub(in crate::labs::brokers) const fn queue_check(
        self,
        check: BrokerCheck,
    ) -> [&'static str; 2] {
        match check {
            BrokerCheck::Kept => [
                choose!(self, "Stored messages are kept", "Pesan tersimpan tetap ada"),
                choose!(
                    self,
                    "When a producer is told that a message is stored, the required number of \
                     disks have it, and at least one keeps it until it is done. Assumes that \
                     writes reach the disk at once and that no disk is destroyed.",
                    "Saat producer diberi tahu bahwa pesan tersimpan, pesan itu sudah ada di disk \
                     sebanyak yang disyaratkan, dan setidaknya satu disk menyimpannya sampai \
                     selesai. Asumsinya: data langsung ditulis ke disk, dan tak ada disk yang \
                     hancur.",
                ),
            ],
            BrokerCheck::Sourced => [
                choose!(self, "Content is unchanged", "Isi pesan tak berubah"),
                choose!(
                    self,
                    "A consumer receives exactly the content that the producer sent under that \
                     message ID.",
                    "Consumer menerima isi yang persis sama dengan yang dikirim producer untuk ID \
                     pesan itu.",
                ),
            ],
            BrokerCheck::DoneByWork => [
                choose!(self, "Done means processed", "Selesai berarti diproses"),
                choose!(
                    self,
                    "A message counts as done only after a consumer has processed it and the \
                     ledger has recorded its effect.",
                    "Pesan baru dianggap selesai setelah consumer memprosesnya dan ledger mencatat \
                     efeknya.",
                ),
            ],
            BrokerCheck::DeliveredAgain => [
                choose!(self, "Nothing is left waiting", "Tak ada yang terus menunggu"),
                choose!(
                    self,
                    "While a consumer has room, every deliverable message is delivered, or \
                     redelivered if necessary. Checked once all nodes have been up and connected \
                     for a while.",
                    "Selama ada consumer yang bisa menerima, setiap pesan yang siap akan dikirim, \
                     atau dikirim ulang bila perlu. Diuji setelah semua node hidup dan terhubung \
                     selama beberapa waktu.",
                ),
            ],
            BrokerCheck::OneHolder => [
                choose!(self, "One holder at a time", "Satu pemegang setiap saat"),
                choose!(
                    self,
                    "A broker does not deliver a message to a second consumer before its \
                     visibility timeout expires. In a fault-free period, no other broker does \
                     either. Assumes that the broker's disk keeps its data.",
                    "Broker tidak mengirim pesan ke consumer kedua sebelum visibility timeout-nya \
                     habis. Dalam periode tanpa gangguan, broker lain pun tidak. Asumsinya: data \
                     di disk broker itu tidak hilang.",
                ),
            ],
            BrokerCheck::StaysDone => [
                choose!(self, "Done stays done", "Yang selesai tetap selesai"),
                choose!(
                    self,
                    "Once a consumer is told that a message is done, the message is never \
                     delivered again. Assumes that a broker that knows this is available.",
                    "Setelah consumer diberi tahu bahwa pesan selesai, pesan itu tidak pernah \
                     dikirim lagi. Asumsinya: masih ada broker yang mengetahui hal itu.",
                ),
            ],
            BrokerCheck::OneRing => [
                choose!(self, "One ring", "Satu ring"),
                choose!(
                    self,
                    "Brokers that use the same version of the hash ring agree on the owner of \
                     every message.",
                    "Broker yang memakai versi hash ring yang sama sepakat tentang pemilik setiap \
                     pesan.",
                ),
            ],
            BrokerCheck::InPlace => [
                choose!(self, "Messages are in place", "Pesan ada di tempatnya"),
                choose!(
                    self,
                    "Every unfinished message is stored on the brokers that the ring assigns it \
                     to, and on no others. Checked once all nodes have been up and connected for a \
                     while.",
                    "Setiap pesan yang belum selesai hanya tersimpan di broker yang ditentukan \
                     ring. Diuji setelah semua node hidup dan terhubung selama beberapa waktu.",
                ),
            ],
            BrokerCheck::FewMoves => [
                choose!(self, "Few messages move", "Hanya sedikit pesan pindah"),
                choose!(
                    self,
                    "A broker stores only the messages that a ring assigns to it, so when one \
                     broker joins or leaves, unrelated messages stay where they are. Assumes \
                     placement by points on the ring (consistent hashing).",
                    "Broker hanya menyimpan pesan yang menjadi bagiannya menurut ring. Jadi saat \
                     satu broker masuk atau keluar, pesan lain tetap di tempatnya. Asumsinya: \
                     pesan ditempatkan menurut titik di ring (consistent hashing).",
                ),
            ],
            BrokerCheck::LoadBounded => [
                choose!(self, "Loads are bounded", "Beban terbatas"),
                choose!(
                    self,
                    "With a bounded ring, no broker takes much more than 125% of its fair share. \
                     Ordered groups are exempt: each stays on one broker, however busy it is. \
                     Assumes that brokers are up and know each other's load.",
                    "Dengan ring berbatas, beban tiap broker tidak jauh melebihi 125% jatahnya. \
                     Grup berurutan dikecualikan: tiap grup tetap di satu broker, sesibuk apa pun \
                     broker itu. Asumsinya: semua broker hidup dan saling mengetahui bebannya.",
                ),
            ],
            BrokerCheck::GroupInOrder => [
                choose!(self, "Groups keep their order", "Urutan grup terjaga"),
                choose!(
                    self,
                    "The next message of a group is delivered only after the previous one is done \
                     or has become a dead letter. Assumes that ordering is on and that a broker \
                     with the previous message is available.",
                    "Pesan berikutnya dalam grup baru dikirim setelah pesan sebelumnya selesai \
                     atau menjadi dead letter. Asumsinya: pengurutan aktif, dan masih ada broker \
                     yang menyimpan pesan sebelumnya.",
                ),
            ],
            BrokerCheck::PutOnce => [
                choose!(self, "One put, one message", "Satu put, satu pesan"),
                choose!(
                    self,
                    "A put that is retried within the dedup window does not create a second \
                     message. Assumes accurate clocks, and that a broker that knows the first put \
                     is available.",
                    "Put yang diulang dalam jendela dedup tidak menghasilkan pesan kedua. \
                     Asumsinya: jam akurat, dan masih ada broker yang mengenal put pertama.",
                ),
            ],
            BrokerCheck::DeliveriesLimited => [
                choose!(self, "Deliveries are limited", "Pengiriman dibatasi"),
                choose!(
                    self,
                    "No broker delivers a message more often than the limit allows, or makes it a \
                     dead letter before the limit. Assumes that the broker's disk keeps its data.",
                    "Broker tidak mengirim pesan melebihi batas pengiriman, dan tidak \
                     menjadikannya dead letter sebelum batas itu. Asumsinya: data di disk broker \
                     itu tidak hilang.",
                ),
            ],
            BrokerCheck::ClientsAnswered => [
                choose!(self, "Clients are answered", "Klien dijawab"),
                choose!(
                    self,
                    "In a fault-free period, every put and every ack gets a reply.",
                    "Dalam periode tanpa gangguan, setiap put dan setiap ack mendapat jawaban.",
                ),
            ],
            BrokerCheck::PutInOrder => [
                choose!(
                    self,
                    "First in, first out",
                    "Masuk dulu, dikirim dulu",
                    context = "a check of the queue"
                ),
                choose!(
                    self,
                    "One producer's messages in a group are delivered in the order it sent them. \
                     Assumes that ordering is on, and that no broker accepted messages under an \
                     old ring while it was cut off or paused.",
                    "Pesan dari satu producer dalam satu grup dikirim ke consumer sesuai urutan \
                     masuknya. Asumsinya: pengurutan aktif, dan tak ada broker yang menerima pesan \
                     menurut ring lama karena terputus atau dijeda.",
                ),
            ],
            BrokerCheck::CreditKept => [
                choose!(self, "Credit is respected", "Credit dipatuhi"),
                choose!(
                    self,
                    "A broker never exceeds a consumer's credit (prefetch limit) or sends it a \
                     message that it still holds. A delivery counts against the credit until the \
                     broker learns its outcome.",
                    "Broker tidak melampaui credit (batas prefetch) consumer, dan tidak mengirim \
                     pesan yang masih dipegang consumer itu. Setiap pengiriman memakai credit \
                     sampai broker tahu hasilnya.",
                ),
            ],
            BrokerCheck::AcksHeeded => [
                choose!(self, "Acks follow the settings", "Ack sesuai setelan"),
                choose!(
                    self,
                    "An ack that arrives in time always counts; a late one counts only if late \
                     acks are on. A rejected message waits for the retry delay.",
                    "Ack yang tepat waktu selalu dihitung; ack yang terlambat hanya dihitung bila \
                     setelannya aktif. Pesan yang ditolak menunggu selama jeda setelah gagal.",
                ),
            ],
            BrokerCheck::TimeExtended => [
                choose!(self, "Timeouts are extended", "Timeout diperpanjang"),
                choose!(
                    self,
                    "In a fault-free period, if consumers extend their timeouts, a message that is \
                     still being processed is not delivered to another consumer.",
                    "Dalam periode tanpa gangguan, bila consumer memperpanjang timeout, pesan yang \
                     masih diproses tidak dikirim ke consumer lain.",
                ),
            ],
            BrokerCheck::EffectOnce => [
                choose!(self, "Effects are recorded once", "Efek dicatat sekali"),
                choose!(
                    self,
                    "The ledger records every effect it receives. With “Effects once” on, it \
                     records each effect only once.",
                    "Ledger mencatat setiap efek yang diterimanya. Bila “Efek satu kali” aktif, \
                     tiap efek hanya dicatat sekali.",
                ),
            ],
            BrokerCheck::RingJustified => [
                choose!(self, "The ring has the right brokers", "Ring berisi broker yang benar"),
                choose!(
                    self,
                    "The ring contains the brokers that the operator put on it. If silent brokers \
                     are replaced, a broker is removed only after it has been silent for the whole \
                     grace period.",
                    "Ring berisi broker yang dimasukkan operator. Bila broker yang diam diganti \
                     otomatis, broker baru dikeluarkan setelah diam sepanjang masa tenggang.",
                ),
            ],
            BrokerCheck::SyncedInTime => [
                choose!(self, "Writes reach the disk in time", "Data sampai ke disk tepat waktu",),
                choose!(
                    self,
                    "If disk writes are delayed, they still reach the disk within the configured \
                     interval.",
                    "Bila penulisan ke disk ditunda, data tetap sampai ke disk dalam selang waktu \
                     yang disetel.",
                ),
            ],
        }
    }
}
