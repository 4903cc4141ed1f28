//! Reads the histories of Jepsen and Porcupine, with the readers of `lockstep check`.
//!
//! Those readers order events by their place in the file. Here each event gets a time that keeps
//! that order: from the log's timestamp, from the event's `:time`, or else from its line.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_histories::linearizability::format::jepsen::outline::{Entry, entries};
use lockstep_histories::linearizability::format::jepsen::{self, Logged};
use lockstep_histories::linearizability::format::{Times, Told, porcupine};
use lockstep_histories::linearizability::model::{
    KvAction, MutexAction, QueueAction, RegisterAction, ValueAnswer,
};
use lockstep_histories::linearizability::{self as checker, Mutex, Queue, Register};
use lockstep_histories::store::{self, Answer};
use serde_json::{Value, json};

use super::histories::{History, Text};
use super::{Format, Found, Reader};
use crate::history::{Call, Model, Outcome};
use crate::problem::Problem;
use crate::time::{POSITION_US, Scale, Stamp};
use crate::trace::{Fault, Place, shortened};

pub(super) const FORMAT: Format = Format {
    name: "Jepsen",
    recognises: |start| {
        has_call(start) || ["] jepsen.", " jepsen.core"].iter().any(|it| start.contains(it))
    },
    reader: || Box::new(Jepsen::default()),
};

/// Tells whether a text has the type of a call as a word of its own, in EDN or in JSON.
pub(super) fn has_call(text: &str) -> bool {
    let is_edge =
        |letter: Option<char>| letter.is_none_or(|it| it.is_whitespace() || ",\"{}".contains(it));
    let is_word = |(at, word): (usize, &str)| {
        is_edge(text[..at].chars().next_back()) && is_edge(text[at + word.len()..].chars().next())
    };
    text.contains("\"invoke\"")
        || text.contains(":invoke") && text.match_indices(":invoke").any(is_word)
}

/// Tells whether a line of Jepsen's log or `history.txt` ends in the value of a completed
/// operation, so that a cut changes that value. Jepsen ends each line, and separates its columns by
/// tabs. A history that somebody has typed with blanks may lack the last line ending.
pub(super) fn ends_in_result(text: &str) -> bool {
    let is_of_jepsen = text.contains('\t') || text.contains("jepsen.");
    let is_completion = text.split_ascii_whitespace().any(|word| word == ":ok" || word == ":fail");
    is_of_jepsen && is_completion && !text.ends_with("nil")
}

/// The models, each with all its functions.
const FUNCTIONS: [(Model, &[&str]); 5] = [
    (Model::Register, &["read", "write", "cas"]),
    (Model::Kv, &["get", "put", "append"]),
    (Model::Mutex, &["acquire", "release"]),
    (Model::Queue, &["enqueue", "dequeue"]),
    // A test that drains its queue asks whether everything came out.
    (Model::TotalQueue, &["enqueue", "dequeue", "drain"]),
];

/// The reader of one file at a time.
#[derive(Default)]
pub(super) struct Jepsen {
    text: Text,
    /// The times of the lines that have a timestamp.
    times_us: BTreeMap<usize, u64>,
    last_us: u64,
}

impl Jepsen {
    /// Returns the time of a log's next line, which is later than that of the line before. Notes
    /// if the line starts a test.
    pub(super) fn time_us(&mut self, text: &str, found: &mut Found) -> Option<u64> {
        found.has_test_start |= text.contains("jepsen.core") && text.contains("Running test");
        // The timestamp comes first, or after the level: `INFO [2026-03-04 09:15:00,060]`.
        let start = text.bytes().take(16).position(|byte| byte.is_ascii_digit())?;
        let (stamp, _) = Stamp::parse(&text[start..])?;
        self.last_us = found.utc(stamp).time_us.max(self.last_us + 1);
        Some(self.last_us)
    }

    /// Reads the collected file. If it ends within an event, that event is left out.
    pub(super) fn history(&mut self, file: usize, found: &mut Found) -> Result<History, Problem> {
        let Self { mut text, times_us, .. } = std::mem::take(self);
        let mut read = read(file, &text.text, &times_us);
        if let Err(problem) = &read
            && let Some(end) = text.text.rfind('\n')
            && problem.line == text.lines.last().copied()
            && found.trace.sources[file].cut_off == problem.line
            && let Ok(shorter) = self::read(file, &text.text[..end], &times_us)
        {
            text.lines.pop();
            read = Ok(shorter);
        } else {
            found.trace.sources[file].cut_off.take_if(|line| text.lines.last() == Some(line));
        }
        let (history, event_lines) = read?;
        text.lines = event_lines.unwrap_or(text.lines);
        text.use_all(file, &mut found.trace);
        Ok(history)
    }
}

impl Reader for Jepsen {
    fn line(&mut self, text: &str, place: Place, found: &mut Found) -> Result<(), Problem> {
        if let Some(time_us) = self.time_us(text, found) {
            self.times_us.insert(place.line, time_us);
        }
        if text.ends_with("Test crashed!") {
            found.crash.get_or_insert(place);
        }
        // Whether the line is whole shows only when the file is parsed.
        found.trace.sources[place.file].cut_off = Some(place.line);
        self.text.add(place.line, text)
    }

