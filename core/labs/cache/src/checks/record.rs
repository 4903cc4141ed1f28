//! The monitor's records of lines, caches and homes.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use crate::protocol::address::{Line, Word, Words};
use crate::protocol::lease::Tenancy;
use crate::protocol::state::{CacheState, DirectoryState};

/// The state of a line across all nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct LineRecord {
    /// The latest write, in coherence order.
    pub words: Words,
    /// The contents that a usable copy had last. Kept only where there is a store.
    pub visible: Words,
    /// The node that wrote last.
    pub writer: Option<NodeId>,
    /// The alternative to `words` after the home has reported a possible loss: the line holds
    /// either the contents of memory or the latest write. The next writer settles which. Until then
    /// the lost data may reappear, and be lost again.
    pub before_loss: Option<Words>,
    /// Whether the bus is serving a request for the line, or its home has a grant open.
    pub busy: bool,
    /// The caches that may read their copy.
    pub readers: NodeSet,
    /// The caches that may write their copy.
    pub writers: NodeSet,
    /// The caches that have the line in a transient state.
    pub unstable: NodeSet,
    /// The directory state when the home was last observed.
    pub directory: DirectoryState,
    /// The owner according to the directory.
    pub owner: Option<NodeId>,
    /// The sharers according to the directory.
    pub sharers: NodeSet,
    /// The contents of memory.
    pub memory: Words,
    /// The cache whose modified copy may be newer than memory, and since when, in microseconds of
    /// its clock.
    pub unsaved: Option<(NodeId, u64)>,
    /// The caches that may have the only copy, when the home was last observed: the owner, and the
    /// requester and supplier of an open grant.
    pub parties: NodeSet,
    /// Whether the home has given up on one of those caches, and memory has not served since.
    pub gave_up: bool,
    /// Whether a loss was reported while the home awaited data. Memory will show what survived.
    pub awaits_memory: bool,
}

impl LineRecord {
    /// Swaps `words` and `before_loss` if an observed value matches only the latter: the data
    /// presumed lost has survived so far.
    pub(super) fn recalls(&mut self, is_it: impl Fn(&Words) -> bool) {
        if let Some(words) = self.before_loss
            && is_it(&words)
            && !is_it(&self.words)
        {
            (self.words, self.before_loss) = (words, Some(self.words));
        }
    }

    /// Records a write of one word. The other words stay as uncertain as they were.
    pub(super) fn is_written(&mut self, node: NodeId, word: u8, value: Word) {
        self.words.set(word, value);
        self.visible.set(word, value);
        self.writer = Some(node);
        if let Some(words) = &mut self.before_loss {
            words.set(word, value);
        }
        self.before_loss = self.before_loss.filter(|words| *words != self.words);
    }

    /// Records that the copy at `node` may be newer than memory. Keeps the node's first such time,
    /// so that later writes do not postpone the deadline.
    pub(super) fn is_unsaved(&mut self, node: NodeId, clock_us: u64) {
        if self.unsaved.is_none_or(|(other, _)| other != node) {
            self.unsaved = Some((node, clock_us));
        }
    }

    /// Records that the copy at `node` has left `M`: it is being written back, or is gone.
    pub(super) fn is_let_go(&mut self, node: NodeId) {
        if self.unsaved.is_some_and(|(other, _)| other == node) {
            self.unsaved = None;
        }
    }

    /// Records the contents of memory.
    pub(super) fn remembers(&mut self, words: Words) {
        self.memory = words;
        if words == self.words {
            self.unsaved = None;
        }
    }

    /// Records the line's new state in the cache `node`.
    pub(super) fn enters(&mut self, node: NodeId, state: CacheState) {
        let own = NodeSet::of(node);
        let put = |set: &mut NodeSet, within: bool| {
            *set = if within { set.union(own) } else { set.minus(own) };
        };
        put(&mut self.readers, state.may_read());
        put(&mut self.writers, state.may_write());
        put(&mut self.unstable, !state.is_stable());
    }
}

/// The last observed state of a cache.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct CacheRecord {
    /// Whether the cache was up.
    pub up: bool,
    /// The number of its processor's operations that have been checked.
    pub done: usize,
    /// The number of messages received for which its table has no entry.
    pub unexpected: u32,
    /// The bit set of lines of which it has a readable copy.
    pub copies: u64,
    /// The cache's write-back bound, in microseconds; 0 means none.
    pub bound_us: u64,
    /// The line whose invalidated copy may still serve one load, and the data that it may return.
    pub once: Option<(Line, Words)>,
}

/// The last observed state of a home or the bus.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct HomeRecord {
    /// The number of messages received for which its table has no entry.
    pub unexpected: u32,
    /// The number of losses reported.
    pub losses: u32,
    /// The home's record of each cache's session.
    pub tenancies: Vec<Tenancy>,
}
