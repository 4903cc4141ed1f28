//! The messages between nodes, and the commands that a user can give a node.

use std::fmt;
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use serde::{Deserialize, Serialize};

use super::claim::Rumour;
use super::opinion::Detector;

/// One of the two membership protocols. Each has its own messages and membership list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Group {
    /// SWIM.
    Swim,
    /// Lifeguard.
    Lifeguard,
}

impl Group {
    /// Both groups.
    pub const ALL: [Self; 2] = [Self::Swim, Self::Lifeguard];

    /// Returns the detector that this group implements.
    #[must_use]
    pub const fn detector(self) -> Detector {
        match self {
            Self::Swim => Detector::Swim,
            Self::Lifeguard => Detector::Lifeguard,
        }
    }
}

/// The kind of a SWIM or Lifeguard message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SwimMessage {
    /// A ping, with its sequence number.
    Ping(u32),
    /// An ack of the ping with this number, from the target or relayed by a helper.
    Ack(u32),
    /// A ping-req: asks a helper to ping this node on the sender's behalf.
    PingRequest(u32, NodeId),
    /// A helper's report that the target has not answered. It shows the prober that the helper is
    /// reachable. Only Lifeguard sends nacks.
    Nack(u32),
    /// A full sync, which carries the sender's whole membership list. `true` asks for the
    /// receiver's list in return.
    Sync(bool),
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// A heartbeat.
    Heartbeat {
        /// The sender's generation, as in Cassandra: a number that increases with every restart. It
        /// lets the receiver tell a restarted sender from a delayed heartbeat.
        life: u64,
        /// The sequence number within the generation, from 1.
        number: u32,
        /// Whether the heartbeat uses a separate connection.
        apart: bool,
    },
    /// A job request, with its number.
    Job(u32),
    /// The reply that the job with this number is done.
    Done(u32),
    /// A SWIM or Lifeguard message.
    Member {
        /// The group.
        group: Group,
        /// The sender's incarnation number, which it increments to refute a suspicion.
        incarnation: u32,
        /// The piggybacked membership updates.
        rumours: Rc<[Rumour]>,
        /// The kind of message.
        speech: SwimMessage,
    },
}

impl Packet {
    /// Returns the usual name of this kind of message.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Heartbeat { .. } => "heartbeat",
            Self::Job(_) => "job",
            Self::Done(_) => "done",
            Self::Member { speech, .. } => match speech {
                SwimMessage::Ping(_) => "ping",
                SwimMessage::Ack(_) => "ack",
                SwimMessage::PingRequest(..) => "ping-req",
                SwimMessage::Nack(_) => "nack",
                SwimMessage::Sync(_) => "sync",
            },
        }
    }

    /// Tells whether the message uses a separate connection.
    #[must_use]
    pub const fn is_apart(&self) -> bool {
        matches!(self, Self::Heartbeat { apart: true, .. })
    }

    /// Returns the group of a SWIM or Lifeguard message.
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
                    SwimMessage::Ping(number) => (1, number, 0),
                    SwimMessage::Ack(number) => (2, number, 0),
                    SwimMessage::PingRequest(number, node) => (3, number, u64::from(node.0)),
                    SwimMessage::Nack(number) => (4, number, 0),
                    SwimMessage::Sync(answers) => (5, 0, u64::from(answers)),
                };
                digest.word(kind << 48 | more << 32 | u64::from(number));
                digest.word(rumours.len() as u64);
                rumours.iter().for_each(|rumour| rumour.encode(digest));
            }
        }
    }
}

/// A command to a node from a user or a script. Links to saved runs store the variant's index:
/// **never reorder the variants, and add new ones last.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Request {
    /// Stalls (`false`) or resumes (`true`) the node's worker.
    Work(bool),
    /// Sends a job request to another node.
    Ask(NodeId),
}

impl fmt::Display for Request {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Work(false) => formatter.write_str("work off"),
            Self::Work(true) => formatter.write_str("work on"),
            Self::Ask(node) => write!(formatter, "ask n{}", node.0 + 1),
        }
    }
}

impl Encode for Request {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Work(works) => digest.word(1 << 8 | u64::from(*works)),
            Self::Ask(node) => digest.word(2 << 8 | u64::from(node.0)),
        }
    }
}
