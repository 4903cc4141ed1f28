//! `lockstep check`: checks a client history against a consistency model.
//!
//! The first line is the verdict. If the history is not linearizable, the window of the violation
//! follows, with one line for each operation in progress. A `*` marks those that cannot be ordered.
//! Failed writes whose values were read are listed too, and the last line states the assumptions.
//! If the budget ran out, the second line gives its size. A history in which no operation has
//! succeeded fits every model, and is `no evidence`. Ignored parts of the file are counted on
//! standard error.
//!
//! The model `coherence` only requires one order per address, and ignores real time
//! ([`coherence`]). On a violation, the contradicting operations are marked with `*`, each with the
//! reason why it precedes the next, followed by the values that they saw.
//!
//! The model `total-queue` only counts enqueued and dequeued elements ([`mod@total_queue`]).

mod clock;
mod options;
mod text;

use std::fmt::Display;
use std::io::{self, Read};
use std::process::ExitCode;

use lockstep_core::check::coherence::{self, Memory};
use lockstep_core::check::linearizability::format::jepsen::Logged;
use lockstep_core::check::linearizability::format::{
    Problem, Told, jepsen, json, json_events, porcupine,
};
use lockstep_core::check::linearizability::model::{Access, Line, QueueAction, by_element};
use lockstep_core::check::linearizability::origin::{Written, unwritten};
use lockstep_core::check::linearizability::{
    Keyed, Kv, Model, Mutex, Operation, Queue, Register, Verdict, default_budget,
    judge_beginning_with,
};
use lockstep_core::check::total_queue;
use lockstep_core::raft::store::Text;
use lockstep_core::recording::Model as Object;
use serde::de::DeserializeOwned;

pub(crate) use self::options::Arguments;
use self::options::Format;
use crate::failure::Failure;
use crate::{UNDECIDED, terminal};

/// The longest history, in bytes.
const LONGEST_HISTORY: u64 = 64 << 20;

pub(crate) fn run(options: Arguments) -> Result<ExitCode, Failure> {
    options.validate()?;
    let (text, code) = match (options.object, options.format) {
        (Object::Register, Format::Jepsen) => register(&options, jepsen::read),
        (Object::Register, Format::Json) => register(&options, in_json),
        (Object::Mutex, Format::Jepsen) => mutex(&options, jepsen::read),
        (Object::Mutex, Format::Json) => mutex(&options, in_json),
        (Object::Queue, Format::Jepsen) => queue(&options, jepsen::read),
        (Object::Queue, Format::Json) => queue(&options, in_json),
        (Object::Bag, Format::Jepsen) => bag(&options, jepsen::read),
        (Object::Bag, Format::Json) => bag(&options, in_json),
        (Object::TotalQueue, Format::Jepsen) => total_queue(&options, jepsen::read),
        (Object::TotalQueue, Format::Json) => total_queue(&options, in_json),
        (Object::Kv, Format::PorcupineKv) => kv(&options, porcupine::read),
        (Object::Kv, Format::Json) => kv(&options, store_in_json),
        (Object::Coherence, Format::Json) => memory(&options),
        (Object::Kv | Object::Coherence, Format::Jepsen) => Err(Failure::Input(
            "--format: jepsen does not support kv or coherence; for independent keys, use \
             --model register"
                .to_owned(),
        )),
        (_, Format::PorcupineKv) => {
            Err(Failure::Input("--format: porcupine-kv supports only --model kv".to_owned()))
        }
    }?;
    terminal::conclude(code, |output| Ok(output.write_all(text.as_bytes())?))
}

/// The text to print, and the exit code.
type Printed = Result<(String, ExitCode), Failure>;

/// The result of parsing a history.
type Reading<M> = Result<Told<M>, Problem>;

/// Reads Jepsen's events as JSON, or a list of operations on a single object.
fn in_json<M: Logged>(text: &str) -> Reading<Keyed<M>>
where
    M::Action: DeserializeOwned,
    M::Answer: DeserializeOwned,
{
    if json_events::has_events(text) {
        return jepsen::read(text);
    }
    Ok(json::read::<M>(text)?.map(|operation| Some(operation.with_key(None))))
}

