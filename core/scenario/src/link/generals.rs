//! The two generals' configuration in links.

use lockstep_generals::GeneralsConfig;

use super::fields::{InLink, LinkField};

impl InLink for GeneralsConfig {
    /// Returns the values that differ from the defaults, for a link. Links encode settings and bugs
    /// separately, in the same way for all labs.
    fn facts(&self, defaults: &Self) -> Vec<LinkField> {
        if self.hour_us == defaults.hour_us {
            Vec::new()
        } else {
            vec![LinkField::Hour(self.hour_us)]
        }
    }

    /// Applies a fact from a link. Returns `false` if it does not belong to this lab.
    fn set_fact(&mut self, fact: &LinkField) -> bool {
        let LinkField::Hour(hour_us) = fact else { return false };
        self.hour_us = *hour_us;
        true
    }
}
