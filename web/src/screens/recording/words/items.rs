//! The descriptions of a recording's events, messages, operations and states.

use lockstep_core::recording::{
    Event, EventKind, Excerpt, Fate, Message, Operation, Outcome, Period, Trouble,
};

use crate::screens::recording::Item;
use crate::shared::words::{Language, say, tr};

/// The description of an item.
#[derive(Default)]
pub(in crate::screens::recording) struct Row {
    pub period: Period,
    /// The node or the client.
    pub who: String,
    /// Lockstep's description of the item.
    pub what: String,
    /// The original text from the file.
    pub text: String,
    /// The file name and line number.
    pub place: String,
}

impl Language {
    pub(in crate::screens::recording) fn row(self, excerpt: &Excerpt, item: Item) -> Row {
        let summary = &excerpt.summary;
        match item {
            Item::Event(index) => self.event_row(excerpt, &excerpt.events[index]),
            Item::Message(index) => {
                let message = &excerpt.messages[index];
                let event = [message.sent, message.ended]
                    .into_iter()
                    .find_map(|it| excerpt.event(it?.event));
                let [from, to] =
                    [message.from, message.to].map(|it| it.map_or("?", |it| summary.name(it)));
                let (kind, outcome) = (&message.kind, self.fate(message));
                Row {
                    period: message.period(),
                    who: format!("{from} → {to}"),
                    what: say!(self, "{kind}: {outcome}"),
                    ..event.map(|event| self.event_row(excerpt, event)).unwrap_or_default()
                }
            }
            Item::Operation(index) => {
                let operation = &excerpt.operations[index];
                let (who, what) =
                    (operation.client.to_string(), self.recorded_operation(operation));
                Row {
                    period: operation.period,
                    who,
                    what,
                    text: operation.text.to_string(),
                    ..Row::default()
                }
            }
            Item::Fault(index) => {
                let fault = &excerpt.faults[index];
                let (period, what) =
                    (Period::new(fault.time_us, fault.time_us), say!(self, "injected fault"));
                Row { period, what, text: fault.text.to_string(), ..Row::default() }
            }
            Item::Span(lane, index) => {
                let span = &summary.lanes[lane].spans[index];
                let state = self.state_in_term(&span.state, span.term);
                let what = match span.is_presumed {
                    true if span.is_inferred => say!(
                        self,
                        "{state}, inferred: no line states it, but a later one loses the leader",
                    ),
                    true => say!(
                        self,
                        "{state}, presumed: it logs nothing in this time, and no other node \
                         contradicts it",
                    ),
                    false => state,
                };
                Row {
                    period: span.period,
                    who: summary.name(lane).to_owned(),
                    what,
                    ..Row::default()
                }
            }
        }
    }

    /// Formats an operation with its result: `get x → 5`.
    pub(in crate::screens::recording) fn recorded_operation(self, operation: &Operation) -> String {
        let result = match operation.outcome {
            Outcome::Ok => operation.answer.as_deref().unwrap_or("ok"),
            Outcome::Failed => tr!(self, "failed", context = "outcome of an operation"),
            Outcome::Unknown => tr!(self, "unknown", context = "outcome in a log"),
        };
        format!("{} → {result}", operation.request)
    }

    fn fate(self, message: &Message) -> String {
        let took = self.recorded_duration(message.period().length_us());
        match message.fate {
            Fate::Arrived if message.sent.is_none() => {
                say!(self, "arrived; its sending is not logged")
            }
            Fate::Arrived => say!(self, "arrived after {took}"),
            Fate::Lost => say!(self, "lost"),
            Fate::NotLogged => say!(self, "no arrival is logged"),
            Fate::NotNeeded => say!(
                self,
                "no arrival is logged; the candidate won without it, and a winner logs no more \
                 votes",
            ),
        }
    }