/// Reads Porcupine's events as JSON, or a list of operations on a store.
fn store_in_json(text: &str) -> Reading<Kv> {
    if json_events::has_events(text) { porcupine::read(text) } else { json::read(text) }
}

fn register(options: &Arguments, read: fn(&str) -> Reading<Keyed<Register>>) -> Printed {
    let initial = match (&options.initial, options.format) {
        (None, _) => None,
        (Some(typed), Format::Json) => json::value(typed),
        (Some(typed), _) => jepsen::value(typed),
    };
    let held = initial.as_deref().unwrap_or("nil");
    let assumed = format!("assuming the register starts as {held} (--initial)");
    judged(options, told(options, read)?, &initial, "key", &assumed)
}

fn kv(options: &Arguments, read: fn(&str) -> Reading<Kv>) -> Printed {
    let initial = options.initial.as_deref().map(Text::from);
    let initial = initial.and_then(porcupine::something);
    let held = initial.as_ref().map_or_else(|| "nothing".to_owned(), |held| format!("{held:?}"));
    let assumed = format!("assuming each key starts with {held} (--initial)");
    judged(options, told(options, read)?, &initial, "key", &assumed)
}

fn mutex(options: &Arguments, read: fn(&str) -> Reading<Keyed<Mutex>>) -> Printed {
    judged(options, told(options, read)?, &false, "key", "assuming the mutex starts unlocked")
}

fn queue(options: &Arguments, read: fn(&str) -> Reading<Keyed<Queue>>) -> Printed {
    let assumed = "assuming the queue is first in, first out; use --model bag to ignore order";
    judged(options, told(options, read)?, &Line::default(), "key", assumed)
}

fn bag(options: &Arguments, read: fn(&str) -> Reading<Keyed<Queue>>) -> Printed {
    let told = told(options, read)?;
    // A dequeue that finds nothing has succeeded, but concerns no element.
    let has_evidence = has_success(&told.history);
    let assumed = "assuming the queue starts empty";
    judged_with(has_evidence, options, told.map(by_element), &0, "element", assumed)
}

/// Checks that every enqueued element was dequeued at least once.
fn total_queue(options: &Arguments, read: fn(&str) -> Reading<Keyed<Queue>>) -> Printed {
    let told = told(options, read)?;
    // A dequeue that timed out may have taken an element, so list those beside any loss.
    let timeouts =
        text::timeouts(&told, |operation| matches!(operation.action.action, QueueAction::Dequeue));
    let has_evidence = has_success(&told.history);
    let report = total_queue::judge(told)
        .map_err(|problem| Failure::Input(format!("{}: {problem}", options.file)))?;
    if report.is_complete() && !has_evidence {
        return Ok(no_evidence());
    }
    let (verdict, code) = if report.is_complete() {
        ("complete", ExitCode::SUCCESS)
    } else {
        ("not complete", ExitCode::FAILURE)
    };
    let timeouts = if report.lost.is_empty() { String::new() } else { timeouts };
    Ok((format!("{verdict}\n{}{timeouts}", text::counted(&report)), code))
}

/// Reads the history, and reports the ignored parts of the file on standard error.
fn told<T>(
    options: &Arguments,
    read: impl FnOnce(&str) -> Result<Told<T>, Problem>,
) -> Result<Told<T>, Failure>
where
    T: Model,
{
    let told = in_file(&options.file, read)?;
    let count = |count: usize, one: &str, many: &str| {
        (count > 0).then(|| format!("{count} {}", if count == 1 { one } else { many }))
    };
    let left_out = [
        count(told.nemesis, "nemesis event", "nemesis events"),
        count(told.versions, "value version", "value versions"),
        count(told.other_lines, "non-event line", "non-event lines"),
        text::unknown_fields(&told.unknown_fields),
    ];
    let left_out: Vec<String> = left_out.into_iter().flatten().collect();
    if !left_out.is_empty() {
        terminal::note(format_args!("ignored: {}", left_out.join(", ")));
    }
    Ok(told)
}

