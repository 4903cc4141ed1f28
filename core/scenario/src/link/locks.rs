//! The lock lab's configuration as facts in a shareable link.

use lockstep_locks::LockConfig;

use super::fields::{InLink, LinkField};

impl InLink for LockConfig {
    /// Returns a fact for each field that differs from the defaults.
    fn facts(&self, defaults: &Self) -> Vec<LinkField> {
        let mut facts = Vec::new();
        if self.resources != defaults.resources {
            facts.push(LinkField::Resources(
                self.resources.iter().map(ToString::to_string).collect(),
            ));
        }
        let scripts = self.scripts.iter();
        facts.extend(scripts.map(|(client, script)| LinkField::Script(*client, script.clone())));
        let mut unless = |is_default: bool, fact| facts.extend((!is_default).then_some(fact));
        unless(self.groups == defaults.groups, LinkField::Groups(self.groups));
        unless(self.collect_us == defaults.collect_us, LinkField::CollectEvery(self.collect_us));
        unless(self.back_off_us == defaults.back_off_us, LinkField::BackOff(self.back_off_us));
        facts
    }

    /// Applies `fact`. Returns `false` if it is not about locks.
    fn set_fact(&mut self, fact: &LinkField) -> bool {
        match *fact {
            LinkField::Resources(ref names) => {
                self.resources = names.iter().map(|name| name.as_str().into()).collect();
            }
            LinkField::Script(client, ref script) => self.scripts.push((client, script.clone())),
            LinkField::Groups(groups) => self.groups = groups,
            LinkField::CollectEvery(every_us) => self.collect_us = every_us,
            LinkField::BackOff(rest_us) => self.back_off_us = rest_us,
            _ => return false,
        }
        true
    }
}
