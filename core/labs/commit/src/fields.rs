//! The visible contents of nodes, messages and trace events.

use lockstep_framework::lab::declared::{Fields, Value};

use super::protocol::coordinator::{Coordinator, Phase, Round};
use super::protocol::participant::Account;
use super::protocol::{
    Answer, Ballot, Body, Event, Message, Outcome, Role, Standing, TraceEvent, TransactionId, Vote,
};
use super::{MessageKind, State};

impl From<Outcome> for State {
    fn from(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Committed => Self::Committed,
            Outcome::Aborted => Self::Aborted,
        }
    }
}

impl From<Outcome> for Value {
    fn from(outcome: Outcome) -> Self {
        State::from(outcome).name().into()
    }
}

impl From<TransactionId> for Value {
    fn from(id: TransactionId) -> Self {
        id.to_string().into()
    }
}

impl From<Answer> for Value {
    fn from(answer: Answer) -> Self {
        match answer {
            Answer::Transfer(outcome) => outcome.into(),
            Answer::Balance(balance) => balance.into(),
            Answer::Locked => "locked".into(),
        }
    }
}

/// Formats a ballot: `0` for the coordinator's, and `2.3` for round 2 of `n3`.
#[must_use]
pub fn ballot_text(ballot: Ballot) -> String {
    if ballot.round == 0 { "0".to_owned() } else { ballot.to_string() }
}

/// Returns the state of a participant with this account.
pub(super) fn account_state(account: &Account) -> State {
    match account.lock {
        Some(lock) if lock.is_precommitted => State::PreCommitted,
        Some(_) => State::Prepared,
        None => account.last.map_or(State::Idle, |(_, outcome)| outcome.into()),
    }
}

/// Returns the oldest transaction that the coordinator is working on.
fn oldest_round(coordinator: &Coordinator) -> Option<&Round> {
    coordinator.rounds.values().next()
}

pub(super) fn state(role: &Role) -> State {
    match role {
        Role::Participant(participant) => account_state(&participant.account),
        Role::Client(client) if !client.waiting.is_empty() => State::Waiting,
        Role::Coordinator(coordinator) => match oldest_round(coordinator).map(|it| it.phase) {
            Some(Phase::Committing) => State::Committed,
            Some(_) => State::Waiting,
            None => coordinator.last.map_or(State::Idle, |(_, outcome)| outcome.into()),
        },
        Role::Client(_) | Role::Acceptor(_) => State::Idle,
    }
}

pub(super) fn of_node(role: &Role) -> Fields {
    match role {
        Role::Participant(participant) => {
            let Account { balance, lock, .. } = participant.account;
            Fields::new()
                .with("balance", balance)
                .with("locked", lock.is_some())
                .with("transaction", lock.map(|lock| lock.transaction.id))
        }
        Role::Client(client) => Fields::new()
            .with("transaction", client.latest.map(|transaction| transaction.id))
            .with("unanswered", client.waiting.len() as u64),
        Role::Coordinator(coordinator) => {
            let round = oldest_round(coordinator);
            Fields::new()
                .with("transaction", round.map(|round| round.transaction.id))
                .with("replies", round.map(|round| round.replies.nodes))
                .with("records", coordinator.log.commits.len() as u64)
        }
        Role::Acceptor(acceptor) => {
            let instance = acceptor.latest.map(|id| acceptor.instance(id)).unwrap_or_default();
            Fields::new()
                .with("transaction", acceptor.latest)
                .with("promised", instance.promised.map(ballot_text))
                .with("vote", instance.vote.map(|vote| vote.value))
                .with("voted_in", instance.vote.map(|vote| ballot_text(vote.ballot)))
        }
    }
}

