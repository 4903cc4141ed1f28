//! Rules of the queue that have changed: runs of older engines go by them still.

use crate::sim::rules::Old;

/// A rule that was wrong, and what came of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldRule {
    /// What was not acknowledged in time did not count against a consumer's credit, and the next
    /// message went to whoever had been given the fewest ever. So one that was frozen, or had just
    /// come, was given everything.
    SilentConsumersHaveRoom,
    /// A consumer that had left dropped what it was given, and did not say so.
    LeaversDropSilently,
    /// A consumer said only how many messages it takes, not which it has, and said so only to
    /// brokers that had delivered nothing lately.
    PocketsUntold,
    /// Each message that arrived put off the time at which a consumer asks for more time.
    ArrivalsPutExtensionsOff,
    /// At the end of each work, all acknowledgements and effects were sent again that were not
    /// answered yet: a ledger booked them twice though nothing was lost.
    AnswersNotAwaited,
    /// Lengths of time were measured with the clock that may jump.
    JumpsFollowed,
    /// A broker that came back took part at once, by the ring that it knew.
    OldRingTrusted,
    /// A broker that came back looked at how writes are to reach the disk now, and not at how they
    /// had reached it before the crash.
    PresentSyncCounts,
    /// A late acknowledgement was refused if the delivery was the last that was allowed.
    LastAckRefused,
    /// Each time a broker was told that a consumer may have a message, it began to wait anew.
    NewsBeginsAnew,
    /// A delivery was known by its number alone. A broker that has lost its count gives a number
    /// twice, and took what one consumer said for the word of the other.
    DeliveriesByNumber,
    /// A new owner that had hidden a message did not listen when it was told of a later delivery,
    /// and gave the message to somebody else too soon.
    FirstNewsCounts,
    /// A rejected message that got an earlier turn from another broker lost what was left of its
    /// rest.
    NewTurnEndsRest,
    /// A producer learned of a new ring only from a broker's answer. It asked the owner and another
    /// broker in turn, at intervals of up to eight timeouts, so it waited long for a dead owner.
    ProducersNotTold,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        if self == Self::ProducersNotTold { 2 } else { 1 }
    }
}
