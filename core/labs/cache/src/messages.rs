//! Views of the cache's messages in flight.

use lockstep_framework::lab::about::About;
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_framework::lab::{MessageName, Names, NodeName};
use serde::Serialize;

use super::fields::words_text;
use crate::protocol::message::{Body, Message};
use crate::protocol::node::Packet;

/// Returns the message kind of a packet.
pub(crate) fn packet_kind(packet: &Packet) -> MessageKind {
    match packet.message() {
        None => match packet {
            Packet::Store(message) if message.is_renewal() => MessageKind::Lease,
            Packet::Store(_) => MessageKind::LinePut,
            _ => MessageKind::LinkAck,
        },
        Some(Message::Renew { .. } | Message::Renewed { .. }) => MessageKind::Lease,
        Some(Message::Assigned { .. }) => MessageKind::Recovery,
        Some(Message::Coherence { what, .. }) => match what {
            Body::Request(request) if request.is_put() => MessageKind::LinePut,
            Body::Request(_) => MessageKind::LineRequest,
            Body::ForwardGetS | Body::ForwardGetM => MessageKind::Forward,
            Body::Invalidate => MessageKind::Invalidate,
            Body::PutAck => MessageKind::PutAck,
            Body::Data { .. } | Body::ExclusiveData { .. } => MessageKind::Data,
            Body::InvalidateAck => MessageKind::InvalidateAck,
            Body::Snoop(_) => MessageKind::Snoop,
            Body::Snooped { .. } => MessageKind::Snooped,
            Body::Done { .. } | Body::RecoveredData { .. } | Body::RecoveredAck { .. } => {
                MessageKind::Recovery
            }
        },
    }
}

/// The contents of a coherence message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CoherenceView {
    /// Whether the sender is a home and whether the receiver is one. Set only where homes share
    /// their nodes with caches.
    #[serde(skip)]
    pub homes: (bool, bool),
    /// The message's name, as in the primer.
    pub says: &'static str,
    /// The line's number.
    #[serde(skip)]
    pub line: u8,
    /// The line's name.
    pub name: String,
    /// The node that began the message's transaction.
    pub requester: NodeName,
    /// The requester's number for the transaction.
    pub number: u32,
    /// The words that the message carries, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub words: Option<String>,
    /// The number of acknowledgements that the requester must wait for.
    #[serde(skip)]
    pub acks: u8,
}

/// A coherence message in flight.
#[derive(Clone, Copy, Debug)]
pub struct Travelling<'a> {
    /// The message's name.
    pub name: MessageName,
    /// The sender.
    pub from: NodeName,
    /// The receiver.
    pub to: NodeName,
    /// The send time, in microseconds.
    pub sent_us: u64,
    /// The contents.
    pub about: &'a CoherenceView,
}

/// Builds the view of a coherence message. Returns `None` for other packets.
pub(crate) fn coherence_view(packet: &Packet, names: Names) -> Option<CoherenceView> {
    match packet.message()? {
        Message::Coherence { line, transaction, what, .. } => Some(CoherenceView {
            homes: (false, false),
            says: what.name(),
            line: line.0,
            name: line.to_string(),
            requester: names.name(transaction.requester),
            number: transaction.number,
            words: what.words().map(words_text),
            acks: if let Body::Data { acks, .. } = what { *acks } else { 0 },
        }),
        Message::Renew { .. } | Message::Renewed { .. } | Message::Assigned { .. } => None,
    }
}

/// Returns the transaction, line and name of a coherence message, or `None` for other packets.
pub(crate) fn about(packet: &Packet) -> Option<About> {
    match packet.message()? {
        Message::Coherence { line, transaction, what, .. } => {
            Some(About { transaction: *transaction, line: line.0, says: what.name() })
        }
        Message::Renew { .. } | Message::Renewed { .. } | Message::Assigned { .. } => None,
    }
}
