//! Fault injection for the lock lab: the common faults, and those specific to lock clients.
//!
//! The servers run Raft, so all of Raft's faults apply. In addition:
//!
//! - A client pauses past its lease, and resumes believing that it still holds its locks.
//! - A client resumes just before its lease expires, so that the renewal races with the expiry.
//! - A client crashes while it holds locks, gets another script, or is told to stop.
//! - A setting changes while clients wait.

use lockstep_framework::lab::faults::{
    Apart, Family, Fault, FaultModel, FaultProfile, LabRun, Nemesis, Rng, Shrinker,
};
use lockstep_framework::lab::machine::{AnyStateMachine, AnyTraceEvent};
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::{Choice, Lab, LabConfig};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;

use super::LockConfig;
use crate::ext::*;
use crate::protocol::Resource;
use crate::protocol::bug::Bug;
use crate::protocol::mode::Mode;
use crate::protocol::note::TraceEvent;
use crate::protocol::payload::Request;
use crate::protocol::policy::{Policy, Victim};
use crate::protocol::script::{Script, Step};
use crate::protocol::setting::{Setting, SettingValues};

/// The resource names. A run uses a prefix of this list.
const NAMES: [&str; 4] = ["orders", "stock", "ledger", "audit"];
/// The maximum number of steps in a random script.
const LONGEST_SCRIPT: u64 = 8;

/// A client pauses past its lease.
const SLEEP: u8 = 0;
/// A client pauses until about the end of its lease.
const DOZE: u8 = 1;
/// A client crashes and restarts.
const CRASH: u8 = 2;
/// A client gets another script.
const ORDER: u8 = 3;
/// A client is told to stop.
const STOP: u8 = 4;
/// A setting of the lock manager changes on all nodes.
const SET: u8 = 5;
/// A client extends its transaction, and stops it later.
const EXTEND: u8 = 6;
/// The faults specific to this lab.
const FAULTS: [u8; 6] = [SLEEP, DOZE, CRASH, ORDER, STOP, SET];

/// The lock manager's branches that coverage counts. Two refusals are omitted because Lockstep's
/// clients never receive them: "already waiting for another lock" and "has begun another attempt".
const BRANCHES: [&str; 31] = [
    "backed_off",
    "cycle_gathered",
    "deadlock_found",
    "lock_downgraded",
    "lock_granted",
    "lock_queued",
    "lock_refused:not_exclusive",
    "lock_refused:not_held",
    "lock_refused:nothing_to_upgrade",
    "lock_refused:overtaken",
    "lock_refused:session_over",
    "lock_refused:would_wait",
    "lock_released",
    "lock_timed_out",
    "lost_session",
    "overtook",
    "proposal_void",
    "session_expired",
    "transaction_aborted:deadlock",
    "transaction_aborted:died",
    "transaction_aborted:no_wait",
    "transaction_aborted:waited_too_long",
    "transaction_aborted:wounded",
    "transaction_began",
    "transaction_ended",
    "transaction_given_up",
    "vault_read",
    "vault_refused_shared",
    "vault_refused_stale",
    "vault_refused_unheard",
    "vault_wrote",
];

/// The lock lab's fault model.
pub struct LockFaults;

/// The instance of this lab's fault model.
pub static FAULT_MODEL: LockFaults = LockFaults;

impl FaultModel for LockFaults {
    fn add(&self, profile: &mut FaultProfile, rng: &mut Rng) {
        draw(profile, rng);
        draw_settable(profile, rng);
        let mut extend = rng.apart(Apart::Extend);
        if extend.once_in(4) {
            profile.weights[Fault::Own(EXTEND).place()] = extend.scale(8, 64);
        }
    }

    fn lean(&self, bug: AnyBug, profile: &mut FaultProfile, rng: &mut Rng) {
        if let Some(bug) = bug.get::<Bug>() {
            lean(bug, profile, rng);
        }
    }

    fn keep_assumptions(&self, profile: &mut FaultProfile) {
        let fencing = AnySetting::from(Setting::Fencing);
        profile.own_settable.retain(|(setting, _)| *setting != fencing);
    }

