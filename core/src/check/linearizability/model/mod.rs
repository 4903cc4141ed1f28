//! Sequential objects: what a history is compared with.
//!
//! Each is a deterministic function from a state and an action to the next state and an answer.
//! States are compared, copied and remembered in great number, so they are small or share what they
//! hold.

mod bag;
mod keyed;
mod kv;
mod mutex;
mod queue;
mod register;

use std::fmt::{self, Debug, Display};

use serde::Deserialize;
use serde::de::{Deserializer, Error};

pub use self::bag::{Bag, BagAction, by_element};
pub use self::keyed::{Keyed, KeyedAction};
pub use self::kv::{Kv, KvAction};
pub use self::mutex::{Mutex, MutexAction, MutexAnswer};
pub use self::queue::{Line, Queue, QueueAction};
pub use self::register::{Register, RegisterAction};
use crate::raft::store::Text;

/// A sequential object.
pub trait Model: Clone + Debug {
    /// What it can be asked to do.
    type Action: Clone + Ord + Debug + Display;
    /// What it says in return.
    type Answer: Clone + Ord + Debug + Display;
    /// What it remembers; the default is what it begins with.
    type State: Clone + Ord + Debug + Default;

    /// Which of several independent objects an action is about, where there are several.
    #[must_use]
    fn key(_action: &Self::Action) -> Option<&Text> {
        None
    }

    /// Carries out an action.
    #[must_use]
    fn apply(state: &Self::State, action: &Self::Action) -> (Self::State, Self::Answer);

    /// What an operation has to do with the object's state, where it only reads or replaces it.
    #[must_use]
    fn access(_action: &Self::Action, _answer: Option<&Self::Answer>) -> Access<Self::State> {
        Access::Other
    }
}

/// What an operation has to do with the state of its object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Access<S> {
    /// It found this state, and left it.
    Read(S),
    /// It left this state, whatever there was before.
    Write(S),
    /// It changed nothing, and nothing is known of what it found.
    Nothing,
    /// Something else.
    Other,
}

/// Reads a value as JSON spells it; `None` for `null`.
fn spelled<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Text>, D::Error> {
    match serde_json::Value::deserialize(deserializer)? {
        serde_json::Value::Null => Ok(None),
        serde_json::Value::Array(_) | serde_json::Value::Object(_) => {
            Err(D::Error::custom("a value must be a string, a number, a boolean or null"))
        }
        value => Ok(Some(value.to_string().into())),
    }
}

/// Reads a value that is something.
fn something<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Text, D::Error> {
    spelled(deserializer)?.ok_or_else(|| D::Error::custom("null cannot be enqueued"))
}

/// Writes what a register holds, or a queue gave.
fn write_value(formatter: &mut fmt::Formatter<'_>, value: Option<&Text>) -> fmt::Result {
    formatter.write_str(value.map_or("nil", |value| value))
}

/// What registers and queues answer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ValueAnswer {
    /// It was done.
    Done,
    /// What was read or taken, if anything.
    #[serde(deserialize_with = "spelled")]
    Value(Option<Text>),
    /// Whether a compare-and-set found what it expected, and wrote.
    Swapped(bool),
}

impl Display for ValueAnswer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done => formatter.write_str("ok"),
            Self::Value(value) => write_value(formatter, value.as_ref()),
            Self::Swapped(swapped) => write!(formatter, "{swapped}"),
        }
    }
}
