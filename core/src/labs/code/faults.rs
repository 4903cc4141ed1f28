//! The faults of a test's run.
//!
//! A run has a period of faults, and then a fault-free one in which one server may stay down. Some
//! faults come at random times. Others are *aimed*: they follow an event of the code, because
//! most bugs of consensus need two rare events to coincide. Each run draws its own mix.

use super::{Challenge, Checks, Node, Parameter, State, Timer, Trigger};
use crate::lab::declared::{Program, Request, checker};
use crate::lab::faults::{Fault, LabRun, Nemesis, Rng};
use crate::lab::machine::Ask;
use crate::lab::{Choice, Lab, LabConfig};
use crate::labs::code::node::Server;
use crate::sim::network::LinkSettings;
use crate::sim::node_set::NodeSet;
use crate::sim::process::{NodeId, TimerKind};
use crate::sim::random::Probability;
use crate::sim::time::{MILLISECOND_US as MS, SECOND_US};

/// The longest that an aimed crash or isolation lasts.
const LONGEST_US: u64 = 900 * MS;

/// The longest fault-free period. Unfinished work is overdue before it ends.
const MAX_FAULT_FREE_US: u64 = super::PROGRESS_US + 2 * SECOND_US;

/// The most messages of a run that are dropped one by one.
const MAX_DROPS: u32 = 60;

/// The most messages of a run that are delayed.
const MAX_DELAYS: u32 = 80;

/// The time in which one decision is usually made. Its faults are concentrated there.
const DECIDING_US: u64 = 250 * MS;

impl Challenge {
    /// Returns the length of the period of faults.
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

/// Draws the configuration of a run.
pub(super) fn draw_config(challenge: Challenge, program: Program, rng: &mut Rng) -> LabConfig {
    let mut config = challenge.config(program);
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
    let pause_ms = match challenge {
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

/// The chance, in percent, of each aimed fault.
#[derive(Clone, Copy, Debug)]
struct Aims {
    /// A second server's timer fires just after a candidate's.
    rivals: u64,
    /// A server reboots just after it has promised something.
    reboots: u64,
    /// A new leader crashes or is isolated.
    topples: u64,
    /// A server is isolated, or dies, just after it has taken new work.
    strands: u64,
    /// A message is dropped.
    drops: u64,
    /// A message of a vote or of a quorum's round is delayed.
    delays: u64,
}

/// The fields that a server showed after its previous event.
#[derive(Clone, Copy, Debug, Default)]
struct Before {
    event: u64,
    role: Option<State>,
    term: Option<u64>,
    log_length: usize,
}

/// The injector of one run's faults.
pub(super) struct Faults<'a> {
    nemesis: &'a mut Nemesis,
    challenge: Challenge,
    servers: u8,
    aims: Aims,
    before: Vec<Before>,
    /// The servers whose latest event has raised their term, or that show no role.
    voting: NodeSet,
    drops_left: u32,
    delays_left: u32,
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
        let [rivals, reboots, topples, strands] = [(); 4].map(|()| nemesis.rng.pick(&[0, 30, 80]));
        let drops = if challenge.drops_singly() { nemesis.rng.pick(&[3, 10, 30]) } else { 0 };
        let delays = match challenge {
            _ if challenge.drops_singly() => 0,
            Challenge::Decision => nemesis.rng.pick(&[20, 40, 60]),
            _ => nemesis.rng.pick(&[0, 15, 40]),
        };
        let servers = nemesis.profile.config.servers;
        Self {
            nemesis,
            challenge,
            servers,
            aims: Aims { rivals, reboots, topples, strands, drops, delays },
            before: vec![Before::default(); servers.into()],
            voting: NodeSet::EMPTY,
            drops_left: MAX_DROPS,
            delays_left: MAX_DELAYS,
            has_killed: false,
        }
    }

    /// Advances the run through its period of faults. Returns `false` if it has stopped earlier,
    /// because `is_enough` held.
    pub(super) fn inject(&mut self, run: &mut LabRun, is_enough: impl Fn(&LabRun) -> bool) -> bool {
        let end_us = self.challenge.faults_us();
        let count = self.nemesis.rng.pick(&[1, 3, 9]) * end_us / SECOND_US;
        let mut times_us: Vec<_> =
            (0..count).map(|_| self.nemesis.rng.between(0, end_us)).collect();
        if self.challenge == Challenge::Decision {
            times_us.extend((0..count.min(3)).map(|_| self.nemesis.rng.scale(MS / 2, DECIDING_US)));
        }
        times_us.sort_unstable();
        for time_us in times_us.into_iter().map(Some).chain([None]) {
            while let Some(stepped) = self.nemesis.step_before(run, time_us.unwrap_or(end_us)) {
                if is_enough(run) {
                    return false;
                }
                if let Some(node) = stepped.node.filter(|_| !self.nemesis.has_ended(run)) {
                    self.aim(run, node);
                    self.drop_sent(run);
                    self.delay_sent(run, node);
                }
            }
            if time_us.is_some() && !self.nemesis.has_ended(run) {
                self.inject_at_random(run);
            }
        }
        true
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
            0..2 if self.challenge.has_restarts() => self.crash(run, node, 0, 2 * MS),
            2..4 if self.challenge.has_restarts() => self.crash(run, node, 0, LONGEST_US),
            4 if self.challenge.has_restarts() => self.nemesis.inject(run, Fault::PowerFailure),
            5 | 6 if self.challenge == Challenge::Blank => {
                let arguments = vec![self.nemesis.rng.between(0, 99)];
                let operation = Ask::Declared(Request { lab: Lab::Code as u8, kind: 0, arguments });
                self.nemesis.act(run, Choice::Operate { node, operation });
            }
            // An early timer stands for an unlucky timeout. It would spoil a budget of messages.
            5 | 6 if self.challenge != Challenge::Echo => self.fire(run, node, None, 0),
            0 | 7 => self.nemesis.inject(run, Fault::Partition),
            1 | 8 => self.nemesis.inject(run, Fault::Cut),
            2 | 9 => self.nemesis.inject(run, Fault::Delay),
            _ => self.isolate(run, node, 0),
        }
    }

