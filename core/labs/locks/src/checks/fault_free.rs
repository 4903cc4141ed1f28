//! Checks that clients and tables converge in a fault-free period.
//!
//! Messages get lost, clients crash and leaders change, so a client and its table may disagree for
//! a while about who holds which lock. They must converge again. In a *fault-free period* (no
//! interventions, no losses, a majority of each table's servers running, and one of them leading)
//! they are inspected twice, far enough apart for a request, a renewal or a lease expiry to
//! complete. Any of these is a violation if both inspections find it:
//!
//! - a request that is neither answered nor queued;
//! - a lock that its holder does not know of, or that a client believes it holds although its
//!   session has ended;
//! - a lock or queued request of a crashed or paused client, whose lease must have expired;
//! - a deadlock that spans several tables.
//!
//! A leader with many entries to apply is *overloaded*, and gets two more inspections: a renewal
//! may wait in its log, and then the expiry too. Inspections are compared only if the leader has
//! applied what its log held at the earlier one. The checks stop holding if that goes on for long.
//!
//! While all servers run, a client that was not restarted must also keep its session.

use std::collections::BTreeSet;

use lockstep_framework::check::outage::MAX_WAIT_US;
use lockstep_framework::check::{Assumption, Now, Overdue};
use lockstep_kernel::process::NodeId;

use super::cycles::{do_span, on_cycles};
use super::shadow::Shadow;
use super::{Findings, LockCheck};
use crate::protocol::client::{Client, Question};
use crate::protocol::{Owner, Token};

/// The number of consecutive inspections that make a violation under an overloaded leader.
const OVERLOADED_LOOKS: u32 = 4;

/// A fault-free period, with the time bounds that hold during it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Peace {
    /// The time by which all earlier messages have arrived, in microseconds.
    pub since_us: u64,
    /// The bound on the time for any required progress, in microseconds.
    pub bound_us: u64,
    /// The bound on the time for a server to write to disk and be heard, in microseconds.
    pub round_us: u64,
    /// Whether leases are long enough for renewals to arrive in time.
    pub leases_last: bool,
    /// Whether deadlock detection is on.
    pub detects: bool,
}

/// A client, as the checks see it.
#[derive(Clone, Copy, Debug)]
pub struct Asker<'a> {
    /// The client's node.
    pub node: NodeId,
    /// Whether the client is running and not paused.
    pub is_awake: bool,
    /// The client's state.
    pub client: &'a Client,
}

/// The leader of a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leader {
    /// The leader's node.
    pub node: NodeId,
    /// The leader's term.
    pub term: u64,
    /// The last index of its log.
    pub last_index: u64,
    /// The highest index that it has applied, which can go down at a restart.
    pub applied: u64,
    /// Whether entries of earlier terms are not yet applied. Without a no-op on election, they wait
    /// for an entry of the leader's own term (Raft §5.4.2), and the leases that they renew start
    /// only then.
    pub has_backlog: bool,
}

/// A condition that must not persist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pending {
    /// A request that is neither answered nor queued.
    Question(Question),
    /// A lock that its holder does not know of: the table and the token.
    Unknown(usize, Token),
    /// The token of a lock that a client believes it holds without a session.
    InVain(Token),
    /// The number of a request that waits in a deadlock across several tables.
    Locked(u64),
    /// A lock of a crashed or paused client: the table and the token.
    Left(usize, Token),
    /// A queued request of a crashed or paused client: the table and the request number.
    Queued(usize, u64),
}

/// The result of one inspection.
#[derive(Clone, Debug, Default)]
struct Found {
    leaders: Vec<Leader>,
    /// The pending conditions, each with the number of consecutive inspections that have found it.
    pending: Vec<((NodeId, Pending), u32)>,
    /// The open sessions of the running clients: the node, the table and the session number.
    sessions: Vec<(NodeId, usize, u64)>,
    /// Whether the fault-free period had already lasted as long before, so that earlier losses can
    /// no longer end a session.
    is_late: bool,
    /// Whether a leader had many entries to apply.
    is_overloaded: bool,
}

