//! Planted bugs: rules of the detectors that can be broken on purpose. Links to saved runs store a
//! bug's index in `ALL`: **never reorder the bugs, and add new ones last.**
//!
//! Each bug is detected by a named check. No assertion depends on a rule that a bug breaks, so a
//! bug does not cause a panic. Many of the bugs occurred in real systems.

use lockstep_kernel::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// Silence is measured only from a node's second heartbeat, so an earlier crash is never
        /// detected.
        WaitsForSecondBeat = "waits_for_second_beat",
        /// Lifeguard waits for more accusers even when no other node could accuse.
        MaxWithoutAccusers = "max_without_accusers",
        /// A suspect's refutation is ignored.
        DeafToRefutation = "deaf_to_refutation",
        /// A node is never told that it is considered failed, so it cannot refute that.
        SilentToFailed = "silent_to_failed",
        /// An accuser uses a higher incarnation number than the accused node's own.
        RaisedByOthers = "raised_by_others",
        /// `Alive` overrides an accusation with the same incarnation number.
        AliveWinsTies = "alive_wins_ties",
        /// A node refutes a suspicion without incrementing its incarnation number.
        RefutesEqual = "refutes_equal",
        /// A repeated accusation counts as an additional accuser.
        AccuserCountsTwice = "accuser_counts_twice",
        /// A helper pings the target but does not forward the ack.
        HelperKeepsAck = "helper_keeps_ack",
        /// After a false positive, Akka's φ records the long silence as a normal heartbeat
        /// interval.
        PauseLearned = "pause_learned",
        /// Intervals are measured with the wall clock, which can jump.
        WallClock = "wall_clock",
        /// A node that wakes from a pause checks its deadlines before it reads its waiting
        /// messages. So it blames other nodes for a silence that its own pause caused.
        BlamesOthers = "blames_others",
        /// A heartbeat that is older than the latest one counts as new.
        LateBeatRevives = "late_beat_revives",
        /// Stale gossip from a peer revives a node that was forgotten.
        HearsayRevives = "hearsay_revives",
        /// A restarted node is never told its previous incarnation number.
        RestartUnheard = "restart_unheard",
        /// Each probe's target is random, so a node may never be probed.
        RandomTarget = "random_target",
        /// Akka's φ ignores its minimum standard deviation.
        FloorIgnored = "floor_ignored",
        /// The timeout detector and the three φ detectors each have their own deadline for a silent
        /// node. With this bug, none declares the node failed until the latest deadline has passed.
        LatestDeadline = "latest_deadline",
        /// A node is set to send heartbeats from its worker, so they should stop when the worker
        /// stalls. With this bug they continue, and the node still looks healthy.
        BeatsWhileStuck = "beats_while_stuck",
        /// A suspicion timer keeps running after a refutation.
        SuspicionRunsOn = "suspicion_runs_on",
        /// A helper's nack counts as an ack from the target.
        NackIsAck = "nack_is_ack",
        /// Lifeguard's local health score does not improve (decrease) when a probe is answered.
        DoubtStays = "doubt_stays",
        /// Claims that a node is alive are accepted but not gossiped.
        GoodNewsKept = "good_news_kept",
        /// The incarnation number is written to disk at startup, but not when it is incremented.
        NumberKeptOnce = "number_kept_once",
        /// An incremented incarnation number is sent before it is on disk.
        NumberSentFirst = "number_sent_first",
    }
}

/// A set of planted bugs.
pub type Bugs = Planted<Bug>;
