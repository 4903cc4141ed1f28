//! The shadow: an independent model of a table, rebuilt from its journal.
//!
//! The shadow derives each lock's holders and queue from the journal lines alone. It is as simple
//! as possible and shares no logic with the table, so any disagreement points to a bug.

use litemap::LiteMap;

use super::times::Wait;
use crate::protocol::mode::Mode;
use crate::protocol::queue::Grant;
use crate::protocol::table::LockTable;
use crate::protocol::{Owner, Place, Token};

/// A request in a lock's queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Waiting {
    pub owner: Owner,
    /// The client's request number.
    pub request: u64,
    pub mode: Mode,
    /// Whether the client holds the lock in shared mode while it waits.
    pub upgrade: bool,
    /// The number of times that the waiter was overtaken to break a deadlock.
    pub overtaken: u32,
}

/// The holders and the wait queue of one resource.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Lock {
    pub holders: LiteMap<Owner, Grant>,
    /// The waiters, front first.
    pub queue: Vec<Waiting>,
}

impl Lock {
    /// Returns the holders other than `owner` that conflict with `mode`.
    pub(super) fn against(&self, owner: Owner, mode: Mode) -> impl Iterator<Item = Owner> {
        let others = self.holders.iter().filter(move |(other, _)| **other != owner);
        let against = others.filter(move |(_, grant)| !grant.mode.is_compatible(mode));
        against.map(|(other, _)| *other)
    }

    /// Returns the position of `owner` in the queue.
    pub(super) fn position(&self, owner: Owner) -> Option<usize> {
        self.queue.iter().position(|waiting| waiting.owner == owner)
    }

    /// Queues a waiter: an upgrade behind the other upgrades, and any other at the end.
    pub(super) fn enqueue(&mut self, waiting: Waiting) {
        let upgrades = self.queue.iter().take_while(|other| other.upgrade).count();
        let position = if waiting.upgrade { upgrades } else { self.queue.len() };
        self.queue.insert(position, waiting);
    }

    /// Removes `owner` from the queue.
    pub(super) fn dequeue(&mut self, owner: Owner) -> Option<Waiting> {
        self.position(owner).map(|position| self.queue.remove(position))
    }

    /// Returns the first waiter if no holder blocks it, which is a lost wake-up.
    pub(super) fn overlooked(&self) -> Option<Owner> {
        let front = self.queue.first()?;
        self.against(front.owner, front.mode).next().is_none().then_some(front.owner)
    }

    /// Tells whether a table's lock has the same holders and queue.
    fn is(&self, other: &crate::protocol::queue::Lock) -> bool {
        // Most locks have few holders and no waiters, so compare the counts first.
        let counts = (self.holders.len(), u32::try_from(self.queue.len()));
        if counts != (other.holder_count(), Ok(other.queue_length())) {
            return false;
        }
        let mut holders = self.holders.iter().zip(other.holders());
        holders.all(|((owner, grant), theirs)| (*owner, *grant) == theirs)
            && (self.queue.is_empty() || self.is_queue_of(other))
    }

    fn is_queue_of(&self, other: &crate::protocol::queue::Lock) -> bool {
        let waits = |waiting: &Waiting| (waiting.owner, waiting.request, waiting.mode);
        let queue = other.queue().map(|waiter| (waiter.owner, waiter.request, waiter.mode));
        self.queue.iter().map(waits).eq(queue)
    }
}

/// The shadow's state for one client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Person {
    /// The number of the open session, if any.
    pub session: Option<u64>,
    /// The number of the last session that has ended.
    pub ended: u64,
    /// The transaction and attempt that began last.
    pub attempt: (u64, u64),
    /// The transaction's age, from its beginning until it releases all locks.
    pub age: Option<u64>,
    /// The time of the last renewal, in microseconds of true time.
    pub renewed_us: u64,
    /// The earliest time at which the lease may expire, in microseconds of true time.
    pub leased_until_us: u64,
    /// The client's last wait, if its limit is known.
    pub wait: Option<Wait>,
    /// The time worked in this attempt as of the last call, in microseconds.
    pub spent_us: u64,
    /// The number of the last request executed in this session.
    pub last_request: u64,
    /// The latest transaction and attempt in which the client has called.
    pub tried: (u64, u64),
    /// Whether that attempt was aborted.
    pub is_over: bool,
    /// Whether the client has been the youngest of a cycle during this attempt.
    pub was_youngest: bool,
    /// The same as `was_youngest`, for the configured rule if that is not youngest-first.
    pub was_cheapest: bool,
    /// The number of times that this transaction was a victim without being the youngest.
    pub wronged: u32,
    /// The number of times that this transaction was a victim against the configured rule.
    pub misjudged: u32,
}

/// The model of one table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Shadow {
    /// The locks by resource index, up to the last that the journal has named.
    locks: Vec<Lock>,
    pub people: LiteMap<Owner, Person>,
    pub last_token: Token,
    /// The index of the last entry that aborted a victim that was on no cycle of the joined graphs.
    pub needless: Option<u64>,
}

impl Shadow {
    pub(super) fn lock(&mut self, place: Place) -> &mut Lock {
        let place = usize::from(place);
        while self.locks.len() <= place {
            self.locks.push(Lock::default());
        }
        &mut self.locks[place]
    }

    pub(super) fn locks(&self) -> impl Iterator<Item = &Lock> {
        self.locks.iter()
    }

    pub(super) fn person(&mut self, owner: Owner) -> &mut Person {
        self.people.entry(owner).or_default()
    }

    /// Tells whether `owner` holds or waits for any lock.
    pub(super) fn has(&self, owner: Owner) -> bool {
        let mut locks = self.locks.iter();
        locks.any(|lock| lock.holders.contains_key(&owner) || lock.position(owner).is_some())
    }

    /// Returns the locks that `owner` holds, each with its token.
    pub(super) fn held_by(&self, owner: Owner) -> impl Iterator<Item = (Place, Token)> {
        (0..)
            .zip(&self.locks)
            .filter_map(move |(place, lock)| Some((place, lock.holders.get(&owner)?.token)))
    }

    /// Returns all waiting clients.
    pub(super) fn waiting(&self) -> impl Iterator<Item = Owner> {
        self.locks.iter().flat_map(|lock| lock.queue.iter().map(|waiting| waiting.owner))
    }

    /// Returns the clients that `owner` waits for: conflicting waiters ahead and conflicting
    /// holders.
    pub(super) fn waits_for(&self, owner: Owner) -> impl Iterator<Item = Owner> {
        let waits = self.locks().filter_map(move |lock| Some((lock, lock.position(owner)?)));
        waits.flat_map(move |(lock, position)| {
            let (ahead, own) = (&lock.queue[..position], lock.queue[position]);
            let ahead = ahead.iter().filter(move |other| !other.mode.is_compatible(own.mode));
            ahead.map(|other| other.owner).chain(lock.against(owner, own.mode))
        })
    }

    /// Returns the first resource whose lock in `table` differs from the shadow's.
    pub(super) fn difference(&self, table: &LockTable) -> Option<Place> {
        let none = Lock::default();
        for (place, lock) in table.locks() {
            if !self.locks.get(usize::from(place)).unwrap_or(&none).is(lock) {
                return Some(place);
            }
        }
        None
    }
}
