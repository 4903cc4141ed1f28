//! The wait-for graph (Gray and Reuter §7.11).
//!
//! A waiter has a *hard* edge to each holder whose mode conflicts with its own. It has a *soft*
//! edge to each conflicting waiter ahead of it. Such an edge is called soft because reordering the
//! queue can remove it. A cycle is a deadlock, since no client on it can ever get its lock. A
//! client waits for one lock at a time, so all its outgoing edges concern that lock.
//!
//! A queue of n writers has on the order of n² edges, but most are redundant. If C queues behind B,
//! and B behind A, then C reaches A through B and needs no edge of its own. So a search follows
//! only these *near* edges, through which every client still reaches the same clients:
//!
//! - A writer has near edges to the readers directly ahead of it or, if there are none, to the
//!   writer directly ahead.
//! - A reader has a near edge to the nearest writer ahead of it.
//! - A waiter with no writer ahead of it has near edges to the conflicting holders.
//!
//! There are fewer than two near edges per waiter, plus one per holder of each lock. So the cost of
//! a cycle test grows only with the number of reachable clients.
//!
//! The test searches forwards (whom does the client wait for?) and backwards (who waits for the
//! client?) in alternate steps. It stops when either search ends. The backward search often ends at
//! once, because no client waits for the newest member of a long queue. The first few steps go
//! forwards only, because most chains of waiting clients are short.
//!
//! Near edges are not enough to choose a victim. A cycle of near edges may run along a queue, from
//! waiter to waiter. Aborting a waiter in the middle is useless, because the waiter behind it still
//! waits for the holder. Such waiters form a *detour*, and [`cycle_within`] leaves them out.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::command::Edge;
use super::mode::Mode;
use super::queue::{Lock, Position, Waiter};
use super::session::Session;
use super::table::LockTable;
use super::{Owner, Place};

/// The edges that a search follows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sight {
    /// All edges.
    #[default]
    Full,
    /// Only hard edges, for [`super::bug::Bug::BlindToQueues`].
    Blind,
}

/// Returns all edges that leave `from`, ordered by target. A client that waits for an upgrade can
/// be both a conflicting holder and a waiter ahead. The edge to it is then hard.
#[must_use]
pub fn edges_of(table: &LockTable, from: Owner) -> Vec<Edge> {
    let Some(wait) = Wait::of(table, from) else { return Vec::new() };
    let request = wait.waiter.request;
    let mut edges: BTreeMap<Owner, bool> = BTreeMap::new();
    let against = |other: &&Waiter| !other.mode.is_compatible(wait.waiter.mode);
    let ahead = wait.lock.ahead_of(wait.position).filter(against);
    edges.extend(ahead.map(|other| (other.owner, true)));
    edges.extend(wait.holders().map(|holder| (holder, false)));
    edges.into_iter().map(|(to, soft)| Edge { from, to, request, soft }).collect()
}

/// Returns the edge from `from` to `to`, if there is one.
#[must_use]
pub fn edge(table: &LockTable, from: Owner, to: Owner) -> Option<Edge> {
    let Wait { place, position, lock, waiter } = Wait::of(table, from)?;
    let Waiter { request, mode, .. } = *waiter;
    let held = lock.grant_of(to).filter(|_| from != to);
    let hard = held.is_some_and(|grant| !grant.mode.is_compatible(mode));
    let waits = table.session(to).and_then(|session| session.waiting);
    let ahead = waits.filter(|(at, before)| *at == place && *before < position);
    let other = ahead.and_then(|(_, before)| lock.waiter_at(before));
    let soft = other.is_some_and(|other| !other.mode.is_compatible(mode));
    (hard || soft).then_some(Edge { from, to, request, soft: !hard })
}

/// A waiter, with its lock and its position in the queue.
struct Wait<'a> {
    place: Place,
    position: Position,
    lock: &'a Lock,
    waiter: &'a Waiter,
}

