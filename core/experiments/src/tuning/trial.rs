//! One run of one setting on one seed.
//!
//! The run elects a first leader and is then watched without any crash, so every further election
//! is needless. At a few moments a copy of the run loses its leader, which gives the outages. The
//! moments depend only on the seed and on the time of the first election.
//!
//! Two further runs answer one question each: whether the slowest majority elects, and whether a
//! leader stays in office when the longest stall hits it.

use lockstep_framework::lab::session::MAX_UNDER_WAY;
use lockstep_framework::lab::unwatched::Unwatched;
use lockstep_framework::lab::{Choice, LabConfig, Node, TimedChoice};
use lockstep_framework::raft::log::Term;
use lockstep_framework::raft::participant::Timer;
use lockstep_framework::raft::round_trips::MIN_SAMPLES;
use lockstep_framework::raft::server::Role;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::RandomStream;
use lockstep_kernel::run::{Goal, Run};
use lockstep_kernel::time::{LONGEST_RUN_US, Moment};
use lockstep_kernel::world::World;
use serde::{Deserialize, Serialize};

use super::majority::MajorityRun;
use super::replay::Replay;
use super::stall::StalledRun;

/// The number of leader crashes that are measured on each seed.
pub const CRASHES: u64 = 4;
/// The time after which a cluster counts as electing nobody, in longest election timeouts or round
/// trips, whichever are longer.
const PATIENCE: u64 = 20;
/// The random stream of the crashes' times. The kernel uses streams 1 to 4.
const CRASH_STREAM: u64 = 0x7475_6e65;
/// The random stream of the phase of the heartbeat at which a stall begins.
const STALL_STREAM: u64 = CRASH_STREAM + 1;

/// The limits of a trial.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    /// The watched time after the first election, in microseconds.
    pub(super) watch_us: u64,
    /// The longest round trip, in microseconds.
    pub(super) round_trip_us: u64,
    /// The most steps, over the run and its copies.
    pub(super) steps: u64,
}

/// A crash of the leader, and its outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Crash {
    /// The leader.
    pub node: NodeId,
    /// The moment of the crash.
    pub at: Moment,
    /// The run's digest just before the crash.
    pub digest: u64,
    /// The time until a majority has answered a new leader, in microseconds. `None`: no new leader
    /// was elected in time.
    pub outage_us: Option<u64>,
}

/// The result of a trial.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trial {
    pub(crate) seed: u64,
    /// Whether the cluster stayed without a leader at some point. The trial ends there.
    pub(crate) failed: bool,
    /// The time for which a leader is awaited, in microseconds.
    pub(crate) patience_us: u64,
    pub(crate) crashes: Vec<Crash>,
    /// The number of terms that began in the watched time.
    pub(crate) needless: u64,
    /// The number of rounds of heartbeats in the watched time, timed ones included.
    pub(crate) heartbeats: u64,
    pub(crate) watched_us: u64,
    pub(crate) watched_steps: u64,
    /// Whether the slowest majority elected nobody.
    pub(crate) majority_failed: bool,
    /// Whether a leader stayed in office when the longest stall hit it, if that was measured.
    pub(crate) kept_leader: Option<bool>,
    /// The runs of the whole script, unless that is empty.
    pub(crate) replay: Option<Replay>,
    /// The number of steps of all runs.
    pub(crate) steps: u64,
}

impl Trial {
    /// Returns the runs of the whole script. An empty script costs nothing.
    pub(super) fn replay(&self) -> Replay {
        self.replay.unwrap_or_default()
    }

    /// Returns the mean outage. A failed trial counts with the time that was waited, a lower bound.
    pub(super) fn outage_us(&self) -> u64 {
        let outages = self.crashes.iter().filter_map(|crash| crash.outage_us);
        if self.failed { self.patience_us } else { outages.sum::<u64>() / CRASHES }
    }
}

/// A run, and the observations of its first Raft cluster.
#[derive(Clone)]
struct Cluster<'a> {
    run: Run<Node, Unwatched>,
    script: &'a [TimedChoice],
    servers: NodeSet,
    steps_left: u64,
    /// The highest term of any server.
    term: Term,
    /// The server of the highest term that leads and has been answered by a majority.
    leader: Option<(Term, NodeId)>,
    heartbeats: u64,
    /// The times of that leader's next heartbeat and next timed heartbeat.
    next_heartbeats_us: [Option<u64>; 2],
}

/// Runs a trial. The configuration has been checked, and its lab runs Raft.
pub(super) fn run(config: &LabConfig, script: &[TimedChoice], seed: u64, limits: Limits) -> Trial {
    let mut cluster = Cluster::new(config, config.begin(seed, false).world, script, limits.steps);
    let patience_us = patience_us(config, limits);
    let mut trial = Trial { seed, patience_us, ..Trial::default() };
    let warm_up_us = warm_up_us(config, limits);
    trial.failed = watch(&mut cluster, &mut trial, warm_up_us, limits.watch_us).is_none();
    trial.steps = limits.steps - cluster.steps_left;
    trial
}

