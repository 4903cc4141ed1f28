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
                    "Compare the three branches between 1 s and 2 s: n2 sees the same silence in \
                     each. In a new run of this lab, nodes use connections. A broken connection \
                     reveals a crash at once, but a pause or a cut link still looks like silence.",
                    "Bandingkan ketiga cabang antara detik ke-1 dan ke-2: bagi n2, ketiganya sama \
                     saja. Di simulasi baru lab ini, node memakai sambungan. Sambungan yang putus \
                     langsung menandakan crash, tetapi jeda atau jalur putus tetap hanya tampak \
                     sebagai diam.",
                ),
            ],
            DetectorStory::ThreeEights => [
                choose!(self, "Three meanings of φ = 8", "Tiga arti φ = 8"),
                choose!(
                    self,
                    "Does φ = 8 mean the same in every detector?",
                    "Apakah arti φ = 8 sama di setiap detektor?",
                ),
                choose!(
                    self,
                    "Watch the three φ curves after the crash. Then start a new run with an \
                     allowed pause of 0: Akka's φ is now as fast as the paper's.",
                    "Amati ketiga kurva φ setelah crash. Lalu mulai simulasi baru dengan jeda yang \
                     diizinkan 0: φ Akka menjadi secepat φ versi makalah.",
                ),
            ],
            _ => [
                choose!(self, "A link gets worse", "Jalur yang memburuk"),
                choose!(
                    self,
                    "Does a worse link mean more false positives?",
                    "Apakah jalur yang lebih buruk berarti lebih banyak alarm palsu?",
                ),
                choose!(
                    self,
                    "Compare how long n1 may stay silent before and after the link gets worse. \
                     Then start a new run with a threshold of 12: there are fewer false positives \
                     from the start.",
                    "Bandingkan berapa lama n1 boleh diam sebelum dan sesudah jalur memburuk. Lalu \
                     mulai simulasi baru dengan ambang 12: alarm palsu lebih sedikit sejak awal.",
                ),
            ],
        }
    }

    /// What nodes tell each other about others.
    const fn detector_hearsay_story(self, story: DetectorStory) -> [&'static str; 3] {
        match story {
            DetectorStory::SickAccuser => [
                choose!(self, "The accuser is the slow one", "Yang lambat justru penuduhnya"),
                choose!(
                    self,
                    "What if a slow node suspects healthy ones?",
                    "Bagaimana jika node yang lambat mencurigai node sehat?",
                ),
                choose!(
                    self,
                    "Compare what SWIM and Lifeguard on n4 think of the other nodes. Then crash n1 \
                     at the end: Lifeguard detects that too, just a little later.",
                    "Bandingkan penilaian SWIM dan Lifeguard di n4 tentang node lain. Lalu matikan \
                     n1 di akhir: Lifeguard juga mendeteksinya, hanya sedikit lebih lambat.",
                ),
            ],
            DetectorStory::Ghost => [
                choose!(self, "Gone for good", "Pergi selamanya"),
                choose!(
                    self,
                    "Can a dead node reappear in the member list?",
                    "Bisakah node mati muncul lagi di daftar anggota?",
                ),
                choose!(
                    self,
                    "Compare what n1 thinks of n3 in the two branches after n4 restarts. Then \
                     restart n3 in branch “Own word”: soon every node lists it again.",
                    "Bandingkan status n3 menurut n1 di kedua cabang setelah n4 hidup lagi. Lalu \
                     hidupkan n3 di cabang “Kata sendiri”: semua node segera mengenalnya lagi.",
                ),
            ],
            _ => [
                choose!(self, "One way only", "Hanya satu arah"),
                choose!(
                    self,
                    "Which node is suspected when a link fails in one direction?",
                    "Node mana yang dicurigai jika jalur putus satu arah?",
                ),
                choose!(
                    self,
                    "Compare the two branches. Then crash n3 in branch “Helpers”: with no node \
                     left for indirect pings, n1 and n2 declare each other failed.",
                    "Bandingkan kedua cabang. Lalu matikan n3 di cabang “Dengan helper”: tanpa \
                     perantara untuk ping tak langsung, n1 dan n2 saling menyatakan gagal.",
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
                    "Can one delayed message look like a crash?",
                    "Bisakah satu pesan yang tertunda dikira crash?",
                ),
                choose!(
                    self,
                    "Watch the messages queue up on the link to n1. Then switch to branch “Two \
                     connections” and delay a message there: the heartbeats overtake it.",
                    "Amati pesan yang mengantre di jalur ke n1. Lalu buka cabang “Dua koneksi” \
                     dan tunda sebuah pesan di sana: heartbeat menyalipnya.",
                ),
            ],
            _ => [
                choose!(self, "Heartbeats and work", "Heartbeat dan pekerjaan"),
                choose!(
                    self,
                    "Does a heartbeat prove that a node is working?",
                    "Apakah heartbeat membuktikan bahwa node bekerja?",
                ),
                choose!(
                    self,
                    "Compare what n1 thinks of n2 in the two branches. Then, in branch “Worker”, \
                     resume n2's work after 0.3 s: the timeout misses the stall, but the paper's φ \
                     detects it.",
                    "Bandingkan status n2 menurut n1 di kedua cabang. Lalu, di cabang “Worker”, \
                     lanjutkan kerja n2 setelah 0,3 detik: timeout tidak mendeteksi kemacetan itu, \
                     tetapi φ versi makalah mendeteksinya.",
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
                "Which lost heartbeat caused the false positive?",
                "Heartbeat hilang mana yang memicu alarm palsu?",
            ),
            choose!(
                self,
                "Follow the heartbeats from n3 to n1 after 1 s and compare the detectors: the \
                 paper's φ declares n3 failed first, then Akka's φ, then the fixed timeout.",
                "Ikuti heartbeat dari n3 ke n1 setelah detik ke-1 dan bandingkan detektornya: φ \
                 versi makalah paling dulu menyatakan n3 gagal, lalu φ Akka, lalu timeout tetap.",
            ),
        ]
    }
}
