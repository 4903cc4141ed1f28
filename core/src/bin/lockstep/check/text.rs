//! What `lockstep check` prints below a verdict.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use lockstep_core::check::coherence::{self, Memory, Shape};
use lockstep_core::check::linearizability::format::{Failed, Times, Told};
use lockstep_core::check::linearizability::origin::{Lookalike, Unwritten, Written, lookalike};
use lockstep_core::check::linearizability::{Model, Operation, Violation};
use lockstep_core::check::total_queue::Report;
use lockstep_core::raft::store::Text;

use super::clock::Clock;

/// The window that shows that a history is not linearizable. `object` is its key in words, where
/// it has one. Writes that failed stand there if they explain a value that was seen.
pub(super) fn window<M: Written>(
    Told { history, failed, times, .. }: &Told<M>,
    found: &Violation,
    unwritten: &[Unwritten],
    object: &str,
) -> String {
    let (from, to) = (found.from, found.to);
    let clock = Clock::starting_at(from);
    let span = match times {
        Times::Microseconds => match clock.date() {
            Some(date) => format!("from {date} {} to {} UTC", clock.format(from), clock.format(to)),
            None => format!("from {from} to {to} us"),
        },
        Times::Lines => format!("lines {from} to {to}"),
        Times::Events => format!("events {from} to {to}"),
    };
    let least =
        if found.is_least { "" } else { " (the budget ran out; a shorter window may exist)" };
    let mut text = format!("{object}{span}{least}; operations marked * cannot be ordered\n");
    let row = |place: &usize| {
        let mark = if found.unorderable.contains(place) { '*' } else { ' ' };
        (history[*place].called, format!("{mark} {}", operation(&history[*place], clock)))
    };
    let mut rows: Vec<(u64, String)> = found.operations.iter().map(row).collect();
    let explaining: BTreeSet<usize> =
        unwritten.iter().flat_map(|unwritten| &unwritten.failed).copied().collect();
    for place in explaining {
        let Failed { operation, .. } = &failed[place];
        let after = rows.iter().position(|(called, _)| *called > operation.called);
        let row = format!("  {}", answered(operation, "failed", clock));
        rows.insert(after.unwrap_or(rows.len()), (operation.called, row));
    }
    for (_, row) in rows {
        writeln!(text, "{row}").expect("text takes everything");
    }
    for (place, Unwritten { value, failed }) in unwritten.iter().enumerate() {
        if unwritten[..place].iter().any(|earlier| earlier.value == *value) {
            continue;
        }
        let written = M::WRITTEN;
        if failed.is_empty() {
            let hint = match lookalike(history, found, value) {
                Some(Lookalike { is_text: true, .. }) => {
                    format!("; the text \"{value}\" was, but a number was read")
                }
                Some(Lookalike { is_text: false, .. }) => {
                    format!("; the number {} was, but a text was read", value.trim_matches('"'))
                }
                None => String::new(),
            };
            writeln!(text, "{value} was never {written}{hint}").expect("text takes everything");
        } else {
            let what = "is assumed to have had no effect";
            writeln!(text, "{value} was {written} by a failed operation, which {what}")
                .expect("text takes everything");
        }
    }
    text
}

/// What is said of operations that failed by a timeout, of those that matter: nobody knows whether
/// they happened.
pub(super) fn timeouts<M: Model>(
    Told { failed, times, .. }: &Told<M>,
    matters: impl Fn(&Operation<M>) -> bool,
) -> String {
    let mut timed_out =
        failed.iter().filter(|failed| failed.timed_out && matters(&failed.operation));
    let Some(Failed { operation: Operation { action, returned, .. }, .. }) = timed_out.next()
    else {
        return String::new();
    };
    let unit = if *times == Times::Lines { "line" } else { "event" };
    let place = returned.map_or_else(String::new, |returned| format!(" ({unit} {returned})"));
    let more = match timed_out.count() {
        0 => String::new(),
        more => format!(" and {more} more"),
    };
    format!("timeout logged as :fail: {action}{place}{more}; use :info if the outcome is unknown\n")
}

/// An operation on one line.
fn operation<M: Model>(operation: &Operation<M>, clock: Clock) -> String {
    let answer = operation.answer.as_ref().map(ToString::to_string);
    answered(operation, answer.as_deref().unwrap_or("unknown"), clock)
}

/// The same, with what is said of its answer.
fn answered<M: Model>(operation: &Operation<M>, answer: &str, clock: Clock) -> String {
    let Operation { client, action, called, returned, .. } = operation;
    let returned = returned.map_or_else(|| "…".to_owned(), |returned| clock.format(returned));
    format!("{}–{returned}  {client}  {action} → {answer}", clock.format(*called))
}

/// The most elements that are named.
const MAX_NAMED: usize = 20;

/// Names the unknown fields that were left out, if there are any.
pub(super) fn unknown_fields(names: &BTreeSet<String>) -> Option<String> {
    let quoted = names.iter().take(MAX_NAMED).map(|name| format!("`{}`", name.escape_debug()));
    let list = quoted.collect::<Vec<_>>().join(", ");
    match names.len() {
        0 => None,
        1 => Some(format!("the unknown field {list}")),
        2..=MAX_NAMED => Some(format!("the unknown fields {list}")),
        count => Some(format!("the unknown fields {list} and {} more", count - MAX_NAMED)),
    }
}

/// What became of the elements of a queue.
pub(super) fn counted(report: &Report) -> String {
    let named = |elements: &[Text]| {
        let first: Vec<&str> = elements.iter().take(MAX_NAMED).map(|element| &**element).collect();
        let more = elements.len() - first.len();
        let more = if more > 0 { format!(" and {more} more") } else { String::new() };
        format!("{} ({}{more})", elements.len(), first.join(", "))
    };
    let list = |what: &str, elements: &[Text]| {
        if elements.is_empty() { String::new() } else { format!("{what}: {}\n", named(elements)) }
    };
    let Report { lost, unexpected, duplicated, recovered, taken } = report;
    format!(
        "{}{}dequeued: {taken}\nduplicated: {duplicated}\n\
         recovered (enqueue not acknowledged): {recovered}\n",
        list("lost (acknowledged, never dequeued)", lost),
        list("unexpected (dequeued, never enqueued)", unexpected),
    )
}

/// What shows that a history is not coherent.
pub(super) fn contradiction(history: &[Operation<Memory>], found: &coherence::Violation) -> String {
    let least = if found.is_least { "" } else { " (a shorter example may exist)" };
    let what = match found.shape {
        Shape::Unordered => "operations marked * have no consistent order",
        Shape::ThinAir => "the value read was never written",
        _ => "operations marked * form a cycle: each must precede the next",
    };
    let shown = found.cycle.iter().map(|link| &link.operation).chain(&found.sources);
    let clock = Clock::starting_at(shown.map(|place| history[*place].called).min().unwrap_or(0));
    let date = clock.date().map_or_else(String::new, |date| format!(", on {date} UTC"));
    let (address, shape) = (&*found.address, found.shape.name());
    let mut text = format!("address {address:?}, {shape}{date}{least}; {what}\n");
    for link in &found.cycle {
        let line = operation(&history[link.operation], clock);
        writeln!(text, "* {line}  ({})", link.tie.words()).expect("text takes everything");
    }
    for place in &found.sources {
        writeln!(text, "  {}", operation(&history[*place], clock)).expect("text takes everything");
    }
    text
}
