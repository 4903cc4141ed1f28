//! A key-value store.

use std::collections::BTreeSet;
use std::fmt::{self, Display};

use serde::Deserialize;

use super::{Access, Model};
use crate::linearizability::origin::Written;
use crate::store;
use crate::store::Text;

/// The lab's key-value store: get, put, append, compare-and-set and add. Keys are independent and
/// start unset, so the state is the value of one key.
#[derive(Clone, Debug)]
pub struct Kv;

/// An action on the store. It extends [`store::Operation`]: a put can unset a key, and a
/// compare-and-set can expect an unset key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KvAction {
    /// Sets a key to a value, or unsets it.
    Put(Text, Option<Text>),
    /// Reads a key.
    Get(Text),
    /// Appends text to a key's value. An unset key counts as empty.
    Append(Text, Text),
    /// Sets a key to the second value if it holds the first.
    #[serde(rename = "cas")]
    CompareAndSet(Text, Option<Text>, Text),
    /// Adds to a key's integer value. A key that holds no integer counts as 0.
    Add(Text, u32),
}

impl From<store::Operation> for KvAction {
    fn from(operation: store::Operation) -> Self {
        match operation {
            store::Operation::Put(key, value) => Self::Put(key, Some(value)),
            store::Operation::Get(key) => Self::Get(key),
            store::Operation::Append(key, value) => Self::Append(key, value),
            store::Operation::CompareAndSet(key, old, new) => {
                Self::CompareAndSet(key, Some(old), new)
            }
            store::Operation::Add(key, amount) => Self::Add(key, amount),
        }
    }
}

impl Display for KvAction {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let value = |value: &Option<Text>| value.clone().unwrap_or_else(|| "—".into());
        match self {
            Self::Put(key, new) => write!(formatter, "put {key} {}", value(new)),
            Self::Get(key) => write!(formatter, "get {key}"),
            Self::Append(key, more) => write!(formatter, "append {key} {more}"),
            Self::CompareAndSet(key, old, new) => {
                write!(formatter, "cas {key} {} {new}", value(old))
            }
            Self::Add(key, amount) => write!(formatter, "add {key} {amount}"),
        }
    }
}

impl Model for Kv {
    type Action = KvAction;
    type Answer = store::Answer;
    type State = Option<Text>;

    fn key(action: &KvAction) -> Option<&Text> {
        match action {
            KvAction::Put(key, _)
            | KvAction::Get(key)
            | KvAction::Append(key, _)
            | KvAction::CompareAndSet(key, _, _)
            | KvAction::Add(key, _) => Some(key),
        }
    }

    /// Applies the rules of [`store::Store`] to one key. They are implemented again here, because a
    /// checker that called the code under test would share its bugs.
    fn apply(state: &Self::State, action: &KvAction) -> (Self::State, store::Answer) {
        match action {
            KvAction::Put(_, value) => (value.clone(), store::Answer::Done),
            KvAction::Get(_) => (state.clone(), store::Answer::Value(state.clone())),
            KvAction::Append(_, value) => {
                let held = state.as_deref().unwrap_or_default();
                (Some(format!("{held}{value}").into()), store::Answer::Done)
            }
            KvAction::CompareAndSet(_, old, new) => {
                let found = state == old;
                let next = if found { Some(new.clone()) } else { state.clone() };
                (next, store::Answer::Swapped(found))
            }
            KvAction::Add(_, amount) => {
                let held: i64 = state.as_ref().and_then(|held| held.parse().ok()).unwrap_or(0);
                let sum = held.saturating_add(i64::from(*amount));
                (Some(sum.to_string().into()), store::Answer::Done)
            }
        }
    }

    fn access(action: &KvAction, answer: Option<&store::Answer>) -> Access<Option<Text>> {
        match (action, answer) {
            (KvAction::Get(_), Some(store::Answer::Value(found))) => Access::Read(found.clone()),
            (KvAction::Get(_), None) => Access::Nothing,
            (KvAction::Put(_, value), None | Some(store::Answer::Done)) => {
                Access::Write(value.clone())
            }
            _ => Access::Other,
        }
    }
}

impl Written for Kv {
    fn written<'a>(action: &'a KvAction, answer: Option<&store::Answer>) -> Option<&'a Text> {
        match action {
            KvAction::Put(_, new) => new.as_ref(),
            KvAction::Append(_, more) => Some(more),
            KvAction::CompareAndSet(_, _, new) => {
                (answer != Some(&store::Answer::Swapped(false))).then_some(new)
            }
            KvAction::Get(_) | KvAction::Add(..) => None,
        }
    }

    fn computes(action: &KvAction) -> bool {
        matches!(action, KvAction::Add(..))
    }

    fn found<'a>(action: &'a KvAction, answer: Option<&'a store::Answer>) -> Option<&'a Text> {
        match (action, answer?) {
            (_, store::Answer::Value(found)) => found.as_ref(),
            (KvAction::CompareAndSet(_, old, _), store::Answer::Swapped(true)) => old.as_ref(),
            _ => None,
        }
    }

    fn held(initial: &Option<Text>) -> Option<&Text> {
        initial.as_ref()
    }

    /// Tells whether `value` is a concatenation of written strings, as appends produce.
    fn comes_from(value: &str, written: &BTreeSet<&str>) -> bool {
        let lengths: BTreeSet<usize> = written.iter().map(|text| text.len()).collect();
        // `reached[i]` is true if the first `i` bytes are such a concatenation.
        let mut reached = vec![false; value.len() + 1];
        reached[0] = true;
        for start in 0..value.len() {
            if !reached[start] {
                continue;
            }
            for length in &lengths {
                let part = value.get(start..start + length);
                if part.is_some_and(|part| written.contains(part)) {
                    reached[start + length] = true;
                }
            }
        }
        reached[value.len()]
    }
}
