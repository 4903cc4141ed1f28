//! The classification of cache misses by cause.
//!
//! - *Cold*: the node has never had the line.
//! - *Capacity*: the node evicted the line to make room.
//! - *Coherence*: another node's request invalidated the copy, and the wanted word has been written
//!   since, so data had to move under any layout. An invalidated line that no node has written yet
//!   also counts, as does a write to a read-only copy if another sharer has used the word, or if
//!   there is no other sharer.
//! - *False sharing*: the copy was invalidated, but only other words of the line have been written
//!   since; or it is read-only, and the other sharers have used only other words. With each word in
//!   its own line, the access would have hit.
//! - *Dropped*: the node gave up the copy on request (evict, flush, invalidate), to meet a
//!   write-back deadline, or because its lease expired.
//!
//! The distinction follows Dubois, Skeppstedt, Ricciulli, Ramamurthy and Stenström, "The detection
//! and elimination of useless misses in multiprocessors" (ISCA 1993).
//!
//! A node cannot always know the cause of its own miss. So the tally observes all nodes after every
//! step, and records for each why it has no copy of a line. Like the state of the checks, the tally
//! is part of a keyframe.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{Stepped, World};

use super::metrics::Misses;
use crate::ext::*;
use crate::protocol::address::{Address, Line, MAX_LINES};
use crate::protocol::node::{CacheNode, Node};
use crate::protocol::operation::{Operation, Outcome};
use crate::protocol::state::CacheState;

/// The presence of a line in a cache, or the reason for its absence.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Standing {
    /// The node has had no copy since it started.
    #[default]
    Never,
    /// The node has a copy.
    Present,
    /// The node evicted the copy to make room.
    GivenUp,
    /// The node dropped the copy, neither to make room nor because of another node's request.
    Dropped,
    /// Another node's request invalidated the copy. The mask has a bit for each word that other
    /// nodes have written since.
    Taken(u8),
}

/// The tally's record of one line in one cache.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Known {
    state: CacheState,
    standing: Standing,
    /// A mask of the words that the node has accessed since its last miss that fetched the line.
    used: u8,
}

/// The tally's record of one cache.
#[derive(Clone, Debug)]
struct Watched {
    lines: Box<[Known; MAX_LINES as usize]>,
    /// The number of sessions begun with homes. A new session drops all copies from that home.
    sessions: u64,
    /// The number of operations begun.
    begun: usize,
    /// The number of operations completed: all that were begun, or all but the last.
    done: usize,
    /// The last operation begun.
    last: Option<Operation>,
    /// The number of accesses that hit.
    hits: u64,
    /// The number of accesses that missed.
    misses: u64,
}

impl Default for Watched {
    fn default() -> Self {
        let lines = Box::new([Known::default(); MAX_LINES as usize]);
        Self { lines, sessions: 0, begun: 0, done: 0, last: None, hits: 0, misses: 0 }
    }
}

impl Watched {
    /// Returns the address of the node's pending write or compare-and-swap, if any.
    const fn writes(&self) -> Option<Address> {
        match self.last {
            Some(Operation::Write(address, _) | Operation::CompareAndSwap(address, _, _))
                if self.done < self.begun =>
            {
                Some(address)
            }
            _ => None,
        }
    }
}

/// Counts of hits, misses and other events of the caches' copies.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    nodes: Vec<Watched>,
    /// The number of reads and writes begun.
    pub accesses: u64,
    /// The number of accesses that the local copy served.
    pub hits: u64,
    /// The misses, by cause.
    pub misses: Misses,
    /// The number of exclusive copies written without a request.
    pub silent_upgrades: u64,
    /// The number of copies invalidated by another node's request.
    pub invalidations: u64,
    /// The number of modified copies written back to memory.
    pub write_backs: u64,
}

impl Tally {
    /// Creates a tally for `caches` caches.
    #[must_use]
    pub fn new(caches: u8) -> Self {
        Self { nodes: vec![Watched::default(); caches.into()], ..Self::default() }
    }

    /// Returns the hits and the misses of one cache.
    pub(super) fn hits_and_misses(&self, node: NodeId) -> (u64, u64) {
        self.nodes.get(node.index()).map_or((0, 0), |watched| (watched.hits, watched.misses))
    }

    /// Updates the counts after a step.
    pub fn observe(&mut self, stepped: Stepped, world: &World<ClusterNode<AnyStateMachine>>) {
        let caches = 0..self.nodes.len();
        match stepped.node {
            Some(node) if caches.contains(&node.index()) => self.look(node, stepped.meddled, world),
            Some(_) => {}
            None => caches.for_each(|node| {
                self.look(NodeId(u8::try_from(node).expect("few caches")), true, world);
            }),
        }
    }

    fn look(&mut self, id: NodeId, whole: bool, world: &World<ClusterNode<AnyStateMachine>>) {
        let node = world.node(id);
        let Some(process) = node.process.cache_node() else { return };
        let Node::Cache(cache) = process else { return };
        if !node.up {
            // The node will restart with an empty cache, and its pending operation will never
            // complete.
            let watched = &mut self.nodes[id.index()];
            *watched.lines = [Known::default(); MAX_LINES as usize];
            watched.done = watched.begun;
            return;
        }
        self.begin(id, cache);
        let mut touched = if whole { u64::MAX } else { process.touched() };
        let lines = cache.controller().lines();
        let sessions = cache.controller().sessions_begun();
        let renewed = std::mem::replace(&mut self.nodes[id.index()].sessions, sessions) != sessions;
        while touched != 0 {
            let line = touched.trailing_zeros() as usize;
            touched &= touched - 1;
            let Some(copy) = lines.get(line) else { break };
            self.moved((id, cache), line, copy.state, renewed);
        }
        self.finish(id, cache);
    }

