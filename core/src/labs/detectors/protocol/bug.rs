//! Planted bugs: rules of the detectors that can be broken on purpose. Links name them by their
//! place in `ALL`: **never reordered, new ones come last.**
//!
//! Each is convicted by a named check, and no assertion depends on a rule that one of them breaks.
//! Many stood in real systems.

use crate::sim::numbers::of_place;
use crate::sim::planted::{Plantable, Planted};

/// A rule that can be broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Bug {
    /// Silence is only counted from a node's second heartbeat on: who crashes before it is never
    /// missed.
    WaitsForSecondBeat,
    /// Lifeguard waits for further accusers even where there is nobody left who could accuse.
    MaxWithoutAccusers,
    /// What a suspect says for itself is not believed.
    DeafToRefutation,
    /// Nobody tells a node that it counts as failed, so it cannot object.
    SilentToFailed,
    /// Who accuses a node uses a higher incarnation number than the node does.
    RaisedByOthers,
    /// Of two words with one incarnation number the better one counts.
    AliveWinsTies,
    /// Who objects does not raise its incarnation number.
    RefutesEqual,
    /// An accuser that repeats itself counts as a further one.
    AccuserCountsTwice,
    /// A helper pings the node that it was asked about, and keeps the answer to itself.
    HelperKeepsAck,
    /// Akka's φ learns the silence after which it was wrong as a usual one.
    PauseLearned,
    /// Intervals are measured with the clock that may jump.
    WallClock,
    /// Who was paused itself blames others for the silence, before it reads what has come
    /// meanwhile.
    BlamesOthers,
    /// A heartbeat that was sent before the last one counts as new.
    LateBeatRevives,
    /// A node that was forgotten comes back because somebody else has not heard of its end.
    HearsayRevives,
    /// Nobody tells a node that has restarted which incarnation number it had.
    RestartUnheard,
    /// Whom to probe is drawn each time, so that somebody may never be.
    RandomTarget,
    /// Akka's φ goes by the deviation that it has measured, however small.
    FloorIgnored,
    /// A node looks at a silence when the most patient detector is due, not the first.
    LatestDeadline,
    /// Heartbeats go on while the worker that is to send them stands still.
    BeatsWhileStuck,
    /// The timer of a suspicion runs on when the suspect has objected.
    SuspicionRunsOn,
    /// A helper's word that it has heard nothing counts as the answer of the node that is probed.
    NackIsAck,
    /// A node of Lifeguard does not trust itself more when its probes are answered.
    DoubtStays,
    /// That a node is alive is believed, and not passed on.
    GoodNewsKept,
    /// The incarnation is written to the disk at the start, and not when it is raised.
    NumberKeptOnce,
    /// A raised incarnation is sent before it is on disk.
    NumberSentFirst,
}

impl Bug {
    /// Every bug, in the order of its number.
    pub const ALL: [Self; 25] = [
        Self::WaitsForSecondBeat,
        Self::MaxWithoutAccusers,
        Self::DeafToRefutation,
        Self::SilentToFailed,
        Self::RaisedByOthers,
        Self::AliveWinsTies,
        Self::RefutesEqual,
        Self::AccuserCountsTwice,
        Self::HelperKeepsAck,
        Self::PauseLearned,
        Self::WallClock,
        Self::BlamesOthers,
        Self::LateBeatRevives,
        Self::HearsayRevives,
        Self::RestartUnheard,
        Self::RandomTarget,
        Self::FloorIgnored,
        Self::LatestDeadline,
        Self::BeatsWhileStuck,
        Self::SuspicionRunsOn,
        Self::NackIsAck,
        Self::DoubtStays,
        Self::GoodNewsKept,
        Self::NumberKeptOnce,
        Self::NumberSentFirst,
    ];

    /// Its number: its place in [`Bug::ALL`].
    #[must_use]
    pub const fn number(self) -> u16 {
        of_place(self as u8)
    }

    /// Its name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::WaitsForSecondBeat => "waits_for_second_beat",
            Self::MaxWithoutAccusers => "max_without_accusers",
            Self::DeafToRefutation => "deaf_to_refutation",
            Self::SilentToFailed => "silent_to_failed",
            Self::RaisedByOthers => "raised_by_others",
            Self::AliveWinsTies => "alive_wins_ties",
            Self::RefutesEqual => "refutes_equal",
            Self::AccuserCountsTwice => "accuser_counts_twice",
            Self::HelperKeepsAck => "helper_keeps_ack",
            Self::PauseLearned => "pause_learned",
            Self::WallClock => "wall_clock",
            Self::BlamesOthers => "blames_others",
            Self::LateBeatRevives => "late_beat_revives",
            Self::HearsayRevives => "hearsay_revives",
            Self::RestartUnheard => "restart_unheard",
            Self::RandomTarget => "random_target",
            Self::FloorIgnored => "floor_ignored",
            Self::LatestDeadline => "latest_deadline",
            Self::BeatsWhileStuck => "beats_while_stuck",
            Self::SuspicionRunsOn => "suspicion_runs_on",
            Self::NackIsAck => "nack_is_ack",
            Self::DoubtStays => "doubt_stays",
            Self::GoodNewsKept => "good_news_kept",
            Self::NumberKeptOnce => "number_kept_once",
            Self::NumberSentFirst => "number_sent_first",
        }
    }
}

impl Plantable for Bug {
    fn number(self) -> u8 {
        self as u8
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bugs_are_numbered_by_their_place() {
        assert!((0..).zip(Bug::ALL).all(|(place, bug)| bug.number() == place));
    }
}
