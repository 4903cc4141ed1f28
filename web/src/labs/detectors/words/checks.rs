//! The names and meanings of the detectors' checks.

use lockstep_core::labs::detectors::checks::DetectorCheck;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a check's name and its meaning.
    pub(in crate::labs::detectors) fn detector_check(
        self,
        check: DetectorCheck,
    ) -> [&'static str; 2] {
        match check {
            DetectorCheck::DownFound => [
                tr!(self, "Crashes are detected"),
                tr!(
                    self,
                    "In a fault-free period (no cuts, losses or pauses for long enough), every \
                     detector declares a crashed node failed. φ may take as long as the intervals \
                     it has learned allow.",
                ),
            ],
            DetectorCheck::LivingTrusted => [
                tr!(self, "Live nodes are trusted"),
                tr!(
                    self,
                    "In a fault-free period, the fixed timeout, SWIM and Lifeguard never suspect a \
                     running node or declare it failed. This needs full syncs and at least three \
                     heartbeats per timeout. φ gives no such guarantee.",
                ),
            ],
            DetectorCheck::OneView => [
                tr!(self, "Views agree"),
                tr!(
                    self,
                    "In a fault-free period, all running nodes in SWIM and Lifeguard know each \
                     other's current incarnation numbers. This needs full syncs.",
                ),
            ],
            DetectorCheck::OwnNumber => [
                tr!(self, "No invented incarnations"),
                tr!(
                    self,
                    "Only a node itself may raise its incarnation number. No other node records a \
                     number that it has never used.",
                ),
            ],
            DetectorCheck::GreatestCounts => [
                tr!(self, "Highest incarnation wins"),
                tr!(
                    self,
                    "Of all updates about a node, the one with the highest incarnation number \
                     wins. In a tie, failed beats suspect and suspect beats alive. This is \
                     memberlist's rule; in the SWIM paper, a confirmed failure overrides any \
                     number.",
                ),
            ],
            DetectorCheck::AccusedObject => [
                tr!(self, "Suspects refute at once"),
                tr!(
                    self,
                    "A node that learns it is suspected or declared failed refutes this in the \
                     same step, with a higher incarnation number.",
                ),
            ],
            DetectorCheck::TimeToObject => [
                tr!(self, "Suspects get time to refute"),
                tr!(
                    self,
                    "A suspect gets the full suspicion timeout to refute. In Lifeguard, that \
                     timeout depends on how many nodes suspect it.",
                ),
            ],
            DetectorCheck::DetourFound => [
                tr!(self, "Indirect pings work"),
                tr!(
                    self,
                    "A running node that a helper can reach is never suspected. This applies while \
                     there are helpers and time for an indirect ping, and the only faults are cut \
                     links, at most one per node.",
                ),
            ],
            DetectorCheck::WindowRight => [
                tr!(self, "φ learns the right intervals"),
                tr!(
                    self,
                    "φ's window holds exactly the heartbeat intervals that its rule selects, each \
                     with its true length.",
                ),
            ],
            DetectorCheck::ReadBeforeBlamed => [
                tr!(self, "Read first, then judge"),
                tr!(
                    self,
                    "A node never declares a peer failed for its silence while a message from that \
                     peer is waiting to be read.",
                ),
            ],
            DetectorCheck::NewerRevives => [
                tr!(self, "Only newer heartbeats count"),
                tr!(
                    self,
                    "A heartbeat counts as a new sign of life if, and only if, it was sent after \
                     every heartbeat received so far.",
                ),
            ],
            DetectorCheck::StaysForgotten => [
                tr!(self, "Forgotten nodes stay forgotten"),
                tr!(
                    self,
                    "A failed node is forgotten after the set time. Only its own message can bring \
                     it back, not gossip from other nodes.",
                ),
            ],
            DetectorCheck::AllProbed => [
                tr!(self, "Every node is probed"),
                tr!(
                    self,
                    "In SWIM and Lifeguard, a node probes each peer again within two rounds, \
                     unless it has declared that peer failed.",
                ),
            ],
            DetectorCheck::SilenceReal => [
                tr!(self, "No early failure verdicts"),
                tr!(
                    self,
                    "A node is declared failed only after the full allowed silence, and is trusted \
                     again at its next sign of life.",
                ),
            ],
            DetectorCheck::SilenceNoticed => [
                tr!(self, "Silence is detected on time"),
                tr!(
                    self,
                    "A node is declared failed as soon as its silence exceeds the detector's \
                     limit.",
                ),
            ],
            DetectorCheck::BeatsRegular => [
                tr!(self, "Heartbeats are regular"),
                tr!(
                    self,
                    "A node sends one heartbeat per interval. If the worker sends the heartbeats, \
                     they stop while it is stuck.",
                ),
            ],
            DetectorCheck::AccusedForCause => [
                tr!(self, "Suspicions have a cause"),
                tr!(
                    self,
                    "A node raises a suspicion only after its probe has gone unanswered for a \
                     whole protocol period.",
                ),
            ],
            DetectorCheck::ProbeCounts => [
                tr!(self, "Each probe counts"),
                tr!(
                    self,
                    "A probe ends with its protocol period. If no ack has arrived by then, the \
                     target becomes a suspect.",
                ),
            ],
            DetectorCheck::DoubtFollows => [
                tr!(self, "Local health adapts"),
                tr!(
                    self,
                    "In Lifeguard, a node's local health penalty rises when it is suspected or \
                     gets no replies, and falls with each ack. A higher penalty slows its probes.",
                ),
            ],
            DetectorCheck::NewsSpread => [
                tr!(self, "Updates are gossiped"),
                tr!(
                    self,
                    "When a node changes its view of a peer, it piggybacks the update on its next \
                     message.",
                ),
            ],
            DetectorCheck::NumberKept => [
                tr!(self, "Incarnations persist"),
                tr!(
                    self,
                    "If the incarnation number is stored on disk, a node restarts with a higher \
                     number than it had before.",
                ),
            ],
        }
    }
}
