//! The servers' record of each client: its lease and the age of its transaction.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::world::World;
use lockstep_raft::server::Server;

use crate::ext::*;
use crate::protocol::Owner;
use crate::protocol::command::Action;
use crate::protocol::table::LockTable;
use crate::view::{LockerView, pending};

/// The servers' record of one client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StandingView {
    /// The lease on its locks. `None` if it has no locks, or if no leader times them.
    pub lease: Option<LeaseView>,
    /// The age of its transaction: the lower, the older. `None` between transactions, and with
    /// several tables, whose ages cannot be compared.
    pub age: Option<u64>,
}

/// The state of a lease, from the most urgent to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LeaseView {
    /// The session has ended, but the client still relies on one of its locks.
    Expired,
    /// The time left on the leader's clock, in microseconds.
    Left(u64),
    /// The leader has no timer for it, which only a planted bug causes.
    Untimed,
}

/// Returns the servers' record of `client`.
pub(super) fn standing(
    world: &World<ClusterNode<AnyStateMachine>>,
    tables: &[(&Server<AnyStateMachine>, &LockTable)],
    client: &LockerView,
) -> StandingView {
    let owner = Owner::from(client.node);
    let lease = |(server, table): &(&Server<AnyStateMachine>, &LockTable)| {
        let Some(session) = table.session(owner) else {
            let is_relied_on = client.holds.iter().any(|it| table.place(&it.resource).is_some());
            return is_relied_on.then_some(LeaseView::Expired);
        };
        if session.held.is_empty() || !server.is_leader() {
            return None;
        }
        let now_us = world.node(server.id()).clock.shows_us(world.now_us());
        let expires =
            |action: &Action| matches!(action, Action::Expire { owner: of, .. } if *of == owner);
        Some(match server.leader_task().locks()?.lease_until(owner) {
            Some(until_us) => LeaseView::Left(until_us.saturating_sub(now_us)),
            // The leader drops the timer when it proposes the expiry.
            None if pending(server).any(expires) => LeaseView::Left(0),
            None => LeaseView::Untimed,
        })
    };
    let age = if let [(_, table)] = tables { table.session(owner) } else { None };
    StandingView { lease: tables.iter().filter_map(lease).min(), age: age.and_then(|it| it.age) }
}
