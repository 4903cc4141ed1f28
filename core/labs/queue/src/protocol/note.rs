//! The trace events that nodes of the queue emit, so that a run can be explained to the user.
//!
//! The *keeper* decides which brokers are on the ring. The *ledger* is a database outside the
//! queue. When a consumer processes a message, the ledger *books* (records) the effect of that
//! work.

use lockstep_kernel::process::NodeId;

use super::record::Id;
use super::ring::Ring;

/// A trace event. The results of a run identify it by the string that [`TraceEvent::name`] returns.
/// That string must never change, even if the variant is renamed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TraceEvent {
    /// A broker has accepted a message.
    Accepted(Id),
    /// A broker has recognised a repeated put.
    Deduplicated(Id),
    /// A broker's queue is full, so it passes a new message on to the broker in the second field.
    /// This happens only under the placement *bounded loads*, which limits each broker's queue to
    /// a little more than the average length.
    PassedOn(Id, NodeId),
    /// A broker delivers a message to a consumer, with the delivery's number.
    Delivered(Id, NodeId, u32),
    /// The visibility timeout is over, and nobody has acknowledged the message.
    TimedOut(Id),
    /// A consumer has rejected a message, or has left or restarted without finishing it.
    Requeued(Id),
    /// A message was delivered as often as allowed: it is a dead letter.
    DeadLettered(Id),
    /// A message is acknowledged.
    Done(Id),
    /// An acknowledgement came too late.
    TooLate(Id),
    /// A broker has adopted a new ring.
    RingChanged(Ring),
    /// A broker has all messages that belong to it under the new ring.
    Settled,
    /// A broker was silent for too long: the keeper makes a ring without it.
    Missed(NodeId),
    /// The keeper adds a broker to the ring at the user's request.
    Joined(NodeId),
    /// The keeper removes a broker from the ring at the user's request.
    Removed(NodeId),
    /// A consumer starts processing a message.
    Began(Id),
    /// A consumer has processed a message.
    Worked(Id),
    /// A consumer fails to process a message, and rejects it.
    Failed(Id),
    /// A message has crashed its consumer, which restarts without its messages.
    Killed(Id),
    /// A producer puts a message for the first time.
    Put(Id),
    /// A producer has heard that its message is stored.
    Stored(Id),
    /// The ledger books an effect.
    Booked(Id),
    /// The ledger has booked this effect before, and does not book it again.
    BookedBefore(Id),
    /// A producer skips a message of its load, for the first time in a second, because it holds
    /// too many back.
    Skipped,
}

impl TraceEvent {
    /// Returns the event's name in results.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Accepted(_) => "message_taken",
            Self::Deduplicated(_) => "put_known",
            Self::PassedOn(..) => "put_passed_on",
            Self::Delivered(..) => "message_delivered",
            Self::TimedOut(_) => "delivery_timed_out",
            Self::Requeued(_) => "message_came_back",
            Self::DeadLettered(_) => "message_died",
            Self::Done(_) => "message_done",
            Self::TooLate(_) => "ack_too_late",
            Self::RingChanged(_) => "ring_changed",
            Self::Settled => "ring_settled",
            Self::Missed(_) => "broker_missed",
            Self::Joined(_) => "broker_joined",
            Self::Removed(_) => "broker_removed",
            Self::Began(_) => "work_began",
            Self::Worked(_) => "work_done",
            Self::Failed(_) => "work_failed",
            Self::Killed(_) => "consumer_killed",
            Self::Put(_) => "message_put",
            Self::Stored(_) => "message_stored",
            Self::Booked(_) => "effect_booked",
            Self::BookedBefore(_) => "effect_known",
            Self::Skipped => "load_skipped",
        }
    }

    /// Returns the message that the event is about, if any.
    #[must_use]
    pub const fn id(&self) -> Option<Id> {
        match self {
            Self::Accepted(id)
            | Self::Deduplicated(id)
            | Self::PassedOn(id, _)
            | Self::Delivered(id, ..)
            | Self::TimedOut(id)
            | Self::Requeued(id)
            | Self::DeadLettered(id)
            | Self::Done(id)
            | Self::TooLate(id)
            | Self::Began(id)
            | Self::Worked(id)
            | Self::Failed(id)
            | Self::Killed(id)
            | Self::Put(id)
            | Self::Stored(id)
            | Self::Booked(id)
            | Self::BookedBefore(id) => Some(*id),
            Self::RingChanged(_)
            | Self::Settled
            | Self::Missed(_)
            | Self::Joined(_)
            | Self::Removed(_)
            | Self::Skipped => None,
        }
    }
}
