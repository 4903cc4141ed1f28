//! The lab's bias for random runs.

use super::{Parameter, Setting};
use crate::lab::faults::{Fault, FaultProfile, Rng};
use crate::sim::random::Probability;

/// Adjusts a drawn profile: mostly few servers, majorities and backoff, and often contention.
pub(super) fn bias(profile: &mut FaultProfile, rng: &mut Rng) {
    // Few servers spend few steps on a ballot, so more ballots meet a fault.
    if !rng.once_in(4) {
        profile.config.servers = rng.pick(&[3, 3, 3, 4, 5]);
    }
    // The protocol is safe without a server's disk, so that fault is not only for wild runs.
    if rng.once_in(6) {
        profile.weights[Fault::DestroyDisk.place()] = rng.scale(1, 16);
    }
    if rng.once_in(2) {
        contend(profile, rng);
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

/// Makes ballots fail halfway. Most rules of Paxos matter only once acceptors hold different votes
/// in one slot, which takes lost messages, rival proposers and requests that overlap.
fn contend(profile: &mut FaultProfile, rng: &mut Rng) {
    let config = &mut profile.config;
    let loss = Probability::ALWAYS.parts() * rng.between(15, 45) / 100;
    config.network.loss = Probability::from_parts(loss).expect("it is below one");
    if config.clients == 0 {
        // A single decree is soon settled, and later steps show little.
        (profile.gap, profile.steps) = (rng.scale(2, 12), rng.between(30, 200));
    } else {
        // Clients that give up early keep several slots open at once.
        let hop_us = config.network.delay_max_us + config.sync_max_us;
        config.clients = rng.small(2, 4);
        config.request_timeout_us = hop_us * rng.between(4, 8);
        (config.load_us, config.retry_us) = (Some(hop_us), hop_us);
        (profile.gap, profile.steps) = (rng.scale(15, 80), rng.between(500, 1_500));
        // Such clients would make a fault-free period very long.
        profile.fault_free = false;
    }
    profile.favour(&[Fault::Campaign, Fault::Crash]);
    profile.lasts_us.high /= 4;
}
