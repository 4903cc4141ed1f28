//! The packets that nodes send each other, and the operations that a user can request.
//!
//! A *message* is an item of the queue; a *packet* is what travels over the network. A *ring* lists
//! the brokers that share the messages. The *keeper* is the node that publishes the rings. Each new
//! ring gets the next *epoch* number.
//!
//! A node's *incarnation number* (`life`) rises when it restarts or rejoins, so that older packets
//! can be recognised. The *digest* is a hash of the run's events.

use std::fmt;
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use serde::{Deserialize, Serialize};

use super::record::{Content, Draft, Id, Record, State};
use super::ring::{Key, Ring};

/// A message as one broker copies it to another.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    /// The message's id.
    pub id: Id,
    /// The sender's record of the message.
    pub record: Record,
    /// Whether a consumer may hold the message.
    pub is_in_flight: bool,
    /// The time left until the visibility timeout expires, in microseconds.
    pub hidden_for_us: u64,
}

impl Encode for Replica {
    fn encode(&self, digest: &mut Digest) {
        // `hidden_for_us` follows from earlier events, so the digest omits it.
        let Self { id, record, is_in_flight, hidden_for_us: _ } = self;
        let Record { content, turn, shift, taken_us, deliveries, state, by, is_replicated: _ } =
            record;
        id.encode(digest);
        content.encode(digest);
        digest.word(u64::from(turn.epoch) << 32 | u64::from(turn.count));
        digest.word(*taken_us);
        let flags = *state as u64 | u64::from(*is_in_flight) << 8 | u64::from(*shift) << 16;
        digest.word(flags << 32 | u64::from(*deliveries));
        digest.word(by.0.into());
    }
}

/// An attempt of a producer to put a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Attempt {
    /// The number of earlier attempts.
    pub number: u32,
    /// The epoch of the ring that the producer knows.
    pub epoch: u32,
}

/// The forwarding state of a put. With bounded loads (see [`super::ring`]), a broker whose queue is
/// full passes a put on to the next broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Passing {
    /// The number of full brokers that the put has skipped, clockwise on the ring.
    pub shift: u8,
    /// The message's [`Id::copy`]: 0, unless a retried put has created a duplicate.
    pub copy: u8,
    /// The queue length of the last broker that passed it on.
    pub load: u32,
}

/// A packet between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// A producer asks a broker to store a message, or a full broker passes that request on.
    Put {
        /// The message's content.
        content: Rc<Content>,
        /// The producer's attempt.
        attempt: Attempt,
        /// The forwarding state. It is all zero if the put comes straight from the producer.
        passing: Passing,
    },
    /// To a producer: the message is stored.
    Stored {
        /// The producer's number for the message.
        number: u32,
    },
    /// To a producer: another broker owns the message, according to `ring`.
    Moved {
        /// The producer's number for the message.
        number: u32,
        /// The ring.
        ring: Ring,
    },
    /// A consumer subscribes, or renews its subscription.
    Subscribe {
        /// The maximum number of messages that the consumer holds from this broker: RabbitMQ's
        /// prefetch count.
        credit: u32,
        /// The consumer's incarnation number. If it has risen, the consumer no longer holds the
        /// messages that were delivered to it before.
        life: u32,
        /// The deliveries that the consumer holds from this broker, as message and delivery number.
        has: Rc<[(Id, u32)]>,
    },
    /// A consumer leaves and gives back its messages.
    Unsubscribe {
        /// The consumer's incarnation number.
        life: u32,
    },
    /// To a consumer: a message.
    Deliver {
        /// The message's id.
        id: Id,
        /// The message's content.
        content: Rc<Content>,
        /// The delivery's number, from 1. With the id, it corresponds to SQS's receipt handle and
        /// RabbitMQ's delivery tag.
        delivery: u32,
        /// The visibility timeout, in microseconds.
        visible_us: u64,
        /// The incarnation number with which the consumer subscribed.
        life: u32,
    },
    /// A consumer acknowledges a message.
    Ack {
        /// The message's id.
        id: Id,
        /// The delivery.
        delivery: u32,
        /// The message's placement key.
        key: Key,
        /// The consumer that acknowledges. The packet names it because a broker may forward the
        /// packet, and that broker is then the sender.
        by: NodeId,
    },
    /// To a consumer: enough brokers have recorded that the message is done.
    Acked {
        /// The message's id.
        id: Id,
    },
    /// To a consumer: the acknowledgement came too late.
    TooLate {
        /// The message's id.
        id: Id,
    },
    /// A consumer rejects a message that it could not process or has no room for.
    Nack {
        /// The message's id.
        id: Id,
        /// The delivery.
        delivery: u32,
    },
    /// A consumer asks to extend a message's visibility timeout.
    Extend {
        /// The message's id.
        id: Id,
        /// The delivery.
        delivery: u32,
    },
    /// To a consumer: the visibility timeout has restarted.
    Extended {
        /// The message's id.
        id: Id,
    },
    /// Between brokers: messages to be stored, or their new states.
    Copy {
        /// The sender's current ring.
        ring: Ring,
        /// The batch's sequence number for this receiver. The reply repeats it.
        number: u32,
        /// The messages.
        replicas: Rc<[Replica]>,
    },
    /// Between brokers: the copies are on disk.
    Copied {
        /// The epoch of the ring under which the copies were sent.
        epoch: u32,
        /// The `number` of the `Copy` packet that this packet answers.
        number: u32,
        /// The messages, and the state of each.
        held: Rc<[(Id, State)]>,
    },
    /// Between brokers: the sender has handed over all messages that belong to the receiver under
    /// this ring.
    Given {
        /// The ring.
        ring: Ring,
    },
    /// Between brokers: the sender still waits for the receiver's `Given`, and asks for it.
    Missing {
        /// The epoch.
        epoch: u32,
    },
    /// To the keeper: the broker is alive.
    Heartbeat {
        /// The epoch of the broker's ring, or 0 if it may have lost messages.
        epoch: u32,
        /// The broker's incarnation number.
        life: u32,
        /// The number of messages in the broker's queue.
        load: u32,
        /// Whether the broker is back from a restart or a long pause, and asks for the newest ring.
        asks: bool,
    },
    /// To a broker or producer: the newest ring that the sender knows, and the brokers' loads.
    Ring {
        /// The ring.
        ring: Ring,
        /// The incarnation number in the last heartbeat that the keeper got from the receiving
        /// broker. The broker uses it to recognise a ring that was sent before its restart. It is 0
        /// unless the packet goes from the keeper to a broker.
        life: u32,
        /// The queue length of each broker.
        loads: Rc<[u32]>,
    },
    /// To the ledger, a database outside the queue: record the effect of processing this message.
    Book {
        /// The message's id.
        id: Id,
        /// The message's content. The digest has only its id.
        content: Rc<Content>,
    },
    /// To a consumer: the ledger has recorded the effect.
    Booked {
        /// The message's id.
        id: Id,
    },
}

