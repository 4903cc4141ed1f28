//! Checks of the heartbeat detectors: which messages are signs of life, which intervals are
//! learned, and when a silence is too long.

use std::collections::VecDeque;
use std::rc::Rc;

use lockstep_kernel::process::NodeId;

use super::DetectorCheck;
use super::intervals::Intervals;
use super::look::{Arrival, Observation};
use crate::protocol::accrual::Habit;
use crate::protocol::message::Packet;
use crate::protocol::opinion::{Detector, Detectors};
use crate::protocol::watch::Beat;

/// The number of recent heartbeats kept for display.
const LATEST: usize = 32;
/// The allowed silence is computed to within one part in this many.
const PRECISION: u64 = 1_000;

/// A received heartbeat, with the interval statistics that resulted from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trace {
    /// The arrival time, on the receiver's steady clock, in microseconds.
    pub came_us: u64,
    /// The statistics, in the order of [`Detector::BY_HEARTBEATS`].
    pub habits: [Habit; 4],
}

/// The monitor's record of one node's heartbeats at another. Times are on the receiver's steady
/// clock, in microseconds.
#[derive(Clone, Debug)]
pub(super) struct SeenBeats {
    about: NodeId,
    /// The last heartbeat that should be accepted, and the number of earlier messages on its link.
    last: Option<(Beat, u32)>,
    /// The arrival time of that heartbeat.
    came_us: u64,
    /// The time of the last sign of life.
    alive_us: u64,
    /// The expected windows, in the order of [`Detector::BY_HEARTBEATS`].
    intervals: [Intervals; 4],
    /// The time by which the next detector must have declared the sender failed.
    due_us: u64,
    /// The detectors that consider the sender failed.
    failed: Detectors,
    /// The recent heartbeats. Clones share them until the next heartbeat.
    latest: Rc<VecDeque<Trace>>,
}

impl SeenBeats {
    /// Creates an empty record of `about`.
    pub(super) fn new(about: NodeId, look: &Observation<'_>) -> Self {
        let mut new = Self {
            about,
            last: None,
            came_us: look.now_us,
            alive_us: look.now_us,
            intervals: Detector::BY_HEARTBEATS.map(|by| Intervals::guessed(by, look.features)),
            due_us: 0,
            failed: Detectors::default(),
            latest: Rc::default(),
        };
        new.set_due(look);
        new
    }

    /// Returns the recent heartbeats, oldest first.
    pub(super) fn trace(&self) -> impl Iterator<Item = &Trace> {
        self.latest.iter()
    }

    /// Returns the silence that each detector should allow.
    fn allowed_us(&self, look: &Observation<'_>) -> impl Iterator<Item = (Detector, u64)> {
        let (all, features) =
            (Detector::BY_HEARTBEATS.into_iter().zip(&self.intervals), look.features);
        all.map(move |(by, intervals)| (by, intervals.allowed_us(by, features)))
    }

    const fn latest_us(&self, allowed_us: u64) -> u64 {
        self.alive_us + allowed_us + allowed_us / PRECISION
    }

    fn set_due(&mut self, look: &Observation<'_>) {
        let open = self.allowed_us(look).filter(|(by, _)| !self.failed.contains(*by));
        let due_us = open.map(|(_, allowed_us)| self.latest_us(allowed_us)).min();
        self.due_us = due_us.filter(|_| look.features.heartbeats).unwrap_or(u64::MAX);
    }

