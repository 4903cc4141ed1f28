//! The participant, or resource manager: it has one account, votes, and obeys the decision.
//!
//! From its yes vote until it learns the decision, a participant is *in doubt*: it may neither
//! commit nor abort, and its account stays locked.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use super::termination::Doubt;
use super::{
    Answer, Body, Bug, Context, Disk, Event, Message, NodeConfig, Outcome, Standing, Timer,
    Transaction, TransactionId,
};

/// The lock on an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Lock {
    /// The transaction that the participant has voted yes on.
    pub transaction: Transaction,
    /// Three-phase commit: whether the participant knows that all have voted yes.
    pub is_precommitted: bool,
}

/// The part of a participant's state that is kept on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Account {
    /// The balance, without the change of the transaction that holds the lock.
    pub balance: u64,
    /// The lock, while the participant is in doubt.
    pub lock: Option<Lock>,
    /// The outcome of every transfer that has ended here. Peers in doubt may ask for any of them.
    pub outcomes: SharedMap<TransactionId, Outcome>,
    /// The last transfer that has ended here, not counting those that another one's lock stopped.
    pub last: Option<(Transaction, Outcome)>,
    /// The highest Paxos round that the participant has used or seen.
    pub round: u64,
}

impl Account {
    /// Returns the lock, if this transaction holds it.
    #[must_use]
    pub fn lock_of(&self, id: TransactionId) -> Option<Lock> {
        self.lock.filter(|lock| lock.transaction.id == id)
    }

    /// Returns the outcome of a transfer, if it has ended here.
    #[must_use]
    pub fn outcome(&self, id: TransactionId) -> Option<Outcome> {
        self.outcomes.get(&id).copied()
    }
}

/// A participant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Participant {
    /// The account.
    pub account: Account,
    /// Its efforts to learn the decision on the transaction that holds the lock.
    pub doubt: Doubt,
}

impl Participant {
    /// Creates a participant with an unlocked account.
    #[must_use]
    pub fn new(balance: u64) -> Self {
        Self { account: Account { balance, ..Account::default() }, doubt: Doubt::default() }
    }

    pub(super) fn recover(mut account: Account, setup: &NodeConfig) -> Self {
        if setup.bugs.has(Bug::PreparedLost) {
            account.lock = None;
        }
        Self { account, doubt: Doubt::after_restart() }
    }

    pub(super) fn start(&self, setup: &NodeConfig, context: &mut Context<'_>) {
        // A participant that restarts in doubt keeps its lock, and asks for the decision (3.1).
        if self.account.lock.is_some() && !setup.bugs.has(Bug::NoRecovery) {
            // Rule: restart
            context.set_timer(Timer::Decision, setup.decision_timeout_us);
        }
    }

    pub(super) fn receive(
        &mut self,
        from: NodeId,
        message: Message,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        let Message { transaction, body } = message;
        let outcome = self.account.outcome(transaction.id);
        match (body, self.account.lock_of(transaction.id), outcome) {
            (Body::Begin, ..) if transaction.is_read() => self.read(transaction, setup, context),
            // The payer prepares unasked, and its vote starts the protocol (3.1). If it refuses,
            // no other node has heard of the transaction.
            (Body::Begin, None, None) => {
                let is_prepared = self.prepare(transaction, setup, context);
                if is_prepared {
                    transaction.send(setup.coordinator, Body::Prepared, context);
                }
            }
            // The other participants vote when the coordinator asks (3.1).
            (Body::Prepare, None, None) => {
                let is_prepared = self.prepare(transaction, setup, context);
                let vote = if is_prepared { Body::Prepared } else { Body::Refused };
                transaction.send(from, vote, context);
            }
            // A participant that has aborted never votes yes.
            (Body::Prepare, _, Some(Outcome::Aborted)) => {
                transaction.send(from, Body::Refused, context);
            }
            // All have voted yes: record that on disk, and acknowledge it. This is not yet a commit
            // (Bernstein et al., chapter 7).
            (Body::PreCommit, Some(_), _) => {
                transaction.trace(Event::PreCommitted, context);
                // Rule: precommit
                self.precommit(context);
                transaction.send(from, Body::PreCommitted, context);
            }
            (Body::Decision(decision), ..) => {
                self.obey(transaction, decision, setup, context);
                // Presumed abort: only a commit is acknowledged (R*).
                if decision == Outcome::Committed && from == setup.coordinator {
                    transaction.send(from, Body::Ack, context);
                }
            }
            // A peer in doubt asks, and this participant knows the decision: pass it on (Bernstein
            // et al., chapter 7).
            (Body::Inquire, _, Some(outcome)) => {
                transaction.trace(Event::Shared(outcome), context);
                // Rule: share_decision
                transaction.send(from, Body::Decision(outcome), context);
            }
            // A peer in doubt asks, and this participant has not voted: abort. Without its vote,
            // nobody can commit (Bernstein et al., chapter 7).
            (Body::Inquire, None, None) => {
                transaction.trace(Event::AbortedUnasked, context);
                // Rule: abort_unasked
                self.finish(transaction, Outcome::Aborted, context);
                transaction.send(from, Body::Decision(Outcome::Aborted), context);
            }
            // A peer asks, but this participant has voted yes and is in doubt too: it can only
            // report its own state (Gray and Lamport §3.3).
            (Body::Inquire, Some(Lock { is_precommitted, .. }), None) => {
                transaction.trace(Event::Unsure, context);
                let has_restarted = self.doubt.has_restarted;
                let standing = Standing::Prepared { is_precommitted, has_restarted };
                // Rule: stay_unsure
                transaction.send(from, Body::Unsure(standing), context);
            }
            (_, Some(_), _) => self.receive_in_doubt(from, message, setup, context),
            // A duplicate, or a late reply.
            _ => {}
        }
    }

