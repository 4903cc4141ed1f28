//! The configuration that all labs share, with its defaults and bounds.
//!
//! It covers the network, the disks, and Raft's servers and clients. Each lab keeps its other
//! settings in the field `own`.

pub mod bounds;
pub mod fields;
mod like;
pub mod places;
mod switches;

pub use fields::{Field, Unit};
pub use like::Like;
pub use places::Places;

use std::rc::Rc;

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::run::Run;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};
use lockstep_kernel::world::{World, WorldConfig};

use super::config::bounds::check_texts;
pub use crate::format::{ConfigProblem, Constraint};
use crate::lab::machine::{AnyStateMachine, Command};
use crate::lab::{Choice, LabMonitor, Names, NodeName};
use crate::raft::ClusterNode;
use crate::raft::bug::Bug;
use crate::raft::client::ClientSettings;
use crate::raft::instruction::Instruction;
use crate::raft::log::{Entry, Log, Proposal, Term};
use crate::raft::server::{Durable, Server, Settings};
use crate::raft::setting::{Setting, SettingValues};
use crate::raft::store::Operation;
use crate::registry::AnyConfig;

/// The maximum number of clients, unless the lab sets another.
pub const MAX_CLIENTS: u8 = 4;
/// The maximum length of a server's initial log.
pub const MAX_PRESET_ENTRIES: usize = 100;
/// The upper bound for the number of entries per message.
pub const MAX_ENTRIES: u32 = 100;
/// The maximum length of a key or value, in bytes.
pub const LONGEST_TEXT: u64 = 100;
/// The shortest period of a repeating timer, in microseconds. Shorter ones would only waste steps.
pub const SHORTEST_TIMER_US: u64 = MILLISECOND_US;

/// The contents of a server's disk at the start of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Preset {
    /// The current term; at least the term of the last entry.
    pub term: Term,
    /// The candidate that the server voted for in that term.
    pub voted_for: Option<NodeId>,
    /// The log: each entry's term and operation. `None` stands for a put of the entry's index and
    /// term, so that entries with the same index and term are equal in all logs.
    pub log: Vec<(Term, Option<Operation>)>,
}

/// The configuration of a run in any lab.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LabConfig {
    /// The number of servers: 1 to 9.
    pub servers: u8,
    /// The number of clients: 0 to 4, or 0 to 8 in a lab with locks.
    pub clients: u8,
    /// The shortest election timeout, in microseconds.
    pub election_min_us: u64,
    /// The longest election timeout, in microseconds.
    pub election_max_us: u64,
    /// The time between heartbeats, in microseconds.
    pub heartbeat_us: u64,
    /// The maximum number of entries per message: 1 to 100.
    pub max_entries: u32,
    /// The transport for messages.
    pub transport: Transport,
    /// The settings of every link.
    pub network: LinkSettings,
    /// The places of the nodes, which determine the delays between them.
    pub places: Places,
    /// The shortest duration of a disk sync, in microseconds.
    pub sync_min_us: u64,
    /// The longest duration of a disk sync, in microseconds.
    pub sync_max_us: u64,
    /// The time that a client waits for an answer, in microseconds.
    pub request_timeout_us: u64,
    /// The time that a client waits after a refusal that names no leader, in microseconds.
    pub retry_us: u64,
    /// Under load, the mean time from an answer to the client's next operation, in microseconds.
    pub load_us: Option<u64>,
    /// The initial disk contents of servers, sorted by server number.
    pub presets: Vec<(NodeId, Preset)>,
    /// The Raft bugs that are planted from the start.
    pub bugs: Vec<Bug>,
    /// Raft's optional features.
    pub features: SettingValues,
    /// The number of initial members, counted from the first server; 0 means all. The other servers
    /// run, know the membership, and wait to be added.
    pub voters: u8,
    /// The rules of the engine version that the run was recorded with.
    pub rules: EngineVersion,
    /// The lab-specific configuration.
    pub own: AnyConfig,
}

