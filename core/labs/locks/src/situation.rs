//! A one-line summary of the state of the lock manager's clients.
//!
//! As with Raft's [situation], a student who opens the page in the middle of a run should see the
//! most important fact first: no lock can be granted; some clients wait in a cycle; a client was
//! just aborted for that; or a client believes that it holds a lock it has lost. This module picks
//! that fact from the view; the page's catalogue puts it into words.
//!
//! [situation]: lockstep_framework::lab::cluster::situation

use lockstep_framework::check::Assumption;
use lockstep_framework::lab::NodeName;
use lockstep_framework::lab::cluster::situation::{Remark, Situation};
use lockstep_kernel::time::MILLISECOND_US;
use serde::Serialize;

use super::view::{LockerView, LocksView, ResourceView, TableView, VictimView};
use crate::checks::LockMonitor;
use crate::protocol::Token;
use crate::protocol::client::transaction::Why;
use crate::protocol::command::Cause;
use crate::protocol::setting::SettingValues;

/// The minimum time for which an abort is reported, in microseconds.
const FRESH_US: u64 = 200 * MILLISECOND_US;

/// A summary of the lock manager's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LockSituation {
    /// The number of locks held, according to the tables.
    pub held: u64,
    /// The number of waiting clients, according to the tables.
    pub waiting: u64,
    /// The number of lost writes in the vault.
    pub lost: u64,
    /// The most important fact.
    pub going: Status,
    /// The lock manager's settings.
    #[serde(skip)]
    pub features: SettingValues,
}

/// The most important fact about the lock manager's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case", tag = "kind")]
pub enum Status {
    /// A cluster has no leader that can commit, so it grants no locks.
    Undecided {
        /// The index of the cluster's table.
        table: u8,
    },
    /// Clients wait for each other in a cycle.
    Deadlock {
        /// The clients on the cycle, each waiting for the next.
        cycle: Vec<NodeName>,
        /// The client that will be aborted once the abort is committed.
        victim: Option<NodeName>,
        /// Whether the cycle has a soft edge: a client that is only ahead of another in a queue.
        soft: bool,
        /// Whether the victim is on the cycle and was chosen by the leader's rule.
        by_rule: bool,
        /// The reason why the deadlock cannot be broken, if there is one.
        #[serde(skip)]
        unattended: Option<Assumption>,
    },
    /// A client's attempt was aborted, and the client has not begun the next one.
    Aborted {
        /// The aborted client.
        client: NodeName,
        /// The reason.
        cause: Cause,
        /// Whether the client was aborted for a deadlock that did not exist or did not involve it.
        phantom: bool,
        /// Whether the collector requested the abort.
        claimed: bool,
        /// A resource that the client still holds according to the tables, if any.
        keeps: Option<String>,
    },
    /// A client believes that it holds a lock that it does not hold.
    Stale {
        /// The client.
        client: NodeName,
        /// The resource.
        resource: String,
        /// The client's fencing token.
        token: Token,
        /// The highest token that the vault has seen for the resource.
        seen: Token,
    },
    /// A client is paused while it holds a lock.
    Asleep {
        /// The client.
        client: NodeName,
        /// One of the resources that it holds.
        resource: String,
    },
    /// One client waits.
    Waiting {
        /// The client.
        client: NodeName,
        /// The requested resource.
        resource: String,
        /// The clients that hold the lock in a conflicting mode.
        holders: Vec<NodeName>,
    },
    /// Several clients wait.
    Queueing,
    /// Updates were lost, and there is nothing else to report.
    LostUpdates,
    /// Locks are held, and no client waits.
    Held,
    /// No client holds a lock or waits for one.
    #[default]
    Idle,
}

/// Summarizes `view` and picks its most important fact.
pub(super) fn situation(
    view: &LocksView,
    features: SettingValues,
    monitor: &LockMonitor,
    now_us: u64,
) -> LockSituation {
    let count = |of: usize| of as u64;
    let held = view.resources.iter().map(|resource| count(resource.holders.len())).sum();
    let waiting = view.resources.iter().map(|resource| count(resource.queue.len())).sum();
    let lost = view.vault.shelves.iter().map(|shelf| shelf.lost).sum();
    let rest = || match (held, waiting) {
        (_, 2..) => Status::Queueing,
        _ if lost > 0 => Status::LostUpdates,
        (1.., _) => Status::Held,
        _ => Status::Idle,
    };
    let going = undecided(view)
        .or_else(|| deadlock(view, monitor))
        .or_else(|| aborted(view, now_us))
        .or_else(|| stale(view))
        .or_else(|| asleep(view))
        .or_else(|| waiting_alone(view))
        .unwrap_or_else(rest);
    LockSituation { held, waiting, lost, going, features }
}

/// Tells whether a cluster lacks a leader that can commit.
#[must_use]
pub const fn is_undecided(raft: &Situation) -> bool {
    raft.leader.is_none()
        || matches!(raft.remark, Remark::NoMajority { .. } | Remark::MinorityLeader { .. })
}

