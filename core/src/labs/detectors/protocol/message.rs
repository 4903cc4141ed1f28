//! What nodes say to each other, and what they can be told.

use std::fmt;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::claim::Rumour;
use super::opinion::Detector;
use crate::sim::digest::{Digest, Encode};
use crate::sim::process::NodeId;

/// Which of the two groups of members a message belongs to: each has its own view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Group {
    /// SWIM.
    Swim,
    /// Lifeguard.
    Lifeguard,
}

impl Group {
    /// Both.
    pub const ALL: [Self; 2] = [Self::Swim, Self::Lifeguard];

    /// The detector that it is.
    #[must_use]
    pub const fn detector(self) -> Detector {
        match self {
            Self::Swim => Detector::Swim,
            Self::Lifeguard => Detector::Lifeguard,
        }
    }
}

/// What a member of a group says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Speech {
    /// Are you there?
    Ping(u32),
    /// I am, or the one whom you asked me about is.
    Ack(u32),
    /// Ping this node for me.
    PingRequest(u32, NodeId),
    /// I have asked, and heard nothing so far. Only in Lifeguard: it shows that the helper at least
    /// is there.
    Nack(u32),
    /// This is all that I know. `true`: and what do you?
    Sync(bool),
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// I am there.
    Heartbeat {
        /// The sender's generation, as Cassandra has it: when it started, by its own clock, but in
        /// any case higher than in an earlier life.
        life: u64,
        /// Counts the heartbeats of this life, from 1.
        number: u32,
        /// Whether it travels on a connection of its own.
        apart: bool,
    },
    /// Do this for me.
    Job(u32),
    /// It is done.
    Done(u32),
    /// Something in a group.
    Member {
        /// The group.
        group: Group,
        /// The incarnation of the sender.
        incarnation: u32,
        /// What it passes on.
        rumours: Rc<[Rumour]>,
        /// What it says.
        speech: Speech,
    },
}

impl Packet {
    /// What it says, as the field calls it.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Heartbeat { .. } => "heartbeat",
            Self::Job(_) => "job",
            Self::Done(_) => "done",
            Self::Member { speech, .. } => match speech {
                Speech::Ping(_) => "ping",
                Speech::Ack(_) => "ack",
                Speech::PingRequest(..) => "ping-req",
                Speech::Nack(_) => "nack",
                Speech::Sync(_) => "sync",
            },
        }
    }

    /// Whether it travels on a connection of its own.
    #[must_use]
    pub const fn is_apart(&self) -> bool {
        matches!(self, Self::Heartbeat { apart: true, .. })
    }

    /// The group that it belongs to, if it belongs to one.
    #[must_use]
    pub const fn group(&self) -> Option<Group> {
        if let Self::Member { group, .. } = self { Some(*group) } else { None }
    }
}

impl Encode for Packet {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Heartbeat { life, number, apart } => {
                digest.word(1 << 8 | u64::from(*apart));
                digest.word(*life);
                digest.word(u64::from(*number));
            }
            Self::Job(number) => digest.word(2 << 56 | u64::from(*number)),
            Self::Done(number) => digest.word(3 << 56 | u64::from(*number)),
            Self::Member { group, incarnation, rumours, speech } => {
                digest.word(4 << 56 | (*group as u64) << 32 | u64::from(*incarnation));
                let (kind, number, more) = match *speech {
                    Speech::Ping(number) => (1, number, 0),
                    Speech::Ack(number) => (2, number, 0),
                    Speech::PingRequest(number, node) => (3, number, u64::from(node.0)),
                    Speech::Nack(number) => (4, number, 0),
                    Speech::Sync(answers) => (5, 0, u64::from(answers)),
                };
                digest.word(kind << 48 | more << 32 | u64::from(number));
                digest.word(rumours.len() as u64);
                rumours.iter().for_each(|rumour| rumour.encode(digest));
            }
        }
    }
}

/// What a person or a script can ask of a node. Links hold it: **never reordered, new ones come
/// last.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Order {
    /// Its work stands still, or goes on.
    Work(bool),
    /// It asks another node for work.
    Ask(NodeId),
}

impl fmt::Display for Order {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Work(false) => formatter.write_str("work off"),
            Self::Work(true) => formatter.write_str("work on"),
            Self::Ask(node) => write!(formatter, "ask n{}", node.0 + 1),
        }
    }
}

impl Encode for Order {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Work(works) => digest.word(1 << 8 | u64::from(*works)),
            Self::Ask(node) => digest.word(2 << 8 | u64::from(node.0)),
        }
    }
}
