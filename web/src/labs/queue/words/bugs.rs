//! The names and lessons of the queue's planted bugs.

use lockstep_core::labs::queue::protocol::bug::Bug;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a bug's description, and why the rule that it breaks is needed.
    pub(in crate::labs::queue) fn queue_bug(self, bug: Bug) -> [&'static str; 2] {
        match bug {
            Bug::AckBeforeSync => [
                tr!(self, "Acknowledge a message before it is on disk"),
                tr!(
                    self,
                    "If the broker then crashes, the message is lost, and the producer does not \
                     resend it.",
                ),
            ],
            Bug::OneCopyEnough => [
                tr!(self, "Acknowledge a message as soon as one broker has it"),
                tr!(self, "If that broker's disk fails, no other broker has the message."),
            ],
            Bug::GiveAndForget => [
                tr!(self, "Delete a message as soon as it is sent to its new owner"),
                tr!(self, "If the message is lost in flight, no broker can resend it."),
            ],
            Bug::TrimUndone => [
                tr!(self, "Keep only the newest messages, done or not"),
                tr!(self, "Under load, messages are deleted before they are processed."),
            ],
            Bug::LeaverTakesAll => [
                tr!(self, "When a consumer leaves, delete the messages it holds"),
                tr!(self, "Those messages are not done: another consumer must process them."),
            ],
            Bug::SlotReused => [
                tr!(self, "Deliver a message with the content of an older one"),
                tr!(self, "The old job runs twice. The new one never runs, but counts as done."),
            ],
            Bug::AckOnDelivery => [
                tr!(self, "Mark a message as done as soon as it is delivered"),
                tr!(
                    self,
                    "If the consumer crashes, the message is neither processed nor redelivered.",
                ),
            ],
            Bug::AckAllBefore => [
                tr!(self, "Apply one ack to all messages delivered so far"),
                tr!(
                    self,
                    "Other consumers are still processing them, and may crash before they finish.",
                ),
            ],
            Bug::NeverReclaimed => [
                tr!(self, "A message whose timeout has expired is never redelivered"),
                tr!(self, "A crashed consumer sends no ack, so its message waits forever."),
            ],
            Bug::TimersLost => [
                tr!(self, "After a restart, set no timers for messages that consumers hold"),
                tr!(
                    self,
                    "If the consumer has crashed too, its message stays on disk and is never \
                     redelivered.",
                ),
            ],
            Bug::Stranded => [
                tr!(self, "Copies are not delivered when their original broker is gone"),
                tr!(self, "Copies exist so that delivery can continue without that broker."),
            ],
            Bug::ExtensionIgnored => [
                tr!(self, "Grant a timeout extension, but do not reset the timer"),
                tr!(self, "Another consumer receives the same message, so it is processed twice."),
            ],
            Bug::AckNotCopied => [
                tr!(self, "Brokers with copies are not told that a message is done"),
                tr!(self, "When one of them becomes the owner, it redelivers the message."),
            ],
            Bug::OwnHashSeed => [
                tr!(self, "Compute the ring with a different seed on each broker"),
                tr!(
                    self,
                    "Brokers must agree on a message's owner. Otherwise two of them deliver it, or \
                     none does.",
                ),
            ],
            Bug::NeverGivenBack => [
                tr!(self, "Keep messages that the new ring assigns to other brokers"),
                tr!(self, "The new owner cannot deliver messages that it never received."),
            ],
            Bug::ModuloPlacement => [
                tr!(self, "Place messages by hash modulo broker count, not by the ring"),
                tr!(self, "When one broker joins or leaves, nearly all messages have to move."),
            ],
            Bug::BoundForgotten => [
                tr!(self, "Accept every message, even above the load limit"),
                tr!(self, "One broker gets more than its share, while others are almost idle."),
            ],
            Bug::NextAfterTimeout => [
                tr!(self, "When a message times out, deliver the next one in its group"),
                tr!(
                    self,
                    "The first message is not done yet, so the group is processed out of order.",
                ),
            ],
            Bug::BackOfLine => [
                tr!(self, "Requeue a message at the end of its group"),
                tr!(self, "Later messages are then delivered before it."),
            ],
            Bug::NewOwnerHurries => [
                tr!(self, "As the new owner, deliver before the handover is complete"),
                tr!(
                    self,
                    "Another broker may still have an older message of the same group, which must \
                     go first.",
                ),
            ],
            Bug::DedupInMemory => [
                tr!(self, "Keep deduplication records only in memory"),
                tr!(self, "After a restart, a retried put is treated as a new message."),
            ],
            Bug::DedupUntilDone => [
                tr!(self, "Forget a put as soon as its message is done"),
                tr!(
                    self,
                    "A producer that missed the reply retries, and the message is processed twice.",
                ),
            ],
            Bug::DedupLeftBehind => [
                tr!(self, "The new owner is not told which messages are done"),
                tr!(
                    self,
                    "The new owner does not recognise a retried put, so the message is processed \
                     again.",
                ),
            ],
            Bug::CountInMemory => [
                tr!(self, "Keep the delivery count only in memory"),
                tr!(
                    self,
                    "Each restart resets the count, so a message that always fails may never \
                     become a dead letter.",
                ),
            ],
            Bug::DoneSaidOnce => [
                tr!(self, "A repeated ack gets no reply"),
                tr!(self, "If the first reply is lost, the consumer resends its ack forever."),
            ],
            Bug::OldRingTrusted => [
                tr!(self, "After a restart, accept messages before fetching the latest ring"),
                tr!(
                    self,
                    "The latest ring may assign the group to another broker, which has its earlier \
                     messages. A later message then overtakes them.",
                ),
            ],
            Bug::SilenceFreesCredit => [
                tr!(self, "Keep delivering to a silent consumer after each timeout"),
                tr!(
                    self,
                    "A paused consumer uses up the delivery limit, so the message becomes a dead \
                     letter without being processed.",
                ),
            ],
            Bug::LateAckCounts => [
                tr!(self, "Accept a late ack even though late acks are off"),
                tr!(
                    self,
                    "The message is marked as done while another consumer rightfully holds it.",
                ),
            ],
            Bug::ExtendsOnce => [
                tr!(self, "Extend the timeout only once"),
                tr!(
                    self,
                    "A long job is redelivered to a second consumer, although the first is \
                     healthy.",
                ),
            ],
            Bug::LedgerForgets => [
                tr!(self, "Record a duplicate effect in the ledger"),
                tr!(
                    self,
                    "The queue delivers at least once. Only the ledger can make the effect happen \
                     exactly once.",
                ),
            ],
            Bug::GraceIgnored => [
                tr!(self, "Remove a silent broker without a grace period"),
                tr!(self, "Even a quick restart changes the ring twice and moves messages twice."),
            ],
            Bug::FlushedOnce => [
                tr!(self, "Flush to disk only the first time"),
                tr!(
                    self,
                    "A crash should lose at most one second of data, but it loses everything since \
                     that first flush.",
                ),
            ],
            Bug::RetryOvertaken => [
                tr!(self, "Keep several puts of an ordered group in flight"),
                tr!(self, "If the first put is lost, the second overtakes its retry."),
            ],
        }
    }
}