impl<'a> Wait<'a> {
    fn of(table: &'a LockTable, owner: Owner) -> Option<Self> {
        let (place, position) = table.session(owner)?.waiting?;
        let lock = table.lock(place)?;
        Some(Self { place, position, lock, waiter: lock.waiter_at(position)? })
    }

    /// Returns the other holders whose mode conflicts with the waiter's.
    fn holders(&self) -> impl Iterator<Item = Owner> + use<'a> {
        let Waiter { owner, mode, .. } = *self.waiter;
        let against = self.lock.holders().filter(move |(_, grant)| !grant.mode.is_compatible(mode));
        let none = mode == Mode::Shared && !self.lock.is_held_exclusively();
        let against = (!none).then_some(against).into_iter().flatten();
        against.map(|(holder, _)| holder).filter(move |holder| *holder != owner)
    }
}

/// Returns the targets of the near edges that leave `owner`.
fn near(table: &LockTable, owner: Owner, sight: Sight) -> Vec<Owner> {
    let Some(wait) = Wait::of(table, owner) else { return Vec::new() };
    // The first in the queue waits only for the holders.
    if sight == Sight::Blind || wait.lock.is_first(wait.position) {
        return wait.holders().collect();
    }
    let nearest = wait.lock.exclusive_ahead_of(wait.position).map(|other| other.owner);
    match (wait.waiter.mode, nearest) {
        (Mode::Shared, Some(writer)) => vec![writer],
        (Mode::Shared, None) => wait.holders().collect(),
        (Mode::Exclusive, nearest) => {
            let readers = wait.lock.ahead_of(wait.position);
            let readers = readers.take_while(|other| other.mode == Mode::Shared);
            let mut found: Vec<Owner> = readers.map(|other| other.owner).collect();
            match nearest {
                Some(_) if !found.is_empty() => {}
                Some(writer) => found.push(writer),
                None => found.extend(wait.holders()),
            }
            found
        }
    }
}

/// Returns the clients that have a near edge to `owner`.
fn near_back(table: &LockTable, owner: Owner, sight: Sight) -> Vec<Owner> {
    let Some(session) = table.session(owner) else { return Vec::new() };
    let mut found = Vec::new();
    let held = session.held.iter().filter_map(|place| table.lock(*place));
    for lock in held.filter(|lock| lock.queue_length() > 0) {
        let Some(grant) = lock.grant_of(owner) else { continue };
        if sight == Sight::Blind {
            let against = lock.queue().filter(|other| !other.mode.is_compatible(grant.mode));
            found.extend(against.map(|other| other.owner).filter(|other| *other != owner));
            continue;
        }
        found.extend(lock.first_exclusive().map(|it| it.owner).filter(|other| *other != owner));
        if grant.mode == Mode::Exclusive {
            found.extend(lock.leading_readers().map(|it| it.owner));
        }
    }
    if sight == Sight::Full {
        found.extend(near_behind(table, session));
    }
    found
}

/// Returns the waiters that queue behind this session's client and have a near edge to it.
fn near_behind(table: &LockTable, session: &Session) -> Vec<Owner> {
    let waiting = session.waiting;
    let Some((lock, position, waiter)) = waiting.and_then(|(place, position)| {
        // A lone waiter has no waiter behind it.
        let lock = table.lock(place).filter(|lock| lock.queue_length() > 1)?;
        Some((lock, position, lock.waiter_at(position)?))
    }) else {
        return Vec::new();
    };
    let readers: Vec<Owner> = match waiter.mode {
        Mode::Shared => Vec::new(),
        Mode::Exclusive => {
            let behind = lock.behind(position);
            behind.take_while(|it| it.mode == Mode::Shared).map(|it| it.owner).collect()
        }
    };
    if readers.is_empty() {
        return lock.exclusive_behind(position).map(|it| it.owner).into_iter().collect();
    }
    readers
}

/// The number of forward steps before a cycle test also searches backwards.
const HEAD_START: usize = 4;

/// A breadth-first search from one owner, in one direction.
struct Search<'a> {
    start: Owner,
    next: &'a dyn Fn(Owner) -> Vec<Owner>,
    seen: BTreeSet<Owner>,
    waiting: VecDeque<Owner>,
}

