//! The faults of a test's run.
//!
//! Periods of faults alternate with fault-free ones, in which work falls due. Each period draws its
//! own mix.
//!
//! - `periods`: their order and lengths, and the single period of version 1;
//! - `openings`: rare faults before the first period;
//! - `aimed`: faults that follow an event of the code;
//! - `plots`: sequences of faults that chance would seldom produce;
//! - `stale`: replies that are held until their receiver asks again;
//! - `scripts`: the short runs with which a part of a course's lab begins;
//! - `stage`: the steps from which those are written.
//!
//! With three servers or more, and except in `blank`, half of the runs set their clocks apart.
//!
//! After a period everything is repaired, except that the *most important server* may stay down.
//! That is usually the leader, or else the server that answered last or sent the most messages.

mod aimed;
mod openings;
mod periods;
mod plots;
pub(super) mod scripts;
mod stage;
mod stale;

use lockstep_framework::lab::declared::{Request, checker};
use lockstep_framework::lab::faults::{Fault, LabRun, Nemesis, Rng};
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::{Choice, Lab, LabConfig};
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::{MILLISECOND_US as MS, SECOND_US};

use super::part::{MAX_COMMANDS, start_commands};
use super::search::Answers;
use super::{Challenge, Checks, Node, Parameter, Part, State, Timer, go};
use crate::node::Server;
use aimed::{Aims, Before};
use plots::Plot;
use stage::Stage;
use stale::Held;

/// The longest that an aimed crash or isolation lasts.
const LONGEST_US: u64 = 900 * MS;

/// The time that a Go program's clock skips when its timer is fired early.
const SKIPPED_US: u64 = 300 * MS;

/// The time by which the longest fault-free period outlasts the limit on progress.
const OVERDUE_US: u64 = 2 * SECOND_US;

/// The longest wait for a further step after that. Clients pause for less.
const MAX_SILENCE_US: u64 = 13 * SECOND_US;

/// The time in which one decision is usually made. Its faults are concentrated there.
const DECIDING_US: u64 = 250 * MS;

impl Challenge {
    /// Returns the length of a run's periods of faults together. From version 2 on, they are drawn
    /// around it.
    const fn faults_us(self) -> u64 {
        match self {
            Self::Echo | Self::Decision => 1_500 * MS,
            Self::ExactlyOnce | Self::Broadcast | Self::CausalOrder | Self::Register => 2_000 * MS,
            Self::Blank | Self::Election | Self::RaftStore => 4_000 * MS,
        }
    }

    /// Tells whether servers crash and restart.
    const fn has_restarts(self) -> bool {
        !matches!(self, Self::Echo | Self::Broadcast | Self::CausalOrder | Self::Register)
    }

    /// Tells whether a server dies for good.
    const fn has_death(self) -> bool {
        !matches!(self, Self::Blank | Self::Echo | Self::ExactlyOnce | Self::CausalOrder)
    }

    /// Tells whether each lost message is a choice of its own, which shrinking can remove. The
    /// protocols of the other challenges send too many messages for that.
    const fn drops_singly(self) -> bool {
        matches!(self, Self::Echo | Self::ExactlyOnce | Self::Broadcast | Self::CausalOrder)
    }
}

fn percent(percent: u64) -> Probability {
    Probability::from_parts((percent << 32) / 100).expect("the share is below one")
}

/// Returns the good network of a Raft in Go. The course's reliable network has no delay.
pub(super) fn course_network() -> LinkSettings {
    LinkSettings {
        delay_min_us: MS,
        delay_max_us: 3 * MS,
        ..LabConfig::default_of(Lab::Code).network
    }
}

