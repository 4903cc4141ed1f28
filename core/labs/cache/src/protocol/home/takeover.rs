//! A home's part in moving a *shard* (a group of lines) from a failed home to its *successor*. The
//! numbered rules are in [`store`](crate::protocol::store).

use lockstep_kernel::process::NodeId;

use super::{Home, HomeLine};
use crate::protocol::address::{Line, Words};
use crate::protocol::assignment::Assignment;
use crate::protocol::lease::Tenancy;
use crate::protocol::message::Message;
use crate::protocol::outlet::Outlet;
use crate::protocol::state::DirectoryState;
use crate::protocol::store::{Holder, SavedLine};

impl Home {
    /// Returns the assignment as this home knows it.
    #[must_use]
    pub const fn assignment(&self) -> &Assignment {
        &self.assignment
    }

    /// Tells whether this home currently serves `line`.
    #[must_use]
    pub const fn serves(&self, line: Line) -> bool {
        self.served & line.bit() != 0
    }

    /// Lists the lines that this home serves.
    pub(super) fn served_lines(&self) -> impl Iterator<Item = Line> + use<> {
        let served = self.served;
        let lines = u8::try_from(self.lines.len()).expect("a memory has at most 64 lines");
        (0..lines).map(Line).filter(move |line| served & line.bit() != 0)
    }

    /// Sets the contents of memory at the start of a run.
    pub(in crate::protocol) fn preset(&mut self, memory: &[Words]) {
        for line in self.served_lines() {
            self.line_mut(line).words = memory[line.index()];
        }
    }

    /// Returns the home after a crash in a run with a store: it keeps its settings, but no lines.
    pub(in crate::protocol) fn emptied(&self) -> Self {
        let (setup, lines) = (self.setup, self.lines.len());
        let lines = u8::try_from(lines).expect("a memory has at most 64 lines");
        let mut home = Self::new(setup.node, setup.placement, lines, setup.features);
        // Session numbers start at 1. With 0 here, the home treats each cache's next renewal as the
        // start of a new session.
        home.tenancies.fill(Tenancy { number: 0, heard_us: None });
        Self { setup, served: 0, unexpected: self.unexpected, ..home }
    }

    /// Tells whether [`Self::saved_lines`] may have changed in this event. Without leases the
    /// answer is always `true`, because any message can change a session number, and those are
    /// saved too.
    pub(in crate::protocol) const fn may_have_changed(&self) -> bool {
        self.touched != 0 || !self.setup.variant().leases
    }

    /// Lists the state that the store must keep for a successor.
    pub(in crate::protocol) fn saved_lines(&self) -> impl Iterator<Item = SavedLine> {
        let holder =
            |cache: NodeId| Holder { cache, session: self.tenancies[cache.index()].number };
        self.served_lines().map(move |line| {
            let HomeLine { state, owner, words, open, .. } = *self.line(line);
            // In `S_D`, memory still lacks the previous owner's data. The reader may already have
            // that data, so list the reader as a holder too.
            let reader = open.filter(|grant| !grant.orphaned && state == DirectoryState::S_D);
            let receiver = owner.or(reader.map(|grant| grant.transaction.requester));
            let supplier = open.filter(|grant| !grant.is_home).and_then(|grant| grant.supplier);
            let epoch = self.assignment.seat(self.assignment.shard_of(line)).epoch;
            SavedLine { line, epoch, words, holders: [receiver, supplier].map(|it| it.map(holder)) }
        })
    }

    /// Follows the store's `assignment`: drops the shards that have moved, and takes over the
    /// `inherited` lines. Returns the bit set of dropped lines.
    pub(in crate::protocol) fn follow(
        &mut self,
        assignment: &Assignment,
        inherited: &[SavedLine],
        outlet: &mut dyn Outlet,
    ) -> u64 {
        let mut dropped = 0;
        for (shard, seat) in assignment.seats() {
            if !self.assignment.learn(shard, seat) {
                continue;
            }
            // The shard has moved. If this home served it before, drop those directory entries,
            // because they are out of date.
            for line in self.served_lines().filter(|line| assignment.shard_of(*line) == shard) {
                dropped |= line.bit();
                self.served &= !line.bit();
                self.touched |= line.bit();
                *self.line_mut(line) = HomeLine::default();
                self.stalled.retain(|(_, held)| held.about(line).is_none());
            }
            let lines = inherited.iter().filter(|saved| assignment.shard_of(saved.line) == shard);
            for &SavedLine { line, words, holders, .. } in lines {
                // Every lease that the previous home granted has expired: start with no copies
                // (rule 3).
                self.served |= line.bit();
                self.touched |= line.bit();
                self.line_mut(line).words = words;
                // A cache that may have newer data has not returned its copy to the store: its
                // writes may be lost (rule 5).
                if let Some(holder) = holders.into_iter().flatten().next() {
                    self.report_loss(line, holder.cache, outlet);
                }
            }
            for cache in self.setup.placement.caches() {
                self.announce_shard(shard, cache, outlet);
            }
        }
        dropped
    }

    /// Tells `cache` that `shard` has moved here, if it has.
    pub(super) fn announce_shard(&self, shard: u8, cache: NodeId, outlet: &mut dyn Outlet) {
        let epoch = self.assignment.seat(shard).epoch;
        if epoch > 0 && self.served_lines().any(|line| self.assignment.shard_of(line) == shard) {
            outlet.send(cache, Message::Assigned { shard, epoch });
        }
    }
}
