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
                        "{node} is alive, but not to {by}",
                        "{node} hidup, tetapi tidak menurut {by}",
                    ),
                    say!(self, "According to {detectors}", "Menurut {detectors}"),
                )
            }
            DetectorSituation::Unnoticed { node, detectors } => {
                let remark = if detectors.is_empty() {
                    plain(choose!(self, "Nobody knows yet", "Belum ada yang tahu"))
                } else {
                    let detectors = self.detector_names(detectors);
                    say!(self, "Noticed by: {detectors}", "Diketahui oleh: {detectors}")
                };
                (say!(self, "{node} is down", "{node} mati"), remark)
            }
            DetectorSituation::Frozen { node } => (
                say!(self, "{node} is frozen", "{node} beku"),
                plain(choose!(
                    self,
                    "To the others that looks as if it were down",
                    "Bagi yang lain, ia tampak mati",
                )),
            ),
            DetectorSituation::Stuck { node } => (
                say!(self, "{node} does no work", "{node} tidak bekerja"),
                plain(choose!(
                    self,
                    "It is there, and answers pings: no detector notices",
                    "Ia ada dan menjawab ping: tak ada detektor yang tahu",
                )),
            ),
            DetectorSituation::Found { node } => (
                say!(self, "{node} is down, and all know it", "{node} mati, dan semua tahu"),
                plain(choose!(
                    self,
                    "By every detector that runs",
                    "Menurut semua detektor yang berjalan",
                )),
            ),
            DetectorSituation::Quiet => (
                plain(choose!(self, "Everybody is alive", "Semua hidup")),
                plain(choose!(self, "And trusted by all others", "Dan dipercaya semua yang lain")),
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
            Group::Votes => choose!(self, "asking helpers", "minta bantuan"),
            Group::Entries => choose!(self, "full syncs", "sinkronisasi penuh"),
            Group::Clients => choose!(self, "work", "kerja"),
            Group::Acks | Group::Beats => choose!(self, "heartbeats, pings", "heartbeat, ping"),
        }
    }
}

fn listed(names: &[NodeName]) -> String {
    names.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}
