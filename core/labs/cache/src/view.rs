//! The view of the cache: plain values computed from the state of the run.
//!
//! A line has state on several nodes: its words in memory, its directory entry, and a copy in each
//! cache. The view shows them side by side. It also marks the stale words, which no single node can
//! know.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::{MessageName, Names, NodeName};
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;
use serde::Serialize;

use super::copies::cache_node_view;
pub use super::copies::{CacheNodeView, CopyView, LeaseView, OperationView};
pub use super::memory::{BusView, HomeView, LineView, LossView};
use super::memory::{bus_view, home_view, line_view};
use super::messages::Travelling;
use super::metrics::{Metrics, metrics};
use super::situation::{CacheSituation, situation};
use super::tally::Tally;
use crate::checks::CacheMonitor;
use crate::ext::*;
use crate::protocol::address::Line;
use crate::protocol::controller::CachedLine;
use crate::protocol::state::{CacheState, DirectoryState};
use crate::protocol::table::{Interconnect, Variant};

/// The view of the cache.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct CacheView {
    /// True time, in microseconds.
    #[serde(skip)]
    pub time_us: u64,
    /// A summary of the state.
    pub situation: CacheSituation,
    /// The protocol variant, which selects the transition tables.
    pub variant: VariantView,
    /// The number of words in a line.
    pub words: u8,
    /// The caches, in order.
    pub caches: Vec<CacheNodeView>,
    /// The homes, in order. Empty on a bus.
    pub homes: Vec<HomeView>,
    /// The bus, where there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bus: Option<BusView>,
    /// The memory and directory entry of each line, in order.
    pub lines: Vec<LineView>,
    /// The coherence transactions in progress.
    pub transactions: Vec<TransactionView>,
    /// The cells of the transition tables that any node has reached so far.
    pub seen: SeenView,
    /// The performance metrics.
    pub metrics: Metrics,
}

impl CacheView {
    /// Lists each cache, each home and the bus, with whether it is up and whether it is paused.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, bool, bool)> {
        let caches = self.caches.iter().map(|one| (one.node, one.up, one.paused));
        let homes = self.homes.iter().map(|one| (one.node, one.up, one.paused));
        caches.chain(homes).chain(self.bus.iter().map(|one| (one.node, one.up, one.paused)))
    }
}

/// The protocol variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct VariantView {
    /// Whether there is an exclusive state: MESI, not MSI.
    pub exclusive: bool,
    /// Whether there is a bus in place of homes.
    pub bus: bool,
    /// Whether a cache answers an invalidation while it waits for data.
    pub answer_invalidations: bool,
    /// Whether there are leases.
    pub leases: bool,
}

/// A coherence transaction: a request and the messages that follow from it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct TransactionView {
    /// The node that sent the request.
    pub requester: NodeName,
    /// The requester's number for the transaction.
    pub number: u32,
    /// The line's number.
    #[serde(skip)]
    pub line: u8,
    /// The line's name.
    pub name: String,
    /// The transaction's messages in flight.
    pub messages: Vec<MessageName>,
}

/// The reached cells of the transition tables. Each list has one mask per state, indexed by state
/// number, with one bit per column.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct SeenView {
    /// The cells that caches have reached.
    pub cache: Vec<u32>,
    /// The cells that directories have reached.
    pub directory: Vec<u32>,
    /// The cells that caches have reached in this variant while nothing was broken.
    pub sound_cache: Vec<u32>,
    /// The cells that directories have reached in this variant while nothing was broken.
    pub sound_directory: Vec<u32>,
}

