//! The configuration of a declared lab: one number for each row of its manifest.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::time::MILLISECOND_US;

use super::{Manifest, Number, Program};
use crate::format::{ConfigProblem, Constraint};
use crate::lab::cluster::answers::OF_STORE;
use crate::lab::machine::AnyRequest;
use crate::lab::parts::Schema;
use crate::lab::query::Topic;
use crate::lab::{Lab, LabConfig, Names};
use crate::registry::AnyConfig;
use crate::registry::numbered::{AnyBug, AnySetting};

/// The part of a run's configuration that a declared lab adds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The lab.
    pub lab: Lab,
    /// The value of each parameter.
    pub parameters: Vec<u64>,
    /// The initial value of each setting.
    pub settings: Vec<u64>,
    /// The bugs that are planted from the start, sorted.
    pub bugs: Vec<AnyBug>,
    /// The user's code, in a lab that [runs one](Lab::has_program). Without it, the servers do
    /// nothing.
    pub program: Option<Program>,
}

impl Config {
    /// Returns the value of a parameter.
    #[must_use]
    pub fn parameter(&self, parameter: impl Into<usize>) -> u64 {
        self.parameters[parameter.into()]
    }

    /// Returns the value of a parameter that is a time, in microseconds.
    #[must_use]
    pub fn parameter_us(&self, parameter: impl Into<usize>) -> u64 {
        self.parameter(parameter) * MILLISECOND_US
    }
}

impl LabConfig {
    /// Returns the declared lab's part, if the lab is a declared one.
    #[must_use]
    pub const fn declared(&self) -> Option<&Config> {
        if let AnyConfig::Declared(config) = &self.own { Some(config) } else { None }
    }

    /// Returns the user's program, if the run has one.
    #[must_use]
    pub const fn program(&self) -> Option<&Program> {
        if let Some(config) = self.declared() { config.program.as_ref() } else { None }
    }

    /// Returns the hash of the run's program, if that is in Go.
    #[must_use]
    pub fn go_hash(&self) -> Option<&str> {
        self.program()?.wasm.as_deref()
    }

    /// Tells whether the user's requests go to clients of the key-value store.
    #[must_use]
    pub fn asks_store(&self) -> bool {
        self.lab().has_store() || self.lab().has_store_clients() && self.clients > 0
    }

    /// Tells whether the store's clients are limited to `put` and `get`.
    #[must_use]
    pub fn only_puts_and_gets(&self) -> bool {
        self.declared().and_then(|own| own.lab.manifest()).is_some_and(|it| it.only_puts_and_gets)
    }

    /// Tells whether a request reads and writes in one step, in a lab that cannot do that.
    #[must_use]
    pub fn lacks_consensus_for(&self, ask: &AnyRequest) -> bool {
        self.only_puts_and_gets() && matches!(ask, AnyRequest::Store(it) if !it.is_put_or_get())
    }

    /// Returns the declared lab's part for editing, if the lab is a declared one.
    pub const fn declared_mut(&mut self) -> Option<&mut Config> {
        if let AnyConfig::Declared(config) = &mut self.own { Some(config) } else { None }
    }
}

pub(super) fn own(config: &LabConfig) -> &Config {
    config.declared().expect("the lab is a declared one")
}

fn counts(config: &LabConfig) -> Names {
    Names { servers: config.servers, clients: config.clients, ..Names::default() }
}

fn within(field: &'static str, value: u64, bounds: Bounds) -> Result<(), ConfigProblem> {
    let problem = ConfigProblem { field, must: Constraint::LieBetween(bounds.low, bounds.high) };
    if bounds.contains(value) { Ok(()) } else { Err(problem) }
}

impl Number {
    /// Checks that `value` is within the bounds.
    pub(super) fn check(&self, value: u64) -> Result<(), ConfigProblem> {
        let Bounds { low, high } = self.bounds;
        within(self.name, value, self.bounds).map_err(|problem| {
            let must = Constraint::LastBetween(low * MILLISECOND_US, high * MILLISECOND_US);
            if self.is_time { ConfigProblem { must, ..problem } } else { problem }
        })
    }
}

impl Manifest {
    /// Returns the bounds of a number in this configuration, if the lab narrows them.
    #[must_use]
    pub fn narrowed(&self, name: &str, config: &LabConfig) -> Option<Bounds> {
        (self.narrow)(name, counts(config), own(config))
    }

    /// Returns a request's argument with the bounds that it has in this configuration.
    #[must_use]
    pub fn argument(&self, row: &Number, config: &LabConfig) -> Number {
        let Some(bounds) = self.narrowed(row.name, config) else { return *row };
        let random = Bounds::new(bounds.clamp(row.random.low), bounds.clamp(row.random.high));
        let count = usize::try_from(bounds.high + 1).unwrap_or(usize::MAX);
        let options = row.options.get(..count).unwrap_or(row.options);
        Number { default: bounds.clamp(row.default), bounds, random, options, ..*row }
    }

    /// Moves each count, parameter and setting into its narrowed bounds.
    pub fn clamp(&self, config: &mut LabConfig) {
        let clamped = |name, value, config: &LabConfig| {
            self.narrowed(name, config).map_or(value, |bounds| bounds.clamp(value))
        };
        let count = |name, value: u8, config: &LabConfig| {
            clamped(name, value.into(), config).try_into().unwrap_or(value)
        };
        config.servers = count("servers", config.servers, config);
        config.clients = count("clients", config.clients, config);
        let values = |rows: &[Number], values: &[u64]| {
            rows.iter().zip(values).map(|(row, value)| clamped(row.name, *value, config)).collect()
        };
        let Config { parameters, settings, .. } = own(config);
        let clamped = (values(self.parameters, parameters), values(self.settings, settings));
        if let Some(own) = config.declared_mut() {
            (own.parameters, own.settings) = clamped;
        }
    }

