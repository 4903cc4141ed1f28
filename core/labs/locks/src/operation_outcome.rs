//! The outcomes of a client's lock requests: which locks its last transaction got, which clients
//! blocked it, and why an attempt was aborted.
//!
//! The client's record says what it requested and when. The lock table's journal says which clients
//! held which locks at that time. The journal is read backwards from the relevant line, so the cost
//! of an answer does not grow with the length of the run.

use lockstep_framework::lab::{Names, NodeName, Session};
use lockstep_kernel::shared::SharedList;

use super::view::{lockers, tables};
use crate::protocol::client::record::{HistoryEntry, Operation, Outcome};
use crate::protocol::command::{Answer, Cause, Refusal, TableRequest};
use crate::protocol::journal::{Change, Happening};
use crate::protocol::table::LockTable;
use crate::protocol::{Owner, Place, Token};

/// The maximum number of journal lines read for one answer. A holder whose grant is older is not
/// named.
const MAX_LINES: usize = 4_096;
/// The maximum number of requests reported, counted from the latest.
const MAX_TURNS: usize = 12;

/// An event in the life of a lock request, or of the whole attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The time, in microseconds.
    pub at_us: u64,
    /// The outcome.
    pub became: Became,
}

/// An outcome of a lock request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Became {
    /// The lock was granted.
    Granted {
        /// The locked resource.
        resource: String,
        /// The fencing token.
        token: Token,
    },
    /// The request was queued.
    Queued {
        /// The requested resource.
        resource: String,
        /// The other clients that held the lock at that time.
        holders: Vec<NodeName>,
    },
    /// The request was refused.
    Refused {
        /// The requested resource.
        resource: String,
        /// The reason.
        refusal: Refusal,
    },
    /// The request timed out in the queue.
    TimedOut {
        /// The requested resource.
        resource: String,
    },
    /// The attempt was aborted.
    Aborted {
        /// The reason.
        cause: Cause,
        /// The waits, actual or prevented, that caused the abort. For a deadlock, the whole cycle.
        waits: Vec<Wait>,
    },
}

/// One client's wait for a lock that another holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    /// The waiting client.
    pub client: NodeName,
    /// The requested resource.
    pub resource: String,
    /// The client that it waits for.
    pub holder: NodeName,
}

/// The lab's methods for a `Session`.
#[easy_ext::ext(OutcomeExt)]
pub impl Session {
    /// Returns the outcomes of the lock requests in the last transaction of `client`, oldest first.
    fn lock_outcome(&self, client: NodeName) -> Vec<Turn> {
        let (world, names) = (self.seen().world, self.names());
        let tables: Vec<&LockTable> = tables(world).into_iter().map(|(_, table)| table).collect();
        let Some((id, .., locker)) = lockers(world, names).find(|one| one.1 == client) else {
            return Vec::new();
        };
        let record = locker.record();
        let last = record.last().map(|one| one.transaction);
        let places = (0..record.len()).rev().map_while(|place| record.get(place));
        let own = places.take_while(|one| Some(one.transaction) == last);
        let requests =
            own.filter_map(|operated| LockRequest::of(Owner::from(id), operated, &tables, names));
        let mut turns: Vec<Turn> =
            requests.take(MAX_TURNS).flat_map(|request| request.turns()).collect();
        turns.reverse();
        turns
    }
}

/// A client's lock request.
struct LockRequest<'a> {
    owner: Owner,
    resource: &'a str,
    request: u64,
    operated: &'a HistoryEntry,
    table: &'a LockTable,
    names: Names,
}

impl<'a> LockRequest<'a> {
    fn of(
        owner: Owner,
        operated: &'a HistoryEntry,
        tables: &[&'a LockTable],
        names: Names,
    ) -> Option<Self> {
        let Operation::Call { group, request, ask, .. } = &operated.operation else { return None };
        let (TableRequest::Acquire { resource, .. } | TableRequest::Upgrade { resource, .. }) = ask
        else {
            return None;
        };
        let table = *tables.get(usize::from(*group))?;
        Some(Self { owner, resource, request: *request, operated, table, names })
    }

    /// Returns the outcomes of the request, latest first.
    fn turns(&self) -> Vec<Turn> {
        let resource = || self.resource.to_owned();
        let became = match &self.operated.outcome {
            Outcome::Answered(Answer::Granted { token, .. }) => {
                Some(Became::Granted { resource: resource(), token: *token })
            }
            Outcome::Answered(Answer::Refused(refusal)) => {
                Some(Became::Refused { resource: resource(), refusal: *refusal })
            }
            Outcome::Answered(Answer::TimedOut) => Some(Became::TimedOut { resource: resource() }),
            Outcome::Answered(Answer::Aborted { transaction, attempt, cause }) => {
                let waits = self.waits(*cause, (*transaction, *attempt));
                Some(Became::Aborted { cause: *cause, waits })
            }
            _ => None,
        };
        let ended = became.zip(self.operated.completed_us);
        let ended = ended.map(|(became, at_us)| Turn { at_us, became });
        let queued = self.operated.queued_us.map(|at_us| {
            let line = self.line(
                |what| matches!(what, Change::Queued { request, .. } if *request == self.request),
            );
            let holders = line.map_or_else(Vec::new, |line| self.holders(line));
            Turn { at_us, became: Became::Queued { resource: resource(), holders } }
        });
        ended.into_iter().chain(queued).collect()
    }

    fn journal(&self) -> &'a SharedList<Happening> {
        self.table.journal()
    }

    /// Finds the last journal line about the client that satisfies `says`.
    fn line(&self, says: impl Fn(&Change) -> bool) -> Option<usize> {
        let lines = before(self.journal(), self.journal().len());
        let mut own = lines.filter(|(_, line)| line.owner == self.owner && says(&line.what));
        own.next().map(|(line, _)| line)
    }

