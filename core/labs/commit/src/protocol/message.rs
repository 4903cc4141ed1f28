//! The messages of all three protocols.

use lockstep_kernel::digest::{Digest, Encode};

use super::{Ballot, Outcome, Transaction, Vote};

/// A message. Each is about one transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The transaction.
    pub transaction: Transaction,
    /// The contents.
    pub body: Body,
}

/// The contents of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Body {
    /// A client asks the payer to run the transaction.
    Begin,
    /// The payer tells the client the result.
    Answer(Answer),
    /// The coordinator asks for a vote.
    Prepare,
    /// A participant votes yes: it can commit, and will do as it is told.
    Prepared,
    /// A participant votes no, and has aborted.
    Refused,
    /// Three-phase commit: all have voted yes.
    PreCommit,
    /// Three-phase commit: the participant knows that all have voted yes.
    PreCommitted,
    /// The decision: `Commit` or `Abort`.
    Decision(Outcome),
    /// A participant has committed, so the coordinator need not remember the decision for it.
    Ack,
    /// A participant in doubt asks for the decision.
    Inquire,
    /// The answer to [`Self::Inquire`] from a node that does not know the decision.
    Unsure(Standing),
    /// Paxos, phase 1a: a participant in doubt starts a ballot.
    NewBallot(Ballot),
    /// Paxos, phase 1b: an acceptor's promise, with its last vote.
    Promise(Ballot, Option<Vote>),
    /// Paxos, phase 2a: a proposal.
    Accept(Vote),
    /// Paxos, phase 2b: an acceptor's vote.
    Accepted(Vote),
    /// An acceptor has promised this ballot, and so rejects a lower one.
    Nack(Ballot),
}

/// The result that a client is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    /// The outcome of a transfer.
    Transfer(Outcome),
    /// The result of a read.
    Balance(u64),
    /// A read was refused, because the account is locked.
    Locked,
}

/// The state of a node that does not know the decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Standing {
    /// A participant that has voted yes.
    Prepared {
        /// Whether it is pre-committed.
        is_precommitted: bool,
        /// Whether it has restarted since its vote, and so may have missed messages.
        has_restarted: bool,
    },
    /// A coordinator that is still working on the transaction.
    Deciding,
    /// A coordinator that leaves the decision to the participants.
    GivenUp,
}

impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        let words = match self.body {
            Body::Begin => [0, 0],
            Body::Answer(Answer::Transfer(outcome)) => [1, outcome as u64],
            Body::Answer(Answer::Balance(balance)) => [2, balance],
            Body::Answer(Answer::Locked) => [3, 0],
            Body::Prepare => [4, 0],
            Body::Prepared => [5, 0],
            Body::Refused => [6, 0],
            Body::PreCommit => [7, 0],
            Body::PreCommitted => [8, 0],
            Body::Decision(outcome) => [9, outcome as u64],
            Body::Ack => [10, 0],
            Body::Inquire => [11, 0],
            Body::Unsure(Standing::Prepared { is_precommitted, has_restarted }) => {
                [12, u64::from(is_precommitted) + 2 * u64::from(has_restarted)]
            }
            Body::Unsure(Standing::Deciding) => [13, 0],
            Body::Unsure(Standing::GivenUp) => [14, 0],
            Body::NewBallot(_) => [15, 0],
            Body::Promise(_, vote) => [16, vote.is_some().into()],
            Body::Accept(_) => [17, 0],
            Body::Accepted(_) => [18, 0],
            Body::Nack(_) => [19, 0],
        };
        words.into_iter().for_each(|word| digest.word(word));
        if let Body::NewBallot(ballot) | Body::Promise(ballot, _) | Body::Nack(ballot) = self.body {
            ballot.encode(digest);
        }
        if let Body::Promise(_, Some(vote)) | Body::Accept(vote) | Body::Accepted(vote) = self.body
        {
            vote.encode(digest);
        }
        self.transaction.encode(digest);
    }
}
