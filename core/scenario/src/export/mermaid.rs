//! A stretch of a run as a sequence diagram, in Mermaid's language.
//!
//! Messages are drawn where they arrive, with the time at which they left, so that everything
//! stands in the order in which it took effect; a lost one ends in a cross. Notes, timeouts and
//! choices stand over their node. Heartbeats and what is answered to them are left out: they would
//! drown the rest.
//!
//! Mermaid refuses a text of more than fifty thousand characters, so the diagram ends before that
//! and says so. Nothing that a run can hold (a client may write any text) can end a line or begin a
//! statement: what means something to Mermaid is written by its number.

use std::collections::BTreeSet;

use lockstep_framework::lab::view::{MessageKind, message_fields, message_kind, message_kind_name};
use lockstep_framework::lab::{Event, EventKind, Names};
use lockstep_kernel::network::MessageId;

use super::golden::said;
use crate::event_json;
use crate::text::duration;

/// The longest diagram, in bytes: below Mermaid's own limit, which counts characters.
pub const LONGEST: usize = 48_000;

/// What stands at the end of a diagram that was too long.
pub(crate) const CUT_SHORT: &str =
    "  %% The run goes on: Mermaid takes no more than 50,000 characters.\n";

/// What a diagram begins with: who takes part, from left to right.
pub(super) fn head(names: Names, intent: &str) -> String {
    let participants = names.nodes().map(|(_, name)| format!("  participant {name}\n"));
    let comment = super::comment("%%", intent);
    format!("sequenceDiagram\n{comment}{}", participants.collect::<String>())
}

/// A diagram that is being written.
#[derive(Clone, Debug)]
pub(super) struct Diagram {
    length: usize,
    full: bool,
    /// The step in which a heartbeat arrived, while its events are told.
    heartbeat_step: u64,
    /// Answers to heartbeats that are on their way.
    folded: BTreeSet<MessageId>,
}

impl Diagram {
    /// A diagram of which so many bytes are written.
    pub(super) const fn of_length(length: usize) -> Self {
        Self { length, full: false, heartbeat_step: 0, folded: BTreeSet::new() }
    }

    /// Whether it takes no more.
    pub(super) const fn is_full(&self) -> bool {
        self.full
    }

    /// Writes an event down, if it is one that is drawn.
    pub(super) fn write(&mut self, event: &Event, names: Names, text: &mut String) {
        let Some(line) = self.line(event, names) else { return };
        if self.full {
            return;
        }
        self.full = self.length + line.len() + CUT_SHORT.len() > LONGEST;
        let line = if self.full { CUT_SHORT } else { &line };
        self.length += line.len();
        text.push_str(line);
    }

    fn line(&mut self, event: &Event, names: Names) -> Option<String> {
        let time = duration(event.time_us);
        match &event.what {
            EventKind::Sent { id, message, .. } => {
                let answers = event.id.step() == self.heartbeat_step;
                if answers && message_kind(message) == MessageKind::Accepted {
                    self.folded.insert(*id);
                }
                None
            }
            EventKind::Delivered { id, sent_us, message }
            | EventKind::Lost { id, sent_us, message, .. } => {
                let kind = message_kind(message);
                let lost = match &event.what {
                    EventKind::Lost { reason, .. } => Some(reason.name()),
                    _ => None,
                };
                if kind == MessageKind::Heartbeat && lost.is_none() {
                    self.heartbeat_step = event.id.step();
                }
                if self.folded.remove(id) || kind == MessageKind::Heartbeat {
                    return None;
                }
                let (from, to) = (names.name(id.from), names.name(id.to));
                let fields = message_fields(message, names).into_iter();
                let fields: String =
                    fields.map(|(name, value)| format!(" {name}={value}")).collect();
                let kind = message_kind_name(message);
                let sent = duration(*sent_us);
                let (arrow, ending) = match lost {
                    Some(reason) => ("-x", format!(", lost: {reason}")),
                    None => ("->>", String::new()),
                };
                let said = escape(&format!("{kind}{fields} ({sent} to {time}{ending})"));
                Some(format!("  {from}{arrow}{to}: {said}\n"))
            }
            _ => {
                let said = match event.what {
                    // A golden script's word for it, "chosen", means something else in Paxos.
                    EventKind::Chosen(_) => {
                        format!("intervention: {}", event_json(event, names)["choice"])
                    }
                    _ => said(event, names)?,
                };
                let node = names.name(event.node);
                Some(format!("  Note over {node}: {}\n", escape(&format!("{time} {said}"))))
            }
        }
    }
}

/// A text that means nothing to Mermaid.
pub(crate) fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        match character {
            '#' | ';' | '<' | '>' | '&' | '%' | '\\' | '`' | '$' => {
                escaped += &format!("#{};", u32::from(character));
            }
            _ if character.is_control() || character.is_whitespace() => escaped.push(' '),
            _ => escaped.push(character),
        }
    }
    escaped
}
