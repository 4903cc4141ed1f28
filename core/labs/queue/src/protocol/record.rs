//! A message: its id, its content, and a broker's record of it.

use std::fmt;
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use serde::{Deserialize, Serialize};

use super::ring::Key;

/// A message's id: its producer, that producer's number for it, and a copy number (see
/// [`Id::new`]). The three are packed into one integer, with the producer in the highest bits. This
/// speeds up look-ups, on which brokers spend most of their time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Id(u64);

impl Id {
    /// The lowest id.
    pub const FIRST: Self = Self(0);

    /// Returns the id of a producer's message `number`, counted from 1.
    ///
    /// `copy` is normally 0. A broker that mistakes a retry for a new put stores the message again,
    /// and gives this duplicate the next copy number. Replicas on other brokers keep the same id.
    #[must_use]
    pub const fn new(producer: NodeId, number: u32, copy: u8) -> Self {
        Self((producer.0 as u64) << 40 | (number as u64) << 8 | copy as u64)
    }

    /// Returns the producer.
    #[must_use]
    pub const fn producer(self) -> NodeId {
        NodeId(self.0.to_be_bytes()[2])
    }

    /// Returns the producer's number for the message, from 1.
    #[must_use]
    pub const fn number(self) -> u32 {
        let [_, _, _, a, b, c, d, _] = self.0.to_be_bytes();
        u32::from_be_bytes([a, b, c, d])
    }

    /// Returns the copy number: 0 for the original, and from 1 for duplicates caused by retries.
    #[must_use]
    pub const fn copy(self) -> u8 {
        self.0.to_be_bytes()[7]
    }

    /// Returns this id with its copy number replaced by `copy`.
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

/// A message as a user or script specifies it. Links to saved runs store it: **never reorder the
/// fields.**
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Draft {
    /// The payload.
    pub body: String,
    /// The group's name. All messages of a group belong to the same brokers and keep their order,
    /// if the setting `ordered` is on.
    pub group: Option<String>,
    /// The processing time in microseconds, or `None` for the default.
    pub work_us: Option<u64>,
    /// The number of deliveries on which processing fails. With 2, the consumer rejects the first
    /// two deliveries and succeeds on the third.
    pub fails: u8,
    /// Whether the message crashes the consumer that processes it.
    pub kills: bool,
}

/// A message as its producer has made it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Content {
    /// The producer.
    pub producer: NodeId,
    /// The producer's number for the message, from 1.
    pub number: u32,
    /// The payload and options.
    pub draft: Draft,
    /// The placement key.
    pub key: Key,
}

impl Content {
    /// Creates a message. Its key is the hash of its group, or of its own id if it has no group.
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

/// A message's position in the order of delivery. Turns compare by `epoch`, then by `count`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Turn {
    /// The epoch (version) of the ring under which the message was accepted.
    pub epoch: u32,
    /// A sequence number within the epoch, from 0. The accepting broker adds one to the highest
    /// count that it has stored, including the counts of copies from other brokers.
    pub count: u32,
}

/// The state of a message. If two brokers disagree, the higher state wins: `Waiting` < `Dead` <
/// `Done`.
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
    /// Returns the state's name in results.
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
    /// The message as its producer sent it.
    pub content: Rc<Content>,
    /// Its position in the order of delivery.
    pub turn: Turn,
    /// The number of brokers that the put skipped on the ring because their queues were full. It is
    /// 0 unless the placement is consistent hashing with bounded loads.
    pub shift: u8,
    /// The time at which it was accepted, in microseconds on the accepting broker's clock.
    pub taken_us: u64,
    /// The number of deliveries so far.
    pub deliveries: u32,
    /// Its state.
    pub state: State,
    /// The broker that accepted it.
    pub by: NodeId,
    /// Whether this broker has finished replicating the message: every broker that it must send the
    /// message to has confirmed the current `state`.
    pub is_replicated: bool,
}
