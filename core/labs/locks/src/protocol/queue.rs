//! One lock, with its holders and its wait queue.
//!
//! The queue is first come, first served. A request that conflicts with a waiter is queued, even if
//! it is compatible with the holders. Otherwise a stream of readers could starve a writer.
//!
//! There are two exceptions to this order. First, an *upgrade* from shared to exclusive goes ahead
//! of all waiters except earlier upgrades. Behind a waiting writer it would deadlock, because that
//! writer waits for the upgrader's shared lock. Second, a reader can *overtake* a writer (be moved
//! ahead of it) to break a deadlock ([`super::graph`]).
//!
//! The queue is a map keyed by position, so that removing a waiter from the middle is cheap. The
//! writers' positions are also kept in a set, so that finding the nearest writer skips the readers
//! in between.

use std::ops::Bound;

use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use super::command::Patience;
use super::mode::Mode;
use super::{Owner, Token};

/// A position in a queue. Lower positions are nearer to the front.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// The part of the queue. Upgrades come before ordinary waiters.
    lane: Lane,
    /// The order of arrival.
    serial: u64,
    /// The order among waiters with the same `serial`. A waiter arrives with [`LAST`]. Readers that
    /// overtake it take its `serial` and get 0, 1, 2 and so on, so they sort ahead of it.
    nth: u32,
}

/// The `nth` of a waiter that has not overtaken another.
const LAST: u32 = u32::MAX;

/// The two parts of a queue, front part first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Lane {
    Upgrade,
    Ordinary,
}

/// A lock as granted to one holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Grant {
    /// The granted mode.
    pub mode: Mode,
    /// The fencing token.
    pub token: Token,
}

/// A request in a lock's queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Waiter {
    /// The waiting client.
    pub owner: Owner,
    /// The number of the waiting request.
    pub request: u64,
    /// The requested mode.
    pub mode: Mode,
    /// Whether the request is an upgrade: the client keeps its shared lock while it waits.
    pub upgrade: bool,
    /// The limit on the wait.
    pub patience: Patience,
}

/// The holders and the wait queue of one resource.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Lock {
    holders: SharedMap<Owner, Grant>,
    /// The number of exclusive holders: at most one, unless a bug is planted.
    exclusive_holders: u32,
    queue: SharedMap<Position, Waiter>,
    /// The positions of the waiters that want the lock exclusively.
    exclusive: SharedSet<Position>,
    /// The number of requests that have ever been queued.
    serial: u64,
}

impl Lock {
    /// Returns the holders and their grants, ordered by owner.
    pub fn holders(&self) -> impl Iterator<Item = (Owner, Grant)> {
        self.holders.iter().map(|(owner, grant)| (*owner, *grant))
    }

    /// Returns the grant of `owner`, if it holds the lock.
    #[must_use]
    pub fn grant_of(&self, owner: Owner) -> Option<Grant> {
        self.holders.get(&owner).copied()
    }

    /// Returns the number of holders.
    #[must_use]
    pub const fn holder_count(&self) -> usize {
        self.holders.len()
    }

    /// Returns the waiters, front first.
    pub fn queue(&self) -> impl DoubleEndedIterator<Item = &Waiter> {
        self.queue.values()
    }

    /// Returns the number of waiters.
    #[must_use]
    pub fn queue_length(&self) -> u32 {
        u32::try_from(self.queue.len()).unwrap_or(u32::MAX)
    }

    /// Returns the waiter at `position`.
    #[must_use]
    pub fn waiter_at(&self, position: Position) -> Option<&Waiter> {
        self.queue.get(&position)
    }

    /// Returns the first waiter and its position.
    #[must_use]
    pub fn front(&self) -> Option<(Position, &Waiter)> {
        self.queue.first().map(|(position, waiter)| (*position, waiter))
    }

    /// Tells whether no waiter is ahead of `position`.
    #[must_use]
    pub fn is_first(&self, position: Position) -> bool {
        self.queue.first().is_none_or(|(first, _)| *first >= position)
    }

    /// Returns the waiters ahead of `position`, nearest first.
    pub fn ahead_of(&self, position: Position) -> impl Iterator<Item = &Waiter> {
        self.queue.range(..position).rev().map(|(_, waiter)| waiter)
    }

    /// Returns the waiters behind `position`, nearest first.
    pub fn behind(&self, position: Position) -> impl Iterator<Item = &Waiter> {
        let range = (Bound::Excluded(position), Bound::Unbounded);
        self.queue.range(range).map(|(_, waiter)| waiter)
    }

    /// Returns the number of waiters ahead of `position`.
    #[must_use]
    pub fn count_ahead(&self, position: Position) -> u32 {
        u32::try_from(self.queue.range(..position).count()).unwrap_or(u32::MAX)
    }

    /// Returns the first waiting writer.
    #[must_use]
    pub fn first_exclusive(&self) -> Option<&Waiter> {
        self.exclusive.first().and_then(|position| self.queue.get(position))
    }

