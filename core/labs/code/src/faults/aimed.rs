//! Faults that follow an event of the code. Most bugs of consensus need two rare events to
//! coincide, which faults at random times seldom achieve.
//!
//! Row `election`, `raft-store` of `challenge-faults`: Faults aimed at the fields that you show. A
//! second server's timer fires when a candidate appears, and a follower reboots when its term has
//! risen. A leader is cut off when it is new or its log has grown.
//! Row `register`, `one-decision` of `challenge-faults`: Slow rounds: a second round's message
//! reaches only one server in time.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::faults::{LabRun, Rng};
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US as MS;

use super::{DECIDING_US, Faults, Plot, percent, server};
use crate::{Challenge, State, Trigger};

/// The most messages of a period that are dropped one by one.
const MAX_DROPS: u32 = 60;

/// The most messages of a period that are delayed.
const MAX_DELAYS: u32 = 80;

/// The most rounds of a period that trickle.
const MAX_TRICKLES: u32 = 15;

/// The chance, in percent, of each aimed fault.
#[derive(Clone, Copy, Debug)]
pub(super) struct Aims {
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
    /// A reply is [held](super::stale).
    pub(super) holds: u64,
    /// The second round of a protocol without roles reaches only one server in time.
    trickles: u64,
    trickles_left: u32,
    drops_left: u32,
    delays_left: u32,
}

impl Aims {
    /// Draws the aims that every version has.
    pub(super) fn draw(challenge: Challenge, rng: &mut Rng) -> Self {
        let [rivals, reboots, topples, strands] = [(); 4].map(|()| rng.pick(&[0, 30, 80]));
        let drops = if challenge.drops_singly() { rng.pick(&[3, 10, 30]) } else { 0 };
        let delays = match challenge {
            _ if challenge.drops_singly() => 0,
            Challenge::Decision => rng.pick(&[20, 40, 60]),
            _ => rng.pick(&[0, 15, 40]),
        };
        let (holds, trickles) = (0, 0);
        let (trickles_left, drops_left, delays_left) = (MAX_TRICKLES, MAX_DROPS, MAX_DELAYS);
        Self {
            rivals,
            reboots,
            topples,
            strands,
            drops,
            delays,
            holds,
            trickles,
            trickles_left,
            drops_left,
            delays_left,
        }
    }

    /// Draws the aims of a period, from version 2 on.
    pub(super) fn draw_all(challenge: Challenge, rng: &mut Rng) -> Self {
        let (holds, trickles): (&[u64], &[u64]) = match challenge {
            Challenge::Election | Challenge::RaftStore => (&[0, 0, 60], &[0]),
            Challenge::Decision => (&[0, 0, 40], &[0, 0, 50]),
            Challenge::Register => (&[0, 0, 25], &[0, 50]),
            Challenge::Blank => (&[0, 0, 25], &[0]),
            _ => (&[0], &[0]),
        };
        Self { holds: rng.pick(holds), trickles: rng.pick(trickles), ..Self::draw(challenge, rng) }
    }

    /// Returns these aims without those that delay or hold a message.
    pub(super) const fn punctual(self) -> Self {
        Self { delays: 0, holds: 0, ..self }
    }

    /// Returns these aims without those that crash or isolate, since they would undo a plot.
    const fn gentle(self) -> Self {
        Self { reboots: 0, topples: 0, strands: 0, ..self }
    }
}

/// The fields that a server showed after its previous event.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Before {
    event: u64,
    role: Option<State>,
    term: Option<u64>,
    log_length: usize,
}

