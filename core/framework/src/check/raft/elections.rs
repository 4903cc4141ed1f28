//! Leader stickiness: while a leader is in contact with a majority, no other server is elected
//! (dissertation §4.2.3, §6.2).
//!
//! After a server hears from a leader, it refuses to vote until the shortest election timeout has
//! passed. So a new leader needs a quorum of voters that had not heard from a leader for that long.
//! The check measures this time on the simulator's clock, and allows for slightly fast server
//! clocks.
//!
//! The check discards the votes of servers that were leading or had just heard from a leader. It
//! fails if the remaining votes are no quorum. The candidate's own vote always counts: a server may
//! campaign alone at any time.
//!
//! An election after a leadership transfer is exempt: the leader itself has asked for it, and the
//! target's `RequestVote` says so (§3.10).
//!
//! [`membership`](super::membership) checks elections against the same record of votes.

use litemap::LiteMap;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::circumstances::Circumstances;
use super::hearing::Hearing;
use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::check::Assumption;
use crate::raft::log::Term;
use crate::raft::server::Role;
use crate::raft::state_machine::StateMachine;

/// The votes that a candidate received in one term.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Votes {
    voters: NodeSet,
    /// The voters that were leading or heard from a leader when they voted.
    despite: NodeSet,
    /// The violated assumption that excuses those votes, if any.
    missing: Option<Assumption>,
    /// Whether the election is part of a leadership transfer.
    transfer: bool,
}

/// The votes cast, by term and candidate.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections {
    votes: LiteMap<(Term, NodeId), Votes>,
}

impl Elections {
    /// Records a server's new vote, and checks its election if it has just won.
    pub(super) fn observe<S: StateMachine>(
        &mut self,
        look: &Observation<'_, S>,
        (hearing, circumstances): (&Hearing, &Circumstances),
        findings: &mut Findings,
    ) {
        let Observation { server, before, now, world } = *look;
        if (now.term, now.voted_for) != (before.term, before.voted_for)
            && now.up
            && let Some(candidate) = now.voted_for
        {
            let hears = before.led.is_some() || hearing.hears_leader(server, world.now_us());
            self.observe_vote((candidate, hears), look, circumstances);
        }
        if let Some(term) = look.elected() {
            self.check_elected(term, look, findings);
        }
    }

    /// Returns the recorded voters of `candidate` in `term`, or `None` if it was no candidate then.
    pub(super) fn voters(&self, term: Term, candidate: NodeId) -> Option<NodeSet> {
        self.votes.get(&(term, candidate)).map(|votes| votes.voters)
    }

    /// Records a vote for `candidate`. `hears` is true if the voter was leading or had just heard
    /// from a leader.
    fn observe_vote<S: StateMachine>(
        &mut self,
        (candidate, hears): (NodeId, bool),
        look: &Observation<'_, S>,
        circumstances: &Circumstances,
    ) {
        let voter = look.server.id();

        let votes = self.votes.entry((look.now.term, candidate)).or_default();
        if voter == candidate {
            // A server whose vote was lost in a crash may campaign in the same term again.
            votes.transfer |= matches!(look.server.role(), Role::Candidate { transfer: true, .. });
        } else if hears && !votes.voters.contains(voter) {
            votes.despite = votes.despite.with(voter);
            votes.missing = votes.missing.or(circumstances.missing_to_stick());
        }
        votes.voters = votes.voters.with(voter);
    }

    fn check_elected<S: StateMachine>(
        &mut self,
        term: Term,
        look: &Observation<'_, S>,
        findings: &mut Findings,
    ) {
        let Observation { server, world, .. } = *look;
        let Some(votes) = self.votes.get(&(term, server.id())) else { return };
        let Votes { voters, despite, missing, transfer } = *votes;
        let configuration = server.configuration();
        // Violation: the quorum needed votes that should have been refused (dissertation §4.2.3).
        if !transfer
            && configuration.reached(voters)
            && !configuration.reached(voters.minus(despite))
        {
            let nodes = NodeSet::of(server.id()).union(despite).iter().collect();
            let place = (Some(term), None);
            findings.fail_unless(missing, RaftCheck::LeaderStickiness, nodes, place, world);
        }
        // Drop the terms that all servers have left: no election can be won in them.
        let servers = world.nodes().iter().filter_map(|node| node.process.server());
        if let Some(oldest) = servers.map(|server| server.current_term()).min() {
            self.votes.retain(|(term, _), _| *term >= oldest);
        }
    }
}
