//! A message: what its producer has said, and what a broker stores of it.

use std::fmt;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::ring::Key;
use crate::sim::digest::{Digest, Encode};
use crate::sim::process::NodeId;

/// The name of a message: who put it, and that producer's number for it. It is one number, from
/// the highest bits on producer, number and copy, because most of what a broker does is to look
/// names up.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Id(u64);

impl Id {
    /// Before all others.
    pub const FIRST: Self = Self(0);

    /// The name of message `number` of a producer, counted from 1. `copy`: how many messages this
    /// put had led to before: more than 0 only where a put that came again was taken for a new one.
    #[must_use]
    pub const fn new(producer: NodeId, number: u32, copy: u8) -> Self {
        Self((producer.0 as u64) << 40 | (number as u64) << 8 | copy as u64)
    }

    /// The producer.
    #[must_use]
    pub const fn producer(self) -> NodeId {
        NodeId(self.0.to_be_bytes()[2])
    }

    /// The producer's number for it, from 1.
    #[must_use]
    pub const fn number(self) -> u32 {
        let [_, _, _, a, b, c, d, _] = self.0.to_be_bytes();
        u32::from_be_bytes([a, b, c, d])
    }

    /// How many messages its put had led to before.
    #[must_use]
    pub const fn copy(self) -> u8 {
        self.0.to_be_bytes()[7]
    }

    /// The name of another copy.
    #[must_use]
    pub const fn with_copy(self, copy: u8) -> Self {
        Self::new(self.producer(), self.number(), copy)
    }
}

impl fmt::Debug for Id {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?}-{}", self.producer(), self.number())?;
        if self.copy() > 0 { write!(formatter, "+{}", self.copy()) } else { Ok(()) }
    }
}

impl Encode for Id {
    fn encode(&self, digest: &mut Digest) {
        let (producer, number) = (u64::from(self.producer().0), u64::from(self.number()));
        digest.word(producer << 48 | u64::from(self.copy()) << 32 | number);
    }
}

/// What a person or a script asks a producer to put. Links hold it: **fields are never reordered.**
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Draft {
    /// What it says.
    pub body: String,
    /// Messages with the same group belong to the same brokers, and keep their order.
    pub group: Option<String>,
    /// How long the work takes that it stands for, in microseconds; else as long as usual.
    pub work_us: Option<u64>,
    /// At how many of its deliveries the consumer fails, and rejects it.
    pub fails: u8,
    /// Whether it crashes the consumer that works on it.
    pub kills: bool,
}

/// A message as its producer has made it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Content {
    /// The producer.
    pub producer: NodeId,
    /// Its number, from 1.
    pub number: u32,
    /// What the producer was asked to put.
    pub draft: Draft,
    /// Where it belongs.
    pub key: Key,
}

impl Content {
    /// A message of a producer. One without a group is placed by its own name.
    #[must_use]
    pub fn new(producer: NodeId, number: u32, draft: Draft) -> Self {
        let key = match &draft.group {
            Some(group) => Key::of(group),
            None => Key::of(&format!("{}-{number}", producer.0)),
        };
        Self { producer, number, draft, key }
    }
}

impl Encode for Content {
    fn encode(&self, digest: &mut Digest) {
        let Self { producer, number, draft, key: _ } = self;
        digest.word(u64::from(producer.0) << 32 | u64::from(*number));
        draft.encode(digest);
    }
}

impl Encode for Draft {
    fn encode(&self, digest: &mut Digest) {
        let Self { body, group, work_us, fails, kills } = self;
        digest.text(body);
        digest.text(group.as_deref().unwrap_or_default());
        digest.word(work_us.map_or(0, |work_us| work_us + 1));
        digest.word(u64::from(*fails) | u64::from(*kills) << 8 | u64::from(group.is_some()) << 9);
    }
}

/// The place of a message in the order of delivery: first by the epoch of the ring in which it was
/// accepted, then by how many messages its owner had accepted before.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Turn {
    /// The epoch.
    pub epoch: u32,
    /// How many messages the owner had accepted before.
    pub count: u32,
}

/// The state of a message. Where two brokers know different ones, the higher counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum State {
    /// It is to be delivered, or delivered again.
    #[default]
    Waiting,
    /// It is a dead letter: it was delivered as often as allowed, and never acknowledged.
    Dead,
    /// It was acknowledged.
    Done,
}

impl State {
    /// Its name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Waiting => "waiting",
            Self::Dead => "dead",
            Self::Done => "done",
        }
    }
}

/// A message as a broker stores it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    /// What its producer has said.
    pub content: Rc<Content>,
    /// Its place among the messages of its group.
    pub turn: Turn,
    /// How many brokers have passed it on, where loads are bounded.
    pub shift: u8,
    /// When it was accepted, on that broker's clock, in microseconds.
    pub taken_us: u64,
    /// How often it was delivered.
    pub deliveries: u32,
    /// Its state.
    pub state: State,
    /// The broker that accepted it.
    pub by: NodeId,
    /// Whether all brokers that are to store it have confirmed that they do, in this state.
    pub is_replicated: bool,
}
