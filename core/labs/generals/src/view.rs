//! The view of the two generals.

use lockstep_framework::lab::NodeName;
use lockstep_kernel::process::NodeId;
use serde::Serialize;

/// A general's visible state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct GeneralView {
    /// The general's node in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// The node's name.
    pub name: NodeName,
    /// Whether the general is up, as opposed to crashed.
    pub up: bool,
    /// Whether the general is paused.
    pub paused: bool,
    /// The agreed number of confirmations.
    pub confirmations: u8,
    /// The highest message number received, or 0 if he made the plan and has no reply yet.
    pub heard: Option<u8>,
    /// Whether he attacked, once he has decided.
    pub attacked: Option<bool>,
}

impl GeneralView {
    /// Returns the node, whether it is up, and whether it is paused.
    pub(crate) const fn condition(&self) -> (NodeId, bool, bool) {
        (self.node, self.up, self.paused)
    }
}

/// The view of both generals.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct GeneralsView(pub Vec<GeneralView>);
