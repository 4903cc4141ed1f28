//! Who is who: which nodes are caches, and where each line is at home.

use super::address::Line;
use super::table::Interconnect;
use crate::sim::process::NodeId;

/// The nodes of a run: caches first, then homes, or the bus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Placement {
    /// How caches and memory are connected.
    pub interconnect: Interconnect,
    /// How many caches there are.
    pub caches: u8,
    /// How many homes there are: at least one; a bus is one.
    pub homes: u8,
    /// How many numbers lie between the last cache and the first home, which belong to others.
    pub gap: u8,
}

impl Placement {
    /// Returns the first home of a line, or the bus. A store may [move](super::assignment) it.
    #[must_use]
    pub const fn home_of(&self, line: Line) -> NodeId {
        match self.interconnect {
            Interconnect::Directory => NodeId(self.caches + self.gap + line.home(self.homes)),
            Interconnect::Bus => NodeId(self.caches),
        }
    }

    /// The node on which a home lives. Where there is a gap, homes live with the first caches.
    #[must_use]
    pub const fn node_of(&self, home: NodeId) -> NodeId {
        if self.gap == 0 { home } else { NodeId(home.0 - self.caches - self.gap) }
    }

    /// The place of a home, or of the bus, among all of them.
    #[must_use]
    pub const fn place_of_home(&self, home: NodeId) -> usize {
        home.index() - (self.caches + self.gap) as usize
    }

    /// How many nodes there are, those included that belong to others.
    #[must_use]
    pub const fn nodes(&self) -> u8 {
        match self.interconnect {
            Interconnect::Directory => self.caches + self.gap + self.homes,
            Interconnect::Bus => self.caches + 1,
        }
    }

    /// Whether a node is a cache.
    #[must_use]
    pub const fn is_cache(&self, node: NodeId) -> bool {
        node.0 < self.caches
    }

    /// The caches, in order.
    pub fn caches(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.caches).map(NodeId)
    }

    /// The homes, or the bus.
    pub fn homes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.caches + self.gap..self.nodes()).map(NodeId)
    }
}
