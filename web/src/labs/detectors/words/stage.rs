//! The texts of the detectors' picture.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::detectors::protocol::accrual::Habit;
use lockstep_core::labs::detectors::protocol::membership::MAX_SCORE;
use lockstep_core::labs::detectors::protocol::opinion::Detector;

use crate::shared::words::{Language, plural, say};

impl Language {
    /// Returns the words between a node's name and its opinions, by one detector or several.
    pub(in crate::labs::detectors) fn thinks(self, by: &[Detector]) -> String {
        let count = by.len();
        if let [only] = by {
            let by = self.detector_name(*only);
            // Translators: follows a node's name, above its opinions. {by} is a detector.
            return say!(self, "thinks ({by}):");
        }
        say!(self, "thinks ({count} detectors):")
    }

    /// Says how many messages a node has not read yet.
    pub(in crate::labs::detectors) fn unread(self, is_paused: bool, count: usize) -> String {
        match is_paused {
            true => say!(self, "paused, {count} unread"),
            false => say!(self, "{count} still unread"),
        }
    }

    /// Says how many jobs wait for a stuck worker.
    pub(in crate::labs::detectors) fn stuck(self, jobs: u64) -> String {
        plural!(self, jobs, "stuck, {jobs} job waits", "stuck, {jobs} jobs wait")
    }

    /// Adds the time left on a suspicion timer to an opinion, in tenths of a second.
    pub(in crate::labs::detectors) fn time_left(self, opinion: &str, left_us: u64) -> String {
        let time = self.tenths(((left_us + 50_000) / 100_000).max(1));
        // Translators: {opinion} is a word such as "suspect".
        say!(self, "{opinion}, {time} s left")
    }

    /// Gives a node's current incarnation and the one on its disk, as far as it has them.
    pub(in crate::labs::detectors) fn incarnation(
        self,
        current: Option<u32>,
        stored: Option<u32>,
    ) -> Option<String> {
        Some(match (current, stored) {
            (Some(current), Some(stored)) => say!(self, "incarnation #{current}, disk #{stored}"),
            (Some(current), None) => {
                say!(self, "own incarnation: #{current}")
            }
            (None, Some(stored)) => {
                say!(self, "incarnation on disk: #{stored}")
            }
            (None, None) => return None,
        })
    }

    /// Says how many reports of a suspicion a node has counted, and whose they are.
    pub(in crate::labs::detectors) fn reports(self, count: u8, accusers: &str) -> String {
        plural!(self, count, "{count} report, by {accusers}", "{count} reports, by {accusers}")
    }

    /// Says how long ago the node in the chart has crashed.
    pub(in crate::labs::detectors) fn crashed_ago(self, ago_us: u64) -> String {
        let time = self.tenths((ago_us + 50_000) / 100_000);
        say!(self, "crashed {time} s ago")
    }

    /// Gives the number of the last heartbeat that counted.
    pub(in crate::labs::detectors) fn last_beat(self, number: u32) -> String {
        say!(self, "last heartbeat: #{number}")
    }

    /// Gives the mean and the deviation of the heartbeat intervals that a φ detector has learned.
    pub(in crate::labs::detectors) fn learned(self, habit: Habit) -> String {
        let [mean, deviation] = [habit.mean_us, habit.deviation_us].map(|us| (us + 500) / 1_000);
        say!(self, "interval {mean} ± {deviation} ms")
    }

    /// Returns the words after a node's name while Lifeguard slows its accusations.
    pub(in crate::labs::detectors) fn doubts(self, score: u8) -> String {
        say!(self, "health penalty: {score} of {MAX_SCORE}")
    }

    /// Says how many of the detectors named at the top of the card hold an opinion.
    pub(in crate::labs::detectors) fn some_of(self, some: usize, all: usize) -> String {
        say!(self, "{some} of {all}", context = "a number of detectors")
    }

    /// Labels a message that accuses some nodes.
    pub(in crate::labs::detectors) fn accuses(self, nodes: &str) -> String {
        say!(self, "accuses {nodes}")
    }

    /// Returns the chart's title.
    pub(in crate::labs::detectors) fn hears(self, who: NodeName, whom: NodeName) -> String {
        say!(self, "How much {who} suspects {whom}")
    }

    /// Labels the chart's line: the threshold of φ, the timeout, or both.
    pub(in crate::labs::detectors) fn threshold(
        self,
        phi: Option<u8>,
        timeout_us: Option<u64>,
    ) -> String {
        let silence = timeout_us.map(|timeout_us| self.brief(timeout_us));
        match (phi, silence) {
            (Some(phi), Some(time)) => {
                say!(self, "failed: φ = {phi}, or {time} s")
            }
            (None, Some(time)) => say!(self, "failed: silent for {time} s"),
            (phi, None) => {
                let phi = phi.unwrap_or_default();
                say!(self, "failed at φ = {phi}")
            }
        }
    }

    /// Labels the chart's dots.
    pub(in crate::labs::detectors) fn beats_in(self, span_us: u64) -> String {
        let span = self.tenths(span_us / 100_000);
        say!(self, "heartbeats, last {span} s")
    }

    /// Gives the length of the silence that a timeout measures.
    pub(in crate::labs::detectors) fn silent_for(self, silent_us: u64) -> String {
        let time = self.tenths(silent_us / 100_000);
        say!(self, "silent for {time} s")
    }

    /// Counts a detector's false positives.
    pub(in crate::labs::detectors) fn false_alarms(self, count: u64) -> String {
        plural!(self, count, "{count} false positive", "{count} false positives")
    }
}
