//! Configuration safety: the quorum behind each decision intersects every other quorum that can
//! decide (dissertation, chapter 4).
//!
//! A server uses the latest configuration in its log, committed or not, so servers use different
//! ones during a change. That is safe if two conditions hold whenever a server is elected or
//! commits an entry as leader:
//!
//! - a quorum of *its* configuration voted for it, or stores the entry. A joint configuration needs
//!   majorities of both halves, and learners do not count;
//! - every quorum of its configuration intersects every quorum of the latest *committed* one.
//!   Otherwise two quorums could decide independently.
//!
//! The second condition can break if a change begins before the previous one is committed. It can
//! also break if a change begins before the leader has committed an entry of its own term, a bug
//! found in 2015.
//!
//! A deposed leader may learn late that an entry of its term was stored, and commit it. That commit
//! is exempt from the second condition, because configurations committed in later terms do not
//! apply to it. If later leaders lack the entry, the Leader Completeness check fails instead.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::elections::Elections;
use super::majority::is_majority_of;
use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::raft::configuration::Configuration;
use crate::raft::log::Index;
use crate::raft::server::{Role, Server};
use crate::raft::state_machine::StateMachine;

/// Checks a server's election or commit. `committed` and `known` are the last committed
/// configuration and index before this step.
pub(super) fn observe<S: StateMachine>(
    look: &Observation<'_, S>,
    elections: &Elections,
    (committed, known): (&Configuration, Index),
    findings: &mut Findings,
) {
    let Observation { server, before, now, world } = *look;
    let decision = if let Some(term) = look.elected() {
        elections.voters(term, server.id()).map(|voters| (*server.configuration(), voters, None))
    } else if now.commit_index > before.commit_index && now.led.is_some() {
        Some((configuration_before(look), copies(look), Some(now.commit_index)))
    } else {
        None
    };
    let Some((configuration, behind, index)) = decision else { return };
    // A commit is late if its index is already committed. An election is late if some server is
    // already in a later term. A late decision has no effect, and the members may have changed
    // twice since. So its quorums need not intersect those of the committed configuration.
    let left = |server: &Server<S>| now.led.is_some_and(|led| server.current_term() > led);
    let mut servers = world.nodes().iter().filter_map(|node| node.process.server());
    let is_late = index.map_or_else(|| servers.any(left), |index| index <= known);
    let miscounts = !configuration.reached(behind) && is_explained(&configuration, behind);
    if miscounts || !is_late && !meet(&configuration, committed) {
        let nodes = NodeSet::of(server.id()).union(behind).iter().collect();
        let place = (now.led, index);
        findings.fail(RaftCheck::ConfigurationSafety, nodes, place, world);
    }
}

/// Tells whether the servers `behind` a decision would be a quorum if learners voted, or if one
/// half of a joint configuration sufficed. A decision with even less support is a counting error,
/// which [`majority`](super::majority) reports.
fn is_explained(configuration: &Configuration, behind: NodeSet) -> bool {
    let Configuration { voters, outgoing, learners, .. } = *configuration;
    let halves = [voters, outgoing, voters.union(learners)];
    halves.iter().any(|half| !half.is_empty() && is_majority_of(behind, *half))
}

/// Tells whether every quorum of one configuration intersects every quorum of the other.
fn meet(one: &Configuration, other: &Configuration) -> bool {
    (one.voters, one.outgoing) == (other.voters, other.outgoing) || one.overlaps(other)
}

/// Returns the leader's configuration at the start of the step. This excludes a change that the
/// step's commit has triggered.
fn configuration_before<S: StateMachine>(look: &Observation<'_, S>) -> Configuration {
    *look.server.log().configuration_at(look.before.last_index)
}

/// Returns the servers whose `matchIndex` has reached the leader's commit index.
fn copies<S: StateMachine>(look: &Observation<'_, S>) -> NodeSet {
    let Role::Leader { progress } = look.server.role() else { return NodeSet::EMPTY };
    let stores = |place: &u8| progress[usize::from(*place)].match_index >= look.now.commit_index;
    (0..look.server.settings().servers).filter(stores).map(NodeId).collect()
}
