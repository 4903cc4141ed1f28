//! Traces observed values that no known write explains.
//!
//! The checker assumes that a failed operation never took effect. If only a failed write explains
//! an observed value, that write must have taken effect anyway, and the report should say so.

use std::collections::BTreeSet;

use super::format::Failed;
use super::history::Operation;
use super::judge::Violation;
use super::model::Model;
use crate::store::Text;

/// A model that stores written values, so that an observed value can be traced to its writes.
pub trait Written: Model {
    /// The word for a stored value in reports, such as "written" or "enqueued".
    const WRITTEN: &'static str = "written";

    /// Returns the value that an operation writes, unless it is known not to have written.
    #[must_use]
    fn written<'a>(_action: &'a Self::Action, _answer: Option<&Self::Answer>) -> Option<&'a Text> {
        None
    }

    /// Tells whether an action computes the value that it writes, as an addition does.
    #[must_use]
    fn computes(_action: &Self::Action) -> bool {
        false
    }

    /// Returns the value that an operation observed.
    #[must_use]
    fn found<'a>(_action: &'a Self::Action, _answer: Option<&'a Self::Answer>) -> Option<&'a Text> {
        None
    }

    /// Returns the value in the initial state.
    #[must_use]
    fn held(_initial: &Self::State) -> Option<&Text> {
        None
    }

    /// Tells whether `value` can result from writing the values in `written`.
    #[must_use]
    fn comes_from(value: &str, written: &BTreeSet<&str>) -> bool {
        written.contains(value)
    }
}

/// A value that a client observed although no operation had written it by then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unwritten {
    /// The value.
    pub value: Text,
    /// The indices of the failed writes that explain the value. Empty if none does.
    pub failed: Vec<usize>,
}

/// Returns the values that a violation's unorderable operations observed, but that neither the
/// initial state nor a write in `history` explains.
#[must_use]
pub fn unwritten<M: Written>(
    history: &[Operation<M>],
    failed: &[Failed<M>],
    initial: &M::State,
    found: &Violation,
) -> Vec<Unwritten> {
    let explain = |index: &usize| {
        let seen = &history[*index];
        let value = M::found(&seen.action, seen.answer.as_ref())?;
        // An operation called after the observer returned cannot have written the value.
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
            .filter_map(|(index, Failed { operation, .. })| {
                Some((index, &**M::written(&operation.action, None)?))
            })
            .collect();
        // Tells whether the known writes and the failed ones, except `left_out`, explain the value.
        let explained_without = |left_out: Option<&str>| {
            let tried = tried.iter().map(|(_, text)| *text);
            let tried = tried.filter(|text| Some(*text) != left_out);
            M::comes_from(value, &known.iter().copied().chain(tried).collect())
        };
        let is_needed = |text: &str| {
            value.contains(text) && !known.contains(text) && !explained_without(Some(text))
        };
        let failed = if explained_without(None) {
            tried.iter().filter(|(_, text)| is_needed(text)).map(|(index, _)| *index).collect()
        } else {
            Vec::new()
        };
        Some(Unwritten { value: value.clone(), failed })
    };
    found.unorderable.iter().filter_map(explain).collect()
}

/// A write of a value that differs from an observed one only in its type, as `4` does from `"4"`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lookalike {
    /// The index of the write.
    pub write: usize,
    /// Whether a text was written, and a number observed. Otherwise it is the reverse.
    pub is_text: bool,
}

/// Finds the last write before a violation's end that has stored `value` as a number instead of a
/// text, or the reverse. That is a common mistake in the client of a test.
#[must_use]
pub fn lookalike<M: Written>(
    history: &[Operation<M>],
    found: &Violation,
    value: &str,
) -> Option<Lookalike> {
    let unquoted = value.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    let number = unquoted.unwrap_or(value);
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    if !number.strip_prefix('-').unwrap_or(number).splitn(2, '.').all(is_digits) {
        return None;
    }
    let other = unquoted.map_or_else(|| format!("\"{number}\""), str::to_owned);
    let write = history.iter().rposition(|operation| {
        M::key(&operation.action) == found.key.as_ref()
            && operation.called <= found.to
            && M::written(&operation.action, operation.answer.as_ref())
                .is_some_and(|written| **written == *other)
    })?;
    Some(Lookalike { write, is_text: unquoted.is_none() })
}
