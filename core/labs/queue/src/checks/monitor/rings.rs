//! Follows the rings that the keeper publishes, and checks which messages each of them moves.

use std::rc::Rc;

use lockstep_framework::check::{Assumption, Now};

use super::QueueMonitor;
use crate::checks::QueueCheck;
use crate::checks::message::Message;
use crate::checks::rebalance::Rebalance;
use crate::protocol::ring::{Placement, Ring, Table};

/// The number of recent rings to keep: a broker that was paused or cut off uses an old one.
const RINGS: usize = 64;

/// The messages moved by the last ring change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moved {
    /// The new ring's epoch.
    pub epoch: u32,
    /// The number of unfinished messages that changed owner.
    pub moved: u64,
    /// The number of unfinished messages at that change.
    pub all: u64,
}

/// The rings that the keeper has published, and what their changes have moved.
#[derive(Clone, Debug, Default)]
pub(super) struct Rings {
    /// The correct tables of the newest rings.
    pub(super) tables: Vec<Rc<Table>>,
    pub(super) moved: Moved,
    /// The last change of the members, unless the points or the placement have changed since.
    pub(super) rebalance: Option<Rc<Rebalance>>,
    /// The newest epoch that `observe` has reacted to.
    pub(super) surveyed: Option<u32>,
    /// Whether the keeper has lost its disk, and then given a used epoch to another ring.
    pub(super) has_reused_epoch: bool,
}

impl QueueMonitor {
    /// Returns the epoch of the newest ring.
    pub(super) fn newest_epoch(&self) -> u32 {
        self.rings.tables.last().map_or(0, |table| table.ring().epoch)
    }

    /// Records a ring if it is the newest, and checks which messages it moves.
    pub(super) fn learn_ring(&mut self, ring: Ring, now: Now) {
        let newest = self.newest_epoch();
        if ring.epoch <= newest {
            return;
        }
        if self.rings.tables.len() == RINGS {
            self.rings.tables.remove(0);
        }
        self.conditions.confirm = self.conditions.confirm.min(ring.members.len());
        self.conditions.was_bounded |= ring.placement == Placement::Bounded;
        let table = Table::new(ring, 0);
        if let Some(before) = self.rings.tables.last() {
            let messages = self.undone().map(|(_, message)| message);
            let rebalance = Rebalance::of((before, &table), messages, now.moment.time_us);
            self.rings.moved =
                Moved { epoch: ring.epoch, moved: rebalance.moved(), all: rebalance.all };
            let old = before.ring();
            if (old.placement, old.points) != (ring.placement, ring.points) {
                self.rings.rebalance = None;
            } else if old.members != ring.members {
                self.rings.rebalance = Some(Rc::new(rebalance));
            }
            if self.moves_others(before, &table) {
                if ring.placement == Placement::Ring {
                    let place = (Some(ring.epoch.into()), None);
                    self.findings.fail(QueueCheck::FewMoves, Vec::new(), place, now);
                } else {
                    self.findings.void(QueueCheck::FewMoves, Assumption::PlacedByCount);
                }
            }
        }
        self.rings.tables.push(Rc::new(table));
    }

    /// Tells whether messages move between brokers that are on both rings. They do if placement
    /// depends on the number of brokers, and must not under consistent hashing with unchanged
    /// points.
    fn moves_others(&self, before: &Table, after: &Table) -> bool {
        let by_count = [Placement::Jump, Placement::Modulo];
        let stay = before.ring().members.intersection(after.ring().members);
        let moves = |message: &Message| {
            let owner = |table: &Table| table.places(message.content.key, message.shift).owner;
            let (from, to) = (owner(before), owner(after));
            from != to && stay.contains(from) && stay.contains(to)
        };
        let by_points = |table: &Table| {
            (table.ring().placement == Placement::Ring).then_some(table.ring().points)
        };
        if by_points(after).is_some() && by_points(after) == by_points(before) {
            return self.undone().any(|(_, message)| message.shift == 0 && moves(message));
        }
        by_count.contains(&after.ring().placement) && self.messages.values().any(moves)
    }
}
