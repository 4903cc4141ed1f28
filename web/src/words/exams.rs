//! The titles, questions and guides of the stories that answer exam questions.

use lockstep_core::scenario::gallery::ExamStory;

use crate::words::{Language, choose};

impl Language {
    /// Returns a story's title, its question, and what to look at and try in the laboratory.
    pub(super) const fn exam(self, story: ExamStory) -> [&'static str; 3] {
        [self.exam_title(story), self.exam_question(story), self.exam_guide(story)]
    }

    const fn exam_title(self, story: ExamStory) -> &'static str {
        match story {
            ExamStory::SafeEntries => {
                choose!(self, "Which entries are safe?", "Entri mana yang aman?")
            }
            ExamStory::PossibleLogs => {
                choose!(self, "Could this log occur?", "Mungkinkah log ini?")
            }
            ExamStory::WrongNextIndex => choose!(self, "A wrong nextIndex", "nextIndex yang salah"),
            ExamStory::AcrossTheWorld => choose!(self, "Across the world", "Tersebar di dunia"),
            ExamStory::VoteLost => choose!(self, "A lost vote", "Suara yang hilang"),
            ExamStory::LogTailLost => choose!(self, "A truncated log", "Log yang terpotong"),
            ExamStory::DeposedLeader => {
                choose!(self, "A replaced leader", "Leader yang tergantikan")
            }
            ExamStory::EarlyStepDown => {
                choose!(self, "Stepping down early", "Mundur terlalu cepat")
            }
            ExamStory::WaitForGraph => choose!(self, "A wait-for graph", "Graf tunggu"),
            ExamStory::NotTwoPhase => {
                choose!(self, "A lock released early", "Lock dilepas terlalu cepat")
            }
            ExamStory::MesiTable => choose!(self, "The MESI table", "Tabel MESI"),
            ExamStory::DetectionTime => choose!(self, "Detection time", "Waktu deteksi"),
        }
    }

    const fn exam_question(self, story: ExamStory) -> &'static str {
        match story {
            ExamStory::SafeEntries => choose!(
                self,
                "Which log entries are safe to apply?",
                "Entri log mana yang aman diterapkan?",
            ),
            ExamStory::PossibleLogs => choose!(
                self,
                "Which logs can a follower have next to its leader's?",
                "Log seperti apa yang mungkin dimiliki follower?",
            ),
            ExamStory::WrongNextIndex => choose!(
                self,
                "Can a wrong nextIndex break safety?",
                "Bisakah nextIndex yang salah merusak safety?",
            ),
            ExamStory::AcrossTheWorld => choose!(
                self,
                "What must change when the servers are on different continents?",
                "Apa yang harus diubah jika server berada di benua yang berbeda?",
            ),
            ExamStory::VoteLost => choose!(
                self,
                "May a server rejoin after losing its vote?",
                "Bolehkah server bergabung lagi setelah catatan suaranya hilang?",
            ),
            ExamStory::LogTailLost => choose!(
                self,
                "May a server rejoin after losing the end of its log?",
                "Bolehkah server bergabung lagi setelah ujung log-nya hilang?",
            ),
            ExamStory::DeposedLeader => choose!(
                self,
                "Can a replaced leader still commit an entry?",
                "Masih bisakah leader yang sudah digantikan meng-commit entri?",
            ),
            ExamStory::EarlyStepDown => choose!(
                self,
                "What if a removed leader steps down too early?",
                "Bagaimana jika leader yang dikeluarkan mundur terlalu cepat?",
            ),
            ExamStory::WaitForGraph => choose!(
                self,
                "Four transactions wait. Which one should be aborted?",
                "Empat transaksi menunggu. Mana yang sebaiknya dibatalkan?",
            ),
            ExamStory::NotTwoPhase => choose!(
                self,
                "What goes wrong if a transaction releases a lock early?",
                "Apa akibatnya jika transaksi melepas lock terlalu cepat?",
            ),
            ExamStory::MesiTable => choose!(
                self,
                "What state is each cache in after each access?",
                "Apa status tiap cache setelah setiap akses?",
            ),
            ExamStory::DetectionTime => choose!(
                self,
                "How soon does a timeout detect a crash?",
                "Seberapa cepat timeout mendeteksi crash?",
            ),
        }
    }

    const fn exam_guide(self, story: ExamStory) -> &'static str {
        match story {
            ExamStory::SafeEntries => choose!(
                self,
                "Open Logs and compare the last entries. Then go back to the start, make n5 time \
                 out before n2, and see which entries survive.",
                "Buka Log dan bandingkan entri terakhirnya. Lalu kembali ke awal, buat n5 timeout \
                 sebelum n2, dan lihat entri mana yang bertahan.",
            ),
            ExamStory::PossibleLogs => choose!(
                self,
                "Open Logs and watch n4's log grow while it is cut off. Then heal the partition \
                 before n1 times out, and see whose entries survive.",
                "Buka Log dan amati log n4 bertambah selagi terputus. Lalu pulihkan partisi \
                 sebelum n1 timeout, dan lihat entri siapa yang bertahan.",
            ),
            ExamStory::WrongNextIndex => choose!(
                self,
                "Select the messages from n1 to n3, and compare their prevLogIndex with the \
                 length of n3's log.",
                "Pilih pesan-pesan dari n1 ke n3, lalu bandingkan prevLogIndex-nya dengan panjang \
                 log n3.",
            ),
            ExamStory::AcrossTheWorld => choose!(
                self,
                "Compare the two branches on the timeline: when do the votes arrive, and when \
                 does the candidate's timer expire?",
                "Bandingkan kedua cabang di lini masa: kapan suara tiba, dan kapan timer \
                 candidate habis?",
            ),
            ExamStory::VoteLost => choose!(
                self,
                "Open Checks to see which guarantee is violated first. Then start a new run with \
                 the same interventions but without the bug: n1 refuses n3.",
                "Buka Uji untuk melihat jaminan mana yang pertama dilanggar. Lalu mulai simulasi \
                 baru dengan intervensi yang sama tanpa bug: n1 menolak n3.",
            ),
            ExamStory::LogTailLost => choose!(
                self,
                "Open Checks to see which guarantees are violated. Then start a new run with the \
                 same interventions but without the bug: x = 1 is never committed.",
                "Buka Uji untuk melihat jaminan mana yang dilanggar. Lalu mulai simulasi baru \
                 dengan intervensi yang sama tanpa bug: x = 1 tidak pernah di-commit.",
            ),
            ExamStory::DeposedLeader => choose!(
                self,
                "Compare the two branches. In each, list the servers that store x = 1 and the \
                 servers that vote for the new leader.",
                "Bandingkan kedua cabang. Di tiap cabang, catat server yang menyimpan x = 1 dan \
                 server yang memilih leader baru.",
            ),
            ExamStory::EarlyStepDown => choose!(
                self,
                "A restart imitates each early step-down. Inspect the old members and compare \
                 their configurations before each election.",
                "Restart meniru leader yang mundur lebih awal. Buka panel anggota lama dan \
                 bandingkan konfigurasinya sebelum tiap pemilihan.",
            ),
            ExamStory::WaitForGraph => choose!(
                self,
                "The servers search for cycles only every 300 ms here. Under Settings, try other \
                 ways to choose the victim: it is never c4.",
                "Di sini server hanya mencari siklus tiap 300 ms. Di Setelan, coba cara lain \
                 memilih korban: c4 tidak pernah terpilih.",
            ),
            ExamStory::NotTwoPhase => choose!(
                self,
                "Compare the clients' scripts in the two branches. Fencing is off here, so the \
                 store accepts c1's outdated write.",
                "Bandingkan skrip klien di kedua cabang. Di sini fencing mati, jadi penyimpanan \
                 menerima penulisan c1 yang sudah usang.",
            ),
            ExamStory::MesiTable => choose!(
                self,
                "Write down the three states after each access. Then make n3 write x, and watch \
                 for its request on the bus.",
                "Catat ketiga status setelah setiap akses. Lalu buat n3 menulis x, dan amati \
                 permintaannya di bus.",
            ),
            ExamStory::DetectionTime => choose!(
                self,
                "Under Settings, change the heartbeat interval and the timeout. Predict the \
                 detection time, then crash n2.",
                "Di Setelan, ubah interval heartbeat dan timeout. Perkirakan waktu deteksinya, \
                 lalu matikan n2.",
            ),
        }
    }
}
