//! Checks a history in one call: by zones where they apply, and otherwise by search.
//!
//! *Zones* (`zones.rs`) decide a history of reads and writes quickly if each value is written once.

use super::history::{Operation, assert_times, partition};
use super::judge::{Judge, Verdict, Violation};
use super::model::Model;
use super::zones::Zones;

/// Returns the default budget, in steps, for a history of this many operations: ten for each
/// operation, and at least two million.
///
/// Two million steps take a second with small states, and half a minute and a gigabyte with long
/// queues. A history that needs no search takes three steps for each operation.
#[must_use]
pub fn default_budget(operations: usize) -> u64 {
    (10 * operations as u64).max(2_000_000)
}

/// Checks a history in one call. A search costs at most twice `budget` steps: `budget` for the
/// verdict and as many again to minimize a violation. A step tries one operation and takes a few
/// hundred bytes of memory.
///
/// # Panics
/// If an operation returns before it is called.
#[must_use]
pub fn judge<M: Model>(history: &[Operation<M>], budget: u64) -> Verdict {
    judge_beginning_with(&M::State::default(), history, budget)
}

/// Checks a history like `judge`, with every object starting in the state `initial`.
///
/// # Panics
/// If an operation returns before it is called.
#[must_use]
pub fn judge_beginning_with<M: Model>(
    initial: &M::State,
    history: &[Operation<M>],
    budget: u64,
) -> Verdict {
    assert_times(history);
    // Zones cost two steps per operation: one for the operation, and one for its value's zone.
    if budget < 2 * history.len() as u64 {
        return search(initial, history, budget);
    }
    // The indices of the operations on objects that zones cannot decide.
    let mut hard = Vec::new();
    let mut detected: Option<(u64, _, _, Zones)> = None;
    for (key, indices) in partition(history) {
        let zones = Zones::new(initial, indices.iter().map(|index| (*index, &history[*index])));
        match zones.as_ref().and_then(Zones::is_ordered) {
            Some(true) => {}
            None => hard.extend(indices),
            Some(false) => {
                let zones = zones.expect("the zone check has decided this object");
                let end = zones.end();
                // Of several objects with a violation, report the one whose violation ends first.
                if detected.as_ref().is_none_or(|(earliest, ..)| end < *earliest) {
                    detected = Some((end, key, indices, zones));
                }
            }
        }
    }
    if let Some((end, key, indices, zones)) = detected {
        let found = zones.contradiction(end);
        let operations = indices.iter().map(|index| (*index, &history[*index]));
        let span = (found.start, found.end);
        let violation = Violation::new(key, operations, span, found.unorderable, found.is_least);
        return Verdict::NotLinearizable(violation);
    }
    if hard.len() == history.len() {
        return search(initial, history, budget);
    }
    hard.sort_unstable();
    let rest: Vec<Operation<M>> = hard.iter().map(|index| history[*index].clone()).collect();
    let named = |indices: Vec<usize>| indices.into_iter().map(|index| hard[index]).collect();
    match search(initial, &rest, budget) {
        Verdict::NotLinearizable(found) => Verdict::NotLinearizable(Violation {
            operations: named(found.operations),
            unorderable: named(found.unorderable),
            ..found
        }),
        other => other,
    }
}

fn search<M: Model>(initial: &M::State, history: &[Operation<M>], budget: u64) -> Verdict {
    let mut judge = Judge::beginning_with(initial, history, budget);
    while !judge.work(u64::MAX) {}
    judge.verdict().expect("the checker has finished").clone()
}

#[cfg(test)]
mod tests {
    use super::super::model::{Register, RegisterAction};
    use super::*;

    fn backwards() -> [Operation<Register>; 1] {
        let (client, action) = ("c1".into(), RegisterAction::Read);
        [Operation { client, action, called: 20, returned: Some(10), answer: None }]
    }

    #[test]
    #[should_panic(expected = "operation 0 (c1: read) returns at 10, before its call at 20")]
    fn a_return_before_its_call_panics_in_one_call() {
        let _ = judge(&backwards(), default_budget(1));
    }

    #[test]
    #[should_panic(expected = "operation 0 (c1: read) returns at 10, before its call at 20")]
    fn a_return_before_its_call_panics_in_a_new_checker() {
        let _ = Judge::new(&backwards(), default_budget(1));
    }
}
