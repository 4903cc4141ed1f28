//! The names and lessons of the detectors' planted bugs.

use lockstep_core::labs::detectors::protocol::bug::Bug;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a bug's description, and why the rule that it breaks is needed.
    pub(in crate::labs::detectors) fn detector_bug(self, bug: Bug) -> [&'static str; 2] {
        match bug {
            Bug::WaitsForSecondBeat => [
                tr!(self, "Start the timeout only at a node's second heartbeat"),
                tr!(self, "A node that crashes before then is never declared failed."),
            ],
            Bug::MaxWithoutAccusers => [
                tr!(self, "Wait for independent suspicions even with too few nodes"),
                tr!(
                    self,
                    "In Lifeguard, suspicions from other nodes shorten the timeout. If too few \
                     nodes are left to send them, a crash is detected late.",
                ),
            ],
            Bug::DeafToRefutation => [
                tr!(self, "Ignore a suspect's refutation"),
                tr!(self, "A node that was only slow is declared failed, even though it refutes."),
            ],
            Bug::SilentToFailed => [
                tr!(self, "A node is not told that it is suspected or declared failed"),
                tr!(
                    self,
                    "The node may be running, but it cannot refute a suspicion it never hears of.",
                ),
            ],
            Bug::RaisedByOthers => [
                tr!(self, "Raise another node's incarnation number when suspecting it"),
                tr!(
                    self,
                    "A node that missed the suspect's latest refutation can then override it.",
                ),
            ],
            Bug::AliveWinsTies => [
                tr!(self, "Let “alive” win when incarnation numbers are equal"),
                tr!(self, "A stale “alive” message then revives a node that has since crashed."),
            ],
            Bug::RefutesEqual => [
                tr!(self, "Refute without raising the incarnation number"),
                tr!(
                    self,
                    "With equal numbers the suspicion wins, so every node ignores the refutation.",
                ),
            ],
            Bug::AccuserCountsTwice => [
                tr!(self, "Count repeated suspicions from the same node"),
                tr!(
                    self,
                    "A single node, perhaps the faulty one, can then shorten the suspect's time to \
                     refute.",
                ),
            ],
            Bug::HelperKeepsAck => [
                tr!(self, "The ack of an indirect ping is not forwarded"),
                tr!(self, "One cut link is then enough to make a healthy node a suspect."),
            ],
            Bug::PauseLearned => [
                tr!(self, "Learn from the silence that caused a false positive"),
                tr!(
                    self,
                    "Akka's φ then treats long silences as normal and detects the next crash late.",
                ),
            ],
            Bug::WallClock => [
                tr!(self, "Measure intervals with the wall clock"),
                tr!(
                    self,
                    "When the clock jumps, φ learns an interval that is far too long or too short.",
                ),
            ],
            Bug::BlamesOthers => [
                tr!(self, "After a pause, check timeouts before reading waiting messages"),
                tr!(
                    self,
                    "Healthy peers are declared failed while their heartbeats wait to be read.",
                ),
            ],
            Bug::LateBeatRevives => [
                tr!(self, "Treat a reordered heartbeat as new"),
                tr!(
                    self,
                    "It is older than the last one received, and its sender may have crashed \
                     since.",
                ),
            ],
            Bug::HearsayRevives => [
                tr!(self, "Let gossip bring back a forgotten node"),
                tr!(
                    self,
                    "The sender may not know about the failure yet, so a dead node reappears.",
                ),
            ],
            Bug::RestartUnheard => [
                tr!(self, "A restarted node is not told its old incarnation number"),
                tr!(
                    self,
                    "The node starts at 0 again, so stale updates about it override its own.",
                ),
            ],
            Bug::RandomTarget => [
                tr!(self, "Pick every probe target at random"),
                tr!(self, "A node may go unprobed for a long time, so its crash is detected late."),
            ],
            Bug::FloorIgnored => [
                tr!(self, "Ignore the minimum standard deviation"),
                tr!(self, "After very regular heartbeats, a slightly late one looks like a crash."),
            ],
            Bug::LatestDeadline => [
                tr!(self, "Wait for the slowest detector"),
                tr!(self, "A 0.5 s timeout then takes 2 s to detect a crash."),
            ],
            Bug::BeatsWhileStuck => [
                tr!(self, "Send heartbeats while the worker is stuck"),
                tr!(
                    self,
                    "A worker's heartbeats should prove that it is making progress. These prove \
                     nothing.",
                ),
            ],
            Bug::SuspicionRunsOn => [
                tr!(self, "Keep the suspicion timer running after a refutation"),
                tr!(self, "A healthy node is declared failed although it is no longer a suspect."),
            ],
            Bug::NackIsAck => [
                tr!(self, "Treat a helper's nack as an ack"),
                tr!(
                    self,
                    "A nack shows only that the helper is alive, so a dead node passes every \
                     probe.",
                ),
            ],
            Bug::DoubtStays => [
                tr!(self, "The local health penalty never drops"),
                tr!(
                    self,
                    "Long after the fault is over, the node still probes slowly and detects \
                     crashes late.",
                ),
            ],
            Bug::GoodNewsKept => [
                tr!(self, "Gossip only bad news"),
                tr!(
                    self,
                    "A node with no direct link to the suspect never learns of its refutation.",
                ),
            ],
            Bug::NumberKeptOnce => [
                tr!(self, "Write the incarnation to disk only at startup"),
                tr!(
                    self,
                    "After a restart the node reuses a number, so old suspicions still apply to \
                     it.",
                ),
            ],
            Bug::NumberSentFirst => [
                tr!(self, "Send a new incarnation before it is on disk"),
                tr!(self, "A node that crashes before the write completes reuses the same number."),
            ],
        }
    }

    /// Groups the planted bugs by area, for the bug hunt.
    pub(in crate::labs::detectors) fn detector_areas(self) -> [&'static str; 3] {
        [tr!(self, "Heartbeats"), tr!(self, "Suspecting and refuting"), tr!(self, "Rejoining")]
    }
}
