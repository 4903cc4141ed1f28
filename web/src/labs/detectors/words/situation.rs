//! The headline of the lab of failure detectors.

use lockstep_core::labs::detectors::situation::DetectorSituation;

use crate::shared::ui::kinds::Group;
use crate::shared::words::{Language, say, tr};

impl Language {
    /// Returns the headline, and the remark below it.
    pub(in crate::labs::detectors) fn detector_situation(
        self,
        situation: &DetectorSituation,
    ) -> (String, String) {
        let plain = |text: &'static str| text.to_owned();
        match situation {
            DetectorSituation::Mistaken { node, by, detectors } => {
                let (by, detectors) = (self.enumerated(by), self.detector_names(detectors));
                (
                    say!(self, "{node} is up, but distrusted by {by}"),
                    say!(self, "According to {detectors}"),
                )
            }
            DetectorSituation::Unnoticed { node, detectors } => {
                let remark = if detectors.is_empty() {
                    plain(tr!(self, "Not detected yet"))
                } else {
                    let detectors = self.detector_names(detectors);
                    say!(self, "Detected by: {detectors}")
                };
                (say!(self, "{node} is down"), remark)
            }
            DetectorSituation::Frozen { node } => (
                say!(self, "{node} is paused"),
                plain(tr!(self, "To the other nodes it looks like a crash")),
            ),
            DetectorSituation::Stuck { node } => (
                say!(self, "{node}'s worker is stuck"),
                plain(tr!(self, "It still answers pings, so no detector notices")),
            ),
            DetectorSituation::Found { node } => (
                say!(self, "{node} is down, detected by all"),
                plain(tr!(self, "All active detectors agree")),
            ),
            DetectorSituation::Quiet => {
                (plain(tr!(self, "All nodes are alive")), plain(tr!(self, "No node is suspected")))
            }
        }
    }

    fn detector_names(self, names: &[&'static str]) -> String {
        use lockstep_core::labs::detectors::protocol::opinion::Detector;
        let known = names.iter().filter_map(|name| Detector::named(name));
        self.enumerated(known.map(|detector| self.detector_name(detector)))
    }

    /// Names a group of message kinds.
    pub(in crate::labs::detectors) fn detector_group(self, group: Group) -> &'static str {
        match group {
            Group::Votes => tr!(self, "indirect pings"),
            Group::Entries => tr!(self, "full syncs"),
            Group::Clients => tr!(self, "work", context = "noun"),
            Group::Acks | Group::Beats => tr!(self, "heartbeats, pings"),
        }
    }
}
