//! The nemesis: advances a run and injects faults at random intervals.
//!
//! The nemesis sees the whole world, like an adversary: it can crash the leader or a server with
//! unsynced writes, and drop a particular message in flight. It can inject a fault between any two
//! steps, even within one microsecond. When it injects a temporary fault, it also schedules the
//! fault's end (a server restarts, a link heals).
//!
//! Some states last only a few steps: a membership change, a cache line in flight, a leadership
//! transfer. In some profiles the nemesis waits until a node is in such a state, and then targets
//! that node (an *ambush*).
//!
//! The only output is a list of choices, in the order of their moments, that reproduces the run.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::clock::TRUE_RATE_PPM;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::network::{LinkSettings, MessageId, Transport};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::run::{Goal, Run as AnyRun};
use lockstep_kernel::time::{LONGEST_RUN_US, MILLISECOND_US, Moment};
use lockstep_kernel::world::Stepped;

use super::fault::Fault;
use super::profile::FaultProfile;
use super::rng::Rng;
use super::trial::first_failure;
use super::trouble::Sequel;
use crate::check::Check;
use crate::lab::machine::AnyStateMachine;
use crate::lab::session::MAX_STEPS;
use crate::lab::{Choice, LabMonitor, TimedChoice};
use crate::raft::ClusterNode;

/// The number of choices after which the nemesis injects no more faults.
const MAX_CHOICES: usize = 600;
/// The maximum number of consecutive injections without effect in a run that is otherwise idle.
const MAX_IN_VAIN: u32 = 100;
/// The maximum number of steps in a fault-free period: more than a cluster may need to settle.
const MAX_FAULT_FREE_STEPS: u64 = 100_000;
/// The duration of heavy loss, and the most steps that it may take.
const HEAVY_LOSS_US: u64 = 60_000 * MILLISECOND_US;
const MAX_HEAVY_LOSS_STEPS: u64 = 4_000;

/// A run of any lab, with its checks.
pub type Run = AnyRun<ClusterNode<AnyStateMachine>, LabMonitor>;

/// The reason why the nemesis stopped advancing a run.
enum Stop {
    /// The run has reached the requested step, or has nothing left to do.
    Steps,
    /// A scheduled choice is due.
    Due,
    /// A check failed.
    Failed,
}

/// The check failures that end a run early.
#[derive(Clone, Copy, Debug)]
pub enum Ending {
    /// The first failure of any check.
    AnyFailure,
    /// The failure of this check.
    Failure(Check),
    /// No failure ends the run.
    None,
}

impl Ending {
    pub(crate) fn has_come(self, run: &Run) -> bool {
        match self {
            Self::AnyFailure => first_failure(run).is_some(),
            Self::Failure(check) => run.monitor.failures().any(|(failed, _)| failed == check),
            Self::None => false,
        }
    }
}

/// The reason for a choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The run's author scripted the choice.
    Script,
    /// The choice is a random fault.
    Fault,
    /// The choice ends a random fault.
    End,
}

/// The fault injector of a random run.
pub struct Nemesis {
    /// The kinds and rates of faults.
    pub profile: FaultProfile,
    /// The source of its random draws.
    pub rng: Rng,
    choices: Vec<TimedChoice>,
    /// The purposes of the last entries of `choices`: all but those that the run started with.
    purposes: Vec<Purpose>,
    /// The scheduled choices, each with its due time in microseconds.
    later: Vec<(u64, Choice, Purpose)>,
    /// The earliest due time in `later`; `u64::MAX` if there is none.
    due_us: u64,
    /// The failures that end the run.
    ending: Ending,
    /// Whether the author's interventions stay in effect. If so, there is no final healing, so
    /// every injected fault must schedule its own end.
    pub(super) keeps_script: bool,
    /// The target of the next fault, if an ambush has found one.
    pub(super) prey: Option<NodeId>,
}

impl Nemesis {
    pub(crate) const fn new(profile: FaultProfile, rng: Rng) -> Self {
        Self {
            profile,
            rng,
            choices: Vec::new(),
            purposes: Vec::new(),
            later: Vec::new(),
            due_us: u64::MAX,
            ending: Ending::AnyFailure,
            keeps_script: false,
            prey: None,
        }
    }

