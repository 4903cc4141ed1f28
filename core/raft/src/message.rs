//! The messages between servers and clients (Raft, figure 2).
//!
//! Each RPC of the paper is a pair of datagrams. Messages omit the paper's `leaderId` and
//! `candidateId`, because the receiver knows the sender. A reply identifies its request, so it can
//! be handled even if it arrives late, twice or out of order.

use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;

use super::log::{Command, Entry, Index, Term};
use super::snapshot::Snapshot;
use super::state_machine::StateMachine;

/// A datagram.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<S: StateMachine> {
    /// A candidate asks for a vote.
    RequestVote {
        /// The candidate's term.
        term: Term,
        /// The index of its last log entry.
        last_log_index: Index,
        /// The term of its last log entry.
        last_log_term: Term,
        /// Whether the election is part of a leadership transfer (dissertation §3.10). If so,
        /// voters may grant their votes even while they hear from the leader.
        transfer: bool,
    },
    /// The answer to a request for a vote.
    Vote {
        /// The voter's term, for the candidate to update itself.
        term: Term,
        /// The term of the request. It keeps the reply to a delayed request from counting in the
        /// candidate's next election.
        request_term: Term,
        /// Whether the vote is granted.
        granted: bool,
    },
    /// A leader replicates entries; without entries, a heartbeat.
    AppendEntries {
        /// The leader's term.
        term: Term,
        /// The index of the entry that comes before the new ones.
        previous_index: Index,
        /// The term of that entry.
        previous_term: Term,
        /// The entries to store.
        entries: Vec<Entry<S::Command>>,
        /// The leader's commit index.
        leader_commit: Index,
        /// The number of the leader's latest round of heartbeats; 0 before the first. Replies echo
        /// the number. Echoes from a majority confirm that the sender still leads
        /// (dissertation §6.4).
        round: u64,
    },
    /// The answer to `AppendEntries`.
    Appended {
        /// The follower's term, for the leader to update itself.
        term: Term,
        /// The result.
        result: AppendResult,
        /// The round that is answered.
        round: u64,
    },
    /// A client's request to execute a command.
    Request {
        /// The client's number for the request.
        request: u64,
        /// The number of the attempt, from 1.
        attempt: u32,
        /// The command.
        command: Rc<S::Command>,
    },
    /// The answer to a client.
    Answer {
        /// The request that is answered.
        request: u64,
        /// The attempt that is answered. It is 0 if the result comes from applying a log entry,
        /// because entries do not record the attempt.
        attempt: u32,
        /// The result or the refusal.
        reply: Reply<S::Answer>,
    },
    /// A server asks whether it would get a vote. No term changes (dissertation §9.6).
    PreVote {
        /// The term of the proposed election: the sender's term plus one.
        term: Term,
        /// The index of its last log entry.
        last_log_index: Index,
        /// The term of its last log entry.
        last_log_term: Term,
    },
    /// The answer to `PreVote`.
    PreVoteAnswer {
        /// The answering server's term.
        term: Term,
        /// The term of the proposed election.
        request_term: Term,
        /// Whether the server would grant its vote.
        granted: bool,
    },
    /// A leader sends its snapshot in place of compacted entries (Raft §7). The reply is
    /// `Appended`.
    InstallSnapshot {
        /// The leader's term.
        term: Term,
        /// The snapshot.
        snapshot: Rc<Snapshot<S>>,
        /// As in `AppendEntries`.
        round: u64,
    },
    /// A leader tells a follower to start an election at once (dissertation §3.10).
    TimeoutNow {
        /// The leader's term.
        term: Term,
    },
    /// An application payload to or from a non-server node. Raft does not interpret it.
    Payload(S::Payload),
    /// A heartbeat that measures a round trip: see [`tuning`](super::tuning).
    TimedHeartbeat {
        /// The leader's term.
        term: Term,
        /// Its number, from 1. Gaps among the answered numbers show loss.
        number: u64,
        /// Its send time, on the leader's steady (monotonic) clock.
        sent_us: u64,
        /// The receiver's tuned election timeout; 0 tells it to use the configured range.
        timeout_us: u64,
    },
    /// The answer to `TimedHeartbeat`.
    Echo {
        /// The heartbeat's term.
        term: Term,
        /// The heartbeat's number.
        number: u64,
        /// The heartbeat's send time.
        sent_us: u64,
    },
}

/// The result of `AppendEntries`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AppendResult {
    /// The follower's log now matches the leader's up to this index.
    Matched(Index),
    /// The leader's term is out of date.
    Stale,
    /// The follower has no entry at `previous_index` with `previous_term`. The details let the
    /// leader back up by a whole term instead of one index at a time (Raft §5.3).
    Conflict {
        /// The index that the leader asked about.
        previous_index: Index,
        /// The term of the follower's entry there; `None` if its log is too short.
        term: Option<Term>,
        /// The follower's first index of that term, or the index after its last entry if its log is
        /// too short.
        index: Index,
    },
}