impl Default for LabConfig {
    /// Returns the Raft lab's defaults. Apart from `rules`, they must never change, because links
    /// omit default values.
    fn default() -> Self {
        Self {
            servers: 5,
            clients: 1,
            election_min_us: 150 * MILLISECOND_US,
            election_max_us: 300 * MILLISECOND_US,
            heartbeat_us: 50 * MILLISECOND_US,
            max_entries: 16,
            transport: Transport::Datagrams,
            network: LinkSettings::default(),
            places: Places::default(),
            sync_min_us: MILLISECOND_US / 2,
            sync_max_us: 2 * MILLISECOND_US,
            request_timeout_us: SECOND_US,
            retry_us: 50 * MILLISECOND_US,
            load_us: None,
            presets: Vec::new(),
            bugs: Vec::new(),
            features: SettingValues::default(),
            voters: 0,
            rules: EngineVersion::TODAY,
            own: AnyConfig::Raft,
        }
    }
}

impl LabConfig {
    /// Returns the names of the nodes.
    #[must_use]
    pub fn names(&self) -> Names {
        self.lab().schema().names(self)
    }

    /// Validates the configuration.
    ///
    /// # Errors
    /// The first field that is out of bounds.
    pub fn check(&self) -> Result<(), ConfigProblem> {
        use Field::{Clients, Heartbeat, Load, MostEntries, RequestTimeout, Retry, Servers};
        [Servers, Clients, MostEntries, Heartbeat, RequestTimeout, Retry, Load]
            .into_iter()
            .try_for_each(|field| self.check_field(field))?;
        self.check_range(Field::ElectionMin, Field::ElectionMax)?;
        check_network(&self.network)?;
        self.check_range(Field::SyncMin, Field::SyncMax)?;
        self.check_features()?;
        self.check_presets()?;
        self.lab().schema().check(self)?;
        self.places.check(self.names())?;
        if !self.bugs.is_sorted_by(|one, other| one.number() < other.number()) {
            return Err(ConfigProblem { field: "bugs", must: Constraint::NameEachOnce });
        }
        Ok(())
    }

    /// Checks that the fields which a lab without Raft does not use have their `default` values, so
    /// that every run has one configuration. `copy_used` copies the fields that the lab uses,
    /// besides the network, the places and its own part.
    pub fn check_unused(
        &self,
        default: &Self,
        copy_used: impl FnOnce(&mut Self),
    ) -> Result<(), ConfigProblem> {
        let Self { rules, network, transport, .. } = *self;
        let mut plain =
            Self { rules, network, transport, own: self.own.clone(), ..default.clone() };
        plain.places = self.places.clone();
        copy_used(&mut plain);
        let problem = ConfigProblem { field: "lab", must: Constraint::BelongToLab };
        if *self == plain { Ok(()) } else { Err(problem) }
    }

    fn check_field(&self, field: Field) -> Result<(), ConfigProblem> {
        let Some(value) = field.get(self) else { return Ok(()) };
        if field != Field::Clients {
            return field.check(value);
        }
        // The maximum number of clients depends on the lab.
        let most = u64::from(self.lab().schema().max_clients());
        let problem = ConfigProblem { field: field.name(), must: Constraint::LieBetween(0, most) };
        if value <= most { Ok(()) } else { Err(problem) }
    }

    fn check_range(&self, low: Field, high: Field) -> Result<(), ConfigProblem> {
        self.check_field(low)?;
        self.check_field(high)?;
        let problem = ConfigProblem { field: low.name(), must: Constraint::Ascend };
        if low.get(self) <= high.get(self) { Ok(()) } else { Err(problem) }
    }