    /// Creates a nemesis that continues an existing run.
    pub(super) fn going_on(profile: FaultProfile, rng: Rng, sequel: Sequel<'_>) -> Self {
        let ahead = sequel.ahead.unwrap_or_default();
        let put_down = |(at, choice): &TimedChoice| (at.time_us, choice.clone(), Purpose::Script);
        Self {
            choices: sequel.made.to_vec(),
            later: ahead.iter().map(put_down).collect(),
            due_us: ahead.first().map_or(u64::MAX, |(at, _)| at.time_us),
            ending: sequel.ending,
            keeps_script: sequel.ahead.is_some(),
            ..Self::new(profile, rng)
        }
    }

    /// Returns all choices of the run.
    pub(super) fn into_choices(self) -> Vec<TimedChoice> {
        self.choices
    }

    /// Returns the choices that the nemesis made, and those still scheduled when the run ended.
    pub(super) fn into_new_choices(mut self) -> Vec<(TimedChoice, Purpose)> {
        let made = self.choices.split_off(self.choices.len() - self.purposes.len());
        self.later.retain(|(_, choice, _)| self.profile.config.allows(choice));
        self.later.sort_by_key(|(due_us, ..)| *due_us);
        let timed = |(due_us, choice, purpose)| ((Moment::before(due_us), choice), purpose);
        made.into_iter().zip(self.purposes).chain(self.later.into_iter().map(timed)).collect()
    }

    /// Advances a run to its end, injecting faults.
    pub(super) fn direct(&mut self, run: &mut Run) {
        let faults = self.profile.steps;
        let mut next = self.gap();
        let mut in_vain = 0;
        while run.world.steps() < faults {
            let before = run.world.steps();
            match self.go(run, next.min(faults)) {
                Stop::Failed => return,
                Stop::Due => self.catch_up(run),
                Stop::Steps if self.purposes.len() < MAX_CHOICES && in_vain < MAX_IN_VAIN => {
                    if self.profile.aim.ambushes && self.rng.once_in(2) {
                        self.prey = self.lie_in_wait(run);
                    }
                    if self.ending.has_come(run) {
                        return;
                    }
                    if run.world.steps() < faults {
                        self.trouble(run);
                    }
                    self.prey = None;
                    in_vain = if run.world.steps() == before { in_vain + 1 } else { 0 };
                    next = run.world.steps() + self.gap();
                }
                Stop::Steps if run.world.steps() < next => break,
                Stop::Steps => next = faults,
            }
        }
        if self.profile.aim.loses_heavily && !self.has_ended(run) {
            self.heal(run, false);
            self.lose_heavily(run);
            let end_us = run.world.now_us() + HEAVY_LOSS_US;
            let last_step = run.world.steps() + MAX_HEAVY_LOSS_STEPS;
            while run.world.steps() < last_step && self.step_before(run, end_us).is_some() {}
        }
        if !self.profile.fault_free || self.ending.has_come(run) {
            return;
        }
        if self.keeps_script { self.let_pass(run) } else { self.end_faults(run) }
    }

    /// Draws the number of steps until the next fault. Faults tend to come in bursts.
    fn gap(&mut self) -> u64 {
        let mean = if self.rng.once_in(3) { 4 } else { self.profile.gap };
        self.rng.between(1, 2 * mean)
    }

    /// Advances the run until it has taken `steps` steps in total.
    fn go(&self, run: &mut Run, steps: u64) -> Stop {
        let goal = Goal::Moment(Moment::before(self.due_us));
        while run.world.steps() < steps {
            if run.step(&self.choices, goal).is_none() {
                return if self.due_us < u64::MAX { Stop::Due } else { Stop::Steps };
            }
            if self.ending.has_come(run) {
                return Stop::Failed;
            }
        }
        Stop::Steps
    }

    /// Advances the run to `time_us`, with the choices that fall due. Returns `false` if the run
    /// has ended instead.
    pub(super) fn wait_until(&mut self, run: &mut Run, time_us: u64) -> bool {
        while self.step_before(run, time_us).is_some() {}
        !self.has_ended(run)
    }

    /// Advances the run while `goes_on` holds, for no more steps than a fault-free period may have.
    pub fn wait_while(&mut self, run: &mut Run, goes_on: impl Fn(&Run) -> bool) {
        let last_step = run.world.steps() + MAX_FAULT_FREE_STEPS;
        while run.world.steps() < last_step
            && goes_on(run)
            && self.step_before(run, LONGEST_RUN_US).is_some()
        {}
    }