    /// Aims a fault at the event that the code of `node` has just handled, if it has.
    fn aim(&mut self, run: &mut LabRun, node: NodeId) {
        let Some(server) = server(run, node) else { return };
        let (shown, activity) = (&server.shown, server.activity.clone());
        let now = Before {
            event: activity.number,
            role: shown.role,
            term: shown.term,
            log_length: shown.log.len(),
        };
        let old = std::mem::replace(&mut self.before[node.index()], now);
        if old.event == now.event {
            return;
        }
        let Aims { rivals, reboots, topples, strands, .. } = self.aims;
        let has_saved = run.world.node(node).disk.is_behind();
        let is_request =
            matches!(activity.trigger, Trigger::Message(Some(from), _) if from.0 >= self.servers);
        let is_deciding = self.challenge == Challenge::Decision && run.world.now_us() < DECIDING_US;
        // A reply is a promise whether or not the server has saved it.
        let has_promised = has_saved || is_deciding && !activity.sent.is_empty() && !is_request;
        let (has_risen, can_reboot) = (old.term < now.term, self.challenge.has_restarts());
        let is_rebootable = has_promised && can_reboot;
        if now.role.is_none() || has_risen {
            self.voting = self.voting.with(node);
        } else {
            self.voting = self.voting.without(node);
        }
        let soon_us = self.nemesis.rng.between(1, 3 * MS);
        match (now.role, &activity.trigger) {
            (Some(State::Candidate), Trigger::Timer(name))
                if has_risen && self.happens(rivals * 2 / 3) =>
            {
                let rival = self.any_server();
                self.fire(run, rival, Some(name), soon_us);
            }
            (Some(State::Follower), _) if has_risen && can_reboot && self.happens(reboots) => {
                self.crash(run, node, soon_us, 2 * MS);
            }
            (Some(State::Leader), _) if old.role != now.role => {
                let within_us = self.nemesis.rng.pick(&[MS, 100 * MS]);
                let after_us = self.nemesis.rng.between(1, within_us);
                match (self.happens(topples), self.challenge.has_restarts() && self.happens(50)) {
                    (true, true) => self.crash(run, node, after_us, LONGEST_US),
                    (true, false) => self.isolate(run, node, after_us),
                    (false, _) => {}
                }
            }
            (Some(State::Leader), _)
                if old.log_length < now.log_length && self.happens(strands / 2) =>
            {
                self.isolate(run, node, soon_us / 3);
            }
            (None, _) if is_rebootable && self.happens(reboots / 2) => {
                self.crash(run, node, soon_us, 2 * MS);
            }
            (None, _)
                if is_request
                    && !is_rebootable
                    && self.happens(if is_deciding { strands / 2 } else { strands / 5 }) =>
            {
                let delay_us = self.nemesis.profile.config.network.delay_max_us;
                let after_us = self.nemesis.rng.between(1, 3 * delay_us);
                if self.challenge == Challenge::Broadcast && !self.has_killed {
                    self.has_killed = true;
                    self.nemesis.later(run, after_us, Choice::Crash(node));
                } else {
                    self.isolate(run, node, after_us);
                }
            }
            _ => {}
        }
    }

