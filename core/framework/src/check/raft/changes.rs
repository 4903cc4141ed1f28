//! Checks that membership changes follow the administrator's request (dissertation, chapter 4).

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::hearing::Hearing;
use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::raft::configuration::Configuration;
use crate::raft::server::{PerServer, Server};
use crate::raft::state_machine::StateMachine;

/// A requested membership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Request {
    voters: NodeSet,
    learners: NodeSet,
    /// Whether new servers must catch up before they vote.
    catches_up: bool,
}

/// The membership changes that were requested.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes {
    /// The last request to each server.
    requests: PerServer<Option<Request>>,
}

impl Changes {
    /// Records a request that `server` is about to handle, unless the server will refuse it because
    /// it is still waiting for new servers to catch up.
    pub(super) fn before_step<S: StateMachine>(
        &mut self,
        server: &Server<S>,
        voters: NodeSet,
        learners: NodeSet,
    ) {
        if server.leading().target.is_none() {
            let catches_up = server.settings().features.catch_up;
            self.requests[server.id().index()] = Some(Request { voters, learners, catches_up });
        }
    }

    /// Checks the configuration that a leader has appended after `last`.
    pub(super) fn observe<S: StateMachine>(
        &self,
        look: &Observation<'_, S>,
        last: &Configuration,
        hearing: &Hearing,
        findings: &mut Findings,
    ) {
        let Observation { server, before, now, world } = *look;
        let next = server.configuration();
        let members = (next.voters, next.learners.union(next.learners_next));
        let has_caught_up = |newcomer: NodeId| {
            let heard = hearing.heard(server.id(), newcomer);
            let max_entries = u64::from(server.settings().max_entries);
            newcomer == server.id()
                || heard.followed == now.term && heard.matched + max_entries >= before.last_index
        };
        let is_right = match self.requests[server.id().index()] {
            // A joint configuration determines its successor (dissertation §4.3).
            _ if last.is_joint() => {
                members == (last.voters, last.learners.union(last.learners_next))
            }
            // Catch-up: new servers first join as learners (dissertation §4.2.1).
            Some(request) if server.leading().target.is_some() => {
                members == (last.voters, last.learners.union(request.voters.minus(last.voters)))
            }
            // Otherwise the members must be as requested and, with catch-up, up to date.
            Some(request) => {
                let are_near = || next.voters.minus(last.voters).iter().all(has_caught_up);
                members == (request.voters, request.learners) && (!request.catches_up || are_near())
            }
            None => false,
        };
        if !is_right {
            let place = (now.led, Some(server.log().configuration_index()));
            findings.fail(RaftCheck::ChangeAsAsked, vec![server.id()], place, world);
        }
    }
}
