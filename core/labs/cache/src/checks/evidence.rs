//! Evidence for a failed check: the values or states that contradicted each other at that step.
//!
//! A failure's nodes and line say where to look, and the evidence says what is wrong. For example,
//! a read returned 1 after a write of 2, or n1 had the line in M while n2 still had it in S.
//! Evidence is recorded when a check fails, and affects no verdict.

use lockstep_framework::check::Failure;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::monitor::CacheMonitor;
use super::record::LineRecord;
use crate::protocol::address::{Address, Line, MAX_WORDS, Word, Words};
use crate::protocol::state::{CacheState, DirectoryState};
use crate::protocol::table::Interconnect;

/// A function that returns a cache's state for a line.
pub(super) type State<'a> = &'a dyn Fn(NodeId, Line) -> CacheState;

/// The contradiction behind a failed check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// A word differs from the latest write.
    Value {
        /// The kind of place where the value was found.
        seen: Seen,
        /// The node on which it was found.
        node: NodeId,
        /// The word's address.
        address: Address,
        /// The value found.
        found: Word,
        /// The value of the latest write, in coherence order.
        written: Word,
    },
    /// The states in which caches held the line at the same time.
    States(Vec<(NodeId, CacheState)>),
    /// The directory entry contradicts the states of some caches.
    Directory {
        /// The home, or the bus.
        home: NodeId,
        /// The directory state; `None` on a bus, which records only the owner.
        state: Option<DirectoryState>,
        /// The recorded owner.
        owner: Option<NodeId>,
        /// The recorded sharers.
        sharers: NodeSet,
        /// The caches that contradict the entry, with their states.
        copies: Vec<(NodeId, CacheState)>,
    },
    /// A processor's operation has not completed.
    Waits {
        /// The processor's node.
        node: NodeId,
        /// The start of the wait, in microseconds.
        since_us: u64,
    },
}

/// The kind of place where a value was found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seen {
    /// A read returned it.
    Read,
    /// A readable copy holds it.
    Copy,
    /// Memory holds it, and the line has no owner.
    Memory,
}

impl Seen {
    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Copy => "copy",
            Self::Memory => "memory",
        }
    }
}

impl LineRecord {
    /// Returns evidence for the first of `words` that differs from the latest write.
    pub(super) fn differs(
        &self,
        (seen, node): (Seen, NodeId),
        line: Line,
        words: &Words,
    ) -> Option<Evidence> {
        let word = (0..MAX_WORDS).find(|word| words.get(*word) != self.words.get(*word))?;
        let (found, written) = (words.get(word), self.words.get(word));
        Some(Evidence::Value { seen, node, address: Address { line, word }, found, written })
    }
}

/// Returns the state of `line` in each of `nodes`.
pub(super) fn states(state: State<'_>, line: Line, nodes: &[NodeId]) -> Vec<(NodeId, CacheState)> {
    nodes.iter().map(|node| (*node, state(*node, line))).collect()
}

impl CacheMonitor {
    /// Returns evidence that the caches `odd` contradict the directory's or bus's entry for `line`.
    pub(super) fn contradiction(
        &self,
        state_of: State<'_>,
        line: Line,
        odd: &[NodeId],
    ) -> Evidence {
        let LineRecord { directory, owner, sharers, .. } = self.lines[line.index()];
        let state = (self.placement.interconnect != Interconnect::Bus).then_some(directory);
        let home = self.assignment.home_of(line);
        let copies = states(state_of, line, odd);
        Evidence::Directory { home, state, owner, sharers, copies }
    }
}

/// The lab's methods for a `Failure`.
#[easy_ext::ext(FailureExt)]
pub impl Failure {
    /// Returns the line that a failure of a cache check concerns, if any.
    fn line(&self) -> Option<Line> {
        u8::try_from(self.index?).ok().map(Line)
    }
}
