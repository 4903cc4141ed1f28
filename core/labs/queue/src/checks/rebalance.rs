//! The messages that a change of the ring moves, and those that another placement would move.

use std::rc::Rc;

use super::message::Message;
use crate::protocol::ring::{MAX_BROKERS, Placement, Ring, Table};

/// The effect of one change of the ring on the messages that were unfinished then.
#[derive(Clone, Debug)]
pub(crate) struct Rebalance {
    /// The table before the change.
    pub before: Rc<Table>,
    /// The time of the change, in microseconds.
    pub at_us: u64,
    /// The number of unfinished messages.
    pub all: u64,
    /// The number of messages that each broker has gained.
    pub gained: [u64; MAX_BROKERS],
    /// The number of messages that each broker has lost.
    pub lost: [u64; MAX_BROKERS],
    /// The placement for comparison: modulo, or the ring if modulo is in use.
    pub rival: Placement,
    /// The number of messages that `rival` would have moved. It is 0 if the members are the same.
    pub rival_moved: u64,
}

impl Rebalance {
    /// Counts the `messages` whose owner differs between two tables.
    pub(super) fn of<'a>(
        (before, after): (&Rc<Table>, &Table),
        messages: impl Iterator<Item = &'a Message>,
        at_us: u64,
    ) -> Self {
        let compares = before.ring().members != after.ring().members;
        let is_modulo = after.ring().placement == Placement::Modulo;
        let rival = if is_modulo { Placement::Ring } else { Placement::Modulo };
        // A table for modulo has no points, so the ring needs tables of its own.
        let with_points = |table: &Table| Table::new(Ring { placement: rival, ..*table.ring() }, 0);
        let rings = (compares && is_modulo).then(|| (with_points(before), with_points(after)));
        let (old, new) = rings.as_ref().map_or((&**before, after), |(old, new)| (old, new));

        let (mut gained, mut lost) = ([0; MAX_BROKERS], [0; MAX_BROKERS]);
        let (mut all, mut rival_moved) = (0, 0);
        for message in messages {
            let key = message.content.key;
            let owner = |table: &Table| table.places(key, message.shift).owner;
            let (from, to) = (owner(before), owner(after));
            all += 1;
            if from != to {
                lost[from.index()] += 1;
                gained[to.index()] += 1;
            }
            let rival_owner = |table: &Table| table.places_by(rival, key, 0).owner;
            rival_moved += u64::from(compares && rival_owner(old) != rival_owner(new));
        }
        Self { before: Rc::clone(before), at_us, all, gained, lost, rival, rival_moved }
    }

    /// Returns the number of messages that have changed owner.
    pub(crate) fn moved(&self) -> u64 {
        self.gained.iter().sum()
    }
}
