//! The fault profile that each planted bug of the cache needs.
//!
//! As in the Raft lab, the profile turns on the settings that the broken rule belongs to, and
//! favours the faults that exercise it. Some rules belong to homes, which a bus does not have. A
//! race needs one slow link. An unanswered request shows only in a fault-free period.

use lockstep_framework::lab::faults::{Fault, FaultProfile, Rng};
use lockstep_kernel::time::MILLISECOND_US;

use super::{ASK, CRASH_OWNER, CUT_OFF, NAP, keep, shortest_lease_ms};
use crate::ext::*;
use crate::protocol::bug::Bug;
use crate::protocol::setting::Setting;
use crate::protocol::table::Interconnect;
use crate::protocol::workload::Pattern;

/// Biases a fault profile so that `bug` is likely to show.
pub(super) fn lean(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    let Some(cache) = profile.config.cache_mut() else { return };
    match bug {
        Bug::StaleWriteBack
        | Bug::OwnerKeepsExclusive
        | Bug::SharerForgotten
        | Bug::SharedWritten
        | Bug::WriteBackWithoutData
        | Bug::EvictionNotAwaited
        | Bug::FlushNotAwaited
        | Bug::CapacityIgnored => be_crowded(profile, rng),
        Bug::InvalidationsNotAwaited
        | Bug::AckCountShort
        | Bug::OwnerNotChanged
        | Bug::AckSentHome
        | Bug::MemoryReadWhileOwned => {
            cache.interconnect = Interconnect::Directory;
            be_crowded(profile, rng);
        }
        Bug::InvalidationIgnored => {
            // With leases an invalidation never overtakes the data.
            cache.interconnect = Interconnect::Directory;
            without_leases(profile);
            be_crowded(profile, rng);
        }
        Bug::ForwardUnanswered | Bug::StalledForgotten => {
            // With leases, a cache repeats an unanswered request.
            cache.interconnect = Interconnect::Directory;
            without_leases(profile);
            be_crowded(profile, rng);
            end_faults(profile, rng);
        }
        Bug::SwapOnShared => {
            be_crowded(profile, rng);
            profile.favour(&[Fault::Own(ASK)]);
        }
        Bug::LeaseIgnored | Bug::ReclaimTooEarly | Bug::LossNotReported => {
            with_leases(profile, rng);
            be_crowded(profile, rng);
            profile.favour(&[Fault::Own(CRASH_OWNER), Fault::Own(CUT_OFF), Fault::Own(NAP)]);
        }
        Bug::LeaseNeverOver => {
            with_leases(profile, rng);
            be_crowded(profile, rng);
            end_faults(profile, rng);
            profile.aim.loses_one = true;
        }
        Bug::WriteBackPostponed => {
            let within_ms = rng.scale(2, 64);
            cache.features.write_back_within_us = within_ms * MILLISECOND_US;
            cache.workload.pattern = rng.pick(&[Pattern::Padded, Pattern::Uniform]);
            cache.workload.writes_percent = 80;
            cache.workload.think_us = rng.scale(MILLISECOND_US / 2, within_ms * MILLISECOND_US / 2);
            keep(profile, Setting::WriteBackWithin);
        }
    }
}

/// Raises contention: many processors and few lines, so that copies move often.
fn be_crowded(profile: &mut FaultProfile, rng: &mut Rng) {
    let Some(cache) = profile.config.cache_mut() else { return };
    cache.caches = rng.small(3, 6);
    cache.lines = rng.small(1, 4);
    cache.features.capacity = rng.small(1, 3);
    if rng.once_in(2) {
        cache.workload.pattern = Pattern::Uniform;
        cache.workload.writes_percent = rng.pick(&[20, 50]);
    }
    keep(profile, Setting::Capacity);
    profile.favour(&[Fault::Own(ASK), Fault::Clog]);
}

/// Ends the run with a fault-free period, which exposes requests that still wait.
fn end_faults(profile: &mut FaultProfile, rng: &mut Rng) {
    profile.fault_free = true;
    profile.steps = rng.between(200, 2_000);
}

fn without_leases(profile: &mut FaultProfile) {
    let Some(cache) = profile.config.cache_mut() else { return };
    cache.features.lease_us = 0;
    keep(profile, Setting::Lease);
}

fn with_leases(profile: &mut FaultProfile, rng: &mut Rng) {
    let shortest_ms = shortest_lease_ms(&profile.config.network);
    let Some(cache) = profile.config.cache_mut() else { return };
    cache.interconnect = Interconnect::Directory;
    cache.features.lease_us = rng.scale(shortest_ms, 4 * shortest_ms) * MILLISECOND_US;
}
