//! Named values: the visible contents of a declared lab's nodes, messages and trace events.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use serde::{Serialize, Serializer};

use crate::lab::about::Field;
use crate::lab::{Names, NodeName};

/// The value of a field. `bool`, integers, texts, `NodeId`, `NodeSet` and an `Option` of any of
/// them convert to it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    /// No value.
    Nothing,
    /// Yes or no.
    Flag(bool),
    /// A number.
    Number(u64),
    /// A text that needs no translation.
    Text(String),
    /// A set of nodes, shown by their names.
    Nodes(NodeSet),
}

impl Value {
    /// Formats the value as queries answer it. Returns `None` for no value or no nodes.
    #[must_use]
    pub fn text(&self, names: Names) -> Option<String> {
        match self {
            Self::Nothing => None,
            Self::Flag(flag) => Some(if *flag { "yes" } else { "no" }.to_owned()),
            Self::Number(number) => Some(number.to_string()),
            Self::Text(text) => Some(text.clone()),
            Self::Nodes(nodes) => {
                let named = nodes.iter().map(|node| NodeName::to_string(&names.name(node)));
                named.reduce(|all, name| format!("{all} {name}"))
            }
        }
    }
}

macro_rules! values_from {
    ($($type:ty => $variant:ident,)+) => { $(
        impl From<$type> for Value {
            fn from(value: $type) -> Self {
                Self::$variant(value.into())
            }
        }
    )+ };
}

values_from! {
    bool => Flag, u8 => Number, u32 => Number, u64 => Number, String => Text, NodeSet => Nodes,
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<NodeId> for Value {
    fn from(node: NodeId) -> Self {
        Self::Nodes(NodeSet::of(node))
    }
}

impl<T: Into<Self>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Nothing, Into::into)
    }
}

/// Named values, in the order in which they are shown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Fields(Vec<(&'static str, Value)>);

impl Fields {
    /// Creates an empty list.
    #[must_use]
    pub const fn new() -> Self {
        Self(Vec::new())
    }

    /// Appends a field.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<Value>) -> Self {
        self.0.push((name, value.into()));
        self
    }

    /// Tells whether there are no fields.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the value of a field.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Value> {
        self.iter().find(|(own, _)| *own == name).map(|(_, value)| value)
    }

    /// Lists the fields in order.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, &Value)> {
        self.0.iter().map(|(name, value)| (*name, value))
    }

    /// Replaces node numbers with names, for a view.
    pub(super) fn named(mut self, names: Names) -> Self {
        for (_, value) in &mut self.0 {
            if matches!(value, Value::Nodes(_)) {
                *value = value.text(names).into();
            }
        }
        self
    }

    /// Formats each value, with a dash for none.
    #[must_use]
    pub fn texts(&self, names: Names) -> Vec<Field> {
        let text = |value: &Value| value.text(names).unwrap_or_else(|| "—".to_owned());
        self.iter().map(|(name, value)| (name, text(value))).collect()
    }
}

impl Serialize for Fields {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Nothing => serializer.serialize_none(),
            Self::Flag(flag) => serializer.serialize_bool(*flag),
            Self::Number(number) => serializer.serialize_u64(*number),
            Self::Text(text) => serializer.serialize_str(text),
            Self::Nodes(nodes) => serializer.collect_seq(nodes.iter()),
        }
    }
}
