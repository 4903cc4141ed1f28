//! Replies from an earlier term or round.
//!
//! Row `blank`, `register`, `election`, `one-decision`, `raft-store` of `challenge-faults`: An old
//! reply is held until its receiver sends another message of the type that it answers, and in a
//! higher term if the receiver shows one. So a vote arrives when its candidate stands again, and an
//! acknowledgement when its leader leads again, whatever the program calls them.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::faults::LabRun;
use lockstep_kernel::network::MessageId;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US as MS;
use lockstep_kernel::world::Flight;

use super::{Faults, Plot, server};
use crate::{Message, State, Trigger};

/// The most replies that are held at a time.
const MAX_HELD: usize = 12;

/// A reply that is held.
#[derive(Clone, Debug)]
pub(super) struct Held {
    id: MessageId,
    /// The message that it answers.
    question: Message,
    /// The term that its receiver showed when it was sent.
    term: Option<u64>,
}

impl Faults<'_> {
    /// Holds some of the replies that have left `node` in `step`.
    pub(super) fn hold_sent(&mut self, run: &mut LabRun, node: NodeId, step: u64) {
        let Some(activity) = server(run, node).map(|it| it.activity.clone()) else { return };
        let Trigger::Message(Some(asker), question) = &activity.trigger else { return };
        let Some((role, term)) = server(run, *asker).map(|it| (it.shown.role, it.shown.term))
        else {
            return;
        };
        let chance = match (role, self.plot) {
            _ if self.only_cuts() => return,
            (Some(State::Leader), Plot::Deposing { leader, .. }) if leader == *asker => 50,
            (Some(State::Candidate) | None, Plot::None) => self.aims.holds,
            (None, Plot::Bridge { pivot, .. }) if pivot == node => self.aims.holds,
            _ => return,
        };
        let is_new = |it: &&Flight<_>| chance > 0 && it.sent_by().step() == step;
        let is_reply = |flight: &&Flight<_>| {
            (flight.id.from, flight.id.to) == (node, *asker)
                && Message::within(&flight.message).is_some_and(|it| it.step == activity.step)
        };
        let reply = run.world.flights().filter(is_new).find(is_reply);
        let Some(id) = reply.map(|flight| flight.id) else { return };
        if self.held.len() < MAX_HELD && self.happens(chance) {
            self.act(run, Choice::Hold(id));
            self.held.push(Held { id, question: question.clone(), term });
            if role == Some(State::Candidate) && self.happens(30) {
                let after_us = self.nemesis.rng.between(MS, 80 * MS);
                self.fire(run, *asker, self.election_timer, after_us);
            }
        }
    }

    /// Releases the replies to `node`, if its code has asked again in `step`.
    pub(super) fn release_to(&mut self, run: &mut LabRun, node: NodeId, step: u64) {
        let Some(asker) = server(run, node).filter(|it| it.activity.step == step) else { return };
        let is_due = |held: &mut Held| {
            let mut sent = asker.activity.sent.iter().map(|(_, message)| message);
            held.id.to == node
                && (held.term.is_none() || held.term < asker.shown.term)
                && sent.any(|it| it.kind == held.question.kind && it.json != held.question.json)
        };
        for Held { id, .. } in Vec::from_iter(self.held.extract_if(.., is_due)) {
            // A plot may cut the link next.
            if self.plot != Plot::None || self.happens(50) {
                self.act(run, Choice::Deliver(id));
            } else {
                let longest_us = 2 * self.nemesis.profile.config.network.delay_max_us;
                let after_us = self.nemesis.rng.between(1, longest_us);
                self.nemesis.later(run, after_us, Choice::Deliver(id));
            }
        }
    }
}