    /// Tells whether `node` is a leader whose last entry is its own proposal and not yet applied,
    /// or a client that waits while it holds a lock.
    fn is_exposed(&self, node: &ClusterNode<AnyStateMachine>) -> bool {
        if let Some(server) = node.server() {
            let last = server
                .log()
                .entry(server.log().last_index())
                .filter(|_| server.last_applied() < server.log().last_index());
            return server.is_leader() && last.is_some_and(|entry| entry.proposal.client.is_none());
        }
        let client = node.lock_party().and_then(|party| party.client());
        client.is_some_and(|client| client.asks().is_some() && client.holds().next().is_some())
    }

    /// Picks a server, as in the Raft lab, and extends the fault-free period so that requests to
    /// that server can time out.
    fn dispensable(&self, nemesis: &mut Nemesis, run: &LabRun) -> Option<NodeId> {
        nemesis.profile.rests_us += 4 * nemesis.profile.config.request_timeout_us;
        Lab::Raft.fault_model().dispensable(nemesis, run)
    }

    fn family(&self, fault: u8) -> Option<Family> {
        match fault {
            SLEEP | DOZE => Some(Family::Pauses),
            CRASH => Some(Family::Crashes),
            ORDER | STOP => Some(Family::Requests),
            _ => None,
        }
    }

    fn inject(&self, nemesis: &mut Nemesis, run: &mut LabRun, fault: u8) {
        inject(nemesis, run, fault);
    }

    fn operate(&self, nemesis: &mut Nemesis, run: &mut LabRun) -> bool {
        inject(nemesis, run, ORDER);
        true
    }

    fn fit(&self, config: &mut LabConfig) {
        let clients = config.clients;
        if let Some(locks) = config.locks_mut() {
            locks.scripts.retain(|(client, _)| *client < clients);
        }
    }

    fn join_clusters(&self, config: &mut LabConfig) {
        if let Some(locks) = config.locks_mut() {
            locks.groups = 1;
        }
    }

    /// Tries the default of each setting, then fewer resources.
    fn shrink(&self, shrinker: &mut Shrinker) {
        let defaults = SettingValues::default();
        let with = |shrinker: &mut Shrinker, change: &dyn Fn(&mut LockConfig)| {
            shrinker.try_with(|config| config.locks_mut().into_iter().for_each(change))
        };
        for setting in Setting::ALL {
            with(shrinker, &|locks| locks.features.set(setting, defaults.get(setting)));
        }
        while shrinker.config().locks().is_some_and(|locks| locks.resources.len() > 1)
            && with(shrinker, &|locks| locks.resources.truncate(locks.resources.len() - 1))
        {
        }
    }

    fn branches(&self) -> &'static [&'static str] {
        &BRANCHES
    }

    fn note(&self, note: &AnyTraceEvent) -> Option<&'static str> {
        let note = note.get::<TraceEvent>()?;
        let case = match note {
            TraceEvent::Refused { refusal, .. } => refusal.name(),
            TraceEvent::Aborted { cause, .. } => cause.name(),
            _ => return Some(note.name()),
        };
        self.branch(note.name(), case)
    }
}

/// Turns a fault profile into one for the lock lab.
fn draw(profile: &mut FaultProfile, rng: &mut Rng) {
    let groups = if rng.once_in(4) { 2 } else { 1 };
    let config = &mut profile.config;
    config.clients = rng.small(2, 6);
    config.load_us = Some(rng.scale(2, 64) * MILLISECOND_US);
    if groups == 2 {
        config.servers = rng.pick(&[2, 4, 6, 6]);
        config.voters = 0;
        // These faults pick their servers from all servers, not from one cluster.
        for fault in [Fault::Transfer, Fault::SlowTransfer, Fault::Reconfigure, Fault::SplitChange]
        {
            profile.never(fault);
        }
    }
    let resources = NAMES.map(Resource::from)[..rng.place(NAMES.len()) + 1].to_vec();
    profile.config.own = AnyConfig::from(LockConfig {
        resources,
        scripts: Vec::new(),
        features: draw_features(rng),
        bugs: Vec::new(),
        groups,
        collect_us: rng.scale(20, 320) * MILLISECOND_US,
        back_off_us: rng.scale(2, 64) * MILLISECOND_US,
    });
    let mut apart = rng.apart(Apart::LongRest);
    if profile.fault_free && apart.once_in(6) {
        if let Some(locks) = profile.config.locks_mut() {
            locks.features.lease_us = apart.scale(100, 400) * MILLISECOND_US;
        }
        rest(profile);
        // An idle client keeps its session by renewals alone.
        if apart.once_in(2) {
            profile.config.load_us = Some(profile.rests_us);
        }
    }
    for fault in FAULTS.map(Fault::Own) {
        profile.weights[fault.place()] = if rng.once_in(2) { 0 } else { rng.scale(1, 64) };
    }
}

