//! JSON whose long arrays are produced while they are serialized.
//!
//! The result of a long run lists a million log entries and operations. As one [`Value`] they take
//! over a gigabyte; as a [`LazyJson`] only one of them is a `Value` at a time.

use std::collections::BTreeMap;

use serde::{Serialize, Serializer};
use serde_json::Value;

/// The items of an array.
type Items<'a> = Box<dyn Iterator<Item = Value> + 'a>;

/// A JSON value that serializes to the same text as the equal [`Value`], with sorted keys.
pub enum LazyJson<'a> {
    /// A value that is in memory.
    Value(Value),
    /// An object with fields that may be lazy.
    Object(BTreeMap<String, Self>),
    /// An array with items that may be lazy.
    Array(Vec<Self>),
    /// An array whose items are produced each time it is serialized.
    Stream(Box<dyn Fn() -> Items<'a> + 'a>),
}

impl<'a> LazyJson<'a> {
    /// Makes an array that calls `items` when it is serialized.
    pub fn stream<I: Iterator<Item = Value> + 'a>(items: impl Fn() -> I + 'a) -> Self {
        Self::Stream(Box::new(move || Box::new(items())))
    }

    /// Makes an array that converts each item of `list` to JSON when it is serialized.
    pub fn of_list<T: 'a>(list: Vec<T>, json: impl Fn(&T) -> Value + Copy + 'a) -> Self {
        let list = std::rc::Rc::new(list);
        Self::stream(move || {
            let list = list.clone();
            (0..list.len()).map(move |place| json(&list[place]))
        })
    }

    /// Returns the fields of an object, so that lazy ones can be put in.
    ///
    /// # Panics
    /// If this is not an object.
    fn fields(&mut self) -> &mut BTreeMap<String, Self> {
        if let Self::Value(Value::Object(fields)) = self {
            let fields = std::mem::take(fields).into_iter();
            *self = Self::Object(fields.map(|(name, value)| (name, Self::Value(value))).collect());
        }
        let Self::Object(fields) = self else { panic!("only an object has fields") };
        fields
    }

    /// Adds a field to an object, or replaces it.
    pub fn set(&mut self, name: &str, value: Self) {
        self.fields().insert(name.to_owned(), value);
    }
}

impl Serialize for LazyJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Value(value) => value.serialize(serializer),
            Self::Object(fields) => serializer.collect_map(fields),
            Self::Array(items) => serializer.collect_seq(items),
            Self::Stream(items) => serializer.collect_seq(items()),
        }
    }
}
