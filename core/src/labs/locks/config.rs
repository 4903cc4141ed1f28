//! What can be set in the lock lab besides what can be set of any cluster.

use std::rc::Rc;

use crate::lab::LabConfig;
use crate::lab::NodeName;
use crate::lab::config::{ConfigProblem, Must};
use crate::labs::locks::protocol::Resource;
use crate::labs::locks::protocol::bug::{Bug, Bugs};
use crate::labs::locks::protocol::client::link::Group;
use crate::labs::locks::protocol::client::{Client, ClientSettings};
use crate::labs::locks::protocol::collector::{Collector, CollectorSettings};
use crate::labs::locks::protocol::leader_task::LeaderTask;
use crate::labs::locks::protocol::party::Party;
use crate::labs::locks::protocol::script::{Script, is_name};
use crate::labs::locks::protocol::setting::{Features, Setting};
use crate::labs::locks::protocol::table::LockTable;
use crate::labs::locks::protocol::vault::Vault;
use crate::registry::OwnConfig;
use crate::sim::bounds::Bounds;
use crate::sim::process::NodeId;
use crate::sim::time::{MILLISECOND_US, SECOND_US};

/// The most resources.
pub const MAX_RESOURCES: usize = 8;
/// The most clients of the lock lab.
pub const MAX_LOCKERS: u8 = 8;
/// The most clusters that the table is split over.
pub const MAX_GROUPS: u8 = 2;
/// How often the collector can be set to gather graphs, in microseconds.
pub const COLLECT_US: Bounds = Bounds::new(10 * MILLISECOND_US, 60 * SECOND_US);
/// How long the first rest of an aborted client can be set to be, in microseconds.
pub const BACK_OFF_US: Bounds = Bounds::new(MILLISECOND_US, 10 * SECOND_US);
/// How many times longer than the first the longest rest of an aborted client is.
const BACK_OFF_GROWS: u64 = 16;

/// What the lock lab adds to the configuration of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LockConfig {
    /// What can be locked: 1 to 8 names, each once.
    pub resources: Vec<Resource>,
    /// What clients do from the beginning: the client, from 0, and its script; in order.
    pub scripts: Vec<(u8, Script)>,
    /// What is switched on.
    pub features: Features,
    /// Bugs that are planted from the beginning, in order.
    pub bugs: Vec<Bug>,
    /// Over how many clusters the table is split: 1 or 2. With two, servers and resources are dealt
    /// out: the first half of the servers, and every other resource, belong to the first.
    pub groups: u8,
    /// How often the collector gathers the graphs of two tables, in microseconds.
    pub collect_us: u64,
    /// How long a client that was aborted rests at least before it tries again, in microseconds; it
    /// doubles from one attempt to the next.
    pub back_off_us: u64,
}

impl Default for LockConfig {
    /// Never changes: links leave out what is as here.
    fn default() -> Self {
        Self {
            resources: ["orders", "stock", "ledger"].map(Resource::from).to_vec(),
            scripts: Vec::new(),
            features: Features::default(),
            bugs: Vec::new(),
            groups: 1,
            collect_us: 200 * MILLISECOND_US,
            back_off_us: 20 * MILLISECOND_US,
        }
    }
}

impl LockConfig {
    /// Whether a lab of so many servers and clients can be made of it.
    ///
    /// # Errors
    /// The first field that is out of bounds.
    pub fn check(&self, servers: u8, clients: u8) -> Result<(), ConfigProblem> {
        let problem = |field, must| Err(ConfigProblem { field, must });
        let between = |field, value: u64, bounds: Bounds, must: fn(u64, u64) -> Must| {
            let must = must(bounds.low, bounds.high);
            if bounds.contains(value) { Ok(()) } else { problem(field, must) }
        };
        let few = Bounds::new(1, MAX_RESOURCES as u64);
        between("resources", self.resources.len() as u64, few, Must::LieBetween)?;
        if !self.resources.iter().all(|name| is_name(name)) {
            return problem("resources", Must::BePlainNames);
        }
        let repeated = |(place, name)| self.resources[..place].contains(name);
        if self.resources.iter().enumerate().any(repeated) {
            return problem("resources", Must::NameEachOnce);
        }
        if !self.scripts.is_sorted_by(|(one, _), (other, _)| one < other)
            || self.scripts.iter().any(|(client, _)| *client >= clients)
        {
            return problem("scripts", Must::NameClients);
        }
        if !self.bugs.is_sorted_by(|one, other| one < other) {
            return problem("bugs", Must::NameEachOnce);
        }
        let few = Bounds::new(1, MAX_GROUPS.into());
        between("groups", self.groups.into(), few, Must::LieBetween)?;
        if !servers.is_multiple_of(self.groups) || servers < self.groups {
            return problem("servers", Must::DivideByGroups);
        }
        between("collect_every", self.collect_us, COLLECT_US, Must::LastBetween)?;
        between("back_off", self.back_off_us, BACK_OFF_US, Must::LastBetween)?;
        for setting in Setting::ALL {
            let value = self.features.get(setting);
            between("features", value, setting.bounds(), Must::LieBetween)?;
        }
        Ok(())
    }