fn draw_features(rng: &mut Rng) -> SettingValues {
    let policy = if rng.once_in(2) { Policy::Detect } else { rng.pick(&Policy::ALL) };
    let often = rng.once_in(3);
    SettingValues {
        policy,
        victim: rng.pick(&Victim::ALL),
        detect_every_us: if often { rng.scale(8, 256) * MILLISECOND_US } else { 0 },
        overtaking: rng.once_in(2),
        fencing: true,
        lease_us: rng.scale(100, 2_000) * MILLISECOND_US,
        longest_wait_us: rng.scale(8, 512) * MILLISECOND_US,
    }
}

/// Biases a fault profile so that `bug`, a bug of the lock manager, is likely to show.
fn lean(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    let Some(locks) = profile.config.locks_mut() else { return };
    match bug {
        Bug::GrantBesideHolders
        | Bug::VictimKeepsLocks
        | Bug::LostWakeUp
        | Bug::WakeOnlyOne
        | Bug::ReadersOvertake
        | Bug::TimeOutWakesNobody
        | Bug::WrongVictim
        | Bug::RetryForgetsAge
        | Bug::DieForYounger
        | Bug::OldestGivesWay
        | Bug::LimitOutlivesWait
        | Bug::AgesOfHoldersOnly
        | Bug::StaleReadKept
        | Bug::ReadersShutOut => be_crowded(bug, profile, rng),
        Bug::BlindToQueues => {
            // Leave long gaps between faults: the leader needs time for its rounds, and the waiting
            // clients need time to trigger them.
            be_crowded(bug, profile, rng);
            profile.only(&[Fault::Own(ORDER)]);
            profile.gap = rng.scale(500, 2_000);
            if let Some(locks) = profile.config.locks_mut() {
                locks.features.lease_us = rng.scale(100, 400) * MILLISECOND_US;
            }
        }
        Bug::GrantToldOnce | Bug::OfficeWithoutLeases | Bug::RenewTooLate => {
            locks.features.lease_us = rng.scale(100, 400) * MILLISECOND_US;
            profile.own_settable.clear();
            profile.favour(match bug {
                Bug::GrantToldOnce => &[Fault::Lose, Fault::CrashLeader],
                Bug::OfficeWithoutLeases => &[Fault::Own(CRASH), Fault::CrashLeader],
                _ => &[Fault::Own(ORDER)],
            });
            profile.settle();
            rest(profile);
        }
        Bug::TokenPerTerm => {
            profile.favour(&[Fault::CrashLeader, Fault::Campaign, Fault::Isolate]);
        }
        Bug::LeaseByOwnClock | Bug::ExpireUnchecked => {
            locks.features.lease_us = rng.scale(100, 200) * MILLISECOND_US;
            profile.never(Fault::Drift);
            profile.never(Fault::Jump);
            profile.config.network.delay_max_us =
                profile.config.network.delay_max_us.max(8 * MILLISECOND_US);
            profile.favour(&[Fault::Own(SLEEP), Fault::Own(DOZE), Fault::Own(CRASH)]);
        }
        Bug::GrantTwice | Bug::UpgradeKeepsToken | Bug::ReleaseUnchecked => {
            profile.favour(&[Fault::Own(ORDER)]);
        }
        Bug::VaultForgetsReads | Bug::EndedSessionReopens | Bug::LostSessionIgnored => {
            locks.features.lease_us = 100 * MILLISECOND_US;
            profile.favour(&[Fault::Own(SLEEP), Fault::Own(DOZE)]);
        }
    }
}

