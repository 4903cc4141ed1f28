//! Where a value came from that somebody saw: often nobody had written it, as far as is known.
//!
//! A verdict takes it for granted that what failed never happened. Where only a write that failed
//! explains what was seen, it must have happened all the same, and a person should see it.

use std::collections::BTreeSet;

use super::format::Failed;
use super::history::Operation;
use super::judge::Violation;
use super::model::Model;
use crate::raft::store::Text;

/// An object that holds what was written to it, so that one can ask who wrote what it holds.
pub trait Written: Model {
    /// What is done to a value that comes in.
    const WRITTEN: &'static str = "written";

    /// What an operation writes, unless it is known that it did not.
    #[must_use]
    fn written<'a>(_action: &'a Self::Action, _answer: Option<&Self::Answer>) -> Option<&'a Text> {
        None
    }

    /// Whether an operation leaves a value that it works out, and that nobody has named.
    #[must_use]
    fn computes(_action: &Self::Action) -> bool {
        false
    }

    /// What an operation found there.
    #[must_use]
    fn found<'a>(_action: &'a Self::Action, _answer: Option<&'a Self::Answer>) -> Option<&'a Text> {
        None
    }

    /// What the object holds at first.
    #[must_use]
    fn held(_initial: &Self::State) -> Option<&Text> {
        None
    }

    /// Whether a value can have come from these.
    #[must_use]
    fn comes_from(value: &str, written: &BTreeSet<&str>) -> bool {
        written.contains(value)
    }
}

/// A value that somebody saw though nobody had written it by then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unwritten {
    /// The value.
    pub value: Text,
    /// The writes that explain it, by place among those that failed; none: nothing does.
    pub failed: Vec<usize>,
}

/// Returns the values of that kind that the operations of a violation observed.
#[must_use]
pub fn unwritten<M: Written>(
    history: &[Operation<M>],
    failed: &[Failed<M>],
    initial: &M::State,
    found: &Violation,
) -> Vec<Unwritten> {
    let explain = |place: &usize| {
        let seen = &history[*place];
        let value = M::found(&seen.action, seen.answer.as_ref())?;
        // What was called after the answer came did not write it.
        let is_before = |operation: &Operation<M>| {
            M::key(&operation.action) == found.key.as_ref()
                && seen.returned.is_none_or(|returned| operation.called <= returned)
        };
        // A sum cannot be traced back to one write.
        let mut all = history.iter().chain(failed.iter().map(|failed| &failed.operation));
        if all.any(|operation| is_before(operation) && M::computes(&operation.action)) {
            return None;
        }
        let known: BTreeSet<&str> = history
            .iter()
            .filter(|operation| is_before(operation))
            .filter_map(|operation| M::written(&operation.action, operation.answer.as_ref()))
            .chain(M::held(initial))
            .map(|text| &**text)
            .collect();
        if M::comes_from(value, &known) {
            return None;
        }
        let tried: Vec<(usize, &str)> = (0..)
            .zip(failed)
            .filter(|(_, failed)| is_before(&failed.operation))
            .filter_map(|(place, Failed { operation, .. })| {
                Some((place, &**M::written(&operation.action, None)?))
            })
            .collect();
        // Whether it can have come from what is known and all that was tried but this.
        let explained_without = |left_out: Option<&str>| {
            let tried = tried.iter().map(|(_, text)| *text);
            let tried = tried.filter(|text| Some(*text) != left_out);
            M::comes_from(value, &known.iter().copied().chain(tried).collect())
        };
        let is_needed = |text: &str| {
            value.contains(text) && !known.contains(text) && !explained_without(Some(text))
        };
        let failed = if explained_without(None) {
            tried.iter().filter(|(_, text)| is_needed(text)).map(|(place, _)| *place).collect()
        } else {
            Vec::new()
        };
        Some(Unwritten { value: value.clone(), failed })
    };
    found.unorderable.iter().filter_map(explain).collect()
}