    /// Takes the next step before `time_us`, after the choices that fall due until then. Returns
    /// `None` if the run has ended, or has reached that time.
    pub fn step_before(&mut self, run: &mut Run, time_us: u64) -> Option<Stepped> {
        let time_us = time_us.min(LONGEST_RUN_US);
        while !self.has_ended(run) {
            let goal = Goal::Moment(Moment::before(self.due_us.min(time_us)));
            if let Some(stepped) = run.step(&self.choices, goal) {
                return Some(stepped);
            } else if self.due_us > time_us {
                run.settle(goal);
                break;
            }
            self.catch_up(run);
        }
        None
    }

    /// Tells whether a failure has ended the run.
    pub fn has_ended(&self, run: &Run) -> bool {
        self.ending.has_come(run)
    }

    /// Makes the choices of an earlier run again, each at its moment, unless the run ends first.
    pub fn repeat(&mut self, run: &mut Run, choices: &[TimedChoice]) {
        for (moment, choice) in choices {
            let goal = Goal::Moment(*moment);
            while !self.has_ended(run) && run.step(&self.choices, goal).is_some() {}
            if self.has_ended(run) {
                return;
            }
            self.act_at(run, *moment, choice.clone(), Purpose::Script);
        }
    }

    /// Cancels all scheduled choices.
    pub fn cancel_later(&mut self) {
        self.later.clear();
        self.due_us = u64::MAX;
    }

    /// Advances the run until a step leaves a node exposed, and returns that node. Gives up after
    /// the mean gap between faults.
    fn lie_in_wait(&self, run: &mut Run) -> Option<NodeId> {
        let (goal, faults) =
            (Goal::Moment(Moment::before(self.due_us)), self.profile.config.lab().fault_model());
        for _ in 0..self.profile.gap {
            let stepped = run.step(&self.choices, goal).filter(|_| !self.ending.has_come(run))?;
            let node =
                stepped.node.filter(|node| faults.is_exposed(&run.world.node(*node).process));
            if node.is_some() {
                return node;
            }
        }
        None
    }

    /// Makes a choice now.
    pub fn act(&mut self, run: &mut Run, choice: Choice) {
        let restarts = matches!(choice, Choice::Restart(_));
        let purpose = if restarts { Purpose::End } else { Purpose::Fault };
        self.act_at(run, Moment::START, choice, purpose);
    }

    fn act_at(&mut self, run: &mut Run, moment: Moment, choice: Choice, purpose: Purpose) {
        if !self.profile.config.allows(&choice) {
            // The user's configuration may lack nodes that a fault assumes, such as clients.
            return;
        }
        let moment = moment.max(run.world.moment());
        self.choices.push((moment, choice));
        self.purposes.push(purpose);
        let stepped = run.step(&self.choices, Goal::Moment(Moment::after(moment.time_us)));
        assert!(stepped.is_some() && run.applied() == self.choices.len(), "a choice is made now");
    }

    /// Schedules a choice for `after_us` from now, unless that exceeds the longest possible run.
    pub fn later(&mut self, run: &Run, after_us: u64, choice: Choice) {
        let due_us = run.world.now_us() + after_us;
        if due_us > LONGEST_RUN_US {
            return;
        }
        self.due_us = self.due_us.min(due_us);
        let fires = matches!(choice, Choice::Fire { .. });
        self.later.push((due_us, choice, if fires { Purpose::Fault } else { Purpose::End }));
    }

    /// Schedules the choice that ends a fault which starts now, after a random duration.
    pub fn passes(&mut self, run: &Run, choice: Choice) {
        let after_us = self.lasts_us();
        self.later(run, after_us, choice);
    }

    pub(crate) fn lasts_us(&mut self) -> u64 {
        let Bounds { low, high } = self.profile.lasts_us;
        self.rng.scale(low.max(1), high.max(low).max(1))
    }

    /// Makes the choices that are due.
    fn catch_up(&mut self, run: &mut Run) {
        let due_us = self.due_us;
        while let Some(place) = self.later.iter().position(|(at_us, ..)| *at_us <= due_us) {
            let (_, choice, purpose) = self.later.remove(place);
            self.act_at(run, Moment::before(due_us), choice, purpose);
        }
        self.due_us = self.later.iter().map(|(at_us, ..)| *at_us).min().unwrap_or(u64::MAX);
    }

