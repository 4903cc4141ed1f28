//! Replaced rules of the queue. Runs saved by older versions of the simulator still follow them, so
//! that they replay unchanged.

use lockstep_kernel::rules::Old;

/// A faulty rule that has been replaced, with its consequence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// Timed-out deliveries did not count against a consumer's credit (its prefetch limit). Also,
    /// the next message went to the consumer with the fewest deliveries so far. A paused or new
    /// consumer thus got every message.
    SilentConsumersHaveRoom,
    /// A consumer that had left dropped deliveries without telling the broker.
    LeaversDropSilently,
    /// A consumer's subscription did not list the messages that it held. The consumer also renewed
    /// its subscription only at brokers that had delivered nothing since the last renewal.
    PocketsUntold,
    /// Each arriving message postponed the consumer's next request for an extension.
    ArrivalsPutExtensionsOff,
    /// After each processed message, a consumer resent all unanswered acknowledgements and effects.
    /// The ledger recorded effects twice although nothing was lost.
    AnswersNotAwaited,
    /// Durations were measured on the wall clock, so a clock jump changed them.
    JumpsFollowed,
    /// After a restart or a long pause, a broker served requests at once, under its old ring.
    OldRingTrusted,
    /// A restarted broker used the current `sync` setting to decide whether it might have lost
    /// writes. It should have used the setting from before the crash.
    PresentSyncCounts,
    /// A late acknowledgement was refused if the message had become a dead letter meanwhile, even
    /// with `late_acks` on.
    LastAckRefused,
    /// Each report that a message was in flight restarted its visibility timeout.
    NewsBeginsAnew,
    /// A delivery was identified by its number alone. A broker that had lost its count reused a
    /// number, and mistook one consumer's reply for another's.
    DeliveriesByNumber,
    /// A new owner that had hidden a message ignored reports of a later delivery, and redelivered
    /// the message too soon.
    FirstNewsCounts,
    /// A rejected message waits for a delay before it is requeued. That delay was cut short if a
    /// copy from another broker gave the message an earlier position in the order of delivery.
    NewTurnEndsRest,
    /// A producer learned of a new ring only from a broker's answer. Its retries alternated between
    /// the owner and another broker, and were up to eight timeouts apart. It therefore waited long
    /// if the owner had crashed.
    ProducersNotTold,
    /// A keeper that had lost its disk numbered its rings from 1 again. The brokers ignored them,
    /// so the ring could no longer change.
    EpochsStartAgain,
    /// A batch took the unconfirmed copies in the order of their ids. During a long handover, new
    /// puts therefore waited behind all messages that were ever finished.
    HandoverGoesFirst,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::HandoverGoesFirst => 6,
            Self::EpochsStartAgain => 5,
            Self::ProducersNotTold => 2,
            _ => 1,
        }
    }
}
