//! `lockstep run --text`: a readable summary, derived from the JSON result so that the two agree.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::io::{self, Write};

use lockstep_core::check::Check;
use lockstep_core::lab::Session;
use lockstep_core::scenario::{RunResult, Scenario, text};
use serde_json::{Value, json};

/// Writes the summary. `mismatches` are the checks whose verdicts the scenario does not expect, and
/// `conclusion` puts the exit code into words.
pub(super) fn write(
    (scenario, session): (&Scenario, &Session),
    mut result: RunResult<'_>,
    mismatches: &[Check],
    conclusion: &str,
    output: &mut impl Write,
) -> io::Result<()> {
    // These fields grow with the run, and the summary does not use them.
    result.set("state", Value::Null);
    result.set("history", Value::Null);
    let result = json!(result);
    // Texts come from other people's files, and must not add lines to the summary.
    let mut row = |label: &str, text: &str| {
        writeln!(output, "{label:<10}{}", text.replace(char::is_control, " "))
    };
    if !scenario.title.english.is_empty() {
        row("title", &scenario.title.english)?;
    }
    let (lab, seed) = (scenario.config.lab().name(), scenario.seed);
    row("lab", &format!("{lab}, seed {seed}, engine {}", result["engine"]))?;
    let (time, digest) = (time(&result), word(&result["digest"]));
    row("run", &format!("{time}, {} steps, digest {digest}", result["steps"]))?;
    if let Some(replay) = result["replay"].as_str() {
        row("replay", replay)?;
    }
    if result["until"].is_object() {
        row("until", &awaited(&result["until"]))?;
    }
    let checks = list(&result["checks"]);
    row("checks", &verdict_counts(checks))?;
    for check in checks {
        let is_mismatch = mismatches.iter().any(|it| check["name"] == it.name());
        let is_excused = list(&result["excused"]).contains(&check["name"]);
        let is_named = scenario.expect.iter().any(|(it, _)| check["name"] == it.name());
        let remark = match (is_mismatch, is_excused) {
            (true, _) => "not expected",
            (_, true) => "excused",
            _ if check["verdict"] == "fails" && is_named => "expected",
            _ if check["verdict"] == "fails" => "allowed, although `expect` does not name it",
            _ if check["first_failure"].is_object() => "broken, but not promised",
            _ => continue,
        };
        row("", &format!("{} ({remark})", finding(check)))?;
    }
    for overdue in list(&result["overdue"]) {
        row("overdue", &stuck_work(overdue))?;
    }
    for operation in wrong_operations(session, &result["linearizable"]["window"]) {
        row("history", &operation)?;
    }
    for untrue in list(&result["untrue"]) {
        let [query, said, found] = ["query", "said", "found"].map(|field| word(&untrue[field]));
        row("caption", &format!("{query}: expected {said}, found {found}"))?;
    }
    row("result", conclusion)
}

/// Describes overdue work: what waits, since when, and why.
fn stuck_work(overdue: &Value) -> String {
    let [check, work, node] = ["check", "work", "node"].map(|field| word(&overdue[field]));
    let what = match work.as_str() {
        "request" => format!("a request of {node} has had no answer"),
        "lost" => format!("{node} has given up one or more requests"),
        "order" => format!("an order of {node} has not shipped"),
        "turn" => format!("{node} has waited for its turn"),
        "backlog" => "a stored message has been unfinished".to_owned(),
        "repeated" => "a message has been delivered again and again".to_owned(),
        "outage" => "no progress has been seen".to_owned(),
        _ => "its work has been waiting".to_owned(),
    };
    let since = text::duration(overdue["since_us"].as_u64().unwrap_or_default());
    let why = overdue["cause"].as_str().unwrap_or("no fault explains it");
    format!("{check}: {what} since {since} ({why})")
}

/// Describes the condition of `--until`, and when it became true.
fn awaited(until: &Value) -> String {
    let condition = word(&until["condition"]);
    if until["time_us"].is_null() {
        return format!("{condition}: never true");
    }
    format!("{condition}: true at {}", time(until))
}

/// Counts the checks by verdict, such as `holds: 20, not reached: 2`.
fn verdict_counts(checks: &[Value]) -> String {
    let mut counts = BTreeMap::<String, usize>::new();
    for check in checks {
        *counts.entry(word(&check["verdict"])).or_default() += 1;
    }
    let mut counts = Vec::from_iter(counts);
    counts.sort_by_key(|(_, count)| Reverse(*count));
    Vec::from_iter(counts.iter().map(|(verdict, count)| format!("{verdict}: {count}"))).join(", ")
}

/// Describes a check's verdict, with its broken assumption, and the time and the nodes of its first
/// failure.
fn finding(check: &Value) -> String {
    let mut text = format!("{}: {}", word(&check["name"]), word(&check["verdict"]));
    if let Some(assumption) = check["assumption"].as_str() {
        text += &format!(" by {assumption}");
    }
    let failure = &check["first_failure"];
    if failure.is_object() {
        text += &format!(" at {}", time(failure));
    }
    let nodes = Vec::from_iter(list(&failure["nodes"]).iter().map(word));
    if !nodes.is_empty() {
        text += &format!(" on {}", nodes.join(", "));
    }
    text
}

/// Describes the store's operations that have a wrong result, or are in the `window` that no order
/// explains.
fn wrong_operations(session: &Session, window: &Value) -> Vec<String> {
    let name = |client| session.names().name(client).to_string();
    let wrong = session.wrong_results().into_iter();
    let kinds: BTreeMap<_, _> = wrong.map(|it| ((name(it.client), it.request), it.kind)).collect();
    let places = list(&window["unorderable"]);
    if kinds.is_empty() && places.is_empty() {
        return Vec::new();
    }
    let lines = (0_u64..).zip(session.operations()).filter_map(|(place, operation)| {
        match kinds.get(&(operation.client.to_string(), operation.request)) {
            Some(kind) => Some(format!("{} ({kind})", described(&json!(operation)))),
            None => places.contains(&place.into()).then(|| described(&json!(operation))),
        }
    });
    lines.collect()
}

/// Describes an operation, such as `c2 get x at 400ms: A`.
fn described(operation: &Value) -> String {
    let began = text::duration(operation["invoked_us"].as_u64().unwrap_or_default());
    let answer = match &operation["answer"] {
        Value::Null => "no answer".to_owned(),
        answer => words(answer.get("value").unwrap_or(answer)),
    };
    let (client, request) = (word(&operation["client"]), words(&operation["operation"]));
    format!("{client} {request} at {began}: {answer}")
}

/// Formats a value as its fields and items in a row, without punctuation.
fn words(value: &Value) -> String {
    let parts: Vec<String> = match value {
        Value::Null => return "nothing".to_owned(),
        Value::Array(items) => items.iter().map(words).collect(),
        Value::Object(fields) => {
            fields.iter().map(|(name, it)| format!("{name} {}", words(it))).collect()
        }
        _ => return word(value),
    };
    parts.join(" ")
}

/// Formats the field `time_us` of an object.
fn time(object: &Value) -> String {
    text::duration(object["time_us"].as_u64().unwrap_or_default())
}

/// Formats a value, without quotes if it is a string.
fn word(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
