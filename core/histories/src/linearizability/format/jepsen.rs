//! The reader of Jepsen's histories. [`json_events`](super::json_events) converts those in JSON.
//!
//! Row `INFO jepsen.util - 3 :invoke :write 5` of `jepsen-events`: A line of `jepsen.log`. From
//! Jepsen 0.3.12 on, the logger is `jepsen.print`. If either logs events, the lines of other
//! loggers are ignored, even if they look like events.
//! Row `3 :invoke :write 5` of `jepsen-events`: A line of `history.txt`. As in the log, anything
//! after the value, such as an error, is ignored.
//! Row `{:process 3, :type :invoke, :f :write, :value 5}` of `jepsen-events`: An event of
//! `history.edn`, which may also be a record, `#jepsen.history.Op{…}`. Events stand one after the
//! other or in a vector. Without `:value`, the value is `nil`, unless a misspelt field stands in
//! its place.
//! Row `{"process": 3, "type": "invoke", "f": "write", "value": 5}` of `jepsen-events`: The same as
//! JSON, one after the other or in a list. `--format json` reads it too.
//! Row `3 :ok :write 6` of `jepsen-events`: A write's value comes from its `:ok` event if that has
//! one, and otherwise from its call.
//! Row `##Inf`, `##NaN` of `jepsen-events`: These are values like any other.
//!
//! Times are positions in the file, because Jepsen writes events in the order in which they
//! happened. Events of the nemesis, Jepsen's fault injector, are skipped. After an `:info` (outcome
//! unknown), the operation may still take effect, and its process may call again. A `:fail` means
//! only that the operation had no effect: a failed compare-and-set may still have found the
//! expected value.
//!
//! `jepsen.independent` tests many objects at once. Each value is then a pair of a key and the
//! usual value: `["a" nil]`, `["a" 3]`, `["a" [1 2]]`. If each value has a version, as in the etcd
//! test, the versions are stripped (`versions`).

mod line;
mod log;
pub mod outline;
mod versions;

use std::collections::BTreeMap;

use clojure_reader::edn::Edn;

use self::line::{Found, Kind, Line};
use self::log::Log;
use super::super::history::Operation;
use super::super::model::{
    Keyed, KeyedAction, Model, Mutex, MutexAction, MutexAnswer, Queue, QueueAction, Register,
    RegisterAction, ValueAnswer,
};
use super::events::{Event, Events};
use super::{Problem, Times, Told, edn};
use crate::store::Text;

/// A model whose histories can be read from Jepsen's files.
pub trait Logged: Model {
    /// The supported functions, as listed in an error message.
    const FUNCTIONS: &'static str;

    /// Returns the number of arguments of `function`, or `None` if the model does not support it.
    fn values(function: &str) -> Option<usize>;

