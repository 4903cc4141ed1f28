//! Writes a trace in the format of `docs/trace-format.md`. Reading the file gives the same lanes,
//! messages and verdicts. Lines that the readers left out are not in it.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::history::{Call, Model};
use super::trace::{Event, EventKind, Trace};
use crate::VERSION;

impl Trace {
    /// Iterates over the lines of the trace's file, each with its line ending. `shown_from_us` is
    /// the start of the excerpt that the file opens with.
    pub fn write(&self, shown_from_us: Option<u64>) -> impl Iterator<Item = String> {
        let header = line(&[
            ("lockstep_trace", json!(VERSION)),
            ("nodes", json!(self.nodes)),
            ("model", json!(self.model.map(Model::name))),
            ("initial", json!(self.initial)),
            ("axis", json!(Some(self.scale).filter(|scale| !scale.is_time()))),
            ("times_lack", json!(self.lacks)),
            ("apart", json!(self.apart)),
            ("summer_end_us", json!(self.summer_end_us)),
            ("shown_from_us", json!(shown_from_us)),
        ]);
        let mut events: Vec<&Event> = self.events.iter().collect();
        events.sort_by_key(|event| event.time_us);
        let faults = self.faults.iter().map(|fault| {
            line(&[
                ("time_us", json!(fault.time_us)),
                ("event", json!("fault")),
                ("text", json!(fault.text)),
            ])
        });
        let events = events.into_iter().map(|event| self.event_line(event));
        [header].into_iter().chain(events).chain(faults).chain(self.calls.iter().map(call_line))
    }

    fn event_line(&self, event: &Event) -> String {
        let name = |node: usize| json!(self.nodes[node]);
        let some = |node: Option<usize>| node.map_or(Value::Null, name);
        let mut fields = vec![
            ("time_us", json!(event.time_us)),
            ("node", name(event.node)),
            ("event", json!(event.what.name())),
        ];
        fields.extend(match &event.what {
            EventKind::State { name, term, look, is_earlier } => {
                vec![
                    ("state", json!(name)),
                    ("term", json!(term)),
                    ("look", json!(look)),
                    ("earlier", json!(is_earlier)),
                ]
            }
            EventKind::Follows { leader, term, is_earlier } => {
                vec![
                    ("leader", name(*leader)),
                    ("term", json!(term)),
                    ("earlier", json!(is_earlier)),
                ]
            }
            EventKind::LostLeader { leader } => vec![("leader", name(*leader))],
            EventKind::Stored(entries) => vec![("log", json!(entries))],
            EventKind::Sent { message, to, kind, term } => {
                vec![
                    ("message", json!(message)),
                    ("to", some(*to)),
                    ("kind", json!(kind)),
                    ("term", json!(term)),
                ]
            }
            EventKind::Ended { message, from, kind, .. } => {
                vec![
                    ("message", json!(message)),
                    ("from", some(*from)),
                    ("kind", unless_empty(kind)),
                ]
            }
            EventKind::Connection { peer, .. } => vec![("peer", name(*peer))],
            EventKind::Started { is_empty } => vec![("empty", json!(is_empty))],
            EventKind::Followed { leader } => {
                vec![("leader", name(*leader)), ("earlier", json!(true))]
            }
            EventKind::HigherTerm { peer } => vec![("peer", name(*peer))],
            EventKind::Trouble { length_us, .. } => vec![("length_us", json!(length_us))],
            EventKind::Configured(settings) => {
                let pre_vote = settings.has_pre_vote.map(|is_on| if is_on { "on" } else { "off" });
                vec![
                    ("election_us", json!(settings.election_us)),
                    ("heartbeat_us", json!(settings.heartbeat_us)),
                    ("pre_vote", json!(pre_vote)),
                ]
            }
            EventKind::Stopped | EventKind::Alive | EventKind::Noted | EventKind::Rewound => {
                Vec::new()
            }
        });
        fields.push(("resolution_us", json!(Some(event.resolution_us).filter(|it| *it > 1))));
        fields.push(("text", unless_empty(&event.text)));
        line(&fields)
    }
}

fn call_line(call: &Call) -> String {
    let parsed = |text: &str| serde_json::from_str(text).expect("the readers keep calls as JSON");
    line(&[
        ("event", json!("operation")),
        ("client", json!(call.client)),
        ("operation", parsed(&call.operation)),
        ("key", json!(call.key)),
        ("answer", call.answer.as_deref().map_or(Value::Null, parsed)),
        ("outcome", json!(call.outcome)),
        ("invoked_us", json!(call.invoked_us)),
        ("completed_us", json!(call.completed_us)),
        ("drain", json!(call.is_endless_drain)),
        ("text", unless_empty(&call.text)),
    ])
}

fn unless_empty(text: &str) -> Value {
    json!(Some(text).filter(|text| !text.is_empty()))
}

/// Writes an object with its fields in this order, without those that are `null` or `false`.
fn line(fields: &[(&str, Value)]) -> String {
    let mut line = String::new();
    for (name, value) in fields.iter().filter(|(_, value)| !value.is_null() && *value != false) {
        // Writing into a string does not fail.
        let _ = write!(line, "{}\"{name}\":{value}", if line.is_empty() { '{' } else { ',' });
    }
    line + "}\n"
}