impl Packet {
    /// Returns the packet's name in results. The name is frozen, even if the variant is renamed.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Put { .. } => "put",
            Self::Stored { .. } => "stored",
            Self::Moved { .. } => "moved",
            Self::Subscribe { .. } => "want",
            Self::Unsubscribe { .. } => "leave",
            Self::Deliver { .. } => "deliver",
            Self::Ack { .. } => "ack",
            Self::Acked { .. } => "acked",
            Self::TooLate { .. } => "too late",
            Self::Nack { .. } => "refuse",
            Self::Extend { .. } => "extend",
            Self::Extended { .. } => "extended",
            Self::Copy { .. } => "copy",
            Self::Copied { .. } => "copied",
            Self::Given { .. } => "given",
            Self::Missing { .. } => "missing",
            Self::Heartbeat { .. } => "beat",
            Self::Ring { .. } => "ring",
            Self::Book { .. } => "book",
            Self::Booked { .. } => "booked",
        }
    }

    /// Returns the message that the packet is about, if there is exactly one.
    #[must_use]
    pub fn about(&self) -> Option<Id> {
        match self {
            Self::Put { content, .. } => Some(Id::new(content.producer, content.number, 0)),
            Self::Deliver { id, .. }
            | Self::Ack { id, .. }
            | Self::Acked { id }
            | Self::TooLate { id }
            | Self::Nack { id, .. }
            | Self::Extend { id, .. }
            | Self::Extended { id }
            | Self::Book { id, .. }
            | Self::Booked { id } => Some(*id),
            Self::Copy { replicas, .. } => match &**replicas {
                [replica] => Some(replica.id),
                _ => None,
            },
            Self::Copied { held, .. } => match **held {
                [(id, _)] => Some(id),
                _ => None,
            },
            _ => None,
        }
    }
}

