//! The view of a packet in transit.

use lockstep_framework::lab::Names;
use lockstep_framework::lab::about::About;
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_kernel::transaction::Transaction;
use serde::Serialize;

use super::fields::id_name;
use crate::protocol::message::Packet;

/// Returns the kind as which a packet is shown.
pub(crate) const fn packet_kind(packet: &Packet) -> MessageKind {
    match packet {
        Packet::Put { .. } | Packet::Book { .. } => MessageKind::Request,
        Packet::Stored { .. }
        | Packet::Acked { .. }
        | Packet::TooLate { .. }
        | Packet::Extended { .. }
        | Packet::Booked { .. } => MessageKind::Answer,
        Packet::Moved { .. } => MessageKind::Redirect,
        Packet::Subscribe { .. } | Packet::Unsubscribe { .. } => MessageKind::Want,
        Packet::Deliver { .. } => MessageKind::Delivery,
        Packet::Ack { .. } | Packet::Nack { .. } | Packet::Extend { .. } => MessageKind::Receipt,
        Packet::Copy { .. } => MessageKind::Copy,
        Packet::Copied { .. } => MessageKind::Copied,
        Packet::Given { .. } | Packet::Missing { .. } | Packet::Ring { .. } => MessageKind::Ring,
        Packet::Heartbeat { .. } => MessageKind::Heartbeat,
    }
}

/// The view of a packet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PacketView {
    /// The packet's name.
    pub says: &'static str,
    /// The message of the queue, if it is about one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The number of messages in the packet, if it is a batch.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub carries: Option<u64>,
    /// The delivery's number, from 1, if the packet delivers a message.
    #[serde(skip)]
    pub delivery: Option<u32>,
}

/// Returns the view of `packet`.
pub(crate) fn packet_view(packet: &Packet, names: Names) -> PacketView {
    PacketView {
        says: packet.name(),
        message: packet.about().map(|id| id_name(id, names)),
        carries: match packet {
            Packet::Copy { replicas, .. } => Some(replicas.len() as u64),
            Packet::Copied { held, .. } => Some(held.len() as u64),
            _ => None,
        },
        delivery: if let Packet::Deliver { delivery, .. } = packet {
            Some(*delivery)
        } else {
            None
        },
    }
}

/// Returns the transaction of `packet`. All packets about one message of the queue share one.
pub(crate) fn about(packet: &Packet) -> Option<About> {
    let id = packet.about()?;
    let transaction = Transaction { requester: id.producer(), number: id.number() };
    Some(About { transaction, line: 0, says: packet.name() })
}
