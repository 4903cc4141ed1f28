//! Trace events.

use lockstep_kernel::node_set::NodeSet;

use super::{Answer, Ballot, Outcome, TransactionId, Vote};

/// A trace event about one transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TraceEvent(pub TransactionId, pub Event);

/// The contents of a trace event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// A participant locks its account and votes yes.
    VotedYes,
    /// A participant refuses, because this other transaction holds its lock.
    RefusedAtLock(TransactionId),
    /// The payer refuses, because its balance is too low.
    RefusedForFunds,
    /// The coordinator of three-phase commit has every vote.
    AllPrepared,
    /// The coordinator decides.
    Decided(Outcome),
    /// The coordinator's commit record has reached its disk. No crash can undo the decision now.
    CommitPoint,
    /// The coordinator has no record, and answers that the transaction has aborted.
    PresumedAbort,
    /// The coordinator has waited too long, and leaves the decision to the participants.
    GaveUp,
    /// The coordinator drops its commit record.
    Forgot,
    /// A participant in doubt has waited too long for the decision.
    Overdue,
    /// A participant of three-phase commit decides from the states that it has collected.
    Terminated(Outcome),
    /// A participant in doubt starts a ballot.
    TookOver(Ballot),
    /// A node proposes a decision to the acceptors.
    Proposed(Vote),
    /// A proposer learns that a majority of the acceptors has voted for its proposal.
    Chosen(Vote),
    /// A participant commits or aborts.
    Finished(Outcome),
    /// A client gets its answer.
    Told(Answer),
    /// The coordinator has the first vote, and asks for the others.
    AskedForVotes,
    /// The coordinator has the replies of these nodes, and waits for more.
    Counted(NodeSet),
    /// A participant of three-phase commit records that all have voted yes.
    PreCommitted,
    /// A participant passes the decision on to a peer in doubt.
    Shared(Outcome),
    /// A participant that has not voted is asked for the decision, and aborts.
    AbortedUnasked,
    /// A participant is asked for the decision, and is in doubt itself.
    Unsure,
    /// An acceptor promises a ballot.
    Promised(Ballot),
    /// An acceptor votes.
    Accepted(Vote),
    /// An acceptor refuses a ballot, because it has promised this one.
    Rejected(Ballot),
}
