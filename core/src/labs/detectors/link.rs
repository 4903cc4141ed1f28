//! What links say of this lab alone.

use super::DetectorConfig;
use crate::registry::facts::Fact;

impl DetectorConfig {
    /// What differs from what is usual. (Settings and bugs of every lab are said by themselves.)
    pub(crate) fn facts(&self, usual: &Self) -> Vec<Fact> {
        let differs = self.nodes != usual.nodes;
        differs.then_some(Fact::Nodes(self.nodes)).into_iter().collect()
    }

    /// Sets what a fact says. `false`: it says nothing of this lab.
    pub(crate) const fn set_fact(&mut self, fact: &Fact) -> bool {
        let Fact::Nodes(nodes) = *fact else { return false };
        self.nodes = nodes;
        true
    }
}
