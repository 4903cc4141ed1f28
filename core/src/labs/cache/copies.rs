//! What there is to see of the caches: their copies, their processors, their leases.

use serde::Serialize;

use super::fields::outcome_name;
use super::tally::Tally;
use crate::lab::machine::Machine;
use crate::lab::{Names, NodeName};
use crate::labs::cache::checks::CacheMonitor;
use crate::labs::cache::protocol::address::{Line, Word, Words};
use crate::labs::cache::protocol::node::CacheNode;
use crate::labs::cache::protocol::operation::{Operated, Outcome};
use crate::labs::cache::protocol::state::CacheState;
use crate::raft::Participant;
use crate::sim::process::NodeId;
use crate::sim::world::{Node, World};

/// A node with a cache.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct CacheNodeView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether it runs.
    pub up: bool,
    /// Whether it is frozen.
    pub paused: bool,
    /// How many lines it has room for.
    pub capacity: u8,
    /// Its copies, by line: all that are not plainly invalid.
    pub copies: Vec<CopyView>,
    /// What its processor does.
    pub operation: Option<OperationView>,
    /// How many operations wait behind it.
    pub waiting: u64,
    /// The last operation that was done.
    pub last: Option<OperationView>,
    /// For how long it may use what it has from each home, in microseconds of its own clock;
    /// nothing where there are no leases.
    pub leases: Vec<LeaseView>,
    /// How many of its accesses hit.
    #[serde(skip)]
    pub hits: u64,
    /// How many of its accesses missed.
    #[serde(skip)]
    pub misses: u64,
}

/// A copy of a line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct CopyView {
    /// Which line, by its number.
    #[serde(skip)]
    pub line: u8,
    /// The line's name.
    pub name: String,
    /// The state's name, as in the primer.
    pub state: &'static str,
    /// The state itself.
    #[serde(skip)]
    pub status: CacheState,
    /// Its words; those of no copy are none.
    pub words: Vec<Word>,
    /// Which of its words are out of date: somebody has written them since.
    pub stale: Vec<bool>,
    /// How many acknowledgements it still waits for; nothing where it does not know yet.
    pub acks: Option<u8>,
    /// What has to wait until the line is in another state, by name.
    pub stalled: Vec<&'static str>,
    /// Its place in the order of use: 0 is the next to be replaced.
    pub age: u8,
}

/// An operation of a processor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OperationView {
    /// What was asked.
    pub operation: String,
    /// Which line it is about, by its number.
    #[serde(skip)]
    pub line: u8,
    /// When it was begun, in microseconds.
    pub invoked_us: u64,
    /// When it was done, in microseconds.
    pub completed_us: Option<u64>,
    /// What became of it: `pending`, `read`, `done`, `swapped`, `differed` or `unknown`.
    pub outcome: &'static str,
    /// What was read, or found in place of what was expected.
    pub value: Option<Word>,
    /// Whether the copy that was there served it, or there was nothing to give up.
    pub hit: bool,
    /// Whether it reads or writes a word: nothing else can miss.
    #[serde(skip)]
    pub is_access: bool,
}

/// For how long a node may use what it has from a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct LeaseView {
    /// The home.
    pub home: NodeName,
    /// The number of the session.
    pub session: u32,
    /// How long it lasts, in microseconds of the node's clock; 0 if it is over.
    pub left_us: u64,
    /// How long it lasts from its beginning, in microseconds.
    pub lease_us: u64,
    /// The time left as the home counts it, in microseconds. It outlasts a crash of the node.
    #[serde(skip)]
    pub left_at_home_us: u64,
}

/// Which of the words differ from what they should be.
pub(super) fn stale_words(words: &Words, latest: &Words, count: u8) -> Vec<bool> {
    (0..count).map(|word| latest.get(word) != words.get(word)).collect()
}

pub(super) type Named<'a> = (NodeId, NodeName, &'a Node<Participant<Machine>>);

pub(super) fn cache_node_view(
    world: &World<Participant<Machine>>,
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
    let shown_us = node.clock.shows_us(world.now_us());
    let controller = cache.controller();
    let left_us = |home| {
        let until_us = controller.lease_until_us(home)?;
        Some(until_us.saturating_sub(shown_us))
    };
    let left_at_home_us = |home| {
        let host = world.node(process.setup().placement.node_of(home));
        let heard_us = host.process.home_node()?.home()?.tenancies().get(id.index())?.heard_us?;
        Some((heard_us + features.lease_us).saturating_sub(host.clock.shows_us(world.now_us())))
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

fn operation_view(operated: &Operated) -> OperationView {
    let Operated { operation, invoked_us, completed_us, outcome, hit } = *operated;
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
    }
}
