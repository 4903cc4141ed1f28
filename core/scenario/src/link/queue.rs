//! The queue lab's configuration in links.

use lockstep_queue::QueueConfig;
use lockstep_queue::protocol::load::LoadShape;

use super::fields::{InLink, LinkField};

impl InLink for QueueConfig {
    /// Returns the fields that differ from the defaults. Settings and bugs are encoded separately.
    fn facts(&self, defaults: &Self) -> Vec<LinkField> {
        let mut facts = Vec::new();
        let mut unless = |is_default: bool, fact| facts.extend((!is_default).then_some(fact));
        unless(self.brokers == defaults.brokers, LinkField::Brokers(self.brokers));
        unless(self.members == defaults.members, LinkField::Members(self.members));
        unless(self.consumers == defaults.consumers, LinkField::Consumers(self.consumers));
        unless(self.producers == defaults.producers, LinkField::Producers(self.producers));
        unless(self.ledger == defaults.ledger, LinkField::Ledger);
        unless(self.work_us == defaults.work_us, LinkField::Work(self.work_us.0, self.work_us.1));
        unless(
            self.load == defaults.load,
            LinkField::LoadShape(self.load.groups, self.load.until_us),
        );
        facts
    }

    /// Applies `fact`. Returns `false` if it does not concern this lab.
    fn set_fact(&mut self, fact: &LinkField) -> bool {
        match *fact {
            LinkField::Brokers(brokers) => self.brokers = brokers,
            LinkField::Members(members) => self.members = members,
            LinkField::Consumers(consumers) => self.consumers = consumers,
            LinkField::Producers(producers) => self.producers = producers,
            LinkField::Ledger => self.ledger = true,
            LinkField::Work(low_us, high_us) => self.work_us = (low_us, high_us),
            LinkField::LoadShape(groups, until_us) => self.load = LoadShape { groups, until_us },
            _ => return false,
        }
        true
    }
}
