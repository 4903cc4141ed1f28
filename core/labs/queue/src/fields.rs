//! The displayed fields of the queue lab's trace events and packets.

use lockstep_framework::lab::Names;
use lockstep_framework::lab::about::Field;
use lockstep_kernel::node_set::NodeSet;

use crate::protocol::message::Packet;
use crate::protocol::note::TraceEvent;
use crate::protocol::record::Id;
use crate::protocol::ring::Ring;

/// Returns a message's name: `p1-3`, or `p1-3.1` if a retry was mistaken for a new put.
#[must_use]
pub fn id_name(id: Id, names: Names) -> String {
    let (producer, number, copy) = (id.producer(), id.number(), id.copy());
    let name = format!("{}-{number}", names.name(producer));
    if copy > 0 { format!("{name}.{copy}") } else { name }
}

/// Reads the name of a message, as [`id_name`] writes it.
pub(super) fn named_id(name: &str, names: Names) -> Option<Id> {
    let (producer, rest) = name.split_once('-')?;
    let (number, copy) = rest.split_once('.').unwrap_or((rest, "0"));
    let id = Id::new(names.id(producer.parse().ok()?)?, number.parse().ok()?, copy.parse().ok()?);
    (id_name(id, names) == name).then_some(id)
}

fn list(nodes: NodeSet, names: Names) -> String {
    let names: Vec<String> = nodes.iter().map(|node| names.name(node).to_string()).collect();
    names.join(" ")
}

fn ring_fields(ring: &Ring, names: Names) -> Vec<Field> {
    vec![("epoch", ring.epoch.to_string()), ("members", list(ring.members, names))]
}

/// Returns the fields of a trace event, besides its name.
#[must_use]
pub fn note_fields(note: &TraceEvent, names: Names) -> Vec<Field> {
    let message = note.id().map(|id| ("message", id_name(id, names)));
    let more = match note {
        TraceEvent::PassedOn(_, to) => vec![("to", names.name(*to).to_string())],
        TraceEvent::Delivered(_, to, delivery) => {
            vec![("to", names.name(*to).to_string()), ("delivery", delivery.to_string())]
        }
        TraceEvent::RingChanged(ring) => ring_fields(ring, names),
        TraceEvent::Missed(node) | TraceEvent::Joined(node) | TraceEvent::Removed(node) => {
            vec![("broker", names.name(*node).to_string())]
        }
        _ => Vec::new(),
    };
    message.into_iter().chain(more).collect()
}

/// Returns the fields of a packet.
#[must_use]
pub fn packet_fields(packet: &Packet, names: Names) -> Vec<Field> {
    let message = packet.about().map(|id| ("message", id_name(id, names)));
    let text = |name, value: &dyn std::fmt::Display| (name, value.to_string());
    let more = match packet {
        Packet::Put { content, attempt, passing } => {
            let draft = &content.draft;
            let group = draft.group.iter().map(|group| text("group", group));
            let passed = (passing.shift > 0).then(|| text("passed_on", &passing.shift));
            let fields = [text("body", &draft.body), text("attempt", &attempt.number)];
            fields.into_iter().chain(group).chain(passed).collect()
        }
        Packet::Stored { number } => vec![text("number", number)],
        Packet::Moved { ring, .. } | Packet::Given { ring } | Packet::Ring { ring, .. } => {
            ring_fields(ring, names)
        }
        Packet::Subscribe { credit, life, .. } => vec![text("credit", credit), text("life", life)],
        Packet::Deliver { content, delivery, visible_us, .. } => vec![
            text("body", &content.draft.body),
            text("delivery", delivery),
            text("visible_us", visible_us),
        ],
        Packet::Ack { delivery, .. }
        | Packet::Nack { delivery, .. }
        | Packet::Extend { delivery, .. } => vec![text("delivery", delivery)],
        Packet::Copy { ring, replicas, .. } => {
            vec![text("epoch", &ring.epoch), text("messages", &replicas.len())]
        }
        Packet::Copied { epoch, held, .. } => {
            vec![text("epoch", epoch), text("messages", &held.len())]
        }
        Packet::Missing { epoch } => vec![text("epoch", epoch)],
        Packet::Heartbeat { epoch, load, .. } => vec![text("epoch", epoch), text("load", load)],
        Packet::Unsubscribe { .. }
        | Packet::Acked { .. }
        | Packet::TooLate { .. }
        | Packet::Extended { .. }
        | Packet::Book { .. }
        | Packet::Booked { .. } => Vec::new(),
    };
    message.into_iter().chain(more).collect()
}
