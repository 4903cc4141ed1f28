//! A run as a golden script of the test suite (`tests/golden`).
//!
//! A script opens with its intent and a scenario; then, after a line of dashes, comes what must
//! happen: every election timeout, choice, loss and note, and what becomes of connections, each
//! with its time and node; then where
//! servers and clients end, and what the checks say. Messages that arrive are not listed: what they
//! do is. So the text changes only if the behaviour does.
//!
//! The suite itself writes what must happen by these functions; what is exported is what it reads.

use std::fmt::Write as _;

use lockstep_framework::lab::view::{EntryView, OperationView, ServerView};
use lockstep_framework::lab::{Event, EventKind, Names, Session};
use lockstep_framework::raft::participant::Timer;
use serde_json::Value;

use crate::{Cursor, Scenario, event_json, text};

/// The line between the parts of a script.
pub const DASHES: &str = "----";

/// What a script begins with: its intent, and the branch up to the cursor as a scenario of one
/// branch.
pub(super) fn head(session: &mut Session, intent: &str) -> String {
    let at = session.moment();
    // Where something is left to happen at the cursor's time, the time alone would not say where
    // the run ends.
    let is_whole = session.next_time_us().is_none_or(|next_us| next_us > at.time_us);
    let made = session.choices().iter().filter(|(moment, _)| *moment < at);
    let scenario = Scenario {
        config: session.config().clone(),
        seed: session.seed(),
        until_us: at.time_us,
        choices: made.cloned().collect(),
        cursor: (!is_whole).then_some(Cursor { branch: 0, at }),
        ..Scenario::default()
    };
    format!("{}{}{DASHES}\n", super::comment("#", intent), scenario.to_json())
}

/// An event as a line of a script, if it is one that is listed.
#[must_use]
pub fn line(event: &Event, names: Names) -> Option<String> {
    // A user's code can print any text, which must stay on its event's line.
    let said = said(event, names)?.replace(char::is_control, " ");
    let time = text::duration(event.time_us);
    let node = names.name(event.node);
    Some(format!("{time:>11} {node} {said}"))
}

/// What an event is in a script, in a few words, if it is one that is listed.
pub(super) fn said(event: &Event, names: Names) -> Option<String> {
    let of_interest = match &event.what {
        EventKind::TimedOut(timer) => matches!(timer, Timer::Election | Timer::RequestTimeout),
        EventKind::Lost { .. }
        | EventKind::Chosen(_)
        | EventKind::Ignored(..)
        | EventKind::Noted(_) => true,
        EventKind::Connected { .. }
        | EventKind::Disconnected { .. }
        | EventKind::Unanswered { .. } => true,
        _ => false,
    };
    if !of_interest {
        return None;
    }
    let value = event_json(event, names);
    let word = |name: &str| word(&value[name]);
    Some(match &event.what {
        EventKind::TimedOut(timer) => format!("timed out: {}", timer.name()),
        EventKind::Lost { .. } => {
            format!("never received {} ({}): {}", word("message"), word("kind"), word("reason"))
        }
        EventKind::Chosen(_) => format!("chosen: {}", value["choice"]),
        EventKind::Ignored(..) => format!("ignored: {} ({})", value["choice"], word("reason")),
        EventKind::Connected { epoch, .. } => {
            format!("connected to {}: epoch {epoch}", word("peer"))
        }
        EventKind::Disconnected { epoch, .. } => {
            format!("disconnected from {}: epoch {epoch}", word("peer"))
        }
        EventKind::Unanswered { .. } => format!("unanswered by {}", word("peer")),
        _ => note(&value),
    })
}

/// A note: its name, and what it says besides.
fn note(value: &Value) -> String {
    const OF_EVERY_EVENT: [&str; 7] = ["type", "id", "time_us", "node", "causes", "event", "note"];
    let mut said = word(&value["note"]);
    for (name, value) in value.as_object().into_iter().flatten() {
        if !OF_EVERY_EVENT.contains(&name.as_str()) {
            said = said + " " + name + "=" + &word(value);
        }
    }
    said
}

fn word(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Null => "nobody".to_owned(),
        value => value.to_string(),
    }
}

/// Where servers and clients are at the cursor, and what the checks say: a script's last part.
#[must_use]
pub fn ending(session: &Session) -> String {
    let mut text = format!("{DASHES}\n");
    // Writing into a string does not fail.
    for server in &session.outline().servers {
        text += &server_head(server);
        text.extend(session.log_entries(server.node).map(|entry| entry_word(&entry)));
        text.push('\n');
    }
    for operation in session.each_operation() {
        let _ = writeln!(text, "{}", operation_line(&operation));
    }
    for line in session.config().lab().json_codec().ending(session) {
        let _ = writeln!(text, "{line}");
    }
    for report in session.checks() {
        let _ = writeln!(text, "{}: {}", report.check.name(), report.verdict.name());
    }
    text
}

/// Describes a server, up to where the entries of its log follow.
fn server_head(server: &ServerView) -> String {
    let role = if server.up { format!("{:?}", server.role) } else { "Down".to_owned() };
    let vote = server.voted_for.map_or("nobody".to_owned(), |name| name.to_string());
    let (name, term) = (server.name, server.current_term);
    format!("{name} {} term={term} vote={vote} log:", role.to_lowercase())
}

/// Writes a log entry as one word, after a space.
fn entry_word(entry: &EntryView) -> String {
    let open = if entry.committed { "" } else { "?" };
    format!(" {}@{}{open}", entry.operation.to_string().replace(' ', "_"), entry.term)
}

fn operation_line(operation: &OperationView) -> String {
    let OperationView { client, operation, outcome, answer, .. } = operation;
    let answer = answer.as_ref().map_or(String::new(), |answer| format!(" {answer}"));
    format!("{client} {operation}: {}{answer}", format!("{outcome:?}").to_lowercase())
}