impl Faults<'_> {
    /// Tells whether the servers are making their one decision.
    fn is_deciding(&self, run: &LabRun) -> bool {
        match self.version {
            1 => self.challenge == Challenge::Decision && run.world.now_us() < DECIDING_US,
            _ => self.is_undecided(run),
        }
    }

    /// Aims a fault at the event that the code of `node` has just handled, if it has.
    pub(super) fn aim(&mut self, run: &mut LabRun, node: NodeId) {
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
        let Aims { rivals, reboots, topples, strands, .. } =
            if self.plot == Plot::None { self.aims } else { self.aims.gentle() };
        let has_saved = run.world.node(node).disk.is_behind();
        let is_request = match activity.trigger {
            Trigger::Message(Some(from), _) => from.0 >= self.servers,
            Trigger::Message(None, _) => self.part.is_some(),
            _ => false,
        };
        // A Raft in Go need not show its log, but saves when it takes a request.
        let has_new_entry = old.log_length < now.log_length
            || server.is_go() && is_request && (has_saved || self.part.is_some());
        let is_deciding = self.is_deciding(run);
        // A reply is a promise whether or not the server has saved it.
        let has_promised = has_saved || is_deciding && !activity.sent.is_empty() && !is_request;
        let (has_risen, can_reboot) = (old.term < now.term, self.has_restarts());
        let is_rebootable = has_promised && can_reboot;
        // A Raft in Go gets no duplicates, so only delays give it a leader's outdated messages.
        if now.role.is_none() || has_risen || server.is_go() && now.role == Some(State::Leader) {
            self.voting = self.voting.with(node);
        } else {
            self.voting = self.voting.without(node);
        }
        if let (Some(State::Candidate), Trigger::Timer(name)) = (now.role, &activity.trigger)
            && has_risen
        {
            self.election_timer = Some(name);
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
                match (self.happens(topples), self.has_restarts() && self.happens(50)) {
                    (true, true) => self.crash(run, node, after_us, self.longest_us()),
                    (true, false) => self.isolate(run, node, after_us),
                    (false, _) => {}
                }
            }
            (Some(State::Leader), _) if has_new_entry && self.happens(strands / 2) => {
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
    pub(super) fn delay_sent(&mut self, run: &mut LabRun, node: NodeId) {
        // A longer delay would mostly arrive after the decision.
        let longest_us = if self.challenge == Challenge::Decision { 100 * MS } else { 400 * MS };
        let is_aimed = self.aims.delays > 0 && self.voting.contains(node);
        let sent = run.world.flights().filter(|it| is_aimed && it.sent_us == run.world.now_us());
        let sent = sent.filter(|it| it.id.from == node && it.id.to.0 < self.servers);
        let sent = sent.filter(|flight| flight.meddled_by().is_none());
        for message in sent.map(|flight| flight.id).collect::<Vec<_>>() {
            if self.aims.delays_left > 0 && self.happens(self.aims.delays) {
                self.aims.delays_left -= 1;
                let by_us = self.nemesis.rng.scale(10 * MS, longest_us);
                self.nemesis.act(run, Choice::Delay { message, by_us });
            }
        }
    }

    /// Delays all but one of the messages that have left `node` in `step`, if it has sent them to
    /// several servers because of another server's message.
    pub(super) fn trickle_sent(&mut self, run: &mut LabRun, node: NodeId, step: u64) {
        let is_second_round = server(run, node).is_some_and(|it| {
            matches!(it.activity.trigger, Trigger::Message(Some(from), _) if from.0 < self.servers)
        });
        if !is_second_round || self.aims.trickles == 0 || self.aims.trickles_left == 0 {
            return;
        }
        let sent = run.world.flights().filter(|it| it.sent_by().step() == step).map(|it| it.id);
        let mut sent = Vec::from_iter(sent.filter(|id| id.from == node && id.to.0 < self.servers));
        if sent.len() > 1 && self.happens(self.aims.trickles) {
            self.aims.trickles_left -= 1;
            sent.swap_remove(self.nemesis.rng.place(sent.len()));
            for message in sent {
                let by_us = self.nemesis.rng.between(50 * MS, 400 * MS);
                self.act(run, Choice::Delay { message, by_us });
            }
        }
    }

    /// Drops some of the messages that the last step has sent.
    pub(super) fn drop_sent(&mut self, run: &mut LabRun) {
        let (step, once) = (run.world.steps(), !self.challenge.has_retries());
        let sent =
            run.world.flights().filter(|it| self.aims.drops > 0 && it.sent_by().step() >= step);
        // A request that is never repeated would only be missing from the workload.
        let sent = sent.filter(|it| !once || it.id.from.0.max(it.id.to.0) < self.servers);
        for id in sent.map(|flight| flight.id).collect::<Vec<_>>() {
            if self.aims.drops_left > 0 && self.happens(self.aims.drops) {
                self.aims.drops_left -= 1;
                self.nemesis.act(run, Choice::Lose(id));
                // A program must not end the losses by sending many messages.
                if self.aims.drops_left == 0 && self.version > 1 {
                    let (loss, network) = (percent(10), self.nemesis.profile.config.network);
                    self.act(run, Choice::Network(LinkSettings { loss, ..network }));
                }
            }
        }
    }
}
