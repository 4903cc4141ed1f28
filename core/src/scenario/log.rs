//! The log of a node: what it would write down of itself, a line an event.
//!
//! Protocols say what they do in notes, and those are most of a log. Of the kernel's events it has
//! those that a node can know of: that it came up, and what became of its connections. A node that
//! crashes does not write that down, and nobody knows of a message that was lost.
//!
//! A line is made of what [`event_json`](super::event_json) says of the same event. So whatever
//! has a name there has its line here, and a new lab has its log.

use serde_json::Value;

use super::report::what_json;
use crate::lab::{Event, Names, What};
use crate::sim::time::SECOND_US;

/// What a log says where a value is not known, as web servers' logs do.
const UNKNOWN: &str = "-";

/// The line that a node writes down for an event, such as `0.512340 n2 Became leader term=2`: when
/// it happened, in seconds, where, what, and on what it rests. `None`: it writes nothing down.
#[must_use]
pub fn log_line(event: &Event, names: Names) -> Option<String> {
    let is_known_there = matches!(
        event.what,
        What::Started
            | What::Noted(_)
            | What::Connected { .. }
            | What::Disconnected { .. }
            | What::Unanswered { .. }
    );
    if !is_known_there {
        return None;
    }
    let Value::Object(mut fields) = what_json(&event.what, names) else { return None };
    let kind = fields.remove("event");
    let name = fields.remove("note").or(kind)?;
    let (seconds, rest_us) = (event.time_us / SECOND_US, event.time_us % SECOND_US);
    let (node, what) = (names.name(event.node), sentence(name.as_str()?));
    let mut line = format!("{seconds}.{rest_us:06} {node} {what}");
    for (field, value) in &fields {
        line.push_str(&format!(" {field}={}", text(value)));
    }
    Some(line)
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
        Value::String(text) => {
            let is_word = !text.is_empty()
                && !text.contains(|letter: char| letter.is_whitespace() || letter == '"');
            if is_word { text.clone() } else { format!("{text:?}") }
        }
        Value::Array(values) => values.iter().map(text).collect::<Vec<_>>().join(","),
        Value::Object(fields) => {
            let fields = fields.iter().map(|(name, value)| format!("{name}:{}", text(value)));
            fields.collect::<Vec<_>>().join(",")
        }
        Value::Bool(_) | Value::Number(_) => value.to_string(),
    }
}
