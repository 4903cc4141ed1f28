//! The lab-specific part of a view, and of a message's view.

use std::any::Any;
use std::rc::Rc;

pub use erased_serde::Serialize as Serializable;
use lockstep_kernel::process::NodeId;
use serde::{Serialize, Serializer};

use super::Lab;
use super::erased::{Printable, Same, erased};
use crate::lab::NodeName;
use crate::lab::declared::{self, Fields};

/// A typed lab's own view. Its key in results is the lab's name.
pub trait TypedView: Same + Printable {
    /// Returns the lab.
    fn lab(&self) -> Lab;

    /// Returns the lab-specific nodes as (node, is up, is paused).
    fn conditions(&self) -> Vec<(NodeId, bool, bool)>;

    /// Returns the leader of a server's cluster, if the lab has several clusters.
    fn cluster_leader(&self, _server: NodeName) -> Option<Option<NodeName>> {
        None
    }

    /// Returns the view of another lab whose protocol runs in this one.
    fn layer(&self, _: Lab) -> Option<&dyn Any> {
        None
    }
}

erased!(TypedView in AnyView);

/// The lab-specific part of a view.
#[derive(Clone, Debug, PartialEq)]
pub enum AnyView {
    /// A typed lab.
    Typed(Rc<dyn TypedView>),
    /// A declared lab. Its fields stand in results without a key of their own.
    Declared(declared::View),
}

impl AnyView {
    /// Returns the view of `lab`, which may be a layer of this one.
    #[must_use]
    pub fn of<T: TypedView>(&self, lab: Lab) -> Option<&T> {
        let Self::Typed(view) = self else { return None };
        self.get().or_else(|| view.layer(lab)?.downcast_ref())
    }

    /// Returns the leader of a server's cluster, if the lab has several clusters.
    #[must_use]
    pub fn leader_of(&self, server: NodeName) -> Option<Option<NodeName>> {
        if let Self::Typed(view) = self { view.cluster_leader(server) } else { None }
    }

    /// Returns the lab-specific nodes as (node, is up, is paused).
    #[must_use]
    pub fn nodes(&self) -> Vec<(NodeId, bool, bool)> {
        match self {
            Self::Typed(view) => view.conditions(),
            Self::Declared(view) => {
                view.nodes.iter().map(|it| (it.node, it.up, it.paused)).collect()
            }
        }
    }
}

impl Serialize for AnyView {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Typed(view) => keyed(view.lab(), view.lab().name(), &**view, serializer),
            Self::Declared(view) => view.serialize(serializer),
        }
    }
}

/// A typed lab's view of one of its messages.
pub trait TypedMessageView: Same + Printable {
    /// Returns the lab.
    fn lab(&self) -> Lab;

    /// Returns its key in results.
    fn key(&self) -> &'static str;
}

erased!(TypedMessageView in AnyMessageView: Eq);

/// The lab-specific part of a message's view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyMessageView {
    /// A message of a typed lab.
    Typed(Rc<dyn TypedMessageView>),
    /// A message that is only a number.
    Number(u8),
    /// The contents of a message of a declared lab.
    Fields(Fields),
}

impl Serialize for AnyMessageView {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Typed(view) => keyed(view.lab(), view.key(), &**view, serializer),
            Self::Number(number) => serializer.collect_map([("number", number)]),
            Self::Fields(fields) => serializer.collect_map([("fields", fields)]),
        }
    }
}

/// A function that returns a typed lab's view, or its view of a message, as a value that can be
/// written. It is no method of the view, so that the lab's chunk of the page need not hold the
/// code.
pub type ViewWriter = dyn Fn(&dyn Any) -> Option<&dyn Serializable> + Sync;

/// Returns a view for writing, if it has type `T`.
#[must_use]
pub fn seen_as<T: Any + Serializable>(view: &dyn Any) -> Option<&dyn Serializable> {
    Some(view.downcast_ref::<T>()?)
}

/// Writes a lab's view under a key.
fn keyed<S: Serializer>(
    lab: Lab,
    key: &str,
    view: &dyn Any,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map([(key, lab.view_writer()(view))])
}
