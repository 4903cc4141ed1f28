//! One node's record of another's heartbeats, and what four detectors make of it.

use super::accrual::{Habit, allowed_us, first_guess, learns};
use super::bug::Bug;
use super::kernel::Kernel;
use super::note::{Evidence, Note};
use super::opinion::{Detector, Detectors};
use super::setting::Features;
use super::setup::Setup;
use super::window::Window;
use crate::sim::event::EventId;
use crate::sim::process::NodeId;

/// A heartbeat: of a later life, or with a higher number, it was sent later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Beat {
    /// When its sender started.
    pub life: u64,
    /// Counts the heartbeats of this life.
    pub number: u32,
}

/// What one detector makes of the heartbeats.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Estimate {
    /// The intervals that it goes by; none for a fixed timeout.
    pub window: Window,
    /// How long a silence may last, in microseconds.
    pub allowed_us: u64,
    /// Since when the node counts as failed, on the steady clock, if it does.
    pub failed_us: Option<u64>,
}

/// What is known of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Watch {
    /// The last heartbeat that counted.
    last: Option<Beat>,
    /// How many heartbeats of this life have counted.
    heard: u32,
    /// When the last one came, by the clock that intervals are measured with.
    beat_us: u64,
    /// When there was a sign of life last, on the steady clock. In the beginning: when this node
    /// started.
    alive_us: u64,
    /// The event in which it came.
    alive_in: Option<EventId>,
    /// By [`Detector::BY_HEARTBEATS`].
    estimates: [Estimate; 4],
}

impl Watch {
    /// Nothing has come yet.
    #[must_use]
    pub fn new(setup: &Setup, now_us: u64) -> Self {
        let estimates = Detector::BY_HEARTBEATS.map(|by| {
            let window = first_guess(by, &setup.features);
            let allowed_us = allowed_us(by, &window, &setup.features);
            Estimate { window, allowed_us, failed_us: None }
        });
        Self { last: None, heard: 0, beat_us: now_us, alive_us: now_us, alive_in: None, estimates }
    }

    /// The last heartbeat that counted.
    #[must_use]
    pub const fn last(&self) -> Option<Beat> {
        self.last
    }

    /// When there was a sign of life last, on the steady clock of who watches, in microseconds.
    #[must_use]
    pub const fn alive_us(&self) -> u64 {
        self.alive_us
    }

    /// The detectors by which the node has failed.
    #[must_use]
    pub fn failed_by(&self) -> Detectors {
        let mut failed = Detectors::default();
        for (place, estimate) in self.estimates.iter().enumerate() {
            failed.mark(Detector::BY_HEARTBEATS[place], estimate.failed_us.is_some());
        }
        failed
    }

    /// What the intervals of each come to, in the order of [`Detector::BY_HEARTBEATS`].
    #[must_use]
    pub fn habits(&self) -> [Habit; 4] {
        self.estimates.each_ref().map(|estimate| Habit::from(&estimate.window))
    }

    /// What each detector makes of it, in the order of [`Detector::BY_HEARTBEATS`].
    pub fn estimates(&self) -> impl Iterator<Item = (Detector, &Estimate)> {
        Detector::BY_HEARTBEATS.into_iter().zip(&self.estimates)
    }

    /// What one detector makes of it, if it goes by heartbeats.
    #[must_use]
    pub fn estimate(&self, by: Detector) -> Option<&Estimate> {
        self.estimates().find(|(other, _)| *other == by).map(|(_, estimate)| estimate)
    }

    /// A heartbeat has come. `from`: who sent it.
    pub(super) fn beat(
        &mut self,
        (from, beat): (NodeId, Beat),
        setup: &Setup,
        kernel: &mut Kernel<'_>,
    ) {
        // One that was overtaken says nothing new.
        if self.last.is_some_and(|last| beat <= last) && !setup.has(Bug::LateBeatRevives) {
            return;
        }
        let clock_us =
            if setup.has(Bug::WallClock) { kernel.now_us() } else { kernel.steady_now_us() };
        let is_first = self.last.is_none_or(|last| last.life != beat.life);
        let interval_us = clock_us.saturating_sub(self.beat_us);
        let floor_us = if setup.has(Bug::FloorIgnored) { 0 } else { setup.features.floor_us };
        let features = Features { floor_us, ..setup.features };
        for (by, estimate) in Detector::BY_HEARTBEATS.into_iter().zip(&mut self.estimates) {
            if is_first {
                // Another life may have other habits.
                estimate.window = first_guess(by, &setup.features);
            } else if learns(by, interval_us, estimate.failed_us.is_some(), setup) {
                estimate.window.push(interval_us, setup.features.window.into());
            }
            estimate.allowed_us = allowed_us(by, &estimate.window, &features);
        }
        self.heard = if is_first { 1 } else { self.heard + 1 };
        (self.last, self.beat_us) = (Some(beat), clock_us);
        self.sign(from, Evidence::Heartbeat { number: beat.number, silent_us: 0 }, kernel);
    }

    /// A sign of life has come.
    pub(super) fn sign(&mut self, from: NodeId, evidence: Evidence, kernel: &mut Kernel<'_>) {
        let now_us = kernel.steady_now_us();
        let silent_us = now_us - self.alive_us;
        (self.alive_us, self.alive_in) = (now_us, Some(kernel.event()));
        for (by, estimate) in Detector::BY_HEARTBEATS.into_iter().zip(&mut self.estimates) {
            if estimate.failed_us.take().is_some() {
                kernel.note(|| Note::Recovered(from, by, evidence.after(silent_us)));
            }
        }
    }

    /// Settings have changed: works out anew how long a silence may last.
    pub(super) fn adjust(&mut self, setup: &Setup) {
        for (by, estimate) in Detector::BY_HEARTBEATS.into_iter().zip(&mut self.estimates) {
            if estimate.window.taken() == 0 {
                estimate.window = first_guess(by, &setup.features);
            } else {
                estimate.window.keep_last(setup.features.window.into());
            }
            estimate.allowed_us = allowed_us(by, &estimate.window, &setup.features);
        }
    }

    /// While no heartbeats are sent, silence says nothing.
    pub(super) fn rest(&mut self, now_us: u64) {
        self.alive_us = now_us;
    }

    /// When the next silence will have lasted for too long, in microseconds.
    pub(super) fn due_us(&self, setup: &Setup) -> Option<u64> {
        if setup.has(Bug::WaitsForSecondBeat) && self.heard < 2 {
            return None;
        }
        let open = self.estimates.iter().filter(|estimate| estimate.failed_us.is_none());
        let dues_us = open.map(|estimate| self.alive_us + estimate.allowed_us);
        if setup.has(Bug::LatestDeadline) { dues_us.max() } else { dues_us.min() }
    }

    /// Gives the node up where its silence has lasted for too long.
    pub(super) fn look(&mut self, about: NodeId, setup: &Setup, kernel: &mut Kernel<'_>) {
        let now_us = kernel.steady_now_us();
        if self.due_us(setup).is_none_or(|due_us| due_us > now_us) {
            return;
        }
        let silent_us = now_us - self.alive_us;
        for (by, estimate) in Detector::BY_HEARTBEATS.into_iter().zip(&mut self.estimates) {
            let allowed_us = estimate.allowed_us;
            if estimate.failed_us.is_none() && silent_us >= allowed_us {
                estimate.failed_us = Some(now_us);
                let evidence = Evidence::Silence { silent_us, allowed_us };
                // The last sign of life tells how it came to this.
                let causes = || self.alive_in.into_iter().collect();
                kernel.note_because(|| Note::Failed(about, by, evidence), causes);
            }
        }
    }
}
