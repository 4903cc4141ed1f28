//! The places in a protocol's code that have just run, for the lines of its card.

use lockstep_core::lab::cluster::Rule as RaftRule;
use lockstep_core::lab::{Event, EventKind, Lab, Names, NodeName};
use lockstep_core::sim::process::NodeId;

use crate::shared::run::Run;
use crate::shared::run::rule::Rule;

/// The marker of a disk write, in every protocol.
pub(crate) const PERSIST: &str = "persist";

/// A marker of the code that has run on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Firing {
    pub(crate) node: NodeId,
    /// The lab whose protocol has the marker.
    pub(crate) lab: Lab,
    pub(crate) marker: &'static str,
    /// The step in which it has run.
    pub(crate) step: u64,
    /// Whether it only accompanies others, or leads to them.
    pub(crate) is_minor: bool,
}

impl Firing {
    /// Returns the firing in an event of `lab`: that of its rule, a disk write or a restart.
    pub(crate) fn of(lab: Lab, names: Names, event: &Event) -> Option<Self> {
        let (node, step) = (event.node, event.id.step());
        if let Some(rule) = Rule::of(lab, event) {
            let is_minor =
                rule.is_minor() || rule.is_disk_write() || rule == Rule::Raft(RaftRule::Advance);
            return Some(Self { node, lab: rule.lab(), marker: rule.name(), step, is_minor });
        }
        let is_server = matches!(names.name(node), NodeName::Server(_) | NodeName::Coordinator);
        let (marker, is_minor) = match event.what {
            EventKind::Persisted => (PERSIST, true),
            EventKind::Started if event.time_us > 0 => ("restart", false),
            _ => return None,
        };
        is_server.then_some(Self { node, lab, marker, step, is_minor })
    }

    /// Tells whether its marker is the one that is written as `LAB/NAME`.
    pub(crate) fn is_of(self, key: &str) -> bool {
        key.split_once('/') == Some((self.lab.name(), self.marker))
    }
}

impl Run {
    /// Lists the firings of the beat at the cursor, or else those of the last step.
    pub(crate) fn firings(&self) -> Vec<Firing> {
        let is_stepping =
            self.scene.view.manual || self.player.has_stepped() && self.rests_at_step();
        let beats = self.beats().filter(|_| !is_stepping);
        beats.and_then(|beats| beats.firings(self.scene.moment)).unwrap_or_else(|| {
            let (lab, names) = (self.scene.lab, self.session.names());
            self.last_events().iter().filter_map(|event| Firing::of(lab, names, event)).collect()
        })
    }
}
