//! Fault profiles: the configuration and fault mix of a run, drawn before it starts.
//!
//! Runs with a little of every fault are all alike: crashes mask what a partition would have
//! exposed, and a bug that needs twenty faults of one kind and none of another never shows. So each
//! run has its own profile: a coin flip disables each kind of fault, and the remaining kinds get
//! weights that differ by orders of magnitude (swarm testing: Groce, Zhang, Eide, Chen and Regehr,
//! ISSTA 2012). The cluster's size, timeouts and features are drawn in the same way.
//!
//! This module never inspects a run.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::MILLISECOND_US;

use super::bias::lean;
use super::fault::Fault;
use super::rng::{Apart, Rng};
use super::{AnyBug, RandomOptions};
use crate::lab::LabConfig;
use crate::lab::numbered::AnySetting;
use crate::raft::setting::{Reads, Setting, SettingValues};

/// The approximate default length of a run, in steps.
pub const USUAL_STEPS: u64 = 4_000;

/// The configuration and fault mix of one run.
#[derive(Clone, Debug)]
pub struct FaultProfile {
    /// The configuration of the run.
    pub config: LabConfig,
    /// The relative frequency of each kind of fault, indexed by `Fault::place`.
    pub weights: [u64; Fault::MAX],
    /// The mean number of steps between two faults.
    pub gap: u64,
    /// The step at which fault injection stops.
    pub steps: u64,
    /// Whether a fault-free period follows, to show whether the cluster recovers.
    pub fault_free: bool,
    /// The bounds on the duration of a temporary fault, in microseconds.
    pub lasts_us: Bounds,
    /// The maximum clock drift, in parts per million. Slow clocks have a further cap.
    pub drift_ppm: u64,
    /// The settings that may change during the run, each with its maximum value.
    pub settable: Vec<(Setting, u64)>,
    /// The lab-specific settings that may change during the run, each with its bounds.
    pub own_settable: Vec<(AnySetting, Bounds)>,
    /// The maximum message delay on a degraded link, in microseconds.
    pub slowest_us: u64,
    /// Whether the network may lose messages in this run.
    pub loses: bool,
    /// The time that a run continues without faults after it has settled, in microseconds.
    pub rests_us: u64,
    /// Whether crashed clients stay down during the fault-free period.
    pub leaves_dead: bool,
    /// Whether the key-value store's clients only read.
    pub only_reads: bool,
    /// Further options for targeting faults.
    pub aim: Aim,
}

/// Options that target faults by the state of the nodes, because two rare events seldom coincide by
/// chance.
#[derive(Clone, Copy, Debug, Default)]
pub struct Aim {
    /// Whether the nemesis waits for a node that [is exposed](super::FaultModel::is_exposed).
    pub(crate) ambushes: bool,
    /// Whether one node crashes permanently once all other faults are healed.
    pub loses_one: bool,
    /// Whether the faults end with heavy loss that outlasts the checks' deadlines.
    pub(crate) loses_heavily: bool,
    /// Whether client requests are exempt from duplication. Other messages may still be duplicated.
    pub(crate) spares_requests: bool,
    /// The most servers that lie or lose their disk: see [`FaultProfile::allow_liars`].
    pub(crate) max_liars: Option<u8>,
}

/// The time that a run continues after the cluster has settled, in election timeouts.
const FAULT_FREE_TIMEOUTS: u64 = 2;

