//! What there is to see of the two generals.

use serde::Serialize;

use crate::lab::NodeName;
use crate::sim::process::NodeId;

/// What there is to see of a general.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct GeneralView {
    /// The number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// The name.
    pub name: NodeName,
    /// Whether he is there: he has not crashed.
    pub up: bool,
    /// Whether he is frozen.
    pub paused: bool,
    /// How many confirmations there are to be.
    pub confirmations: u8,
    /// The number of the last message that has come to him; 0: he made the plan, and none has.
    pub heard: Option<u8>,
    /// Whether he attacked, once it has been decided.
    pub attacked: Option<bool>,
}

impl GeneralView {
    /// The node, whether it is up, and whether it is paused.
    pub(crate) const fn condition(&self) -> (NodeId, bool, bool) {
        (self.node, self.up, self.paused)
    }
}
