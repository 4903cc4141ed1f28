//! The lab's bias for random runs.

use super::{Parameter, Setting};
use crate::lab::faults::{Fault, FaultProfile, Rng};
use crate::sim::random::Probability;
use crate::sim::time::MILLISECOND_US;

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
    // All times follow the network's, so that few steps are spent on waiting.
    let hop_ms = config.network.delay_max_us.div_ceil(MILLISECOND_US) + 4;
    let timeout_ms = hop_ms * rng.between(6, 10);
    let (hop_us, timeout_us) = (hop_ms * MILLISECOND_US, timeout_ms * MILLISECOND_US);
    if let Some(config) = config.declared_mut() {
        config.parameters[usize::from(Parameter::Timeout)] = timeout_ms;
        config.parameters[usize::from(Parameter::Heartbeat)] = timeout_ms / 2;
    }
    if config.clients == 0 {
        // A single decree is soon settled, and later steps show little.
        (profile.gap, profile.steps) = (rng.scale(2, 12), rng.between(30, 200));
    } else {
        config.clients = rng.small(2, 4);
        (config.load_us, config.retry_us) = (Some(hop_us), 2 * hop_us);
        config.request_timeout_us = hop_us * rng.between(3, 6);
        (profile.gap, profile.steps) = (rng.scale(20, 100), rng.between(800, 2_000));
    }
    (profile.lasts_us.high, profile.slowest_us) = (2 * timeout_us, 2 * timeout_us);
    profile.rests_us = 4 * timeout_us;
    profile.favour(&[Fault::Campaign, Fault::PowerFailure]);
}
