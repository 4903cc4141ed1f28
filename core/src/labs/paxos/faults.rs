//! The lab's bias for random runs.

use super::{Parameter, Setting};
use crate::lab::faults::{Fault, FaultProfile, Rng};

/// Adjusts a drawn profile: mostly few servers, majorities and backoff, and sometimes lost disks.
pub(super) fn bias(profile: &mut FaultProfile, rng: &mut Rng) {
    // Few servers spend few steps on a ballot, so more ballots meet a fault.
    if !rng.once_in(4) {
        profile.config.servers = rng.pick(&[3, 3, 3, 4, 5]);
    }
    // The protocol is safe without a server's disk, so that fault is not only for wild runs.
    if rng.once_in(6) {
        profile.weights[Fault::DestroyDisk.place()] = rng.scale(1, 16);
    }
    let servers = u64::from(profile.config.servers);
    let Some(config) = profile.config.declared_mut() else { return };
    if rng.once_in(4) {
        let phase1 = rng.between(1, servers);
        let phase2 = if rng.once_in(4) { rng.between(1, servers) } else { servers + 1 - phase1 };
        config.parameters[usize::from(Parameter::Phase1Quorum)] = phase1;
        config.parameters[usize::from(Parameter::Phase2Quorum)] = phase2;
    }
    config.settings[usize::from(Setting::Backoff)] = u64::from(!rng.once_in(4));
}
