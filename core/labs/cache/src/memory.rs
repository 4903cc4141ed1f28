//! Views of memory and of the nodes that order its requests: homes with directories, or the bus.

use lockstep_framework::lab::{Names, NodeName};
use lockstep_kernel::process::NodeId;
use serde::Serialize;

use super::copies::{Named, stale_words};
use crate::checks::CacheMonitor;
use crate::ext::*;
use crate::protocol::address::{Line, Word, Words};
use crate::protocol::home::Loss;
use crate::protocol::node::Node;

/// The home of some lines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct HomeView {
    /// The node ID.
    #[serde(skip)]
    pub node: NodeId,
    /// The node name.
    pub name: NodeName,
    /// Whether the home is up.
    pub up: bool,
    /// Whether the home is paused.
    pub paused: bool,
    /// The lines whose writes may have been lost when the home gave up on a node.
    pub losses: Vec<LossView>,
}

/// The bus.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BusView {
    /// The node ID.
    #[serde(skip)]
    pub node: NodeId,
    /// Whether the bus is up.
    pub up: bool,
    /// Whether the bus is paused.
    pub paused: bool,
    /// The request on the bus: the requester, the request's name and the line.
    pub serving: Option<(NodeName, &'static str, String)>,
    /// The nodes that wait for the bus, in order.
    pub waiting: Vec<NodeName>,
    /// The caches that have not yet answered the snoop.
    pub unanswered: Vec<NodeName>,
}

/// A possible loss of writes to a line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LossView {
    /// The line.
    pub line: String,
    /// The node that may have written the line.
    pub node: NodeName,
    /// The time at which the home reported the loss, in microseconds.
    pub time_us: u64,
}

/// A line's state in memory and in its directory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LineView {
    /// The line's number.
    #[serde(skip)]
    pub line: u8,
    /// The line's name.
    pub name: String,
    /// The line's home, or `None` on a bus.
    pub home: Option<NodeName>,
    /// The directory state, or `None` on a bus.
    pub state: Option<&'static str>,
    /// Whether the home waits for data from the former owner, which is now listed as a sharer.
    #[serde(skip)]
    pub awaits_data: bool,
    /// Whether the home has the data already, and only waits for the requester's `Done`.
    #[serde(skip)]
    pub is_supplied: bool,
    /// The cache to which the home has forwarded the open request. Known only with leases.
    #[serde(skip)]
    pub supplier: Option<NodeName>,
    /// The cache that has the only copy, according to the directory.
    pub owner: Option<NodeName>,
    /// The caches that may have read-only copies, according to the directory.
    pub sharers: Vec<NodeName>,
    /// The words in memory.
    pub memory: Vec<Word>,
    /// For each word in memory, whether it is stale.
    pub stale: Vec<bool>,
    /// The requests stalled at the directory: the sender and the name of each.
    pub stalled: Vec<(NodeName, &'static str)>,
}

/// Builds the view of a home. Returns `None` if the node is not a home.
pub(super) fn home_view(
    names: Names,
    (id, _, node): Named<'_>,
    monitor: &CacheMonitor,
) -> Option<HomeView> {
    let home = node.process.home_node()?.home()?;
    let name = names.name(home.setup().node);
    // A home that was cut off may report the loss of a line that has moved on unharmed.
    let is_own = |loss: &&Loss| monitor.home_of(loss.line) == home.setup().node;
    let losses = home.losses().iter().filter(is_own).map(|loss| LossView {
        line: loss.line.to_string(),
        node: names.name(loss.node),
        time_us: loss.at_us,
    });
    Some(HomeView { node: id, name, up: node.up, paused: node.paused, losses: losses.collect() })
}

/// Builds the view of the bus. Returns `None` if the node is not the bus.
pub(super) fn bus_view(names: Names, (id, _, node): Named<'_>) -> Option<BusView> {
    let bus = node.process.cache_node()?.bus()?;
    let serving = bus.serving();
    Some(BusView {
        node: id,
        up: node.up,
        paused: node.paused,
        serving: serving.map(|serving| {
            let requester = names.name(serving.transaction.requester);
            (requester, serving.request.name(), serving.line.to_string())
        }),
        waiting: bus.waiting().map(|(from, _)| names.name(*from)).collect(),
        unanswered: serving.map_or_else(Vec::new, |serving| {
            serving.unanswered.iter().map(|node| names.name(node)).collect()
        }),
    })
}

/// Builds the view of a line's memory and directory entry. `home` is the line's home or the bus.
/// `saved` is the store's copy, which is shown while a restarted home waits for the line to move.
pub(super) fn line_view(
    names: Names,
    (line, words): (Line, u8),
    (home, saved): (&Node, Option<Words>),
    monitor: &CacheMonitor,
) -> LineView {
    let directory = home.home().map(|home| (home, home.line(line)));
    let on_bus = home.bus().map(|bus| bus.line(line));
    let in_memory = directory
        .filter(|(home, _)| home.serves(line))
        .map(|(_, entry)| entry.words)
        .or(saved)
        .or(on_bus.map(|entry| entry.words))
        .unwrap_or_default();
    let owner = directory.map_or_else(|| on_bus?.owner, |(_, entry)| entry.owner);
    let waiting = |(home, _): (&crate::protocol::home::Home, _)| {
        let stalled = home.stalled().iter();
        let about = |(from, message): &(NodeId, crate::protocol::message::Message)| {
            Some((names.name(*from), message.about(line)?.name()))
        };
        stalled.filter_map(about).collect::<Vec<_>>()
    };
    LineView {
        line: line.0,
        name: line.to_string(),
        home: directory.map(|(home, _)| names.name(home.setup().node)),
        state: directory.map(|(_, entry)| entry.state.name()),
        awaits_data: directory.is_some_and(|(_, entry)| !entry.state.is_stable()),
        is_supplied: directory
            .and_then(|(_, entry)| entry.open)
            .is_some_and(|grant| grant.is_home || grant.supplier.is_none()),
        supplier: directory.and_then(|(_, entry)| entry.open?.supplier).map(|it| names.name(it)),
        owner: owner.map(|owner| names.name(owner)),
        sharers: directory.map_or_else(Vec::new, |(_, entry)| {
            entry.sharers.iter().map(|sharer| names.name(sharer)).collect()
        }),
        memory: in_memory.first(words).to_vec(),
        stale: stale_words(&in_memory, monitor.latest(line), words),
        stalled: directory.map_or_else(Vec::new, waiting),
    }
}