/// Draws the network and the numbers of a random run of `config`.
pub(super) fn draw_config(mut config: LabConfig, rng: &mut Rng) -> LabConfig {
    let challenge = Challenge::of(&config).expect("the run is one of this lab");
    let [loss, duplicate, reorder] = [10, 20, 40].map(|max| percent(rng.pick(&[0, max / 4, max])));
    config.network = LinkSettings {
        delay_min_us: MS,
        delay_max_us: rng.pick(&[5, 15, 40]) * MS,
        loss: if challenge.drops_singly() { Probability::NEVER } else { loss },
        duplicate,
        reorder,
    };
    (config.sync_min_us, config.sync_max_us) = (MS / 5, MS);
    config.servers = rng.pick(&[3, 3, 5]);
    let is_course = config.declared().is_some_and(go::is_course);
    if is_course {
        // The course's network makes no duplicates, and delays a request by at most 26 ms.
        config.network.duplicate = Probability::NEVER;
        config.network.delay_max_us = config.network.delay_max_us.min(13 * MS);
    }
    if Part::of(&config).is_some_and(|part| part < Part::C) {
        (config.network.loss, config.network.reorder) = (Probability::NEVER, Probability::NEVER);
    }
    let pause_ms = match challenge {
        // The test offers the commands itself.
        _ if Part::of(&config).is_some() => return config,
        Challenge::RaftStore if is_course => rng.pick(&[200, 600, 1_000]),
        Challenge::RaftStore => rng.pick(&[100, 300, 800]),
        Challenge::Register => rng.pick(&[20, 60, 200]),
        _ => rng.pick(&[100, 300]),
    };
    if let Some(own) = config.declared_mut() {
        own.parameters[usize::from(Parameter::Pause)] = pause_ms;
    }
    super::MANIFEST.clamp(&mut config);
    config
}

/// The injector of one run's faults.
pub(super) struct Faults<'a> {
    nemesis: &'a mut Nemesis,
    challenge: Challenge,
    part: Option<Part>,
    /// The time at which a part's leaders are next offered commands, and the longest pause.
    offer_us: u64,
    offer_pause_us: u64,
    /// The version of the test, which is that of the program's sandbox.
    version: u8,
    /// The factor by which faults last longer, for a program with long timeouts.
    slowness: u64,
    /// The network of fault-free periods.
    good_network: LinkSettings,
    servers: u8,
    aims: Aims,
    plot: Plot,
    held: Vec<Held>,
    /// The timer that has last made a server a candidate.
    election_timer: Option<&'static str>,
    /// The requests under the faults so far.
    pub(super) answers: Answers,
    before: Vec<Before>,
    /// The servers whose latest event has raised their term, or that show no role.
    voting: NodeSet,
    /// Whether a server has been sentenced to die, in a challenge without restarts.
    has_killed: bool,
}

fn server(run: &LabRun, node: NodeId) -> Option<&Server> {
    run.world.node(node).process.own::<Node>()?.server()
}

pub(super) fn checks(run: &LabRun) -> &Checks {
    checker::<Node>(&run.monitor).expect("the run is one of this lab")
}

impl<'a> Faults<'a> {
    pub(super) fn new(nemesis: &'a mut Nemesis, challenge: Challenge) -> Self {
        let config = &nemesis.profile.config;
        let (servers, version) = (config.servers, config.program().map_or(1, |it| it.sandbox));
        let (slowness, good_network) = if config.declared().is_some_and(go::is_course) {
            (go::COURSE_SLOWNESS, course_network())
        } else {
            (1, LabConfig::default_of(Lab::Code).network)
        };
        let part = Part::of(config);
        Self {
            part,
            offer_us: if part >= Some(Part::B) { 0 } else { u64::MAX },
            offer_pause_us: part.map_or(0, |_| nemesis.rng.pick(&[150, 400, 800]) * MS),
            slowness,
            good_network,
            aims: Aims::draw(challenge, &mut nemesis.rng),
            nemesis,
            challenge,
            version,
            servers,
            plot: Plot::None,
            held: Vec::new(),
            election_timer: None,
            answers: Answers::default(),
            before: vec![Before::default(); servers.into()],
            voting: NodeSet::EMPTY,
            has_killed: false,
        }
    }

    const fn longest_us(&self) -> u64 {
        LONGEST_US * self.slowness
    }

    /// Tells whether the only faults are cut links and early timers, as before part C.
    fn only_cuts(&self) -> bool {
        self.part.is_some_and(|part| part < Part::C)
    }

    fn has_restarts(&self) -> bool {
        self.challenge.has_restarts() && !self.only_cuts()
    }

