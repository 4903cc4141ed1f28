//! What the checks know of a message.

use std::rc::Rc;

use crate::labs::brokers::protocol::record::{Content, Record, State, Turn};
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

/// A delivery of a message. Times are true ones, in microseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lent {
    pub consumer: NodeId,
    pub delivery: u32,
    pub broker: NodeId,
    /// The epoch of that broker's ring then.
    pub epoch: u32,
    pub delivered_us: u64,
}

/// What is known of a message, from disks and from those who handled it.
#[derive(Clone, Debug)]
pub struct Message {
    /// What its producer has said.
    pub content: Rc<Content>,
    /// Its place among the messages of its group, when it was seen first.
    pub turn: Turn,
    /// How many brokers had passed it on.
    pub shift: u8,
    /// Who took it.
    pub by: NodeId,
    /// When it was seen first, in microseconds of true time.
    pub since_us: u64,
    /// When it was taken, on the clock of who took it, in microseconds.
    pub taken_us: u64,
    /// The brokers that have it on disk.
    pub disks: NodeSet,
    /// Those on whose disk it is done.
    pub done_on: NodeSet,
    /// Those on whose disk it is a dead letter.
    pub dead_on: NodeSet,
    /// Those that have deleted it, though it is still on their disk.
    pub leaving: NodeSet,
    /// Whether a broker took it by an old ring that was cut off or frozen while the others went on.
    pub went_astray: bool,
    /// Whether it was on a disk at some time.
    pub was_stored: bool,
    /// Whether its producer has heard that it is stored.
    pub is_promised: bool,
    /// Whether a consumer has heard that it is done.
    pub is_acked: bool,
    /// What has become of it: the highest state that a disk has, or had when the last was lost;
    /// where writes reach the disk later, the highest that a broker knows.
    pub state: State,
    /// How often it was delivered.
    pub deliveries: u32,
    /// How often the work was done.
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
            works: 0,
            lent: None,
        }
    }

    /// Whether it was on no disk yet, and nobody has heard that it is.
    #[must_use]
    pub const fn was_never_there(&self) -> bool {
        !self.was_stored && !self.is_promised
    }

    /// The brokers that have it on disk, and have not deleted it since.
    #[must_use]
    pub const fn known_disks(&self) -> NodeSet {
        self.disks.minus(self.leaving)
    }

    /// What has become of it by the disks that there are now.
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

    /// Whether it is still to be delivered.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        self.state == State::Waiting
    }
}
