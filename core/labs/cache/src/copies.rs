//! Views of the caches: their copies, processors and leases.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::{Names, NodeName};
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{Node, World};
use serde::Serialize;

use super::fields::outcome_name;
use super::tally::Tally;
use crate::checks::CacheMonitor;
use crate::ext::*;
use crate::protocol::address::{Line, Word, Words};
use crate::protocol::node::{CacheNode, time_on_us};
use crate::protocol::operation::{HistoryEntry, Outcome};
use crate::protocol::state::CacheState;

/// A node with a cache.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct CacheNodeView {
    /// The node ID.
    #[serde(skip)]
    pub node: NodeId,
    /// The node name.
    pub name: NodeName,
    /// Whether the node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// The capacity of the cache, in lines.
    pub capacity: u8,
    /// The copies, in line order. A line in state I is omitted unless it has stalled messages.
    pub copies: Vec<CopyView>,
    /// The processor's current operation.
    pub operation: Option<OperationView>,
    /// The number of operations queued behind the current one.
    pub waiting: u64,
    /// The last completed operation.
    pub last: Option<OperationView>,
    /// The lease from each home. Empty if leases are off.
    pub leases: Vec<LeaseView>,
    /// The number of accesses that hit.
    #[serde(skip)]
    pub hits: u64,
    /// The number of accesses that missed.
    #[serde(skip)]
    pub misses: u64,
}

/// A copy of a line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CopyView {
    /// The line's number.
    #[serde(skip)]
    pub line: u8,
    /// The line's name.
    pub name: String,
    /// The state's name, as in the primer.
    pub state: &'static str,
    /// The state itself.
    #[serde(skip)]
    pub status: CacheState,
    /// The copy's words. Empty in a state without data.
    pub words: Vec<Word>,
    /// For each word, whether it is stale: it differs from the latest value written.
    pub stale: Vec<bool>,
    /// The number of acknowledgements still awaited. `None` unless the copy has its data and waits
    /// only for acknowledgements.
    pub acks: Option<u8>,
    /// The names of the messages that are stalled until the line changes state.
    pub stalled: Vec<&'static str>,
    /// The copy's position in LRU order: 0 is the next to be replaced.
    pub age: u8,
}

/// An operation of a processor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OperationView {
    /// The operation, as text.
    pub operation: String,
    /// The number of the line that it addresses.
    #[serde(skip)]
    pub line: u8,
    /// The start time, in microseconds.
    pub invoked_us: u64,
    /// The completion time, in microseconds.
    pub completed_us: Option<u64>,
    /// The outcome: `pending`, `read`, `done`, `swapped`, `differed` or `unknown`.
    pub outcome: &'static str,
    /// The value read, or the value that a failed compare-and-swap found.
    pub value: Option<Word>,
    /// Whether the local copy served the operation, or there was no copy to give up.
    pub hit: bool,
    /// Whether the operation reads or writes a word. Only such operations can miss.
    #[serde(skip)]
    pub is_access: bool,
    /// The index of that word in the line.
    #[serde(skip)]
    pub word: Option<u8>,
}

/// A lease: the time for which a node may use the copies that it got from a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LeaseView {
    /// The home.
    pub home: NodeName,
    /// The number of the session.
    pub session: u32,
    /// The time left on the node's clock, in microseconds, or 0 if the lease has expired.
    pub left_us: u64,
    /// The full duration of the lease, in microseconds.
    pub lease_us: u64,
    /// The time left as the home counts it, in microseconds. It outlasts a crash of the node.
    #[serde(skip)]
    pub left_at_home_us: u64,
}

/// Tells, for each of the first `count` words, whether it differs from `latest`.
pub(super) fn stale_words(words: &Words, latest: &Words, count: u8) -> Vec<bool> {
    (0..count).map(|word| latest.get(word) != words.get(word)).collect()
}

pub(super) type Named<'a> = (NodeId, NodeName, &'a Node<ClusterNode<AnyStateMachine>>);