    /// Counts each newly begun access as a hit, or as a miss with its cause.
    fn begin(&mut self, id: NodeId, cache: &CacheNode) {
        let record = cache.processor().record();
        for place in self.nodes[id.index()].begun..record.len() {
            let Some(operated) = record.get(place) else { continue };
            let watched = &mut self.nodes[id.index()];
            watched.last = Some(operated.operation);
            let Some(address) = operated.operation.address() else { continue };
            self.accesses += 1;
            let known = &mut watched.lines[address.line.index()];
            let standing = known.standing;
            known.used =
                1 << address.word | if standing == Standing::Present { known.used } else { 0 };
            if operated.hit {
                self.hits += 1;
                watched.hits += 1;
                continue;
            }
            watched.misses += 1;
            match standing {
                Standing::Never => self.misses.cold += 1,
                Standing::GivenUp => self.misses.capacity += 1,
                Standing::Dropped => self.misses.dropped += 1,
                Standing::Present if self.shares_falsely(id, address) => {
                    self.misses.false_sharing += 1;
                }
                Standing::Present | Standing::Taken(0) => self.misses.coherence += 1,
                Standing::Taken(written) if written & 1 << address.word != 0 => {
                    self.misses.coherence += 1;
                }
                Standing::Taken(_) => self.misses.false_sharing += 1,
            }
        }
        self.nodes[id.index()].begun = record.len();
    }

    /// Tells whether other nodes have the line of `address`, or fetch it, only for other words.
    fn shares_falsely(&self, id: NodeId, address: Address) -> bool {
        let others = self.nodes.iter().enumerate().filter(|(other, _)| *other != id.index());
        let copies = others.map(|(_, watched)| watched.lines[address.line.index()]);
        let copies = copies.filter(|known| known.state != CacheState::I);
        let used = copies.fold(0, |all, known| all | known.used);
        used != 0 && used & 1 << address.word == 0
    }

    /// Records a line's change of state. `renewed` says that the node has begun a new session, so a
    /// copy that is gone counts as dropped.
    fn moved(
        &mut self,
        (id, cache): (NodeId, &CacheNode),
        line: usize,
        state: CacheState,
        renewed: bool,
    ) {
        use CacheState as S;
        let known = &mut self.nodes[id.index()].lines[line];
        let before = std::mem::replace(&mut known.state, state);
        if before == state {
            return;
        }
        self.silent_upgrades += u64::from(before == S::E && state == S::M);
        // A cache that waited for a writable copy has written it by the time it leaves that state.
        let is_modified = matches!(before, S::M | S::IM_AD | S::IM_A | S::SM_AD | S::SM_A);
        // A reader's request also brings memory up to date.
        self.write_backs += u64::from(state == S::MI_A || state == S::S && is_modified);
        let was_present = known.standing == Standing::Present;
        let after = match state {
            _ if state.may_read() => Standing::Present,
            // Other nodes may request a copy during its eviction; the original cause stands.
            S::MI_A | S::EI_A | S::SI_A | S::II_A if before.is_given_up() => known.standing,
            S::MI_A | S::EI_A | S::SI_A if makes_room(cache, line) => Standing::GivenUp,
            S::MI_A | S::EI_A | S::SI_A => Standing::Dropped,
            _ if was_present && renewed => Standing::Dropped,
            // An invalidation: the copy is no longer readable although this node did not evict it,
            // or it was invalidated before its data arrived.
            _ if was_present || state == S::IS_D_I => {
                self.invalidations += 1;
                Standing::Taken(self.wanted(id, line))
            }
            _ => known.standing,
        };
        self.nodes[id.index()].lines[line].standing = after;
    }

    /// Returns a mask of the words in `line` that other nodes are about to write. A writer writes
    /// only once it has every acknowledgement, and an invalidated cache may miss before then.
    fn wanted(&self, id: NodeId, line: usize) -> u8 {
        let others = self.nodes.iter().enumerate().filter(|(other, _)| *other != id.index());
        let writes = others.filter_map(|(_, watched)| watched.writes());
        let writes = writes.filter(|address| address.line.index() == line);
        writes.fold(0, |all, address| all | 1 << address.word)
    }

    /// Marks the word of each newly completed write in the other caches' invalidated lines.
    fn finish(&mut self, id: NodeId, cache: &CacheNode) {
        let record = cache.processor().record();
        let done = record.len() - usize::from(cache.processor().is_busy());
        for place in self.nodes[id.index()].done..done {
            let Some(operated) = record.get(place) else { continue };
            let address = match (operated.operation, operated.outcome) {
                (Operation::Write(address, _), Outcome::Done)
                | (Operation::CompareAndSwap(address, _, _), Outcome::Swapped) => address,
                _ => continue,
            };
            for (other, watched) in self.nodes.iter_mut().enumerate() {
                let known = &mut watched.lines[Line::index(address.line)];
                if let Standing::Taken(written) = &mut known.standing
                    && other != id.index()
                {
                    *written |= 1 << address.word;
                }
            }
        }
        self.nodes[id.index()].done = done;
    }
}

/// Tells whether the node evicts `line` to make room for another line. Otherwise the eviction was
/// requested, or a write-back deadline forced it.
fn makes_room(cache: &CacheNode, line: usize) -> bool {
    let processor = cache.processor();
    let last = processor.record().len().checked_sub(1).filter(|_| processor.is_busy());
    last.and_then(|last| processor.record().get(last))
        .is_some_and(|operated| operated.operation.line().index() != line)
}
