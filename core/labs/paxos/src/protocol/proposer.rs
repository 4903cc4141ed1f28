//! The proposer: collects promises (phase 1), then votes (phase 2).

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use lockstep_kernel::event::EventId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::synod::{Ballot, Promises, Vote};
use super::{Bug, Command, Context, Event, Message, Report, Request, Server, Slot, Timer};

/// The random stream of the backoff.
const BACKOFF_STREAM: usize = 0;

/// The phase of a proposer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// The server has no ballot under way.
    Idle,
    /// Phase 1: the server collects promises.
    Preparing(Candidacy),
    /// Phase 2: a quorum has promised, and the server proposes values.
    Leading(Leadership),
}

/// The state of phase 1.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Candidacy {
    ballot: Ballot,
    /// The first slot that the ballot is for.
    first: Slot,
    /// The promises in the order of their arrival, one per acceptor.
    promises: Vec<(NodeId, Report, EventId)>,
}

/// The state of phase 2.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leadership {
    pub(super) ballot: Ballot,
    /// The proposals whose outcome is not yet known.
    pub(super) pending: BTreeMap<Slot, Proposal>,
    /// The first slot in which no promise has reported a vote and nothing has been proposed.
    pub(super) next: Slot,
    /// The requests that wait for room in the window, at most one per client.
    pub(super) queue: VecDeque<Rc<Request>>,
}

/// A proposed value and its votes so far.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Proposal {
    pub(super) value: Command,
    pub(super) voters: NodeSet,
    /// The arrival of each vote, for the trace.
    arrivals: Vec<EventId>,
    /// Whether it was already pending at the last heartbeat.
    pub(super) is_overdue: bool,
}

impl Role {
    /// Returns the ballot that is under way.
    #[must_use]
    pub const fn ballot(&self) -> Option<Ballot> {
        match self {
            Self::Idle => None,
            Self::Preparing(Candidacy { ballot, .. })
            | Self::Leading(Leadership { ballot, .. }) => Some(*ballot),
        }
    }
}

impl Candidacy {
    /// Lists the votes that the promises report for one slot, each with its acceptor.
    fn reports(&self, slot: Slot) -> impl Iterator<Item = (NodeId, &Vote<Command>)> {
        self.promises.iter().filter_map(move |(acceptor, votes, _)| {
            let index = votes.binary_search_by_key(&slot, |(slot, _)| *slot).ok()?;
            Some((*acceptor, &votes[index].1))
        })
    }
}

impl Server {
    /// Phase 1a: asks for promises for a ballot above all that the server has heard of.
    pub(super) fn begin_ballot(&mut self, context: &mut Context<'_>) {
        if !self.may_vote() {
            return;
        }
        let ballot = Ballot::after(self.highest, self.id);
        // One `Prepare` covers every slot whose value the server does not know (section 3).
        let first = self.prefix() + 1;
        self.highest = Some(ballot);
        self.role = Role::Preparing(Candidacy { ballot, first, promises: Vec::new() });
        context.trace(|| Event::Began(ballot));
        // Its own promise puts the ballot on disk before anybody else sees it (section 2.5).
        self.on_prepare(ballot, first, context);
        // Phase 1a: ask all acceptors to promise a new ballot, higher than any that this server has
        // heard of (Paxos Made Simple §2.2).
        // Rule: begin_ballot
        self.broadcast(&Message::Prepare { ballot, first }, context);
        self.wait_for_turn(context);
    }

