//! The checks' record of a message.

use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use crate::protocol::record::{Content, Record, State, Turn};

/// A delivery of a message. Times are in microseconds of true time.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lent {
    pub consumer: NodeId,
    pub delivery: u32,
    pub broker: NodeId,
    /// The epoch of that broker's ring at the delivery.
    pub epoch: u32,
    pub delivered_us: u64,
}

/// The checks' record of a message, gathered from disks and from the nodes that handled it.
#[derive(Clone, Debug)]
pub struct Message {
    /// The message as its producer sent it.
    pub content: Rc<Content>,
    /// Its turn in its group, as first observed.
    pub turn: Turn,
    /// The number of brokers that passed it on.
    pub shift: u8,
    /// The broker that accepted it.
    pub by: NodeId,
    /// The time at which it was first observed, in microseconds of true time.
    pub since_us: u64,
    /// The time at which it was accepted, in microseconds on the accepting broker's clock.
    pub taken_us: u64,
    /// The brokers that have it on disk.
    pub disks: NodeSet,
    /// The brokers whose disks record it as done.
    pub done_on: NodeSet,
    /// The brokers whose disks record it as a dead letter.
    pub dead_on: NodeSet,
    /// The brokers that have deleted it in memory, but not yet on disk.
    pub leaving: NodeSet,
    /// Whether a broker that was cut off or paused accepted it under an outdated ring.
    pub went_astray: bool,
    /// Whether the message has ever been on a disk.
    pub was_stored: bool,
    /// Whether its producer has heard that it is stored.
    pub is_promised: bool,
    /// Whether a consumer has heard that it is done.
    pub is_acked: bool,
    /// The highest state that a disk has, or had when the last copy was lost. With a delayed
    /// `sync`, the highest state that a broker knows.
    pub state: State,
    /// The number of deliveries so far.
    pub deliveries: u32,
    /// The number of deliveries before it was on no disk, and was then stored with another turn.
    /// With a delayed `sync`, a broker's memory may have kept that count all along.
    pub(super) earlier_deliveries: u32,
    /// The number of times that it was processed.
    pub works: u32,
    /// Its last delivery.
    pub(super) lent: Option<Lent>,
}

impl Message {
    pub(super) fn new(record: &Record, now_us: u64) -> Self {
        Self {
            content: Rc::clone(&record.content),
            turn: record.turn,
            shift: record.shift,
            by: record.by,
            since_us: now_us,
            taken_us: record.taken_us,
            disks: NodeSet::EMPTY,
            done_on: NodeSet::EMPTY,
            dead_on: NodeSet::EMPTY,
            leaving: NodeSet::EMPTY,
            went_astray: false,
            was_stored: false,
            is_promised: false,
            is_acked: false,
            state: State::Waiting,
            deliveries: 0,
            earlier_deliveries: 0,
            works: 0,
            lent: None,
        }
    }

    /// Tells whether the message has never reached a disk or been reported as stored.
    #[must_use]
    pub const fn was_never_there(&self) -> bool {
        !self.was_stored && !self.is_promised
    }

    /// Returns the brokers that have it on disk, and have not deleted it since.
    #[must_use]
    pub const fn known_disks(&self) -> NodeSet {
        self.disks.minus(self.leaving)
    }

    /// Returns the highest state on the current disks.
    #[must_use]
    pub const fn state_on_disks(&self) -> State {
        if !self.done_on.is_empty() {
            State::Done
        } else if !self.dead_on.is_empty() {
            State::Dead
        } else {
            State::Waiting
        }
    }

    /// Tells whether the message is still to be delivered.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        self.state == State::Waiting
    }
}
