//! The run in which a user looks for a declared lab's planted bug.

use lockstep_kernel::time::MILLISECOND_US;

use super::Manifest;
use crate::lab::LabConfig;
use crate::lab::parts::Schema;
use crate::registry::numbered::AnyBug;

/// The number of the store's clients, if the run has any. Two let requests overlap.
const CLIENTS: u8 = 2;
/// The pause between the requests that those clients make by themselves.
const LOAD_US: u64 = 150 * MILLISECOND_US;

impl Manifest {
    /// Returns a configuration with `bug`, one of this lab's, planted. Faults can expose it there.
    #[must_use]
    pub fn quiz_config(&self, bug: AnyBug, seed: u64) -> LabConfig {
        let mut config = self.default_config();
        let (index, is_decoy) = (bug.number() - self.lab.first(), seed.is_multiple_of(2));
        config.servers = (self.quiz_servers)(index, is_decoy).unwrap_or(config.servers);
        if let Some(own) = config.declared_mut() {
            own.bugs.push(bug);
            (self.quiz)(index, is_decoy, own);
        }
        self.clamp(&mut config);
        if config.asks_store() {
            (config.clients, config.load_us) = (CLIENTS, Some(LOAD_US));
            self.clamp(&mut config);
        }
        config
    }
}
