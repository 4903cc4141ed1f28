//! Exam questions, each as a run that shows its answer.
//!
//! Raft's stories cover the quiz in Ongaro and Ousterhout's user study, and are named after its
//! question numbers. The others are standard exercises in their fields.

use strum::VariantArray;

use crate::lab::story_files::story_files;
use crate::sim::enums::variants;

/// A story that answers an exam question.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum ExamStory {
    /// Which log entries are safe to apply?
    SafeEntries,
    /// Which logs can a follower have next to its leader's?
    PossibleLogs,
    /// Can a wrong `nextIndex` break safety?
    WrongNextIndex,
    /// What must change when the servers are on different continents?
    AcrossTheWorld,
    /// May a server rejoin after losing its vote?
    VoteLost,
    /// May a server rejoin after losing the end of its log?
    LogTailLost,
    /// Can a replaced leader still commit an entry?
    DeposedLeader,
    /// What if a removed leader steps down too early?
    EarlyStepDown,
    /// Four transactions wait. Which one should be aborted?
    WaitForGraph,
    /// What goes wrong if a transaction releases a lock early?
    NotTwoPhase,
    /// What state is each cache in after each access?
    MesiTable,
    /// How soon does a timeout detect a crash?
    DetectionTime,
}

impl ExamStory {
    /// Every exam story, lab by lab.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();
}

story_files! {
    pub impl ExamStory {
        Self::SafeEntries => "q2-which-entries-are-safe",
        Self::PossibleLogs => "q3-could-this-log-occur",
        Self::WrongNextIndex => "q4-wrong-next-index",
        Self::AcrossTheWorld => "q5-across-the-world",
        Self::VoteLost => "q6a-vote-lost",
        Self::LogTailLost => "q6b-tail-of-log-lost",
        Self::DeposedLeader => "q7-deposed-leader-commits",
        Self::EarlyStepDown => "q8-leader-leaves-too-early",
        Self::WaitForGraph => "exam-wait-for-graph",
        Self::NotTwoPhase => "exam-not-two-phase",
        Self::MesiTable => "exam-mesi-table",
        Self::DetectionTime => "exam-detection-time",
    }
}