    fn unfinished_line(
        &mut self,
        text: &str,
        place: Place,
        found: &mut Found,
    ) -> Result<(), Problem> {
        if ends_in_result(text) {
            found.distrust(place);
            return Ok(());
        }
        self.line(text, place, found)
    }

    fn end_file(&mut self, file: usize, found: &mut Found) -> Result<(), Problem> {
        let history = self.history(file, found)?;
        found.histories.push(history);
        Ok(())
    }
}

/// Reads a file's text. Also returns the lines of its events, if it has other lines.
fn read(
    file: usize,
    text: &str,
    logged_us: &BTreeMap<usize, u64>,
) -> Result<(History, Option<Vec<usize>>), Problem> {
    let (entries, has_only_events) = entries(text)?;
    let (scale, times_us) = times(&entries, logged_us);
    let events = Events { ends: ends(&entries), entries, times_us };
    let clients = events.entries.iter().filter(|entry| !entry.is_nemesis);
    let functions: BTreeSet<&str> = clients.map(|entry| &*entry.function).collect();
    let fits =
        |known: &[&str]| !functions.is_empty() && functions.iter().all(|it| known.contains(it));
    let model = FUNCTIONS.iter().find(|(_, known)| fits(known)).map(|(model, _)| *model);
    let calls = match model {
        Some(Model::Register) => events.keyed::<Register>(text, register, value_answer)?,
        Some(Model::Mutex) => events.keyed::<Mutex>(text, mutex, |_| json!("done"))?,
        Some(Model::Queue | Model::TotalQueue) => {
            events.keyed::<Queue>(text, queue, value_answer)?
        }
        Some(Model::Kv) => {
            events.calls(&porcupine::read(text)?, true, |it| (None, kv(it)), kv_answer)
        }
        _ => events.calls_without_model(),
    };
    let lines = (!has_only_events).then(|| events.entries.iter().map(|it| it.line).collect());
    Ok((History { file, calls, faults: events.faults(), model, scale, is_complete: true }, lines))
}

/// Gives each event a time, later than that of the event before.
fn times(entries: &[Entry], logged_us: &BTreeMap<usize, u64>) -> (Scale, Vec<u64>) {
    let all = |time_us: &dyn Fn(&Entry) -> Option<u64>| entries.iter().map(time_us).collect();
    let positions = |position: &dyn Fn(usize) -> usize| {
        (0..entries.len()).map(|index| position(index) as u64 * POSITION_US).collect()
    };
    let (scale, mut times_us): (_, Vec<u64>) =
        if let Some(times_us) = all(&|entry| logged_us.get(&entry.line).copied()) {
            (Scale::Dates, times_us)
        } else if let Some(times_us) = all(&|entry| Some(entry.time_ns? / 1_000)) {
            (Scale::of(entries[0].time_ns.unwrap_or(0) / 1_000), times_us)
        } else if entries.is_sorted_by(|one, next| one.line < next.line) {
            (Scale::Lines, positions(&|index| entries[index].line))
        } else {
            (Scale::Events, positions(&|index| index + 1))
        };
    for index in 1..times_us.len() {
        times_us[index] = times_us[index].max(times_us[index - 1] + 1);
    }
    (scale, times_us)
}

/// Finds, for each event, the next event of its process if that completes it.
fn ends(entries: &[Entry]) -> Vec<Option<usize>> {
    let (mut ends, mut open) = (vec![None; entries.len()], BTreeMap::<&str, usize>::new());
    for (index, entry) in entries.iter().enumerate() {
        // The nemesis logs its calls as `:info` too.
        let completes =
            |call: &usize| entry.kind != "invoke" && entries[*call].function == entry.function;
        match open.remove(&*entry.process).filter(completes) {
            Some(call) => ends[call] = Some(index),
            None => drop(open.insert(&entry.process, index)),
        }
    }
    ends
}

/// The events of a file, with their times and the indexes of their completions.
struct Events {
    entries: Vec<Entry>,
    times_us: Vec<u64>,
    ends: Vec<Option<usize>>,
}

impl Events {
    fn keyed<M: Logged>(
        &self,
        text: &str,
        operation: fn(&M::Action) -> Value,
        answer: fn(&M::Answer) -> Value,
    ) -> Result<Vec<Call>, Problem> {
        let told = jepsen::read::<M>(text)?;
        Ok(self.calls(&told, false, |it| (it.key.clone(), operation(&it.action)), answer))
    }

