//! The coordinator, or transaction manager: it collects the votes and decides.
//!
//! It *presumes abort*: only a commit gets a record, and only until every participant has
//! acknowledged it. A transaction without a record has aborted, or nobody will ask about it.
//!
//! With a replicated decision, the acceptors take the place of the coordinator's disk.

use std::collections::BTreeMap;

use lockstep_kernel::process::NodeId;

use super::{
    Ballot, Body, Bug, Context, Disk, Event, Message, NodeConfig, Outcome, Replies, Standing,
    Timer, Transaction, TransactionId, Variant, Vote,
};

/// The part of the coordinator's state that is kept on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    /// The commit records.
    pub commits: Vec<Transaction>,
    /// For each client, the highest transaction whose voting has ended. A vote starts the protocol,
    /// so without this number a late vote could revive a transaction that was presumed aborted.
    closed: BTreeMap<NodeId, TransactionId>,
}

impl Log {
    /// Tells whether a vote can no longer start this transaction.
    #[must_use]
    pub fn is_closed(&self, transaction: &Transaction) -> bool {
        self.closed.get(&transaction.client).is_some_and(|closed| transaction.id <= *closed)
    }

    fn close(&mut self, transaction: &Transaction) {
        let closed = self.closed.entry(transaction.client).or_default();
        *closed = transaction.id.max(*closed);
    }
}

/// The replies that the coordinator waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The participants' votes.
    Voting,
    /// Three-phase commit: the acknowledgements of `PreCommit`.
    PreCommitting,
    /// Replicated decision: the acceptors' votes for commit.
    Proposing,
    /// The acknowledgements of `Commit`.
    Committing,
}

/// A transaction that the coordinator is working on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Round {
    /// The transaction.
    pub transaction: Transaction,
    /// The phase.
    pub phase: Phase,
    /// The replies in this phase.
    pub replies: Replies,
    /// The end of the wait for them, on the steady clock.
    deadline_us: u64,
}

/// The coordinator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Coordinator {
    /// The log.
    pub log: Log,
    /// The transactions that it is working on.
    pub rounds: BTreeMap<TransactionId, Round>,
    /// Its last decision since it started.
    pub last: Option<(Transaction, Outcome)>,
    /// The commit records that are on their way to the disk.
    unsynced: Vec<Transaction>,
    /// The deadline that the timer is set for.
    timer_us: Option<u64>,
}

impl Coordinator {
    pub(super) fn recover(log: Log) -> Self {
        Self { log, ..Self::default() }
    }

    /// Repeats each logged commit: the acknowledgements were only in memory (R*).
    pub(super) fn start(&mut self, setup: &NodeConfig, context: &mut Context<'_>) {
        for transaction in self.log.commits.clone() {
            self.announce_commit(transaction, setup, context);
        }
        self.set_timer(context);
    }

    pub(super) fn receive(
        &mut self,
        from: NodeId,
        Message { transaction, body }: Message,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        let is_new = !self.log.is_closed(&transaction);
        match (body, self.rounds.get(&transaction.id).map(|round| round.phase)) {
            // The first yes vote starts the protocol: ask the other participants to prepare and
            // vote (Gray and Lamport §3.1).
            (Body::Prepared, None) if is_new => {
                self.enter(transaction, Phase::Voting, setup, context);
                transaction.trace(Event::AskedForVotes, context);
                let others = transaction.participants().without(from);
                // Rule: ask_for_votes
                transaction.broadcast(others, Body::Prepare, context);
                self.count(from, transaction.id, setup, context);
            }
            (Body::Prepared, Some(Phase::Voting))
            | (Body::PreCommitted, Some(Phase::PreCommitting))
            | (Body::Accepted(_), Some(Phase::Proposing))
            | (Body::Ack, Some(Phase::Committing)) => {
                self.count(from, transaction.id, setup, context);
            }
            // One refusal decides (3.1). It needs no acceptors, since commit is never proposed.
            (Body::Refused, Some(Phase::Voting)) => self.abort(transaction, setup, context),
            (Body::Inquire, Some(Phase::Committing)) => {
                transaction.send(from, Body::Decision(Outcome::Committed), context);
            }
            (Body::Inquire, Some(Phase::Voting)) if setup.bugs.has(Bug::PresumesEarly) => {
                transaction.trace(Event::PresumedAbort, context);
                transaction.send(from, Body::Decision(Outcome::Aborted), context);
            }
            // There is no record yet, but there may be one soon: presume nothing.
            (Body::Inquire, Some(_)) => {
                transaction.send(from, Body::Unsure(Standing::Deciding), context);
            }
            // The coordinator has no record of the transaction, so it has not committed: answer
            // that it has aborted (Mohan et al., 1986).
            (Body::Prepared | Body::Inquire, None) if setup.variant == Variant::TwoPhase => {
                self.close(transaction, setup, context);
                transaction.trace(Event::PresumedAbort, context);
                // Rule: presume_abort
                transaction.send(from, Body::Decision(Outcome::Aborted), context);
            }
            // In three-phase commit, the participants may commit without the coordinator.
            (Body::Inquire, None) => {
                self.close(transaction, setup, context);
                transaction.send(from, Body::Unsure(Standing::GivenUp), context);
            }
            // A duplicate, a late reply, or a `Nack`: then a participant has taken over.
            _ => {}
        }
        self.set_timer(context);
    }

