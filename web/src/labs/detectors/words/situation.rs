//! What is going on between the detectors, in words.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::detectors::situation::DetectorSituation;

use crate::ui::kinds::Group;
use crate::words::{Language, choose, say};

impl Language {
    /// The headline of this lab, and the remark below it.
    pub(in crate::labs::detectors) fn detector_situation(
        self,
        situation: &DetectorSituation,
    ) -> (String, String) {
        let plain = |text: &'static str| text.to_owned();
        match situation {
            DetectorSituation::Mistaken { node, by, detectors } => {
                let (by, detectors) = (listed(by), self.detector_names(detectors));
                (
                    say!(
                        self,
                        "{node} is up, but distrusted by {by}",
                        "{node} hidup, tetapi diragukan {by}",
                    ),
                    say!(self, "According to {detectors}", "Menurut {detectors}"),
                )
            }
            DetectorSituation::Unnoticed { node, detectors } => {
                let remark = if detectors.is_empty() {
                    plain(choose!(self, "Not detected yet", "Belum terdeteksi"))
                } else {
                    let detectors = self.detector_names(detectors);
                    say!(self, "Detected by: {detectors}", "Terdeteksi oleh: {detectors}")
                };
                (say!(self, "{node} is down", "{node} mati"), remark)
            }
            DetectorSituation::Frozen { node } => (
                say!(self, "{node} is paused", "{node} dijeda"),
                plain(choose!(
                    self,
                    "To the other nodes it looks like a crash",
                    "Bagi node lain, ini tampak seperti crash",
                )),
            ),
            DetectorSituation::Stuck { node } => (
                say!(self, "{node}'s worker is stuck", "Worker {node} macet"),
                plain(choose!(
                    self,
                    "It still answers pings, so no detector notices",
                    "Ia tetap menjawab ping, jadi tidak terdeteksi",
                )),
            ),
            DetectorSituation::Found { node } => (
                say!(self, "{node} is down, detected by all", "{node} mati, dan semua tahu"),
                plain(choose!(
                    self,
                    "All active detectors agree",
                    "Semua detektor yang aktif sepakat",
                )),
            ),
            DetectorSituation::Quiet => (
                plain(choose!(self, "All nodes are alive", "Semua node hidup")),
                plain(choose!(self, "No node is suspected", "Tidak ada yang dicurigai")),
            ),
        }
    }

    fn detector_names(self, names: &[&'static str]) -> String {
        use lockstep_core::labs::detectors::protocol::opinion::Detector;
        let known = names.iter().filter_map(|name| Detector::named(name));
        known.map(|detector| self.detector_name(detector)).collect::<Vec<_>>().join(", ")
    }

    /// A group of messages between nodes.
    pub(in crate::labs::detectors) const fn detector_group(self, group: Group) -> &'static str {
        match group {
            Group::Votes => choose!(self, "indirect pings", "ping tak langsung"),
            Group::Entries => choose!(self, "full syncs", "sinkronisasi penuh"),
            Group::Clients => choose!(self, "work", "kerja", context = "noun"),
            Group::Acks | Group::Beats => choose!(self, "heartbeats, pings", "heartbeat, ping"),
        }
    }
}

fn listed(names: &[NodeName]) -> String {
    names.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}
