//! What parties say to each other past the servers, and what they say of themselves.
//!
//! Sums, as commands and answers are. A note of a part is a note of the whole; the rest of the
//! laboratory asks for the part that it understands.

use serde::Serialize;

use super::Lab;
use crate::lab::declared::{Fields, Packet, TraceEvent};
use crate::lab::view::kind::MessageKind;
use crate::labs::brokers::messages as of_brokers;
use crate::labs::brokers::protocol as broker;
use crate::labs::cache::messages::{CoherenceView, packet_kind};
use crate::labs::cache::protocol as cache;
use crate::labs::cache::seated::Seated;
use crate::labs::detectors::messages as of_detectors;
use crate::labs::detectors::protocol as detector;
use crate::labs::generals::message_kind;
use crate::labs::generals::protocol as generals;
use crate::labs::locks::fields::payload_kind;
use crate::labs::locks::protocol as lock;
use crate::labs::system::protocol as shop;
use crate::raft::state_machine::OwnNote;
use crate::sim::digest::{Digest, Encode};

/// A message that is for no server, or from a server to a party.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Payload {
    /// Of the lock manager.
    Lock(lock::payload::Payload),
    /// Of the cache.
    Cache(cache::node::Packet),
    /// Of the two generals.
    Generals(generals::Message),
    /// Of the queue.
    Broker(broker::message::Packet),
    /// Of nodes with failure detectors.
    Detector(detector::message::Packet),
    /// Of the cache, from or to a home that shares its node with a cache.
    Seated(Box<Seated>),
    /// The leader's machine tells the store whom it takes for failed.
    Shop(shop::report::Report),
    /// A message of a declared lab.
    Declared(Packet),
}

impl Payload {
    /// The lab that it belongs to.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self {
            Self::Lock(_) => Lab::Locks,
            Self::Cache(_) | Self::Seated(_) => Lab::Cache,
            Self::Declared(packet) => packet.lab,
            Self::Generals(_) => Lab::Generals,
            Self::Broker(_) => Lab::Brokers,
            Self::Detector(_) => Lab::Detectors,
            Self::Shop(_) => Lab::System,
        }
    }

    /// Which kind of message it is.
    #[must_use]
    pub fn kind(&self) -> MessageKind {
        match self {
            Self::Lock(payload) => payload_kind(payload),
            Self::Cache(packet) => packet_kind(packet),
            Self::Generals(message) => message_kind(*message),
            Self::Broker(packet) => of_brokers::packet_kind(packet),
            Self::Detector(packet) => of_detectors::packet_kind(packet),
            Self::Seated(seated) => packet_kind(&seated.packet),
            Self::Shop(_) => MessageKind::Request,
            Self::Declared(packet) => packet.kind().look.kind(),
        }
    }

    /// Whether it travels beside the others, where messages travel on streams.
    #[must_use]
    pub const fn is_apart(&self) -> bool {
        match self {
            Self::Detector(packet) => packet.is_apart(),
            Self::Declared(packet) => packet.is_apart,
            _ => false,
        }
    }
}

impl Encode for Payload {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Lock(payload) => payload.encode(digest),
            Self::Cache(packet) => packet.encode(digest),
            Self::Generals(message) => message.encode(digest),
            Self::Broker(packet) => packet.encode(digest),
            Self::Detector(packet) => packet.encode(digest),
            Self::Seated(seated) => seated.encode(digest),
            Self::Shop(report) => report.encode(digest),
            Self::Declared(packet) => packet.encode(digest),
        }
    }
}

/// What a message is about, as there is to see in one lab alone. Results call it by the variant's
/// name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OwnMessageView {
    /// A message of the cache.
    Coherence(CoherenceView),
    /// The number of a message of the two generals.
    Number(u8),
    /// A message of the queue lab.
    Packet(of_brokers::PacketView),
    /// A message between nodes with failure detectors.
    Speech(of_detectors::SpeechView),
    /// The contents of a message of a declared lab.
    Fields(Fields),
}

/// What a machine or a party says of itself.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Own {
    /// The lock manager.
    Lock(lock::note::Note),
    /// The cache.
    Cache(cache::note::Note),
    /// The two generals.
    Generals(generals::Note),
    /// The queue.
    Broker(broker::note::Note),
    /// A node with failure detectors.
    Detector(detector::note::Note),
    /// The shop.
    Shop(shop::note::Note),
    /// A node of a declared lab.
    Declared(Box<TraceEvent>),
}

impl Own {
    /// The lab that it belongs to.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self {
            Self::Lock(_) => Lab::Locks,
            Self::Cache(_) => Lab::Cache,
            Self::Declared(event) => event.lab,
            Self::Generals(_) => Lab::Generals,
            Self::Broker(_) => Lab::Brokers,
            Self::Detector(_) => Lab::Detectors,
            Self::Shop(_) => Lab::System,
        }
    }
}

impl OwnNote for Own {
    fn name(&self) -> &'static str {
        match self {
            Self::Lock(note) => note.name(),
            Self::Cache(note) => note.name(),
            Self::Generals(note) => note.name(),
            Self::Broker(note) => note.name(),
            Self::Detector(note) => note.name(),
            Self::Shop(note) => note.name(),
            Self::Declared(event) => event.name,
        }
    }
}

impl From<lock::note::Note> for Own {
    fn from(note: lock::note::Note) -> Self {
        Self::Lock(note)
    }
}

impl From<cache::note::Note> for Own {
    fn from(note: cache::note::Note) -> Self {
        Self::Cache(note)
    }
}
