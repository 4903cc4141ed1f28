//! The logs of nodes, with one line for each event.
//!
//! A [`LogLine`] is for people: the page shows it, and `lockstep log --plain` prints it.
//! [`log_line`] is the form for scripts, with the names of [`event_json`](super::event_json). Both
//! follow from a trace event's name and fields, so a new lab has its log. Logs are not translated.

mod line;
mod raft;
mod simulator;

use lockstep_framework::lab::{Event, EventKind, Names};
use lockstep_kernel::time::SECOND_US;
use serde_json::Value;

use super::report::what_json;
pub use line::{LogLine, LogText};

/// What a log says where a value is not known, as web servers' logs do.
const UNKNOWN: &str = "-";

/// The line that a node writes down for an event, such as `0.512340 n2 Became leader term=2`: when
/// it happened, in seconds, where, what, and on what it rests. `None`: it writes nothing down.
#[must_use]
pub fn log_line(event: &Event, names: Names) -> Option<String> {
    let is_known_there = matches!(
        event.what,
        EventKind::Started
            | EventKind::Noted(_)
            | EventKind::Connected { .. }
            | EventKind::Disconnected { .. }
            | EventKind::Unanswered { .. }
    );
    if !is_known_there {
        return None;
    }
    let Value::Object(mut fields) = what_json(&event.what, names) else { return None };
    let kind = fields.remove("event");
    let name = fields.remove("note").or(kind)?;
    let (node, what) = (names.name(event.node), sentence(name.as_str()?));
    let mut line = format!("{} {node} {what}", seconds(event.time_us));
    for (field, value) in &fields {
        line.push_str(&format!(" {field}={}", text(value)));
    }
    Some(line)
}

/// Formats a time in seconds, to the microsecond.
fn seconds(time_us: u64) -> String {
    format!("{}.{:06}", time_us / SECOND_US, time_us % SECOND_US)
}

/// Puts a text in quotes, unless it is one word.
fn quoted(text: &str) -> String {
    let is_word =
        !text.is_empty() && !text.contains(|letter: char| letter.is_whitespace() || letter == '"');
    if is_word { text.to_owned() } else { format!("{text:?}") }
}

/// A name in words: `became_leader` is `Became leader`.
fn sentence(name: &str) -> String {
    let words = name.replace('_', " ");
    let mut letters = words.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}

/// A value as one word, or in quotes.
pub fn text(value: &Value) -> String {
    match value {
        Value::Null => UNKNOWN.to_owned(),
        Value::String(text) => quoted(text),
        Value::Array(values) => values.iter().map(text).collect::<Vec<_>>().join(","),
        Value::Object(fields) => {
            let fields = fields.iter().map(|(name, value)| format!("{name}:{}", text(value)));
            fields.collect::<Vec<_>>().join(",")
        }
        Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}
