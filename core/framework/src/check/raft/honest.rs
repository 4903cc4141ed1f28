//! Log Matching and State Machine Safety among the honest servers, once some server has lied.
//!
//! The other checks assume that an index and a term identify one entry. A lying server breaks this
//! assumption: it runs as two copies, called *twins*. A leader's twins can create different entries
//! with the same index and term, and the checks see only the first twin's state. So the checks here
//! compare the log hashes of honest servers directly.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::check::Kind;
use crate::raft::log::Index;
use crate::raft::state_machine::StateMachine;

/// Tells whether a failure of `check` is meaningful when servers lie. It is for checks of outcomes,
/// such as two leaders in one term.
///
/// The other checks verify a server's decision against its peers' states and disks. They cannot see
/// a second twin's state, so they would blame an honest server that relied on that twin.
pub(super) fn applies_with_liars(check: RaftCheck) -> bool {
    check.kind() == Kind::Within
        || matches!(
            check,
            RaftCheck::ElectionSafety
                | RaftCheck::LeaderAppendOnly
                | RaftCheck::LogMatching
                | RaftCheck::LeaderCompleteness
                | RaftCheck::StateMachineSafety
                | RaftCheck::CommitMonotonic
                | RaftCheck::ReadFreshness
        )
}

/// The record of what honest servers have applied since the first lie.
#[derive(Clone, Debug, Default)]
pub(super) struct Honest {
    /// For each index, its prefix hash and the first honest server that applied it.
    applied: SharedMap<Index, (u64, NodeId)>,
}

impl Honest {
    /// Checks a server that has changed, unless it is a liar.
    pub(super) fn observe<S: StateMachine>(
        &mut self,
        look: &Observation<'_, S>,
        findings: &mut Findings,
    ) {
        let Observation { server, before, now, world } = *look;
        let (log, liars) = (server.log(), world.liars());
        if liars.contains(server.id()) {
            return;
        }
        if now.prefix_hash != before.prefix_hash {
            check_matching(look, findings);
        }
        // An installed snapshot is compared at its last index.
        for index in (before.last_applied + 1).max(log.base().index)..=now.last_applied {
            let Some(own_hash) = log.prefix_hash(index) else { continue };
            match self.applied.get(&index).copied().filter(|(_, by)| !liars.contains(*by)) {
                None => drop(self.applied.insert(index, (own_hash, server.id()))),
                Some((hash, _)) if hash == own_hash => {}
                Some((_, by)) => {
                    let mut nodes = vec![by, server.id()];
                    nodes.dedup();
                    let place = (log.term_at(index), Some(index));
                    findings.fail(RaftCheck::StateMachineSafety, nodes, place, world);
                }
            }
        }
    }
}

/// Compares a server's log with each other log, at the last index that both have (§5.3).
fn check_matching<S: StateMachine>(look: &Observation<'_, S>, findings: &mut Findings) {
    let Observation { server, world, .. } = *look;
    for other in world.nodes().iter().filter_map(|node| node.process.server()) {
        let (log, other_log) = (server.log(), other.log());
        let index = log.last_index().min(other_log.last_index());
        let term = log.term_at(index).filter(|term| other_log.term_at(index) == Some(*term));
        if term.is_some() && log.prefix_hash(index) != other_log.prefix_hash(index) {
            let nodes = vec![other.id(), server.id()];
            findings.fail(RaftCheck::LogMatching, nodes, (term, Some(index)), world);
        }
    }
}
