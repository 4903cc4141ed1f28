//! The named fields of this lab's trace events and messages.

use lockstep_framework::format::text::duration;
use lockstep_framework::lab::Names;
use lockstep_framework::lab::about::Field;

use crate::protocol::claim::Rumour;
use crate::protocol::message::{Packet, SwimMessage};
use crate::protocol::note::{Evidence, TraceEvent};

/// Returns the fields of the evidence for a conclusion.
fn evidence_fields(evidence: Evidence, names: Names) -> Vec<Field> {
    match evidence {
        Evidence::Silence { silent_us, allowed_us } => {
            vec![("silent", duration(silent_us)), ("allowed", duration(allowed_us))]
        }
        Evidence::Heartbeat { number, silent_us } => {
            vec![("heartbeat", number.to_string()), ("silent", duration(silent_us))]
        }
        Evidence::Traffic(silent_us) => {
            vec![("evidence", "message".to_owned()), ("silent", duration(silent_us))]
        }
        Evidence::Connection => vec![("evidence", "connection".to_owned())],
        Evidence::NoObjection(waited_us) => vec![("no_objection_for", duration(waited_us))],
        Evidence::Told(by) => vec![("told_by", names.name(by).to_string())],
        Evidence::OwnWord(incarnation) => vec![("own_word", incarnation.to_string())],
    }
}

/// Returns the fields of a trace event, without its name.
#[must_use]
pub fn note_fields(note: &TraceEvent, names: Names) -> Vec<Field> {
    let about = note.about().map(|node| ("about", names.name(node).to_string()));
    let by = note.detector().map(|detector| ("by", detector.name().to_owned()));
    let more = match *note {
        TraceEvent::Failed(.., evidence)
        | TraceEvent::Recovered(.., evidence)
        | TraceEvent::Cleared(.., evidence) => evidence_fields(evidence, names),
        TraceEvent::Suspected(_, _, accuser) => vec![("accuser", names.name(accuser).to_string())],
        TraceEvent::Objected(_, incarnation) => vec![("incarnation", incarnation.to_string())],
        TraceEvent::ScoreChanged(score) => vec![("score", score.to_string())],
        TraceEvent::Forgotten(..)
        | TraceEvent::HelpersAsked(..)
        | TraceEvent::WorkStopped
        | TraceEvent::WorkResumed => Vec::new(),
    };
    about.into_iter().chain(by).chain(more).collect()
}

/// Formats a rumour as node, opinion and incarnation: `n3 suspect 4`.
fn rumour_text(rumour: &Rumour, names: Names) -> String {
    let name = names.name(rumour.about);
    format!("{name} {} {}", rumour.claim.opinion.name(), rumour.claim.incarnation)
}

/// Returns the fields of a message.
#[must_use]
pub fn packet_fields(packet: &Packet, names: Names) -> Vec<Field> {
    match packet {
        Packet::Heartbeat { life, number, .. } => {
            vec![("number", number.to_string()), ("life", life.to_string())]
        }
        Packet::Job(number) | Packet::Done(number) => vec![("number", number.to_string())],
        Packet::Member { group, incarnation, rumours, speech } => {
            let about = match speech {
                SwimMessage::PingRequest(_, node) => Some(("about", names.name(*node).to_string())),
                _ => None,
            };
            let said: Vec<String> = rumours.iter().map(|one| rumour_text(one, names)).collect();
            let said = (!said.is_empty()).then(|| ("rumours", said.join(", ")));
            let group = ("group", group.detector().name().to_owned());
            let incarnation = ("incarnation", incarnation.to_string());
            [group, incarnation].into_iter().chain(about).chain(said).collect()
        }
    }
}