    fn name(&self, owner: Owner) -> NodeName {
        owner.node().map_or(NodeName::Vault, |node| self.names.name(node))
    }

    fn wait(&self, (from, place, to): (Owner, Place, Owner)) -> Wait {
        let resource = self.table.resources()[usize::from(place)].to_string();
        Wait { client: self.name(from), resource, holder: self.name(to) }
    }

    /// Returns the other clients that held the resource just before the journal line `line`.
    fn holders(&self, line: usize) -> Vec<NodeName> {
        let Some(place) = self.table.place(self.resource) else { return Vec::new() };
        let standing = Standing::before(self.journal(), line);
        standing.holders(place).filter(|one| *one != self.owner).map(|one| self.name(one)).collect()
    }

    /// Returns the waits that caused the attempt to be aborted.
    fn waits(&self, cause: Cause, aborted: (u64, u64)) -> Vec<Wait> {
        let is_it = |what: &Change| match what {
            Change::Aborted { transaction, attempt, .. } => (*transaction, *attempt) == aborted,
            _ => false,
        };
        let (Some(line), Some(place)) = (self.line(is_it), self.table.place(self.resource)) else {
            return Vec::new();
        };
        let standing = Standing::before(self.journal(), line);
        match cause {
            Cause::Deadlock => {
                standing.cycle(self.owner).into_iter().map(|wait| self.wait(wait)).collect()
            }
            // The log entry that wounds also grants or queues the older transaction's request.
            Cause::Wounded => {
                let index = self.journal().get(line).map(|line| line.index);
                let after = (line..self.journal().len()).map_while(|line| self.journal().get(line));
                let mut same = after.take_while(|line| Some(line.index) == index);
                let older = same.find_map(|line| match line.what {
                    Change::Granted { place, .. } | Change::Queued { place, .. }
                        if line.owner != self.owner =>
                    {
                        Some((line.owner, place, self.owner))
                    }
                    _ => None,
                });
                older.map(|wait| self.wait(wait)).into_iter().collect()
            }
            Cause::Died | Cause::NoWait | Cause::WaitedTooLong => {
                let others = standing.holders(place).filter(|one| *one != self.owner);
                others.map(|holder| self.wait((self.owner, place, holder))).collect()
            }
        }
    }
}

/// Returns up to `MAX_LINES` journal lines before `line`, nearest first.
fn before(
    journal: &SharedList<Happening>,
    line: usize,
) -> impl Iterator<Item = (usize, &Happening)> {
    let lines = (0..line).rev().take(MAX_LINES);
    lines.filter_map(|line| Some((line, journal.get(line)?)))
}

/// The holders and waiters just before a journal line.
#[derive(Debug, Default)]
struct Standing {
    held: Vec<(Owner, Place)>,
    /// The waiters, latest first.
    awaited: Vec<(Owner, Place)>,
}

impl Standing {
    /// Collects the grants and waits before `line` that had not been released or withdrawn by then.
    fn before(journal: &SharedList<Happening>, line: usize) -> Self {
        let mut standing = Self::default();
        let (mut free, mut idle) = (Vec::new(), Vec::new());
        for (_, line) in before(journal, line) {
            match line.what {
                Change::Granted { place, .. } => {
                    let lock = (line.owner, place);
                    if !free.contains(&lock) && !standing.held.contains(&lock) {
                        standing.held.push(lock);
                    }
                    idle.push(line.owner);
                }
                Change::Released { place, .. } => {
                    let lock = (line.owner, place);
                    if !standing.held.contains(&lock) {
                        free.push(lock);
                    }
                }
                Change::Queued { place, .. } if !idle.contains(&line.owner) => {
                    standing.awaited.push((line.owner, place));
                    idle.push(line.owner);
                }
                Change::Withdrew { .. } => idle.push(line.owner),
                _ => {}
            }
        }
        standing
    }

    fn holders(&self, place: Place) -> impl Iterator<Item = Owner> {
        self.held.iter().filter(move |(_, other)| *other == place).map(|(owner, _)| *owner)
    }

    /// Returns the wait-for edges from `owner`: to the holders of the requested lock, and to the
    /// waiters that requested it earlier.
    fn ahead_of(&self, owner: Owner) -> Vec<(Owner, Place, Owner)> {
        let Some(nth) = self.awaited.iter().position(|(other, _)| *other == owner) else {
            return Vec::new();
        };
        let (_, place) = self.awaited[nth];
        let earlier = self.awaited[nth + 1..].iter().filter(|(_, other)| *other == place);
        let ahead = self.holders(place).chain(earlier.map(|(other, _)| *other));
        ahead.filter(|other| *other != owner).map(|other| (owner, place, other)).collect()
    }

    /// Finds a shortest wait-for cycle through `owner`. The result is empty if there is none.
    fn cycle(&self, owner: Owner) -> Vec<(Owner, Place, Owner)> {
        let mut paths: Vec<Vec<(Owner, Place, Owner)>> = vec![Vec::new()];
        let mut seen = vec![owner];
        while !paths.is_empty() {
            let mut longer = Vec::new();
            for path in paths {
                let last = path.last().map_or(owner, |(.., to)| *to);
                for wait in self.ahead_of(last) {
                    let next = [path.clone(), vec![wait]].concat();
                    if wait.2 == owner {
                        return next;
                    }
                    if !seen.contains(&wait.2) {
                        seen.push(wait.2);
                        longer.push(next);
                    }
                }
            }
            paths = longer;
        }
        Vec::new()
    }
}
