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
                    "When a producer hears that a message is stored, as many disks have it as \
                     must, and until it is done at least one does. It rests on writes that reach \
                     the disk at once, and on disks that are not destroyed.",
                    "Saat producer mendengar bahwa pesan tersimpan, cukup banyak disk \
                     memilikinya, dan sampai pesan selesai setidaknya satu masih memilikinya. Ini \
                     bertumpu pada tulisan yang langsung sampai ke disk, dan pada disk yang tidak \
                     hancur.",
                ),
            ],
            BrokerCheck::Sourced => [
                choose!(self, "Nothing is made up", "Tak ada pesan karangan"),
                choose!(
                    self,
                    "What a consumer is given is what a producer has put under that name.",
                    "Yang diberikan ke consumer adalah yang dikirim producer dengan nama itu.",
                ),
            ],
            BrokerCheck::DoneByWork => [
                choose!(self, "Done means worked on", "Selesai berarti dikerjakan"),
                choose!(
                    self,
                    "A message counts as done only after a consumer has done its work, and the \
                     ledger has its effect.",
                    "Pesan dianggap selesai hanya setelah ada consumer yang mengerjakannya, dan \
                     efeknya ada di ledger.",
                ),
            ],
            BrokerCheck::DeliveredAgain => [
                choose!(self, "Nothing is left waiting", "Tak ada yang terus menunggu"),
                choose!(
                    self,
                    "What is to be delivered is delivered, again if need be, while a consumer has \
                     room for it. It is judged when all nodes have run and reached each other for \
                     a while.",
                    "Yang harus diberikan akan diberikan, bila perlu sekali lagi, selama ada \
                     consumer yang bisa menerimanya. Dinilai setelah semua node berjalan dan \
                     terhubung selama beberapa waktu.",
                ),
            ],
            BrokerCheck::OneHolder => [
                choose!(self, "One holder at a time", "Satu pemegang setiap saat"),
                choose!(
                    self,
                    "Until the visibility timeout is over, a broker gives what a consumer has to \
                     nobody else; in a fault-free period, nor does another broker. It rests on \
                     what is on the broker's disk.",
                    "Sebelum visibility timeout habis, broker tak memberikan pesan yang dipegang \
                     consumer ke yang lain; dalam periode tanpa gangguan, broker lain pun tidak. \
                     Ini bertumpu pada isi disk broker itu.",
                ),
            ],
            BrokerCheck::StaysDone => [
                choose!(self, "Done stays done", "Yang selesai tetap selesai"),
                choose!(
                    self,
                    "When a consumer has heard that a message is done, nobody is given it again. \
                     It rests on a broker being there that knows so.",
                    "Setelah consumer mendengar bahwa pesan selesai, tak ada yang diberi pesan \
                     itu lagi. Ini bertumpu pada adanya broker yang mengetahuinya.",
                ),
            ],
            BrokerCheck::OneRing => [
                choose!(self, "One ring", "Satu ring"),
                choose!(
                    self,
                    "Brokers that go by the same ring agree on who owns which message.",
                    "Broker yang memakai ring yang sama sepakat tentang pemilik setiap pesan.",
                ),
            ],
            BrokerCheck::InPlace => [
                choose!(self, "Messages are in place", "Pesan ada di tempatnya"),
                choose!(
                    self,
                    "Each message that is not done is on the brokers to which it belongs, and on \
                     no other. It is judged when all nodes have run and reached each other for a \
                     while.",
                    "Setiap pesan yang belum selesai ada di broker yang seharusnya, dan tak ada \
                     di yang lain. Dinilai setelah semua node berjalan dan terhubung selama \
                     beberapa waktu.",
                ),
            ],
            BrokerCheck::FewMoves => [
                choose!(self, "Few messages move", "Hanya sedikit pesan pindah"),
                choose!(
                    self,
                    "A broker stores only what belongs to it by a ring: when one comes or goes, \
                     other messages stay where they are. It rests on messages that are placed by \
                     points on the ring.",
                    "Broker hanya menyimpan yang menjadi miliknya menurut ring: saat satu broker \
                     datang atau pergi, pesan lain tetap di tempatnya. Ini bertumpu pada pesan \
                     yang ditempatkan menurut titik pada ring.",
                ),
            ],
            BrokerCheck::LoadBounded => [
                choose!(self, "Loads are bounded", "Beban terbatas"),
                choose!(
                    self,
                    "With a bounded ring, no broker takes much more than its share and a quarter. \
                     Groups that keep their order are exempt: each stays with one broker, however \
                     much that has. It rests on brokers that run and hear of each other's loads.",
                    "Dengan ring berbatas, tak ada broker yang menerima jauh lebih dari jatahnya \
                     plus seperempat. Grup yang menjaga urutan dikecualikan: tiap grup tetap di \
                     satu broker, seberapa pun bebannya. Ini bertumpu pada broker yang berjalan \
                     dan saling mengetahui bebannya.",
                ),
            ],
            BrokerCheck::GroupInOrder => [
                choose!(self, "Groups keep their order", "Urutan grup terjaga"),
                choose!(
                    self,
                    "The next message of a group is delivered only when the one before is done or \
                     a dead letter. It rests on order being switched on, and on a broker being \
                     there that has the one before.",
                    "Pesan berikutnya dari sebuah grup diberikan hanya setelah yang sebelumnya \
                     selesai atau menjadi dead letter. Ini bertumpu pada urutan yang dinyalakan, \
                     dan pada adanya broker yang punya pesan sebelumnya.",
                ),
            ],
            BrokerCheck::PutOnce => [
                choose!(self, "One put, one message", "Satu put, satu pesan"),
                choose!(
                    self,
                    "A put that comes again within the dedup window leads to no second message. \
                     It rests on clocks, and on a broker being there that knows the first.",
                    "Put yang datang lagi dalam jendela dedup tak menghasilkan pesan kedua. Ini \
                     bertumpu pada jam, dan pada adanya broker yang mengenal put pertama.",
                ),
            ],
            BrokerCheck::DeliveriesLimited => [
                choose!(self, "Deliveries are limited", "Pemberian dibatasi"),
                choose!(
                    self,
                    "No broker delivers a message more often than is allowed, and none is a dead \
                     letter sooner. It rests on what is on the broker's disk.",
                    "Tak ada broker yang memberikan pesan lebih sering daripada yang diizinkan, \
                     dan tak ada yang jadi dead letter sebelum itu. Ini bertumpu pada isi disk \
                     broker itu.",
                ),
            ],
            BrokerCheck::ClientsAnswered => [
                choose!(self, "Clients are answered", "Klien dijawab"),
                choose!(
                    self,
                    "In a fault-free period, whoever puts a message or says that it is done is \
                     answered.",
                    "Dalam periode tanpa gangguan, yang mengirim pesan atau melaporkannya selesai \
                     dijawab.",
                ),
            ],
            BrokerCheck::PutInOrder => [
                choose!(self, "First put, first delivered", "Dikirim dulu, diberikan dulu"),
                choose!(
                    self,
                    "Of what a producer puts into a group, the first is delivered first. It rests \
                     on order being switched on, and on no broker that was cut off or frozen and \
                     took messages meanwhile by an old ring.",
                    "Dari yang dikirim satu producer ke sebuah grup, yang pertama diberikan lebih \
                     dulu. Ini bertumpu pada urutan yang dinyalakan, dan pada tak adanya broker \
                     yang terputus atau beku dan sementara itu menerima pesan menurut ring lama.",
                ),
            ],
            BrokerCheck::CreditKept => [
                choose!(self, "Credit is kept", "Kredit dipatuhi"),
                choose!(
                    self,
                    "A broker gives a consumer no more than it takes at once, and nothing that it \
                     still has, until it has heard what became of these.",
                    "Broker tak memberi consumer lebih dari yang sanggup diterimanya sekaligus, \
                     atau yang masih dipegangnya, sampai ada kabar tentang pesan itu.",
                ),
            ],
            BrokerCheck::AcksHeeded => [
                choose!(self, "Acks count as set", "Ack dihitung sesuai setelan"),
                choose!(
                    self,
                    "An ack counts if it is in time, and a late one only if that is switched on. \
                     A message that is refused has its rest.",
                    "Ack dihitung bila tepat waktu, dan yang terlambat hanya bila itu dinyalakan. \
                     Pesan yang ditolak mendapat jedanya.",
                ),
            ],
            BrokerCheck::TimeExtended => [
                choose!(self, "Time is extended", "Waktu diperpanjang"),
                choose!(
                    self,
                    "In a fault-free period, where consumers ask for more time, nobody else is \
                     given what one of them still works on.",
                    "Dalam periode tanpa gangguan, bila consumer meminta tambahan waktu, pesan \
                     yang masih dikerjakannya tak diberikan ke yang lain.",
                ),
            ],
            BrokerCheck::EffectOnce => [
                choose!(self, "Effects are booked once", "Efek dicatat sekali"),
                choose!(
                    self,
                    "The ledger books each effect that comes. Where it is to know them, it books \
                     each once.",
                    "Ledger mencatat setiap efek yang datang. Bila ia harus mengenalinya, tiap \
                     efek dicatat sekali.",
                ),
            ],
            BrokerCheck::RingJustified => [
                choose!(self, "The ring has the right brokers", "Ring berisi broker yang benar"),
                choose!(
                    self,
                    "The ring has the brokers that a person wants on it. Where they are watched, \
                     one is dropped only after it was silent for the whole grace.",
                    "Ring berisi broker yang dikehendaki. Bila diawasi, broker dikeluarkan hanya \
                     setelah diam sepanjang masa tenggang.",
                ),
            ],
            BrokerCheck::SyncedInTime => [
                choose!(
                    self,
                    "Writes reach the disk in time",
                    "Tulisan sampai ke disk tepat waktu",
                ),
                choose!(
                    self,
                    "Where writes reach the disk later, they do within the time that is set.",
                    "Bila tulisan sampai ke disk belakangan, itu terjadi dalam waktu yang \
                     disetel.",
                ),
            ],
        }
    }
}