    fn index_of(&self, setting: AnySetting) -> Option<usize> {
        self.all_settings().position(|own| own == setting)
    }
}

impl Schema for Manifest {
    fn lab(&self) -> Lab {
        self.lab
    }

    fn manifest(&self) -> Option<&Manifest> {
        Some(self)
    }

    fn default_config(&self) -> LabConfig {
        let defaults = |rows: &[Number]| rows.iter().map(|row| row.default).collect();
        let (parameters, settings) = (defaults(self.parameters), defaults(self.settings));
        let own = Config { lab: self.lab, parameters, settings, bugs: Vec::new(), program: None };
        let mut config = LabConfig { own: AnyConfig::Declared(own), ..LabConfig::default() };
        (config.servers, config.clients) = (self.servers.default, self.clients.default);
        config.network.delay_min_us = self.delay_us.low;
        config.network.delay_max_us = self.delay_us.high;
        config
    }

    fn names(&self, config: &LabConfig) -> Names {
        let names = (self.names)(counts(config), own(config));
        Names { has_named_timers: self.lab.has_program(), ..names }
    }

    fn topics(&self) -> Vec<&'static Topic> {
        let of_clients = OF_STORE.iter().filter(|it| matches!(it.word, "told" | "answered"));
        self.queries.iter().chain(of_clients.filter(|_| self.has_store)).collect()
    }

    fn check_answer(
        &self,
        config: &LabConfig,
        word: &str,
        answer: &str,
    ) -> Result<(), Vec<String>> {
        (self.check_answer)(config, word, answer)
    }

    fn can_answer(&self, config: &LabConfig, question: super::Question<'_>) -> bool {
        (self.can_answer)(config, question)
    }

    fn shared_fields(&self) -> Vec<&'static str> {
        let of_store = ["request_timeout", "retry", "load"].into_iter().filter(|_| self.has_store);
        ["servers", "clients"]
            .into_iter()
            .chain(self.has_disks.then_some("disk"))
            .chain(of_store)
            .collect()
    }

    fn check(&self, config: &LabConfig) -> Result<(), ConfigProblem> {
        within("servers", config.servers.into(), self.servers.bounds())?;
        within("clients", config.clients.into(), self.clients.bounds())?;
        config.check_unused(&self.default_config(), |plain| {
            (plain.servers, plain.clients) = (config.servers, config.clients);
            if self.has_disks {
                (plain.sync_min_us, plain.sync_max_us) = (config.sync_min_us, config.sync_max_us);
            }
            if self.has_store {
                plain.request_timeout_us = config.request_timeout_us;
                (plain.retry_us, plain.load_us) = (config.retry_us, config.load_us);
            }
        })?;
        let own = own(config);
        if own.parameters.len() != self.parameters.len()
            || own.settings.len() != self.settings.len()
            || own.bugs.iter().any(|bug| bug.lab() != self.lab)
            || own.program.is_some() && !self.lab.has_program()
        {
            return Err(ConfigProblem { field: "lab", must: Constraint::BelongToLab });
        }
        own.program.iter().try_for_each(Program::check)?;
        for (row, value) in self.parameters.iter().zip(&own.parameters) {
            row.check(*value)?;
        }
        let counts = [("servers", config.servers.into()), ("clients", config.clients.into())];
        let names = self.parameters.iter().map(|row| row.name);
        for (name, value) in counts.into_iter().chain(names.zip(own.parameters.iter().copied())) {
            self.narrowed(name, config).map_or(Ok(()), |bounds| within(name, value, bounds))?;
        }
        for (row, value) in self.settings.iter().zip(&own.settings) {
            within("features", *value, row.bounds)?;
            self.narrowed(row.name, config).map_or(Ok(()), |it| within(row.name, *value, it))?;
        }
        if !own.bugs.is_sorted_by(|one, other| one < other) {
            return Err(ConfigProblem { field: "bugs", must: Constraint::NameEachOnce });
        }
        Ok(())
    }

    fn has(&self, config: &LabConfig, ask: &AnyRequest) -> bool {
        if config.asks_store() {
            let names_server =
                matches!(ask, AnyRequest::Connect(server) if server.0 < config.servers);
            return names_server
                || matches!(ask, AnyRequest::Store(_)) && !config.lacks_consensus_for(ask);
        }
        let AnyRequest::Declared(request) = ask else { return false };
        let Some(row) = request.row().filter(|_| request.lab() == self.lab) else { return false };
        let mut pairs = row.arguments.iter().zip(&request.arguments);
        row.arguments.len() == request.arguments.len()
            && pairs.all(|(row, value)| self.argument(row, config).bounds.contains(*value))
    }

    fn setting(&self, config: &LabConfig, setting: AnySetting) -> Option<u64> {
        own(config).settings.get(self.index_of(setting)?).copied()
    }

    fn set(&self, config: &mut LabConfig, setting: AnySetting, value: u64) {
        if let (Some(index), Some(own)) = (self.index_of(setting), config.declared_mut()) {
            own.settings[index] = setting.bounds().clamp(value);
        }
    }

    fn bugs(&self, config: &LabConfig) -> Vec<AnyBug> {
        own(config).bugs.clone()
    }

    fn plant(&self, config: &mut LabConfig, bug: AnyBug) -> Result<(), Constraint> {
        let own = config.declared_mut().filter(|_| bug.lab() == self.lab);
        own.ok_or(Constraint::BelongToLab)?.bugs.push(bug);
        Ok(())
    }

    fn sort_bugs(&self, config: &mut LabConfig) {
        config.declared_mut().into_iter().for_each(|own| own.bugs.sort_unstable());
    }
}
