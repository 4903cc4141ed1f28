//! Fault injection and shrinking for a declared lab.
//!
//! Every declared lab gets all faults that its manifest gives a meaning to. Where a fault breaks an
//! assumption of a check, the checker reports that assumption. One run in three has only crashes
//! and restarts, so that checks which assume a reliable network are exercised too.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::time::MILLISECOND_US;

use super::config::own;
use super::{Config, Manifest, Number, Request};
use crate::lab::faults::{
    Aim, Family, Fault, FaultModel, FaultProfile, LabRun, Nemesis, Often, RandomOptions, Rng,
    Shrinker, network_of,
};
use crate::lab::machine::AnyRequest;
use crate::lab::parts::Schema;
use crate::lab::{Choice, LabConfig, Names, NodeName};
use crate::raft::participant::Timer;

/// A change of a setting.
const SET: Fault = Fault::Own(0);
/// A crash of a node other than a server. [`Fault::Crash`] is aimed at servers.
const CRASH_OTHER: Fault = Fault::Own(1);
/// The loss of the disk of a node that is neither a server nor a client.
const DESTROY_OTHER: Fault = Fault::Own(2);
/// Two servers lose their link and compete: each gets a request, or its election timer expires.
/// Separate faults seldom coincide like this, so a lab with rival proposers favours it in its bias.
pub const RIVALRY: Fault = Fault::Own(3);

/// The faults that break bounds on delays and clocks, or lose or duplicate messages.
const ASYNCHRONY: [Fault; 12] = [
    Fault::Pause,
    Fault::Cut,
    Fault::Partition,
    Fault::Clog,
    Fault::Storm,
    Fault::Lose,
    Fault::Duplicate,
    Fault::Delay,
    Fault::Deliver,
    Fault::Fire,
    Fault::Drift,
    Fault::Jump,
];

/// Draws a value for each row. Times are spread over all orders of magnitude.
fn draw_values(rows: &[Number], rng: &mut Rng) -> Vec<u64> {
    let draw = |&Number { random: Bounds { low, high }, is_time, .. }| {
        if is_time && low > 0 { rng.scale(low, high) } else { rng.between(low, high) }
    };
    rows.iter().map(draw).collect()
}

/// Picks the coordinator every other time, if the lab has one: all other nodes depend on it.
fn coordinator(nemesis: &mut Nemesis) -> Option<NodeId> {
    nemesis.profile.config.names().id(NodeName::Coordinator).filter(|_| nemesis.rng.once_in(2))
}

impl Manifest {
    /// Returns the longest time among a run's parameters and settings.
    pub(crate) fn longest_timeout_us(&self, config: &Config) -> u64 {
        let parameters = self.parameters.iter().zip(&config.parameters);
        let values = parameters.chain(self.settings.iter().zip(&config.settings));
        let times_ms = values.filter(|(row, _)| row.is_time).map(|(_, value)| *value);
        times_ms.max().map_or(self.delay_us.high, |time_ms| time_ms * MILLISECOND_US)
    }

    /// Returns the longest that a fault lasts: long enough for the protocol's timeouts to expire.
    fn longest_fault_us(&self, config: &Config) -> u64 {
        (4 * self.longest_timeout_us(config)).max(10 * self.delay_us.high)
    }

    /// Injects [`RIVALRY`].
    fn start_rivalry(&self, nemesis: &mut Nemesis, run: &mut LabRun) {
        let Names { servers, clients, .. } = nemesis.profile.config.names();
        if servers < 2 {
            return;
        }
        let from = NodeId(nemesis.rng.small(0, servers - 1));
        let to = NodeId((from.0 + nemesis.rng.small(1, servers - 1)) % servers);
        let both_ways = nemesis.rng.once_in(2);
        nemesis.act(run, Choice::Cut { from, to, both_ways });
        nemesis.passes(run, Choice::Heal { from, to, both_ways });
        for node in [from, to] {
            if clients == 0
                && let Some(operation) =
                    self.draw_request(&nemesis.profile.config, &mut nemesis.rng)
            {
                nemesis.act(run, Choice::Operate { node, operation });
            } else if run.world.timer(node, Timer::Election).is_some() {
                nemesis.act(run, Choice::Fire { node, timer: Timer::Election.number() });
            }
        }
    }

    /// Draws a request and its arguments, if the lab has any.
    fn draw_request(&self, config: &LabConfig, rng: &mut Rng) -> Option<AnyRequest> {
        let kind = rng.small(0, u8::try_from(self.requests.len()).ok()?.checked_sub(1)?);
        let rows = self.requests[usize::from(kind)].arguments.iter();
        let rows: Vec<_> = rows.map(|row| self.argument(row, config)).collect();
        let arguments = draw_values(&rows, rng);
        Some(AnyRequest::Declared(Request { lab: self.lab as u8, kind, arguments }))
    }

    /// Draws a request, and the client that gets it. Without clients, a server gets it.
    pub fn random_request(&self, config: &LabConfig, rng: &mut Rng) -> Option<Choice> {
        let Names { servers, clients, .. } = config.names();
        let node = NodeId(rng.small(if clients == 0 { 0 } else { servers }, servers + clients - 1));
        Some(Choice::Operate { node, operation: self.draw_request(config, rng)? })
    }
}

