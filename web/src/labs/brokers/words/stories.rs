//! The gallery of the queue lab: what each scenario asks, and what there is to see in it.

use lockstep_core::scenario::gallery::BrokerStory;

use crate::words::{Language, choose};

impl Language {
    /// The title of a scenario, what it asks, and what to look at and to try. What is said of a
    /// broken rule is said of its bug.
    pub(in crate::labs::brokers) const fn queue_story(
        self,
        story: BrokerStory,
    ) -> [&'static str; 3] {
        match story {
            BrokerStory::FiftyRuns | BrokerStory::EveryHour | BrokerStory::TooLate => {
                self.queue_timeout_story(story)
            }
            BrokerStory::Poison | BrokerStory::HeadOfLine | BrokerStory::ExactlyOnce => {
                self.queue_failure_story(story)
            }
            BrokerStory::AcknowledgedGone | BrokerStory::OwnerDown | BrokerStory::Blip => {
                self.queue_broker_story(story)
            }
            BrokerStory::OneLeaves | BrokerStory::HotNode => self.queue_placement_story(story),
            BrokerStory::TwiceByChance => self.queue_futures_story(),
            BrokerStory::Broken(_) => [""; 3],
        }
    }

    /// Work that takes longer than the visibility timeout.
    const fn queue_timeout_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::FiftyRuns => [
                choose!(self, "Ten messages, fifty runs", "Sepuluh pesan, lima puluh kali kerja"),
                choose!(
                    self,
                    "Why were ten messages worked on fifty times?",
                    "Mengapa sepuluh pesan dikerjakan lima puluh kali?",
                ),
                choose!(
                    self,
                    "Look at what c1 has: the timeouts of all these messages run at once. Then \
                     begin a new run with a visibility timeout of 5 s: ten runs, with a credit of \
                     10 too.",
                    "Lihat yang dipegang c1: timeout semua pesan itu berjalan sekaligus. Lalu \
                     mulai simulasi baru dengan visibility timeout 5 detik: sepuluh kali kerja, \
                     dengan credit 10 pun.",
                ),
            ],
            BrokerStory::EveryHour => [
                choose!(self, "A job that begins again", "Tugas yang dimulai lagi"),
                choose!(
                    self,
                    "Why does a long job begin again and again?",
                    "Mengapa tugas yang panjang dimulai berulang kali?",
                ),
                choose!(
                    self,
                    "With a timeout of one hour, a longer job begins again every hour. In the \
                     other branch c1 asks for more time: crash it there, and the job soon goes to \
                     c2.",
                    "Dengan timeout satu jam, tugas yang lebih lama dimulai lagi setiap jam. Di \
                     cabang lain c1 meminta tambahan waktu: matikan c1 di sana, dan tugasnya \
                     segera pindah ke c2.",
                ),
            ],
            _ => [
                choose!(self, "Finished too late", "Selesai terlambat"),
                choose!(
                    self,
                    "What is work worth that is finished too late?",
                    "Apa gunanya pekerjaan yang selesai terlambat?",
                ),
                choose!(
                    self,
                    "The two branches differ only in what becomes of a late ack. Then begin a new \
                     run with a visibility timeout of 800 ms: the work is done once.",
                    "Kedua cabang hanya berbeda dalam nasib ack yang terlambat. Lalu mulai \
                     simulasi baru dengan visibility timeout 800 ms: pekerjaannya cukup sekali.",
                ),
            ],
        }
    }

    /// Work that fails.
    const fn queue_failure_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::Poison => [
                choose!(self, "The poison's neighbours", "Tetangga pesan beracun"),
                choose!(
                    self,
                    "What does a message that kills its consumer do to others?",
                    "Apa akibat pesan yang mematikan consumer-nya bagi pesan lain?",
                ),
                choose!(
                    self,
                    "Whatever c1 has when it crashes was delivered in vain, and that is counted. \
                     Begin a new run with a credit of 2: there are two dead letters.",
                    "Semua yang dipegang c1 saat crash diberikan dengan sia-sia, dan itu dihitung. \
                     Mulai simulasi baru dengan credit 2: ada dua dead letter.",
                ),
            ],
            BrokerStory::HeadOfLine => [
                choose!(self, "The head of the line", "Pesan terdepan di antrean"),
                choose!(
                    self,
                    "What waits behind a message that always fails?",
                    "Apa yang menunggu di belakang pesan yang selalu gagal?",
                ),
                choose!(
                    self,
                    "Only messages of the same group wait. Then begin a new run without a limit of \
                     deliveries: p1-2 never gets its turn.",
                    "Hanya pesan dari grup yang sama yang menunggu. Lalu mulai simulasi baru tanpa \
                     batas pemberian: p1-2 tak pernah mendapat giliran.",
                ),
            ],
            _ => [
                choose!(self, "Exactly once", "Tepat satu kali"),
                choose!(
                    self,
                    "Can delivery be exactly once?",
                    "Bisakah pesan diberikan tepat satu kali?",
                ),
                choose!(
                    self,
                    "Delivery cannot be exactly once, but its effect can: compare the ledger in \
                     the two branches. Then crash c1 instead of breaking its link: the outcome is \
                     the same.",
                    "Pemberian pesan tak mungkin tepat satu kali, tetapi efeknya bisa: bandingkan \
                     ledger di kedua cabang. Lalu matikan c1 alih-alih memutus link-nya: hasilnya \
                     sama.",
                ),
            ],
        }
    }

    /// Brokers that fail.
    const fn queue_broker_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::AcknowledgedGone => [
                choose!(self, "Stored, then gone", "Sudah disimpan, lalu hilang"),
                choose!(
                    self,
                    "How can a message be gone that was stored?",
                    "Bagaimana pesan yang sudah disimpan bisa hilang?",
                ),
                choose!(
                    self,
                    "Look at what is on disk when the power fails. Then crash only one of the two \
                     brokers: the other still has p1-2 in memory, and nothing is lost.",
                    "Lihat apa yang ada di disk saat listrik padam. Lalu matikan hanya satu dari \
                     dua broker: yang lain masih punya p1-2 di memori, dan tak ada yang hilang.",
                ),
            ],
            BrokerStory::OwnerDown => [
                choose!(self, "The owner is down", "Pemiliknya mati"),
                choose!(
                    self,
                    "Where do messages wait while their broker is down?",
                    "Di mana pesan menunggu selama broker-nya mati?",
                ),
                choose!(
                    self,
                    "Compare how long p1-1 waits in the two branches. Then destroy n1's disk: with \
                     one copy p1-1 is lost, with two it is not.",
                    "Bandingkan berapa lama p1-1 menunggu di kedua cabang. Lalu hancurkan disk n1: \
                     dengan satu salinan p1-1 hilang, dengan dua salinan tidak.",
                ),
            ],
            _ => [
                choose!(self, "Away for a second", "Pergi sedetik"),
                choose!(
                    self,
                    "What does it cost to be quick to do without a broker?",
                    "Apa ruginya terlalu cepat meninggalkan sebuah broker?",
                ),
                choose!(
                    self,
                    "Compare the copies that are sent in the two branches. Then keep n1 down for \
                     longer than the grace: its messages move in the other branch, too.",
                    "Bandingkan salinan yang dikirim di kedua cabang. Lalu biarkan n1 mati lebih \
                     lama dari grace: di cabang lain pun pesannya pindah.",
                ),
            ],
        }
    }

    /// How messages are dealt out.
    const fn queue_placement_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::OneLeaves => [
                choose!(self, "One broker leaves", "Satu broker keluar"),
                choose!(
                    self,
                    "What moves when one broker leaves?",
                    "Apa yang pindah ketika satu broker keluar?",
                ),
                choose!(
                    self,
                    "Compare how many messages move in the two branches. Then take n4 into the \
                     ring again: as many move back.",
                    "Bandingkan berapa pesan yang pindah di kedua cabang. Lalu masukkan n4 ke ring \
                     lagi: sebanyak itu pula yang pindah kembali.",
                ),
            ],
            _ => [
                choose!(self, "One big customer", "Satu pelanggan besar"),
                choose!(
                    self,
                    "What if one customer has half of the load?",
                    "Bagaimana jika satu pelanggan membawa separuh beban?",
                ),
                choose!(
                    self,
                    "Compare how much each broker has in the two branches. Then begin a new run \
                     with bounded loads and groups in order: the big customer stays on one broker.",
                    "Bandingkan beban tiap broker di kedua cabang. Lalu mulai simulasi baru dengan \
                     beban dibatasi dan grup berurutan: pelanggan besar tetap di satu broker.",
                ),
            ],
        }
    }

    /// What the network loses by chance.
    const fn queue_futures_story(self) -> [&'static str; 3] {
        [
            choose!(self, "Delivered twice", "Diberikan dua kali"),
            choose!(
                self,
                "Why is a message delivered twice though nobody crashes?",
                "Mengapa pesan diberikan dua kali padahal tidak ada yang crash?",
            ),
            choose!(
                self,
                "Look at what is lost on the timeline. Copies and acknowledgements are soon sent \
                 again; a delivery only after the visibility timeout.",
                "Lihat apa saja yang hilang di lini masa. Salinan dan ack segera dikirim ulang; \
                 pemberian pesan baru diulang setelah visibility timeout.",
            ),
        ]
    }
}
