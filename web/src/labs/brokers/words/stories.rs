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
                choose!(self, "10 messages, processed 50 times", "10 pesan, diproses 50 kali"),
                choose!(
                    self,
                    "Why were 10 messages processed 50 times?",
                    "Mengapa 10 pesan diproses 50 kali?",
                ),
                choose!(
                    self,
                    "Look at c1's prefetch buffer: the timeouts of all its messages run at the \
                     same time. Then start a new run with a visibility timeout of 5 s: each \
                     message is processed once, even with a credit of 10.",
                    "Lihat buffer prefetch c1: timeout semua pesannya berjalan bersamaan. Lalu \
                     mulai simulasi baru dengan visibility timeout 5 detik: tiap pesan diproses \
                     sekali, meski credit-nya 10.",
                ),
            ],
            BrokerStory::EveryHour => [
                choose!(self, "A job that keeps restarting", "Tugas yang terus diulang"),
                choose!(
                    self,
                    "Why does a long job keep starting over?",
                    "Mengapa tugas panjang terus dimulai ulang?",
                ),
                choose!(
                    self,
                    "With a one-hour timeout, a longer job starts over every hour. In the other \
                     branch, c1 extends its timeout. Crash c1 there, and the job soon goes to c2.",
                    "Dengan timeout satu jam, tugas yang lebih lama dimulai ulang setiap jam. Di \
                     cabang lain, c1 memperpanjang timeout. Matikan c1 di sana, dan tugasnya \
                     segera pindah ke c2.",
                ),
            ],
            _ => [
                choose!(self, "Finished too late", "Selesai terlambat"),
                choose!(
                    self,
                    "What happens when an ack arrives too late?",
                    "Apa yang terjadi jika ack datang terlambat?",
                ),
                choose!(
                    self,
                    "The two branches differ only in whether a late ack counts. Then start a new \
                     run with a visibility timeout of 800 ms: the message is processed once.",
                    "Kedua cabang hanya berbeda dalam satu hal: apakah ack yang terlambat \
                     dihitung. Lalu mulai simulasi baru dengan visibility timeout 800 ms: pesan \
                     diproses sekali saja.",
                ),
            ],
        }
    }

    /// Work that fails.
    const fn queue_failure_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::Poison => [
                choose!(self, "A poison message", "Pesan beracun"),
                choose!(
                    self,
                    "How does a poison message harm other messages?",
                    "Bagaimana pesan beracun merugikan pesan lain?",
                ),
                choose!(
                    self,
                    "Every message that c1 holds when it crashes uses up one delivery. Start a new \
                     run with a credit of 2: you get two dead letters.",
                    "Setiap pesan yang dipegang c1 saat crash kehilangan satu jatah pengiriman. \
                     Mulai simulasi baru dengan credit 2: hasilnya dua dead letter.",
                ),
            ],
            BrokerStory::HeadOfLine => [
                choose!(self, "Head-of-line blocking", "Tertahan pesan terdepan"),
                choose!(
                    self,
                    "What waits behind a message that always fails?",
                    "Apa yang menunggu di belakang pesan yang selalu gagal?",
                ),
                choose!(
                    self,
                    "Only messages in the same group wait. Then start a new run with no delivery \
                     limit: message 2 never gets its turn.",
                    "Hanya pesan dari grup yang sama yang menunggu. Lalu mulai simulasi baru tanpa \
                     batas pengiriman: pesan 2 tak pernah mendapat giliran.",
                ),
            ],
            _ => [
                choose!(self, "Exactly once", "Tepat satu kali"),
                choose!(
                    self,
                    "Can a message be delivered exactly once?",
                    "Bisakah pesan dikirim tepat satu kali?",
                ),
                choose!(
                    self,
                    "A queue cannot guarantee exactly-once delivery, but the effect can happen \
                     exactly once: compare the ledger in the two branches. Then crash c1 instead \
                     of cutting its link: the outcome is the same.",
                    "Antrean tak bisa menjamin pengiriman tepat satu kali, tetapi efeknya bisa \
                     terjadi tepat satu kali: bandingkan ledger di kedua cabang. Lalu matikan c1 \
                     alih-alih memutus jalurnya: hasilnya sama.",
                ),
            ],
        }
    }

    /// Brokers that fail.
    const fn queue_broker_story(self, story: BrokerStory) -> [&'static str; 3] {
        match story {
            BrokerStory::AcknowledgedGone => [
                choose!(self, "Acknowledged, then lost", "Sudah dikonfirmasi, lalu hilang"),
                choose!(
                    self,
                    "How can an acknowledged message be lost?",
                    "Bagaimana pesan yang sudah dikonfirmasi bisa hilang?",
                ),
                choose!(
                    self,
                    "Look at what is on disk when the power fails. Then crash only one of the two \
                     brokers: the other still has message 2 in memory, and nothing is lost.",
                    "Lihat apa yang ada di disk saat listrik padam. Lalu matikan hanya satu dari \
                     dua broker: yang lain masih punya pesan 2 di memori, dan tak ada yang hilang.",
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
                    "Compare how long message 1 waits in the two branches. Then destroy n1's disk: \
                     with one copy the message is lost, and with two it survives.",
                    "Bandingkan berapa lama pesan 1 menunggu di kedua cabang. Lalu hancurkan disk \
                     n1: dengan satu salinan pesan itu hilang, dengan dua salinan selamat.",
                ),
            ],
            _ => [
                choose!(self, "Down for a second", "Mati sedetik"),
                choose!(
                    self,
                    "What does it cost to give up on a broker too soon?",
                    "Apa ruginya terlalu cepat mengeluarkan broker?",
                ),
                choose!(
                    self,
                    "Compare how many copies are sent in the two branches. Then keep n1 down for \
                     longer than the grace period: its messages move in the other branch too.",
                    "Bandingkan jumlah salinan yang dikirim di kedua cabang. Lalu biarkan n1 mati \
                     melewati masa tenggang: di cabang lain pun pesannya pindah.",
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
                    "Which messages move when a broker leaves?",
                    "Pesan mana yang pindah saat satu broker keluar?",
                ),
                choose!(
                    self,
                    "Compare how many messages move in the two branches. Then add n4 to the ring \
                     again: the same number move back.",
                    "Bandingkan berapa pesan yang pindah di kedua cabang. Lalu masukkan n4 ke ring \
                     lagi: sebanyak itu pula yang pindah kembali.",
                ),
            ],
            _ => [
                choose!(self, "One big customer", "Satu pelanggan besar"),
                choose!(
                    self,
                    "What if one customer sends half of all messages?",
                    "Bagaimana jika separuh pesan berasal dari satu pelanggan?",
                ),
                choose!(
                    self,
                    "Compare each broker's load in the two branches. Then start a new run with a \
                     bounded ring and ordered groups: the big customer stays on one broker.",
                    "Bandingkan beban tiap broker di kedua cabang. Lalu mulai simulasi baru dengan \
                     ring berbatas dan grup berurutan: pelanggan besar tetap di satu broker.",
                ),
            ],
        }
    }

    /// What the network loses by chance.
    const fn queue_futures_story(self) -> [&'static str; 3] {
        [
            choose!(self, "Delivered twice", "Dikirim dua kali"),
            choose!(
                self,
                "Why is a message delivered twice when nothing crashes?",
                "Mengapa pesan dikirim dua kali padahal tidak ada yang crash?",
            ),
            choose!(
                self,
                "Look for the lost packets on the timeline. Copies and acks are resent quickly, \
                 but a delivery is repeated only after the visibility timeout.",
                "Cari paket yang hilang di lini masa. Salinan dan ack segera dikirim ulang, tetapi \
                 pengiriman ke consumer baru diulang setelah visibility timeout habis.",
            ),
        ]
    }
}
