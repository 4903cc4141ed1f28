//! The configuration of the whole system: that of each layer, and the shop's items.

use lockstep_cache::CacheConfig;
use lockstep_cache::config::{CACHES, MAX_HOMES};
use lockstep_cache::protocol::address::Words;
use lockstep_cache::protocol::old::OldRule;
use lockstep_cache::protocol::table::Interconnect;
use lockstep_cache::protocol::workload::Pattern;
use lockstep_detectors::DetectorConfig;
use lockstep_framework::lab::config::{ConfigProblem, Constraint};
use lockstep_framework::lab::{Lab, LabConfig, Names};
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::Transport;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_locks::LockConfig;
use lockstep_locks::config::MAX_RESOURCES;
use lockstep_locks::ext::*;
use lockstep_locks::protocol::Resource;
use lockstep_locks::protocol::mode::Mode;
use lockstep_locks::protocol::script::{Script, ShopCall, Step};
use lockstep_queue::QueueConfig;

use crate::protocol::rules::{Bug, SettingValues};

/// The minimum and maximum number of machines.
pub const MACHINES: Bounds = Bounds::new(2, 5);
/// The maximum number of cache lines.
pub const MAX_LINES: u8 = 16;

/// An item for sale. The resource with the same index names it, and the cache line with the same
/// index holds its price.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Item {
    /// The initial stock.
    pub pieces: u32,
    /// The initial price.
    pub price: u32,
}

/// The number of nodes of each kind. Each has a cache, which limits their total to eight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// The number of machines.
    pub machines: u8,
    /// The number of workers, at least one.
    pub workers: u8,
    /// The number of shops, at least one.
    pub shops: u8,
}

/// The part of a configuration that is specific to the whole system. [`LabConfig::resize_system`]
/// sets the node counts of all layers at once.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SystemConfig {
    /// The lock manager. Its resources are the items; its clients are the workers, then the shops.
    pub locks: LockConfig,
    /// The cache.
    pub cache: CacheConfig,
    /// The queue.
    pub queue: QueueConfig,
    /// The failure detectors.
    pub detectors: DetectorConfig,
    /// The items, indexed like the resources. Those past the last resource keep their defaults.
    pub items: [Item; MAX_RESOURCES],
    /// The shop's settings.
    pub features: SettingValues,
    /// The shop's bugs that are planted from the start, sorted.
    pub bugs: Vec<Bug>,
}

fn default_items() -> [Item; MAX_RESOURCES] {
    [12, 3, 7, 5, 5, 5, 5, 5].map(|price| Item { pieces: 10, price })
}

impl SystemConfig {
    /// Returns the number of nodes of each kind.
    #[must_use]
    pub const fn size(&self) -> Size {
        Size {
            machines: self.queue.brokers,
            workers: self.queue.consumers,
            shops: self.queue.producers,
        }
    }

    /// Returns the names of the nodes.
    #[must_use]
    pub fn names(&self) -> Names {
        let Size { workers, shops, .. } = self.size();
        Names {
            clients: workers.saturating_add(shops),
            vault: true,
            homes: self.cache.homes,
            ..self.queue.names()
        }
    }

    /// Returns the items for sale, each with its name.
    pub fn goods(&self) -> impl Iterator<Item = (&Resource, Item)> {
        self.locks.resources.iter().zip(self.items)
    }

    /// Returns the initial contents of memory: the price of each item in its line.
    pub(super) fn first_memory(&self) -> Vec<Words> {
        let mut memory = vec![Words::default(); self.cache.lines.into()];
        for (words, (_, item)) in memory.iter_mut().zip(self.goods()) {
            words.set(0, item.price);
        }
        memory
    }

    /// Returns each item's default order: `lock book x; ask price book; write below 10; ask send`.
    ///
    /// # Panics
    /// If the configuration was not checked.
    pub fn orders(&self) -> impl Iterator<Item = Script> {
        self.goods().map(|(name, item)| {
            let steps = vec![
                Step::Lock { resource: name.clone(), mode: Mode::Exclusive, within_us: None },
                Step::Ask(ShopCall::Price(name.clone())),
                Step::Sell { resource: None, below: item.pieces.into() },
                Step::Ask(ShopCall::Send),
            ];
            Script::new(steps).expect("resources have plain names")
        })
    }

    /// Tells whether every item whose price `script` asks for is on sale.
    #[must_use]
    pub fn knows(&self, script: &Script) -> bool {
        script.steps().iter().all(|step| match step {
            Step::Ask(ShopCall::Price(item)) => self.locks.resources.contains(item),
            _ => true,
        })
    }

