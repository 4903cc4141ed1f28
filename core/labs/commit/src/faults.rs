//! The lab's bias for random runs.

use lockstep_framework::lab::faults::{Fault, FaultProfile, Rng};
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::random::Probability;

/// Adjusts a drawn profile. Some runs are only about locks, and some mostly about termination.
pub(super) fn bias(profile: &mut FaultProfile, rng: &mut Rng) {
    match rng.between(0, 7) {
        // Many requests and no fault: every abort then needs a lock or a low balance as its reason.
        0 => {
            profile.config.network = LinkSettings::default();
            profile.weights = [0; Fault::MAX];
            profile.weights[Fault::Operate.place()] = 1;
            profile.gap = rng.scale(4, 30);
        }
        // Heavy loss, so that participants and acceptors often disagree about how far a
        // transaction has come. Few participants let it get past the votes.
        1..=3 => {
            let loss = Probability::ALWAYS.parts() * rng.between(10, 35) / 100;
            profile.config.network.loss = Probability::from_parts(loss).expect("it is below one");
            profile.config.servers = rng.small(2, 3);
            profile.favour(&[Fault::Operate]);
            (profile.gap, profile.steps) = (rng.scale(5, 30), rng.between(300, 1_000));
        }
        _ => {}
    }
}