    /// Counts a promise, and begins phase 2 once a quorum has promised.
    pub(super) fn on_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        votes: Report,
        context: &mut Context<'_>,
    ) {
        let Role::Preparing(candidacy) = &mut self.role else { return };
        // A promise for an earlier ballot does not report the votes that were cast since.
        let is_current = ballot == candidacy.ballot || self.bugs.has(Bug::OldPromiseCounts);
        if !is_current {
            return self.on_late_answer(context);
        }
        if candidacy.promises.iter().any(|(acceptor, ..)| *acceptor == from) {
            return;
        }
        candidacy.promises.push((from, votes, context.event()));
        let quorum: NodeSet = candidacy.promises.iter().map(|(acceptor, ..)| *acceptor).collect();
        // A quorum of acceptors has promised this ballot: begin phase 2. With fewer promises, keep
        // waiting (Paxos Made Simple §2.2).
        if quorum.len() >= self.cluster.quorums.phase1 {
            let candidacy = candidacy.clone();
            let arrivals = || candidacy.promises.iter().map(|(.., arrival)| *arrival).collect();
            context.trace_because(|| Event::Prepared(candidacy.ballot, quorum), arrivals);
            // Rule: count_promises
            self.lead(&candidacy, context);
        } else {
            let needed = self.cluster.quorums.phase1;
            context.trace(|| Event::LacksPromises(candidacy.ballot, quorum, needed));
        }
    }

    /// Begins phase 2: proposes a value for every open slot up to the last reported vote.
    fn lead(&mut self, candidacy: &Candidacy, context: &mut Context<'_>) {
        let Candidacy { ballot, first, ref promises } = *candidacy;
        let reported = promises.iter().filter_map(|(_, votes, _)| Some(votes.last()?.0));
        let last = if self.cluster.has_log { reported.fold(first - 1, Slot::max) } else { 1 };
        let (pending, queue) = Default::default();
        self.role = Role::Leading(Leadership { ballot, pending, next: last + 1, queue });
        for slot in first..=last {
            if !self.cluster.has_log || self.learner.get(slot).is_none() {
                self.select_and_propose(candidacy, slot, context);
            }
        }
        if self.cluster.has_log {
            context.cancel_timer(Timer::Election);
            self.send_heartbeat(context);
        }
    }

    /// Phase 2a: proposes the value of the highest reported vote in a slot (section 2.2).
    fn select_and_propose(&mut self, candidacy: &Candidacy, slot: Slot, context: &mut Context<'_>) {
        let mut promises = Promises::default();
        for (acceptor, vote) in candidacy.reports(slot) {
            if self.bugs.has(Bug::OwnValueKept) {
                break;
            }
            promises.add(acceptor, Some(vote.clone()));
            if self.bugs.has(Bug::FirstVoteAdopted) {
                break;
            }
        }
        let source = promises.highest().map(|(acceptor, _)| *acceptor);
        if source.is_none() && self.cluster.has_log && self.bugs.has(Bug::GapsLeft) {
            return;
        }
        // If no promise reports a vote, the proposer may propose its own value. A leader fills such
        // a gap in its log with a no-op, so that later commands can be applied (Paxos Made
        // Simple §2.2, §3).
        // Rule: propose_own, with value
        // Rule: fill_gap, with value
        let own = self.wants.map_or(Command::NoOp, Command::Letter);
        // If a promise reports a vote, its value may already be chosen: propose the value of the
        // vote with the highest ballot instead (Paxos Made Simple §2.2).
        let value = promises.value(own);
        // Votes from earlier ballots do not count, even if they are for the same value.
        let mut voters = NodeSet::EMPTY;
        if self.bugs.has(Bug::VotesCountedByValue) {
            let alike = candidacy.reports(slot).filter(|(_, vote)| vote.value == value);
            voters = alike.map(|(acceptor, _)| acceptor).collect();
        }
        let vote = || Vote { ballot: candidacy.ballot, value: value.clone() };
        context.trace(|| match source {
            Some(acceptor) => Event::Adopted(slot, vote(), acceptor),
            None => Event::Proposed(slot, vote()),
        });
        self.propose(slot, value, voters, context);
    }

    /// Asks all acceptors to vote for `value`, and counts from `voters` on.
    pub(super) fn propose(
        &mut self,
        slot: Slot,
        value: Command,
        voters: NodeSet,
        context: &mut Context<'_>,
    ) {
        let Role::Leading(Leadership { ballot, ref mut pending, .. }) = self.role else { return };
        let arrivals = Vec::new();
        pending
            .insert(slot, Proposal { value: value.clone(), voters, arrivals, is_overdue: false });
        let accept = Message::Accept { ballot, slot, value: value.clone(), prefix: self.prefix() };
        self.broadcast(&accept, context);
        self.on_accept(ballot, slot, value, context);
    }

    /// Counts a vote. A quorum of votes in one ballot shows that the value is chosen (section 2.3).
    pub(super) fn on_accepted(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        slot: Slot,
        context: &mut Context<'_>,
    ) {
        let Role::Leading(leadership) = &mut self.role else { return };
        let Some(proposal) = leadership.pending.get_mut(&slot) else { return };
        if ballot != leadership.ballot || proposal.voters.contains(from) {
            return;
        }
        proposal.voters = proposal.voters.with(from);
        proposal.arrivals.push(context.event());
        let needed = self.cluster.quorums.phase2;
        // Fewer acceptors than a quorum have voted: the value is not known to be chosen, so keep
        // waiting (Paxos Made Simple §2.3).
        // Rule: await_votes
        if proposal.voters.len() < needed {
            let vote = || Vote { ballot, value: proposal.value.clone() };
            return context.trace(|| Event::LacksVotes(vote(), proposal.voters, needed));
        }

        let (value, voters) = (proposal.value.clone(), proposal.voters);
        let counted = || Event::Counted(slot, Vote { ballot, value: value.clone() }, voters);
        context.trace_because(counted, || proposal.arrivals.clone());
        // A quorum of acceptors has voted for the value in one ballot: it is chosen (Paxos Made
        // Simple §2.3).
        // Rule: count_votes
        self.learn(slot, &value, context);
        // In single decree the proposer tells the other learners. A leader's next message does.
        if !self.cluster.has_log {
            self.broadcast(&Message::Chosen { first: slot, values: Rc::new([value]) }, context);
            context.persist(self.disk.clone());
        }
    }

    /// Reacts to a ballot in a message. Progress needs a single proposer, so the server leaves the
    /// field to the owner of the highest ballot (section 2.4).
    pub(super) fn hear_of(&mut self, ballot: Ballot, context: &mut Context<'_>) {
        if Some(ballot) < self.highest {
            return;
        }
        self.highest = Some(ballot);
        match self.role.ballot() {
            None => self.wait_for_turn(context),
            // Another proposer has a higher ballot: give up this one, because two proposers can
            // keep each other from finishing (Paxos Made Simple §2.4).
            Some(own) if own < ballot => {
                context.trace(|| Event::Preempted(own, ballot));
                // Rule: yield
                self.step_down(context);
                // Without backoff it tries again at once. Two such proposers can duel forever.
                if self.wants.is_some() && !self.has_backoff {
                    self.begin_ballot(context);
                }
            }
            Some(_) => {}
        }
    }

    /// Gives up the ballot that is under way.
    pub(super) fn step_down(&mut self, context: &mut Context<'_>) {
        if let Role::Leading(leadership) = std::mem::replace(&mut self.role, Role::Idle) {
            context.cancel_timer(Timer::Heartbeat);
            leadership.queue.iter().for_each(|request| self.return_request(request, context));
        }
        self.wait_for_turn(context);
    }

    /// Restarts the timer for the next ballot, if the server has a reason to begin one.
    pub(super) fn wait_for_turn(&self, context: &mut Context<'_>) {
        self.wait_for(1, context);
    }

    /// Does the same with a wait of so many ballot timeouts, plus the backoff.
    pub(super) fn wait_for(&self, timeouts: u64, context: &mut Context<'_>) {
        if !self.may_vote() || !self.cluster.has_log && self.wants.is_none() {
            return context.cancel_timer(Timer::Election);
        }
        let timeout_us = self.cluster.timeout_us;
        let backoff_us = if self.has_backoff {
            context.random_between(BACKOFF_STREAM, 0, timeout_us)
        } else {
            0
        };
        context.set_timer(Timer::Election, timeouts * timeout_us + backoff_us);
    }
}