/// The state of the checks for fault-free periods.
#[derive(Clone, Debug, Default)]
pub(super) struct FaultFree {
    period: Option<Peace>,
    look_us: u64,
    before: Option<Found>,
    /// The last time at which two inspections were compared, in microseconds.
    compared_us: Option<u64>,
    /// The time between two inspections in the last fault-free period, in microseconds.
    interval_us: u64,
    /// Whether a leader's backlog has kept the last inspection from being compared.
    is_swamped: bool,
}

impl FaultFree {
    /// Restarts the inspections after an intervention. `period` is `None` if faults remain.
    pub(super) fn survey(&mut self, period: Option<Peace>) {
        self.period = period;
        self.look_us = period.map_or(u64::MAX, |period| period.since_us);
        self.interval_us = period.map_or(self.interval_us, |period| period.bound_us);
        (self.before, self.is_swamped) = (None, false);
    }

    /// Tells whether an inspection is due.
    pub(super) const fn is_due(&self, now_us: u64) -> bool {
        now_us >= self.look_us && self.period.is_some()
    }

    /// Tells whether any fault-free period has been checked.
    pub(super) const fn was_checked(&self) -> bool {
        self.compared_us.is_some()
    }

    /// Tells whether a leader was overloaded at the last inspection.
    pub(super) fn was_overloaded(&self) -> bool {
        self.before.as_ref().is_some_and(|found| found.is_overloaded)
    }

    /// Returns the time since which no inspections were compared, if that is long ago.
    pub(super) fn uninspected(&self, now_us: u64) -> Option<Overdue> {
        let bound_us = MAX_WAIT_US.max(3 * self.interval_us);
        let cause = self.is_swamped.then_some(Assumption::Overloaded);
        Some(Overdue { cause, ..Overdue::after(self.compared_us?, bound_us, now_us)? })
    }

