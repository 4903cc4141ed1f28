//! What can be set in the whole system: what each layer's lab has, and what the shop sells.

use crate::lab::LabConfig;
use crate::lab::Names;
use crate::lab::config::{ConfigProblem, Must};
use crate::labs::brokers::BrokerConfig;
use crate::labs::cache::CacheConfig;
use crate::labs::cache::config::{CACHES, MAX_HOMES};
use crate::labs::cache::protocol::address::Words;
use crate::labs::cache::protocol::old::OldRule;
use crate::labs::cache::protocol::table::Interconnect;
use crate::labs::cache::protocol::workload::Pattern;
use crate::labs::detectors::DetectorConfig;
use crate::labs::locks::LockConfig;
use crate::labs::locks::config::MAX_RESOURCES;
use crate::labs::locks::protocol::Resource;
use crate::labs::locks::protocol::mode::Mode;
use crate::labs::locks::protocol::script::{Errand, Script, Step};
use crate::labs::system::protocol::rules::{Bug, Features};
use crate::registry::OwnConfig;
use crate::sim::bounds::Bounds;
use crate::sim::network::Transport;
use crate::sim::process::NodeId;
use crate::sim::time::MILLISECOND_US;

/// The fewest and the most machines.
pub const MACHINES: Bounds = Bounds::new(2, 5);
/// The most lines of the cache.
pub const MAX_LINES: u8 = 16;

/// Something that is sold. Its name is that of the resource at its place, and its price stands in
/// the line at its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Item {
    /// How many pieces there are at first.
    pub pieces: u32,
    /// What it costs at first.
    pub price: u32,
}

/// How many nodes there are of each kind. Each has a cache, so they are eight at most together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// How many machines.
    pub machines: u8,
    /// How many workers: at least one.
    pub workers: u8,
    /// How many shops: at least one.
    pub shops: u8,
}

/// What makes a configuration that of the whole system. How many nodes each layer has is set for
/// all at once, by [`LabConfig::resize_system`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SystemConfig {
    /// The lock manager. Its resources are what is sold; its clients are workers, and then shops.
    pub locks: LockConfig,
    /// The cache.
    pub cache: CacheConfig,
    /// The queue.
    pub queue: BrokerConfig,
    /// The failure detectors.
    pub detectors: DetectorConfig,
    /// By the place of its resource. Those past the last resource stay as they usually are.
    pub items: [Item; MAX_RESOURCES],
    /// How the shop is set.
    pub features: Features,
    /// Bugs of the shop that are planted from the beginning, in order.
    pub bugs: Vec<Bug>,
}

/// The items where nothing else is said.
fn usual_items() -> [Item; MAX_RESOURCES] {
    [12, 3, 7, 5, 5, 5, 5, 5].map(|price| Item { pieces: 10, price })
}

impl SystemConfig {
    /// How many nodes there are of each kind.
    #[must_use]
    pub const fn size(&self) -> Size {
        Size {
            machines: self.queue.brokers,
            workers: self.queue.consumers,
            shops: self.queue.producers,
        }
    }

    /// What its nodes are called.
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

    /// What is sold, with its name.
    pub fn goods(&self) -> impl Iterator<Item = (&Resource, Item)> {
        self.locks.resources.iter().zip(self.items)
    }

    /// Returns the first contents of memory: the price of each item in its line.
    pub(super) fn first_memory(&self) -> Vec<Words> {
        let mut memory = vec![Words::default(); self.cache.lines.into()];
        for (words, (_, item)) in memory.iter_mut().zip(self.goods()) {
            words.set(0, item.price);
        }
        memory
    }

    /// The usual order of each item: `lock book x; ask price book; write below 10; ask send`.
    ///
    /// # Panics
    /// If the configuration was not checked.
    pub fn orders(&self) -> impl Iterator<Item = Script> {
        self.goods().map(|(name, item)| {
            let steps = vec![
                Step::Lock { resource: name.clone(), mode: Mode::Exclusive, within_us: None },
                Step::Ask(Errand::Price(name.clone())),
                Step::Sell { resource: None, below: item.pieces.into() },
                Step::Ask(Errand::Send),
            ];
            Script::new(steps).expect("resources have plain names")
        })
    }

