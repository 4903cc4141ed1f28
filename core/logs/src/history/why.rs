//! The reason for a contradiction in a history, in a form that makes one sentence.

use std::collections::BTreeSet;

use lockstep_histories::linearizability as checker;
use lockstep_histories::linearizability::model::Access;
use lockstep_histories::linearizability::origin::Written;
use serde::{Deserialize, Serialize};

use super::{Call, Outcome};

/// The reason for a contradiction. Operations are named by their index among its causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Why {
    /// The kind of contradiction.
    pub kind: Contradiction,
    /// The operation that shows it.
    pub last: usize,
    /// The operation that `last` contradicts; `last` itself if there is no single one.
    pub earlier: usize,
}

/// A kind of contradiction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Contradiction {
    /// `last` has read a value that `earlier` shows to have been replaced before `last` began.
    StaleRead,
    /// `last` has seen a value that nobody had written by then.
    NeverWritten,
    /// `last` has seen a value that only `earlier` wrote, and `earlier` is logged as failed.
    WrittenByFailure,
    /// `last` has acquired a lock that `earlier` still held.
    HeldTwice,
    /// `last` has dequeued the element that `earlier` dequeued.
    TakenTwice,
    /// `last` has passed over the element that `earlier` enqueued.
    PassedOver,
    /// The element of `last` was never dequeued. So many elements are lost.
    Lost(usize),
    /// The operations on an address have no order that agrees with each client's own.
    Incoherent,
    /// The operations have no order, for no simpler reason.
    NoOrder,
    /// `last` has seen a text that nobody had written, but `earlier` wrote it as a number.
    ReadAsText,
    /// `last` has seen a number that nobody had written, but `earlier` wrote it as a text.
    ReadAsNumber,
}

/// Finds the earlier operation that makes the read `last` stale, among the `causes`.
pub(super) fn overwriter<M: Written>(
    history: &[checker::Operation<M>],
    causes: &[usize],
    last: usize,
) -> Option<usize> {
    let read = &history[last];
    let Access::Read(seen) = M::access(&read.action, read.answer.as_ref()) else { return None };
    let found = M::found(&read.action, read.answer.as_ref());
    let differs = |other: &checker::Operation<M>| {
        match M::access(&other.action, other.answer.as_ref()) {
            Access::Read(state) | Access::Write(state) => state != seen,
            // An append is missed only if the value does not contain it.
            _ => M::written(&other.action, other.answer.as_ref())
                .is_some_and(|written| found.is_none_or(|found| !found.contains(&**written))),
        }
    };
    let is_before =
        |other: &checker::Operation<M>| other.returned.is_some_and(|it| it <= read.called);
    let earlier = causes.iter().filter(|it| is_before(&history[**it]) && differs(&history[**it]));
    earlier.copied().max_by_key(|index| history[*index].returned)
}

/// Looks for a simple proof that the call `last` on a lock or a queue is wrong, and returns the
/// earlier call in it. The checker's window can start after that call.
pub(super) fn of_mutex_or_queue(calls: &[Call], last: usize) -> Option<(Contradiction, usize)> {
    let wrong = &calls[last];
    let has_begun = |call: &Call| wrong.completed_us.is_none_or(|it| call.invoked_us <= it);
    let is_relevant = |(index, call): &(usize, &Call)| {
        *index != last
            && call.key == wrong.key
            && call.outcome != Outcome::Failed
            && has_begun(call)
    };
    let others: Vec<(usize, &Call)> = calls.iter().enumerate().filter(is_relevant).collect();
    match &*wrong.operation {
        ACQUIRE if wrong.answer.as_deref() == Some(DONE) => {
            holder(&others, wrong).map(|it| (Contradiction::HeldTwice, it))
        }
        DEQUEUE => of_queue(&others, wrong),
        _ => None,
    }
}

const ACQUIRE: &str = "\"acquire\"";
const RELEASE: &str = "\"release\"";
const DEQUEUE: &str = "\"dequeue\"";
const DONE: &str = "\"done\"";

fn precedes(one: &Call, other: &Call) -> bool {
    one.outcome == Outcome::Ok && one.completed_us.is_some_and(|it| it <= other.invoked_us)
}

/// Finds an earlier acquisition such that no release can lie between it and `acquire`.
fn holder(others: &[(usize, &Call)], acquire: &Call) -> Option<usize> {
    let holds = |call: &Call| &*call.operation == ACQUIRE && call.answer.as_deref() == Some(DONE);
    let earlier = others.iter().filter(|(_, call)| holds(call) && precedes(call, acquire));
    let (index, holder) = earlier.max_by_key(|(_, call)| call.invoked_us)?;
    let mut releases = others.iter().filter(|(_, call)| &*call.operation == RELEASE);
    releases.all(|(_, release)| precedes(release, holder)).then_some(*index)
}

fn of_queue(others: &[(usize, &Call)], dequeue: &Call) -> Option<(Contradiction, usize)> {
    fn enqueued(call: &Call) -> Option<&str> {
        call.operation.strip_prefix("{\"enqueue\":")?.strip_suffix('}')
    }
    fn taken(call: &Call) -> Option<&str> {
        call.answer.as_ref()?.strip_prefix("{\"value\":")?.strip_suffix('}')
    }
    let element = taken(dequeue)?;
    let with =
        |of: fn(&Call) -> Option<&str>| others.iter().filter(move |it| of(it.1) == Some(element));
    if element != "null" && with(taken).count() >= with(enqueued).count() {
        return with(taken).next_back().map(|(index, _)| (Contradiction::TakenTwice, *index));
    }
    // A dequeue without an answer may have taken any element.
    let dequeues = others.iter().filter(|(_, call)| &*call.operation == DEQUEUE);
    let gone: BTreeSet<&str> = dequeues.map(|(_, call)| taken(call)).collect::<Option<_>>()?;
    let first = with(enqueued).min_by_key(|(_, call)| call.invoked_us).map_or(dequeue, |it| it.1);
    let waits =
        |call: &Call| enqueued(call).is_some_and(|it| !gone.contains(it)) && precedes(call, first);
    others
        .iter()
        .find(|(_, call)| waits(call))
        .map(|(index, _)| (Contradiction::PassedOver, *index))
}
