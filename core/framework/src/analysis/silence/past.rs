//! The stretch of a run in which somebody was waited for: what became of what they sent.

use lockstep_kernel::event::{EventId, LossReason};
use lockstep_kernel::network::MessageId;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Moment;
use lockstep_kernel::world::World;

use super::{Awaited, Hindrance, Obstacle};
use crate::lab::machine::AnyStateMachine;
use crate::lab::{Choice, Event, EventKind, Node, Session, TimedChoice, TraceEvent};
use crate::raft::message::Message;
use crate::raft::server::{Ballot, Role, Server};

/// How fast a clock runs that is right, in parts per million.
const TRUE_RATE_PPM: u64 = 1_000_000;

/// A stretch of a run, from when a timer was set until just before it ran out.
pub(super) struct Past<'a> {
    pub(super) session: &'a Session,
    /// How things stood at its end.
    pub(super) world: &'a World<Node>,
    pub(super) events: &'a [Event],
    pub(super) since: &'a Event,
    pub(super) now: Moment,
}

impl Past<'_> {
    /// What a server's election timer had waited for.
    pub(super) fn election(&self, server: &Server<AnyStateMachine>) -> (Awaited, Vec<Obstacle>) {
        let node = server.id();
        let known = server.leader().filter(|leader| *leader != node);
        if let Some(leader) = known.or_else(|| self.unknown_leader(server)) {
            return (Awaited::Leader(leader), self.no_heartbeat(leader, node));
        }
        if let Role::Candidate { ballots, .. } | Role::PreCandidate { ballots } = server.role() {
            let others = server.configuration().all_voters().without(node).iter();
            let kept = others.filter_map(|other| self.no_vote(other, node, ballots[other.index()]));
            return (Awaited::Votes, kept.collect());
        }
        match server.durable().voted_for.filter(|candidate| *candidate != node) {
            Some(candidate) => (Awaited::Candidate(candidate), self.not_elected(candidate, node)),
            None => (Awaited::Nobody, Vec::new()),
        }
    }

    /// The leader of a server's cluster, where the server has not heard of it.
    fn unknown_leader(&self, server: &Server<AnyStateMachine>) -> Option<NodeId> {
        let members = server.configuration().members().without(server.id()).iter();
        let term_of = |member: &NodeId| {
            let other = self.world.node(*member).process.server()?;
            let leads = other.is_leader() && other.current_term() >= server.current_term();
            leads.then(|| other.current_term())
        };
        members.filter(|member| term_of(member).is_some()).max_by_key(term_of)
    }

    /// Why a follower has heard nothing from its leader.
    fn no_heartbeat(&self, leader: NodeId, node: NodeId) -> Vec<Obstacle> {
        let mut found = Vec::from_iter(self.stopped(leader, node));
        let leads = self.world.node(leader).process.server().is_some_and(Server::is_leader);
        if found.is_empty() && !leads {
            let steps_down = |event: &&Event| {
                event.node == leader
                    && matches!(event.what, EventKind::Noted(TraceEvent::BecameFollower { .. }))
            };
            let event = self.events.iter().rfind(steps_down).unwrap_or(self.since);
            found.push(Obstacle::new(Hindrance::SteppedDown, (leader, node), event.clone()));
        }
        self.kept(leader, node, &mut found);
        let ignored = self.events.iter().filter(|event| {
            let EventKind::Delivered { id, message, .. } = &event.what else { return false };
            let counts =
                matches!(message, Message::AppendEntries { .. } | Message::TimedHeartbeat { .. });
            counts && (id.from, id.to) == (leader, node) && event.id.step() > self.since.id.step()
        });
        for event in ignored {
            add(&mut found, Hindrance::Ignored, (leader, node), Some(event.clone()));
        }
        self.or_silent(found, leader, node)
    }

    /// Why a node has seen no sign of life of another.
    pub(super) fn unheard(&self, silent: NodeId, node: NodeId) -> Vec<Obstacle> {
        let mut found = Vec::from_iter(self.stopped(silent, node));
        self.kept(silent, node, &mut found);
        self.or_silent(found, silent, node)
    }

    /// Why a candidate has no vote of another server; `None`: it has it.
    fn no_vote(&self, voter: NodeId, node: NodeId, ballot: Option<Ballot>) -> Option<Obstacle> {
        if let Some(Ballot { granted, event }) = ballot {
            let refuses = |event: &&Event| {
                let EventKind::Noted(TraceEvent::RefusedVote { candidate, .. }) = event.what else {
                    return false;
                };
                event.node == voter && candidate == node
            };
            let refusal = || self.events.iter().rfind(refuses).cloned();
            let event = (!granted).then(|| refusal().or_else(|| self.event(event)))??;
            return Some(Obstacle::new(Hindrance::Refused, (voter, node), event));
        }
        self.unanswered(node, voter).into_iter().next()
    }

    /// Why a candidate that a server voted for does not lead.
    fn not_elected(&self, candidate: NodeId, node: NodeId) -> Vec<Obstacle> {
        let event = self.since.clone();
        let why = self.stopped(candidate, node);
        let otherwise = || Obstacle::new(Hindrance::NotElected, (candidate, node), event);
        vec![why.unwrap_or_else(otherwise)]
    }

    /// Whom a node asked when it set its timer.
    pub(super) fn asked(&self, node: NodeId) -> Option<NodeId> {
        let step = self.since.id.step();
        self.events.iter().take_while(|event| event.id.step() == step).find_map(|event| match event
            .what
        {
            EventKind::Sent { id, .. } if id.from == node => Some(id.to),
            _ => None,
        })
    }

    /// Why a question was not answered.
    pub(super) fn unanswered(&self, node: NodeId, asked: NodeId) -> Vec<Obstacle> {
        let mut found = Vec::from_iter(self.stopped(asked, node));
        self.kept(node, asked, &mut found);
        self.kept(asked, node, &mut found);
        self.or_silent(found, asked, node)
    }

    /// If nothing was found that kept a message, there was none: it was not yet time to send it, by
    /// the clock of either node.
    fn or_silent(&self, found: Vec<Obstacle>, from: NodeId, to: NodeId) -> Vec<Obstacle> {
        if !found.is_empty() {
            return found;
        }
        let clock = self.clock(from, to).or_else(|| self.clock(to, from));
        let silent = || Obstacle::new(Hindrance::Silent, (from, to), self.since.clone());
        vec![clock.unwrap_or_else(silent)]
    }

    /// What kept the messages from one node to another that were sent.
    fn kept(&self, from: NodeId, to: NodeId, found: &mut Vec<Obstacle>) {
        let is_theirs = |id: &MessageId| (id.from, id.to) == (from, to);
        for event in self.events {
            if let EventKind::Lost { id, reason, .. } = &event.what
                && is_theirs(id)
            {
                // Its first cause is that it was sent.
                let (own, meddling) = (event.id, event.causes.get(1).copied());
                self.lost(*reason, (from, to), own, meddling, found);
            }
        }
        for flight in self.world.flights().filter(|flight| is_theirs(&flight.id)) {
            let (sent, meddling) = (flight.sent_by(), flight.meddled_by());
            if let Some((_, reason)) = flight.breaks {
                self.lost(reason, (from, to), sent, meddling, found);
                continue;
            }
            let kind = if meddling.is_some() { Hindrance::Held } else { Hindrance::Late };
            add(found, kind, (from, to), self.event(meddling.unwrap_or(sent)));
        }
        if self.world.unhandled(to).any(|flight| is_theirs(&flight.id)) {
            let pause = self.stopped(to, from);
            let unread =
                |pause: Obstacle| Obstacle::new(Hindrance::Unread, (from, to), pause.event);
            found.extend(pause.map(unread));
        }
    }

    /// A message that was lost, or will be: what lost it.
    fn lost(
        &self,
        reason: LossReason,
        ends: (NodeId, NodeId),
        own: EventId,
        meddling: Option<EventId>,
        found: &mut Vec<Obstacle>,
    ) {
        let event = self.event(meddling.filter(|_| reason != LossReason::Chance).unwrap_or(own));
        let is_cut = event
            .as_ref()
            .is_some_and(|it| matches!(&it.what, EventKind::Chosen(made) if made.cuts()));
        let kind = match reason {
            LossReason::Chance => Hindrance::Lost,
            LossReason::Cut => Hindrance::Cut,
            LossReason::Choice => Hindrance::LostByHand,
            // A cut breaks connections.
            LossReason::Disconnected if is_cut => Hindrance::Cut,
            LossReason::Disconnected => Hindrance::Disconnected,
            // That the receiver was down is said of the receiver.
            LossReason::Down => return,
        };
        add(found, kind, ends, event);
    }

    /// Whether a node has stood still at some time since the timer was set, and since which choice.
    fn stopped(&self, node: NodeId, waits: NodeId) -> Option<Obstacle> {
        let (mut stop, mut ended) = (None::<(Hindrance, &TimedChoice)>, None);
        let mut place = self.session.config().places.of(self.session.names().name(node));
        for timed in self.choices() {
            let (at, choice) = timed;
            if let Choice::Locate { node: moved, place: to } = choice
                && *moved == node
                && self.chosen(timed).is_some()
            {
                place = Some(*to);
            }
            let part = choice.power_of(node, place.as_ref());
            let goes_on = match (part.as_ref().unwrap_or(choice), stop) {
                (
                    Choice::Crash(one) | Choice::DestroyDisk(one),
                    None | Some((Hindrance::Paused, _)),
                ) if *one == node => {
                    stop = Some((Hindrance::Crashed, timed));
                    false
                }
                (Choice::Pause(one), None) if *one == node => {
                    stop = Some((Hindrance::Paused, timed));
                    false
                }
                (Choice::Restart(one), Some((Hindrance::Crashed, _)))
                | (Choice::Resume(one), Some((Hindrance::Paused, _))) => *one == node,
                _ => false,
            };
            if goes_on {
                ended = stop.take().filter(|_| at.time_us > self.since.time_us);
            }
        }
        let (kind, timed) = stop.or(ended)?;
        Some(Obstacle::new(kind, (node, waits), self.chosen(timed)?))
    }

    /// Whether a node's clock was changed, so that it waits or sends otherwise than the other one
    /// expects.
    fn clock(&self, node: NodeId, other: NodeId) -> Option<Obstacle> {
        let is_wrong = self.world.node(node).clock.rate_ppm() != TRUE_RATE_PPM;
        let changes = self.choices().filter(|(at, choice)| match choice {
            Choice::ClockRate { node: whose, .. } => *whose == node && is_wrong,
            Choice::ClockJump { node: whose, .. } => {
                *whose == node && at.time_us >= self.since.time_us
            }
            _ => false,
        });
        let event = self.chosen(changes.last()?)?;
        Some(Obstacle::new(Hindrance::Clock, (node, other), event))
    }

    /// The choices that were made so far.
    fn choices(&self) -> impl Iterator<Item = &TimedChoice> {
        self.session.choices().iter().take_while(|(at, _)| *at < self.now)
    }

    /// The event in which a choice was made.
    fn chosen(&self, (at, choice): &TimedChoice) -> Option<Event> {
        let is_it = |event: &&Event| {
            event.time_us == at.time_us
                && matches!(&event.what, EventKind::Chosen(made) if made == choice)
        };
        self.events.iter().find(is_it).cloned().or_else(|| {
            let before = self.session.steps_before(self.session.current_branch(), *at);
            self.session.events(before, before + 2).iter().find(is_it).cloned()
        })
    }

    /// An event of the run; most are of this stretch.
    fn event(&self, id: EventId) -> Option<Event> {
        let is_it = |event: &&Event| event.id == id;
        let here = self.events.iter().find(is_it).cloned();
        here.or_else(|| self.session.events(id.step(), id.step()).iter().find(is_it).cloned())
    }
}

/// Adds what kept a message, or counts one message more where the same has kept others.
fn add(found: &mut Vec<Obstacle>, kind: Hindrance, ends: (NodeId, NodeId), event: Option<Event>) {
    let Some(event) = event else { return };
    let is_same = |other: &&mut Obstacle| (other.kind, (other.from, other.to)) == (kind, ends);
    if let Some(other) = found.iter_mut().find(is_same) {
        other.messages += 1;
    } else if !found.iter().any(|other| other.event.id == event.id) {
        // A crash breaks connections, too: that is said already.
        found.push(Obstacle::new(kind, ends, event));
    }
}
