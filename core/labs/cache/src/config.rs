//! The cache lab's configuration.

use lockstep_framework::lab::config::{ConfigProblem, Constraint};
use lockstep_framework::lab::{Lab, LabConfig, Names};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::Transport;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

use crate::protocol::address::{MAX_LINES, MAX_WORDS, Words};
use crate::protocol::bug::Bug;
use crate::protocol::node::{LinkLayer, Node, NodeSettings};
use crate::protocol::operation::Operation;
use crate::protocol::placement::Placement;
use crate::protocol::setting::{Setting, SettingValues};
use crate::protocol::table::Interconnect;
use crate::protocol::workload::Workload;

/// The bounds of the number of caches.
pub const CACHES: Bounds = Bounds::new(2, 8);
/// The maximum number of homes.
pub const MAX_HOMES: u8 = 4;
/// The bounds of a processor's mean think time under a workload, in microseconds.
pub const THINK_US: Bounds = Bounds::new(MILLISECOND_US / 10, 10 * SECOND_US);
/// The maximum exponent of the Zipf distribution, in hundredths.
pub const MAX_ZIPF_HUNDREDTHS: u32 = 300;

/// The configuration specific to the cache lab.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CacheConfig {
    /// Row `caches` of `cache/config`: The number of nodes with a processor and a cache, 2 to 8.
    /// Default: 4.
    pub caches: u8,
    /// Row `homes` of `cache/config`: The number of directories that the lines are spread over, 1
    /// to 4. Default: 1.
    pub homes: u8,
    /// The number of nodes without a cache that follow the caches (see [`Placement::gap`]). It is 0
    /// in the cache lab.
    pub gap: u8,
    /// Row `bus` of `cache/config`: Whether a snooping bus replaces the homes, in which case
    /// `homes` must be 1. Default: `false`.
    pub interconnect: Interconnect,
    /// Row `lines` of `cache/config`: The number of lines in memory, 1 to 64. Default: 4.
    pub lines: u8,
    /// Row `words` of `cache/config`: The number of words in a line, 1 to 8. A word is a whole
    /// number below 2³², and starts at 0. Default: 1.
    pub words: u8,
    /// Row `reliable_links` of `cache/config`: Whether the nodes number, acknowledge and retransmit
    /// their messages themselves, over either transport. Default: `false`.
    pub reliable: bool,
    /// Row `workload` of `cache/config`: The accesses that processors generate on their own: an
    /// object, or only the name of a pattern. Default: `"none"`, which leaves only the accesses in
    /// `choices`.
    pub workload: Workload,
    /// The protocol's settings.
    pub features: SettingValues,
    /// The bugs that are planted from the start, sorted.
    pub bugs: Vec<Bug>,
}

impl Default for CacheConfig {
    /// Returns the defaults. They must never change, because links omit default values.
    fn default() -> Self {
        Self {
            caches: 4,
            homes: 1,
            gap: 0,
            interconnect: Interconnect::Directory,
            lines: 4,
            words: 1,
            reliable: false,
            workload: Workload::default(),
            features: SettingValues::default(),
            bugs: Vec::new(),
        }
    }
}

impl CacheConfig {
    /// Validates the configuration.
    ///
    /// # Errors
    /// Returns the first field that is out of bounds.
    pub fn check(&self) -> Result<(), ConfigProblem> {
        let between = |field, value: u64, bounds: Bounds, must: fn(u64, u64) -> Constraint| {
            let problem = ConfigProblem { field, must: must(bounds.low, bounds.high) };
            if bounds.contains(value) { Ok(()) } else { Err(problem) }
        };
        let few =
            |field, value: u8, bounds| between(field, value.into(), bounds, Constraint::LieBetween);
        let from_one = |max: u8| Bounds::new(1, max.into());
        few("caches", self.caches, CACHES)?;
        // A bus has a single memory, so the number of homes must keep its default of 1.
        few("homes", self.homes, from_one(if self.is_bus() { 1 } else { MAX_HOMES }))?;
        few("lines", self.lines, from_one(MAX_LINES))?;
        few("words", self.words, from_one(MAX_WORDS))?;
        let Workload { pattern: _, writes_percent, think_us, zipf_hundredths } = self.workload;
        few("workload.writes_percent", writes_percent, Bounds::new(0, 100))?;
        between("workload.think", think_us, THINK_US, Constraint::LastBetween)?;
        let zipf = Bounds::new(0, MAX_ZIPF_HUNDREDTHS.into());
        between("workload.zipf_hundredths", zipf_hundredths.into(), zipf, Constraint::LieBetween)?;
        if !self.bugs.is_sorted_by(|one, other| one < other) {
            return Err(ConfigProblem { field: "bugs", must: Constraint::NameEachOnce });
        }
        for setting in Setting::ALL {
            let value = self.features.get(setting);
            between("features", value, setting.bounds(), Constraint::LieBetween)?;
        }
        Ok(())
    }