    /// Counts a reply, and ends the phase if it was the last one needed.
    fn count(
        &mut self,
        from: NodeId,
        id: TransactionId,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        let Some(round) = self.rounds.get_mut(&id) else { return };
        round.replies.add(from, context);
        let (transaction, replies) = (round.transaction, &round.replies);
        // A reply is still missing: keep waiting. A majority is enough among acceptors, but of the
        // participants every one must reply (Gray and Lamport §3.1).
        let mut is_complete = match round.phase {
            Phase::Proposing => setup.is_quorum(replies.nodes),
            _ => replies.cover(transaction.participants()),
        };
        if round.phase == Phase::Voting && setup.bugs.has(Bug::OnePhase) {
            is_complete = true;
        }
        // Rule: await_all
        if !is_complete {
            return transaction.trace(Event::Counted(replies.nodes), context);
        }
        // Round 0 is the coordinator's. No ballot is lower, so it needs no phase 1 (4.1). It only
        // ever carries commit, so a restarted coordinator can safely use it again.
        let ballot = Ballot { round: 0, server: setup.coordinator };
        let proposal = Vote { ballot, value: Outcome::Committed };
        match (round.phase, setup.variant) {
            // All participants have voted yes: commit (Gray and Lamport §3.1). In three-phase
            // commit, all must also have pre-committed.
            (Phase::Voting, Variant::TwoPhase) | (Phase::PreCommitting, _) => {
                replies.explain(id, Event::Decided(Outcome::Committed), context);
                // Rule: commit
                self.log_commit(transaction, setup, context);
                self.announce_commit(transaction, setup, context);
            }
            // All have voted yes: tell every participant so, before anybody commits (Bernstein et
            // al., chapter 7).
            (Phase::Voting, Variant::ThreePhase) => {
                replies.explain(id, Event::AllPrepared, context);
                self.close(transaction, setup, context);
                self.enter(transaction, Phase::PreCommitting, setup, context);
                // Rule: announce_votes
                transaction.broadcast(transaction.participants(), Body::PreCommit, context);
            }
            // All have voted yes: propose commit to the acceptors. Their majority decides, and not
            // the coordinator (Gray and Lamport §4.1, §4.2).
            (Phase::Voting, Variant::Replicated) => {
                replies.explain(id, Event::Proposed(proposal), context);
                self.enter(transaction, Phase::Proposing, setup, context);
                // Rule: propose_commit
                transaction.broadcast(setup.acceptors, Body::Accept(proposal), context);
            }
            (Phase::Proposing, _) => {
                replies.explain(id, Event::Chosen(proposal), context);
                self.announce_commit(transaction, setup, context);
            }
            // All have committed, so nobody will ask again (R*).
            (Phase::Committing, _) => {
                replies.explain(id, Event::Forgot, context);
                self.forget(id, context);
            }
        }
    }

    /// Ends the wait of the transaction with the earliest deadline.
    pub(super) fn timeout(&mut self, setup: &NodeConfig, context: &mut Context<'_>) {
        self.timer_us = None;
        let Some(round) = self.rounds.values_mut().min_by_key(|round| round.deadline_us) else {
            return;
        };
        let transaction = round.transaction;
        match (round.phase, setup.variant) {
            // A vote is missing. Nobody can have committed, so it is safe to abort (3.1).
            (Phase::Voting, Variant::TwoPhase | Variant::ThreePhase) => {
                self.abort(transaction, setup, context);
            }
            (Phase::Committing, _) if setup.bugs.has(Bug::ForgetsEarly) => {
                transaction.trace(Event::Forgot, context);
                self.forget(transaction.id, context);
            }
            // A commit is repeated until every participant has acknowledged it (R*).
            (Phase::Committing, _) => {
                round.deadline_us = deadline_us(setup, context);
                let silent = transaction.participants().minus(round.replies.nodes);
                transaction.broadcast(silent, Body::Decision(Outcome::Committed), context);
            }
            // Time is up, but a commit may be under way, perhaps from before a restart: do not
            // abort. Leave the decision to the participants, who can finish without the
            // coordinator.
            _ => {
                transaction.trace(Event::GaveUp, context);
                // Rule: give_up
                self.rounds.remove(&transaction.id);
            }
        }
        self.set_timer(context);
    }