/// Makes the fault-free period long enough to compare clients and tables twice: after one lease,
/// and after another.
fn rest(profile: &mut FaultProfile) {
    let lease_us = profile.config.locks().map_or(0, |locks| locks.features.lease_us);
    // Keep disks fast, so that renewals commit in time.
    let config = &mut profile.config;
    config.sync_min_us = config.sync_min_us.min(MILLISECOND_US);
    config.sync_max_us = config.sync_max_us.min(4 * MILLISECOND_US);
    profile.rests_us = 4 * lease_us + 6 * config.request_timeout_us;
}

/// Raises contention: many clients and few resources.
fn be_crowded(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    let Some(locks) = profile.config.locks_mut() else { return };
    locks.resources.truncate(rng.place(2) + 2);
    locks.groups = 1;
    match bug {
        Bug::VictimKeepsLocks | Bug::WrongVictim | Bug::BlindToQueues => {
            locks.features.policy = Policy::Detect;
            profile.own_settable.clear();
        }
        Bug::TimeOutWakesNobody => {
            // One writer with a short timeout, among readers.
            let resource = &locks.resources[0];
            let mut script = |client: u8| {
                let mode = if client == 0 { Mode::Exclusive } else { Mode::Shared };
                let within_us = (client == 0).then_some(4 * MILLISECOND_US);
                let work_us = rng.scale(4, 32) * MILLISECOND_US;
                Script::new(vec![
                    Step::Lock { resource: resource.clone(), mode, within_us },
                    Step::Work { time_us: work_us },
                    Step::Repeat { after_us: Some(work_us) },
                ])
            };
            let scripts = (0..4).map(&mut script).collect::<Result<Vec<Script>, _>>();
            locks.scripts = (0..).zip(scripts.expect("few steps")).collect();
            locks.features.policy = Policy::Detect;
        }
        Bug::DieForYounger | Bug::AgesOfHoldersOnly => {
            locks.features.policy = Policy::WaitDie;
            profile.own_settable.clear();
        }
        Bug::OldestGivesWay => {
            locks.features.policy = Policy::Detect;
            locks.features.victim = Victim::Youngest;
            profile.own_settable.clear();
        }
        Bug::RetryForgetsAge => {
            locks.features.policy = rng.pick(&[Policy::Detect, Policy::WaitDie, Policy::NoWait]);
            profile.own_settable.clear();
        }
        _ => {}
    }
    profile.config.clients = rng.small(4, 6);
    profile.config.load_us = Some(rng.scale(2, 16) * MILLISECOND_US);
    profile.favour(&[Fault::Own(ORDER)]);
}

/// Chooses which settings of the lock manager may change during the run.
fn draw_settable(profile: &mut FaultProfile, rng: &mut Rng) {
    for setting in Setting::ALL {
        if rng.once_in(2) {
            let max = match setting {
                Setting::Lease | Setting::LongestWait | Setting::DetectEvery => 1_000,
                Setting::Policy | Setting::Victim | Setting::Overtaking | Setting::Fencing => {
                    setting.bounds().high
                }
            };
            let bounds = Bounds { high: max, ..setting.bounds() };
            profile.own_settable.push((AnySetting::from(setting), bounds));
        }
    }
}

