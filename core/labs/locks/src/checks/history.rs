//! The clients' history, checked for linearizability against one fenced read-write lock per
//! resource.
//!
//! A client sees calls and answers, but not the moment at which it loses a lock: by an abort, by a
//! lease expiry, or because its new session after a crash ended the old one. So each loss enters
//! the history as an operation of the environment, at the instant when its log entry was first
//! applied. The log also settles the lock requests that the client abandoned or forgot: one that
//! was granted has returned, and any other had no effect. So few operations stay pending, and the
//! search for an order, which is exponential in their number, is nearly linear.
//!
//! The model ([`FencedLock`]) has either several shared holders or one exclusive holder. Each grant
//! has a higher token than all earlier ones, and a repeated request for a held lock gets the same
//! token. The model has no queue: a request takes effect when it is granted, and one that was
//! refused because of a conflict, or timed out, is left out.
//!
//! Linearizability is local, so each resource is checked separately. A release of all locks counts
//! as one release per resource, each at some time between the call and its return. That is slightly
//! weaker than the table's guarantee.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use lockstep_framework::check::linearizability::{Model, Operation};
use lockstep_kernel::shared::SharedList;
use lockstep_raft::store::Text;

use super::monitor::{Move, Moved};
use crate::protocol::client::record;
use crate::protocol::client::record::{HistoryEntry, Outcome};
use crate::protocol::command::{Answer, Refusal, TableRequest};
use crate::protocol::mode::Mode;
use crate::protocol::{Owner, Resource, Token};

/// A fenced read-write lock.
#[derive(Clone, Debug)]
pub struct FencedLock;

/// An operation on a lock.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Act {
    /// The resource.
    pub resource: Resource,
    /// The client that gains or loses the lock.
    pub owner: Owner,
    /// The client's request number, or `None` for a loss.
    pub request: Option<u64>,
    /// The kind of operation.
    pub what: Deed,
}

/// A kind of operation on a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Deed {
    /// The lock is granted.
    Take {
        /// The granted mode.
        mode: Mode,
        /// The grant's fencing token.
        token: Token,
        /// Whether the request is an upgrade, which only a holder can make.
        upgrade: bool,
    },
    /// An exclusive lock becomes shared.
    Downgrade,
    /// The client releases the lock.
    Release,
    /// The client releases the lock, if it holds it.
    ReleaseAny,
    /// The lock is revoked, if the client holds it.
    Lose,
}

impl fmt::Display for Act {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.what {
            Deed::Take { mode, token, upgrade: false } => {
                write!(formatter, "lock {} {} as {token}", self.resource, mode.letter())
            }
            Deed::Take { token, upgrade: true, .. } => {
                write!(formatter, "upgrade {} as {token}", self.resource)
            }
            Deed::Downgrade => write!(formatter, "downgrade {}", self.resource),
            Deed::Release | Deed::ReleaseAny => write!(formatter, "release {}", self.resource),
            Deed::Lose => write!(formatter, "lose {}", self.resource),
        }
    }
}

/// The model's answer to an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reply {
    /// The operation succeeded.
    Done,
    /// The client does not hold the lock.
    NotHeld,
    /// The client does not hold the lock exclusively.
    NotExclusive,
    /// The operation is impossible in this state, or with this token.
    Impossible,
}

impl fmt::Display for Reply {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Done => "done",
            Self::NotHeld => "not held",
            Self::NotExclusive => "not exclusive",
            Self::Impossible => "impossible",
        })
    }
}

/// The state of the model lock.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct State {
    holders: BTreeMap<Owner, (Mode, Token)>,
    /// The token of the last grant.
    last: Token,
    /// The number of each client's last request that changed the state.
    asked: BTreeMap<Owner, u64>,
}

impl State {
    /// Applies `act`. Any reply but `Done` leaves the state unchanged.
    fn act(&mut self, act: &Act) -> Reply {
        let owner = act.owner;
        let held = self.holders.get(&owner).copied();
        match (act.what, held) {
            (Deed::Take { upgrade: true, .. }, None) => Reply::NotHeld,
            (Deed::Take { mode, token, .. }, held) => self.take(owner, held, (mode, token)),
            (Deed::Downgrade, Some((Mode::Exclusive, token))) => {
                self.holders.insert(owner, (Mode::Shared, token));
                Reply::Done
            }
            (Deed::Downgrade, _) => Reply::NotExclusive,
            (Deed::Release, None) => Reply::NotHeld,
            (Deed::Release | Deed::ReleaseAny | Deed::Lose, _) => {
                self.holders.remove(&owner);
                Reply::Done
            }
        }
    }