/// The result of one step of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reached {
    /// More owners may be reachable.
    Some,
    /// All reachable owners have been visited.
    All,
    /// The search has returned to its start, which is therefore on a cycle.
    Start,
}

impl Reached {
    /// Tells whether the start is on a cycle, or returns `None` if that is not known yet.
    const fn is_cycle(self) -> Option<bool> {
        match self {
            Self::Some => None,
            Self::All => Some(false),
            Self::Start => Some(true),
        }
    }
}

impl<'a> Search<'a> {
    fn new(start: Owner, next: &'a dyn Fn(Owner) -> Vec<Owner>) -> Self {
        Self { start, next, seen: BTreeSet::new(), waiting: VecDeque::from([start]) }
    }

    fn step(&mut self) -> Reached {
        let Some(owner) = self.waiting.pop_front() else { return Reached::All };
        let mut reached = Reached::Some;
        for next in (self.next)(owner) {
            if self.seen.insert(next) {
                if next == self.start {
                    reached = Reached::Start;
                } else {
                    self.waiting.push_back(next);
                }
            }
        }
        reached
    }
}

/// Tells whether `owner` is on a cycle of the wait-for graph.
#[must_use]
pub fn is_on_cycle(table: &LockTable, owner: Owner) -> bool {
    is_on_cycle_seen(table, owner, Sight::Full)
}

/// Tells whether `owner` is on a cycle of the edges that `sight` includes.
#[must_use]
pub fn is_on_cycle_seen(table: &LockTable, owner: Owner, sight: Sight) -> bool {
    if table.session(owner).is_none_or(|session| session.waiting.is_none()) {
        return false;
    }
    let (ahead, back) = (|owner| near(table, owner, sight), |owner| near_back(table, owner, sight));
    let (mut ahead, mut back) = (Search::new(owner, &ahead), Search::new(owner, &back));
    let mut known = (0..HEAD_START).find_map(|_| ahead.step().is_cycle());
    while known.is_none() {
        known = back.step().is_cycle().or_else(|| ahead.step().is_cycle());
    }
    known == Some(true)
}

/// Tells whether `owner` waits, directly or indirectly, for one of `goals`.
#[must_use]
pub fn reaches(table: &LockTable, owner: Owner, goals: &[Owner]) -> bool {
    let ahead = |owner| near(table, owner, Sight::Full);
    let mut search = Search::new(owner, &ahead);
    while search.step() != Reached::All {}
    goals.iter().any(|goal| search.seen.contains(goal))
}

/// Finds a shortest cycle of near edges through `start`. If `within` is given, the search visits
/// only those owners.
///
/// The result leaves out detours (see the module's comment). So it may lack `start`, and it may
/// begin with any member.
#[must_use]
pub fn cycle_within(
    table: &LockTable,
    start: Owner,
    within: Option<&BTreeSet<Owner>>,
    sight: Sight,
) -> Option<Vec<Owner>> {
    // Search breadth first: from each client, go on to the clients that it waits for.
    let mut from: BTreeMap<Owner, Owner> = BTreeMap::new();
    let mut waiting = VecDeque::from([start]);
    while let Some(owner) = waiting.pop_front() {
        let next = near(table, owner, sight);
        for next in next.into_iter().filter(|next| within.is_none_or(|set| set.contains(next))) {
            // The search is back at its start: the way here is a cycle.
            if next == start {
                let mut cycle = vec![owner];
                while let Some(before) = cycle.last().and_then(|last| from.get(last)) {
                    cycle.push(*before);
                }
                cycle.reverse();
                return Some(without_detours(table, &cycle));
            }
            if let Entry::Vacant(unseen) = from.entry(next) {
                unseen.insert(owner);
                waiting.push_back(next);
            }
        }
    }
    None
}

