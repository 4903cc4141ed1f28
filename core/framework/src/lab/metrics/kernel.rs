//! The metrics of every lab: messages, disk writes and crashes, taken from the kernel's events.

use lockstep_kernel::event::LossReason;
use lockstep_kernel::node_set::NodeSet;

use super::{Meter, Metric, Record};
use crate::lab::{Choice, Event, EventKind};

static SENT: Metric = Metric::rate("messages_sent", "Messages that left a node.").by_node();
static LOCAL: Metric =
    Metric::rate("messages_local", "Messages that a node sent to itself.").by_node();
static LOST: Metric = Metric::count("messages_lost", "Messages that did not arrive.").by(
    "reason",
    &[
        LossReason::Chance.name(),
        LossReason::Cut.name(),
        LossReason::Choice.name(),
        LossReason::Down.name(),
        LossReason::Disconnected.name(),
    ],
);
static WRITTEN: Metric =
    Metric::rate("disk_writes", "Writes that have reached the disk of a node.").by_node();
static CRASHED: Metric = Metric::count("crashes", "Crashes of a node.").by_node();

/// The meter for the kernel's events.
#[derive(Debug, Default)]
pub(super) struct Kernel {
    /// The nodes that have crashed and are still down.
    down: NodeSet,
}

impl Meter for Kernel {
    fn metrics(&self) -> Vec<&'static Metric> {
        vec![&SENT, &LOST, &WRITTEN, &CRASHED, &LOCAL]
    }

    fn see(&mut self, event: &Event, record: &mut Record) {
        let node = event.node.index();
        match &event.what {
            EventKind::Sent { id, .. } if id.from == id.to => record.count(&LOCAL, node),
            EventKind::Sent { .. } => record.count(&SENT, node),
            EventKind::Lost { reason, .. } => record.count(&LOST, *reason as usize),
            EventKind::Synced => record.count(&WRITTEN, node),
            // Destroying a disk also crashes its node, if the node was up.
            EventKind::Chosen(Choice::Crash(_) | Choice::DestroyDisk(_)) => {
                if !self.down.contains(event.node) {
                    record.count(&CRASHED, node);
                }
                self.down = self.down.with(event.node);
            }
            EventKind::Chosen(Choice::Restart(_)) => self.down = self.down.without(event.node),
            _ => {}
        }
    }
}
