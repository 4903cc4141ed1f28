//! The assumptions of `shipped_in_time` that follow from the configuration and the choices.

use lockstep_framework::check::Assumption;
use lockstep_framework::lab::numbered::AnySetting;
use lockstep_framework::lab::{Choice, Lab, LabConfig};
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_locks::protocol::payload::Request;

use super::checks::DEADLINE_US;
use super::config::{SystemConfig, own, own_mut};
use crate::ext::*;
use crate::protocol::rules::Setting;

/// The shortest of the [`timeouts`] for which the guarantee is made, in percent of their defaults.
pub(super) const MIN_PERCENT: [u64; 6] = [100, 100, 100, 50, 50, 50];
/// The longest service time of a broker for which the guarantee is made, in microseconds.
pub(super) const MAX_SERVICE_US: u64 = 5 * MILLISECOND_US;
/// The service times by which the deadline grows: those of the orders ahead, and of a handover.
const SERVICES: u64 = 100;

/// Lists the timeouts that an order may have to wait for after a fault: the longest election
/// timeout, the client's request timeout, the visibility timeout, the leases of the locks and of
/// the cache, and the keeper's grace period.
pub(super) fn timeouts(config: &mut LabConfig) -> [&mut u64; 6] {
    let LabConfig { election_max_us, request_timeout_us, own, .. } = config;
    let SystemConfig { locks, cache, queue, .. } =
        own.of_mut(Lab::System).expect("it is the whole system");
    [
        election_max_us,
        request_timeout_us,
        &mut queue.features.visibility_us,
        &mut locks.features.lease_us,
        &mut cache.features.lease_us,
        &mut queue.features.grace_us,
    ]
}

/// Returns the time within which an order must be shipped, or `None` if the settings promise
/// nothing. Recovery is a sequence of timeouts, so it slows down by at most their largest factor.
pub(super) fn deadline_us(config: &LabConfig) -> Option<u64> {
    let (mut given, mut default) = (config.clone(), LabConfig::of_system());
    let mut deadline_us = DEADLINE_US;
    let pairs = timeouts(&mut given).into_iter().zip(timeouts(&mut default));
    for ((given_us, default_us), min_percent) in pairs.zip(MIN_PERCENT) {
        if *given_us * 100 < *default_us * min_percent {
            return None;
        }
        deadline_us = deadline_us.max(DEADLINE_US * *given_us / *default_us);
        *given_us = *default_us;
    }
    let service_us = std::mem::take(&mut own_mut(&mut given).queue.features.service_us);
    if service_us > MAX_SERVICE_US {
        return None;
    }
    deadline_us += SERVICES * service_us;
    reset_harmless(&mut given, &default);
    has_default_settings(&given).then_some(deadline_us)
}

/// Resets the settings that change how an order is served, but not how long recovery takes.
fn reset_harmless(config: &mut LabConfig, default: &LabConfig) {
    config.features.snapshot_every = default.features.snapshot_every;
    config.features.pipeline = default.features.pipeline;
    // A faster network delays nothing.
    let (network, limit) = (&mut config.network, default.network);
    if network.delay_min_us <= limit.delay_min_us && network.delay_max_us <= limit.delay_max_us {
        (network.delay_min_us, network.delay_max_us) = (limit.delay_min_us, limit.delay_max_us);
    }
    let (SystemConfig { locks, cache, queue, features, .. }, default) =
        (own_mut(config), own(default));
    features.rush = default.features.rush;
    cache.features.capacity = default.cache.features.capacity;
    locks.features.victim = default.locks.features.victim;
    locks.features.overtaking = default.locks.features.overtaking;
    cache.features.exclusive = default.cache.features.exclusive;
    queue.features.points = default.queue.features.points;
    queue.features.extending = default.queue.features.extending;
    queue.features.ordered = default.queue.features.ordered;
    queue.features.credit = default.queue.features.credit;
}

/// Tells whether `config` has the default settings. Ignores size, goods, workload and bugs.
pub fn has_default_settings(config: &LabConfig) -> bool {
    let (given, load_us, rules) = (own(config), config.load_us, config.rules);
    let mut default =
        LabConfig { load_us, rules, bugs: config.bugs.clone(), ..LabConfig::of_system() };
    default.resize_system(given.size());
    let system = own_mut(&mut default);
    (system.items, system.bugs) = (given.items, given.bugs.clone());
    system.locks.resources.clone_from(&given.locks.resources);
    system.locks.scripts.clone_from(&given.locks.scripts);
    system.locks.bugs.clone_from(&given.locks.bugs);
    (system.cache.lines, system.cache.words) = (given.cache.lines, given.cache.words);
    system.cache.bugs.clone_from(&given.cache.bugs);
    system.queue.bugs.clone_from(&given.queue.bugs);
    // By default no order depends on the detectors.
    system.detectors = given.detectors.clone();
    default == *config
}

/// Returns the assumption that `choice` violates, if any. Until engine 5, it did so for good.
pub(super) fn taken_by(choice: &Choice) -> Option<Assumption> {
    match choice {
        // The rush is a workload.
        Choice::Set { setting, .. } if *setting == AnySetting::from(Setting::Rush).number() => None,
        Choice::Set { .. }
        | Choice::Network(_)
        | Choice::Link { .. }
        | Choice::Locate { .. }
        | Choice::Instruct { .. } => Some(Assumption::SettingsChanged),
        Choice::ClockRate { .. } | Choice::ClockJump { .. } => Some(Assumption::ClocksStray),
        Choice::DestroyDisk(_) => Some(Assumption::DisksDestroyed),
        Choice::Disk { speed: DiskSpeed::Slow(_) | DiskSpeed::Hung, .. } => {
            Some(Assumption::DisksSlow)
        }
        Choice::Operate { operation, .. }
            if operation.lab() == Lab::Queue || operation.get() == Some(&Request::Stop) =>
        {
            Some(Assumption::OtherWork)
        }
        _ => None,
    }
}