impl FaultProfile {
    pub(crate) fn draw(rng: &mut Rng, demand: RandomOptions) -> Self {
        // A profile that exposes a planted bug may also expose an unknown one.
        let mut apart = rng.apart(Apart::NearBug);
        let near = demand.bug.or_else(|| {
            let bugs: Vec<AnyBug> = AnyBug::all().filter(|bug| bug.lab() == demand.lab).collect();
            (!bugs.is_empty() && apart.once_in(8)).then(|| apart.pick(&bugs))
        });
        let mut profile = Self::draw_near(rng, RandomOptions { bug: near, ..demand });
        profile.aim.ambushes = rng.apart(Apart::Ambush).once_in(2);
        if profile.aim.ambushes && profile.aim.spares_requests {
            profile.weights[Fault::Duplicate.place()] = rng.apart(Apart::Double).scale(1, 64);
        }
        profile.aim.loses_one |= demand.bug.is_none() && rng.apart(Apart::LoseOne).once_in(4);
        profile.aim.loses_heavily =
            demand.bug.is_none() && profile.loses && rng.apart(Apart::HeavyLoss).once_in(40);
        let mut disks = rng.apart(Apart::SlowDisks);
        if demand.bug.is_none() && disks.once_in(10) {
            let sync_max_us = disks.scale(20, 2_000) * MILLISECOND_US;
            let sync_min_us = sync_max_us / disks.pick(&[1, 2, 10]);
            let slow = LabConfig { sync_min_us, sync_max_us, ..profile.config.clone() };
            // A lab without disks refuses the setting.
            if slow.check().is_ok() {
                profile.config = slow;
            }
        }
        if demand.bug.is_none() && demand.lab.has_raft() {
            profile.draw_tuning(&mut rng.apart(Apart::TunedTimeouts), demand.wild);
        }
        let mut disks = rng.apart(Apart::DiskFaults);
        if demand.bug.is_none() && demand.lab.has_disks() && disks.once_in(6) {
            let others: u64 = profile.weights.iter().sum();
            profile.weights[Fault::SlowDisk.place()] = 1 + others / disks.scale(1, 16);
        }
        let mut manual = rng.apart(Apart::Manual);
        if demand.bug.is_none() && manual.once_in(10) {
            let others: u64 = profile.weights.iter().sum();
            profile.weights[Fault::Manual.place()] = 1 + others / manual.scale(2, 16);
        }
        // Local reads break an assumption of the checks.
        let may_be_stale = demand.wild && demand.bug.is_none() && demand.lab.has_store();
        if may_be_stale && rng.apart(Apart::LocalReads).once_in(8) {
            profile.config.features.reads = Reads::Local;
        }
        if let Some(bug) = demand.bug {
            profile.config.plant(bug).expect("a bug is planted in its lab");
        }
        profile
    }

    /// Draws a profile that is biased towards exposing `demand.bug`, without planting the bug.
    pub fn draw_near(rng: &mut Rng, demand: RandomOptions) -> Self {
        let own = demand.lab.fault_model();
        if let Some(profile) = own.draw(rng, demand) {
            return profile;
        }
        let config = draw_config(rng);
        let mut weights = [0; Fault::MAX];
        for weight in weights.iter_mut().take(Fault::OF_RAFT.len()) {
            *weight = if rng.once_in(2) { 0 } else { rng.scale(1, 64) };
        }
        let fault_free = rng.once_in(3);
        let heartbeat_us = config.heartbeat_us;
        let longest_us = rng.scale(config.election_max_us / 2, config.election_max_us * 8);
        let mut profile = Self {
            weights,
            gap: rng.scale(6, 250),
            steps: if fault_free { rng.between(1_000, USUAL_STEPS) } else { USUAL_STEPS },
            fault_free,
            lasts_us: Bounds::new(heartbeat_us / 8, longest_us),
            drift_ppm: rng.scale(1_000, 1_000_000),
            settable: Vec::new(),
            own_settable: Vec::new(),
            slowest_us: 4 * config.election_max_us,
            loses: true,
            rests_us: {
                // Sometimes long enough for a client's request to time out.
                let asks = rng.apart(Apart::AskInVain).once_in(3);
                let asks_us = if asks { 3 * config.request_timeout_us } else { 0 };
                FAULT_FREE_TIMEOUTS * config.election_max_us + asks_us
            },
            leaves_dead: rng.apart(Apart::LeaveDead).once_in(3),
            only_reads: rng.apart(Apart::OnlyRead).once_in(8),
            aim: Aim::default(),
            config,
        };
        if profile.only_reads {
            profile.config.load_us = None;
            profile.favour(&[Fault::Operate]);
        }
        profile.draw_settable(rng);
        own.add(&mut profile, rng);
        match demand.bug {
            Some(AnyBug::Raft(bug)) => lean(bug, &mut profile, rng),
            Some(bug) => own.lean(bug, &mut profile, rng),
            None => {}
        }
        if !demand.wild {
            own.keep_assumptions(&mut profile);
            profile.keep_assumptions();
        } else if rng.once_in(8) {
            profile.weights[Fault::DestroyDisk.place()] = rng.scale(1, 16);
        }
        profile
    }

