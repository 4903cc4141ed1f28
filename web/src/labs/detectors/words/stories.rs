//! The gallery of the lab of failure detectors: what each scenario asks, and what there is to see
//! in it.

use lockstep_core::scenario::gallery::DetectorStory;

use crate::words::{Language, choose};

impl Language {
    /// The title of a scenario, what it asks, and what to look at and to try. What is said of a
    /// broken rule is said of its bug.
    pub(in crate::labs::detectors) const fn detector_story(
        self,
        story: DetectorStory,
    ) -> [&'static str; 3] {
        match story {
            DetectorStory::DeadSlowCut | DetectorStory::ThreeEights | DetectorStory::WorseLink => {
                self.detector_waiting_story(story)
            }
            DetectorStory::SickAccuser | DetectorStory::Ghost | DetectorStory::OneWay => {
                self.detector_hearsay_story(story)
            }
            DetectorStory::BehindParcel | DetectorStory::HeartBeats => {
                self.detector_heartbeat_story(story)
            }
            DetectorStory::UnluckyHeartbeats => self.detector_futures_story(),
            DetectorStory::Broken(_) => [""; 3],
        }
    }

    /// How long to wait, and what waiting tells.
    const fn detector_waiting_story(self, story: DetectorStory) -> [&'static str; 3] {
        match story {
            DetectorStory::DeadSlowCut => [
                choose!(self, "Dead, slow, or cut off?", "Mati, lambat, atau terputus?"),
                choose!(
                    self,
                    "Is a silent node dead, slow, or cut off?",
                    "Apakah node yang diam itu mati, lambat, atau terputus?",
                ),
                choose!(
                    self,
                    "Compare the three branches between 1 s and 2 s: n2 sees the same in each. \
                     In a new run of this lab nodes have connections: there a broken one tells \
                     of the crash at once, and still nothing of a pause or a cut.",
                    "Bandingkan ketiga cabang antara detik ke-1 dan ke-2: n2 melihat hal yang \
                     sama. Di simulasi baru lab ini node punya sambungan: yang putus langsung \
                     memberi tahu adanya crash, tetapi tetap tidak saat node membeku atau \
                     terputus.",
                ),
            ],
            DetectorStory::ThreeEights => [
                choose!(self, "Three eights", "Tiga angka delapan"),
                choose!(
                    self,
                    "Does φ = 8 mean the same to every detector?",
                    "Apakah φ = 8 berarti sama bagi setiap detektor?",
                ),
                choose!(
                    self,
                    "Look at the three curves of φ after the crash. Then begin a new run in which \
                     Akka's φ allows for no pause: it is as quick as that of the paper.",
                    "Lihat ketiga kurva φ setelah crash. Lalu mulai simulasi baru yang φ Akka-nya \
                     tak memberi kelonggaran untuk node yang membeku: ia secepat φ dari makalah.",
                ),
            ],
            _ => [
                choose!(self, "The worse link is trusted more", "Link buruk lebih dipercaya"),
                choose!(
                    self,
                    "Why are there fewer false alarms on the worse link?",
                    "Mengapa alarm palsu lebih sedikit di link yang lebih buruk?",
                ),
                choose!(
                    self,
                    "Compare how long n1 may be silent before and after the link gets worse. Then \
                     begin a new run with a threshold of 12: there are fewer false alarms from the \
                     beginning.",
                    "Bandingkan berapa lama n1 boleh diam sebelum dan sesudah link memburuk. Lalu \
                     mulai simulasi baru dengan ambang 12: alarm palsu lebih sedikit sejak awal.",
                ),
            ],
        }
    }