impl Encode for Packet {
    fn encode(&self, digest: &mut Digest) {
        let mut receipt = |kind: u64, id: &Id, more: u64| {
            digest.word(kind | more << 8);
            id.encode(digest);
        };
        match self {
            Self::Put { content, attempt, passing } => {
                let Passing { shift, copy, load } = *passing;
                digest.word(1 | u64::from(shift) << 8 | u64::from(copy) << 16);
                digest.word(u64::from(attempt.number) << 32 | u64::from(load));
                digest.word(u64::from(attempt.epoch));
                content.encode(digest);
            }
            Self::Stored { number } => digest.word(2 | u64::from(*number) << 8),
            Self::Moved { number, ring } => {
                digest.word(3 | u64::from(*number) << 8);
                ring.encode(digest);
            }
            Self::Subscribe { credit, life, has } => {
                digest.word(4 | u64::from(*credit) << 8);
                digest.word(u64::from(*life) | (has.len() as u64) << 32);
                for (id, delivery) in has.iter() {
                    id.encode(digest);
                    digest.word(u64::from(*delivery));
                }
            }
            Self::Unsubscribe { life } => digest.word(5 | u64::from(*life) << 8),
            Self::Deliver { id, content, delivery, visible_us, life } => {
                receipt(6, id, u64::from(*delivery));
                digest.word(u64::from(*life));
                content.encode(digest);
                digest.word(*visible_us);
            }
            Self::Ack { id, delivery, key: _, by } => {
                receipt(7, id, u64::from(*delivery) | u64::from(by.0) << 32);
            }
            Self::Acked { id } => receipt(8, id, 0),
            Self::TooLate { id } => receipt(9, id, 0),
            Self::Nack { id, delivery } => receipt(10, id, u64::from(*delivery)),
            Self::Extend { id, delivery } => receipt(11, id, u64::from(*delivery)),
            Self::Extended { id } => receipt(12, id, 0),
            // The digest omits `number`, because it follows from the batches sent before.
            Self::Copy { ring, number: _, replicas } => {
                digest.word(13 | (replicas.len() as u64) << 8);
                ring.encode(digest);
                replicas.iter().for_each(|replica| replica.encode(digest));
            }
            Self::Copied { epoch, number: _, held } => {
                digest.word(u64::from(*epoch));
                digest.word(14 | (held.len() as u64) << 8);
                for (id, state) in held.iter() {
                    id.encode(digest);
                    digest.word(*state as u64);
                }
            }
            Self::Given { ring } => {
                digest.word(15);
                ring.encode(digest);
            }
            Self::Missing { epoch } => digest.word(16 | u64::from(*epoch) << 8),
            Self::Heartbeat { epoch, life, load, asks } => {
                digest.word(17 | u64::from(*epoch) << 8 | u64::from(*asks) << 40);
                digest.word(u64::from(*life) << 32 | u64::from(*load));
            }
            Self::Ring { ring, life, loads } => {
                digest.word(18 | (loads.len() as u64) << 8 | u64::from(*life) << 32);
                ring.encode(digest);
                loads.iter().for_each(|load| digest.word(u64::from(*load)));
            }
            Self::Book { id, .. } => receipt(19, id, 0),
            Self::Booked { id } => receipt(20, id, 0),
        }
    }
}

/// An operation that a user or script requests of a node. Links to saved runs store it: **never
/// reorder the variants, and add new ones last.**
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Request {
    /// A producer puts this message the given number of times.
    Put(Draft, u16),
    /// A consumer leaves and gives back its messages.
    Leave,
    /// A consumer that has left rejoins.
    Join,
    /// The keeper adds this broker to the ring.
    Add(NodeId),
    /// The keeper removes this broker from the ring.
    Remove(NodeId),
    /// A manual consumer asks this broker for one message.
    Take(NodeId),
    /// A manual consumer finishes its message and acknowledges it.
    Ack,
}

impl Request {
    /// Says in English what a node needs to take the operation.
    #[must_use]
    pub const fn requirement(&self) -> &'static str {
        match self {
            Self::Put(..) => "only a producer puts, and it holds at most 10,000 messages back",
            Self::Leave => "only a consumer that has not left can leave",
            Self::Join => "only a consumer that has left can join",
            Self::Add(_) => "only the keeper adds a broker, and only one that is spare or removed",
            Self::Remove(_) => {
                "only the keeper removes a broker, and none that is spare or removed"
            }
            Self::Take(_) => {
                "take needs the setting manual_consumers, and a consumer that has not left and \
                 holds no message: a manual consumer holds at most one"
            }
            Self::Ack => "ack needs the setting manual_consumers, and a consumer with a message",
        }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Put(draft, 1) => write!(formatter, "put {}", draft.body),
            Self::Put(draft, times) => write!(formatter, "put {} ×{times}", draft.body),
            Self::Leave => formatter.write_str("leave"),
            Self::Join => formatter.write_str("join"),
            Self::Add(node) => write!(formatter, "add n{}", node.0 + 1),
            Self::Remove(node) => write!(formatter, "remove n{}", node.0 + 1),
            Self::Take(node) => write!(formatter, "take n{}", node.0 + 1),
            Self::Ack => formatter.write_str("ack"),
        }
    }
}

impl Encode for Request {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Put(draft, times) => {
                digest.word(1 | u64::from(*times) << 8);
                draft.encode(digest);
            }
            Self::Leave => digest.word(2),
            Self::Join => digest.word(3),
            Self::Add(node) => digest.word(4 | u64::from(node.0) << 8),
            Self::Remove(node) => digest.word(5 | u64::from(node.0) << 8),
            Self::Take(node) => digest.word(6 | u64::from(node.0) << 8),
            Self::Ack => digest.word(7),
        }
    }
}