/// A server's reply to a client's request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reply<A> {
    /// The command was executed, with this result.
    Applied(A),
    /// The server did not store the command, because it is not the leader or is transferring its
    /// leadership. It names the leader if it knows that another server leads.
    NotLeader(Option<NodeId>),
}

impl<S: StateMachine> Encode for Message<S>
where
    S::Command: Command,
{
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::RequestVote { term, last_log_index, last_log_term, transfer } => {
                digest.word(1 | u64::from(*transfer) << 8);
                digest.word(*term);
                digest.word(*last_log_index);
                digest.word(*last_log_term);
            }
            Self::Vote { term, request_term, granted } => {
                digest.word(2 | u64::from(*granted) << 8);
                digest.word(*term);
                digest.word(*request_term);
            }
            Self::AppendEntries {
                term,
                previous_index,
                previous_term,
                entries,
                leader_commit,
                round,
            } => {
                digest.word(3 | (entries.len() as u64) << 8);
                digest.word(*term);
                digest.word(*previous_index);
                digest.word(*previous_term);
                digest.word(*leader_commit);
                entries.iter().for_each(|entry| entry.encode(digest));
                encode_round(*round, digest);
            }
            Self::Appended { term, result, round } => {
                digest.word(4);
                digest.word(*term);
                result.encode(digest);
                encode_round(*round, digest);
            }
            Self::Request { request, attempt, command } => {
                digest.word(5 | u64::from(*attempt) << 8);
                digest.word(*request);
                command.encode(digest);
            }
            Self::Answer { request, attempt, reply } => {
                digest.word(6 | u64::from(*attempt) << 8);
                digest.word(*request);
                reply.encode(digest);
            }
            Self::PreVote { term, last_log_index, last_log_term } => {
                let words = [7, *term, *last_log_index, *last_log_term];
                words.into_iter().for_each(|word| digest.word(word));
            }
            Self::PreVoteAnswer { term, request_term, granted } => {
                digest.word(8 | u64::from(*granted) << 8);
                digest.word(*term);
                digest.word(*request_term);
            }
            Self::InstallSnapshot { term, snapshot, round } => {
                digest.word(9);
                digest.word(*term);
                snapshot.encode(digest);
                encode_round(*round, digest);
            }
            Self::TimeoutNow { term } => {
                digest.word(10);
                digest.word(*term);
            }
            Self::Payload(payload) => {
                digest.word(11);
                payload.encode(digest);
            }
            Self::TimedHeartbeat { term, number, sent_us, timeout_us } => {
                encode_words(&[12, *term, *number, *sent_us, *timeout_us], digest);
            }
            Self::Echo { term, number, sent_us } => {
                encode_words(&[13, *term, *number, *sent_us], digest);
            }
        }
    }
}

/// Adds `words` to the digest. Marked cold, because most runs never send these messages.
#[cold]
fn encode_words(words: &[u64], digest: &mut Digest) {
    words.iter().for_each(|word| digest.word(*word));
}

/// Adds `round` to the digest, the hash that identifies a run. Skips round 0, so that saved runs
/// that use no rounds keep their digests.
const fn encode_round(round: u64, digest: &mut Digest) {
    if round > 0 {
        digest.word(round);
    }
}

impl<A: Encode> Encode for Reply<A> {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Applied(answer) => {
                digest.word(1);
                answer.encode(digest);
            }
            Self::NotLeader(leader) => {
                digest.word(2);
                digest.word(leader.map_or(0, |leader| u64::from(leader.0) + 1));
            }
        }
    }
}

impl Encode for AppendResult {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Matched(index) => {
                digest.word(1);
                digest.word(*index);
            }
            Self::Stale => digest.word(2),
            Self::Conflict { previous_index, term, index } => {
                digest.word(3);
                digest.word(*previous_index);
                digest.word(term.map_or(0, |term| term + 1));
                digest.word(*index);
            }
        }
    }
}

impl<S: StateMachine> Message<S> {
    /// Returns the message's term. Messages to and from non-server nodes have none. The term of
    /// `PreVote` is only proposed.
    #[must_use]
    pub const fn term(&self) -> Option<Term> {
        match self {
            Self::RequestVote { term, .. }
            | Self::Vote { term, .. }
            | Self::AppendEntries { term, .. }
            | Self::Appended { term, .. }
            | Self::PreVote { term, .. }
            | Self::PreVoteAnswer { term, .. }
            | Self::InstallSnapshot { term, .. }
            | Self::TimedHeartbeat { term, .. }
            | Self::Echo { term, .. }
            | Self::TimeoutNow { term } => Some(*term),
            Self::Request { .. } | Self::Answer { .. } | Self::Payload(_) => None,
        }
    }
}