    /// Returns a profile that draws no faults by itself. Those that are injected last up to 1 s.
    pub(crate) fn plain(config: &LabConfig) -> Self {
        const LONGEST_US: u64 = 1_000 * MILLISECOND_US;
        Self {
            config: config.clone(),
            weights: [0; Fault::MAX],
            gap: 1,
            steps: 0,
            fault_free: false,
            lasts_us: Bounds::new(LONGEST_US / 32, LONGEST_US),
            drift_ppm: 1,
            settable: Vec::new(),
            own_settable: Vec::new(),
            slowest_us: LONGEST_US,
            loses: true,
            rests_us: 0,
            leaves_dead: false,
            only_reads: false,
            aim: Aim::default(),
        }
    }

    /// Draws a profile for the user's configuration, which it leaves unchanged.
    pub(crate) fn around(config: &LabConfig, wild: bool, rng: &mut Rng) -> Self {
        let mut profile = Self::draw(rng, RandomOptions { lab: config.lab(), wild, bug: None });
        profile.config = config.clone();
        (profile.settable, profile.own_settable) = (Vec::new(), Vec::new());
        if std::mem::take(&mut profile.aim).spares_requests {
            profile.never(Fault::Duplicate);
        }
        let longest_us = rng.scale(config.election_max_us / 2, config.election_max_us * 8);
        profile.lasts_us = Bounds::new(config.heartbeat_us / 8, longest_us);
        profile.slowest_us = 4 * config.election_max_us;
        profile.rests_us = profile.rests_us.max(FAULT_FREE_TIMEOUTS * config.election_max_us);
        if !wild {
            config.lab().fault_model().keep_assumptions(&mut profile);
            profile.keep_assumptions();
            profile.config = config.clone();
        }
        profile
    }

    fn draw_settable(&mut self, rng: &mut Rng) {
        for setting in Setting::ALL {
            // Tuning has a random stream of its own.
            if setting != Setting::TunedTimeouts && rng.once_in(2) {
                let most = match setting {
                    Setting::SnapshotEvery => 60,
                    Setting::Reads => Reads::Lease as u64,
                    _ => setting.bounds().high,
                };
                self.settable.push((setting, most));
            }
        }
    }

    /// Tunes timeouts in some runs: throughout, or switched on and off.
    fn draw_tuning(&mut self, rng: &mut Rng, wild: bool) {
        // Leases assume the configured timeouts.
        if rng.once_in(6) && (wild || self.config.features.reads != Reads::Lease) {
            self.config.features.tuned_timeouts |= !rng.once_in(4);
            if !self.config.features.tuned_timeouts || rng.once_in(2) {
                self.settable.push((Setting::TunedTimeouts, 1));
            }
        }
    }

    /// Disables the faults and settings that would violate the assumptions of Raft's checks.
    fn keep_assumptions(&mut self) {
        let features = &mut self.config.features;
        if features.reads == Reads::Lease {
            // Leases assume accurate clocks, and that no server votes while it hears from the
            // leader (§6.4.1).
            features.check_quorum = true;
            self.never(Fault::Drift);
            self.never(Fault::Jump);
        }
        let features = self.config.features;
        if !features.sessions {
            // Without sessions, a command that arrives twice is applied twice (§6.3).
            self.config.features.retries = false;
            self.config.network.duplicate = Probability::NEVER;
            self.never(Fault::Duplicate);
            self.aim.spares_requests = true;
        }
        let leases = features.reads == Reads::Lease;
        self.settable.retain_mut(|(setting, most)| match setting {
            Setting::CheckQuorum => !leases,
            Setting::Reads => {
                *most = if leases { 2 } else { 1 };
                true
            }
            Setting::Sessions => false,
            Setting::Retries => features.sessions,
            _ => true,
        });
    }

    /// Disables a kind of fault.
    pub fn never(&mut self, fault: Fault) {
        self.weights[fault.place()] = 0;
    }

