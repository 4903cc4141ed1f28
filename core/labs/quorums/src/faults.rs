//! The lab's bias for random runs.

use lockstep_framework::lab::faults::{Fault, FaultProfile, Rng};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::MILLISECOND_US;

use super::protocol::{Fallbacks, ReadRepair, Versions, WriteBackTo};
use super::{Parameter, Setting};

/// Adjusts a drawn profile: mostly few servers, busy clients, and settings that promise
/// linearizability.
pub(super) fn bias(profile: &mut FaultProfile, rng: &mut Rng) {
    if !rng.once_in(4) {
        profile.config.servers = rng.pick(&[3, 3, 4, 4, 5]);
    }
    let servers = u64::from(profile.config.servers);
    let replicas = if rng.once_in(3) { rng.between(2, servers) } else { 3 };
    let is_linearizable = rng.between(1, 5) <= 3;
    let Some(config) = profile.config.declared_mut() else { return };
    config.parameters[usize::from(Parameter::Replicas)] = replicas;
    let mut set = |setting: Setting, value: u64| config.settings[usize::from(setting)] = value;
    let (majority, quorums) = (replicas / 2 + 1, Bounds::new(1, replicas));
    let writes = if rng.once_in(2) { majority } else { rng.between(1, replicas) };
    let fewest_reads = if is_linearizable { replicas + 1 - writes } else { 1 };
    let reads = quorums.clamp(fewest_reads + rng.between(0, 2) / 2);
    set(Setting::WriteAcks, writes);
    set(Setting::ReadReplies, reads);
    if rng.once_in(4) {
        set(Setting::AntiEntropy, 0);
    }
    if is_linearizable {
        set(Setting::ReadRepair, ReadRepair::Blocking as u64);
        set(Setting::Fallbacks, rng.pick(&[Fallbacks::Off, Fallbacks::Hints]) as u64);
        // A write-back to a read quorum suffices only if two read quorums overlap.
        if reads < majority {
            set(Setting::WriteBackTo, WriteBackTo::WriteQuorum as u64);
            profile.own_settable.remove(Setting::WriteBackTo.into());
        }
        config.parameters[usize::from(Parameter::Versions)] = Versions::Counter as u64;
        profile.own_settable.drain(..usize::from(Setting::AntiEntropy));
        profile.weights[Fault::DestroyDisk.place()] /= 4;
    } else {
        let versions = [Versions::Counter, Versions::Clock, Versions::Vector, Versions::Vector];
        config.parameters[usize::from(Parameter::Versions)] = rng.pick(&versions) as u64;
        profile.own_settable[..=usize::from(Setting::WriteAcks)]
            .iter_mut()
            .for_each(|it| it.1 = quorums);
        // Only linearizability needs the disks, so their loss is not just for wild runs.
        if rng.once_in(3) {
            profile.weights[Fault::DestroyDisk.place()] = rng.scale(4, 32);
        }
    }
    match rng.between(0, 5) {
        0..=2 => overlap_requests(profile, rng),
        3 | 4 if rng.once_in(2) => interrupt_write_backs(profile, rng),
        3 => outlast_requests(profile, rng),
        _ => {}
    }
}

/// Makes requests overlap, and writes reach some replicas much later than others.
fn overlap_requests(profile: &mut FaultProfile, rng: &mut Rng) {
    let (hop_us, timeout_us) = keep_busy(profile, rng);
    let network = &mut profile.config.network;
    network.loss = percent(rng.between(0, 30));
    (network.reorder, network.duplicate) = (percent(rng.between(0, 40)), percent(10));
    profile.config.request_timeout_us = timeout_us * rng.between(3, 12);
    profile.lasts_us = Bounds::new(hop_us, 4 * timeout_us);
    (profile.gap, profile.steps) = (rng.scale(10, 100), rng.between(500, 1_500));
    if rng.once_in(2) {
        profile.favour(&[Fault::CrashUnsynced, Fault::PowerFailure]);
    }
}

/// Makes faults last so long, and clients wait so long, that a coordinator must answer without
/// some of the replicas, or after a lost message.
fn outlast_requests(profile: &mut FaultProfile, rng: &mut Rng) {
    let (_, timeout_us) = keep_busy(profile, rng);
    profile.config.network.loss = Probability::NEVER;
    profile.config.request_timeout_us = 40 * timeout_us;
    profile.lasts_us = Bounds::new(10 * timeout_us, 30 * timeout_us);
    (profile.gap, profile.steps) = (rng.scale(100, 400), rng.between(1_000, 2_000));
    profile.only(&[Fault::Crash, Fault::CrashUnsynced, Fault::Lose]);
}

/// Makes a replica crash while a read writes back to it, and stay down. Wide quorums and busy
/// clients make write-backs frequent, and long gaps between faults let a deadline pass.
fn interrupt_write_backs(profile: &mut FaultProfile, rng: &mut Rng) {
    let (hop_us, timeout_us) = keep_busy(profile, rng);
    let config = &mut profile.config;
    (config.servers, config.clients, config.load_us) = (config.servers.max(4), 4, Some(hop_us / 8));
    (config.network.loss, config.request_timeout_us) = (Probability::NEVER, 40 * timeout_us);
    // The crash needs a server with an unsynced write.
    (config.sync_min_us, config.sync_max_us) = (hop_us / 6, hop_us / 3);
    if let Some(config) = config.declared_mut() {
        config.parameters[usize::from(Parameter::Replicas)] = 4;
        config.settings[usize::from(Setting::ReadReplies)] = 3;
        config.settings[usize::from(Setting::WriteAcks)] = 3;
        config.settings[usize::from(Setting::ReadRepair)] = ReadRepair::Blocking as u64;
    }
    profile.lasts_us = Bounds::new(10 * timeout_us, 15 * timeout_us);
    (profile.gap, profile.steps) = (rng.between(400, 700), rng.between(3_000, 4_000));
    profile.only(&[Fault::CrashUnsynced]);
}

/// Sets up busy clients. Returns the time of a message and the replicas' timeout, which follows it
/// so that few steps are spent on waiting.
fn keep_busy(profile: &mut FaultProfile, rng: &mut Rng) -> (u64, u64) {
    let config = &mut profile.config;
    config.network.delay_max_us = config.network.delay_min_us + 20 * MILLISECOND_US;
    let hop_ms = config.network.delay_max_us.div_ceil(MILLISECOND_US) + 4;
    let timeout_ms = hop_ms * rng.between(2, 4);
    if let Some(config) = config.declared_mut() {
        config.parameters[usize::from(Parameter::Timeout)] = timeout_ms;
    }
    let (hop_us, timeout_us) = (hop_ms * MILLISECOND_US, timeout_ms * MILLISECOND_US);
    (config.clients, config.load_us) = (rng.small(2, 4), Some(rng.scale(hop_us / 8, 2 * hop_us)));
    (profile.slowest_us, profile.rests_us) = (2 * timeout_us, 4 * timeout_us);
    (hop_us, timeout_us)
}

fn percent(share: u64) -> Probability {
    Probability::from_parts(Probability::ALWAYS.parts() * share / 100).expect("it is below one")
}
