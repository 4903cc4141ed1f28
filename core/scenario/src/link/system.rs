//! The encoding of the whole system in links: the facts of each layer, and the items.

use lockstep_system::config::{Item, SystemConfig};

use super::fields::{InLink, LinkField};

impl InLink for SystemConfig {
    /// Returns the values that differ from the defaults.
    fn facts(&self, defaults: &Self) -> Vec<LinkField> {
        let mut facts = self.locks.facts(&defaults.locks);
        facts.append(&mut self.cache.facts(&defaults.cache));
        facts.append(&mut self.queue.facts(&defaults.queue));
        facts.append(&mut self.detectors.facts(&defaults.detectors));
        for (place, item) in (0..).zip(&self.items) {
            if *item != defaults.items[usize::from(place)] {
                facts.push(LinkField::Item(place, item.pieces, item.price));
            }
        }
        facts
    }

    /// Applies a fact from a link. Returns `false` if it does not belong to this lab.
    fn set_fact(&mut self, fact: &LinkField) -> bool {
        match *fact {
            LinkField::Item(place, pieces, price) => {
                let Some(item) = self.items.get_mut(usize::from(place)) else { return false };
                *item = Item { pieces, price };
                true
            }
            LinkField::Resources(_)
            | LinkField::Script(..)
            | LinkField::CollectEvery(_)
            | LinkField::BackOff(_) => self.locks.set_fact(fact),
            // The shops make the load, and the queue has none of its own.
            LinkField::LoadShape(..) => false,
            _ => {
                self.queue.set_fact(fact)
                    || self.detectors.set_fact(fact)
                    || self.cache.set_fact(fact)
            }
        }
    }
}
