//! Checks that majorities decide, by counting them independently of the protocol.
//!
//! A leader needs the votes of a majority (§5.2), and a commit needs a copy on a majority (§5.3).
//! The server's own vote count, `matchIndex` and quorum rule may be wrong, so this check uses none
//! of them.
//!
//! A vote or a replica counts only if it really exists and was reported to the server. The voters
//! come from the checks' own record of log entries. A joint configuration needs a majority of each
//! half (dissertation §4.3).

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::elections::Elections;
use super::hearing::Hearing;
use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::raft::configuration::Configuration;
use crate::raft::log::Index;
use crate::raft::state_machine::StateMachine;

/// Checks that a server's election or commit had a majority. `in_force` returns the configuration
/// in the server's log up to an index.
pub(super) fn observe<S: StateMachine>(
    look: &Observation<'_, S>,
    (elections, hearing): (&Elections, &Hearing),
    in_force: impl Fn(Index) -> Configuration,
    findings: &mut Findings,
) {
    let Observation { server, before, now, world } = *look;
    let mut check_majority = |behind: NodeSet, index| {
        // A configuration appended in this step does not count yet.
        let Configuration { voters, outgoing, .. } = in_force(before.last_index);
        if !(is_majority_of(behind, voters) && is_majority_of(behind, outgoing)) {
            let nodes = NodeSet::of(server.id()).union(behind).iter().collect();
            findings.fail(RaftCheck::MajorityDecides, nodes, (Some(now.term), index), world);
        }
    };
    // Election: count the votes that were cast and delivered (Raft §5.2).
    if let Some(term) = look.elected()
        && let Some(voters) = elections.voters(term, server.id())
    {
        check_majority(
            voters.intersection(hearing.with(server, |heard| heard.voted == term)),
            None,
        );
    }
    // Commit: count the replicas that are on disk and acknowledged (Raft §5.3).
    if now.commit_index > before.commit_index && now.led.is_some() {
        let has_said = hearing
            .with(server, |heard| heard.followed == now.term && heard.matched >= now.commit_index);
        check_majority(copies(look).intersection(has_said), Some(now.commit_index));
    }
}

/// Tells whether `among` contains more than half of `of`, or `of` is empty.
pub fn is_majority_of(among: NodeSet, of: NodeSet) -> bool {
    of.is_empty() || 2 * of.intersection(among).len() > of.len()
}

/// Returns the servers whose disks hold everything that the leader has committed. Entries before a
/// snapshot's last index count as held.
fn copies<S: StateMachine>(look: &Observation<'_, S>) -> NodeSet {
    let (log, index) = (look.server.log(), look.now.commit_index);
    let has_it = |place: &u8| {
        let disk = &look.world.nodes()[usize::from(*place)].disk;
        let Some(durable) = disk.synced().server() else { return false };
        index < durable.log.base().index
            || log
                .prefix_hash(index)
                .is_some_and(|hash| durable.log.prefix_hash(index) == Some(hash))
    };
    (0..look.server.settings().servers).filter(has_it).map(NodeId).collect()
}