impl FaultModel for Manifest {
    fn draw(&self, rng: &mut Rng, demand: RandomOptions) -> Option<FaultProfile> {
        let mut config = self.default_config();
        let only_crashes = rng.once_in(3);
        if !only_crashes {
            let often = Often { times: 2, loss: 500 };
            config.network = network_of(rng, Bounds::new(1, self.delay_us.high), often);
        }
        config.servers = rng.small(self.servers.min, self.servers.max);
        config.clients = rng.small(self.clients.min, self.clients.max);
        let own = config.declared_mut()?;
        own.parameters = draw_values(self.parameters, rng);
        own.settings = draw_values(self.settings, rng);
        let longest_us = self.longest_fault_us(own);
        self.clamp(&mut config);
        if config.asks_store() {
            config.request_timeout_us = rng.scale(longest_us / 8, longest_us).max(MILLISECOND_US);
            config.load_us = rng.once_in(2).then(|| rng.scale(MILLISECOND_US, longest_us / 4));
        }
        let names = config.names();
        let destroys = self.has_disks && demand.wild;
        let faults = [
            (Fault::Crash, true),
            (Fault::PowerFailure, true),
            (CRASH_OTHER, names.count() > names.servers),
            (Fault::CrashUnsynced, self.has_disks),
            (Fault::DestroyDisk, destroys),
            (DESTROY_OTHER, destroys && names.count() > names.servers + names.clients),
            (SET, !self.settings.is_empty()),
        ];
        let mut weights = [0; Fault::MAX];
        for (fault, applies) in faults.into_iter().chain(ASYNCHRONY.map(|it| (it, !only_crashes))) {
            weights[fault.place()] = if applies && rng.once_in(2) { rng.scale(1, 64) } else { 0 };
        }
        if !self.requests.is_empty() || self.has_store {
            weights[Fault::Operate.place()] = rng.scale(8, 64);
        }
        let settable = self.all_settings().zip(self.settings);
        let mut profile = FaultProfile {
            config,
            weights,
            gap: rng.scale(1, self.fault_steps.high / 4 + 1),
            steps: rng.between(self.fault_steps.low, self.fault_steps.high),
            fault_free: rng.once_in(2),
            lasts_us: Bounds::new(MILLISECOND_US, longest_us),
            drift_ppm: rng.scale(1_000, 1_000_000),
            settable: Vec::new(),
            own_settable: settable.map(|(setting, row)| (setting, row.random)).collect(),
            slowest_us: longest_us,
            loses: true,
            rests_us: longest_us,
            leaves_dead: false,
            only_reads: false,
            aim: Aim::default(),
        };
        (self.bias)(&mut profile, rng);
        Some(profile)
    }

    /// Picks the coordinator or any server, to stay down through the fault-free period.
    fn dispensable(&self, nemesis: &mut Nemesis, _: &LabRun) -> Option<NodeId> {
        let last = nemesis.profile.config.servers - 1;
        coordinator(nemesis).or_else(|| Some(NodeId(nemesis.rng.small(0, last))))
    }

    fn inject(&self, nemesis: &mut Nemesis, run: &mut LabRun, fault: u8) {
        if Fault::Own(fault) == SET {
            return nemesis.set_own(run);
        }
        if Fault::Own(fault) == RIVALRY {
            return self.start_rivalry(nemesis, run);
        }
        let (names, destroys) =
            (nemesis.profile.config.names(), Fault::Own(fault) == DESTROY_OTHER);
        let first = names.servers + if destroys { names.clients } else { 0 };
        if first >= names.count() {
            return;
        }
        let node = coordinator(nemesis)
            .unwrap_or_else(|| NodeId(nemesis.rng.small(first, names.count() - 1)));
        if destroys {
            nemesis.act(run, Choice::DestroyDisk(node));
            nemesis.passes(run, Choice::Restart(node));
        } else {
            nemesis.crash_for_a_while(run, node);
        }
    }

    fn family(&self, fault: u8) -> Option<Family> {
        match Fault::Own(fault) {
            CRASH_OTHER => Some(Family::Crashes),
            DESTROY_OTHER => Some(Family::Disks),
            _ => None,
        }
    }

    fn operate(&self, nemesis: &mut Nemesis, run: &mut LabRun) -> bool {
        if nemesis.profile.config.asks_store() {
            return false;
        }
        if let Some(request) = self.random_request(&nemesis.profile.config, &mut nemesis.rng) {
            nemesis.act(run, request);
        }
        true
    }

    fn fit(&self, config: &mut LabConfig) {
        self.clamp(config);
    }

    /// Tries fewer nodes, and the default of each parameter and setting.
    fn shrink(&self, shrinker: &mut Shrinker) {
        while shrinker.try_with(|config| config.clients = config.clients.saturating_sub(1)) {}
        while shrinker.try_with(|config| config.servers -= 1) {}
        let default = self.default_config();
        shrinker.try_with(|config| config.load_us = None);
        let mut try_own = |change: &dyn Fn(&mut Config)| {
            shrinker.try_with(|config| config.declared_mut().into_iter().for_each(change))
        };
        for (index, value) in own(&default).settings.iter().enumerate() {
            try_own(&|config| config.settings[index] = *value);
        }
        for (index, value) in own(&default).parameters.iter().enumerate() {
            try_own(&|config| config.parameters[index] = *value);
        }
    }

    fn branches(&self) -> &'static [&'static str] {
        &["copy_arrived", "lost:chance", "lost:choice", "lost:cut", "lost:down"]
    }
}