    /// Answers a read. The balance of a locked account is unknown: its transaction may have
    /// committed elsewhere.
    fn read(&self, transaction: Transaction, setup: &NodeConfig, context: &mut Context<'_>) {
        let answer = match self.account.lock {
            Some(lock) if !setup.bugs.has(Bug::ReadPassesLock) => {
                transaction.trace(Event::RefusedAtLock(lock.transaction.id), context);
                Answer::Locked
            }
            _ => Answer::Balance(self.account.balance),
        };
        transaction.send(transaction.client, Body::Answer(answer), context);
    }

    /// Locks the account and returns `true`, or aborts and returns `false`. Either is on disk
    /// before the vote leaves (3.1).
    fn prepare(
        &mut self,
        transaction: Transaction,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) -> bool {
        let balance = self.account.balance.checked_add_signed(transaction.change(context.node()));
        let refusal = match (self.account.lock, balance) {
            // No waiting for a lock, so transactions cannot deadlock.
            (Some(lock), _) => Event::RefusedAtLock(lock.transaction.id),
            (None, None) => Event::RefusedForFunds,
            // The account is free, and its balance allows the transfer: lock it on disk, and vote
            // yes. From now on, the participant must obey the decision (Gray and Lamport §3.1).
            (None, Some(_)) => {
                // Rule: vote_yes
                self.account.lock = Some(Lock { transaction, is_precommitted: false });
                self.doubt = Doubt::default();
                self.persist(context);
                transaction.trace(Event::VotedYes, context);
                context.set_timer(Timer::Decision, setup.decision_timeout_us);
                return true;
            }
        };
        // The account is locked, or its balance is too low: vote no, and abort at once (Gray and
        // Lamport §3.1).
        transaction.trace(refusal, context);
        // Rule: vote_no
        self.finish(transaction, Outcome::Aborted, context);
        false
    }

    pub(super) fn precommit(&mut self, context: &mut Context<'_>) {
        if let Some(lock) = self.account.lock.as_mut().filter(|lock| !lock.is_precommitted) {
            lock.is_precommitted = true;
            self.persist(context);
        }
    }

    /// Carries out a decision that has arrived.
    fn obey(
        &mut self,
        transaction: Transaction,
        decision: Outcome,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        let is_in_doubt = self.account.lock_of(transaction.id).is_some();
        match (decision, self.account.outcome(transaction.id)) {
            (_, None) if is_in_doubt => self.finish(transaction, decision, context),
            // `Abort` has overtaken `Prepare`: remember it, so as not to lock the account later.
            (Outcome::Aborted, None) => self.finish(transaction, decision, context),
            (Outcome::Committed, Some(Outcome::Committed)) if setup.bugs.has(Bug::AppliedTwice) => {
                self.apply(transaction, context.node());
                self.persist(context);
            }
            // A repeated decision changes nothing.
            _ => {}
        }
    }

    /// Commits or aborts, and releases the lock if the transaction holds it.
    pub(super) fn finish(
        &mut self,
        transaction: Transaction,
        outcome: Outcome,
        context: &mut Context<'_>,
    ) {
        // The outcome is known: change the balance if it is a commit, and only then release the
        // lock (Gray and Lamport §3.1).
        if outcome == Outcome::Committed {
            self.apply(transaction, context.node());
        }
        // Rule: finish
        if self.account.lock.take_if(|lock| lock.transaction.id == transaction.id).is_some() {
            context.cancel_timer(Timer::Decision);
        }
        if self.account.lock.is_none() {
            self.account.last = Some((transaction, outcome));
        }
        self.account.outcomes.insert(transaction.id, outcome);
        self.persist(context);
        transaction.trace(Event::Finished(outcome), context);
        if context.node() == transaction.payer {
            transaction.send(transaction.client, Body::Answer(Answer::Transfer(outcome)), context);
        }
    }

    fn apply(&mut self, transaction: Transaction, node: NodeId) {
        self.account.balance = self.account.balance.saturating_add_signed(transaction.change(node));
    }

    pub(super) fn persist(&self, context: &mut Context<'_>) {
        // Put the lock and the outcomes on disk before any message tells of them (Gray and
        // Lamport §3.1).
        // Rule: persist
        context.persist(Disk::Participant(self.account.clone()));
    }
}
