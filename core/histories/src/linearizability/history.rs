//! Histories: the operations that clients observed, and windows of them.

use std::collections::BTreeMap;

use super::model::Model;
use crate::store::Text;

/// One operation of a history. Only the order of times matters, so they can be microseconds or line
/// numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation<M: Model> {
    /// The client. It only breaks ties: an operation that is called at the instant when the
    /// client's previous one in the history returned takes effect after that one.
    pub client: Text,
    /// The requested action.
    pub action: M::Action,
    /// The time of the call.
    pub called: u64,
    /// The time of the return, which is not before `called`. `None` marks an *open* operation: it
    /// may take effect at any time after its call, or never.
    pub returned: Option<u64>,
    /// The answer, or `None` to accept any. An operation that has returned must take effect even if
    /// its answer is `None`. An open one with an answer must give it only if it takes effect.
    pub answer: Option<M::Answer>,
}

/// Asserts that no operation returns before it is called.
pub(super) fn assert_times<M: Model>(history: &[Operation<M>]) {
    for (index, Operation { client, action, called, returned, .. }) in history.iter().enumerate() {
        let Some(returned) = returned else { continue };
        assert!(
            returned >= called,
            "operation {index} ({client}: {action}) returns at {returned}, before its call at \
             {called}"
        );
    }
}

/// Groups the indices of the operations by key.
pub(super) fn partition<M: Model>(history: &[Operation<M>]) -> Vec<(Option<Text>, Vec<usize>)> {
    let mut parts: BTreeMap<Option<&Text>, Vec<usize>> = BTreeMap::new();
    for (index, operation) in history.iter().enumerate() {
        parts.entry(M::key(&operation.action)).or_default().push(index);
    }
    parts.into_iter().map(|(key, indices)| (key.cloned(), indices)).collect()
}

impl<M: Model> Operation<M> {
    /// Returns this operation as observed in the window from `start` to `end`, or `None` if it lies
    /// outside. An operation called before `start` may already have taken effect, so it becomes
    /// open but keeps its answer. One that returns after `end` becomes open and loses its answer.
    pub(super) fn seen(&self, start: u64, end: u64) -> Option<Self> {
        if self.called > end || self.returned.is_some_and(|returned| returned < start) {
            return None;
        }
        let mut seen = self.clone();
        if seen.returned.is_some_and(|returned| returned > end) {
            (seen.returned, seen.answer) = (None, None);
        }
        if seen.called < start {
            seen.returned = None;
        }
        Some(seen)
    }

    /// Removes all constraints: the operation may or may not take effect, with any answer.
    pub(super) fn excused(self) -> Self {
        Self { returned: None, answer: None, ..self }
    }
}
