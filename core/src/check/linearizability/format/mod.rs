//! Histories as files: the formats that `lockstep check` reads.
//!
//! - [`jepsen`]: what Jepsen writes: its log, `history.txt` and `history.edn`.
//! - [`porcupine`]: Porcupine's histories of a key-value store, one event a line.
//! - [`json`]: operations as JSON, such as the `history` of a run's result.
//! - [`json_events`]: the events of the first two, written as JSON.
//!
//! A file comes from outside: what is wrong with it is said with its line. The first two are
//! Clojure's data, whose reader comes with the feature `recording`.

#[cfg(feature = "recording")]
pub(crate) mod edn;
#[cfg(feature = "recording")]
mod events;
#[cfg(feature = "recording")]
pub mod jepsen;
pub mod json;
#[cfg(feature = "recording")]
pub mod json_events;
#[cfg(feature = "recording")]
mod nesting;
#[cfg(feature = "recording")]
pub mod porcupine;
mod spelling;

use std::collections::BTreeSet;
use std::fmt;

use super::history::Operation;
use super::model::Model;

/// What is wrong with a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line, from 1; 0 where it is about the file as a whole.
    pub line: usize,
    /// What is wrong there.
    pub what: String,
}

impl Problem {
    fn new(line: usize, what: impl Into<String>) -> Self {
        Self { line, what: what.into() }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => formatter.write_str(&self.what),
            line => write!(formatter, "line {line}: {}", self.what),
        }
    }
}

/// An operation that was never carried out, as its client was told.
#[derive(Clone, Debug)]
pub struct Failed<M: Model> {
    /// The operation. It has no answer.
    pub operation: Operation<M>,
    /// Whether the reason was a timeout, after which nobody knows: it may have been carried out.
    pub timed_out: bool,
}

/// Whether a reason, or what else a client wrote down, speaks of a timeout.
#[cfg(feature = "recording")]
fn speaks_of_timeout(reason: &str) -> bool {
    let reason = reason.to_lowercase();
    ["timeout", "timed out", "timed-out"].iter().any(|words| reason.contains(words))
}

/// What a file has told.
#[derive(Clone, Debug)]
pub struct Told<M: Model> {
    /// The operations.
    pub history: Vec<Operation<M>>,
    /// Those that were never carried out.
    pub failed: Vec<Failed<M>>,
    /// The first line in which a queue began to be drained by somebody who never said what came
    /// out.
    pub endless_drain: Option<usize>,
    /// What their times are.
    pub times: Times,
    /// How many events of the nemesis were left out: it breaks things, and asks for nothing.
    pub nemesis: usize,
    /// How many versions of values were left out.
    pub versions: usize,
    /// How many lines were left out that are no events.
    pub other_lines: usize,
    /// The unknown fields of operations and events that lack an optional field. They were left out,
    /// and one of them may have been meant as that field.
    pub unknown_fields: BTreeSet<String>,
}

impl<M: Model> Told<M> {
    /// Of a file of which nothing was left out.
    pub(crate) fn new(history: Vec<Operation<M>>, failed: Vec<Failed<M>>, times: Times) -> Self {
        let (nemesis, versions, other_lines, unknown_fields) = Default::default();
        let endless_drain = None;
        Self {
            history,
            failed,
            endless_drain,
            times,
            nemesis,
            versions,
            other_lines,
            unknown_fields,
        }
    }

    /// The same of other objects. An operation may have no counterpart there.
    #[must_use]
    pub fn map<N: Model>(self, map: impl Fn(Operation<M>) -> Option<Operation<N>>) -> Told<N> {
        let Self { history, failed, endless_drain, times, nemesis, versions, other_lines, .. } =
            self;
        let failed = failed.into_iter().filter_map(|Failed { operation, timed_out }| {
            map(operation).map(|operation| Failed { operation, timed_out })
        });
        Told {
            failed: failed.collect(),
            history: history.into_iter().filter_map(map).collect(),
            endless_drain,
            times,
            nemesis,
            versions,
            other_lines,
            unknown_fields: self.unknown_fields,
        }
    }
}

/// What the times of a history are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Times {
    /// The lines of a file, from 1.
    Lines,
    /// Its events, from 1, where several stand on a line.
    Events,
    /// Microseconds.
    Microseconds,
}

impl Times {
    /// How events are numbered that begin in these lines: a line tells more, if it tells enough.
    #[cfg(feature = "recording")]
    fn of(lines: impl Iterator<Item = usize> + Clone) -> Self {
        let next = lines.clone().skip(1);
        if lines.zip(next).all(|(line, next)| line < next) { Self::Lines } else { Self::Events }
    }

    /// The time of an event, by its line and how many came before it.
    #[cfg(feature = "recording")]
    const fn at(self, line: usize, before: usize) -> u64 {
        match self {
            Self::Lines => line as u64,
            Self::Events | Self::Microseconds => before as u64 + 1,
        }
    }
}