    /// Delays some of the messages that have just left a voting server for another server.
    fn delay_sent(&mut self, run: &mut LabRun, node: NodeId) {
        // A longer delay would mostly arrive after the decision.
        let longest_us = if self.challenge == Challenge::Decision { 100 * MS } else { 400 * MS };
        let is_aimed = self.aims.delays > 0 && self.voting.contains(node);
        let sent = run.world.flights().filter(|it| is_aimed && it.sent_us == run.world.now_us());
        let sent = sent.filter(|it| it.id.from == node && it.id.to.0 < self.servers);
        let sent = sent.filter(|flight| flight.meddled_by().is_none());
        for message in sent.map(|flight| flight.id).collect::<Vec<_>>() {
            if self.delays_left > 0 && self.happens(self.aims.delays) {
                self.delays_left -= 1;
                let by_us = self.nemesis.rng.scale(10 * MS, longest_us);
                self.nemesis.act(run, Choice::Delay { message, by_us });
            }
        }
    }

    /// Drops some of the messages that the last step has sent.
    fn drop_sent(&mut self, run: &mut LabRun) {
        let (step, once) = (run.world.steps(), !self.challenge.has_retries());
        let sent =
            run.world.flights().filter(|it| self.aims.drops > 0 && it.sent_by().step() >= step);
        // A request that is never repeated would only be missing from the workload.
        let sent = sent.filter(|it| !once || it.id.from.0.max(it.id.to.0) < self.servers);
        for id in sent.map(|flight| flight.id).collect::<Vec<_>>() {
            if self.drops_left > 0 && self.happens(self.aims.drops) {
                self.drops_left -= 1;
                self.nemesis.act(run, Choice::Lose(id));
            }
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
            let until_us = after_us + self.nemesis.rng.between(1, LONGEST_US);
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
            self.nemesis.later(run, after_us, Choice::Fire { node, timer });
        }
    }

    /// Ends all faults, takes one server down for good if the challenge says so, and advances the
    /// run until its work is done or overdue.
    pub(super) fn finish(&mut self, run: &mut LabRun) {
        self.nemesis.cancel_later();
        let servers = || (0..self.servers).map(NodeId);
        let held = run.world.flights().filter(|flight| flight.held_us.is_some());
        let mut choices: Vec<_> = held.map(|flight| Choice::Deliver(flight.id)).collect();
        choices.extend([Choice::HealAll, Choice::Network(LabConfig::usual(Lab::Code).network)]);
        let down: Vec<_> = servers().filter(|node| !run.world.node(*node).up).collect();
        if self.challenge.has_restarts() {
            choices.extend(down.iter().copied().map(Choice::Restart));
        }
        if self.challenge.has_death() && (down.is_empty() || self.challenge.has_restarts()) {
            choices.push(Choice::Crash(self.victim(run)));
        }
        for choice in choices {
            if !self.nemesis.has_ended(run) {
                self.nemesis.act(run, choice);
            }
        }
        let end_us = run.world.now_us() + MAX_FAULT_FREE_US;
        while !checks(run).is_settled() && self.nemesis.step_before(run, end_us).is_some() {}
        // If the nodes have been silent since the work fell due, the next step judges it.
        if !checks(run).is_settled() {
            self.nemesis.step_before(run, u64::MAX);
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