    /// Whether all is sold here that a script asks the price of.
    #[must_use]
    pub fn knows(&self, script: &Script) -> bool {
        script.steps().iter().all(|step| match step {
            Step::Ask(Errand::Price(item)) => self.locks.resources.contains(item),
            _ => true,
        })
    }

    /// Whether a run can be made of a configuration that has it.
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
            return Err(ConfigProblem { field: "scripts", must: Must::BelongToLab });
        }
        if !self.bugs.is_sorted_by(|one, other| one < other) {
            return Err(ConfigProblem { field: "bugs", must: Must::NameEachOnce });
        }
        // All layers must agree on who there is.
        let mut fitted = config.clone();
        fitted.resize_system(size);
        if fitted != *config || self.items[items..] != usual_items()[items..] {
            return Err(ConfigProblem { field: "lab", must: Must::BelongToLab });
        }
        Ok(())
    }
}

impl Size {
    /// Whether there can be so many.
    ///
    /// # Errors
    /// The first number that is out of bounds.
    pub fn check(self) -> Result<(), ConfigProblem> {
        between("machines", self.machines, MACHINES)?;
        let left = CACHES.high - u64::from(self.machines);
        between("workers", self.workers, Bounds::new(1, left - 1))?;
        between("shops", self.shops, Bounds::new(1, left - u64::from(self.workers)))
    }
}

fn between(field: &'static str, value: u8, bounds: Bounds) -> Result<(), ConfigProblem> {
    let problem = ConfigProblem { field, must: Must::LieBetween(bounds.low, bounds.high) };
    if bounds.contains(value.into()) { Ok(()) } else { Err(problem) }
}

impl LabConfig {
    /// What the whole system is where nothing else is said. Never changes: links leave out what is
    /// as here.
    #[must_use]
    pub fn of_system() -> Self {
        let resources = ["book", "pen", "cup"].map(Resource::from).into();
        let mut own = SystemConfig {
            locks: LockConfig { resources, ..LockConfig::default() },
            cache: CacheConfig { lines: 3, ..CacheConfig::default() },
            queue: BrokerConfig::default(),
            detectors: DetectorConfig::default(),
            items: usual_items(),
            features: Features::default(),
            bugs: Vec::new(),
        };
        own.cache.features.lease_us = 1_000 * MILLISECOND_US;
        own.queue.features.effects_once = true;
        let own = OwnConfig::System(Box::new(own));
        let mut config = Self { transport: Transport::Streams, own, ..Self::of_locks() };
        config.resize_system(Size { machines: 3, workers: 2, shops: 1 });
        config
    }

    /// The same with a shop that never rests or sells out, and prices that are read and changed.
    #[must_use]
    pub fn of_busy_system() -> Self {
        let mut config = Self { load_us: Some(5 * MILLISECOND_US), ..Self::of_system() };
        let own = own_mut(&mut config);
        own.items[..3].iter_mut().for_each(|item| item.pieces = 1_000_000);
        own.cache.workload.pattern = Pattern::ReadMostly;
        config
    }

    /// What makes it the whole system, if it is.
    #[must_use]
    pub const fn system(&self) -> Option<&SystemConfig> {
        if let OwnConfig::System(system) = &self.own { Some(system) } else { None }
    }

    /// The same, to be changed.
    pub const fn system_mut(&mut self) -> Option<&mut SystemConfig> {
        if let OwnConfig::System(system) = &mut self.own { Some(system) } else { None }
    }

    /// Gives each layer of the whole system its nodes.
    pub fn resize_system(&mut self, Size { machines, workers, shops }: Size) {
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

pub(super) const fn own(config: &LabConfig) -> &SystemConfig {
    config.system().expect("it is the whole system")
}

pub(super) const fn own_mut(config: &mut LabConfig) -> &mut SystemConfig {
    config.system_mut().expect("it is the whole system")
}
