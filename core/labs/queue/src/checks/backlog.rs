//! The waiting messages as of the last inspection in a fault-free period.
//!
//! An overloaded queue has a backlog that grows with the run, and a fault-free period has an
//! inspection every few seconds. Reading the whole backlog each time would take quadratic time. So
//! an inspection reviews only the messages that may have changed since the previous one, if those
//! are fewer.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use crate::protocol::record::{Id, Turn};
use crate::protocol::ring::MAX_BROKERS;

/// A deliverable message that no consumer holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Free {
    pub owner: NodeId,
    pub turn: Turn,
    /// The number of deliveries so far.
    pub deliveries: u32,
    /// Whether the owner has the message.
    pub is_at_owner: bool,
}

/// The waiting messages that a check may object to. Copies share what has not changed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Backlog {
    free: SharedMap<Id, Free>,
    /// The free messages of each owner, in the order of delivery.
    by_turn: [SharedSet<(Turn, Id)>; MAX_BROKERS],
    /// The messages that are not on exactly those brokers to which they belong.
    misplaced: SharedSet<Id>,
}

impl Backlog {
    /// Records the result of reviewing a message.
    pub(super) fn set(&mut self, id: Id, free: Option<Free>, is_misplaced: bool) {
        let before = match free {
            Some(free) => self.free.insert(id, free),
            None => self.free.remove(&id),
        };
        if let Some(Free { owner, turn, .. }) = before {
            self.by_turn[owner.index()].remove(&(turn, id));
        }
        if let Some(Free { owner, turn, .. }) = free {
            self.by_turn[owner.index()].insert((turn, id));
        }
        if is_misplaced { self.misplaced.insert(id) } else { self.misplaced.remove(&id) }
    }

    /// Records that a message was not free after all.
    pub(super) fn take(&mut self, id: Id) {
        if self.free.contains_key(&id) {
            self.set(id, None, self.misplaced.contains(&id));
        }
    }

    /// Finds the lowest message that has been free since `before` although it could have been
    /// delivered: a consumer `idled`, or its owner has `delivered` a later one. Returns its owner
    /// too. `was_due` tells whether a message of `before` was to be delivered then.
    pub(super) fn passed_over(
        &self,
        before: &Self,
        was_due: impl Fn(&Free) -> bool,
        idled: bool,
        delivered: &[Option<Turn>; MAX_BROKERS],
    ) -> Option<(Id, NodeId)> {
        let still_free = |id: &Id| {
            let (now, then) = (self.free.get(id)?, before.free.get(id)?);
            (now.deliveries == then.deliveries && was_due(then)).then_some((*id, now.owner))
        };
        if idled {
            return self.free.keys().find_map(still_free);
        }
        let owners = self.by_turn.iter().zip(delivered);
        let overtaken = owners.filter_map(|(free, last)| Some(free.range(..((*last)?, Id::FIRST))));
        overtaken.flatten().filter_map(|(_, id)| still_free(id)).min()
    }

    /// Lists the messages that are not on the brokers of their keys.
    pub(super) fn misplaced(&self) -> impl Iterator<Item = Id> {
        self.misplaced.iter().copied()
    }

    /// Tells whether a message that was misplaced in `before` no longer is.
    pub(super) fn has_placed_any(&self, before: &Self) -> bool {
        before.misplaced.iter().any(|id| !self.misplaced.contains(id))
    }

    /// Lists the messages that were misplaced in `before`, and still are.
    pub(super) fn still_misplaced(&self, before: &Self) -> impl Iterator<Item = Id> {
        self.misplaced().filter(|id| before.misplaced.contains(id))
    }
}

/// A backlog, with the data needed to update it at the next inspection.
#[derive(Clone, Debug, Default)]
pub(super) struct Tracked {
    pub backlog: Backlog,
    /// The messages to review at the next inspection, besides those in new file entries.
    pub stale: Vec<Id>,
    /// The number of entries of each broker's file that the backlog accounts for.
    pub written: [usize; MAX_BROKERS],
}
