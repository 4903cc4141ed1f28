//! Fixed texts of the lab of failure detectors.

use crate::shared::words::{Language, tr};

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
    pub fn detectors(self, word: DetectorWord) -> &'static str {
        match word {
            DetectorWord::Now => {
                tr!(self, "now", context = "the end of a chart's axis")
            }
            DetectorWord::Opinions => tr!(self, "Opinions"),
            DetectorWord::Promises => tr!(self, "Terms", context = "glossary"),
            DetectorWord::Figures => tr!(self, "Figures", context = "metrics"),
            DetectorWord::All => tr!(self, "all"),
            DetectorWord::LookedAt => tr!(self, "Detector"),
            DetectorWord::Who => tr!(self, "thinks of"),
            DetectorWord::Trusted => tr!(self, "alive"),
            DetectorWord::Doubted => tr!(self, "suspect, or detectors disagree"),
            DetectorWord::GivenUp => tr!(self, "failed"),
            DetectorWord::HowMany => {
                tr!(self, "A fraction shows how many of the active detectors distrust the node.")
            }
            DetectorWord::Work => tr!(self, "worker"),
            DetectorWord::GoesOn => tr!(self, "running"),
            DetectorWord::StandsStill => tr!(self, "worker stuck"),
            DetectorWord::JobsDone => tr!(self, "jobs done"),
            DetectorWord::JobsWaiting => tr!(self, "jobs waiting"),
            DetectorWord::Score => {
                tr!(self, "health penalty (0–7)")
            }
            DetectorWord::Incarnation => tr!(self, "incarnation"),
            DetectorWord::Stop => tr!(self, "Stall worker"),
            DetectorWord::GoOn => tr!(self, "Resume worker"),
            DetectorWord::Suspicion => tr!(self, "Suspicion level"),
            // Translators: follows a sample of the line that marks the threshold.
            DetectorWord::ChartLegend => tr!(
                self,
                "failure threshold. The ticks mark heartbeats received in the last 30 heartbeat \
                 intervals.",
            ),
            DetectorWord::Detector => tr!(self, "Detector"),
            DetectorWord::Mistakes => tr!(self, "false positives"),
            DetectorWord::FoundIn => tr!(self, "median detection"),
            DetectorWord::Slowest => tr!(self, "slowest"),
            DetectorWord::Settings => tr!(self, "Nodes and detectors"),
            DetectorWord::TradeOff => {
                tr!(self, "How do other settings compare?")
            }
            DetectorWord::TradeOffAbout => tr!(
                self,
                "Each dot is one setting, tested on this network with this run's faults repeated \
                 many times. It shows how fast the setting detects a crash and how many false \
                 positives it produces.",
            ),
            DetectorWord::TryAll => tr!(self, "Try them"),
            DetectorWord::StopTrying => {
                tr!(self, "Stop", context = "stop trying settings")
            }
            DetectorWord::NotTried => {
                tr!(self, "That did not work. Try again.")
            }
            DetectorWord::HoursMistakes => {
                tr!(self, "false positives per hour")
            }
            DetectorWord::UntilFound => {
                tr!(self, "time to detect a crash")
            }
            DetectorWord::Nodes => tr!(self, "nodes"),
            DetectorWord::NodesEffect => tr!(self, "Each node monitors all the others."),
            DetectorWord::DelayEffect => tr!(
                self,
                "The longest message delay. A detector that waits less than this mistakes live \
                 nodes for dead ones.",
            ),
            DetectorWord::Bugs => {
                tr!(self, "Planted detector bugs")
            }
            DetectorWord::Hint => tr!(
                self,
                "Select a node and crash it, pause it or cut it off. To the other nodes, all three \
                 look the same.",
            ),
            DetectorWord::Quiz => tr!(
                self,
                "Every node here has the same planted bug in its detectors. Crash, pause and cut \
                 off nodes until a check fails, then name the bug.",
            ),
        }
    }
}