    fn check_features(&self) -> Result<(), ConfigProblem> {
        if self.voters > self.servers {
            let must = Constraint::LieBetween(0, self.servers.into());
            return Err(ConfigProblem { field: "voters", must });
        }
        let bounded = |setting: &Setting| setting.bounds().contains(self.features.get(*setting));
        match Setting::ALL.into_iter().find(|setting| !bounded(setting)) {
            None => Ok(()),
            Some(setting) => {
                let Bounds { low, high } = setting.bounds();
                Err(ConfigProblem { field: "features", must: Constraint::LieBetween(low, high) })
            }
        }
    }

    fn check_presets(&self) -> Result<(), ConfigProblem> {
        let problem = |must| ConfigProblem { field: "start", must };
        if !self.presets.is_sorted_by(|(one, _), (other, _)| one < other)
            || self.presets.iter().any(|(server, _)| server.0 >= self.servers)
        {
            return Err(problem(Constraint::NameServers));
        }
        // An initial log can hold only operations of the key-value store.
        let has_log = |(_, preset): &(_, Preset)| !preset.log.is_empty();
        let lab = self.lab();
        if lab.has_raft() && !lab.has_store() && self.presets.iter().any(has_log) {
            return Err(problem(Constraint::BelongToLab));
        }
        self.presets.iter().try_for_each(|(_, preset)| preset.check(self.servers)).map_err(problem)
    }

    /// Creates a run at its start. The caller must have validated the configuration.
    #[must_use]
    pub fn begin(
        &self,
        seed: u64,
        narrates: bool,
    ) -> Run<ClusterNode<AnyStateMachine>, LabMonitor> {
        let world = self.world(seed, narrates, |server| self.initial_disk(server));
        Run::new(world, LabMonitor::new(self))
    }

    /// Creates the world of a run, in which each server starts from the disk that `disk` returns.
    pub fn world(
        &self,
        seed: u64,
        narrates: bool,
        disk: impl Fn(NodeId) -> Durable<AnyStateMachine>,
    ) -> World<ClusterNode<AnyStateMachine>> {
        assert_eq!(self.check(), Ok(()), "a configuration is checked before it runs");
        let surroundings = WorldConfig {
            seed,
            transport: self.transport,
            network: self.network,
            sync_min_us: self.sync_min_us,
            sync_max_us: self.sync_max_us,
            rules: self.rules,
        };
        let part = self.lab().runtime();
        let parties = part.actors(self).into_iter().map(ClusterNode::Actor);
        let servers = self.clusters().flat_map(|cluster| cluster.iter());
        let nodes = servers
            .map(|server| part.housed(self, self.server(server, disk(server))))
            .chain(parties);
        let geography = self.places.geography(self.names());
        let world = World::with_geography(nodes.collect(), surroundings, geography, narrates);
        world.with_relays(part.relays(self))
    }

    /// Returns the contents of a server's disk at the start of a run.
    pub fn initial_disk(&self, id: NodeId) -> Durable<AnyStateMachine> {
        let preset = self.presets.iter().find(|(server, _)| *server == id);
        preset.map_or_else(Durable::default, |(_, preset)| preset.durable())
    }

    /// Returns the number of clusters that the servers are divided into.
    #[must_use]
    pub fn groups(&self) -> u8 {
        self.lab().schema().groups(self)
    }

    /// Lists the servers of each cluster; empty in a lab without Raft.
    pub fn clusters(&self) -> impl Iterator<Item = NodeSet> + use<> {
        let groups = if self.lab().has_raft() { self.groups() } else { 0 };
        let share = self.servers / groups.max(1);
        let first = move |group: u8| NodeSet::first(group * share);
        (0..groups).map(move |group| first(group + 1).minus(first(group)))
    }

    fn server(&self, id: NodeId, durable: Durable<AnyStateMachine>) -> Server<AnyStateMachine> {
        let share = self.servers / self.groups();
        let group = id.0 / share;
        let settings = Settings {
            servers: self.servers,
            first: group * share,
            voters: if self.voters == 0 { share } else { self.voters.min(share) },
            election_min_us: self.election_min_us,
            election_max_us: self.election_max_us,
            heartbeat_us: self.heartbeat_us,
            max_entries: self.max_entries,
            features: self.features,
        };
        let mut server =
            Server::carrying(self.lab().runtime().carried(self, group), id, settings, durable);
        for bug in &self.bugs {
            server.plant(*bug, true);
        }
        server
    }

