//! Fixed texts of the lab of failure detectors.

use crate::words::{Language, choose};

/// A fixed text of this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetectorWord {
    /// The right end of the chart on the stage.
    Now,
    /// A page of the side panel: who thinks what of whom.
    Opinions,
    /// A page of the side panel.
    Promises,
    /// A page of the side panel.
    Figures,
    /// All detectors, and not one of them.
    All,
    /// What is to be chosen.
    LookedAt,
    /// In the table: who thinks.
    Who,
    /// In the legend.
    Trusted,
    /// In the legend.
    Doubted,
    /// In the legend.
    GivenUp,
    /// Below the table.
    HowMany,
    /// A node's work.
    Work,
    /// It goes on.
    GoesOn,
    /// It does not.
    StandsStill,
    /// How many jobs a node has done.
    JobsDone,
    /// How many wait for it.
    JobsWaiting,
    /// How much a node doubts itself.
    Score,
    /// What it calls its life.
    Incarnation,
    /// A button.
    Stop,
    /// A button.
    GoOn,
    /// The head of the charts.
    Suspicion,
    /// The legend below the charts. It follows a sample of the threshold's line.
    ChartLegend,
    /// The detector.
    Detector,
    /// How often it was wrong.
    Mistakes,
    /// How long it takes to find out.
    FoundIn,
    /// The longest that it took.
    Slowest,
    /// The head of the picture of many settings.
    Settings,
    /// The same, in the form of a new run.
    TradeOff,
    /// What it shows.
    TradeOffAbout,
    /// A button.
    TryAll,
    /// A button.
    StopTrying,
    /// It did not come to anything.
    NotTried,
    /// An axis.
    HoursMistakes,
    /// An axis.
    UntilFound,
    /// How many nodes there are.
    Nodes,
    /// What that does.
    NodesEffect,
    /// What the slowest message does.
    DelayEffect,
    /// The head of the bugs.
    Bugs,
    /// What to try first.
    Hint,
    /// What is to be done where a planted bug is to be found.
    Quiz,
}

impl Language {
    /// A fixed text of this lab.
    #[must_use]
    pub const fn detectors(self, word: DetectorWord) -> &'static str {
        match word {
            DetectorWord::Now => {
                choose!(self, "now", "kini", context = "the end of a chart's axis")
            }
            DetectorWord::Opinions => choose!(self, "Opinions", "Pendapat"),
            DetectorWord::Promises => choose!(self, "Terms", "Istilah", context = "glossary"),
            DetectorWord::Figures => choose!(self, "Figures", "Angka", context = "metrics"),
            DetectorWord::All => choose!(self, "all", "semua"),
            DetectorWord::LookedAt => choose!(self, "Detector", "Detektor"),
            DetectorWord::Who => choose!(self, "thinks of", "menilai"),
            DetectorWord::Trusted => choose!(self, "alive", "hidup"),
            DetectorWord::Doubted => choose!(self, "suspect, or detectors disagree", "diragukan"),
            DetectorWord::GivenUp => choose!(self, "failed", "gagal"),
            DetectorWord::HowMany => choose!(
                self,
                "A fraction shows how many of the active detectors distrust the node.",
                "Pecahan menunjukkan berapa detektor aktif yang tidak memercayai node itu.",
            ),
            DetectorWord::Work => choose!(self, "worker", "worker"),
            DetectorWord::GoesOn => choose!(self, "running", "berjalan"),
            DetectorWord::StandsStill => choose!(self, "worker stuck", "worker macet"),
            DetectorWord::JobsDone => choose!(self, "jobs done", "tugas selesai"),
            DetectorWord::JobsWaiting => choose!(self, "jobs waiting", "tugas menunggu"),
            DetectorWord::Score => {
                choose!(self, "health penalty (0–7)", "penalti health (0–7)")
            }
            DetectorWord::Incarnation => choose!(self, "incarnation", "inkarnasi"),
            DetectorWord::Stop => choose!(self, "Stall worker", "Hentikan worker"),
            DetectorWord::GoOn => choose!(self, "Resume worker", "Lanjutkan worker"),
            DetectorWord::Suspicion => choose!(self, "Suspicion level", "Tingkat kecurigaan"),
            // Translators: follows a sample of the line that marks the threshold.
            DetectorWord::ChartLegend => choose!(
                self,
                "failure threshold. The ticks mark heartbeats received in the last 30 heartbeat \
                 intervals.",
                "ambang gagal. Garis kecil menandai heartbeat yang diterima dalam 30 interval \
                 terakhir.",
            ),
            DetectorWord::Detector => choose!(self, "Detector", "Detektor"),
            DetectorWord::Mistakes => choose!(self, "false positives", "alarm palsu"),
            DetectorWord::FoundIn => choose!(self, "median detection", "median deteksi"),
            DetectorWord::Slowest => choose!(self, "slowest", "terlama"),
            DetectorWord::Settings => choose!(self, "Nodes and detectors", "Node dan detektor"),
            DetectorWord::TradeOff => {
                choose!(self, "How do other settings compare?", "Bagaimana jika diatur lain?",)
            }
            DetectorWord::TradeOffAbout => choose!(
                self,
                "Each dot is one setting, tested on this network with this run's faults repeated \
                 many times. It shows how fast the setting detects a crash and how many false \
                 positives it produces.",
                "Tiap titik adalah satu pengaturan, diuji di jaringan ini dengan gangguan simulasi \
                 ini yang diulang berkali-kali. Letaknya menunjukkan seberapa cepat crash \
                 terdeteksi dan berapa banyak alarm palsunya.",
            ),
            DetectorWord::TryAll => choose!(self, "Try them", "Coba semua"),
            DetectorWord::StopTrying => {
                choose!(self, "Stop", "Hentikan", context = "stop trying settings")
            }
            DetectorWord::NotTried => {
                choose!(self, "That did not work. Try again.", "Tidak berhasil. Coba lagi.",)
            }
            DetectorWord::HoursMistakes => {
                choose!(self, "false positives per hour", "alarm palsu per jam")
            }
            DetectorWord::UntilFound => {
                choose!(self, "time to detect a crash", "waktu deteksi crash")
            }
            DetectorWord::Nodes => choose!(self, "nodes", "node"),
            DetectorWord::NodesEffect => choose!(
                self,
                "Each node monitors all the others.",
                "Setiap node memantau semua node lain.",
            ),
            DetectorWord::DelayEffect => choose!(
                self,
                "The longest message delay. A detector that waits less than this mistakes live \
                 nodes for dead ones.",
                "Waktu tempuh pesan paling lama. Detektor yang menunggu lebih singkat akan mengira \
                 node hidup sudah mati.",
            ),
            DetectorWord::Bugs => {
                choose!(self, "Planted detector bugs", "Bug yang ditanam di detektor")
            }
            DetectorWord::Hint => choose!(
                self,
                "Select a node and crash it, pause it or cut it off. To the other nodes, all three \
                 look the same.",
                "Pilih node, lalu matikan, jeda, atau putuskan jalurnya. Bagi node lain, ketiganya \
                 tampak sama.",
            ),
            DetectorWord::Quiz => choose!(
                self,
                "Every node here has the same planted bug in its detectors. Crash, pause and cut \
                 off nodes until a check fails, then name the bug.",
                "Bug yang sama ditanam di detektor semua node. Matikan, jeda, dan putuskan node \
                 sampai ada uji yang dilanggar, lalu tebak bug-nya.",
            ),
        }
    }
}