    /// Converts the operations. `counts_nemesis` tells whether their reader, when it numbers
    /// events, counts those of the nemesis.
    fn calls<M: checker::Model>(
        &self,
        told: &Told<M>,
        counts_nemesis: bool,
        request: impl Fn(&M::Action) -> (Option<store::Text>, Value),
        answer: fn(&M::Answer) -> Value,
    ) -> Vec<Call> {
        let is_counted = |index: &usize| counts_nemesis || !self.entries[*index].is_nemesis;
        let counted = (1..).zip((0..self.entries.len()).filter(is_counted));
        let position = |(number, index): (u64, usize)| match told.times {
            Times::Lines => (self.entries[index].line as u64, index),
            Times::Events | Times::Microseconds => (number, index),
        };
        let indexes: BTreeMap<u64, usize> = counted.map(position).collect();
        let call = |operation: &checker::Operation<M>| {
            let (key, request) = request(&operation.action);
            let answer = operation.answer.as_ref().map(|it| answer(it).to_string().into());
            Call { key, answer, ..self.call(indexes[&operation.called], &request) }
        };
        let failed = told.failed.iter().map(|failed| &failed.operation);
        let mut calls: Vec<Call> = told.history.iter().chain(failed).map(call).collect();
        calls.sort_by_key(|call| call.invoked_us);
        calls
    }

    /// Builds the call that the event with this index invokes, without its key and answer.
    fn call(&self, index: usize, operation: &Value) -> Call {
        let (entry, end) = (&self.entries[index], self.ends[index].map(|end| &self.entries[end]));
        let outcome = match end.map(|end| &*end.kind) {
            Some("ok") => Outcome::Ok,
            Some("fail") => Outcome::Failed,
            _ => Outcome::Unknown,
        };
        Call {
            client: entry.process.as_str().into(),
            operation: operation.to_string().into(),
            key: None,
            answer: None,
            outcome,
            invoked_us: self.times_us[index],
            completed_us: self.ends[index].map(|end| self.times_us[end]),
            is_endless_drain: entry.function == "drain" && outcome == Outcome::Unknown,
            text: shortened(end.filter(|_| outcome != Outcome::Ok).map_or("", |end| &end.value)),
        }
    }

    /// Converts operations that no model has. They are drawn, but not checked.
    fn calls_without_model(&self) -> Vec<Call> {
        let is_call = |(_, entry): &(usize, &Entry)| !entry.is_nemesis && entry.kind == "invoke";
        let call = |(index, entry): (usize, &Entry)| {
            // With a space in it, the request is taken for no model's when the trace is read again.
            let request = shortened(&format!("{} {}", entry.function, entry.value));
            let end = self.ends[index].map(|end| &self.entries[end]).filter(|end| end.kind == "ok");
            let answer = end.map(|end| json!(shortened(&end.value)).to_string().into());
            Call { answer, ..self.call(index, &json!(request)) }
        };
        self.entries.iter().enumerate().filter(is_call).map(call).collect()
    }

    /// Lists the actions of the nemesis, each at the time of its call and with its result.
    fn faults(&self) -> Vec<Fault> {
        let completions: BTreeSet<usize> = self.ends.iter().flatten().copied().collect();
        let is_call =
            |index: &usize| self.entries[*index].is_nemesis && !completions.contains(index);
        let fault = |index: usize| {
            let values = [self.ends[index], Some(index)].into_iter().flatten();
            let value =
                values.map(|it| &*self.entries[it].value).find(|it| !["", "nil"].contains(it));
            let text = format!("{} {}", self.entries[index].function, value.unwrap_or_default());
            Fault { time_us: self.times_us[index], text: shortened(text.trim_end()) }
        };
        (0..self.entries.len()).filter(is_call).map(fault).collect()
    }
}

/// Converts a value from EDN to JSON. A value that JSON spells differently becomes a string.
fn scalar(value: Option<&store::Text>) -> Value {
    let Some(text) = value else { return Value::Null };
    let is_same = |it: &Value| !it.is_array() && !it.is_object() && *it.to_string() == **text;
    serde_json::from_str(text).ok().filter(is_same).unwrap_or_else(|| json!(text))
}

fn register(action: &RegisterAction) -> Value {
    match action {
        RegisterAction::Read => json!("read"),
        RegisterAction::Write(value) => json!({ "write": scalar(value.as_ref()) }),
        RegisterAction::CompareAndSet(old, new) => {
            json!({ "cas": [scalar(old.as_ref()), scalar(new.as_ref())] })
        }
    }
}

fn mutex(action: &MutexAction) -> Value {
    json!(action.to_string())
}

fn queue(action: &QueueAction) -> Value {
    match action {
        QueueAction::Enqueue(element) => json!({ "enqueue": scalar(Some(element)) }),
        QueueAction::Dequeue => json!("dequeue"),
    }
}

fn value_answer(answer: &ValueAnswer) -> Value {
    match answer {
        ValueAnswer::Done => json!("done"),
        ValueAnswer::Value(value) => json!({ "value": scalar(value.as_ref()) }),
        ValueAnswer::Swapped(swapped) => json!({ "swapped": swapped }),
    }
}

fn kv(action: &KvAction) -> Value {
    match action {
        KvAction::Get(key) => json!({ "get": key }),
        KvAction::Put(key, value) => json!({ "put": [key, value] }),
        KvAction::Append(key, value) => json!({ "append": [key, value] }),
        KvAction::CompareAndSet(key, old, new) => json!({ "cas": [key, old, new] }),
        KvAction::Add(key, amount) => json!({ "add": [key, amount] }),
    }
}

fn kv_answer(answer: &Answer) -> Value {
    json!(answer)
}
