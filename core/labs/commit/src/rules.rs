//! The rules of the commit protocols, and the trace events in which they fire. Sections are those
//! of Gray and Lamport's *Consensus on Transaction Commit*.

use lockstep_framework::lab::declared::{Rule as Row, declare};

use super::Parameter;
use super::protocol::{Ballot, Event, Outcome, Vote};

/// The conditions for the rules that only some of the protocols have.
const TWO_PHASE: (usize, &[u64]) = (Parameter::Protocol as usize, &[0]);
const THREE_PHASE: (usize, &[u64]) = (Parameter::Protocol as usize, &[1]);
const REPLICATED: (usize, &[u64]) = (Parameter::Protocol as usize, &[2]);
const NON_BLOCKING: (usize, &[u64]) = (Parameter::Protocol as usize, &[1, 2]);
const UNREPLICATED: (usize, &[u64]) = (Parameter::Protocol as usize, &[0, 1]);

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// A participant locks its account before it votes yes.
        VoteYes = Row::new("vote_yes", "participant", "prepare", "3.1"),
        /// A participant that cannot commit refuses.
        VoteNo = Row::new("vote_no", "participant", "prepare", "3.1"),
        /// A participant records that all have voted yes.
        PreCommit = Row::new("precommit", "participant", "receive", "").only(THREE_PHASE),
        /// A participant carries out the decision.
        Finish = Row::new("finish", "participant", "finish", "3.1").minor(),
        /// A participant passes the decision on.
        ShareDecision = Row::new("share_decision", "participant", "receive", ""),
        /// A participant that has not voted may abort.
        AbortUnasked = Row::new("abort_unasked", "participant", "receive", ""),
        /// A participant in doubt cannot help.
        StayUnsure = Row::new("stay_unsure", "participant", "receive", "3.3"),
        /// A participant in doubt asks.
        Ask = Row::new("ask", "termination/mod", "timeout", "3.3").minor(),
        /// The first vote starts the protocol.
        AskForVotes = Row::new("ask_for_votes", "coordinator", "receive", "3.1"),
        /// A phase ends with its last needed reply.
        AwaitAll = Row::new("await_all", "coordinator", "count", "3.1").minor(),
        /// All must know that all have voted yes.
        AnnounceVotes = Row::new("announce_votes", "coordinator", "count", "").only(THREE_PHASE),
        /// The coordinator commits.
        Commit = Row::new("commit", "coordinator", "count", "3.1").only(UNREPLICATED),
        /// The decision is on disk before it is sent.
        CommitPoint =
            Row::new("commit_point", "coordinator", "log_commit", "3.1").only(UNREPLICATED),
        /// The coordinator aborts.
        Abort = Row::new("abort", "coordinator", "abort", "3.1"),
        /// No record means abort.
        PresumeAbort = Row::new("presume_abort", "coordinator", "receive", "").only(TWO_PHASE),
        /// The coordinator proposes commit in round 0.
        ProposeCommit = Row::new("propose_commit", "coordinator", "count", "4.1").only(REPLICATED),
        /// The coordinator leaves the decision to the participants.
        GiveUp = Row::new("give_up", "coordinator", "timeout", "").only(NON_BLOCKING),
        /// The coordinator drops its record.
        Forget = Row::new("forget", "coordinator", "forget", ""),
        /// The participants decide among themselves.
        Terminate =
            Row::new("terminate", "termination/three_phase", "try_lead", "").only(THREE_PHASE),
        /// Phase 1a.
        TakeOver =
            Row::new("take_over", "termination/replicated", "take_over", "4.1").only(REPLICATED),
        /// Phase 2a.
        Adopt = Row::new("adopt", "termination/replicated", "receive_from_acceptor", "4.1")
            .only(REPLICATED),
        /// A majority of votes decides.
        Choose = Row::new("choose", "termination/replicated", "receive_from_acceptor", "4.1")
            .only(REPLICATED),
        /// Phase 1b.
        Promise = Row::new("promise", "acceptor", "receive", "4.1").only(REPLICATED),
        /// Phase 2b.
        Accept = Row::new("accept", "acceptor", "receive", "4.1").only(REPLICATED),
        /// A lower ballot is refused.
        Reject = Row::new("reject", "acceptor", "receive", "4.1").only(REPLICATED),
    }
}

/// Returns the rule that a trace event reports, if any.
pub(super) const fn of(event: Event) -> Option<Rule> {
    Some(match event {
        Event::VotedYes => Rule::VoteYes,
        Event::RefusedAtLock(_) | Event::RefusedForFunds => Rule::VoteNo,
        Event::PreCommitted => Rule::PreCommit,
        Event::Finished(_) => Rule::Finish,
        Event::Overdue => Rule::Ask,
        Event::Shared(_) => Rule::ShareDecision,
        Event::AbortedUnasked => Rule::AbortUnasked,
        Event::Unsure => Rule::StayUnsure,
        Event::AskedForVotes => Rule::AskForVotes,
        Event::Counted(_) => Rule::AwaitAll,
        Event::AllPrepared => Rule::AnnounceVotes,
        Event::Decided(Outcome::Committed) => Rule::Commit,
        Event::CommitPoint => Rule::CommitPoint,
        Event::Decided(Outcome::Aborted) => Rule::Abort,
        Event::PresumedAbort => Rule::PresumeAbort,
        Event::Proposed(Vote { ballot: Ballot { round: 0, .. }, .. }) => Rule::ProposeCommit,
        Event::GaveUp => Rule::GiveUp,
        Event::Forgot => Rule::Forget,
        Event::Terminated(_) => Rule::Terminate,
        Event::TookOver(_) => Rule::TakeOver,
        Event::Proposed(_) => Rule::Adopt,
        Event::Chosen(_) => Rule::Choose,
        Event::Promised(_) => Rule::Promise,
        Event::Accepted(_) => Rule::Accept,
        Event::Rejected(_) => Rule::Reject,
        Event::Told(_) => return None,
    })
}
