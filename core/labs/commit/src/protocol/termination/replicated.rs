//! Termination with a replicated decision: the participant becomes a Paxos proposer (4.1, 4.2).
//!
//! It would like to abort. But if the coordinator's commit may have been chosen, phase 1 reveals
//! it, and the participant completes that commit instead.

use lockstep_kernel::process::NodeId;
use lockstep_paxos::protocol::synod::Promises;

use super::Step;
use crate::protocol::participant::Participant;
use crate::protocol::{
    Ballot, Body, Bug, Context, Event, Message, NodeConfig, Outcome, Timer, Transaction, Vote,
};

/// The purpose of the random numbers for backoff.
const BACKOFF: usize = 0;

impl Participant {
    /// Phase 1a: starts a higher ballot. Its round goes to disk first, so it is never reused.
    pub(super) fn take_over(
        &mut self,
        transaction: Transaction,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        self.account.round += 1;
        self.persist(context);
        // The decision is overdue: become a Paxos proposer, and ask the acceptors to promise a new
        // ballot (Gray and Lamport §4.1).
        let ballot = Ballot { round: self.account.round, server: context.node() };
        self.doubt.enter(Step::Claiming(ballot, Promises::default()));
        transaction.trace(Event::TookOver(ballot), context);
        // Rule: take_over
        transaction.broadcast(setup.acceptors, Body::NewBallot(ballot), context);
        // Retry after a random time, so that two proposers do not preempt each other forever.
        let backoff_us = context.random_between(BACKOFF, 0, setup.decision_timeout_us / 2);
        context.set_timer(Timer::Decision, setup.decision_timeout_us + backoff_us);
    }

    pub(super) fn receive_from_acceptor(
        &mut self,
        from: NodeId,
        Message { transaction, body }: Message,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        let doubt = &mut self.doubt;
        match (body, &mut doubt.step) {
            (Body::Promise(ballot, vote), Step::Claiming(own, promises)) if ballot == *own => {
                if setup.bugs.has(Bug::VotesIgnored) {
                    promises.add(from, None);
                } else {
                    promises.add(from, vote);
                }
                doubt.replies.add(from, context);
                // A majority has promised: propose the reported vote with the highest ballot, which
                // may already be the decision. Propose abort only if there is none (Gray and
                // Lamport §4.1).
                if setup.is_quorum(promises.acceptors()) {
                    // Rule: adopt
                    let proposal = Vote { ballot, value: promises.value(Outcome::Aborted) };
                    doubt.replies.explain(transaction.id, Event::Proposed(proposal), context);
                    doubt.enter(Step::Proposing(proposal));
                    transaction.broadcast(setup.acceptors, Body::Accept(proposal), context);
                }
            }
            (Body::Accepted(vote), Step::Proposing(proposal)) if vote == *proposal => {
                doubt.replies.add(from, context);
                // A majority of the acceptors has voted for the proposal in one ballot: it is the
                // decision. Carry it out, and tell the other participants (Gray and Lamport §4.1).
                if setup.is_quorum(doubt.replies.nodes) {
                    doubt.replies.explain(transaction.id, Event::Chosen(vote), context);
                    // Rule: choose, with is_quorum
                    self.announce(transaction, vote.value, context);
                }
            }
            // Another proposer is ahead. The next attempt must exceed its ballot.
            (Body::Nack(promised), _) => {
                self.account.round = self.account.round.max(promised.round);
            }
            _ => {}
        }
    }
}
