//! The random draws of one attempt to deal a problem. They are part of a kind, and never change.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::RandomStream;

/// A sequence of draws.
pub(super) struct Rng {
    stream: RandomStream,
    count: u64,
}

impl Rng {
    pub(super) const fn new(stream: RandomStream) -> Self {
        Self { stream, count: 0 }
    }

    /// Draws a number from `low` to `high`, both included.
    pub(super) fn between(&mut self, low: u8, high: u8) -> u8 {
        self.count += 1;
        let drawn = self.stream.between(self.count, 0, low.into(), high.into());
        u8::try_from(drawn).expect("it is at most `high`")
    }

    /// Draws one of the items, if there are any.
    pub(super) fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let mut items = Vec::from_iter(items);
        let last = u8::try_from(items.len().checked_sub(1)?).ok()?;
        Some(items.swap_remove(self.between(0, last).into()))
    }

    /// Draws `count` of the nodes, or all if there are fewer.
    pub(super) fn some(&mut self, nodes: NodeSet, count: u8) -> NodeSet {
        (0..count).fold(NodeSet::EMPTY, |drawn, _| {
            self.pick(nodes.minus(drawn).iter()).map_or(drawn, |node| drawn.with(node))
        })
    }

    /// Draws from `low` to `high` of the nodes.
    pub(super) fn several(&mut self, nodes: NodeSet, low: u8, high: u8) -> NodeSet {
        let count = self.between(low, high);
        self.some(nodes, count)
    }

    /// Draws one of the first `count` nodes.
    pub(super) fn node(&mut self, count: u8) -> NodeId {
        NodeId(self.between(0, count - 1))
    }
}