    /// Checks a node after a step. `has_waiting` tells whether a message from the sender waits to
    /// be read. `knows_lives` is true if the sender's generations are sure to increase.
    pub(super) fn look(
        &mut self,
        look: &mut Observation<'_>,
        has_waiting: impl Fn() -> bool,
        knows_lives: bool,
    ) {
        let about = self.about;
        look.fail_if(look.is_late(self.due_us), DetectorCheck::SilenceNoticed, about);
        let arrival = look.arrival.filter(|arrival| arrival.id.from == about);
        let failed = look.node.watch(about).failed_by();
        if arrival.is_none() && look.before.is_none() && failed == self.failed {
            return;
        }
        if let Some(before) = look.before {
            // Heartbeats were disabled, so the silence so far does not count.
            if !before.heartbeats {
                self.alive_us = look.now_us;
            }
            for (by, intervals) in Detector::BY_HEARTBEATS.into_iter().zip(&mut self.intervals) {
                intervals.adjust(by, look.features);
            }
        }
        if arrival.is_some_and(|arrival| self.hear(arrival, look, knows_lives)) {
            self.alive_us = look.now_us;
            look.fail_if(!failed.is_empty(), DetectorCheck::SilenceReal, about);
        } else if failed == self.failed && look.before.is_none() {
            return;
        } else {
            self.check_change(failed, look, has_waiting);
        }
        self.failed = failed;
        self.set_due(look);
    }

    /// Checks the detectors whose opinion changed without a sign of life.
    fn check_change(
        &self,
        failed: Detectors,
        look: &mut Observation<'_>,
        has_waiting: impl Fn() -> bool,
    ) {
        let (new, about) = (failed.minus(self.failed), self.about);
        look.fail_if(!self.failed.minus(failed).is_empty(), DetectorCheck::NewerRevives, about);
        let (mut is_early, mut has_slept) = (false, false);
        for (_, allowed_us) in self.allowed_us(look).filter(|(by, _)| new.contains(*by)) {
            is_early |= look.is_early(self.alive_us + allowed_us - allowed_us / PRECISION);
            // Only a node that is past the deadline was paused, and could have read messages first.
            has_slept |= look.now_us > self.latest_us(allowed_us);
        }
        look.fail_if(is_early, DetectorCheck::SilenceReal, about);
        look.fail_if(has_slept && has_waiting(), DetectorCheck::ReadBeforeBlamed, about);
    }

    /// Handles an arrived message, and tells whether it is a sign of life.
    fn hear(&mut self, arrival: &Arrival, look: &mut Observation<'_>, knows_lives: bool) -> bool {
        let Packet::Heartbeat { life, number, .. } = arrival.packet else {
            return look.features.any_traffic;
        };
        let (beat, count) = (Beat { life, number }, arrival.id.count);
        // The link's message count orders two generations. Within one, the sequence numbers do.
        let is_new = self.last.is_none_or(|(last, before)| {
            if knows_lives && last.life != life { count > before } else { beat > last }
        });
        if is_new {
            self.learn(self.last.is_none_or(|(last, _)| last.life != life), look);
            (self.last, self.came_us) = (Some((beat, count)), look.now_us);
        }
        let counted = look.node.watch(self.about).last();
        let is_other = counted != self.last.map(|(beat, _)| beat);
        look.fail_if(is_other, DetectorCheck::NewerRevives, self.about);
        is_new
    }

    /// Adds the interval that has just ended to each window whose rule accepts it, and compares
    /// with the node's windows. `is_first` marks the first heartbeat of a generation.
    fn learn(&mut self, is_first: bool, look: &mut Observation<'_>) {
        let (features, interval_us) = (look.features, look.now_us - self.came_us);
        for (by, intervals) in Detector::BY_HEARTBEATS.into_iter().zip(&mut self.intervals) {
            let learns = match by {
                Detector::Phi => true,
                Detector::PhiAkka => !self.failed.contains(by),
                Detector::PhiCassandra => interval_us <= 2 * features.beat_us,
                _ => false,
            };
            if is_first {
                *intervals = Intervals::guessed(by, features);
            } else if learns {
                intervals.learn(interval_us, features);
            }
        }
        let habits = look.node.watch(self.about).habits();
        let is_other = habits != self.intervals.each_ref().map(|intervals| intervals.habit);
        look.fail_if(is_other && look.is_timed, DetectorCheck::WindowRight, self.about);
        let latest = Rc::make_mut(&mut self.latest);
        if latest.len() == LATEST {
            latest.pop_front();
        }
        latest.push_back(Trace { came_us: look.now_us, habits });
    }
}
