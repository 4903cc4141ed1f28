//! The lab's bias for random runs.

use super::Parameter;
use super::protocol::Cluster;
use crate::lab::faults::{Fault, FaultProfile, Rng};
use crate::sim::random::Probability;
use crate::sim::time::{MILLISECOND_US, SECOND_US};

/// Adjusts a drawn profile: mostly four replicas, busy clients, and up to f liars.
pub(super) fn bias(profile: &mut FaultProfile, rng: &mut Rng) {
    let config = &mut profile.config;
    // A request costs about 2n² steps, so few replicas let more requests meet a fault.
    config.servers = rng.pick(&[3, 4, 4, 4, 4, 4, 4, 5, 6, 7]);
    // A client that waits long shows whether the replicas ever answer.
    if rng.once_in(2) {
        config.request_timeout_us = 60 * SECOND_US;
    }
    if rng.once_in(2) {
        contend(profile, rng);
    }
    profile.aim.loses_one = rng.once_in(4);
    if !rng.once_in(4) {
        // A replica without its disk is one of the f faulty ones, so that is not only for wild runs.
        if rng.once_in(6) {
            profile.weights[Fault::DestroyDisk.place()] = rng.scale(1, 16);
        }
        profile.allow_liars(Cluster::tolerated_by(profile.config.servers), rng);
    }
}

/// Makes views end halfway. Most rules matter only once replicas have prepared different numbers,
/// which takes lost messages, early timeouts and requests that overlap.
fn contend(profile: &mut FaultProfile, rng: &mut Rng) {
    let config = &mut profile.config;
    let loss = Probability::ALWAYS.parts() * rng.between(5, 35) / 100;
    config.network.loss = Probability::from_parts(loss).expect("it is below one");
    // All times follow the network's, so that few steps are spent on waiting.
    let hop_ms = config.network.delay_max_us.div_ceil(MILLISECOND_US) + 4;
    let resend_ms = hop_ms * rng.between(3, 6);
    let timeout_ms = resend_ms + hop_ms * rng.between(6, 8);
    if let Some(config) = config.declared_mut() {
        config.parameters[usize::from(Parameter::Resend)] = resend_ms;
        config.parameters[usize::from(Parameter::ViewTimeout)] = timeout_ms;
    }
    let timeout_us = timeout_ms * MILLISECOND_US;
    config.clients = rng.small(2, 4);
    config.load_us = Some(hop_ms * MILLISECOND_US * rng.scale(1, 16));
    (profile.gap, profile.steps) = (rng.scale(20, 200), rng.between(800, 3_000));
    (profile.lasts_us.high, profile.slowest_us) = (4 * timeout_us, 2 * timeout_us);
    profile.rests_us = 4 * timeout_us;
    profile.favour(&[Fault::Campaign]);
}
