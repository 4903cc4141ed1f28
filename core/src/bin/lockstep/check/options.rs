//! What `lockstep check` can be asked for.

use lexopt::{Arg, Parser, ValueExt};
use lockstep_core::recording::Model;

use crate::{Failure, HINT};

pub(super) const USAGE: &str = "\
usage: lockstep check --model MODEL --format FORMAT [--initial VALUE] [--budget STEPS] FILE

Checks whether a client history is linearizable. If not, prints the operations that show it.

MODEL is the model to check the history against:
  register    a single value: read, write, compare-and-set
  kv          a key-value store: get, put, append, compare-and-set
  mutex       a lock with one holder at a time
  queue       a first-in, first-out queue
  bag         an unordered queue: each element is dequeued at most once, after it was enqueued
  total-queue a queue that delivers at least once (Amazon SQS) and is drained at the end: every
              enqueued element must be dequeued
  coherence   shared memory: one order per address, ignoring real time (json only)
FORMAT is the file format:
  jepsen        jepsen.log, history.txt or history.edn (all models except kv and coherence)
  porcupine-kv  Porcupine's key-value histories (kv only)
  json          a list of operations, the result of `lockstep run`, or Jepsen's events as JSON

--initial VALUE  the initial value of a register or of each key (default: no value)
--budget STEPS   the maximum number of search steps (default: 2000000, more for a long history)

A read that returns nil means that there was no value, not that the result is unknown: after a
write, it is a violation. In Jepsen's files, :fail means that the operation did not happen, whatever
the reason. :info means that it may have happened or may still happen, so a timeout is :info.

Exit codes: 0 the history fits the model; 1 it does not; 2 bad input; 3 undecided (out of budget).
";

/// How a history is written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    Jepsen,
    PorcupineKv,
    Json,
}

pub(super) struct Options {
    pub(super) object: Model,
    pub(super) format: Format,
    pub(super) file: String,
    /// What a register or each key holds at first, as it was typed.
    pub(super) initial: Option<String>,
    pub(super) budget: Option<u64>,
}

/// The value of an option that names one of a few things.
fn named<T: Copy>(parser: &mut Parser, option: &str, all: &[(&str, T)]) -> Result<T, Failure> {
    let name = parser.value()?.string()?;
    let found = all.iter().find(|(known, _)| *known == name);
    found.map(|(_, value)| *value).ok_or_else(|| {
        let known: Vec<&str> = all.iter().map(|(known, _)| *known).collect();
        Failure::Input(format!("{option}: unknown value {name:?}; possible: {}", known.join(", ")))
    })
}

impl Options {
    /// `None`: somebody only wants to know what there is.
    pub(super) fn read(mut parser: Parser) -> Result<Option<Self>, Failure> {
        let (mut object, mut format, mut file) = (None, None, None);
        let (mut initial, mut budget) = (None, None);
        while let Some(option) = parser.next()? {
            match option {
                Arg::Short('h') | Arg::Long("help") => return Ok(None),
                Arg::Long("model") => {
                    let all = Model::ALL.map(|model| (model.name(), model));
                    object = Some(named(&mut parser, "--model", &all)?);
                }
                Arg::Long("format") => {
                    let all = [
                        ("jepsen", Format::Jepsen),
                        ("porcupine-kv", Format::PorcupineKv),
                        ("json", Format::Json),
                    ];
                    format = Some(named(&mut parser, "--format", &all)?);
                }
                Arg::Long("initial") => initial = Some(parser.value()?.string()?),
                Arg::Long("budget") => budget = Some(parser.value()?.parse()?),
                Arg::Value(value) if file.is_none() => file = Some(value.string()?),
                other => return Err(other.unexpected().into()),
            }
        }
        let missing = |what: &str| Failure::Input(format!("{what}; {HINT}"));
        let object = object.ok_or_else(|| missing("--model is missing"))?;
        if initial.is_some() && !matches!(object, Model::Register | Model::Kv) {
            let what = "--initial: only the register and kv models have an initial value";
            return Err(Failure::Input(what.to_owned()));
        }
        Ok(Some(Self {
            object,
            format: format.ok_or_else(|| missing("--format is missing"))?,
            file: file.ok_or_else(|| missing("check: missing FILE"))?,
            initial,
            budget,
        }))
    }
}
