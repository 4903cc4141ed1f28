//! Checks of a monitored node: it sends its heartbeats, and uses a new incarnation after a restart.

use super::DetectorCheck;
use super::look::{Arrival, Observation};
use crate::protocol::message::{Group, Packet};
use crate::protocol::setting::Sender;

/// The heartbeats that a node has sent since it started.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pulse {
    beats: u32,
    /// The start of the current heartbeat interval, on the node's steady clock, in microseconds.
    /// `None` while no heartbeat is required.
    owed_us: Option<u64>,
}

impl Pulse {
    pub(super) fn look(&mut self, look: &mut Observation<'_>) {
        let Observation { node, features, now_us, .. } = *look;
        let is_stuck = features.sent_by == Sender::Worker && node.worker().is_stuck();
        let owes = features.heartbeats && !is_stuck;
        let has_sent = std::mem::replace(&mut self.beats, node.beats()) < node.beats();
        // A settings change restarts the interval.
        let owed_us = self.owed_us.filter(|_| look.before.is_none());
        let is_late = owed_us.is_some_and(|since_us| look.is_late(since_us + features.beat_us));
        look.fail_if(is_late || has_sent && !owes, DetectorCheck::BeatsRegular, node.setup().node);
        self.owed_us = owes.then(|| owed_us.filter(|_| !has_sent).unwrap_or(now_us));
    }
}

/// Checks that an arrived heartbeat used a separate connection if and only if that is configured.
pub(super) fn look_at_connection(look: &mut Observation<'_>) {
    if let Some(Arrival { id, packet: Packet::Heartbeat { apart, .. } }) = look.arrival {
        look.fail_if(*apart != look.features.own_connection, DetectorCheck::BeatsRegular, id.from);
    }
}

/// The incarnation numbers that should be on a node's disk, by group.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct KeptNumbers {
    incarnations: [Option<u32>; 2],
    /// The node's last incarnation since its start at a time when it did not store them. Messages
    /// that carry this number need not have waited for the disk.
    unkept: [Option<u32>; 2],
    /// The number of times that the disk had been destroyed at the last start.
    destroyed: u32,
    /// Whether the node has ever restarted with a stored number to check.
    pub was_checked: bool,
}

impl KeptNumbers {
    /// Checks the incarnations of a node that has just started. `destroyed` is the number of times
    /// that its disk was destroyed.
    pub(super) fn start(&mut self, look: &mut Observation<'_>, destroyed: u32) {
        self.unkept = [None; 2];
        let has_disk = std::mem::replace(&mut self.destroyed, destroyed) == destroyed;
        for (group, kept) in Group::ALL.into_iter().zip(std::mem::take(&mut self.incarnations)) {
            let Some(kept) = kept.filter(|_| has_disk) else { continue };
            self.was_checked = true;
            let is_used = look.node.group(group).incarnation() <= kept;
            look.fail_if(is_used, DetectorCheck::NumberKept, look.node.setup().node);
        }
    }

    /// Updates the record after a step. `is_written` is true if all of the node's writes are on
    /// disk. `has_sent` tells whether an incarnation of a group left the node in this step.
    pub(super) fn look(
        &mut self,
        look: &Observation<'_>,
        is_written: bool,
        has_sent: impl Fn(Group, u32) -> bool,
    ) {
        for group in Group::ALL {
            let (place, incarnation) = (group as usize, look.node.group(group).incarnation());
            let (kept, unkept) = (&mut self.incarnations[place], &mut self.unkept[place]);
            let is_new = Some(incarnation) > (*kept).max(*unkept);
            // No number is guaranteed here. A disabled group, for example, restarts from 0.
            if !(look.features.kept_number && look.is_timed && look.node.runs(group.detector())) {
                (*kept, *unkept) = (None, Some(incarnation));
            } else if is_written || is_new && has_sent(group, incarnation) {
                *kept = Some(incarnation);
            }
        }
    }
}