    /// Tells whether the caches share a bus instead of using homes.
    #[must_use]
    pub const fn is_bus(&self) -> bool {
        matches!(self.interconnect, Interconnect::Bus)
    }

    /// Returns the names of the nodes.
    #[must_use]
    pub const fn names(&self) -> Names {
        let bus = self.is_bus();
        let homes = if bus { 0 } else { self.homes };
        Names {
            servers: self.caches,
            clients: 0,
            vault: false,
            collector: false,
            homes,
            bus,
            producers: 0,
            keeper: false,
            ledger: false,
            coordinator: false,
            acceptors: 0,
            has_named_timers: false,
        }
    }

    /// Tells whether the line and the word that `operation` addresses exist.
    #[must_use]
    pub const fn has(&self, operation: Operation) -> bool {
        let word = match operation.address() {
            Some(address) => address.word,
            None => 0,
        };
        operation.line().0 < self.lines && word < self.words
    }

    /// Returns the assignment of roles to nodes.
    #[must_use]
    pub const fn placement(&self) -> Placement {
        let Self { caches, homes, gap, interconnect, .. } = *self;
        Placement { interconnect, caches, homes, gap }
    }

    /// Returns the link layer that the nodes run on top of `transport`.
    pub(crate) const fn links(&self, transport: Transport) -> LinkLayer {
        match transport {
            _ if self.reliable => LinkLayer::Reliable,
            Transport::Streams => LinkLayer::Resumption,
            Transport::Datagrams if self.gap > 0 => LinkLayer::Reliable,
            Transport::Datagrams => LinkLayer::Bare,
        }
    }

    /// Creates the initial nodes, in the order of their IDs.
    pub fn nodes(&self, transport: Transport) -> Vec<Node> {
        self.with_bugs(self.node_settings(transport).nodes())
    }

    /// Creates the nodes of a run whose memory is kept on the node `store` and starts as `memory`.
    pub fn nodes_with_store(
        &self,
        transport: Transport,
        store: NodeId,
        memory: &[Words],
    ) -> Vec<Node> {
        self.with_bugs(self.node_settings(transport).nodes_with_store(store, memory))
    }

    const fn node_settings(&self, transport: Transport) -> NodeSettings {
        let Self { lines, words, features, workload, .. } = *self;
        let (placement, links) = (self.placement(), self.links(transport));
        NodeSettings { placement, lines, words, links, features, workload }
    }

    fn with_bugs(&self, mut nodes: Vec<Node>) -> Vec<Node> {
        for bug in &self.bugs {
            nodes.iter_mut().for_each(|node| node.plant(bug.number(), true));
        }
        nodes
    }
}

/// The lab's methods for a `LabConfig`.
#[easy_ext::ext(ConfigExt)]
pub impl LabConfig {
    /// Returns the cache's configuration, if this lab has a cache.
    fn cache(&self) -> Option<&CacheConfig> {
        self.own.of(Lab::Cache)
    }

    /// Returns the cache's configuration for modification, if this lab has a cache.
    fn cache_mut(&mut self) -> Option<&mut CacheConfig> {
        self.own.of_mut(Lab::Cache)
    }
}
