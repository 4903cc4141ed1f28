//! Stories of failure detectors. Their files are in `stories`.

use crate::lab::story_files::story_files;
use crate::labs::detectors::protocol::bug::Bug;

/// A story of this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DetectorStory {
    /// Is a silent node dead, slow, or cut off?
    DeadSlowCut,
    /// Does φ = 8 mean the same to every detector?
    ThreeEights,
    /// Which node is believed when an unhealthy one accuses healthy ones?
    SickAccuser,
    /// Why are there fewer false alarms on the worse link?
    WorseLink,
    /// Can a node that is gone for good reappear?
    Ghost,
    /// What if one message is stuck in transit?
    BehindParcel,
    /// Does a heartbeat prove that a node is working?
    HeartBeats,
    /// Which node is accused when a link fails in one direction only?
    OneWay,
    /// Which lost heartbeat set off the false alarm?
    UnluckyHeartbeats,
    /// The story of a planted bug, which a check detects.
    Broken(Bug),
}

impl DetectorStory {
    /// Every story, in the order in which they are listed. The stories of planted bugs come last,
    /// in the order of the bugs' numbers.
    pub const ALL: [Self; 34] = [
        Self::DeadSlowCut,
        Self::ThreeEights,
        Self::SickAccuser,
        Self::WorseLink,
        Self::Ghost,
        Self::BehindParcel,
        Self::HeartBeats,
        Self::OneWay,
        Self::UnluckyHeartbeats,
        Self::Broken(Bug::WaitsForSecondBeat),
        Self::Broken(Bug::MaxWithoutAccusers),
        Self::Broken(Bug::DeafToRefutation),
        Self::Broken(Bug::SilentToFailed),
        Self::Broken(Bug::RaisedByOthers),
        Self::Broken(Bug::AliveWinsTies),
        Self::Broken(Bug::RefutesEqual),
        Self::Broken(Bug::AccuserCountsTwice),
        Self::Broken(Bug::HelperKeepsAck),
        Self::Broken(Bug::PauseLearned),
        Self::Broken(Bug::WallClock),
        Self::Broken(Bug::BlamesOthers),
        Self::Broken(Bug::LateBeatRevives),
        Self::Broken(Bug::HearsayRevives),
        Self::Broken(Bug::RestartUnheard),
        Self::Broken(Bug::RandomTarget),
        Self::Broken(Bug::FloorIgnored),
        Self::Broken(Bug::LatestDeadline),
        Self::Broken(Bug::BeatsWhileStuck),
        Self::Broken(Bug::SuspicionRunsOn),
        Self::Broken(Bug::NackIsAck),
        Self::Broken(Bug::DoubtStays),
        Self::Broken(Bug::GoodNewsKept),
        Self::Broken(Bug::NumberKeptOnce),
        Self::Broken(Bug::NumberSentFirst),
    ];
}

story_files! {
    pub impl DetectorStory {
        Self::DeadSlowCut => "detector-dead-slow-cut",
        Self::ThreeEights => "detector-three-eights",
        Self::SickAccuser => "detector-sick-accuser",
        Self::WorseLink => "detector-worse-link",
        Self::Ghost => "detector-ghost",
        Self::BehindParcel => "detector-behind-parcel",
        Self::HeartBeats => "detector-heart-beats",
        Self::OneWay => "detector-one-way",
        Self::UnluckyHeartbeats => "detector-unlucky-heartbeats",
        Self::Broken(Bug::WaitsForSecondBeat) => "detector-bug-waits-for-second-beat",
        Self::Broken(Bug::MaxWithoutAccusers) => "detector-bug-max-without-accusers",
        Self::Broken(Bug::DeafToRefutation) => "detector-bug-deaf-to-refutation",
        Self::Broken(Bug::SilentToFailed) => "detector-bug-silent-to-failed",
        Self::Broken(Bug::RaisedByOthers) => "detector-bug-raised-by-others",
        Self::Broken(Bug::AliveWinsTies) => "detector-bug-alive-wins-ties",
        Self::Broken(Bug::RefutesEqual) => "detector-bug-refutes-equal",
        Self::Broken(Bug::AccuserCountsTwice) => "detector-bug-accuser-counts-twice",
        Self::Broken(Bug::HelperKeepsAck) => "detector-bug-helper-keeps-ack",
        Self::Broken(Bug::PauseLearned) => "detector-bug-pause-learned",
        Self::Broken(Bug::WallClock) => "detector-bug-wall-clock",
        Self::Broken(Bug::BlamesOthers) => "detector-bug-blames-others",
        Self::Broken(Bug::LateBeatRevives) => "detector-bug-late-beat-revives",
        Self::Broken(Bug::HearsayRevives) => "detector-bug-hearsay-revives",
        Self::Broken(Bug::RestartUnheard) => "detector-bug-restart-unheard",
        Self::Broken(Bug::RandomTarget) => "detector-bug-random-target",
        Self::Broken(Bug::FloorIgnored) => "detector-bug-floor-ignored",
        Self::Broken(Bug::LatestDeadline) => "detector-bug-latest-deadline",
        Self::Broken(Bug::BeatsWhileStuck) => "detector-bug-beats-while-stuck",
        Self::Broken(Bug::SuspicionRunsOn) => "detector-bug-suspicion-runs-on",
        Self::Broken(Bug::NackIsAck) => "detector-bug-nack-is-ack",
        Self::Broken(Bug::DoubtStays) => "detector-bug-doubt-stays",
        Self::Broken(Bug::GoodNewsKept) => "detector-bug-good-news-kept",
        Self::Broken(Bug::NumberKeptOnce) => "detector-bug-number-kept-once",
        Self::Broken(Bug::NumberSentFirst) => "detector-bug-number-sent-first",
    }
}
