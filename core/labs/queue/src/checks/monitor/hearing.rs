//! Changes that brokers have not synced yet. With a delayed `sync`, a message may be done for 30
//! seconds before a disk records it.

use lockstep_framework::check::Now;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_kernel::world::World;

use super::QueueMonitor;
use crate::checks::QueueCheck;
use crate::protocol::member::Broker;
use crate::protocol::node::Node;
use crate::protocol::record::{Id, State};
use crate::protocol::store::Entry;

/// The allowance for a write, in disk syncs. It covers the preceding write and a fast clock.
const WRITING: u64 = 8;

impl QueueMonitor {
    /// Reads a broker's new entries, whether or not they are on disk.
    pub(super) fn hear(&mut self, node: NodeId, broker: &Broker, now_us: u64, now: Now) {
        let written = broker.written();
        let from = std::mem::replace(&mut self.disks[node.index()].heard, written);
        if from > written {
            self.forget_leaving(node);
        }
        for (place, entry) in (from..).zip(broker.entries(from)) {
            if let Entry::Stored(id, _) | Entry::StateChanged(id, _) = entry {
                self.disks[node.index()].unsynced.get_or_insert((place, *id, now_us));
            }
            match entry {
                Entry::Stored(id, record) => {
                    if let Some(message) = self.messages.get_mut(id) {
                        message.leaving = message.leaving.without(node);
                    }
                    self.know(node, *id, record.state, now);
                }
                Entry::StateChanged(id, state) => self.know(node, *id, *state, now),
                Entry::Forgotten(id) => {
                    self.deliveries.promises[node.index()].remove(id);
                    if let Some(message) = self.messages.get_mut(id) {
                        message.leaving = message.leaving.with(node);
                    }
                }
                _ => {}
            }
        }
    }

    /// Checks that no change waits for the disk longer than `sync` allows. `now_us` is the time on
    /// the broker's steady clock.
    pub(super) fn check_sync<P: Process>(&mut self, node: NodeId, now_us: u64, world: &World<P>) {
        let disk = &mut self.disks[node.index()];
        disk.unsynced =
            disk.unsynced.filter(|(place, ..)| world.node(node).runs() && !disk.has(*place));
        let Some((_, id, since_us)) = disk.unsynced else { return };
        if world.has_late_timers() {
            disk.unsynced = None;
            return;
        }
        let writing_us = WRITING * world.max_sync_us();
        if now_us
            > since_us + self.conditions.features.sync.every_us() + writing_us + MILLISECOND_US
        {
            self.fail(None, QueueCheck::SyncedInTime, vec![node], id, world.into());
        }
    }

    /// Undoes a crashed broker's deletions that had not reached its disk.
    fn forget_leaving(&mut self, node: NodeId) {
        let back = self.messages.iter().filter(|(_, message)| message.leaving.contains(node));
        let back: Vec<Id> = back.map(|(id, _)| *id).collect();
        for id in back {
            if let Some(message) = self.messages.get_mut(&id) {
                message.leaving = message.leaving.without(node);
            }
        }
    }

    /// Records that a broker has a message in `state` in its memory.
    fn know(&mut self, node: NodeId, id: Id, state: State, now: Now) {
        if self.messages.get(&id).is_some_and(|message| message.state < state) {
            self.ahead.insert(id, state);
            self.advance(node, id, state, now.moment.time_us);
        }
    }

    /// Reverts the states that were only in memory and that a crash has erased.
    pub(super) fn look_back<P: Process>(
        &mut self,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) {
        let nodes = world.nodes().iter();
        let brokers: Vec<&Broker> = nodes.filter_map(|node| of(&node.process)?.broker()).collect();
        for (id, before) in self.ahead.clone().iter() {
            let records = brokers.iter().filter_map(|broker| broker.store().get(*id));
            let known = records.map(|record| record.state).max().unwrap_or_default();
            if known >= *before {
                continue;
            }
            if known == State::Waiting {
                self.ahead.remove(id);
            } else {
                self.ahead.insert(*id, known);
            }
            let on_disks = self.messages.get(id).map(|message| message.state_on_disks());
            self.go_back(*id, known.max(on_disks.unwrap_or_default()));
        }
    }
}
