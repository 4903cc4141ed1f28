//! The names, trade-offs and values of the detectors' settings.

use lockstep_core::labs::detectors::protocol::setting::{Sender, Setting};

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a setting's name and its trade-off.
    pub(in crate::labs::detectors) fn detector_setting(
        self,
        setting: Setting,
    ) -> [&'static str; 2] {
        match setting {
            Setting::Heartbeats => [
                tr!(self, "Heartbeats"),
                tr!(
                    self,
                    "Each node sends regular heartbeats to every other node; the timeout and φ \
                     detectors rely on them. No node depends on gossip, but traffic grows with the \
                     square of the cluster size.",
                ),
            ],
            Setting::Swim => [
                "SWIM",
                tr!(
                    self,
                    "In each period, a node probes one peer and piggybacks membership updates on \
                     the ping. The load per node hardly grows with the cluster, but updates take \
                     longer to spread.",
                ),
            ],
            Setting::Lifeguard => [
                "Lifeguard",
                tr!(
                    self,
                    "SWIM with local health awareness: a node that gets few replies assumes that \
                     it may be the slow one. It suspects fewer healthy nodes, but detects some \
                     crashes later.",
                ),
            ],
            Setting::OwnConnection => [
                tr!(self, "Separate heartbeat connection"),
                tr!(
                    self,
                    "On streams, heartbeats no longer queue behind other messages. But they reveal \
                     nothing about the connection that carries the work.",
                ),
            ],
            Setting::SentBy => [
                tr!(self, "Heartbeat sender"),
                tr!(
                    self,
                    "A separate timer keeps sending heartbeats even when the worker is stuck. If \
                     the worker sends them, as in Kafka before KIP-62, a stall is detected, but a \
                     long job looks like a crash.",
                ),
            ],
            Setting::AnyTraffic => [
                tr!(self, "Any message counts"),
                tr!(
                    self,
                    "Every message counts as a sign of life, as in RabbitMQ, so a lost heartbeat \
                     matters less on a busy link. But silence is measured from the last message, \
                     so a crash is detected slightly later.",
                ),
            ],
            _ => self.detector_silence_setting(setting),
        }
    }

    /// Continues with the settings of how long a silence may last.
    fn detector_silence_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Beat => [
                tr!(self, "Heartbeat interval"),
                tr!(
                    self,
                    "The time between heartbeats. A shorter interval detects crashes sooner but \
                     costs more messages. Akka and Cassandra: 1 s.",
                ),
            ],
            Setting::Timeout => [
                tr!(self, "Timeout"),
                tr!(
                    self,
                    "A node is declared failed after this long without a heartbeat. A shorter \
                     timeout detects crashes sooner but causes more false positives for slow \
                     nodes. RabbitMQ: 60 s.",
                ),
            ],
            Setting::Threshold => [
                tr!(self, "φ threshold"),
                tr!(
                    self,
                    "A node is declared failed when φ reaches this value. A higher threshold \
                     causes fewer false positives but detects crashes later. Akka and Cassandra \
                     both use 8, but compute φ differently.",
                ),
            ],
            Setting::Window => [
                tr!(self, "φ window"),
                tr!(
                    self,
                    "The number of recent heartbeat intervals that φ learns from. A larger window \
                     is steadier but adapts more slowly when the network changes. Akka and \
                     Cassandra: 1000.",
                ),
            ],
            Setting::Floor => [
                tr!(self, "Minimum deviation"),
                tr!(
                    self,
                    "The smallest standard deviation that Akka's φ assumes for intervals. A higher \
                     value tolerates a late heartbeat after very regular ones but detects crashes \
                     later. Akka: 100 ms.",
                ),
            ],
            Setting::Pause => [
                tr!(self, "Allowed pause"),
                tr!(
                    self,
                    "Akka's φ tolerates a sender pausing this long, for example for garbage \
                     collection. Every crash is detected that much later. Akka: 3 s.",
                ),
            ],
            _ => self.detector_group_setting(setting),
        }
    }

    /// Continues with the settings of SWIM and Lifeguard.
    fn detector_group_setting(self, setting: Setting) -> [&'static str; 2] {
        match setting {
            Setting::Period => [
                tr!(self, "Probe period"),
                tr!(
                    self,
                    "The time between a node's probes (SWIM's protocol period). A shorter period \
                     detects crashes sooner, but costs more messages and gives suspects less time \
                     to refute. memberlist: 1 s.",
                ),
            ],
            Setting::PingTimeout => [
                tr!(self, "Ping timeout"),
                tr!(
                    self,
                    "How long a node waits for an ack before it asks helpers for indirect pings. A \
                     shorter timeout leaves them more of the period, but wastes messages when the \
                     ack is only late. memberlist: 500 ms.",
                ),
            ],
            Setting::Helpers => [
                tr!(self, "Helpers"),
                tr!(
                    self,
                    "The number of nodes asked to send an indirect ping when a direct ping gets no \
                     ack. This keeps one cut link from looking like a crash. Each helper costs up \
                     to four messages. memberlist: 3.",
                ),
            ],
            Setting::Suspicion => [
                tr!(self, "Suspicion timeout"),
                tr!(
                    self,
                    "The number of periods a suspect has to refute, scaled up above ten nodes. A \
                     longer timeout protects slow nodes but detects crashes later. 0: no time to \
                     refute. memberlist: 4.",
                ),
            ],
            Setting::FullSync => [
                tr!(self, "Full sync"),
                tr!(
                    self,
                    "How often a node exchanges its whole member list with a peer. This lets \
                     latecomers and both sides of a healed partition catch up, at the cost of \
                     large messages. 0: never. memberlist: 30 s.",
                ),
            ],
            Setting::Forget => [
                tr!(self, "Forget after"),
                tr!(
                    self,
                    "How long a failed node stays on the member list. After that it may rejoin \
                     with any incarnation number. If this is too short, a late message from a dead \
                     node brings it back. 0: never forget. memberlist: 30 s.",
                ),
            ],
            _ => [
                tr!(self, "Incarnation number on disk"),
                tr!(
                    self,
                    "A node that has ever refuted a suspicion restarts with a higher number and is \
                     trusted at once. Without this, its peers must first tell it the old number. \
                     Each new number costs a disk write.",
                ),
            ],
        }
    }

    /// Names the sender of a node's heartbeats.
    pub(in crate::labs::detectors) fn detector_sender(self, sender: Sender) -> &'static str {
        match sender {
            Sender::Timer => tr!(self, "a separate timer"),
            Sender::Worker => tr!(self, "the worker"),
        }
    }
}
