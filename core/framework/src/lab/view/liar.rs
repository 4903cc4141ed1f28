//! The view of a server that lies.

use lockstep_kernel::liar::Edit;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use serde::Serialize;

use crate::lab::cluster::server::Named;
use crate::lab::{Names, NodeName};

/// A server that lies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LiarView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// The peers of its first and second copy, if it is split.
    pub sides: Option<[Vec<NodeName>; 2]>,
    /// The way in which it alters its messages, if it does.
    #[serde(serialize_with = "edit_name")]
    pub edit: Option<Edit>,
    /// The receivers of the altered messages.
    pub towards: Vec<NodeName>,
}

#[expect(clippy::ref_option, clippy::trivially_copy_pass_by_ref, reason = "serde's signature")]
fn edit_name<S: serde::Serializer>(edit: &Option<Edit>, serializer: S) -> Result<S::Ok, S::Error> {
    edit.map(Edit::name).serialize(serializer)
}

/// Builds the view of a node, if it lies.
pub(super) fn liar_view(names: Names, (id, name, node): Named<'_>) -> Option<LiarView> {
    let named = |nodes: NodeSet| nodes.iter().map(|node| names.name(node)).collect();
    node.lies().then(|| LiarView {
        node: id,
        name,
        sides: node.twin().map(|twin| twin.sides.map(named)),
        edit: node.tampering().map(|tampering| tampering.edit),
        towards: node.tampering().map_or_else(Vec::new, |tampering| named(tampering.towards)),
    })
}
