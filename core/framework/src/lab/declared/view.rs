//! The visible state of a declared lab.

use std::any::Any;
use std::fmt;
use std::rc::Rc;

use lockstep_kernel::process::NodeId;
use serde::{Serialize, Serializer};

use super::{Fields, Label, Tone};
use crate::lab::{LabView, NodeName};
use crate::registry::AnyView;
use crate::registry::erased::Value;

/// The lab-specific part of a declared lab's view.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct View {
    /// The nodes that run the lab's protocol. The store's clients are in [`LabView::clients`].
    pub nodes: Vec<NodeView>,
    /// The second copy of each node that is [split](lockstep_kernel::liar).
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub twins: Vec<NodeView>,
    /// The facts about the whole run: see [`Protocol::facts`](super::Protocol::facts).
    #[serde(skip_serializing_if = "Fields::is_empty")]
    pub facts: Fields,
    /// The data for the lab's own picture, if it has one.
    #[serde(skip)]
    pub picture: Option<Picture>,
}

/// The data for a lab's own picture: a value of a type that only this lab knows.
#[derive(Clone)]
pub struct Picture(Rc<dyn Value>);

impl Picture {
    /// Wraps the data.
    pub fn new(data: impl Any + Eq + std::hash::Hash) -> Self {
        Self(Rc::new(data))
    }
}

impl PartialEq for Picture {
    fn eq(&self, other: &Self) -> bool {
        (*self.0).is_same(&*other.0)
    }
}

impl Eq for Picture {}

impl fmt::Debug for Picture {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Picture")
    }
}

/// The visible state of a declared lab's node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NodeView {
    /// The node's number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// The node's name.
    pub name: NodeName,
    /// Whether the node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// The protocol's state. For a node that is down, the state that it would recover in.
    #[serde(serialize_with = "state_name")]
    pub state: &'static Label<Tone>,
    /// The protocol's variables.
    pub fields: Fields,
}

fn state_name<S: Serializer>(state: &Label<Tone>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(state.name)
}

impl LabView {
    /// Returns the lab-specific part, if the lab is a declared one.
    #[must_use]
    pub const fn declared(&self) -> Option<&View> {
        if let Some(AnyView::Declared(view)) = &self.own { Some(view) } else { None }
    }

    /// Returns the nodes of a declared lab; none in other labs.
    #[must_use]
    pub fn declared_nodes(&self) -> &[NodeView] {
        self.declared().map_or(&[], |view| &view.nodes)
    }

    /// Returns the data for a declared lab's own picture, if it has type `T`.
    #[must_use]
    pub fn picture<T: 'static>(&self) -> Option<&T> {
        let data: &dyn Any = &*self.declared()?.picture.as_ref()?.0;
        data.downcast_ref()
    }
}
