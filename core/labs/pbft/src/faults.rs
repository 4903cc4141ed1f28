//! The lab's bias for random runs.

use lockstep_framework::lab::faults::{Fault, FaultProfile, Rng};
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

use super::protocol::Cluster;
use super::{Parameter, Setting};

/// A request timeout that lets a client see whether the replicas ever answer.
const PATIENT_US: u64 = 60 * SECOND_US;

/// Adjusts a drawn profile: mostly four replicas, busy clients, and up to f liars.
pub(super) fn bias(profile: &mut FaultProfile, rng: &mut Rng) {
    // A request costs about 2n² steps, so few replicas let more requests meet a fault.
    profile.config.servers = rng.pick(&[3, 4, 4, 4, 4, 4, 4, 5, 6, 7]);
    if rng.once_in(2) {
        profile.config.request_timeout_us = PATIENT_US;
    }
    profile.aim.loses_one = rng.once_in(4);
    match rng.between(0, 7) {
        0..4 => contend(profile, rng),
        4 => return only_lie(profile, rng),
        _ => {}
    }
    if !rng.once_in(4) {
        // A replica without its disk is one of the f, so that fault is not only for wild runs.
        if rng.once_in(6) {
            profile.weights[Fault::DestroyDisk.place()] = rng.scale(1, 16);
        }
        profile.allow_liars(Cluster::tolerated_by(profile.config.servers), rng);
    }
}

/// Makes views end halfway. Most rules matter only once replicas have prepared different numbers,
/// which takes lost messages, early timeouts and requests that overlap.
fn contend(profile: &mut FaultProfile, rng: &mut Rng) {
    let loss = Probability::ALWAYS.parts() * rng.between(5, 35) / 100;
    profile.config.network.loss = Probability::from_parts(loss).expect("it is below one");
    keep_busy(profile, rng);
    (profile.gap, profile.steps) = (rng.scale(20, 200), rng.between(800, 3_000));
    profile.favour(&[Fault::Campaign]);
}

/// Leaves the liars alone with a sound network. Other faults soon end a lie or its view, and so
/// hide whether a liar can block clients for good.
fn only_lie(profile: &mut FaultProfile, rng: &mut Rng) {
    keep_busy(profile, rng);
    let config = &mut profile.config;
    (config.servers, config.request_timeout_us) = (config.servers.max(4), PATIENT_US);
    config.network.loss = Probability::NEVER;
    let tolerated = Cluster::tolerated_by(config.servers);
    if let Some(config) = config.declared_mut() {
        // A checkpoint would bring a replica that is left out up to date.
        config.parameters[usize::from(Parameter::CheckpointInterval)] = rng.between(16, 64);
        config.settings[usize::from(Setting::FastReads)] = u64::from(!rng.once_in(4));
    }
    (profile.gap, profile.steps) = (rng.scale(20, 100), rng.between(20, 200));
    (profile.weights, profile.fault_free, profile.aim.loses_one) = ([0; Fault::MAX], true, false);
    profile.allow_liars(tolerated, rng);
}

/// Gives several clients a load. All times follow the network's, so that few steps are spent on
/// waiting and the liveness check applies.
fn keep_busy(profile: &mut FaultProfile, rng: &mut Rng) {
    let config = &mut profile.config;
    let hop_ms = config.network.delay_max_us.div_ceil(MILLISECOND_US) + 4;
    let resend_ms = hop_ms * rng.between(3, 6);
    let timeout_ms = resend_ms + hop_ms * rng.between(6, 8);
    if let Some(config) = config.declared_mut() {
        config.parameters[usize::from(Parameter::Resend)] = resend_ms;
        config.parameters[usize::from(Parameter::ViewTimeout)] = timeout_ms;
    }
    config.clients = rng.small(2, 4);
    config.load_us = Some(hop_ms * MILLISECOND_US * rng.scale(1, 16));
    let timeout_us = timeout_ms * MILLISECOND_US;
    (profile.lasts_us.high, profile.slowest_us) = (4 * timeout_us, 2 * timeout_us);
    profile.rests_us = 4 * timeout_us;
}
