//! The rules of Paxos, and the trace events in which they fire. Sections are those of *Paxos Made
//! Simple*.

use lockstep_framework::lab::declared::{Rule as Row, declare};

use super::Parameter;
use super::protocol::synod::Vote;
use super::protocol::{Command, Event};

/// The conditions for the rules of single decree, and for those of Multi-Paxos.
const DECREE: (usize, &[u64]) = (Parameter::Log as usize, &[0]);
const LOG: (usize, &[u64]) = (Parameter::Log as usize, &[1]);

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// Phase 1a.
        Begin = Row::new("begin_ballot", "proposer", "begin_ballot", "2.2"),
        /// Phase 2 needs a quorum of promises.
        CountPromises = Row::new("count_promises", "proposer", "on_promise", "2.2").minor(),
        /// Phase 2a, with a reported vote.
        Adopt = Row::new("adopt", "synod", "add", "2.2").only(DECREE),
        /// Phase 2a, without a reported vote.
        ProposeOwn = Row::new("propose_own", "proposer", "select_and_propose", "2.2").only(DECREE),
        /// A new leader proposes reported votes again.
        AdoptInSlot = Row::new("adopt_in_slot", "synod", "add", "3").only(LOG),
        /// A new leader fills a gap with a no-op.
        FillGap = Row::new("fill_gap", "proposer", "select_and_propose", "3").only(LOG),
        /// Fewer votes than a quorum show nothing.
        AwaitVotes = Row::new("await_votes", "proposer", "on_accepted", "2.3").minor(),
        /// A quorum of votes chooses a value.
        CountVotes = Row::new("count_votes", "proposer", "on_accepted", "2.3"),
        /// A proposer gives way to a higher ballot.
        Yield = Row::new("yield", "proposer", "hear_of", "2.4"),
        /// Phase 1b.
        Promise = Row::new("promise", "acceptor", "on_prepare", "2.2"),
        /// A lower ballot is refused.
        RefuseBallot = Row::new("refuse_ballot", "acceptor", "refuse", "2.2"),
        /// Phase 2b.
        Vote = Row::new("vote", "acceptor", "on_accept", "2.2").only(DECREE),
        /// A proposal in a lower ballot is refused.
        RefuseVote = Row::new("refuse_vote", "acceptor", "on_accept", "2.2").only(DECREE),
        /// Phase 2b in a slot.
        VoteInSlot = Row::new("vote_in_slot", "acceptor", "on_accept", "3").only(LOG),
        /// The promise covers all slots.
        RefuseInSlot = Row::new("refuse_in_slot", "acceptor", "on_accept", "3").only(LOG),
        /// A leader skips phase 1.
        TakeRequest = Row::new("take_request", "leader", "propose_queued", "3").only(LOG),
        /// Only the leader takes requests.
        Redirect = Row::new("redirect", "leader", "redirect", "3").only(LOG),
        /// A learner learns the chosen value.
        Learn = Row::new("learn", "learner", "learn", "2.3").minor().only(DECREE),
        /// Commands are applied in slot order.
        Apply = Row::new("apply", "learner", "learn", "3").minor().only(LOG),
    }
}

/// Returns the rule that a trace event reports. Only single decree has letters for values.
pub(super) const fn of(event: &Event) -> Rule {
    match event {
        Event::Began(_) => Rule::Begin,
        Event::LacksPromises(..) | Event::Prepared(..) => Rule::CountPromises,
        Event::Adopted(_, Vote { value: Command::Letter(_), .. }, _) => Rule::Adopt,
        Event::Adopted(..) => Rule::AdoptInSlot,
        Event::Proposed(_, Vote { value: Command::Letter(_), .. }) => Rule::ProposeOwn,
        Event::Proposed(_, Vote { value: Command::NoOp, .. }) => Rule::FillGap,
        Event::Proposed(_, Vote { value: Command::Request(_), .. }) => Rule::TakeRequest,
        Event::LacksVotes(..) => Rule::AwaitVotes,
        Event::Counted(..) => Rule::CountVotes,
        Event::Preempted(..) => Rule::Yield,
        Event::Promised(_) => Rule::Promise,
        Event::Refused(..) => Rule::RefuseBallot,
        Event::Voted(_, Vote { value: Command::Letter(_), .. }) => Rule::Vote,
        Event::Voted(..) => Rule::VoteInSlot,
        Event::RefusedVote(_, Vote { value: Command::Letter(_), .. }, _) => Rule::RefuseVote,
        Event::RefusedVote(..) => Rule::RefuseInSlot,
        Event::Redirected(_) => Rule::Redirect,
        Event::Learned(_, Command::Letter(_)) => Rule::Learn,
        Event::Learned(..) => Rule::Apply,
    }
}