    /// Returns the nearest waiting writer ahead of `position`.
    #[must_use]
    pub fn exclusive_ahead_of(&self, position: Position) -> Option<&Waiter> {
        let nearest = self.exclusive.range(..position).next_back();
        nearest.and_then(|position| self.queue.get(position))
    }

    /// Returns the nearest waiting writer behind `position`.
    #[must_use]
    pub fn exclusive_behind(&self, position: Position) -> Option<&Waiter> {
        let nearest = self.exclusive.range((Bound::Excluded(position), Bound::Unbounded)).next();
        nearest.and_then(|position| self.queue.get(position))
    }

    /// Returns the waiting readers ahead of the first writer.
    pub fn leading_readers(&self) -> impl Iterator<Item = &Waiter> {
        self.queue.values().take_while(|waiter| waiter.mode == Mode::Shared)
    }

    /// Tells whether the lock has an exclusive holder.
    #[must_use]
    pub const fn is_held_exclusively(&self) -> bool {
        self.exclusive_holders > 0
    }

    /// Tells whether `mode` is compatible with all holders other than `owner`.
    #[must_use]
    pub fn is_free_for(&self, owner: Owner, mode: Mode) -> bool {
        let own = self.holders.get(&owner);
        match mode {
            Mode::Exclusive => self.holders.len() == usize::from(own.is_some()),
            Mode::Shared => {
                let own = own.is_some_and(|grant| grant.mode == Mode::Exclusive);
                self.exclusive_holders == u32::from(own)
            }
        }
    }

    /// Tells whether any waiter conflicts with `mode`.
    #[must_use]
    pub fn is_awaited_against(&self, mode: Mode) -> bool {
        match mode {
            Mode::Exclusive => !self.queue.is_empty(),
            Mode::Shared => !self.exclusive.is_empty(),
        }
    }

    /// Returns the number of waiting upgrades.
    #[must_use]
    pub fn waiting_upgrades(&self) -> u32 {
        let upgrades = self.queue.keys().take_while(|position| position.lane == Lane::Upgrade);
        u32::try_from(upgrades.count()).unwrap_or(u32::MAX)
    }

    /// Returns the waiters that a new request would queue behind: all of them or, for an upgrade,
    /// only the other upgrades.
    pub fn ahead_of_newcomer(&self, upgrade: bool) -> impl Iterator<Item = &Waiter> {
        let end = if upgrade { self.after_upgrades() } else { self.next(Lane::Ordinary) };
        self.ahead_of(end)
    }

    /// Returns a position behind all upgrades and ahead of all ordinary waiters.
    const fn after_upgrades(&self) -> Position {
        Position { lane: Lane::Ordinary, serial: 0, nth: 0 }
    }

    const fn next(&self, lane: Lane) -> Position {
        Position { lane, serial: self.serial, nth: LAST }
    }

    /// Appends `waiter` to its part of the queue (upgrades or ordinary waiters), and returns its
    /// position.
    pub(super) fn enqueue(&mut self, waiter: Waiter) -> Position {
        let position = self.next(if waiter.upgrade { Lane::Upgrade } else { Lane::Ordinary });
        self.serial += 1;
        self.put(position, waiter);
        position
    }

    /// Removes and returns the waiter at `position`.
    pub(super) fn dequeue(&mut self, position: Position) -> Option<Waiter> {
        let waiter = self.queue.remove(&position)?;
        if waiter.mode == Mode::Exclusive {
            self.exclusive.remove(&position);
        }
        Some(waiter)
    }

    /// Moves the waiter at `position` directly ahead of the one at `before`, and returns its new
    /// position. The waiter at `before` must not have overtaken another.
    pub(super) fn overtake(&mut self, position: Position, before: Position) -> Option<Position> {
        assert!(before < position, "it goes forward");
        let waiter = self.dequeue(position)?;
        let first = Position { nth: 0, ..before };
        let last = self.queue.range(first..before).next_back();
        let nth = last.map_or(0, |(last, _)| last.nth + 1);
        let position = Position { nth, ..before };
        self.put(position, waiter);
        Some(position)
    }

    fn put(&mut self, position: Position, waiter: Waiter) {
        if waiter.mode == Mode::Exclusive {
            self.exclusive.insert(position);
        }
        let before = self.queue.insert(position, waiter);
        assert!(before.is_none(), "one stands at a position");
    }

    /// Adds `owner` as a holder, or replaces its grant.
    pub(super) fn give(&mut self, owner: Owner, grant: Grant) {
        let before = self.holders.insert(owner, grant);
        let is_exclusive = |grant: Grant| u32::from(grant.mode == Mode::Exclusive);
        self.exclusive_holders += is_exclusive(grant);
        self.exclusive_holders -= before.map_or(0, is_exclusive);
    }

    /// Removes `owner` from the holders, and returns its grant.
    pub(super) fn take(&mut self, owner: Owner) -> Option<Grant> {
        let grant = self.holders.remove(&owner)?;
        self.exclusive_holders -= u32::from(grant.mode == Mode::Exclusive);
        Some(grant)
    }
}
