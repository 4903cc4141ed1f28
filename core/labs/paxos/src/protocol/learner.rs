//! The learner: finds out which values are chosen, and applies them in the order of their slots.

use std::collections::BTreeMap;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_raft::session::{Seen, Sessions};
use lockstep_raft::store::{Answer, Store};

use super::synod::Ballot;
use super::{Bug, Command, Context, Event, Message, Record, Request, Role, Server, Slot};

/// The most values in one `Chosen`.
const MAX_BATCH: usize = 16;

/// The values that a server knows to be chosen, and the state that they produce.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Learner {
    /// The values of slots 1, 2, … up to the first gap. All of them have been applied.
    log: SharedList<Command>,
    /// The values beyond the first gap.
    ahead: BTreeMap<Slot, Command>,
    pub(crate) store: Store,
    pub(super) sessions: Sessions<Answer>,
}

impl Learner {
    /// Returns the number of slots that have been applied.
    #[must_use]
    pub const fn applied(&self) -> Slot {
        self.log.len() as Slot
    }

    /// Returns the value of a slot, if it has been learned.
    #[must_use]
    pub fn get(&self, slot: Slot) -> Option<&Command> {
        let index = usize::try_from(slot.checked_sub(1)?).ok()?;
        self.log.get(index).or_else(|| self.ahead.get(&slot))
    }

    /// Records the value of a slot that was unknown.
    pub(super) fn insert(&mut self, slot: Slot, value: Command) {
        self.ahead.insert(slot, value);
    }

    /// Applies and returns the next slot's value, if it is known. Nothing is applied beyond a gap,
    /// because the missing command may change every later answer (section 3).
    pub(super) fn apply_next(&mut self) -> Option<Command> {
        let value = self.ahead.remove(&(self.applied() + 1))?;
        self.log.push(value.clone());
        if let Command::Request(request) = &value {
            self.execute(request);
        }
        Some(value)
    }

    /// Carries out a request. One that is chosen in two slots takes effect only in the first.
    fn execute(&mut self, Request { client, number, operation }: &Request) {
        if self.sessions.seen(*client, *number) == Seen::Never {
            self.sessions.remember(*client, *number, self.store.carry_out(operation));
        }
    }
}

impl Server {
    /// Returns the last slot that needs no more ballots. In single decree there is none: a user may
    /// always propose, and see the chosen value win again.
    pub(super) const fn prefix(&self) -> Slot {
        if self.cluster.has_log { self.learner.applied() } else { 0 }
    }

    /// Learns that `value` is chosen, and applies what has become applicable.
    pub(super) fn learn(&mut self, slot: Slot, value: &Command, context: &mut Context<'_>) {
        self.close_proposal(slot, value, context);
        if self.learner.get(slot).is_some() {
            return;
        }
        context.trace(|| Event::Learned(slot, value.clone()));
        // The record reaches the disk with the next write: no message needs to wait for it.
        self.disk.journal.push(Record::Learned(slot, value.clone()));
        // A quorum of votes, or a server that knows of one, shows that the value is chosen:
        // remember it (Paxos Made Simple §2.3).
        // Rule: learn
        self.learner.insert(slot, value.clone());
        if self.bugs.has(Bug::AnsweredBeyondGap)
            && let Command::Request(request) = value
        {
            self.learner.execute(request);
            self.answer(request, context);
        }
        // Apply the chosen commands in the order of their slots, and stop at the first slot whose
        // value is unknown (Paxos Made Simple §3).
        // Rule: apply, with apply_next
        while let Some(applied) = self.learner.apply_next() {
            if let Command::Request(request) = applied {
                self.answer(&request, context);
            }
        }
    }

    /// Ends the proposer's work on a slot whose value is chosen.
    fn close_proposal(&mut self, slot: Slot, chosen: &Command, context: &mut Context<'_>) {
        if !self.cluster.has_log {
            self.wants = None;
            self.step_down(context);
        } else if let Role::Leading(leadership) = &mut self.role
            && leadership.pending.remove(&slot).is_some_and(|own| own.value != *chosen)
        {
            // Another ballot has won the slot. If this leader went on, its prefix would tell its
            // followers that their votes for the losing value are chosen.
            self.step_down(context);
        }
    }

    /// Learns from a leader's word that all slots up to `prefix` are chosen.
    pub(super) fn learn_prefix(&mut self, ballot: Ballot, prefix: Slot, context: &mut Context<'_>) {
        // Only a vote in the leader's own ballot is sure to be for the chosen value.
        while let slot = self.learner.applied() + 1
            && slot <= prefix
            && let Some(vote) = self.votes.get(&slot).cloned()
            && (vote.ballot == ballot || self.bugs.has(Bug::PrefixIgnoresBallot))
        {
            self.learn(slot, &vote.value, context);
        }
    }

    /// Learns the values that another learner has sent.
    pub(super) fn on_chosen(
        &mut self,
        from: NodeId,
        first: Slot,
        values: &[Command],
        context: &mut Context<'_>,
    ) {
        let applied = self.learner.applied();
        (first..).zip(values).for_each(|(slot, value)| self.learn(slot, value, context));
        if self.learner.applied() > applied {
            // After a full batch the sender probably has more.
            if values.len() == MAX_BATCH {
                self.fetch(from, context);
            }
            context.persist(self.disk.clone());
        }
    }

    /// Asks `server` for the values after those that have been applied.
    pub(super) fn fetch(&self, server: NodeId, context: &mut Context<'_>) {
        context.send(server, Message::Fetch { first: self.learner.applied() + 1 });
    }

    /// Sends a batch of chosen values from slot `first` on.
    pub(super) fn on_fetch(&self, from: NodeId, first: Slot, context: &mut Context<'_>) {
        if first <= self.learner.applied() {
            let known = (first..).map_while(|slot| self.learner.get(slot).cloned());
            context.send(from, Message::Chosen { first, values: known.take(MAX_BATCH).collect() });
        }
    }
}