    /// Draws a kind of fault by weight, and injects it if it is possible now.
    pub(super) fn trouble(&mut self, run: &mut Run) {
        let Some(place) = self.rng.weighted(&self.profile.weights) else { return };
        if let Some(fault) = Fault::all().nth(place) {
            self.inject(run, fault);
        }
    }

    /// Makes all scheduled choices as they fall due, then lets the run settle.
    fn let_pass(&mut self, run: &mut Run) {
        while !self.later.is_empty() {
            let Stop::Due = self.go(run, MAX_STEPS) else { return };
            self.catch_up(run);
        }
        self.settle(run);
    }

    /// Heals all faults and continues the run, so that the checks can see whether the cluster
    /// recovers.
    fn end_faults(&mut self, run: &mut Run) {
        self.heal(run, self.profile.leaves_dead);
        if self.profile.aim.loses_one
            && let Some(node) = self.profile.config.lab().fault_model().dispensable(self, run)
        {
            self.stop_for_good(run, node);
        }
        self.settle(run);
    }

    /// Ends all faults. With `leaves_dead`, the crashed nodes that the lab can spare stay down.
    pub fn heal(&mut self, run: &mut Run, leaves_dead: bool) {
        self.cancel_later();
        let held: Vec<MessageId> = run
            .world
            .flights()
            .filter(|flight| flight.held_us.is_some())
            .map(|flight| flight.id)
            .collect();
        // With streams, dropping a held message would break its connection.
        let streams = self.profile.config.transport == Transport::Streams;
        for id in held {
            self.act(run, if streams { Choice::Deliver(id) } else { Choice::Lose(id) });
        }
        self.end_lies(run);
        self.act(run, Choice::HealAll);
        self.act(run, Choice::Network(self.fault_free_network()));
        for node in (0..self.nodes()).map(NodeId) {
            let state = run.world.node(node);
            let (up, paused) = (state.up, state.paused);
            if state.clock.rate_ppm() != TRUE_RATE_PPM {
                self.act(run, Choice::ClockRate { node, rate_ppm: TRUE_RATE_PPM });
            }
            if run.world.node(node).disk.speed() != DiskSpeed::Normal {
                self.act(run, Choice::Disk { node, speed: DiskSpeed::Normal });
            }
            let faults = self.profile.config.lab().fault_model();
            let is_spared = faults.spares(&self.profile.config, node);
            if !up && is_spared && leaves_dead {
                continue;
            }
            if !up {
                self.act(run, Choice::Restart(node));
            } else if paused {
                self.act(run, Choice::Resume(node));
            }
        }
    }

    /// Crashes a node. A replica may instead be paused, be isolated, or have its disk hang.
    fn stop_for_good(&mut self, run: &mut Run, node: NodeId) {
        let lab = self.profile.config.lab();
        let is_replica = lab.schema().manifest().map_or(lab.has_store(), |it| it.is_replicated);
        match if is_replica { self.rng.between(0, 5) } else { 0 } {
            3 => self.act(run, Choice::Pause(node)),
            4 => self.act(run, Choice::Disk { node, speed: DiskSpeed::Hung }),
            5 => {
                for to in (0..self.nodes()).map(NodeId).filter(|other| *other != node) {
                    self.act(run, Choice::Cut { from: node, to, both_ways: true });
                }
            }
            _ => self.act(run, Choice::Crash(node)),
        }
    }

    /// Advances the run until the cluster has settled or failed to, and then for `rests_us` more.
    fn settle(&self, run: &mut Run) {
        let most = run.world.steps() + MAX_FAULT_FREE_STEPS;
        let longer_us = self.profile.rests_us;
        let mut until_us = run.world.now_us() + longer_us;
        while run.world.steps() < most && !self.ending.has_come(run) {
            if run.monitor.is_settling() {
                until_us = run.world.now_us() + longer_us;
            }
            if run.step(&self.choices, Goal::Moment(Moment::before(until_us))).is_none() {
                return;
            }
        }
    }

    fn fault_free_network(&self) -> LinkSettings {
        let delay_min_us = self.profile.config.network.delay_min_us;
        LinkSettings {
            delay_min_us,
            delay_max_us: delay_min_us + 2 * MILLISECOND_US,
            loss: Probability::NEVER,
            duplicate: Probability::NEVER,
            reorder: Probability::NEVER,
        }
    }

    /// Returns the number of nodes.
    pub fn nodes(&self) -> u8 {
        self.profile.config.names().count()
    }
}
