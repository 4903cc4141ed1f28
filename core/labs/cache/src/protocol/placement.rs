//! The roles of the nodes: which are caches, and which is each line's *home*, the node that keeps
//! its memory and directory.

use lockstep_kernel::process::NodeId;

use super::address::Line;
use super::table::Interconnect;

/// The nodes of a run: caches first, then homes, or the bus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Placement {
    /// The connection between caches and memory.
    pub interconnect: Interconnect,
    /// The number of caches.
    pub caches: u8,
    /// The number of homes: at least one. A bus counts as one.
    pub homes: u8,
    /// The number of node IDs between the last cache and the first home. Other parts of the system
    /// use these IDs.
    ///
    /// This field is also the switch for co-location: if it is above 0, the homes run on the
    /// caches' nodes (see [`Self::node_of`]).
    pub gap: u8,
}

impl Placement {
    /// Returns a line's initial home, or the bus. If that home fails, the line may
    /// [move to another home](super::assignment).
    #[must_use]
    pub const fn home_of(&self, line: Line) -> NodeId {
        match self.interconnect {
            Interconnect::Directory => NodeId(self.caches + self.gap + line.home(self.homes)),
            Interconnect::Bus => NodeId(self.caches),
        }
    }

    /// Returns the node that runs `home`. Besides counting IDs, `gap` is the switch for
    /// co-location. If it is 0, each home is a node of its own. Otherwise the first home runs on
    /// the first cache's node, the second home on the second cache's node, and so on.
    #[must_use]
    pub const fn node_of(&self, home: NodeId) -> NodeId {
        if self.gap == 0 { home } else { NodeId(home.0 - self.caches - self.gap) }
    }

    /// Returns the index of a home among all homes, or 0 for the bus.
    #[must_use]
    pub const fn place_of_home(&self, home: NodeId) -> usize {
        home.index() - (self.caches + self.gap) as usize
    }

    /// Returns the number of nodes, including those in the gap.
    #[must_use]
    pub const fn nodes(&self) -> u8 {
        match self.interconnect {
            Interconnect::Directory => self.caches + self.gap + self.homes,
            Interconnect::Bus => self.caches + 1,
        }
    }

    /// Tells whether `node` is a cache.
    #[must_use]
    pub const fn is_cache(&self, node: NodeId) -> bool {
        node.0 < self.caches
    }

    /// Lists the caches, in order.
    pub fn caches(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.caches).map(NodeId)
    }

    /// Lists the homes, or the bus.
    pub fn homes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.caches + self.gap..self.nodes()).map(NodeId)
    }
}
