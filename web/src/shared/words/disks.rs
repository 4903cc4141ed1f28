//! The words for disks that are slow or hung.

use lockstep_core::lab::{LabView, Names, NodeName};
use lockstep_core::sim::disk::DiskSpeed;
use lockstep_core::sim::node_set::NodeSet;

use crate::shared::words::{Language, say, sentences, tr};

impl Language {
    /// Describes a change of a disk's speed in a sentence.
    pub(crate) fn disk_change(self, node: NodeName, speed: DiskSpeed) -> String {
        match speed {
            DiskSpeed::Normal => say!(self, "{node}'s disk recovers."),
            DiskSpeed::Slow(sync_us) => {
                let time = self.duration(sync_us);
                say!(self, "{node}'s disk now takes {time} per sync.")
            }
            DiskSpeed::Hung => say!(self, "{node}'s disk hangs."),
        }
    }

    /// Returns the short label of a disk's speed.
    pub(crate) fn disk_speed(self, speed: DiskSpeed) -> &'static str {
        match speed {
            DiskSpeed::Normal => tr!(self, "disk recovers"),
            DiskSpeed::Slow(_) => tr!(self, "slow disk"),
            DiskSpeed::Hung => tr!(self, "hung disk"),
        }
    }

    /// Returns the label of a button that sets a disk's speed.
    pub(crate) fn disk_button(self, speed: DiskSpeed) -> String {
        match speed {
            DiskSpeed::Normal => say!(self, "Recover", context = "button for a disk"),
            DiskSpeed::Slow(sync_us) => self.duration(sync_us),
            DiskSpeed::Hung => say!(self, "Hang", context = "button for a disk"),
        }
    }

    /// Names the nodes whose disks are hung or slow. Returns an empty text if there are none.
    pub(crate) fn disk_faults(self, view: &LabView, names: Names) -> String {
        let list = |nodes: NodeSet| {
            let nodes: Vec<NodeName> = nodes.iter().map(|node| names.name(node)).collect();
            (!nodes.is_empty()).then(|| self.list(&nodes))
        };
        let hung = list(view.hung_disks).map(|nodes| say!(self, "Hung disk: {nodes}."));
        let slow = list(view.slow_disks).map(|nodes| say!(self, "Slow disk: {nodes}."));
        sentences(hung.into_iter().chain(slow))
    }
}
