//! A table as it must be, by what its journal says.
//!
//! The journal tells what a table did, line by line, and a shadow is what follows from the lines
//! alone: who holds what, who waits in which order. It is written in the plainest way there is, and
//! shares no code with the table, so that whatever the two disagree about is worth a look.

use litemap::LiteMap;

use super::times::Wait;
use crate::labs::locks::protocol::mode::Mode;
use crate::labs::locks::protocol::queue::Grant;
use crate::labs::locks::protocol::table::LockTable;
use crate::labs::locks::protocol::{Owner, Place, Token};

/// Somebody who waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Waiting {
    pub owner: Owner,
    /// Its number for what it asks.
    pub request: u64,
    pub mode: Mode,
    /// Whether it holds a shared lock meanwhile.
    pub upgrade: bool,
    /// How often somebody was put before it to break a deadlock.
    pub overtaken: u32,
}

/// One lock.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Lock {
    pub holders: LiteMap<Owner, Grant>,
    /// From the front.
    pub queue: Vec<Waiting>,
}

impl Lock {
    /// Those who hold it in conflict with somebody else who wants it in this mode.
    pub(super) fn against(&self, owner: Owner, mode: Mode) -> impl Iterator<Item = Owner> {
        let others = self.holders.iter().filter(move |(other, _)| **other != owner);
        let against = others.filter(move |(_, grant)| !grant.mode.is_compatible(mode));
        against.map(|(other, _)| *other)
    }

    /// Where somebody stands in the queue.
    pub(super) fn position(&self, owner: Owner) -> Option<usize> {
        self.queue.iter().position(|waiting| waiting.owner == owner)
    }

    /// Puts somebody into the queue: upgrades before all that are none.
    pub(super) fn enqueue(&mut self, waiting: Waiting) {
        let upgrades = self.queue.iter().take_while(|other| other.upgrade).count();
        let position = if waiting.upgrade { upgrades } else { self.queue.len() };
        self.queue.insert(position, waiting);
    }

    /// Takes somebody out of the queue.
    pub(super) fn dequeue(&mut self, owner: Owner) -> Option<Waiting> {
        self.position(owner).map(|position| self.queue.remove(position))
    }

    /// Who is first in the queue though nobody who holds the lock is in its way.
    pub(super) fn overlooked(&self) -> Option<Owner> {
        let front = self.queue.first()?;
        self.against(front.owner, front.mode).next().is_none().then_some(front.owner)
    }

    /// Whether a table has it so.
    fn is(&self, other: &crate::labs::locks::protocol::queue::Lock) -> bool {
        // Mostly few hold it, and nobody waits: so they are counted before they are compared.
        let counts = (self.holders.len(), u32::try_from(self.queue.len()));
        if counts != (other.holder_count(), Ok(other.queue_length())) {
            return false;
        }
        let mut holders = self.holders.iter().zip(other.holders());
        holders.all(|((owner, grant), theirs)| (*owner, *grant) == theirs)
            && (self.queue.is_empty() || self.is_queue_of(other))
    }

    fn is_queue_of(&self, other: &crate::labs::locks::protocol::queue::Lock) -> bool {
        let waits = |waiting: &Waiting| (waiting.owner, waiting.request, waiting.mode);
        let queue = other.queue().map(|waiter| (waiter.owner, waiter.request, waiter.mode));
        self.queue.iter().map(waits).eq(queue)
    }
}

/// What is known of a client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Person {
    /// The client's number for its session, if one is open.
    pub session: Option<u64>,
    /// The number of the last one that has ended.
    pub ended: u64,
    /// Its transaction, and the attempt.
    pub attempt: (u64, u64),
    /// How old the transaction is, if it has begun and was not let go of.
    pub age: Option<u64>,
    /// When its session was last renewed, in microseconds of true time.
    pub renewed_us: u64,
    /// Until when its lease lasts at least, in microseconds of true time.
    pub leased_until_us: u64,
    /// Its last wait, if it is known how long that may be.
    pub wait: Option<Wait>,
    /// For how long it had worked in this attempt when it called last, in microseconds.
    pub spent_us: u64,
    /// Its number for what it asked last in this session, and was carried out.
    pub last_request: u64,
    /// The last transaction and attempt in which it has asked.
    pub tried: (u64, u64),
    /// Whether that attempt was aborted.
    pub is_over: bool,
    /// Whether it has been the youngest in a deadlock since its attempt began.
    pub was_youngest: bool,
    /// The same of who should give way by the setting, where that is not the youngest.
    pub was_cheapest: bool,
    /// How often its transaction had to give way in a deadlock though it was not.
    pub wronged: u32,
    /// The same though the setting named somebody else.
    pub misjudged: u32,
}

/// A table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Shadow {
    /// By place, up to the last one that the journal has named.
    locks: Vec<Lock>,
    pub people: LiteMap<Owner, Person>,
    pub last_token: Token,
    /// The last entry that aborted somebody for a deadlock who was in none, of any table.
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

    /// Whether somebody holds anything, or waits for anything.
    pub(super) fn has(&self, owner: Owner) -> bool {
        let mut locks = self.locks.iter();
        locks.any(|lock| lock.holders.contains_key(&owner) || lock.position(owner).is_some())
    }

    /// What somebody holds, and with which token.
    pub(super) fn held_by(&self, owner: Owner) -> impl Iterator<Item = (Place, Token)> {
        (0..)
            .zip(&self.locks)
            .filter_map(move |(place, lock)| Some((place, lock.holders.get(&owner)?.token)))
    }

    /// Everybody who waits.
    pub(super) fn waiting(&self) -> impl Iterator<Item = Owner> {
        self.locks.iter().flat_map(|lock| lock.queue.iter().map(|waiting| waiting.owner))
    }

    /// For whom somebody waits: who holds the lock in conflict with it, and who waits in conflict
    /// before it.
    pub(super) fn waits_for(&self, owner: Owner) -> impl Iterator<Item = Owner> {
        let waits = self.locks().filter_map(move |lock| Some((lock, lock.position(owner)?)));
        waits.flat_map(move |(lock, position)| {
            let (ahead, own) = (&lock.queue[..position], lock.queue[position]);
            let ahead = ahead.iter().filter(move |other| !other.mode.is_compatible(own.mode));
            ahead.map(|other| other.owner).chain(lock.against(owner, own.mode))
        })
    }

    /// A place at which a table is not so.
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