    fn has_death(&self) -> bool {
        self.challenge.has_death() && !self.only_cuts()
    }

    /// Offers commands to every server that takes itself for a leader, if a part's pause is over.
    fn offer_when_due(&mut self, run: &mut LabRun) {
        if run.world.now_us() < self.offer_us {
            return;
        }
        let leads = |node: &NodeId| {
            let shown = server(run, *node).map(|server| server.shown.role);
            run.world.node(*node).up && shown == Some(Some(State::Leader))
        };
        for leader in Vec::from_iter(self.all_servers().filter(leads)) {
            let most = if self.part == Some(Part::D) { MAX_COMMANDS } else { 2 };
            let count = self.nemesis.rng.between(1, most);
            self.act(run, start_commands(leader, count));
            self.offer_us = run.world.now_us() + self.nemesis.rng.between(1, self.offer_pause_us);
        }
    }

    fn all_servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }

    /// Makes a choice now, unless a failure has ended the run.
    fn act(&mut self, run: &mut LabRun, choice: Choice) {
        if !self.nemesis.has_ended(run) {
            self.nemesis.act(run, choice);
        }
    }

    /// Ends the pauses of all clients after `after_us`, or that between a part's offers.
    fn hurry_clients(&mut self, run: &LabRun, after_us: u64) {
        if self.part >= Some(Part::B) {
            self.offer_us = run.world.now_us() + after_us;
        }
        for node in (self.servers..self.nemesis.nodes()).map(NodeId) {
            let request = Request { lab: Lab::Code as u8, kind: 1, arguments: Vec::new() };
            let operation = AnyRequest::Declared(request);
            self.nemesis.later(run, after_us, Choice::Operate { node, operation });
        }
    }

    fn any_server(&mut self) -> NodeId {
        NodeId(self.nemesis.rng.small(0, self.servers - 1))
    }

    fn happens(&mut self, percent: u64) -> bool {
        self.nemesis.rng.between(1, 100) <= percent
    }

    fn inject_at_random(&mut self, run: &mut LabRun) {
        let node = self.any_server();
        match self.nemesis.rng.between(0, 11) {
            0..2 if self.has_restarts() => self.crash(run, node, 0, 2 * MS),
            2..4 if self.has_restarts() => self.crash(run, node, 0, self.longest_us()),
            4 if self.has_restarts() => self.nemesis.inject(run, Fault::PowerFailure),
            5 | 6 if self.challenge == Challenge::Blank => {
                let arguments = vec![self.nemesis.rng.between(0, 99)];
                let operation =
                    AnyRequest::Declared(Request { lab: Lab::Code as u8, kind: 0, arguments });
                self.nemesis.act(run, Choice::Operate { node, operation });
            }
            // An early timer stands for an unlucky timeout. It would spoil a budget of messages.
            5 | 6 if self.challenge != Challenge::Echo => self.fire(run, node, None, 0),
            0 | 7 => self.nemesis.inject(run, Fault::Partition),
            1 | 8 => self.nemesis.inject(run, Fault::Cut),
            2 | 9 if !self.only_cuts() => self.nemesis.inject(run, Fault::Delay),
            _ => self.isolate(run, node, 0),
        }
    }

    fn crash(&mut self, run: &LabRun, node: NodeId, after_us: u64, longest_us: u64) {
        let until_us = after_us + self.nemesis.rng.between(1, longest_us);
        self.nemesis.later(run, after_us, Choice::Crash(node));
        self.nemesis.later(run, until_us, Choice::Restart(node));
    }

    /// Cuts a server off from the other servers. The clients still reach it.
    fn isolate(&mut self, run: &LabRun, node: NodeId, after_us: u64) {
        let others: Vec<_> = (0..self.servers).map(NodeId).filter(|it| *it != node).collect();
        if !others.is_empty() {
            let until_us = after_us + self.nemesis.rng.between(1, self.longest_us());
            self.nemesis.later(run, after_us, Choice::Partition(vec![vec![node], others]));
            self.nemesis.later(run, until_us, Choice::HealAll);
        }
    }

    /// Fires a running timer of a server early: the one with this name, or any.
    fn fire(&mut self, run: &LabRun, node: NodeId, name: Option<&str>, after_us: u64) {
        let Some(server) = server(run, node) else { return };
        let fits = |timer: &Timer| name.is_none_or(|name| server.timer_name(*timer) == Some(name));
        let shared = Timer::ALL.into_iter().filter(fits).map(|timer| timer.row().timer());
        let running: Vec<_> =
            shared.filter(|timer| run.world.timer(node, *timer).is_some()).collect();
        if !running.is_empty() {
            let timer = self.nemesis.rng.pick(&running).number();
            // A Go program's next timer mostly polls the clock, so the clock must have moved too.
            if server.is_go() {
                let by_us = (SKIPPED_US * self.slowness).cast_signed();
                self.nemesis.later(run, after_us, Choice::ClockJump { node, by_us });
            }
            self.nemesis.later(run, after_us, Choice::Fire { node, timer });
        }
    }

    /// Ends all faults, takes one server down for good if the challenge says so, and advances the
    /// run until its work is done or overdue.
    pub(super) fn finish(&mut self, run: &mut LabRun) {
        self.heal(run, self.has_death());
        self.settle_within(run, u64::MAX);
    }

    /// Advances a run that has [finished](Self::finish), until a Raft's leader has lasted and no
    /// server lags behind it, or until that is overdue.
    pub(super) fn rest(&mut self, run: &mut LabRun) {
        Stage { faults: self, run }.last();
    }

    /// Ends all faults. With `kills`, one server is down afterwards.
    fn heal(&mut self, run: &mut LabRun, kills: bool) {
        self.nemesis.cancel_later();
        self.held.clear();
        let held = run.world.flights().filter(|flight| flight.held_us.is_some());
        let mut choices: Vec<_> = held.map(|flight| Choice::Deliver(flight.id)).collect();
        choices.extend([Choice::HealAll, Choice::Network(self.good_network)]);
        let down: Vec<_> = self.all_servers().filter(|node| !run.world.node(*node).up).collect();
        if self.has_restarts() {
            choices.extend(down.iter().copied().map(Choice::Restart));
        }
        if kills && (down.is_empty() || self.has_restarts()) {
            self.has_killed = true;
            choices.push(Choice::Crash(self.victim(run)));
        }
        choices.into_iter().for_each(|choice| self.act(run, choice));
    }

    /// Advances a fault-free period before another. If all nodes are silent, it must not use up the
    /// time of the run.
    fn settle(&mut self, run: &mut LabRun) {
        self.settle_within(run, MAX_SILENCE_US);
    }

    /// Advances a fault-free run until its work is done or overdue. Then waits for up to
    /// `silence_us` for the step that judges it.
    fn settle_within(&mut self, run: &mut LabRun, silence_us: u64) {
        if let Some(part) = self.part {
            let mut stage = Stage { faults: self, run };
            _ = if part == Part::A { stage.elect() } else { stage.agree(1) };
            return;
        }
        let end_us = run.world.now_us() + checks(run).progress_us() + OVERDUE_US;
        while !checks(run).is_settled() && self.nemesis.step_before(run, end_us).is_some() {}
        // If the nodes have been silent since the work fell due, the next step judges it.
        if !checks(run).is_settled() {
            self.nemesis.step_before(run, end_us.saturating_add(silence_us));
        }
    }

    /// Picks the server that would be missed most: the leader, the one that has answered last, or
    /// the one that has sent the most messages. Sometimes it picks any.
    fn victim(&mut self, run: &LabRun) -> NodeId {
        let any = self.any_server();
        let servers =
            || (0..self.servers).map(NodeId).filter_map(|it| Some((it, server(run, it)?)));
        let leaders = servers().filter(|(_, server)| server.shown.role == Some(State::Leader));
        let leader = leaders.max_by_key(|(_, server)| server.shown.term).map(|(node, _)| node);
        let busiest =
            servers().max_by_key(|(_, server)| server.budget.messages).map(|(node, _)| node);
        let chosen = [leader.or(checks(run).last_answerer()), leader.or(busiest), None];
        self.nemesis.rng.pick(&chosen).unwrap_or(any)
    }
}
