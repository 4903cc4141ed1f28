//! The cache lab's configuration as facts in a shareable link.

use lockstep_cache::CacheConfig;
use lockstep_cache::protocol::table::Interconnect;

use super::fields::{InLink, LinkField};

impl InLink for CacheConfig {
    /// Returns a fact for each field that differs from the defaults.
    fn facts(&self, defaults: &Self) -> Vec<LinkField> {
        let mut facts = Vec::new();
        let mut unless = |is_default: bool, fact| facts.extend((!is_default).then_some(fact));
        unless(self.caches == defaults.caches, LinkField::Caches(self.caches));
        unless(self.homes == defaults.homes, LinkField::Homes(self.homes));
        unless(self.lines == defaults.lines, LinkField::Lines(self.lines));
        unless(self.words == defaults.words, LinkField::Words(self.words));
        unless(!self.is_bus(), LinkField::Bus);
        unless(!self.reliable, LinkField::ReliableLinks);
        unless(self.workload == defaults.workload, LinkField::Workload(self.workload));
        facts
    }

    /// Applies `fact`. Returns `false` if it is not about caches.
    fn set_fact(&mut self, fact: &LinkField) -> bool {
        match *fact {
            LinkField::Caches(caches) => self.caches = caches,
            LinkField::Homes(homes) => self.homes = homes,
            LinkField::Bus => self.interconnect = Interconnect::Bus,
            LinkField::Lines(lines) => self.lines = lines,
            LinkField::Words(words) => self.words = words,
            LinkField::ReliableLinks => self.reliable = true,
            LinkField::Workload(workload) => self.workload = workload,
            _ => return false,
        }
        true
    }
}