    /// Returns the settings of the store's clients.
    pub const fn client(&self) -> ClientSettings {
        ClientSettings {
            servers: self.servers,
            request_timeout_us: self.request_timeout_us,
            retry_us: self.retry_us,
            load_us: self.load_us,
            features: self.features,
        }
    }

    /// Tells whether a node writes to a disk. Clients do not.
    #[must_use]
    pub fn has_disk(&self, node: NodeId) -> bool {
        use NodeName::{Acceptor, Coordinator, Keeper, Server, Store};
        let name = self.names().name(node);
        self.lab().has_disks()
            && matches!(name, Server(_) | Keeper | Store | Coordinator | Acceptor(_))
    }

    /// Tells whether everything that a choice names exists in this lab. An instruction must name
    /// only servers, and only a server can lie.
    #[must_use]
    pub fn allows(&self, choice: &Choice) -> bool {
        let nodes = self.names().count();
        let exist = choice.nodes().iter().all(|node| node.0 < nodes) && self.has(choice);
        if let Choice::Twin { node, .. } | Choice::Tamper { node, .. } | Choice::StopLying(node) =
            choice
        {
            return exist && node.0 < self.servers;
        }
        if let Choice::Disk { node, .. } = choice {
            return exist && self.has_disk(*node);
        }
        let Choice::Instruct { node, instruction, operand } = *choice else { return exist };
        let names = Instruction::from_numbers(instruction, operand).map(Instruction::names);
        let servers = NodeSet::first(self.servers);
        let are_servers = names.is_some_and(|names| names.minus(servers).is_empty());
        exist && servers.contains(node) && are_servers
    }
}

/// Validates the settings of a link.
///
/// # Errors
/// The first field that is out of bounds.
pub fn check_network(network: &LinkSettings) -> Result<(), ConfigProblem> {
    let config = LabConfig { network: *network, ..LabConfig::default() };
    config.check_range(Field::DelayMin, Field::DelayMax)
}

impl Preset {
    /// Validates the preset for a cluster of `servers` servers.
    ///
    /// # Errors
    /// The requirement that it violates.
    pub fn check(&self, servers: u8) -> Result<(), Constraint> {
        if self.voted_for.is_some_and(|to| to.0 >= servers) {
            return Err(Constraint::NameServers);
        }
        if self.log.len() > MAX_PRESET_ENTRIES {
            return Err(Constraint::HaveEntries(MAX_PRESET_ENTRIES as u64));
        }
        let terms = self.log.iter().map(|(term, _)| *term).chain([self.term]);
        if !terms.is_sorted() || self.log.iter().any(|(term, _)| *term == 0) {
            return Err(Constraint::HaveRisingTerms);
        }
        if self.term > u64::from(u32::MAX) {
            return Err(Constraint::HaveTerms(u32::MAX.into()));
        }
        self.log.iter().filter_map(|(_, said)| said.as_ref()).try_for_each(check_texts)
    }

    /// Lists the term and operation of each log entry.
    pub fn operations(&self) -> impl Iterator<Item = (Term, Operation)> {
        (1..).zip(&self.log).map(|(index, (term, operation)): (u64, _)| {
            let named = || Operation::Put("x".into(), format!("{index}@{term}").into());
            (*term, operation.clone().unwrap_or_else(named))
        })
    }

    fn durable(&self) -> Durable<AnyStateMachine> {
        let mut log = Log::default();
        for (term, command) in self.operations() {
            let proposal = Rc::new(Proposal::preset(Command::Store(command)));
            log.append(Entry { term, proposal });
        }
        Durable { current_term: self.term, voted_for: self.voted_for, log, snapshot: None }
    }
}
