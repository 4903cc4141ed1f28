//! Events: the record of a run that tests, narration, the timeline, checks and exports share.
//!
//! Every kernel step produces one *root* event (a message was delivered, a timer expired, a choice
//! was applied), followed by its effects within the step (a message was sent, the process emitted a
//! trace event). Each event lists its causes, so it can be traced back to the choice or timer that
//! started the chain.
//!
//! Events are regenerated on demand. A run stores only its choices and some keyframes, and replays
//! a window to recover its events. Event IDs are therefore assigned even when events are not being
//! recorded.

use super::choice::{Choice, Refusal};
use super::enums::variant_name;
use super::network::MessageId;
use super::process::{NodeId, Process};

/// The first ordinal of trace events (a process's `TraceEvent`s). They are numbered separately
/// because they are built only while events are recorded, and must not shift the IDs of other
/// events.
pub(super) const FIRST_NOTE: u32 = 1 << 31;

/// The ID of an event in a run: its step, and its ordinal within that step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EventId(u64);

impl EventId {
    /// Returns the ID of event `ordinal` of step `step`. A step's root event has ordinal 0.
    #[must_use]
    pub const fn new(step: u64, ordinal: u32) -> Self {
        debug_assert!(step < 1 << 32, "a run has fewer than 2³² steps");
        Self(step << 32 | ordinal as u64)
    }

    /// Returns the step, counted from 1. Step 0 holds the events before the first step.
    #[must_use]
    pub const fn step(self) -> u64 {
        self.0 >> 32
    }

    /// Returns the ordinal within the step.
    #[must_use]
    pub const fn ordinal(self) -> u32 {
        (self.0 & 0xFFFF_FFFF) as u32
    }

    /// Returns a trace event's index among the step's trace events, from 0. Returns `None` for
    /// other events.
    #[must_use]
    pub const fn note(self) -> Option<u32> {
        self.ordinal().checked_sub(FIRST_NOTE)
    }
}

/// The reason why a message did not arrive. The variant's index is part of the digest: **variants
/// are never reordered, new ones come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, strum::VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum LossReason {
    /// The network dropped it at random.
    Chance,
    /// Its link was cut when it was sent or while it was in flight.
    Cut,
    /// A choice dropped it.
    Choice,
    /// Its receiver was down when it arrived.
    Down,
    /// Its connection broke, or there was no connection when it was sent.
    Disconnected,
}

impl LossReason {
    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// An event of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event<P: Process> {
    /// The event's ID.
    pub id: EventId,
    /// The true time of the event, in microseconds.
    pub time_us: u64,
    /// The node on which it happened.
    pub node: NodeId,
    /// The kind of event, with its data.
    pub what: EventKind<P>,
    /// The events that caused it.
    pub causes: Vec<EventId>,
}

/// The kinds of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind<P: Process> {
    /// The node started or restarted.
    Started,
    /// A message arrived.
    Delivered {
        /// The message's ID.
        id: MessageId,
        /// The send time, in microseconds.
        sent_us: u64,
        /// The payload.
        message: P::Message,
    },
    /// A message was lost in flight.
    Lost {
        /// The message's ID.
        id: MessageId,
        /// The send time, in microseconds.
        sent_us: u64,
        /// The time at which it would have arrived, in microseconds.
        due_us: u64,
        /// The payload.
        message: P::Message,
        /// The reason for the loss.
        reason: LossReason,
    },
    /// An input for a paused node was queued until the node resumes.
    Queued,
    /// A timer expired.
    TimedOut(P::Timer),
    /// A sync completed: all writes up to its request are durable.
    Synced,
    /// A choice was applied.
    Chosen(Choice<P::Operation>),
    /// A choice was ignored because it does not apply at this moment.
    Ignored(Choice<P::Operation>, Refusal),
    /// A message left the node.
    Sent {
        /// The message's ID.
        id: MessageId,
        /// The scheduled arrival time, in microseconds. An intervention may change it.
        due_us: u64,
        /// The payload.
        message: P::Message,
    },
    /// The process requested a disk write.
    Persisted,
    /// The process emitted a trace event.
    Noted(P::TraceEvent),
    /// A connection with a peer reopened.
    Connected {
        /// The other end.
        peer: NodeId,
        /// The connection's number among those between the two nodes, counted from 1.
        epoch: u32,
        /// The node that forwards it, on a [detour](super::detour).
        via: Option<NodeId>,
    },
    /// The node detected that its connection with a peer is broken.
    Disconnected {
        /// The other end.
        peer: NodeId,
        /// The epoch of the broken connection.
        epoch: u32,
    },
    /// A handshake with a peer timed out after repeated losses, and starts over.
    Unanswered {
        /// The other end.
        peer: NodeId,
    },
}

/// The causal relation of an event to another (Lamport's "happened before").
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// It is the same event.
    Itself,
    /// It happened before the other, and may have influenced it.
    Past,
    /// It happened after the other, and may have been influenced by it.
    Future,
    /// Neither happened before the other.
    Concurrent,
}
