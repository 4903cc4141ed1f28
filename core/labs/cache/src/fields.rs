//! The fields of the cache's trace events and messages.

use lockstep_framework::lab::Names;
use lockstep_framework::lab::about::Field;

use crate::protocol::address::{Line, Words};
use crate::protocol::event::CellLandmark;
use crate::protocol::message::{Body, Message};
use crate::protocol::node::Packet;
use crate::protocol::note::TraceEvent;
use crate::protocol::operation::Outcome;
use crate::protocol::store::StoreMessage;

/// Formats the words of a line, up to the last nonzero one.
#[must_use]
pub fn words_text(words: Words) -> String {
    let all = words.first(crate::protocol::address::MAX_WORDS);
    let last = all.iter().rposition(|word| *word != 0).unwrap_or(0);
    all[..=last].iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
}

/// Returns the name of `outcome` in results.
#[must_use]
pub const fn outcome_name(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Pending => "pending",
        Outcome::Read(_) => "read",
        Outcome::Done => "done",
        Outcome::Swapped => "swapped",
        Outcome::Differed(_) => "differed",
        Outcome::Unknown => "unknown",
    }
}

/// Returns the fields of a trace event.
#[must_use]
pub fn note_fields(note: &TraceEvent, names: Names) -> Vec<Field> {
    let text = |name, value: &dyn std::fmt::Display| (name, value.to_string());
    match note {
        TraceEvent::Moved { line, from, event, to } => vec![
            text("line", line),
            text("from", &from.name()),
            text("on", &event.name()),
            text("to", &to.name()),
        ],
        TraceEvent::DirectoryMoved { line, from, event, to, transaction } => {
            let asked = transaction
                .map(|of| ("transaction", format!("{}#{}", names.name(of.requester), of.number)));
            let moved = [
                text("line", line),
                text("from", &from.name()),
                text("on", &event.name()),
                text("to", &to.name()),
            ];
            moved.into_iter().chain(asked).collect()
        }
        TraceEvent::Stalled { line, cell } => {
            let cell = cell.map(|cell| match cell {
                CellLandmark::Cache(state, event) => (state.name(), event.name()),
                CellLandmark::Directory(state, event) => (state.name(), event.name()),
            });
            let cell = cell.map(|(state, event)| [text("in", &state), text("on", &event)]);
            [text("line", line)].into_iter().chain(cell.into_iter().flatten()).collect()
        }
        TraceEvent::Unexpected { line }
        | TraceEvent::Replaced { line }
        | TraceEvent::WriteBackDue { line } => {
            vec![text("line", line)]
        }
        TraceEvent::Began { operation, hit } => {
            vec![text("operation", operation), text("hit", hit)]
        }
        TraceEvent::Finished { operation, outcome } => {
            let value = match outcome {
                Outcome::Read(value) | Outcome::Differed(value) => Some(text("value", value)),
                _ => None,
            };
            let done = [text("operation", operation), text("outcome", &outcome_name(*outcome))];
            done.into_iter().chain(value).collect()
        }
        TraceEvent::LeaseOver { home, lines } => {
            vec![text("home", &names.name(*home)), text("lines", lines)]
        }
        TraceEvent::GivenUp { node } => vec![text("whom", &names.name(*node))],
        TraceEvent::PossiblyLost { line, node } => {
            vec![text("line", line), text("whose", &names.name(*node))]
        }
        TraceEvent::SessionBegan { with, session } => {
            vec![text("with", &names.name(*with)), text("session", session)]
        }
        TraceEvent::HomeMoved { line, from, to } => {
            vec![text("line", line), text("from", &names.name(*from)), text("to", &names.name(*to))]
        }
    }
}

/// Returns the fields of a message to or from the store.
fn store_fields(message: &StoreMessage) -> Vec<Field> {
    let line_text = |line: Line, words| format!("{line}={}", words_text(words));
    let lines = match message {
        StoreMessage::Save { lines, .. } | StoreMessage::Saved { lines, .. } => {
            lines.iter().map(|saved| line_text(saved.line, saved.words)).collect()
        }
        StoreMessage::Return { line, words, .. } => vec![line_text(*line, *words)],
    };
    let lines = (!lines.is_empty()).then(|| ("lines", lines.join(", ")));
    [("message", message.name().to_owned())].into_iter().chain(lines).collect()
}

/// Returns the fields of a message.
#[must_use]
pub fn packet_fields(packet: &Packet, names: Names) -> Vec<Field> {
    let text = |name, value: &dyn std::fmt::Display| (name, value.to_string());
    if let Packet::Store(message) = packet {
        return store_fields(message);
    }
    let Some(message) = packet.message() else { return Vec::new() };
    match message {
        Message::Coherence { line, transaction, session, what } => {
            let mut fields = vec![
                text("message", &what.name()),
                text("line", line),
                (
                    "transaction",
                    format!("{}#{}", names.name(transaction.requester), transaction.number),
                ),
            ];
            fields.extend(what.words().map(|words| ("words", words_text(words))));
            match what {
                Body::Data { acks, .. } => fields.push(text("acks", acks)),
                Body::Snooped { shares, .. } => fields.push(text("shares", shares)),
                Body::RecoveredAck { sharer } => fields.push(text("sharer", &names.name(*sharer))),
                _ => {}
            }
            fields.extend((*session > 0).then(|| text("session", session)));
            fields
        }
        Message::Renew { session, sent_us: _ } | Message::Renewed { session, sent_us: _ } => {
            vec![text("session", session)]
        }
        Message::Assigned { shard, epoch } => {
            vec![text("message", &"Assigned"), text("shard", shard), text("epoch", epoch)]
        }
    }
}
