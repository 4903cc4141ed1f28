//! The victim of a deadlock that the leader has not searched for yet.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_raft::server::Server;

use crate::ext::*;
use crate::protocol::Owner;
use crate::protocol::command::{Action, Edge};
use crate::protocol::policy::Policy;
use crate::protocol::resolution::{Rules, Whose, resolve};
use crate::protocol::table::LockTable;

/// Returns the client on `cycle` that the leader would abort if it searched its table now. Returns
/// `None` if it does not search, sees no cycle, or would reorder a queue instead.
pub(super) fn next_victim(
    tables: &[(&Server<AnyStateMachine>, &LockTable)],
    cycle: &[(u8, Edge)],
) -> Option<Owner> {
    let (server, table) = tables.get(usize::from(cycle.first()?.0))?;
    let task = server.leader_task().locks()?;
    if !server.is_leader() || task.features().policy == Policy::TimeOut {
        return None;
    }
    let rules = Rules::new(task.features(), task.bugs());
    resolve(table, Whose::Everybody, &rules, &[]).into_iter().find_map(|resolution| {
        let Action::Abort { owner, .. } = resolution.action else { return None };
        cycle.iter().any(|(_, edge)| edge.from == owner).then_some(owner)
    })
}