/// Reads and parses a file. An error starts with the file's name.
fn in_file<T>(file: &str, read: impl FnOnce(&str) -> Result<T, Problem>) -> Result<T, Failure> {
    let in_file = |problem: &dyn Display| Failure::Input(format!("{file}: {problem}"));
    let bytes = read_file(file).map_err(|error| in_file(&error))?;
    let text = lockstep_core::text::decode(&bytes).map_err(|problem| in_file(&problem))?.text;
    // Some programs still end lines as old Macs did, with a carriage return alone.
    let text = if text.contains('\n') { text } else { text.replace('\r', "\n") };
    read(&text).map_err(|problem| in_file(&problem))
}

fn budget<M: Model>(options: &Arguments, history: &[Operation<M>]) -> u64 {
    options.budget.unwrap_or_else(|| default_budget(history.len()))
}

fn undecided(budget: u64) -> (String, ExitCode) {
    let text = format!("the budget of {budget} steps ran out (--budget)\n");
    (text, ExitCode::from(UNDECIDED))
}

/// Tells whether some operation has succeeded.
fn has_success<M: Model>(history: &[Operation<M>]) -> bool {
    history.iter().any(|operation| operation.returned.is_some())
}

fn no_evidence() -> (String, ExitCode) {
    let text = "no evidence\nno operation succeeded, so the history proves nothing\n";
    (text.to_owned(), ExitCode::from(UNDECIDED))
}

/// Checks linearizability for objects that start as `initial`. `key` is the word for an object in
/// the report. `assumed` is printed after a violation, since a wrong assumption may explain it.
fn judged<M: Written>(
    options: &Arguments,
    told: Told<M>,
    initial: &M::State,
    key: &str,
    assumed: &str,
) -> Printed {
    judged_with(has_success(&told.history), options, told, initial, key, assumed)
}

/// Does the same as [`judged`], for a history that `has_evidence` if an operation has succeeded.
fn judged_with<M: Written>(
    has_evidence: bool,
    options: &Arguments,
    told: Told<M>,
    initial: &M::State,
    key: &str,
    assumed: &str,
) -> Printed {
    let history = &told.history;
    let budget = budget(options, history);
    let verdict = judge_beginning_with(initial, history, budget);
    let (text, code) = match &verdict {
        Verdict::Linearizable if !has_evidence => return Ok(no_evidence()),
        Verdict::Linearizable => (String::new(), ExitCode::SUCCESS),
        Verdict::NotLinearizable(found) => {
            let object = match &found.key {
                Some(name) if options.object == Object::Kv => format!("{key} {name:?}, "),
                Some(name) => format!("{key} {name}, "),
                None => String::new(),
            };
            let unwritten = unwritten(history, &told.failed, initial, found);
            let window = text::window(&told, found, &unwritten, &object);
            // Leave out reads: one that timed out cannot affect the verdict.
            let timeouts = text::timeouts(&told, |operation| {
                M::key(&operation.action) == found.key.as_ref()
                    && operation.called <= found.to
                    && M::access(&operation.action, None) != Access::Nothing
            });
            (format!("{window}{timeouts}{assumed}\n"), ExitCode::FAILURE)
        }
        Verdict::Undecided => undecided(budget),
    };
    Ok((format!("{}\n{text}", verdict.name()), code))
}

/// Checks the coherence of a history.
fn memory(options: &Arguments) -> Printed {
    let history = told(options, json::read::<Memory>)?.history;
    let budget = budget(options, &history);
    let verdict = coherence::judge(&history, budget);
    let (text, code) = match &verdict {
        coherence::Verdict::Coherent if !has_success(&history) => return Ok(no_evidence()),
        coherence::Verdict::Coherent => (String::new(), ExitCode::SUCCESS),
        coherence::Verdict::NotCoherent(found) => {
            (text::contradiction(&history, found), ExitCode::FAILURE)
        }
        coherence::Verdict::Undecided => undecided(budget),
    };
    Ok((format!("{}\n{text}", verdict.name()), code))
}

/// Reads a file, but stops at the size limit, since a device or a pipe may never end.
fn read_file(name: &str) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    crate::source::open(name)?.take(LONGEST_HISTORY + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > LONGEST_HISTORY {
        let what = format!("more than the {LONGEST_HISTORY} bytes allowed");
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, what));
    }
    Ok(bytes)
}