    /// The script of a client, if it begins with one.
    #[must_use]
    pub fn script(&self, client: u8) -> Option<&Script> {
        self.scripts.iter().find(|(whose, _)| *whose == client).map(|(_, script)| script)
    }

    /// The resources of one of the clusters: dealt out, one to each in turn.
    #[must_use]
    pub fn resources_of(&self, group: u8) -> Rc<[Resource]> {
        let dealt = self.resources.iter().enumerate();
        let own = dealt.filter(|(place, _)| place % usize::from(self.groups) == usize::from(group));
        own.map(|(_, name)| Rc::clone(name)).collect()
    }

    /// The table that the servers of one of the clusters begin with.
    pub(crate) fn table(&self, config: &LabConfig, group: u8) -> LockTable {
        let table = LockTable::new(self.resources_of(group));
        match config.names().id(NodeName::Vault) {
            Some(vault) => table.telling(vault),
            None => table,
        }
    }

    /// Creates the leader task of a server.
    pub(crate) fn leader_task(&self) -> LeaderTask {
        let mut bugs = Bugs::default();
        self.bugs.iter().for_each(|bug| bugs.set(*bug, true));
        LeaderTask::new(self.features, bugs)
    }

    /// Who takes part besides the servers, in the order of their numbers.
    pub(crate) fn parties(&self, config: &LabConfig) -> Vec<Party> {
        let names = config.names();
        let count = config.servers / self.groups;
        let group = |group: u8| Group { first: NodeId(group * count), count };
        let settings = ClientSettings {
            groups: (0..self.groups).map(group).collect(),
            resources: self.resources.iter().cloned().collect(),
            vault: names.id(NodeName::Vault),
            script: None,
            request_timeout_us: config.request_timeout_us,
            retry_us: config.retry_us,
            back_off_us: (self.back_off_us, BACK_OFF_GROWS * self.back_off_us),
            load_us: config.load_us,
            features: self.features,
        };
        let client = |client: u8| {
            let settings =
                ClientSettings { script: self.script(client).cloned(), ..settings.clone() };
            let mut client = Client::new(settings);
            self.bugs.iter().for_each(|bug| client.plant(*bug, true));
            Party::Client(Box::new(client))
        };
        let mut vault = Vault::new(settings.resources.clone(), self.features.fencing);
        self.bugs.iter().for_each(|bug| vault.plant(*bug, true));
        let collector = CollectorSettings {
            groups: settings.groups.clone(),
            every_us: self.collect_us,
            request_timeout_us: config.request_timeout_us,
        };
        let collector = (self.groups > 1).then(|| Party::Collector(Collector::new(collector)));
        (0..config.clients).map(client).chain([Party::Vault(vault)]).chain(collector).collect()
    }
}

impl LabConfig {
    /// What makes it a lock lab, if it is one.
    #[must_use]
    pub const fn locks(&self) -> Option<&LockConfig> {
        match &self.own {
            OwnConfig::Locks(locks) => Some(locks),
            OwnConfig::System(system) => Some(&system.locks),
            _ => None,
        }
    }

    /// The same, to be changed.
    pub const fn locks_mut(&mut self) -> Option<&mut LockConfig> {
        match &mut self.own {
            OwnConfig::Locks(locks) => Some(locks),
            OwnConfig::System(system) => Some(&mut system.locks),
            _ => None,
        }
    }
}
