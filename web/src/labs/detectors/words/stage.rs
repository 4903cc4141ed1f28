//! What is written in the picture of the lab of failure detectors.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::detectors::protocol::membership::MAX_SCORE;
use lockstep_core::labs::detectors::protocol::opinion::Detector;

use crate::words::{Language, say};

impl Language {
    /// After a node's name, above what it thinks: by one detector, or by several.
    pub(in crate::labs::detectors) fn thinks(self, by: Option<Detector>) -> String {
        match by.map(|by| self.detector_name(by)) {
            Some(by) => say!(self, "thinks ({by}):", "menilai ({by}):"),
            None => say!(self, "thinks:", "menilai:"),
        }
    }

    /// After a node's name, while Lifeguard has made it slower to accuse others.
    pub(in crate::labs::detectors) fn doubts(self, score: u8) -> String {
        say!(self, "health penalty: {score} of {MAX_SCORE}", "penalti: {score} dari {MAX_SCORE}")
    }

    /// How many detectors think so.
    pub(in crate::labs::detectors) fn some_of(self, some: usize, all: usize) -> String {
        say!(self, "{some} of {all} detectors", "{some} dari {all} detektor")
    }

    /// On a message that says something bad of some nodes.
    pub(in crate::labs::detectors) fn accuses(self, message: &str, nodes: &str) -> String {
        say!(self, "{message}, accuses {nodes}", "{message}, menuduh {nodes}")
    }

    /// The title of the chart.
    pub(in crate::labs::detectors) fn hears(self, who: NodeName, whom: NodeName) -> String {
        say!(self, "How much {who} suspects {whom}", "Seberapa curiga {who} pada {whom}")
    }

    /// Above the line in the chart: the threshold of φ, the timeout, or both.
    pub(in crate::labs::detectors) fn threshold(
        self,
        phi: Option<u8>,
        timeout_us: Option<u64>,
    ) -> String {
        let silence = timeout_us.map(|timeout_us| self.brief(timeout_us));
        match (phi, silence) {
            (Some(phi), Some(time)) => {
                say!(self, "failed: φ = {phi}, or {time} s", "gagal: φ = {phi}, atau {time} s")
            }
            (None, Some(time)) => say!(self, "failed: silent for {time} s", "gagal: diam {time} s"),
            (phi, None) => {
                let phi = phi.unwrap_or_default();
                say!(self, "failed at φ = {phi}", "gagal pada φ = {phi}")
            }
        }
    }

    /// Below the dots in the chart.
    pub(in crate::labs::detectors) fn beats_in(self, span_us: u64) -> String {
        let span = self.tenths(span_us / 100_000);
        say!(self, "heartbeats, last {span} s", "heartbeat, {span} s terakhir")
    }

    /// What a timeout goes by.
    pub(in crate::labs::detectors) fn silent_for(self, silent_us: u64) -> String {
        let time = self.tenths(silent_us / 100_000);
        say!(self, "silent for {time} s", "diam {time} s")
    }

    /// How often a detector has taken a living node for failed.
    pub(in crate::labs::detectors) fn false_alarms(self, count: u64) -> String {
        let plural = if count == 1 { "" } else { "s" };
        say!(self, "{count} false positive{plural}", "{count} alarm palsu")
    }
}
