//! The encoding of this lab's configuration in links.

use lockstep_detectors::DetectorConfig;

use super::fields::{InLink, LinkField};

impl InLink for DetectorConfig {
    /// Returns the facts that differ from the default. Settings and bugs are encoded separately, in
    /// the same way for every lab.
    fn facts(&self, defaults: &Self) -> Vec<LinkField> {
        let differs = self.nodes != defaults.nodes;
        differs.then_some(LinkField::Nodes(self.nodes)).into_iter().collect()
    }

    /// Applies a fact. Returns `false` if the fact does not concern this lab.
    fn set_fact(&mut self, fact: &LinkField) -> bool {
        let LinkField::Nodes(nodes) = *fact else { return false };
        self.nodes = nodes;
        true
    }
}