    /// Parses the action of an `:invoke` event.
    ///
    /// # Errors
    /// Fails if the value does not fit the function. The message is empty if no reason is known.
    fn action(function: &str, value: &Edn<'_>) -> Result<Self::Action, String>;

    /// Parses the answers of an `:ok` event: one, or one for each of a series of equal actions.
    ///
    /// # Errors
    /// Fails if the value does not fit the function.
    fn answers(function: &str, value: &Edn<'_>) -> Result<Vec<Self::Answer>, String>;
}

/// The function that writes a register.
const WRITE: &str = "write";

impl Logged for Register {
    const FUNCTIONS: &'static str = "`:read nil`, `:write VALUE` and `:cas [OLD NEW]`";

    fn values(function: &str) -> Option<usize> {
        match function {
            "read" => Some(0),
            WRITE => Some(1),
            "cas" => Some(2),
            _ => None,
        }
    }

    fn action(function: &str, value: &Edn<'_>) -> Result<RegisterAction, String> {
        match (function, edn::pair(value)) {
            ("read", _) => Ok(RegisterAction::Read),
            ("cas", Some((old, new))) => {
                Ok(RegisterAction::CompareAndSet(edn::value(old)?, edn::value(new)?))
            }
            ("cas", None) => Err(String::new()),
            _ => Ok(RegisterAction::Write(edn::value(value)?)),
        }
    }

    fn answers(function: &str, value: &Edn<'_>) -> Result<Vec<ValueAnswer>, String> {
        Ok(vec![match function {
            "read" => ValueAnswer::Value(edn::value(value)?),
            "cas" => ValueAnswer::Swapped(true),
            _ => ValueAnswer::Done,
        }])
    }
}

impl Logged for Mutex {
    const FUNCTIONS: &'static str = "`:acquire nil` and `:release nil`";

    fn values(function: &str) -> Option<usize> {
        ["acquire", "release"].contains(&function).then_some(0)
    }

    fn action(function: &str, _: &Edn<'_>) -> Result<MutexAction, String> {
        Ok(if function == "acquire" { MutexAction::Acquire } else { MutexAction::Release })
    }

    fn answers(_: &str, _: &Edn<'_>) -> Result<Vec<MutexAnswer>, String> {
        Ok(vec![MutexAnswer::Done])
    }
}

const ENQUEUE: &str = "enqueue";
/// The function that dequeues until a queue is empty.
const DRAIN: &str = "drain";

impl Logged for Queue {
    const FUNCTIONS: &'static str = "`:enqueue VALUE`, `:dequeue nil` and `:drain nil`";

    fn values(function: &str) -> Option<usize> {
        match function {
            ENQUEUE => Some(1),
            "dequeue" | DRAIN => Some(0),
            _ => None,
        }
    }

    fn action(function: &str, value: &Edn<'_>) -> Result<QueueAction, String> {
        if function != ENQUEUE {
            return Ok(QueueAction::Dequeue);
        }
        edn::value(value)?.map(QueueAction::Enqueue).ok_or_else(String::new)
    }

    fn answers(function: &str, value: &Edn<'_>) -> Result<Vec<ValueAnswer>, String> {
        let taken = |value| edn::value(value).map(ValueAnswer::Value);
        match (function, value) {
            (DRAIN, Edn::Vector(values) | Edn::List(values)) => values.iter().map(taken).collect(),
            (DRAIN, Edn::Set(values)) => values.iter().map(taken).collect(),
            (DRAIN, Edn::Nil) => Ok(Vec::new()),
            (DRAIN, _) => Err(String::new()),
            ("dequeue", _) => Ok(vec![taken(value)?]),
            _ => Ok(vec![ValueAnswer::Done]),
        }
    }
}

/// Reads one of Jepsen's files.
///
/// # Errors
/// Returns the first invalid line.
pub fn read<M: Logged>(text: &str) -> Result<Told<Keyed<M>>, Problem> {
    let (readable, log);
    let Found { mut lines, nemesis, other_lines, unknown_fields } = if is_edn(text) {
        readable = edn::normalize_clojure(text);
        Found::in_maps(&readable)?
    } else {
        log = Log::of(text);
        Found::in_log(&log)?
    };
    if lines.is_empty() {
        let what = "no events found: expected `PROCESS :invoke :FUNCTION VALUE`, as in a log, or \
             `{:process 0, :type :invoke, :f :read, :value nil}`";
        return Err(Problem::new(0, what));
    }
    let versions = versions::strip(&mut lines);
    let times = Times::of(lines.iter().map(|line| line.number));
    let told = operations::<M>(&lines, times)?;
    Ok(Told { nemesis, versions, other_lines, unknown_fields, ..told })
}

/// Tells whether a file holds EDN maps rather than log lines.
fn is_edn(text: &str) -> bool {
    text.trim_start().starts_with(['{', '[', '(', '#', ';'])
}

/// Converts a value typed by the user into its text in a history, or `None` for `nil`. Input that
/// is not EDN is taken as a string.
#[must_use]
pub fn value(typed: &str) -> Option<Text> {
    let readable = edn::normalize_clojure(typed);
    let form = edn::next(&readable).ok().flatten().filter(|(_, rest)| rest.trim().is_empty());
    let value = form.and_then(|(form, _)| edn::value(&form).ok());
    value.unwrap_or_else(|| edn::value(&Edn::string(typed)).ok().flatten())
}

/// Pairs events into operations, on one object or on many.
fn operations<M: Logged>(lines: &[Line<'_>], times: Times) -> Result<Told<Keyed<M>>, Problem> {
    let has_keys = lines.iter().all(has_key::<M>);
    let mut events = Events::<Keyed<M>>::new();
    let mut drains = Drains::default();
    let mut functions = BTreeMap::new();
    for (before, line) in lines.iter().enumerate() {
        let time = times.at(line.number, before);
        let event = match line.kind {
            Kind::Invoke => {
                let action = call::<M>(line, has_keys)?;
                drains.call(line, &action.key, time);
                functions.insert(&line.process, &line.function);
                Event::Invoke(action)
            }
            Kind::Ok => {
                let called = events.action(&line.process, line.number)?;
                if functions.get(&line.process) != Some(&&line.function) {
                    return Err(line.to_problem("the function differs from that of the call"));
                }
                let answers = answers::<M>(line, has_keys.then_some(called.key.as_ref()))?;
                if let Some(written) = written::<M>(line, called, has_keys) {
                    events.correct(&line.process, written);
                }
                Event::Ok(answers)
            }
            Kind::Fail => Event::Fail { timed_out: line.timed_out },
            Kind::Info => Event::Info,
        };
        drains.end(line);
        events.add(&line.process, event, line.number, time)?;
    }
    let (mut history, failed) = events.finish();
    let endless_drain = drains.complete(&mut history);
    Ok(Told { endless_drain, ..Told::new(history, failed, times) })
}

/// Tells whether a call's value starts with a key. Returns `true` for all other events.
fn has_key<M: Logged>(line: &Line<'_>) -> bool {
    let rest = line.value.as_ref().ok().and_then(edn::pair).map(|(_, rest)| rest);
    let is_pair = M::values(&line.function) == Some(2);
    line.kind != Kind::Invoke || rest.is_some_and(|rest| !is_pair || edn::pair(rest).is_some())
}

fn call<M: Logged>(line: &Line<'_>, has_keys: bool) -> Result<KeyedAction<M::Action>, Problem> {
    let count = M::values(&line.function).ok_or_else(|| line.unsupported::<M>(""))?;
    let value = line.value()?;
    let (key, value) = match edn::pair(value) {
        Some((key, value)) if has_keys => {
            (edn::value(key).map_err(|what| line.to_problem(what))?, value)
        }
        Some((_, Edn::Nil)) if count == 0 => {
            return Err(line.to_problem("this call has a key, but others do not"));
        }
        _ => (None, value),
    };
    let action = M::action(&line.function, value).map_err(|what| line.unsupported::<M>(&what))?;
    Ok(KeyedAction { key, action })
}

/// Returns the write that a return event reports. Some clients know the written value only then.
fn written<M: Logged>(
    line: &Line<'_>,
    called: &KeyedAction<M::Action>,
    has_keys: bool,
) -> Option<KeyedAction<M::Action>> {
    let mut value = line.value.as_ref().ok().filter(|_| &*line.function == WRITE)?;
    if has_keys {
        let (key, rest) = edn::pair(value)?;
        if edn::value(key).ok()? != called.key {
            return None;
        }
        value = rest;
    }
    let action = M::action(WRITE, value).ok().filter(|_| !matches!(value, Edn::Nil))?;
    Some(KeyedAction { key: called.key.clone(), action })
}

/// Parses the answers of a return event. If calls have keys, `called` holds the call's key.
fn answers<M: Logged>(
    line: &Line<'_>,
    called: Option<Option<&Text>>,
) -> Result<Vec<M::Answer>, Problem> {
    // If the function takes an argument, its return only confirms that it took effect.
    if M::values(&line.function) != Some(0) {
        return M::answers(&line.function, &Edn::Nil).map_err(|what| line.unsupported::<M>(&what));
    }
    let mut value = line.value()?;
    if let Some(called) = called {
        let (key, rest) = edn::pair(value)
            .ok_or_else(|| line.to_problem("the call had a key, but its result has none"))?;
        if edn::value(key).map_err(|what| line.to_problem(what))?.as_ref() != called {
            return Err(line.to_problem("the key differs from that of the call"));
        }
        value = rest;
    }
    M::answers(&line.function, value).map_err(|what| line.unsupported::<M>(&what))
}

/// The drains that never completed. Such a drain may have removed any number of elements, so it
/// becomes one open dequeue for each enqueued element. Only the first drain of each key is needed,
/// because its open dequeues can also stand for those of later drains.
#[derive(Default)]
struct Drains {
    /// The number of enqueues, by key.
    enqueued: BTreeMap<Option<Text>, usize>,
    /// The pending drain of each process.
    pending: BTreeMap<Text, Drain>,
    /// The first drain with an unknown outcome, by key.
    unknown: BTreeMap<Option<Text>, Drain>,
}

/// The call of a drain.
struct Drain {
    key: Option<Text>,
    called: u64,
    line: usize,
}

impl Drains {
    fn call(&mut self, line: &Line<'_>, key: &Option<Text>, time: u64) {
        if &*line.function == DRAIN {
            let drain = Drain { key: key.clone(), called: time, line: line.number };
            self.pending.insert(line.process.clone(), drain);
        } else if &*line.function == ENQUEUE {
            *self.enqueued.entry(key.clone()).or_default() += 1;
        }
    }

    fn end(&mut self, line: &Line<'_>) {
        if line.kind != Kind::Invoke
            && let Some(drain) = self.pending.remove(&line.process)
            && line.kind == Kind::Info
        {
            self.add(drain);
        }
    }

    fn add(&mut self, drain: Drain) {
        let is_first = self.unknown.get(&drain.key).is_none_or(|first| drain.called < first.called);
        if is_first {
            self.unknown.insert(drain.key.clone(), drain);
        }
    }

    /// Adds the open dequeues of incomplete drains, and returns the line of the first such drain.
    fn complete<M: Model>(mut self, history: &mut Vec<Operation<Keyed<M>>>) -> Option<usize> {
        for drain in std::mem::take(&mut self.pending).into_values() {
            self.add(drain);
        }
        for (key, Drain { called, .. }) in &self.unknown {
            let drain = history.iter().find(|operation| operation.called == *called).cloned();
            let count = self.enqueued.get(key).copied().unwrap_or(0).saturating_sub(1);
            history.extend(drain.into_iter().flat_map(|drain| std::iter::repeat_n(drain, count)));
        }
        self.unknown.values().map(|drain| drain.line).min()
    }
}