/// Builds the view of the cache, if the lab has one. `messages` are those in flight. `monitor` and
/// `tally` must have observed the run.
#[must_use]
pub fn cache_view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    messages: &[Travelling<'_>],
    (monitor, tally): (&CacheMonitor, &Tally),
) -> Option<CacheView> {
    let nodes = || names.nodes().map(|(id, name)| (id, name, world.node(id)));
    let first = world.node(NodeId(0)).process.cache_node()?;
    let (variant, words) = (first.cache()?.controller().setup().variant(), first.cache()?.words());
    let caches: Vec<CacheNodeView> = nodes()
        .filter_map(|named| cache_node_view(world, names, named, words, (monitor, tally)))
        .collect();
    let store = world.nodes().iter().find_map(|node| node.process.cache_node()?.store());
    let lines = (0..first.lines()).map(Line).filter_map(|line| {
        let node = first.setup().placement.node_of(monitor.home_of(line));
        let home = world.node(node).process.home_node()?;
        let saved = store.and_then(|store| store.memory().nth(line.index()));
        Some(line_view(names, (line, words), (home, saved), monitor))
    });
    let lines: Vec<LineView> = lines.collect();
    let homes = nodes().filter_map(|named| home_view(names, named, monitor)).collect();
    let bus = nodes().find_map(|named| bus_view(names, named));
    let seen = seen(world);
    let mut view = CacheView {
        time_us: world.now_us(),
        situation: CacheSituation::default(),
        variant: variant_view(variant),
        words,
        caches,
        homes,
        bus,
        lines,
        transactions: transactions(world, names, messages),
        seen,
        metrics: metrics(world, tally),
    };
    view.situation = situation(&view, messages);
    Some(view)
}

fn variant_view(variant: Variant) -> VariantView {
    VariantView {
        exclusive: variant.exclusive,
        bus: variant.interconnect == Interconnect::Bus,
        answer_invalidations: variant.answer_invalidations,
        leases: variant.leases,
    }
}

/// Collects the cells that any node has reached.
fn seen(world: &World<ClusterNode<AnyStateMachine>>) -> SeenView {
    let caches = || vec![0; CacheState::ALL.len()];
    let directories = || vec![0; DirectoryState::ALL.len()];
    let mut seen = SeenView {
        cache: caches(),
        directory: directories(),
        sound_cache: caches(),
        sound_directory: directories(),
    };
    let add = |rows: &mut [u32], more: &[u32]| {
        rows.iter_mut().zip(more).for_each(|(row, more)| *row |= more);
    };
    let processes = world.nodes().iter().map(|node| &node.process);
    for process in processes.flat_map(|it| [it.cache_node(), it.lodger(1)]).flatten() {
        let (rows, sound) = match process.cache() {
            Some(_) => (&mut seen.cache, &mut seen.sound_cache),
            None => (&mut seen.directory, &mut seen.sound_directory),
        };
        add(rows, process.seen());
        add(sound, process.seen_sound());
    }
    seen
}

/// Lists the transactions in progress: the caches' pending requests, and finished requests that
/// still have messages in flight.
fn transactions(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    messages: &[Travelling<'_>],
) -> Vec<TransactionView> {
    let caches = names.nodes().filter_map(|(node, name)| {
        let cache = world.node(node).process.cache_node()?.cache()?;
        Some((name, cache.controller().lines()))
    });
    let of_cache = |(name, lines): (NodeName, _)| {
        let lines = (0..).map(Line).zip::<&[CachedLine]>(lines);
        let open = lines.filter(|(_, copy)| !copy.state.is_stable());
        open.map(move |(line, copy)| TransactionView {
            requester: name,
            number: copy.transaction,
            line: line.0,
            name: line.to_string(),
            messages: Vec::new(),
        })
    };
    let mut all: Vec<TransactionView> = caches.flat_map(of_cache).collect();
    for message in messages {
        let about = message.about;
        let same = |one: &&mut TransactionView| {
            (one.requester, one.number) == (about.requester, about.number)
        };
        match all.iter_mut().find(same) {
            Some(transaction) => transaction.messages.push(message.name),
            None => all.push(TransactionView {
                requester: about.requester,
                number: about.number,
                line: about.line,
                name: about.name.clone(),
                messages: vec![message.name],
            }),
        }
    }
    all
}