/// Injects one of the faults specific to this lab.
fn inject(nemesis: &mut Nemesis, run: &mut LabRun, fault: u8) {
    let Some(locks) = nemesis.profile.config.locks().cloned() else { return };
    if nemesis.profile.config.clients == 0 {
        return;
    }
    let lease_us = locks.features.lease_us;
    let client = client(nemesis);
    match fault {
        SLEEP | DOZE => {
            let asleep_us = if fault == SLEEP {
                nemesis.rng.between(lease_us, 2 * lease_us)
            } else {
                // The client resumes at about the end of its lease.
                nemesis.rng.between(lease_us * 2 / 3, lease_us + lease_us / 8)
            };
            nemesis.act(run, Choice::Pause(client));
            nemesis.later(run, asleep_us, Choice::Resume(client));
        }
        CRASH => {
            // Prefer a client with a pending request, which will then miss the reply.
            let asks = |node: &NodeId| {
                let party = run.world.node(*node).process.lock_party();
                party.and_then(|party| party.client()?.asks()).is_some()
            };
            let asking: Vec<NodeId> = clients(nemesis).filter(asks).collect();
            let asked = !asking.is_empty() && nemesis.rng.once_in(2);
            let client = if asked { nemesis.rng.pick(&asking) } else { client };
            nemesis.crash_for_a_while(run, client);
        }
        ORDER => {
            let operation =
                Request::Run(script(&mut nemesis.rng, &locks.resources, lease_us)).into();
            nemesis.act(run, Choice::Operate { node: client, operation });
        }
        EXTEND => {
            let steps = match nemesis.rng.once_in(3) {
                true => {
                    Script::extension(nemesis.rng.pick(&["read", "write"])).expect("it is a step")
                }
                false => script(&mut nemesis.rng, &locks.resources, lease_us),
            };
            nemesis.act(
                run,
                Choice::Operate { node: client, operation: Request::Extend(steps).into() },
            );
            nemesis.passes(run, Choice::Operate { node: client, operation: Request::Stop.into() });
        }
        STOP => {
            let operation = Request::Stop.into();
            nemesis.act(run, Choice::Operate { node: client, operation });
        }
        _ => nemesis.set_own(run),
    }
}

fn clients(nemesis: &Nemesis) -> impl Iterator<Item = NodeId> + use<> {
    let config = &nemesis.profile.config;
    (config.servers..config.servers + config.clients).map(NodeId)
}

fn client(nemesis: &mut Nemesis) -> NodeId {
    let config = &nemesis.profile.config;
    let (servers, clients) = (config.servers, config.clients);
    NodeId(servers + nemesis.rng.small(0, clients - 1))
}

/// Draws a random script. Some scripts make no sense, on purpose.
fn script(rng: &mut Rng, resources: &[Resource], lease_us: u64) -> Script {
    let mut steps = Vec::new();
    for _ in 0..rng.between(1, LONGEST_SCRIPT) {
        let resource = resources[rng.place(resources.len())].clone();
        let mode = if rng.once_in(2) { Mode::Shared } else { Mode::Exclusive };
        let waits = rng.once_in(3);
        let within_us = waits.then(|| rng.scale(4, 256) * MILLISECOND_US);
        steps.push(match rng.between(0, 15) {
            0..=4 => Step::Lock { resource, mode, within_us },
            5 => Step::Try { resource, mode },
            6..=7 => Step::Upgrade { resource, within_us },
            8 => Step::Downgrade { resource },
            9 => Step::Release { resource },
            10 => Step::ReleaseAll,
            11..=12 => Step::Write { resource: Some(resource), token: None },
            13 => Step::Read { resource: Some(resource), token: None },
            // Sometimes work for longer than a lease.
            14 if waits => Step::Work {
                time_us: rng.between(lease_us / 4, 2 * lease_us) / MILLISECOND_US * MILLISECOND_US,
            },
            _ => Step::Work { time_us: rng.scale(1, 32) * MILLISECOND_US },
        });
    }
    // Read, release, lock again and write: the value read may be stale by then.
    if rng.once_in(8) {
        let (resource, mode) = (resources[rng.place(resources.len())].clone(), Mode::Exclusive);
        let lock = Step::Lock { resource: resource.clone(), mode, within_us: None };
        let (read, write) = (
            Step::Read { resource: None, token: None },
            Step::Write { resource: None, token: None },
        );
        steps = vec![lock.clone(), read, Step::Release { resource }, lock, write];
    }
    Script::new(steps).expect("few steps, and all with a subject")
}
