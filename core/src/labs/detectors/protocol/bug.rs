//! Planted bugs: rules of the detectors that can be broken on purpose. Links name them by their
//! place in `ALL`: **never reordered, new ones come last.**
//!
//! A named check detects each bug, and no assertion depends on a rule that a bug breaks. Many of
//! them occurred in real systems.

use crate::sim::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// Silence is only counted from a node's second heartbeat on: who crashes before it is
        /// never missed.
        WaitsForSecondBeat = "waits_for_second_beat",
        /// Lifeguard waits for further accusers even where there is nobody left who could accuse.
        MaxWithoutAccusers = "max_without_accusers",
        /// What a suspect says for itself is not believed.
        DeafToRefutation = "deaf_to_refutation",
        /// Nobody tells a node that it counts as failed, so it cannot object.
        SilentToFailed = "silent_to_failed",
        /// Who accuses a node uses a higher incarnation number than the node does.
        RaisedByOthers = "raised_by_others",
        /// Of two words with one incarnation number the better one counts.
        AliveWinsTies = "alive_wins_ties",
        /// Who objects does not raise its incarnation number.
        RefutesEqual = "refutes_equal",
        /// An accuser that repeats itself counts as a further one.
        AccuserCountsTwice = "accuser_counts_twice",
        /// A helper pings the node that it was asked about, and keeps the answer to itself.
        HelperKeepsAck = "helper_keeps_ack",
        /// Akka's φ learns the silence after which it was wrong as a usual one.
        PauseLearned = "pause_learned",
        /// Intervals are measured with the clock that may jump.
        WallClock = "wall_clock",
        /// Who was paused itself blames others for the silence, before it reads what has come
        /// meanwhile.
        BlamesOthers = "blames_others",
        /// A heartbeat that was sent before the last one counts as new.
        LateBeatRevives = "late_beat_revives",
        /// Stale gossip from a peer revives a node that was forgotten.
        HearsayRevives = "hearsay_revives",
        /// Nobody tells a node that has restarted which incarnation number it had.
        RestartUnheard = "restart_unheard",
        /// Each probe's target is random, so a node may never be probed.
        RandomTarget = "random_target",
        /// Akka's φ goes by the deviation that it has measured, however small.
        FloorIgnored = "floor_ignored",
        /// A node looks at a silence when the most patient detector is due, not the first.
        LatestDeadline = "latest_deadline",
        /// Heartbeats go on while the worker that is to send them stands still.
        BeatsWhileStuck = "beats_while_stuck",
        /// The timer of a suspicion runs on when the suspect has objected.
        SuspicionRunsOn = "suspicion_runs_on",
        /// A helper's word that it has heard nothing counts as the answer of the node that is
        /// probed.
        NackIsAck = "nack_is_ack",
        /// A node of Lifeguard does not trust itself more when its probes are answered.
        DoubtStays = "doubt_stays",
        /// That a node is alive is believed, and not passed on.
        GoodNewsKept = "good_news_kept",
        /// The incarnation is written to the disk at the start, and not when it is raised.
        NumberKeptOnce = "number_kept_once",
        /// A raised incarnation is sent before it is on disk.
        NumberSentFirst = "number_sent_first",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
