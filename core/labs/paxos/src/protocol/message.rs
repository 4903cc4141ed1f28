//! The servers' messages and trace events.

use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::exchange::Exchange;

use super::synod::{Ballot, Vote};
use super::{Command, Slot};

/// The votes that a promise reports, in the order of their slots.
pub type Report = Rc<[(Slot, Vote<Command>)]>;

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Phase 1a: a proposer asks for a promise.
    Prepare {
        /// The proposer's ballot.
        ballot: Ballot,
        /// The first slot whose vote the promise must report.
        first: Slot,
    },
    /// Phase 1b: an acceptor will never vote in a lower ballot.
    Promise {
        /// The ballot that it promises.
        ballot: Ballot,
        /// Its last vote in each slot that the proposer asked about.
        votes: Report,
    },
    /// Phase 2a: a proposer asks for a vote.
    Accept {
        /// The proposer's ballot.
        ballot: Ballot,
        /// The slot.
        slot: Slot,
        /// The proposed value.
        value: Command,
        /// The slot up to which the leader knows every chosen value; 0 in single decree.
        prefix: Slot,
    },
    /// Phase 2b: an acceptor has voted.
    Accepted {
        /// The ballot of the vote.
        ballot: Ballot,
        /// The slot.
        slot: Slot,
    },
    /// An acceptor refuses a ballot, because it has promised a higher one.
    Nack {
        /// The higher ballot.
        promised: Ballot,
    },
    /// A learner passes on chosen values.
    Chosen {
        /// The slot of the first value.
        first: Slot,
        /// The values of consecutive slots.
        values: Rc<[Command]>,
    },
    /// A leader is alive.
    Heartbeat {
        /// The leader's ballot.
        ballot: Ballot,
        /// The slot up to which the leader knows every chosen value.
        prefix: Slot,
    },
    /// A learner asks for chosen values that it has missed.
    Fetch {
        /// The first slot that it lacks.
        first: Slot,
    },
    /// A client's request, or the answer to it.
    Client(Exchange),
}

impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        let (kind, ballot, number) = match *self {
            Self::Prepare { ballot, first } => (0, Some(ballot), first),
            Self::Promise { ballot, ref votes } => (1, Some(ballot), votes.len() as u64),
            Self::Accept { ballot, slot, .. } => (2, Some(ballot), slot),
            Self::Accepted { ballot, slot } => (3, Some(ballot), slot),
            Self::Nack { promised } => (4, Some(promised), 0),
            Self::Chosen { first, .. } => (5, None, first),
            Self::Heartbeat { ballot, prefix } => (6, Some(ballot), prefix),
            Self::Fetch { first } => (7, None, first),
            Self::Client(_) => (8, None, 0),
        };
        digest.word(kind);
        digest.word(number);
        if let Some(ballot) = ballot {
            ballot.encode(digest);
        }
        match self {
            Self::Promise { votes, .. } => {
                for (slot, vote) in &**votes {
                    digest.word(*slot);
                    vote.encode(digest);
                }
            }
            Self::Accept { value, prefix, .. } => {
                value.encode(digest);
                digest.word(*prefix);
            }
            Self::Chosen { values, .. } => values.iter().for_each(|value| value.encode(digest)),
            Self::Client(exchange) => exchange.encode(digest),
            _ => {}
        }
    }
}

/// A trace event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// A proposer begins phase 1.
    Began(Ballot),
    /// An acceptor promises a ballot.
    Promised(Ballot),
    /// An acceptor refuses the first ballot, because it has promised the second.
    Refused(Ballot, Ballot),
    /// A proposer has the promises of this quorum. Each promise is a cause.
    Prepared(Ballot, NodeSet),
    /// A proposer proposes a value of its own choice.
    Proposed(Slot, Vote<Command>),
    /// A proposer proposes the value that this acceptor has reported.
    Adopted(Slot, Vote<Command>, NodeId),
    /// An acceptor votes.
    Voted(Slot, Vote<Command>),
    /// A proposer has the votes of this quorum. Each vote is a cause.
    Counted(Slot, Vote<Command>, NodeSet),
    /// A learner learns a chosen value.
    Learned(Slot, Command),
    /// A proposer gives up the first ballot, because it has heard of the second.
    Preempted(Ballot, Ballot),
    /// An acceptor refuses to vote, because it has promised this higher ballot.
    RefusedVote(Slot, Vote<Command>, Ballot),
    /// A proposer has the promises of these acceptors, and needs so many.
    LacksPromises(Ballot, NodeSet, u32),
    /// A proposer has the votes of these acceptors for its proposal, and needs so many.
    LacksVotes(Vote<Command>, NodeSet, u32),
    /// A server that does not lead turns this client away.
    Redirected(NodeId),
}