fn undecided(view: &LocksView) -> Option<Status> {
    let table = view.tables.iter().position(|table| is_undecided(&table.raft))?;
    Some(Status::Undecided { table: u8::try_from(table).unwrap_or(u8::MAX) })
}

fn deadlock(view: &LocksView, monitor: &LockMonitor) -> Option<Status> {
    if view.cycle.is_empty() {
        return None;
    }
    let condemned = |table: &TableView| Some((table.condemned?, table.condemned_by_claim));
    let condemned = view.tables.iter().find_map(condemned);
    let by_rule = condemned.is_some_and(|(name, claimed)| !claimed && view.cycle.contains(&name));
    let mut lit = view.edges.iter().filter(|edge| edge.on_cycle);
    let soft = lit.any(|edge| edge.soft);
    Some(Status::Deadlock {
        cycle: view.cycle.clone(),
        victim: condemned.map(|(name, _)| name),
        soft,
        by_rule,
        unattended: monitor.unattended(),
    })
}

/// Tells whether an abort is still worth reporting: the client has not begun another attempt, or
/// has only just learned of the abort.
fn is_fresh(client: &LockerView, victim: &VictimView, now_us: u64) -> bool {
    let same = (client.transaction, client.attempt) == (victim.transaction, victim.attempt);
    let told =
        client.mishap.as_ref().filter(|mishap| mishap.why == Why::Aborted(Some(victim.cause)));
    let just_told = told.is_some_and(|mishap| {
        (mishap.transaction, mishap.attempt) == (victim.transaction, victim.attempt)
            && now_us.saturating_sub(mishap.at_us) < FRESH_US
    });
    // A user who has opened the next transaction has seen the abort.
    client.up && (same && !client.script.is_empty() || just_told && !client.is_open)
}

fn aborted(view: &LocksView, now_us: u64) -> Option<Status> {
    let victims = view.tables.iter().filter_map(|table| {
        let victim = table.victim.as_ref()?;
        let client = view.clients.iter().find(|client| client.name == victim.client)?;
        // A victim that does not retry is reported only until the table's next entry.
        let is_last = client.mishap.as_ref().is_some_and(|mishap| !mishap.superseded);
        let is_past = is_last && client.script.is_empty() && table.applied > victim.index;
        (is_fresh(client, victim, now_us) && !is_past).then_some(victim)
    });
    let victim = victims.max_by_key(|victim| victim.index)?;
    let phantom = victim.cause == Cause::Deadlock && !victim.on_cycle;
    // A client that has begun another attempt may hold locks granted since the abort.
    let attempt = |client: &LockerView| (client.name, client.transaction, client.attempt);
    let aborted = (victim.client, victim.transaction, victim.attempt);
    let is_over = view.clients.iter().any(|client| attempt(client) == aborted);
    let holds = |one: &&ResourceView| one.holders.iter().any(|one| one.client == victim.client);
    let keeps = view.resources.iter().find(holds).filter(|_| is_over);
    Some(Status::Aborted {
        client: victim.client,
        cause: victim.cause,
        phantom,
        claimed: victim.claimed,
        keeps: keeps.map(|one| one.name.clone()),
    })
}

fn stale(view: &LocksView) -> Option<Status> {
    view.clients.iter().filter(|client| client.up).find_map(|client| {
        // A client that holds the resource under another token will soon learn that token.
        let holds = |resource: &str| {
            let found = view.resources.iter().find(|one| one.name == resource);
            found.is_some_and(|one| one.holders.iter().any(|held| held.client == client.name))
        };
        let void = |held: &&super::view::BeliefView| !held.valid && !holds(&held.resource);
        let held = client.holds.iter().find(void)?;
        let (resource, token) = (held.resource.clone(), held.token);
        let shelf = view.vault.shelves.iter().find(|shelf| shelf.resource == resource);
        let seen = shelf.map_or(0, |shelf| shelf.seen);
        Some(Status::Stale { client: client.name, resource, token, seen })
    })
}

fn asleep(view: &LocksView) -> Option<Status> {
    view.clients.iter().filter(|client| client.up && client.paused).find_map(|client| {
        let resource = client.holds.first()?.resource.clone();
        Some(Status::Asleep { client: client.name, resource })
    })
}

fn waiting_alone(view: &LocksView) -> Option<Status> {
    let mut waits = view.resources.iter().filter(|resource| !resource.queue.is_empty());
    let (resource, None) = (waits.next()?, waits.next()) else { return None };
    let [waiter] = &resource.queue[..] else { return None };
    let others = resource.holders.iter().filter(|holder| holder.client != waiter.client);
    let against = others.filter(|holder| [holder.mode, waiter.mode] != ["s", "s"]);
    let holders = against.map(|holder| holder.client).collect();
    Some(Status::Waiting { client: waiter.client, resource: resource.name.clone(), holders })
}