    /// Validates this configuration, and its consistency with the enclosing `config`.
    pub(super) fn check(&self, config: &LabConfig) -> Result<(), ConfigProblem> {
        let size = self.size();
        size.check()?;
        self.locks.check(config.servers, config.clients)?;
        self.cache.check()?;
        self.queue.check()?;
        self.detectors.check()?;
        let items = self.locks.resources.len();
        between("lines", self.cache.lines, Bounds::new(items as u64, MAX_LINES.into()))?;
        let can_run = |(client, script): &(u8, Script)| {
            self.knows(script) && (*client >= size.workers || !script.is_order())
        };
        if !self.locks.scripts.iter().all(can_run) {
            return Err(ConfigProblem { field: "scripts", must: Constraint::BelongToLab });
        }
        if !self.bugs.is_sorted_by(|one, other| one < other) {
            return Err(ConfigProblem { field: "bugs", must: Constraint::NameEachOnce });
        }
        // All layers must have matching node counts.
        let mut fitted = config.clone();
        fitted.resize_system(size);
        if fitted != *config || self.items[items..] != default_items()[items..] {
            return Err(ConfigProblem { field: "lab", must: Constraint::BelongToLab });
        }
        Ok(())
    }
}

impl Size {
    /// Validates the node counts.
    ///
    /// # Errors
    /// Returns the first count that is out of bounds.
    pub fn check(self) -> Result<(), ConfigProblem> {
        between("machines", self.machines, MACHINES)?;
        let left = CACHES.high - u64::from(self.machines);
        between("workers", self.workers, Bounds::new(1, left - 1))?;
        between("shops", self.shops, Bounds::new(1, left - u64::from(self.workers)))
    }
}

fn between(field: &'static str, value: u8, bounds: Bounds) -> Result<(), ConfigProblem> {
    let problem = ConfigProblem { field, must: Constraint::LieBetween(bounds.low, bounds.high) };
    if bounds.contains(value.into()) { Ok(()) } else { Err(problem) }
}

/// The lab's methods for a `LabConfig`.
#[easy_ext::ext(ConfigExt)]
pub impl LabConfig {
    /// Returns the whole system's default configuration. It must never change, because links omit
    /// default values.
    fn of_system() -> Self {
        let resources = ["book", "pen", "cup"].map(Resource::from).into();
        let mut own = SystemConfig {
            locks: LockConfig { resources, ..LockConfig::default() },
            cache: CacheConfig { lines: 3, ..CacheConfig::default() },
            queue: QueueConfig::default(),
            detectors: DetectorConfig::default(),
            items: default_items(),
            features: SettingValues::default(),
            bugs: Vec::new(),
        };
        own.cache.features.lease_us = 1_000 * MILLISECOND_US;
        own.queue.features.effects_once = true;
        let own = AnyConfig::from(own);
        let mut config = Self { transport: Transport::Streams, own, ..Self::of_locks() };
        config.resize_system(Size { machines: 3, workers: 2, shops: 1 });
        config
    }

    /// Returns the default configuration under load: the shop orders continuously from a huge
    /// stock, while prices are read and changed.
    fn of_busy_system() -> Self {
        let mut config = Self { load_us: Some(5 * MILLISECOND_US), ..Self::of_system() };
        let own = own_mut(&mut config);
        own.items[..3].iter_mut().for_each(|item| item.pieces = 1_000_000);
        own.cache.workload.pattern = Pattern::ReadMostly;
        config
    }

    /// Returns the system's configuration, or `None` in another lab.
    fn system(&self) -> Option<&SystemConfig> {
        self.own.of(Lab::System)
    }

    /// Returns the system's configuration mutably, or `None` in another lab.
    fn system_mut(&mut self) -> Option<&mut SystemConfig> {
        self.own.of_mut(Lab::System)
    }

    /// Sets the node counts of all layers. Does nothing in another lab.
    fn resize_system(&mut self, Size { machines, workers, shops }: Size) {
        let Some(SystemConfig { locks, cache, queue, detectors, .. }) = self.system_mut() else {
            return;
        };
        let clients = workers.saturating_add(shops);
        locks.groups = 1;
        (queue.brokers, queue.consumers, queue.producers) = (machines, workers, shops);
        queue.ledger = true;
        cache.interconnect = Interconnect::Directory;
        (cache.caches, cache.homes) = (machines.saturating_add(clients), machines.min(MAX_HOMES));
        // The store and the post have no cache.
        cache.gap = 2;
        detectors.nodes = machines;
        (self.servers, self.clients) = (machines, clients);
    }
}

/// Returns the node that keeps the cache's memory; `None` in runs whose homes keep their own.
pub(super) fn memory_store(config: &LabConfig) -> Option<NodeId> {
    let store = NodeId(config.servers + config.clients);
    (!config.rules.has(OldRule::HomesNeverMove)).then_some(store)
}

pub(super) fn own(config: &LabConfig) -> &SystemConfig {
    config.system().expect("it is the whole system")
}

pub(super) fn own_mut(config: &mut LabConfig) -> &mut SystemConfig {
    config.system_mut().expect("it is the whole system")
}