/// Tells whether the slowest majority elects a leader, and returns the number of steps.
pub(super) fn elects(
    config: &LabConfig,
    majority: &MajorityRun,
    seed: u64,
    limits: Limits,
) -> (bool, u64) {
    let world = majority.world(config, seed);
    let mut cluster = Cluster::new(config, world, &majority.script, limits.steps);
    let leader = cluster.await_leader(patience_us(config, limits));
    (leader.is_some(), limits.steps - cluster.steps_left)
}

/// Tells whether a leader stays in office when a stall hits it, and returns the number of steps.
pub(super) fn keeps_leader(
    config: &LabConfig,
    stalled: &StalledRun,
    seed: u64,
    limits: Limits,
) -> (bool, u64) {
    let world = config.begin(seed, false).world;
    let mut cluster = Cluster::new(config, world, &stalled.before, limits.steps);
    let phase_us =
        RandomStream::new(seed).stream(STALL_STREAM).between(0, 0, 1, config.heartbeat_us);
    let is_kept = stall_leader(&mut cluster, config, stalled, phase_us, limits).is_some();
    (is_kept, limits.steps - cluster.steps_left)
}

/// Waits for a leader and stalls it, `phase_us` later than it could. Returns `None` as soon as it
/// has lost its office, or if there is no leader.
fn stall_leader(
    cluster: &mut Cluster<'_>,
    config: &LabConfig,
    stalled: &StalledRun,
    phase_us: u64,
    limits: Limits,
) -> Option<()> {
    cluster.await_leader(patience_us(config, limits))?;
    let ready_us = cluster.run.world.now_us() + warm_up_us(config, limits);
    cluster.advance((ready_us.max(stalled.start_us) + phase_us).min(LONGEST_RUN_US));
    let leader = cluster.await_leader(patience_us(config, limits))?;
    let start_us = cluster.run.world.now_us();
    let [begin, end] = stalled.stall.choices(leader, cluster.servers);
    cluster.run.world.apply(&begin);
    for (since_us, choice) in stalled.during.iter().chain([&(stalled.lasts_us, end)]) {
        cluster.keep_leader_until(start_us + since_us)?;
        cluster.run.world.apply(choice);
    }
    // Each election timer that ran during the stall has expired by then, unless it was reset.
    let settled_us = stalled.lasts_us + config.election_max_us + 2 * limits.round_trip_us;
    cluster.keep_leader_until(start_us + settled_us)
}

/// Returns the time in which a leader that tunes timeouts collects its round trips, or else 0.
const fn warm_up_us(config: &LabConfig, limits: Limits) -> u64 {
    let tuning_us = (MIN_SAMPLES + 2) * config.heartbeat_us + 2 * limits.round_trip_us;
    if config.features.tuned_timeouts { tuning_us } else { 0 }
}

fn patience_us(config: &LabConfig, limits: Limits) -> u64 {
    PATIENCE * config.election_max_us.max(limits.round_trip_us)
}

/// Waits for the first leader, watches the run and measures its crashes. Returns `None` as soon as
/// the cluster fails to elect.
fn watch(
    cluster: &mut Cluster<'_>,
    trial: &mut Trial,
    warm_up_us: u64,
    watch_us: u64,
) -> Option<()> {
    cluster.await_leader(trial.patience_us)?;
    if warm_up_us > 0 {
        cluster.advance(cluster.run.world.now_us() + warm_up_us);
    }
    let (start_us, start_steps) = (cluster.run.world.now_us(), cluster.run.world.steps());
    let (start_term, start_heartbeats) = (cluster.term, cluster.heartbeats);
    let rng = RandomStream::new(trial.seed).stream(CRASH_STREAM);
    // The first part has no crash, so that the cluster settles. Each later part has one.
    let part_us = watch_us / (CRASHES + 1);
    for part in 1..=CRASHES + 1 {
        let has_crash = part <= CRASHES;
        let offset_us = if has_crash { rng.between(part, 0, 0, part_us - 1) } else { 0 };
        cluster.advance(start_us + part * part_us + offset_us);
        let leader = cluster.await_leader(trial.patience_us);
        trial.needless = cluster.term - start_term;
        trial.heartbeats = cluster.heartbeats - start_heartbeats;
        trial.watched_us = cluster.run.world.now_us() - start_us;
        trial.watched_steps = cluster.run.world.steps() - start_steps;
        let leader = leader?;
        if has_crash {
            let crash = cluster.crash_copy(leader, trial.patience_us);
            trial.crashes.push(crash);
            crash.outage_us?;
        }
    }
    Some(())
}