pub(super) const fn kind(message: &Message) -> MessageKind {
    match message.body {
        Body::Begin if message.transaction.is_read() => MessageKind::Read,
        Body::Begin => MessageKind::Transfer,
        Body::Answer(_) => MessageKind::Answer,
        Body::Prepare => MessageKind::Prepare,
        Body::Prepared => MessageKind::Prepared,
        Body::Refused => MessageKind::Refused,
        Body::PreCommit => MessageKind::PreCommit,
        Body::PreCommitted => MessageKind::PreCommitted,
        Body::Decision(Outcome::Committed) => MessageKind::Commit,
        Body::Decision(Outcome::Aborted) => MessageKind::Abort,
        Body::Ack => MessageKind::Ack,
        Body::Inquire => MessageKind::Inquire,
        Body::Unsure(_) => MessageKind::Unsure,
        Body::NewBallot(_) => MessageKind::NewBallot,
        Body::Promise(..) => MessageKind::Promise,
        Body::Accept(_) => MessageKind::Accept,
        Body::Accepted(_) => MessageKind::Accepted,
        Body::Nack(_) => MessageKind::Nack,
    }
}

fn with_vote(fields: Fields, vote: Vote) -> Fields {
    fields.with("ballot", ballot_text(vote.ballot)).with("outcome", vote.value)
}

pub(super) fn of_message(&Message { transaction, body }: &Message) -> Fields {
    let fields = Fields::new().with("transaction", transaction.id);
    match body {
        Body::Begin if !transaction.is_read() => {
            fields.with("amount", transaction.amount).with("to", transaction.payees)
        }
        Body::Answer(answer) => fields.with("answer", answer),
        Body::Unsure(Standing::Prepared { is_precommitted, has_restarted }) => {
            fields.with("precommitted", is_precommitted).with("restarted", has_restarted)
        }
        Body::Unsure(standing) => fields.with("deciding", standing == Standing::Deciding),
        Body::NewBallot(ballot) => fields.with("ballot", ballot_text(ballot)),
        Body::Promise(ballot, vote) => fields
            .with("ballot", ballot_text(ballot))
            .with("vote", vote.map(|vote| vote.value))
            .with("voted_in", vote.map(|vote| ballot_text(vote.ballot))),
        Body::Accept(vote) | Body::Accepted(vote) => with_vote(fields, vote),
        Body::Nack(promised) => fields.with("promised", ballot_text(promised)),
        _ => fields,
    }
}

pub(super) fn of_note(TraceEvent(id, event): TraceEvent) -> (&'static str, Fields) {
    let fields = Fields::new().with("transaction", id);
    match event {
        Event::VotedYes => ("voted_yes", fields),
        Event::RefusedAtLock(holder) => ("refused_at_lock", fields.with("holder", holder)),
        Event::RefusedForFunds => ("refused_for_funds", fields),
        Event::AllPrepared => ("all_voted_yes", fields),
        Event::Decided(outcome) => ("decided", fields.with("outcome", outcome)),
        Event::CommitPoint => ("commit_point", fields),
        Event::PresumedAbort => ("presumed_abort", fields),
        Event::GaveUp => ("gave_up", fields),
        Event::Forgot => ("record_dropped", fields),
        Event::Overdue => ("decision_overdue", fields),
        Event::Terminated(outcome) => ("terminated", fields.with("outcome", outcome)),
        Event::TookOver(ballot) => ("took_over", fields.with("ballot", ballot_text(ballot))),
        Event::Proposed(vote) => ("decision_proposed", with_vote(fields, vote)),
        Event::Chosen(vote) => ("decision_chosen", with_vote(fields, vote)),
        Event::Finished(outcome) => ("finished", fields.with("outcome", outcome)),
        Event::Told(answer) => ("client_told", fields.with("answer", answer)),
        Event::AskedForVotes => ("votes_requested", fields),
        Event::Counted(nodes) => ("reply_counted", fields.with("replies", nodes)),
        Event::PreCommitted => ("precommit_recorded", fields),
        Event::Shared(outcome) => ("decision_shared", fields.with("outcome", outcome)),
        Event::AbortedUnasked => ("aborted_unasked", fields),
        Event::Unsure => ("doubt_reported", fields),
        Event::Promised(ballot) => ("ballot_promised", fields.with("ballot", ballot_text(ballot))),
        Event::Accepted(vote) => ("vote_cast", with_vote(fields, vote)),
        Event::Rejected(ballot) => ("ballot_refused", fields.with("promised", ballot_text(ballot))),
    }
}
