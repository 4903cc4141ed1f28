//! The rules of the queue that can be broken on purpose, in words.

use lockstep_core::labs::brokers::protocol::bug::Bug;

use crate::words::{Language, choose};

impl Language {
    /// What brokers do that have a bug of the queue, and why the rule is needed that it breaks.
    pub(in crate::labs::brokers) const fn queue_bug(self, bug: Bug) -> [&'static str; 2] {
        match bug {
            Bug::AckBeforeSync => [
                choose!(
                    self,
                    "Say that a message is stored before it is on disk",
                    "Jawab bahwa pesan sudah disimpan sebelum ada di disk",
                ),
                choose!(
                    self,
                    "If the broker crashes now, the message is gone, and its producer does not \
                     put it again.",
                    "Jika broker crash saat itu, pesan hilang, dan producer tak mengirimnya lagi.",
                ),
            ],
            Bug::OneCopyEnough => [
                choose!(
                    self,
                    "Say that a message is stored as soon as one broker has it",
                    "Jawab bahwa pesan sudah disimpan begitu satu broker memilikinya",
                ),
                choose!(
                    self,
                    "If the disk of that broker fails, no other one has the message.",
                    "Jika disk broker itu rusak, tak ada broker lain yang punya pesannya.",
                ),
            ],
            Bug::GiveAndForget => [
                choose!(
                    self,
                    "Delete a message as soon as it was sent to its new owner",
                    "Hapus pesan begitu dikirim ke pemilik barunya",
                ),
                choose!(
                    self,
                    "It may be lost on the way, and then nobody can send it again.",
                    "Pesan bisa hilang di perjalanan, lalu tak ada yang bisa mengirimnya lagi.",
                ),
            ],
            Bug::TrimUndone => [
                choose!(
                    self,
                    "Keep only the newest messages, done or not",
                    "Simpan hanya pesan terbaru, entah yang lama sudah selesai atau belum",
                ),
                choose!(
                    self,
                    "Under load, messages are deleted before anybody has worked on them.",
                    "Saat beban tinggi, pesan terhapus sebelum ada yang mengerjakannya.",
                ),
            ],
            Bug::LeaverTakesAll => [
                choose!(
                    self,
                    "When a consumer leaves, delete the messages that it has",
                    "Saat consumer pergi, hapus pesan yang dipegangnya",
                ),
                choose!(
                    self,
                    "It has not finished them: another consumer has to do that work.",
                    "Pesan itu belum selesai: consumer lain harus mengerjakannya.",
                ),
            ],
            Bug::SlotReused => [
                choose!(
                    self,
                    "Deliver a message with the content of one that is done",
                    "Berikan pesan dengan isi dari pesan lain yang sudah selesai",
                ),
                choose!(
                    self,
                    "Old work is done twice, and the new work never, though it counts as done.",
                    "Pekerjaan lama dilakukan dua kali; yang baru tak pernah, tetapi dianggap \
                     selesai.",
                ),
            ],
            Bug::AckOnDelivery => [
                choose!(
                    self,
                    "Count a message as done when it is delivered",
                    "Anggap pesan selesai begitu diberikan ke consumer",
                ),
                choose!(
                    self,
                    "If the consumer crashes, the work is not done, and nobody else is given it.",
                    "Jika consumer crash, pekerjaan belum selesai, dan tak diberikan ke yang \
                     lain.",
                ),
            ],
            Bug::AckAllBefore => [
                choose!(
                    self,
                    "Take an ack for all messages that were delivered before",
                    "Anggap satu ack berlaku untuk semua pesan yang sudah diberikan",
                ),
                choose!(
                    self,
                    "Other consumers are still working on them, and may crash before they finish.",
                    "Consumer lain masih mengerjakannya, dan bisa crash sebelum selesai.",
                ),
            ],
            Bug::NeverReclaimed => [
                choose!(
                    self,
                    "Do not deliver again what was not acknowledged in time",
                    "Jangan berikan lagi pesan yang tak di-ack tepat waktu",
                ),
                choose!(
                    self,
                    "A consumer that has crashed sends no ack: its message would wait for ever.",
                    "Consumer yang crash tak mengirim ack: pesannya akan menunggu selamanya.",
                ),
            ],
            Bug::TimersLost => [
                choose!(
                    self,
                    "After a restart, set no timers for messages that consumers have",
                    "Setelah restart, jangan pasang timer untuk pesan yang dipegang consumer",
                ),
                choose!(
                    self,
                    "If such a consumer has crashed too, its message is on disk and never \
                     delivered again.",
                    "Jika consumer itu juga crash, pesannya ada di disk, tetapi tak pernah \
                     diberikan lagi.",
                ),
            ],
            Bug::Stranded => [
                choose!(
                    self,
                    "Do not deliver copies while the broker is gone that took the message",
                    "Jangan berikan salinan selama broker yang menerima pesannya tak ada",
                ),
                choose!(
                    self,
                    "Copies are there so that work goes on without that broker.",
                    "Salinan dibuat supaya pekerjaan tetap berjalan tanpa broker itu.",
                ),
            ],
            Bug::ExtensionIgnored => [
                choose!(
                    self,
                    "Grant a consumer more time, but do not set its timer anew",
                    "Setujui tambahan waktu untuk consumer, tetapi jangan perpanjang timer-nya",
                ),
                choose!(
                    self,
                    "Another consumer is given the same message, and the work is done twice.",
                    "Consumer lain diberi pesan yang sama, dan pekerjaan dilakukan dua kali.",
                ),
            ],
            Bug::AckNotCopied => [
                choose!(
                    self,
                    "Do not tell the brokers with copies that a message is done",
                    "Jangan beri tahu broker yang punya salinan bahwa pesan sudah selesai",
                ),
                choose!(
                    self,
                    "When one of them becomes the owner, it delivers the message again.",
                    "Begitu salah satunya menjadi pemilik, ia memberikan pesan itu lagi.",
                ),
            ],
            Bug::OwnHashSeed => [
                choose!(
                    self,
                    "Compute the ring with a seed of one's own",
                    "Hitung ring dengan seed sendiri-sendiri",
                ),
                choose!(
                    self,
                    "Brokers must agree on who owns a message, or two of them deliver it, or \
                     none.",
                    "Broker harus sepakat siapa pemilik pesan; jika tidak, dua yang \
                     memberikannya, atau tak ada.",
                ),
            ],
            Bug::NeverGivenBack => [
                choose!(
                    self,
                    "Keep messages that belong to others by the new ring",
                    "Tetap simpan pesan yang menurut ring baru milik broker lain",
                ),
                choose!(
                    self,
                    "Their new owner can only deliver what it has.",
                    "Pemilik barunya hanya bisa memberikan pesan yang ia punya.",
                ),
            ],
            Bug::ModuloPlacement => [
                choose!(
                    self,
                    "Deal messages out by the remainder of a division, not by the ring",
                    "Bagikan pesan menurut sisa pembagian, bukan menurut ring",
                ),
                choose!(
                    self,
                    "When one broker comes or goes, nearly all messages have to move.",
                    "Begitu satu broker datang atau pergi, hampir semua pesan harus pindah.",
                ),
            ],
            Bug::BoundForgotten => [
                choose!(
                    self,
                    "Take every message, however much there is to do already",
                    "Terima setiap pesan, sebanyak apa pun yang sudah menunggu",
                ),
                choose!(
                    self,
                    "One broker gets more than its share, while others have little to do.",
                    "Satu broker mendapat lebih dari bagiannya, sedangkan yang lain hampir \
                     menganggur.",
                ),
            ],
            Bug::NextAfterTimeout => [
                choose!(
                    self,
                    "When a message was not acknowledged in time, deliver the next of its group",
                    "Jika pesan tak di-ack tepat waktu, berikan pesan berikutnya dari grupnya",
                ),
                choose!(
                    self,
                    "The first one is not done: the next overtakes it, and the order is broken.",
                    "Yang pertama belum selesai: yang berikutnya menyalip, dan urutannya rusak.",
                ),
            ],
            Bug::BackOfLine => [
                choose!(
                    self,
                    "Put a message that comes back at the end of its group",
                    "Taruh pesan yang kembali di akhir grupnya",
                ),
                choose!(
                    self,
                    "All that were put after it are now delivered before it.",
                    "Semua yang dikirim sesudahnya kini diberikan lebih dulu.",
                ),
            ],
            Bug::NewOwnerHurries => [
                choose!(
                    self,
                    "Deliver as a new owner before the others have handed over what they have",
                    "Sebagai pemilik baru, berikan pesan sebelum yang lain menyerahkan miliknya",
                ),
                choose!(
                    self,
                    "Somebody may still have an older message of the same group, which has to go \
                     first.",
                    "Mungkin masih ada pesan lebih lama dari grup yang sama, yang harus \
                     didahulukan.",
                ),
            ],
            Bug::DedupInMemory => [
                choose!(
                    self,
                    "Remember only in memory which puts have come",
                    "Ingat put yang sudah datang hanya di memori",
                ),
                choose!(
                    self,
                    "After a restart, a put that comes again is taken for a new message.",
                    "Setelah restart, put yang datang lagi dianggap pesan baru.",
                ),
            ],
            Bug::DedupUntilDone => [
                choose!(
                    self,
                    "Forget a put as soon as its message is done",
                    "Lupakan put begitu pesannya selesai",
                ),
                choose!(
                    self,
                    "A producer that missed the answer puts it again, and the work is done twice.",
                    "Producer yang tak menerima jawaban mengirim lagi, dan pekerjaan dilakukan \
                     dua kali.",
                ),
            ],
            Bug::DedupLeftBehind => [
                choose!(
                    self,
                    "Do not hand over to a new owner what is done",
                    "Jangan serahkan pesan yang sudah selesai ke pemilik baru",
                ),
                choose!(
                    self,
                    "The new owner does not know the put: if it comes again, the work is done \
                     again.",
                    "Pemilik baru tak mengenal put-nya: jika datang lagi, pekerjaan dilakukan \
                     lagi.",
                ),
            ],
            Bug::CountInMemory => [
                choose!(
                    self,
                    "Count only in memory how often a message was delivered",
                    "Hitung hanya di memori berapa kali pesan diberikan",
                ),
                choose!(
                    self,
                    "Each restart begins at 0: a message that always fails may never become a \
                     dead letter.",
                    "Tiap restart mulai dari 0: pesan yang selalu gagal bisa tak pernah jadi dead \
                     letter.",
                ),
            ],
            Bug::DoneSaidOnce => [
                choose!(
                    self,
                    "Do not answer who says again that a message is done",
                    "Jangan jawab yang melapor lagi bahwa pesan sudah selesai",
                ),
                choose!(
                    self,
                    "The first answer may be lost: then the consumer says it for ever.",
                    "Jawaban pertama bisa hilang: lalu konsumen melapor tanpa henti.",
                ),
            ],
            Bug::OldRingTrusted => [
                choose!(
                    self,
                    "After a crash, take messages again before asking which ring is the newest",
                    "Setelah crash, terima pesan lagi sebelum menanyakan ring yang terbaru",
                ),
                choose!(
                    self,
                    "By the newest one the group may belong to somebody else, who has its earlier \
                     messages: then a later one overtakes them.",
                    "Menurut ring terbaru, grup itu mungkin milik broker lain, yang memegang \
                     pesan-pesan sebelumnya: lalu pesan yang lebih baru mendahuluinya.",
                ),
            ],
            Bug::SilenceFreesCredit => [
                choose!(
                    self,
                    "Give a silent consumer more when its time is over",
                    "Beri lagi consumer yang diam begitu waktunya habis",
                ),
                choose!(
                    self,
                    "A frozen consumer uses up all deliveries: a dead letter that nobody has \
                     worked on.",
                    "Consumer yang beku menghabiskan semua pemberian: dead letter yang tak pernah \
                     dikerjakan.",
                ),
            ],
            Bug::LateAckCounts => [
                choose!(
                    self,
                    "Take a late acknowledgement though that is off",
                    "Terima ack yang terlambat meski itu dimatikan",
                ),
                choose!(
                    self,
                    "The message is done while another consumer has it by right.",
                    "Pesan dianggap selesai selagi consumer lain sah memegangnya.",
                ),
            ],
            Bug::ExtendsOnce => [
                choose!(self, "Ask for more time only once", "Minta tambahan waktu hanya sekali"),
                choose!(
                    self,
                    "Long work is given to a second consumer, though the first is well.",
                    "Kerja yang lama diberikan kepada consumer kedua, padahal yang pertama sehat.",
                ),
            ],
            Bug::LedgerForgets => [
                choose!(
                    self,
                    "Book an effect again that is known",
                    "Catat lagi efek yang sudah dikenal",
                ),
                choose!(
                    self,
                    "The queue delivers at least once: only the ledger can make that exactly \
                     once.",
                    "Antrean memberikan pesan minimal sekali: hanya ledger yang bisa \
                     menjadikannya tepat sekali.",
                ),
            ],
            Bug::GraceIgnored => [
                choose!(
                    self,
                    "Drop a silent broker without any grace",
                    "Keluarkan broker yang diam tanpa masa tenggang",
                ),
                choose!(
                    self,
                    "Each short restart makes two new rings, and moves messages twice.",
                    "Setiap restart singkat membuat dua ring baru, dan memindahkan pesan dua \
                     kali.",
                ),
            ],
            Bug::FlushedOnce => [
                choose!(
                    self,
                    "Write the file to the disk only the first time",
                    "Tulis berkas ke disk hanya pertama kali",
                ),
                choose!(
                    self,
                    "A crash was to cost one second at most, and costs all since then.",
                    "Crash mestinya memakan paling banyak satu detik, tetapi memakan semua sejak \
                     itu.",
                ),
            ],
        }
    }
}
