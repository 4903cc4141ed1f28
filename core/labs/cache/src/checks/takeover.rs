//! The checks' record of lines that [move](crate::protocol::store) to another home.
//!
//! The new home must start with the contents that the caches saw last, or report a loss. From then
//! on the line is judged by the new home alone.

use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::world::World;

use super::monitor::{CacheMonitor, Observation};
use crate::protocol::address::{Line, Words};
use crate::protocol::home::Home;

impl CacheMonitor {
    /// Records that the node `store` keeps the memory, which starts as `memory`.
    pub fn use_store(&mut self, store: NodeId, memory: &[Words]) {
        self.store = Some(store);
        for (record, &words) in self.lines.iter_mut().zip(memory) {
            (record.words, record.memory, record.visible) = (words, words, words);
        }
    }

    /// Returns the home that has taken `line` over last, or the bus.
    #[must_use]
    pub const fn home_of(&self, line: Line) -> NodeId {
        self.assignment.home_of(line)
    }

    /// Tells whether the observed home is the current one of `line`, and has its directory entry.
    pub(super) fn is_home_of(&self, look: &Observation<'_, Home>, line: Line) -> bool {
        self.home_of(line) == look.node && look.process.serves(line)
    }

    /// Tells whether some line has no running home, and cannot get one.
    pub(super) fn lacks_a_home<P: Process>(&self, world: &World<P>) -> bool {
        let is_down = |home| !world.node(self.placement.node_of(home)).up;
        match self.store {
            Some(store) => !world.node(store).up || self.placement.homes().all(is_down),
            None => self.placement.homes().any(is_down),
        }
    }

    /// Records the shards that the observed home has taken over in this step.
    pub(super) fn observe_takeovers(&mut self, look: &Observation<'_, Home>) {
        let before = self.assignment;
        for (line, record) in (0..).map(Line).zip(&mut self.lines) {
            let shard = before.shard_of(line);
            let seat = look.process.assignment().seat(shard);
            if seat.epoch <= before.seat(shard).epoch || !look.process.serves(line) {
                continue;
            }
            self.assignment.learn(shard, seat);
            // Older contents without a report fail `loss_reported`.
            (record.gave_up, record.awaits_memory) = (true, false);
            // A loss that the old home reported is undone if a cache has returned its copy.
            if look.process.line(line).words == record.visible {
                (record.words, record.before_loss) = (record.visible, None);
            }
        }
    }
}