    fn take(
        &mut self,
        owner: Owner,
        held: Option<(Mode, Token)>,
        (mode, token): (Mode, Token),
    ) -> Reply {
        if let Some((own, same)) = held
            && own.covers(mode)
        {
            return if same == token { Reply::Done } else { Reply::Impossible };
        }
        let mut others = self.holders.iter().filter(|(other, _)| **other != owner);
        if token <= self.last || others.any(|(_, (other, _))| !other.is_compatible(mode)) {
            return Reply::Impossible;
        }
        self.holders.insert(owner, (mode, token));
        self.last = token;
        Reply::Done
    }
}

impl Model for FencedLock {
    type Action = Act;
    type Answer = Reply;
    type State = State;

    fn key(act: &Act) -> Option<&Text> {
        Some(&act.resource)
    }

    /// Applies the rules of the lock [table], implemented independently and without a queue. A
    /// request that comes after a later request of the same client is too late.
    ///
    /// [table]: crate::protocol::table
    fn apply(state: &State, act: &Act) -> (State, Reply) {
        let last = state.asked.get(&act.owner).copied();
        if act.request.is_some_and(|request| last.is_some_and(|last| request < last)) {
            return (state.clone(), Reply::Impossible);
        }
        let mut next = state.clone();
        let reply = next.act(act);
        if next != *state
            && let Some(request) = act.request
        {
            next.asked.insert(act.owner, request);
        }
        (next, reply)
    }
}

/// The known history of one cluster's table.
#[derive(Clone, Copy, Debug)]
pub struct Known<'a> {
    /// The resources, by index.
    pub resources: &'a [Resource],
    /// The grants and revocations, with their times.
    pub moves: &'a SharedList<Moved>,
    /// The time from which the table's history is unknown, in microseconds.
    pub until_us: Option<u64>,
}

impl Known<'_> {
    /// Tells whether the table's history is known at `at_us`.
    fn reaches(&self, at_us: u64) -> bool {
        self.until_us.is_none_or(|until_us| at_us < until_us)
    }
}

/// Builds the history from the clients' records, as far as the tables' histories are known.
#[must_use]
pub fn history<'a>(
    clients: impl Iterator<Item = (Owner, &'a SharedList<HistoryEntry>)>,
    tables: &[Known<'_>],
) -> Vec<Operation<FencedLock>> {
    let mut history = Vec::new();
    let mut grants = Vec::new();
    for table in tables {
        let mut given = BTreeMap::new();
        for moved in table.moves.iter() {
            let Some(resource) = table.resources.get(usize::from(moved.place)) else { continue };
            match moved.what {
                Move::Given { request, mode, token } => {
                    given.entry((moved.owner, request)).or_insert((moved.at_us, mode, token));
                }
                Move::Taken => history.push(Operation {
                    client: "log".into(),
                    action: Act {
                        resource: resource.clone(),
                        owner: moved.owner,
                        request: None,
                        what: Deed::Lose,
                    },
                    called: moved.at_us,
                    returned: Some(moved.at_us),
                    answer: Some(Reply::Done),
                }),
            }
        }
        grants.push(given);
    }
    for (owner, record) in clients {
        let mut client = Client {
            owner,
            name: owner.0.to_string().into(),
            tables,
            grants: &grants,
            touched: BTreeSet::new(),
            history: &mut history,
        };
        record.iter().for_each(|operated| client.enter(operated));
    }
    history
}

/// The first grant of each request, by owner and request number: its time, mode and token.
type Grants = BTreeMap<(Owner, u64), (u64, Mode, Token)>;

/// The conversion of one client's record into operations.
struct Client<'a> {
    owner: Owner,
    name: Text,
    tables: &'a [Known<'a>],
    grants: &'a [Grants],
    /// The resources requested since the client last released all locks, each with its cluster.
    touched: BTreeSet<(u8, Resource)>,
    history: &'a mut Vec<Operation<FencedLock>>,
}