    /// Reports the commit point of each record that has just reached the disk.
    pub(super) fn synced(&mut self, log: &Log, context: &mut Context<'_>) {
        for transaction in self.unsynced.extract_if(.., |it| log.commits.contains(it)) {
            transaction.trace(Event::CommitPoint, context);
        }
    }

    /// Writes the commit record. `Commit` leaves only once the record is on disk (3.1).
    fn log_commit(
        &mut self,
        transaction: Transaction,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        self.log.close(&transaction);
        // Write the commit record before telling anybody. Once it is on disk, no crash can undo the
        // decision (Gray and Lamport §3.1).
        if !setup.bugs.has(Bug::NotLogged) {
            self.log.commits.push(transaction);
            self.unsynced.push(transaction);
            // Rule: commit_point
            self.persist(context);
        }
    }

    fn announce_commit(
        &mut self,
        transaction: Transaction,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        self.last = Some((transaction, Outcome::Committed));
        self.enter(transaction, Phase::Committing, setup, context);
        let decision = Body::Decision(Outcome::Committed);
        transaction.broadcast(transaction.participants(), decision, context);
    }

    /// Aborts, and forgets the transaction at once. A participant that misses `Abort` will ask.
    fn abort(&mut self, transaction: Transaction, setup: &NodeConfig, context: &mut Context<'_>) {
        if let Some(round) = self.rounds.remove(&transaction.id) {
            round.replies.explain(transaction.id, Event::Decided(Outcome::Aborted), context);
        }
        // A participant has voted no, or its vote is overdue: abort, and tell all participants
        // (Gray and Lamport §3.1).
        self.last = Some((transaction, Outcome::Aborted));
        self.close(transaction, setup, context);
        let decision = Body::Decision(Outcome::Aborted);
        // Rule: abort
        transaction.broadcast(transaction.participants(), decision, context);
    }

    fn forget(&mut self, id: TransactionId, context: &mut Context<'_>) {
        self.rounds.remove(&id);
        // Every participant has acknowledged the commit, so none will ask again: drop the record
        // (Mohan et al., 1986).
        if let Some(index) = self.log.commits.iter().position(|record| record.id == id) {
            // Rule: forget
            self.log.commits.remove(index);
            self.persist(context);
        }
    }

    /// Ends the voting for good. With a replicated decision, a second vote would do no harm.
    fn close(&mut self, transaction: Transaction, setup: &NodeConfig, context: &mut Context<'_>) {
        if setup.variant != Variant::Replicated && !self.log.is_closed(&transaction) {
            self.log.close(&transaction);
            self.persist(context);
        }
    }

    fn enter(
        &mut self,
        transaction: Transaction,
        phase: Phase,
        setup: &NodeConfig,
        context: &Context<'_>,
    ) {
        let (replies, deadline_us) = (Replies::default(), deadline_us(setup, context));
        self.rounds.insert(transaction.id, Round { transaction, phase, replies, deadline_us });
    }

    /// Sets the timer for the earliest deadline.
    fn set_timer(&mut self, context: &mut Context<'_>) {
        let earliest_us = self.rounds.values().map(|round| round.deadline_us).min();
        if std::mem::replace(&mut self.timer_us, earliest_us) == earliest_us {
            return;
        }
        match earliest_us.map(|due_us| due_us.saturating_sub(context.steady_now_us())) {
            Some(delay_us) => context.set_steady_timer(Timer::Replies, delay_us),
            None => context.cancel_timer(Timer::Replies),
        }
    }

    fn persist(&self, context: &mut Context<'_>) {
        context.persist(Disk::Coordinator(self.log.clone()));
    }
}

/// Returns the end of a wait for replies that starts now.
fn deadline_us(setup: &NodeConfig, context: &Context<'_>) -> u64 {
    let deadline_us = context.steady_now_us() + setup.vote_timeout_us;
    if setup.bugs.has(Bug::DeadlineTruncated) {
        deadline_us - deadline_us % setup.vote_timeout_us
    } else {
        deadline_us
    }
}
