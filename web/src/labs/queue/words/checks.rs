//! The names and meanings of the queue's checks.

use lockstep_core::labs::queue::checks::QueueCheck;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a check's name and its meaning.
    pub(in crate::labs::queue) fn queue_check(self, check: QueueCheck) -> [&'static str; 2] {
        match check {
            QueueCheck::Kept => [
                tr!(self, "Stored messages are kept"),
                tr!(
                    self,
                    "When a producer is told that a message is stored, the required number of \
                     disks have it, and at least one keeps it until it is done. Assumes that \
                     writes reach the disk at once and that no disk is destroyed.",
                ),
            ],
            QueueCheck::Sourced => [
                tr!(self, "Content is unchanged"),
                tr!(
                    self,
                    "A consumer receives exactly the content that the producer sent under that \
                     message ID.",
                ),
            ],
            QueueCheck::DoneByWork => [
                tr!(self, "Done means processed"),
                tr!(
                    self,
                    "A message counts as done only after a consumer has processed it and the \
                     ledger has recorded its effect.",
                ),
            ],
            QueueCheck::DeliveredAgain => [
                tr!(self, "Nothing is left waiting"),
                tr!(
                    self,
                    "While a consumer has room, every deliverable message is delivered, or \
                     redelivered if necessary. Checked once all nodes have been up and connected \
                     for a while.",
                ),
            ],
            QueueCheck::OneHolder => [
                tr!(self, "One holder at a time"),
                tr!(
                    self,
                    "A broker does not deliver a message to a second consumer before its \
                     visibility timeout expires. In a fault-free period, no other broker does \
                     either. Assumes that the broker's disk keeps its data.",
                ),
            ],
            QueueCheck::StaysDone => [
                tr!(self, "Done stays done"),
                tr!(
                    self,
                    "Once a consumer is told that a message is done, the message is never \
                     delivered again. Assumes that a broker that knows this is available.",
                ),
            ],
            QueueCheck::OneRing => [
                tr!(self, "One ring"),
                tr!(
                    self,
                    "Brokers that use the same version of the hash ring agree on the owner of \
                     every message.",
                ),
            ],
            QueueCheck::InPlace => [
                tr!(self, "Messages are in place"),
                tr!(
                    self,
                    "Every unfinished message is stored on the brokers that the ring assigns it \
                     to, and on no others. Checked once all nodes have been up and connected for a \
                     while.",
                ),
            ],
            QueueCheck::FewMoves => [
                tr!(self, "Few messages move"),
                tr!(
                    self,
                    "A broker stores only the messages that a ring assigns to it, so when one \
                     broker joins or leaves, unrelated messages stay where they are. Assumes \
                     placement by points on the ring (consistent hashing).",
                ),
            ],
            QueueCheck::LoadBounded => [
                tr!(self, "Loads are bounded"),
                tr!(
                    self,
                    "With a bounded ring, no broker takes much more than 125% of its fair share. \
                     Ordered groups are exempt: each stays on one broker, however busy it is. \
                     Assumes that brokers are up and know each other's load.",
                ),
            ],
            QueueCheck::GroupInOrder => [
                tr!(self, "Groups keep their order"),
                tr!(
                    self,
                    "The next message of a group is delivered only after the previous one is done \
                     or has become a dead letter. Assumes that ordering is on and that a broker \
                     with the previous message is available.",
                ),
            ],
            QueueCheck::PutOnce => [
                tr!(self, "One put, one message"),
                tr!(
                    self,
                    "A put that is retried within the dedup window does not create a second \
                     message. Assumes accurate clocks, and that a broker that knows the first put \
                     is available.",
                ),
            ],
            QueueCheck::DeliveriesLimited => [
                tr!(self, "Deliveries are limited"),
                tr!(
                    self,
                    "No broker delivers a message more often than the limit allows, or makes it a \
                     dead letter before the limit. Assumes that the broker's disk keeps its data.",
                ),
            ],
            QueueCheck::ClientsAnswered => [
                tr!(self, "Clients are answered"),
                tr!(self, "In a fault-free period, every put and every ack gets a reply."),
            ],
            QueueCheck::PutInOrder => [
                tr!(self, "First in, first out", context = "a check of the queue"),
                tr!(
                    self,
                    "One producer's messages in a group are delivered in the order it sent them. \
                     Assumes that ordering is on, and that no broker accepted messages under an \
                     old ring while it was cut off or paused.",
                ),
            ],
            QueueCheck::CreditKept => [
                tr!(self, "Credit is respected"),
                tr!(
                    self,
                    "A broker never exceeds a consumer's credit (prefetch limit) or sends it a \
                     message that it still holds. A delivery counts against the credit until the \
                     broker learns its outcome.",
                ),
            ],
            QueueCheck::AcksHeeded => [
                tr!(self, "Acks follow the settings"),
                tr!(
                    self,
                    "An ack that arrives in time always counts; a late one counts only if late \
                     acks are on. A rejected message waits for the retry delay.",
                ),
            ],
            QueueCheck::TimeExtended => [
                tr!(self, "Timeouts are extended"),
                tr!(
                    self,
                    "In a fault-free period, if consumers extend their timeouts, a message that is \
                     still being processed is not delivered to another consumer.",
                ),
            ],
            QueueCheck::EffectOnce => [
                tr!(self, "Effects are recorded once"),
                tr!(
                    self,
                    "The ledger records every effect it receives. With “Effects once” on, it \
                     records each effect only once.",
                ),
            ],
            QueueCheck::RingJustified => [
                tr!(self, "The ring has the right brokers"),
                tr!(
                    self,
                    "The ring contains the brokers that the operator put on it. If silent brokers \
                     are replaced, a broker is removed only after it has been silent for the whole \
                     grace period.",
                ),
            ],
            QueueCheck::SyncedInTime => [
                tr!(self, "Writes reach the disk in time"),
                tr!(
                    self,
                    "If disk writes are delayed, they still reach the disk within the configured \
                     interval.",
                ),
            ],
        }
    }
}
