//! The guarantees behind the detectors' terms, and their limits.

use crate::shared::words::{Language, tr};

impl Language {
    /// Lists each verdict on a node with what it guarantees and what it does not.
    pub(in crate::labs::detectors) fn detector_promises(self) -> [[&'static str; 3]; 6] {
        [
            [
                tr!(self, "Failed"),
                tr!(
                    self,
                    "The node was silent for longer than the detector allows, or its connection \
                     broke.",
                ),
                tr!(
                    self,
                    "The node may still be running. No detector can tell a crash from a cut link \
                     or a pause, and other nodes may disagree.",
                ),
            ],
            [
                "φ = 8",
                tr!(
                    self,
                    "One false positive in 10⁸ heartbeats, but only if the intervals are \
                     independent and normally distributed.",
                ),
                tr!(
                    self,
                    "Otherwise there is no guarantee. Cassandra's φ is a different measure: the \
                     silence divided by 2.3 times the mean interval.",
                ),
            ],
            [
                tr!(self, "Suspect", context = "a node's status"),
                tr!(
                    self,
                    "A probe got no ack, either directly or through indirect pings. The suspect \
                     can still refute the suspicion.",
                ),
                tr!(
                    self,
                    "The suspect may be healthy: the fault may lie with the node that probed it.",
                ),
            ],
            [
                tr!(self, "Heartbeat"),
                tr!(self, "The sender's heartbeat timer was running when this heartbeat was sent."),
                tr!(
                    self,
                    "The node may not be doing any work: its worker can be stuck while heartbeats \
                     continue.",
                ),
            ],
            [
                tr!(self, "Connected"),
                tr!(
                    self,
                    "The connection has not been reported broken. If only the process dies, its \
                     operating system reports that at once.",
                ),
                tr!(
                    self,
                    "A power failure or a cut link is not reported. Linux takes at least 15 \
                     minutes to drop an unresponsive connection, and without keepalive it never \
                     drops an idle one.",
                ),
            ],
            [
                tr!(self, "Alive"),
                tr!(
                    self,
                    "There is no sign of failure so far: the node has not been silent for too long \
                     and is not a suspect.",
                ),
                tr!(self, "The node may have crashed a moment ago: detection always takes time."),
            ],
        ]
    }
}