    /// Makes some kinds of faults about as frequent as all others together.
    pub fn favour(&mut self, faults: &[Fault]) {
        let others: u64 = self.weights.iter().sum();
        for fault in faults {
            self.weights[fault.place()] = 4 + others / faults.len() as u64;
        }
    }

    /// Tells whether the network may duplicate messages in this run.
    pub(crate) fn doubles(&self) -> bool {
        self.weights[Fault::Duplicate.place()] > 0 && !self.aim.spares_requests
    }
}

fn draw_config(rng: &mut Rng) -> LabConfig {
    let servers = if rng.once_in(8) { rng.small(1, 9) } else { rng.pick(&[3, 3, 4, 5, 5, 5]) };
    let election_min_us = rng.between(40, 120) * MILLISECOND_US;
    let election_max_us = election_min_us + election_min_us * rng.between(50, 100) / 100;
    let sync_min_us = rng.between(0, 2) * MILLISECOND_US;
    // Occasionally use a slow disk.
    let slowest_ms = if rng.once_in(6) { 60 } else { 8 };
    let sync_span_us = rng.scale(1, slowest_ms) * MILLISECOND_US;
    LabConfig {
        servers,
        clients: rng.small(1, 3),
        election_min_us,
        election_max_us,
        heartbeat_us: election_min_us / rng.between(3, 8),
        max_entries: rng.pick(&[1, 2, 16]),
        network: draw_network(rng, election_min_us),
        sync_min_us,
        sync_max_us: sync_min_us + sync_span_us,
        request_timeout_us: rng.scale(50, 400) * MILLISECOND_US,
        retry_us: rng.scale(4, 32) * MILLISECOND_US,
        load_us: Some(rng.scale(1, 128) * MILLISECOND_US),
        features: draw_features(rng),
        voters: if rng.once_in(3) { rng.small(1, servers) } else { 0 },
        ..LabConfig::default()
    }
}

/// Draws network settings under which a cluster usually makes progress.
fn draw_network(rng: &mut Rng, election_min_us: u64) -> LinkSettings {
    let often = Often { times: 2, loss: 250 };
    network_of(rng, Bounds::new(MILLISECOND_US, election_min_us / 4), often)
}

/// The odds of each network weakness (one in `times`), and the maximum loss rate.
pub struct Often {
    /// Each weakness is drawn in one of so many runs.
    pub times: u64,
    /// The maximum loss rate, in thousandths.
    pub loss: u64,
}

/// Draws network settings whose range of delays has a width within `spread_us`, in microseconds.
pub fn network_of(rng: &mut Rng, spread_us: Bounds, often: Often) -> LinkSettings {
    let delay_min_us = rng.scale(1, 2 * MILLISECOND_US);
    let delay_max_us = delay_min_us + rng.scale(spread_us.low, spread_us.high);
    // With a constant delay, many events fall in the same microsecond.
    let delay_max_us = if rng.once_in(12) { delay_min_us } else { delay_max_us };
    let mut maybe = |most| {
        if rng.once_in(often.times) { rng.probability(most) } else { Probability::NEVER }
    };
    LinkSettings {
        delay_min_us,
        delay_max_us,
        loss: maybe(often.loss),
        duplicate: maybe(250),
        reorder: maybe(250),
    }
}

fn draw_features(rng: &mut Rng) -> SettingValues {
    // Choose the plain protocol, all features, or a coin flip for each feature.
    match rng.between(0, 5) {
        0 => SettingValues::default(),
        1 => SettingValues { snapshot_every: rng.scale(3, 64), ..SettingValues::full() },
        _ => SettingValues {
            pre_vote: rng.once_in(2),
            check_quorum: rng.once_in(2),
            blank_entry: rng.once_in(2),
            joint_consensus: rng.once_in(2),
            catch_up: rng.once_in(2),
            snapshot_every: if rng.once_in(2) { rng.scale(2, 64) } else { 0 },
            pipeline: if rng.once_in(2) { rng.between(2, 8) } else { 1 },
            reads: rng.pick(&[Reads::Log, Reads::ReadIndex, Reads::Lease]),
            sessions: rng.once_in(2),
            retries: rng.once_in(2),
            tuned_timeouts: false,
        },
    }
}
