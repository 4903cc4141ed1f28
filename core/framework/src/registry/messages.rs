//! The lab-specific messages and trace events of all labs.
//!
//! Like commands and answers, they are enums with a variant per lab. Each lab wraps its own values,
//! and other code matches the variants that it understands.

use lockstep_kernel::digest::{Digest, Encode};
use serde::Serialize;

use super::Lab;
use crate::lab::declared::{DeclaredEvent, Fields, Packet};
use crate::lab::view::kind::MessageKind;
use crate::labs::cache::messages::{CoherenceView, packet_kind};
use crate::labs::cache::protocol as cache;
use crate::labs::cache::seated::Seated;
use crate::labs::detectors::{messages as of_detectors, protocol as detector};
use crate::labs::generals::{message_kind, protocol as generals};
use crate::labs::locks::fields::payload_kind;
use crate::labs::locks::protocol as lock;
use crate::labs::queue::{messages as of_brokers, protocol as broker};
use crate::labs::system::protocol as shop;
use crate::raft::state_machine::NamedEvent;

/// A lab-specific message to an actor (non-server node), from another actor or from a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Payload {
    /// A message of the lock manager.
    Lock(lock::payload::Payload),
    /// A message of the cache.
    Cache(cache::node::Packet),
    /// A message of the two generals.
    Generals(generals::Message),
    /// A message of the queue.
    Queue(broker::message::Packet),
    /// A message between nodes with failure detectors.
    Detector(detector::message::Packet),
    /// A cache message from or to a home that is co-located with a cache.
    Seated(Box<Seated>),
    /// A report from the leader's node to the store, naming the nodes that it considers failed.
    Shop(shop::report::Report),
    /// A message of a declared lab.
    Declared(Packet),
}

impl Payload {
    /// Returns the lab that the message belongs to.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self {
            Self::Lock(_) => Lab::Locks,
            Self::Cache(_) | Self::Seated(_) => Lab::Cache,
            Self::Declared(packet) => packet.lab,
            Self::Generals(_) => Lab::Generals,
            Self::Queue(_) => Lab::Queue,
            Self::Detector(_) => Lab::Detectors,
            Self::Shop(_) => Lab::System,
        }
    }

    /// Returns the kind of the message.
    #[must_use]
    pub fn kind(&self) -> MessageKind {
        match self {
            Self::Lock(payload) => payload_kind(payload),
            Self::Cache(packet) => packet_kind(packet),
            Self::Generals(message) => message_kind(*message),
            Self::Queue(packet) => of_brokers::packet_kind(packet),
            Self::Detector(packet) => of_detectors::packet_kind(packet),
            Self::Seated(seated) => packet_kind(&seated.packet),
            Self::Shop(_) => MessageKind::Request,
            Self::Declared(packet) => packet.kind().look.kind(),
        }
    }

    /// Tells whether the message bypasses the others on the stream transport.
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
            Self::Queue(packet) => packet.encode(digest),
            Self::Detector(packet) => packet.encode(digest),
            Self::Seated(seated) => seated.encode(digest),
            Self::Shop(report) => report.encode(digest),
            Self::Declared(packet) => packet.encode(digest),
        }
    }
}

/// The lab-specific part of a message's view. Its key in results is the variant's name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AnyMessageView {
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

/// A lab-specific trace event, emitted by a state machine or an actor.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum AnyTraceEvent {
    /// The lock manager.
    Lock(lock::note::TraceEvent),
    /// The cache.
    Cache(cache::note::TraceEvent),
    /// The two generals.
    Generals(generals::TraceEvent),
    /// The queue.
    Queue(broker::note::TraceEvent),
    /// A node with failure detectors.
    Detector(detector::note::TraceEvent),
    /// The shop.
    Shop(shop::note::TraceEvent),
    /// A node of a declared lab.
    Declared(Box<DeclaredEvent>),
}

impl AnyTraceEvent {
    /// Returns the lab that the trace event belongs to.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self {
            Self::Lock(_) => Lab::Locks,
            Self::Cache(_) => Lab::Cache,
            Self::Declared(event) => event.lab,
            Self::Generals(_) => Lab::Generals,
            Self::Queue(_) => Lab::Queue,
            Self::Detector(_) => Lab::Detectors,
            Self::Shop(_) => Lab::System,
        }
    }
}

impl NamedEvent for AnyTraceEvent {
    fn name(&self) -> &'static str {
        match self {
            Self::Lock(note) => note.name(),
            Self::Cache(note) => note.name(),
            Self::Generals(note) => note.name(),
            Self::Queue(note) => note.name(),
            Self::Detector(note) => note.name(),
            Self::Shop(note) => note.name(),
            Self::Declared(event) => event.name,
        }
    }
}

impl From<lock::note::TraceEvent> for AnyTraceEvent {
    fn from(note: lock::note::TraceEvent) -> Self {
        Self::Lock(note)
    }
}

impl From<cache::note::TraceEvent> for AnyTraceEvent {
    fn from(note: cache::note::TraceEvent) -> Self {
        Self::Cache(note)
    }
}
