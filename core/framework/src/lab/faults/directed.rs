//! Fault injection for a given configuration, by a lab that directs the nemesis itself.

use super::nemesis::{Nemesis, Run};
use super::{FaultProfile, RandomRun, Rng, Trial};
use crate::lab::LabConfig;

/// Generates a run of `config`, which must be valid. `direct` advances it and injects the faults.
pub fn directed(
    config: &LabConfig,
    seed: u64,
    rng: Rng,
    direct: impl FnOnce(&mut Nemesis, &mut Run),
) -> RandomRun {
    let profile = FaultProfile::plain(config);
    let (mut nemesis, mut run) = (Nemesis::new(profile, rng), config.begin(seed, false));
    direct(&mut nemesis, &mut run);
    let (choices, end) = (nemesis.into_choices(), run.world.moment());
    RandomRun { trial: Trial { config: config.clone(), seed, choices, end }, run }
}