pub(super) fn cache_node_view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    (id, name, node): Named<'_>,
    words: u8,
    (monitor, tally): (&CacheMonitor, &Tally),
) -> Option<CacheNodeView> {
    let process = node.process.cache_node()?;
    let cache = process.cache()?;
    let record = cache.processor().record();
    let current = record.last().filter(|_| cache.processor().is_busy());
    let done = record.len() - usize::from(current.is_some());
    let last = done.checked_sub(1).and_then(|place| record.get(place));
    let copies =
        (0..process.lines()).filter_map(|line| copy_view(cache, (Line(line), words), monitor));
    let features = &cache.controller().setup().features;
    let shown_us = time_on_us(world, &node.clock);
    let controller = cache.controller();
    let left_us = |home| {
        let until_us = controller.lease_until_us(home)?;
        Some(until_us.saturating_sub(shown_us))
    };
    let left_at_home_us = |home| {
        let host = world.node(process.setup().placement.node_of(home));
        let heard_us = host.process.home_node()?.home()?.tenancies().get(id.index())?.heard_us?;
        Some((heard_us + features.lease_us).saturating_sub(time_on_us(world, &host.clock)))
    };
    let (hits, misses) = tally.hits_and_misses(id);
    let sessions = controller.sessions().filter(|_| controller.setup().variant().leases);
    let leases = sessions.map(|(home, session)| LeaseView {
        home: names.name(home),
        session: session.number,
        left_us: left_us(home).unwrap_or(0),
        lease_us: features.lease_us,
        left_at_home_us: left_at_home_us(home).unwrap_or(0),
    });
    Some(CacheNodeView {
        node: id,
        name,
        up: node.up,
        paused: node.paused,
        capacity: features.capacity,
        copies: copies.collect(),
        operation: current.map(operation_view),
        waiting: cache.processor().waiting().count() as u64,
        last: last.map(operation_view),
        leases: leases.collect(),
        hits,
        misses,
    })
}

fn copy_view(
    cache: &CacheNode,
    (line, words): (Line, u8),
    monitor: &CacheMonitor,
) -> Option<CopyView> {
    let controller = cache.controller();
    let copy = controller.line(line);
    let stalled = controller.stalled().iter();
    let stalled: Vec<_> = stalled.filter_map(|(_, said)| Some(said.about(line)?.name())).collect();
    use CacheState::{I, II_A, IM_AD, IS_D, IS_D_I};
    if copy.state == I && stalled.is_empty() {
        return None;
    }
    let holds = !matches!(copy.state, I | IS_D | IS_D_I | IM_AD | II_A);
    let awaits = matches!(copy.state, CacheState::IM_A | CacheState::SM_A);
    let used = controller.recency().lines();
    let age = used.iter().position(|held| *held == line).unwrap_or(0);
    Some(CopyView {
        line: line.0,
        name: line.to_string(),
        state: copy.state.name(),
        status: copy.state,
        words: if holds { copy.words.first(words).to_vec() } else { Vec::new() },
        stale: if holds {
            stale_words(&copy.words, monitor.latest(line), words)
        } else {
            Vec::new()
        },
        acks: awaits.then(|| u8::try_from(copy.acks).unwrap_or(0)),
        stalled,
        age: u8::try_from(age).expect("a cache holds few lines"),
    })
}

fn operation_view(operated: &HistoryEntry) -> OperationView {
    let HistoryEntry { operation, invoked_us, completed_us, outcome, hit, .. } = *operated;
    let value = match outcome {
        Outcome::Read(value) | Outcome::Differed(value) => Some(value),
        Outcome::Pending | Outcome::Done | Outcome::Swapped | Outcome::Unknown => None,
    };
    OperationView {
        operation: operation.to_string(),
        line: operation.line().0,
        invoked_us,
        completed_us,
        outcome: outcome_name(outcome),
        value,
        hit,
        is_access: operation.address().is_some(),
        word: operation.address().map(|address| address.word),
    }
}
