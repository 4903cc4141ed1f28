//! The lab's bias for random runs.

use lockstep_framework::lab::declared::RIVALRY;
use lockstep_framework::lab::faults::{Fault, FaultProfile, Rng};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::MILLISECOND_US;

use super::{Parameter, Setting};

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
    match rng.between(0, 7) {
        0..=2 => break_ballots(profile, rng),
        3 | 4 => overlap_ballots(profile, rng),
        _ => {}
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

/// Makes ballots fail halfway, and servers restart in between.
fn break_ballots(profile: &mut FaultProfile, rng: &mut Rng) {
    let timeout_us = contend(profile, rng, Bounds::new(6, 10));
    profile.config.network.loss = percent(rng.between(15, 45));
    profile.lasts_us.high = 2 * timeout_us;
    profile.favour(&[Fault::Campaign, Fault::PowerFailure, RIVALRY]);
}

/// Makes messages outlive the ballots that sent them, and proposers work unaware of each other:
/// in the same round, or long after they were replaced.
fn overlap_ballots(profile: &mut FaultProfile, rng: &mut Rng) {
    // A leader repeats itself, so it takes more loss to keep a server ignorant of it.
    let loss = if profile.config.clients == 0 { rng.between(0, 20) } else { rng.between(25, 45) };
    let network = &mut profile.config.network;
    network.loss = percent(loss);
    network.delay_max_us = network.delay_min_us + 20 * MILLISECOND_US;
    (network.reorder, network.duplicate) = (percent(30), percent(30));
    let timeout_us = contend(profile, rng, Bounds::new(2, 4));
    profile.lasts_us = Bounds::new(timeout_us / 2, 4 * timeout_us);
    profile.gap = profile.gap.max(rng.between(10, 30));
    profile.only(&[Fault::Campaign, RIVALRY]);
    // Such short timeouts void the liveness check.
    profile.fault_free = false;
}

/// Sets up contention, and returns the ballot timeout, which lasts `hops` message delays. Most
/// rules of Paxos matter only once acceptors hold different votes in one slot, which takes rival
/// proposers and requests that overlap.
fn contend(profile: &mut FaultProfile, rng: &mut Rng, hops: Bounds) -> u64 {
    let config = &mut profile.config;
    // All times follow the network's, so that few steps are spent on waiting.
    let hop_ms = config.network.delay_max_us.div_ceil(MILLISECOND_US) + 4;
    let timeout_ms = hop_ms * rng.between(hops.low, hops.high);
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
    (profile.slowest_us, profile.rests_us) = (2 * timeout_us, 4 * timeout_us);
    timeout_us
}

fn percent(share: u64) -> Probability {
    Probability::from_parts(Probability::ALWAYS.parts() * share / 100).expect("it is below one")
}