    /// What nodes tell each other about others.
    const fn detector_hearsay_story(self, story: DetectorStory) -> [&'static str; 3] {
        match story {
            DetectorStory::SickAccuser => [
                choose!(self, "The accuser is the sick one", "Yang sakit justru penuduhnya"),
                choose!(
                    self,
                    "Who is believed when a sick node accuses healthy ones?",
                    "Siapa yang dipercaya bila node yang sakit menuduh node sehat?",
                ),
                choose!(
                    self,
                    "Look at what SWIM and Lifeguard on n4 think of the others. Then crash n1 at \
                     the end: Lifeguard finds out as well, only a little later.",
                    "Lihat pendapat SWIM dan Lifeguard di n4 tentang node lain. Lalu matikan n1 di \
                     akhir: Lifeguard pun mengetahuinya, hanya sedikit lebih lambat.",
                ),
            ],
            DetectorStory::Ghost => [
                choose!(self, "Gone for good", "Pergi selamanya"),
                choose!(
                    self,
                    "Can a node come back that is gone for good?",
                    "Bisakah node yang sudah tiada muncul lagi?",
                ),
                choose!(
                    self,
                    "Compare what n1 thinks of n3 in the two branches after n4 has restarted. Then \
                     restart n3 in branch Own word: soon everybody knows it again.",
                    "Bandingkan pendapat n1 tentang n3 di kedua cabang setelah n4 restart. Lalu \
                     nyalakan n3 di cabang Kata sendiri: sebentar kemudian semua mengenalnya lagi.",
                ),
            ],
            _ => [
                choose!(self, "One way only", "Hanya satu arah"),
                choose!(
                    self,
                    "Who is accused when a link fails one way only?",
                    "Siapa yang dituduh bila link putus satu arah saja?",
                ),
                choose!(
                    self,
                    "Compare the two branches. Then crash n3 in branch Helpers: nobody is left to \
                     help, and n1 and n2 give each other up.",
                    "Bandingkan kedua cabang. Lalu matikan n3 di cabang Dengan helper: tak ada \
                     lagi yang membantu, dan n1 dan n2 saling menganggap gagal.",
                ),
            ],
        }
    }

    /// What heartbeats say, and what they do not.
    const fn detector_heartbeat_story(self, story: DetectorStory) -> [&'static str; 3] {
        match story {
            DetectorStory::BehindParcel => [
                choose!(self, "One late message", "Satu pesan terlambat"),
                choose!(
                    self,
                    "What if one message is stuck on its way?",
                    "Bagaimana jika satu pesan tertahan di jalan?",
                ),
                choose!(
                    self,
                    "Look at what waits on the way to n1. Then go to branch Two connections, and \
                     delay a message there: heartbeats overtake it.",
                    "Lihat apa yang menunggu di jalan menuju n1. Lalu buka cabang Dua sambungan, \
                     dan tunda sebuah pesan di sana: heartbeat menyalipnya.",
                ),
            ],
            _ => [
                choose!(self, "Heartbeats and work", "Heartbeat dan pekerjaan"),
                choose!(
                    self,
                    "What does a heartbeat say of the work?",
                    "Apa kata heartbeat tentang pekerjaan?",
                ),
                choose!(
                    self,
                    "Compare what n1 thinks of n2 in the two branches. Then let n2 work again in \
                     branch Worker after 0.3 s: the timeout has noticed nothing, but φ, as in the \
                     paper, has.",
                    "Bandingkan pendapat n1 tentang n2 di kedua cabang. Lalu biarkan n2 bekerja \
                     lagi di cabang Worker setelah 0,3 detik: timeout tak mengetahui apa-apa, \
                     tetapi φ dari makalah tahu.",
                ),
            ],
        }
    }

    /// What the network loses by chance.
    const fn detector_futures_story(self) -> [&'static str; 3] {
        [
            choose!(self, "Unlucky heartbeats", "Heartbeat yang sial"),
            choose!(
                self,
                "Which lost heartbeat set off the false alarm?",
                "Heartbeat hilang mana yang memicu alarm palsu?",
            ),
            choose!(
                self,
                "Follow the heartbeats from n3 to n1 after 1 s, and compare the detectors: φ as \
                 in the paper gives n3 up first, then Akka's φ, then the fixed timeout.",
                "Ikuti heartbeat dari n3 ke n1 setelah detik ke-1, dan bandingkan detektornya: φ \
                 dari makalah paling dulu menganggap n3 gagal, lalu φ Akka, lalu timeout tetap.",
            ),
        ]
    }
}