/// The time of a call and, if known, the time of its return and the reply.
type Seen = (u64, Option<(u64, Reply)>);

impl Client<'_> {
    fn enter(&mut self, operated: &HistoryEntry) {
        let record::Operation::Call { group, request, ref ask, .. } = operated.operation else {
            return;
        };
        let Some(table) = self.tables.get(usize::from(group)) else { return };
        let called = operated.invoked_us;
        if !table.reaches(called) {
            return;
        }
        let known = operated.completed_us.filter(|returned| table.reaches(*returned));
        let answer = match &operated.outcome {
            Outcome::Answered(answer) => known.map(|returned| (returned, answer)),
            Outcome::Pending | Outcome::Judged(_) | Outcome::Unknown => None,
        };
        match ask {
            TableRequest::Acquire { resource, .. } => {
                self.take((group, request), resource, false, (called, known, answer));
            }
            TableRequest::Upgrade { resource, .. } => {
                self.take((group, request), resource, true, (called, known, answer));
            }
            TableRequest::Downgrade { resource } => {
                let reply = answer.and_then(|(returned, answer)| match answer {
                    Answer::Downgraded { .. } => Some((returned, Reply::Done)),
                    Answer::Refused(Refusal::NotExclusive) => Some((returned, Reply::NotExclusive)),
                    _ => None,
                });
                self.push(resource, request, Deed::Downgrade, (called, reply));
            }
            TableRequest::Release { resource } => {
                let reply = answer.and_then(|(returned, answer)| match answer {
                    Answer::Released { .. } => Some((returned, Reply::Done)),
                    Answer::Refused(Refusal::NotHeld) => Some((returned, Reply::NotHeld)),
                    _ => None,
                });
                self.push(resource, request, Deed::Release, (called, reply));
            }
            TableRequest::ReleaseAll => {
                let reply = answer.and_then(|(returned, answer)| {
                    matches!(answer, Answer::Released { .. }).then_some((returned, Reply::Done))
                });
                self.release_all((group, request), (called, reply));
            }
            TableRequest::KeepAlive | TableRequest::Graph => {}
        }
    }

    fn take(
        &mut self,
        (group, request): (u8, u64),
        resource: &Resource,
        upgrade: bool,
        (called, known, answer): (u64, Option<u64>, Option<(u64, &Answer)>),
    ) {
        self.touched.insert((group, resource.clone()));
        let granted = self.grants[usize::from(group)].get(&(self.owner, request));
        let (what, returned, reply) = match answer {
            Some((returned, Answer::Granted { token, mode })) => {
                (Deed::Take { mode: *mode, token: *token, upgrade }, returned, Reply::Done)
            }
            Some((returned, Answer::Refused(Refusal::NothingToUpgrade))) => {
                let mode = Mode::Exclusive;
                (Deed::Take { mode, token: Token::MAX, upgrade }, returned, Reply::NotHeld)
            }
            // The client saw no grant, but the log may hold one.
            Some(_) | None => match granted {
                Some((at_us, mode, token)) => {
                    let returned = known.map_or(*at_us, |returned| returned.max(*at_us));
                    let (mode, token) = (*mode, *token);
                    (Deed::Take { mode, token, upgrade }, returned, Reply::Done)
                }
                None => return,
            },
        };
        self.push(resource, request, what, (called, Some((returned, reply))));
    }

    fn release_all(&mut self, (group, request): (u8, u64), seen: Seen) {
        let touched: Vec<(u8, Resource)> =
            self.touched.iter().filter(|(of, _)| *of == group).cloned().collect();
        for entry in touched {
            self.push(&entry.1, request, Deed::ReleaseAny, seen);
            if seen.1.is_some() {
                self.touched.remove(&entry);
            }
        }
    }

    fn push(&mut self, resource: &Resource, request: u64, what: Deed, (called, reply): Seen) {
        let action =
            Act { resource: resource.clone(), owner: self.owner, request: Some(request), what };
        self.history.push(Operation {
            client: self.name.clone(),
            action,
            called,
            returned: reply.map(|(returned, _)| returned),
            answer: reply.map(|(_, reply)| reply),
        });
    }
}
