//! What there is to see of a message of the cache on its way.

use serde::Serialize;

use super::fields::words_text;
use crate::lab::about::About;
use crate::lab::view::kind::MessageKind;
use crate::lab::{MessageName, Names, NodeName};
use crate::labs::cache::protocol::message::{Message, What};
use crate::labs::cache::protocol::node::Packet;

/// Which kind a message of the cache is.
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
            What::Request(request) if request.is_put() => MessageKind::LinePut,
            What::Request(_) => MessageKind::LineRequest,
            What::ForwardGetS | What::ForwardGetM => MessageKind::Forward,
            What::Invalidate => MessageKind::Invalidate,
            What::PutAck => MessageKind::PutAck,
            What::Data { .. } | What::ExclusiveData { .. } => MessageKind::Data,
            What::InvalidateAck => MessageKind::InvalidateAck,
            What::Snoop(_) => MessageKind::Snoop,
            What::Snooped { .. } => MessageKind::Snooped,
            What::Done { .. } | What::RecoveredData { .. } | What::RecoveredAck { .. } => {
                MessageKind::Recovery
            }
        },
    }
}

/// What a message of the cache is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CoherenceView {
    /// Where homes share their nodes with caches: whether it is from one, and whether to one.
    #[serde(skip)]
    pub homes: (bool, bool),
    /// What it says, as the primer calls it.
    pub says: &'static str,
    /// Which line it is about, by its number.
    #[serde(skip)]
    pub line: u8,
    /// The line's name.
    pub name: String,
    /// Who began the transaction that it belongs to.
    pub requester: NodeName,
    /// The requester's number for it.
    pub number: u32,
    /// The words that it carries, if it does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub words: Option<String>,
    /// How many acknowledgements it tells the requester to wait for.
    #[serde(skip)]
    pub acks: u8,
}

/// A message of the cache on its way.
#[derive(Clone, Copy, Debug)]
pub struct Travelling<'a> {
    /// Its name.
    pub name: MessageName,
    /// Who sent it.
    pub from: NodeName,
    /// Whom to.
    pub to: NodeName,
    /// When it left, in microseconds.
    pub sent_us: u64,
    /// What it is about.
    pub about: &'a CoherenceView,
}

/// What there is to see of a message.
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
            acks: if let What::Data { acks, .. } = what { *acks } else { 0 },
        }),
        Message::Renew { .. } | Message::Renewed { .. } | Message::Assigned { .. } => None,
    }
}

/// What a message is about.
pub(crate) fn about(packet: &Packet) -> Option<About> {
    match packet.message()? {
        Message::Coherence { line, transaction, what, .. } => {
            Some(About { transaction: *transaction, line: line.0, says: what.name() })
        }
        Message::Renew { .. } | Message::Renewed { .. } | Message::Assigned { .. } => None,
    }
}