/// Removes a cycle's detours: the waiters that the cycle only passes on its way along a queue.
///
/// The cycle splits into stretches, one per queue. A stretch enters the queue at a waiter W,
/// follows soft edges, and leaves by a hard edge to a holder H. If W has its own edge to H, only W
/// is kept. Otherwise W and H are both readers, and W waits for H only through the stretch's last
/// member, a writer. Then that writer is kept too.
fn without_detours(table: &LockTable, cycle: &[Owner]) -> Vec<Owner> {
    let length = cycle.len();
    let next = |at: usize| cycle[(at + 1) % length];
    let is_hard = |at: usize| edge(table, cycle[at], next(at)).is_some_and(|edge| !edge.soft);
    // Soft edges lead towards the front of a queue, so every cycle has a hard edge.
    let Some(hard) = (0..length).find(|at| is_hard(*at)) else { return cycle.to_vec() };
    let mut short = Vec::new();
    let mut entered = None;
    for at in (1..=length).map(|step| (hard + step) % length) {
        let enters = *entered.get_or_insert(cycle[at]);
        if is_hard(at) {
            short.push(enters);
            if enters != cycle[at] && edge(table, enters, next(at)).is_none() {
                short.push(cycle[at]);
            }
            entered = None;
        }
    }
    short
}

/// Returns the strongly connected components of `among` that contain a cycle.
///
/// This is Tarjan's algorithm ("Depth-first search and linear graph algorithms", 1972), without
/// recursion.
#[must_use]
pub fn knots(
    table: &LockTable,
    among: impl IntoIterator<Item = Owner>,
    sight: Sight,
) -> Vec<BTreeSet<Owner>> {
    let mut walk = Walk {
        table,
        sight,
        among: among.into_iter().collect(),
        low: BTreeMap::new(),
        stack: Vec::new(),
        knots: Vec::new(),
    };
    for start in walk.among.clone() {
        if !walk.low.contains_key(&start) {
            walk.from(start);
        }
    }
    walk.knots
}

/// A depth-first walk over the graph.
struct Walk<'a> {
    table: &'a LockTable,
    sight: Sight,
    among: BTreeSet<Owner>,
    /// Each visited owner's low-link: the lowest visit number on the stack that it is known to
    /// reach. `None` once the owner has left the stack.
    low: BTreeMap<Owner, Option<u64>>,
    stack: Vec<Owner>,
    knots: Vec<BTreeSet<Owner>>,
}

/// An owner that is being visited, with its visit number and its unexplored successors.
struct Visit {
    owner: Owner,
    number: u64,
    left: Vec<Owner>,
}

impl Walk<'_> {
    fn visit(&mut self, owner: Owner) -> Visit {
        let number = self.low.len() as u64;
        self.low.insert(owner, Some(number));
        self.stack.push(owner);
        Visit { owner, number, left: near(self.table, owner, self.sight) }
    }

    fn lower(&mut self, owner: Owner, number: Option<u64>) {
        if let (Some(Some(low)), Some(number)) = (self.low.get_mut(&owner), number) {
            *low = number.min(*low);
        }
    }

    fn from(&mut self, start: Owner) {
        let mut path = vec![self.visit(start)];
        while let Some(visit) = path.last_mut() {
            let owner = visit.owner;
            if let Some(next) = visit.left.pop() {
                if !self.among.contains(&next) {
                    continue;
                }
                match self.low.get(&next) {
                    Some(number) => self.lower(owner, *number),
                    None => path.push(self.visit(next)),
                }
                continue;
            }
            let (number, low) = (visit.number, self.low[&owner]);
            path.pop();
            if low == Some(number) {
                self.close(owner);
            }
            if let Some(visit) = path.last() {
                let number = self.low[&owner];
                self.lower(visit.owner, number);
            }
        }
    }

    /// Pops the stack down to `root`. The popped owners form one strongly connected component.
    fn close(&mut self, root: Owner) {
        let mut knot = BTreeSet::new();
        while let Some(owner) = self.stack.pop() {
            self.low.insert(owner, None);
            knot.insert(owner);
            if owner == root {
                break;
            }
        }
        if knot.len() > 1 {
            self.knots.push(knot);
        }
    }
}
