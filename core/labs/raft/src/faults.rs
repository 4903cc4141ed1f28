//! Fault injection for the Raft lab: only the faults common to all clusters.

use lockstep_framework::lab::faults::{BRANCHES, FaultModel, LabRun, Nemesis};
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::process::NodeId;
use lockstep_raft::server::{Role, Server};

/// The number of request timeouts that a run goes on for once settled, so that clients get past
/// a lost server.
const REQUESTS: u64 = 4;

/// The Raft lab's fault model.
pub struct RaftFaults;

/// The instance of this lab's fault model.
pub static FAULT_MODEL: RaftFaults = RaftFaults;

impl FaultModel for RaftFaults {
    /// Tells whether a server is at a vulnerable moment: it is a candidate, a leader with work in
    /// progress or no commit in its term, or has an uncommitted configuration or a fresh snapshot.
    fn is_exposed(&self, node: &ClusterNode<AnyStateMachine>) -> bool {
        node.server().is_some_and(|server: &Server<AnyStateMachine>| {
            let (log, leading) = (server.log(), server.leading());
            let is_busy =
                leading.transfer.is_some() || leading.target.is_some() || leading.reads.len() > 1;
            let is_new = log.term_at(server.commit_index()) != Some(server.current_term());
            matches!(server.role(), Role::Candidate { .. })
                || server.is_leader() && (is_busy || is_new)
                || log.configuration_index() > server.commit_index()
                || log.base().index > 0 && log.base().index == log.last_index()
        })
    }

    /// Picks a server to lose for good: the leader half of the time, otherwise a random one.
    fn dispensable(&self, nemesis: &mut Nemesis, run: &LabRun) -> Option<NodeId> {
        let config = &nemesis.profile.config;
        nemesis.profile.rests_us = nemesis
            .profile
            .rests_us
            .max(2 * config.election_max_us + REQUESTS * config.request_timeout_us);
        let any = NodeId(nemesis.rng.small(0, config.servers - 1));
        nemesis.leader(run).filter(|_| nemesis.rng.once_in(2)).or(Some(any))
    }

    fn branches(&self) -> &'static [&'static str] {
        &BRANCHES
    }
}