impl<'a> Cluster<'a> {
    fn new(
        config: &LabConfig,
        world: World<Node>,
        script: &'a [TimedChoice],
        steps_left: u64,
    ) -> Self {
        Self {
            run: Run::new(world, Unwatched),
            script,
            servers: config.clusters().next().expect("the lab runs Raft"),
            steps_left,
            term: 0,
            leader: None,
            heartbeats: 0,
            next_heartbeats_us: [None; 2],
        }
    }

    /// Takes one step before `time_us`, if there is one and the limits allow it.
    fn step(&mut self, time_us: u64) -> bool {
        if self.steps_left.is_multiple_of(1_024) && self.run.world.under_way() >= MAX_UNDER_WAY {
            self.steps_left = 0;
        }
        if self.steps_left == 0 {
            return false;
        }
        let goal = Goal::Moment(Moment::before(time_us));
        let Some(stepped) = self.run.step(self.script, goal) else {
            self.run.settle(goal);
            return false;
        };
        self.steps_left -= 1;
        if let Some(node) = stepped.node.filter(|node| self.servers.contains(*node)) {
            self.observe(node);
        }
        true
    }

    /// Updates the observations after a step of `node`.
    fn observe(&mut self, node: NodeId) {
        let world = &self.run.world;
        let Some(server) = world.node(node).process.server() else { return };
        let term = server.current_term();
        self.term = self.term.max(term);
        let Role::Leader { progress } = server.role() else {
            self.leader.take_if(|(_, leader)| *leader == node);
            return;
        };
        if self.leader.is_none_or(|(known, _)| known < term) {
            let has_answered = |peer: &NodeId| *peer == node || progress[peer.index()].heard_us > 0;
            if server.configuration().reached(self.servers.iter().filter(has_answered).collect()) {
                (self.leader, self.next_heartbeats_us) = (Some((term, node)), [None; 2]);
            }
        }
        if self.leader == Some((term, node)) {
            // Each timer is set again with each round of its heartbeats.
            let timed = server.settings().features.tuned_timeouts.then_some(Timer::Probe);
            let timers = [Some(Timer::Heartbeat), timed];
            for (timer, next_us) in timers.into_iter().zip(&mut self.next_heartbeats_us) {
                let due_us = timer.and_then(|it| world.timer(node, it)).map(|it| it.due_us);
                let before_us = std::mem::replace(next_us, due_us);
                self.heartbeats += u64::from(before_us.is_some() && before_us != due_us);
            }
        }
    }

    fn advance(&mut self, time_us: u64) {
        while self.step(time_us) {}
    }

    /// Runs until `time_us`. Returns `None` as soon as the leader steps down, a later term begins
    /// or the steps are used up.
    fn keep_leader_until(&mut self, time_us: u64) -> Option<()> {
        let (leader, time_us) = (self.leader?, time_us.min(LONGEST_RUN_US));
        let is_kept = |it: &Self| it.leader == Some(leader) && it.term == leader.0;
        while is_kept(self) && self.run.world.now_us() < time_us && self.step(time_us) {}
        (is_kept(self) && self.steps_left > 0).then_some(())
    }

    /// Runs until there is a leader, for at most `patience_us`.
    fn await_leader(&mut self, patience_us: u64) -> Option<NodeId> {
        let deadline_us = (self.run.world.now_us() + patience_us).min(LONGEST_RUN_US);
        loop {
            // A crash cannot share its moment with a scripted choice.
            let next = self.script.get(self.run.applied());
            let is_free = next.is_none_or(|(at, _)| *at > self.run.world.moment());
            if let Some((_, leader)) = self.leader.filter(|_| is_free && self.steps_left > 0) {
                return Some(leader);
            }
            if !self.step(deadline_us) {
                return None;
            }
        }
    }

    /// Crashes the leader in a copy of the run, and waits for its successor.
    fn crash_copy(&mut self, node: NodeId, patience_us: u64) -> Crash {
        let (at, digest) = (self.run.world.moment(), self.run.world.digest().value());
        let mut copy = self.clone();
        copy.run.world.apply(&Choice::Crash(node));
        // A deposed leader that has not noticed it yet is no successor.
        let old_term = copy.leader.take().map_or(0, |(term, _)| term);
        let deadline_us = at.time_us + patience_us;
        let has_successor = |copy: &Self| copy.leader.is_some_and(|(term, _)| term > old_term);
        while !has_successor(&copy) && copy.step(deadline_us) {}
        self.steps_left = copy.steps_left;
        let outage_us = has_successor(&copy).then(|| copy.run.world.now_us() - at.time_us);
        Crash { node, at, digest, outage_us }
    }
}
