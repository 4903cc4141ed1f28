//! The encoding of this lab's configuration in links.

use super::DetectorConfig;
use crate::registry::facts::LinkField;

impl DetectorConfig {
    /// Returns the facts that differ from the default. Settings and bugs are encoded separately, in
    /// the same way for every lab.
    pub(crate) fn facts(&self, defaults: &Self) -> Vec<LinkField> {
        let differs = self.nodes != defaults.nodes;
        differs.then_some(LinkField::Nodes(self.nodes)).into_iter().collect()
    }

    /// Applies a fact. Returns `false` if the fact does not concern this lab.
    pub(crate) const fn set_fact(&mut self, fact: &LinkField) -> bool {
        let LinkField::Nodes(nodes) = *fact else { return false };
        self.nodes = nodes;
        true
    }
}
