//! What is due between clients and tables, once everything is left in peace.
//!
//! Messages get lost, clients crash and leaders change, so a client and its table may disagree for
//! a while about who holds which lock. They must converge again. In a *fault-free period* (no
//! interventions, no losses, a majority of each table's servers running, and one of them leading)
//! they are inspected twice, far enough apart for a request, a renewal or a lease expiry to
//! complete. Any of these that is unchanged between the two inspections is permanent:
//!
//! - a question that is neither answered nor in a queue;
//! - a lock whose holder does not know that it has it, or that somebody believes to hold whose
//!   session is over;
//! - a lock, or a place in a queue, of a client that is down or frozen: its lease is over.
//!
//! A leader may have more to do than it can: then what was asked by the first look is not applied
//! by the second, or much else is not, and nothing is said.
//!
//! A deadlock that goes through several tables is broken by then, too.
//!
//! And while all servers run, a client that was not restarted still has the session that it had.

use std::collections::BTreeSet;

use super::cycles::{do_span, on_cycles};
use super::shadow::Shadow;
use super::{Findings, LockCheck};
use crate::check::Now;
use crate::labs::locks::protocol::client::{Client, Question};
use crate::labs::locks::protocol::{Owner, Token};
use crate::sim::process::NodeId;

/// What the surroundings allow to promise, while they stay as they are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Peace {
    /// When the last message from before has arrived, in microseconds.
    pub since_us: u64,
    /// How long whatever must happen may take, in microseconds.
    pub bound_us: u64,
    /// How long it may take until a server has written something and been heard, in microseconds.
    pub round_us: u64,
    /// Whether leases are long enough for renewals to come in time.
    pub leases_last: bool,
    /// Whether cycles of waiting are looked for.
    pub detects: bool,
}

/// A client, as the checks see it.
#[derive(Clone, Copy, Debug)]
pub struct Asker<'a> {
    /// Which.
    pub node: NodeId,
    /// Whether it runs, and is not frozen.
    pub is_awake: bool,
    /// What it knows.
    pub client: &'a Client,
}

/// Somebody who leads a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leader {
    /// Who.
    pub node: NodeId,
    /// In which term.
    pub term: u64,
    /// The last index of its log.
    pub last_index: u64,
    /// The highest index that it has applied: after a restart it may know less than it did.
    pub applied: u64,
    /// Whether entries of earlier terms wait to be applied. Without a blank entry they do until
    /// there is one of its own (Raft §5.4.2), and only then the leases begin that they renew.
    pub has_backlog: bool,
}

/// Something that must not stay as it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pending {
    /// A question that is neither answered nor in a queue.
    Question(Question),
    /// A lock whose holder does not know of it: the table, and the token.
    Unknown(usize, Token),
    /// A lock that somebody believes to hold, and has no session any more: the token.
    InVain(Token),
    /// A place in a deadlock that goes through several tables: the client's number for what it
    /// waits for.
    Locked(u64),
    /// The same as `Unknown`, of a client that is down or frozen.
    Left(usize, Token),
    /// A place in a queue of such a client: the table, and its number for what it asked.
    Queued(usize, u64),
}

/// What a look has found.
#[derive(Clone, Debug, Default)]
struct Found {
    leaders: Vec<Leader>,
    pending: Vec<(NodeId, Pending)>,
    /// The sessions of those who are awake and have one.
    sessions: Vec<(NodeId, usize, u64)>,
    /// Whether the fault-free period had already lasted as long before, so that earlier losses can
    /// no longer end a session.
    is_late: bool,
}

/// The record.
#[derive(Clone, Debug, Default)]
pub(super) struct FaultFree {
    peace: Option<Peace>,
    look_us: u64,
    before: Option<Found>,
    was_judged: bool,
}

impl FaultFree {
    /// Somebody has meddled: it begins anew, if it is peaceful.
    pub(super) fn survey(&mut self, peace: Option<Peace>) {
        self.peace = peace;
        self.look_us = peace.map_or(u64::MAX, |peace| peace.since_us);
        self.before = None;
    }

    /// Whether to look now.
    pub(super) const fn is_due(&self, now_us: u64) -> bool {
        now_us >= self.look_us && self.peace.is_some()
    }

    /// Tells whether any fault-free period has been checked.
    pub(super) const fn was_judged(&self) -> bool {
        self.was_judged
    }

    /// Looks at everybody. `leaders`: one for each table, if each has one.
    pub(super) fn look(
        &mut self,
        tables: &[(&Shadow, u64)],
        leaders: Option<Vec<Leader>>,
        askers: &[Asker<'_>],
        now: Now,
        findings: &mut Findings,
    ) {
        let Some(Peace { bound_us, leases_last, detects, .. }) = self.peace else { return };
        self.look_us = now.moment.time_us + bound_us;
        let Some(leaders) = leaders else {
            self.before = None;
            return;
        };
        let found = Found::of(tables, leaders, askers);
        let before = self.before.replace(found.clone());
        let keeps_up = |(leader, (_, applied)): (&Leader, &(&Shadow, u64))| {
            leader.last_index <= applied + askers.len() as u64 && leader.applied >= *applied
        };
        if !found.leaders.iter().zip(tables).all(keeps_up) {
            return;
        }
        let is_same = |before: &Found| {
            let mut pairs = before.leaders.iter().zip(&found.leaders).zip(tables);
            pairs.all(|((one, other), (_, applied))| {
                (one.node, one.term) == (other.node, other.term) && *applied >= one.last_index
            })
        };
        let Some(before) = before.filter(is_same) else { return };
        self.before.iter_mut().for_each(|found| found.is_late = true);
        self.was_judged = true;
        for pending in found.pending.iter().filter(|one| before.pending.contains(one)) {
            let (node, what) = *pending;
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
            findings.fail(LockCheck::SessionKept, nodes, (None, None), now);
        }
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
            let mut note = |what| found.pending.push((*node, what));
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
    /// Somebody's number for what it waits for.
    fn awaited_by(&self, owner: Owner) -> Option<u64> {
        self.locks().find_map(|lock| Some(lock.queue[lock.position(owner)?].request))
    }
}