    /// Inspects all clients and tables. `leaders` has each table's leader, or is `None` if a table
    /// has none.
    pub(super) fn look(
        &mut self,
        tables: &[(&Shadow, u64)],
        leaders: Option<Vec<Leader>>,
        askers: &[Asker<'_>],
        now: Now,
        findings: &mut Findings,
    ) {
        let Some(Peace { bound_us, leases_last, detects, .. }) = self.period else { return };
        self.look_us = now.moment.time_us + bound_us;
        let Some(leaders) = leaders else {
            self.before = None;
            return;
        };
        let mut found = Found::of(tables, leaders, askers);
        let is_same = |before: &Found| {
            let mut pairs = before.leaders.iter().zip(&found.leaders).zip(tables);
            pairs.all(|((one, other), (_, applied))| {
                (one.node, one.term) == (other.node, other.term) && other.applied >= *applied
            })
        };
        let before = self.before.take().filter(is_same);
        let is_applied =
            |(leader, (_, applied)): (&Leader, &(&Shadow, u64))| leader.last_index <= *applied;
        self.is_swamped = before
            .as_ref()
            .is_some_and(|before| !before.leaders.iter().zip(tables).all(is_applied));
        let Some(before) = before.filter(|_| !self.is_swamped) else {
            self.before = Some(found);
            return;
        };
        self.compared_us = Some(now.moment.time_us);
        for (pending, looks) in &mut found.pending {
            let earlier = before.pending.iter().find(|(other, _)| other == pending);
            *looks += earlier.map_or(0, |(_, looks)| *looks);
        }
        let keeps_up = found
            .leaders
            .iter()
            .zip(tables)
            .all(|(leader, (_, applied))| leader.last_index <= applied + askers.len() as u64);
        let max_looks = if keeps_up { 2 } else { OVERLOADED_LOOKS };
        for &((node, what), _) in found.pending.iter().filter(|(_, looks)| *looks >= max_looks) {
            let (check, table) = match what {
                Pending::Question(Question { group, .. }) => (LockCheck::ClientsAgree, group),
                // A lock that a restarted client has forgotten is also freed by its lease.
                Pending::Unknown(table, _)
                | Pending::Left(table, _)
                | Pending::Queued(table, _)
                    if before.leaders[table].has_backlog =>
                {
                    continue;
                }
                Pending::Unknown(table, _) => (LockCheck::ClientsAgree, Some(table)),
                Pending::InVain(_) => (LockCheck::ClientsAgree, None),
                Pending::Locked(_) if !detects => continue,
                Pending::Locked(_) => (LockCheck::DeadlockBroken, None),
                Pending::Left(table, _) | Pending::Queued(table, _) => {
                    (LockCheck::DeadFreed, Some(table))
                }
            };
            let leader = table.and_then(|table| found.leaders.get(table));
            let nodes = [node].into_iter().chain(leader.map(|leader| leader.node)).collect();
            findings.fail(check, nodes, (leader.map(|leader| leader.term), None), now);
        }
        let is_lost = |one: &&(NodeId, usize, u64)| {
            let mut now =
                found.sessions.iter().filter(|other| other.0 == one.0 && other.1 == one.1);
            now.any(|other| other.2 != one.2)
        };
        if let Some((node, table, _)) =
            before.sessions.iter().find(is_lost).filter(|_| leases_last && before.is_late)
        {
            let leader = found.leaders.get(*table);
            let nodes = [*node].into_iter().chain(leader.map(|leader| leader.node)).collect();
            // Renewals wait in the leader's log like all other calls.
            let missing = (!keeps_up || before.is_overloaded).then_some(Assumption::Overloaded);
            findings.fail_unless(missing, LockCheck::SessionKept, nodes, (None, None), now);
        }
        self.before = Some(Found { is_late: true, is_overloaded: !keeps_up, ..found });
    }
}

impl Found {
    fn of(tables: &[(&Shadow, u64)], leaders: Vec<Leader>, askers: &[Asker<'_>]) -> Self {
        let mut found = Self { leaders, ..Self::default() };
        let shadows = tables.iter().map(|(table, _)| *table);
        let spans = if tables.len() > 1 { do_span(shadows.clone()) } else { false };
        let locked = if spans { on_cycles(shadows) } else { BTreeSet::new() };
        for Asker { node, is_awake, client } in askers {
            let owner = Owner::from(*node);
            let mut note = |what| found.pending.push(((*node, what), 1));
            for (place, (table, _)) in tables.iter().enumerate() {
                for (_, token) in table.held_by(owner) {
                    if !is_awake {
                        note(Pending::Left(place, token));
                    } else if client.asks().is_none()
                        && !client.holds().any(|(_, held)| held.token == token)
                    {
                        note(Pending::Unknown(place, token));
                    }
                }
                if let Some(request) = table.awaited_by(owner).filter(|_| !is_awake) {
                    note(Pending::Queued(place, request));
                }
            }
            if !is_awake {
                continue;
            }
            client.holds_in_vain().for_each(|held| note(Pending::InVain(held.token)));
            if locked.contains(&owner) {
                let awaited = tables.iter().find_map(|(table, _)| table.awaited_by(owner));
                note(Pending::Locked(awaited.unwrap_or(0)));
            }
            if let Some(question) = client.asks() {
                let table = question.group.and_then(|place| tables.get(place));
                if table.and_then(|(table, _)| table.awaited_by(owner)) != Some(question.number) {
                    note(Pending::Question(question));
                }
            }
            let links = client.links().iter().enumerate().filter(|(_, link)| link.is_open());
            found.sessions.extend(links.map(|(place, link)| (*node, place, link.session())));
        }
        found
    }
}

impl Shadow {
    /// Returns the number of the request with which `owner` waits.
    fn awaited_by(&self, owner: Owner) -> Option<u64> {
        self.locks().find_map(|lock| Some(lock.queue[lock.position(owner)?].request))
    }
}