    fn event_row(self, excerpt: &Excerpt, event: &Event) -> Row {
        let summary = &excerpt.summary;
        Row {
            period: Period::new(event.time_us, event.time_us),
            who: summary.name(event.node).to_owned(),
            what: self
                .recorded_event(&event.what, |node| node.map_or("?", |node| summary.name(node))),
            text: event.text.to_string(),
            place: summary.place(event.place),
        }
    }

    fn recorded_event<'a>(
        self,
        what: &EventKind,
        name: impl Fn(Option<usize>) -> &'a str,
    ) -> String {
        let peer = name(match *what {
            EventKind::Follows { leader: node, .. }
            | EventKind::Followed { leader: node }
            | EventKind::LostLeader { leader: node }
            | EventKind::HigherTerm { peer: node }
            | EventKind::Connection { peer: node, .. } => Some(node),
            EventKind::Sent { to: node, .. } | EventKind::Ended { from: node, .. } => node,
            _ => None,
        });
        match what {
            EventKind::State { name, term, is_earlier, .. } => {
                let state = self.state_in_term(name, *term);
                if *is_earlier {
                    say!(self, "is already {state} (inferred)")
                } else {
                    // Translators: this and the texts near it follow the name of a node.
                    say!(self, "becomes {state}")
                }
            }
            EventKind::Follows { is_earlier: true, .. } | EventKind::Followed { .. } => {
                say!(self, "already follows {peer} (inferred)")
            }
            EventKind::Follows { term, .. } => {
                say!(self, "follows {peer}, term {term}")
            }
            EventKind::LostLeader { .. } => {
                say!(self, "loses its leader {peer}")
            }
            EventKind::Stored(entries) => {
                let last = entries.last().map_or(0, |(index, ..)| *index);
                say!(self, "stores its log up to entry {last}")
            }
            EventKind::Sent { kind, to: None, .. } => say!(self, "sends {kind}"),
            EventKind::Sent { kind, .. } => {
                say!(self, "sends {kind} to {peer}")
            }
            EventKind::Ended { message, kind, from, is_lost } => {
                let kind = if kind.is_empty() { message } else { kind };
                match (is_lost, from) {
                    (true, _) => say!(self, "{kind} is lost"),
                    (false, None) => say!(self, "receives {kind}"),
                    (false, Some(_)) => {
                        say!(self, "receives {kind} from {peer}")
                    }
                }
            }
            EventKind::Connection { is_open: true, .. } => {
                say!(self, "connects to {peer}")
            }
            EventKind::Connection { .. } => {
                say!(self, "loses its connection to {peer}")
            }
            EventKind::Started { .. } => say!(self, "starts"),
            EventKind::Stopped => say!(self, "stops", context = "a node"),
            EventKind::Alive => say!(self, "is running"),
            EventKind::HigherTerm { .. } => say!(self, "hears of a higher term from {peer}"),
            EventKind::Trouble { kind, .. } => self.recorded_trouble(*kind).to_owned(),
            EventKind::Rewound => say!(self, "is back in a lower term"),
            EventKind::Configured(_) => say!(self, "names its settings"),
            EventKind::Noted => String::new(),
        }
    }

    fn recorded_trouble(self, kind: Trouble) -> &'static str {
        match kind {
            Trouble::QuorumLost => tr!(self, "loses its quorum"),
            Trouble::SlowDisk => tr!(self, "has a slow disk"),
            Trouble::LateHeartbeat => {
                tr!(self, "sends a heartbeat late")
            }
            Trouble::Removed => tr!(self, "is removed"),
            Trouble::Fatal => tr!(self, "has a fatal error"),
            Trouble::Killed => tr!(self, "is killed"),
        }
    }

    /// Names a node's state, with its term if that is known.
    pub(in crate::screens::recording) fn state_in_term(
        self,
        state: &str,
        term: Option<u64>,
    ) -> String {
        let state = self.role_named(state);
        match term {
            Some(term) => say!(self, "{state}, term {term}"),
            None => state.to_owned(),
        }
    }
}
