//! Fault injection for the cache lab: caches, their homes or a bus, and the faults that the
//! protocol claims to survive.
//!
//! More than in other labs, the tolerated faults depend on the transport. Streams keep order as
//! long as no connection breaks; reliable links keep it whatever the network does; only leases help
//! when a node fails, and only if there are homes. So a fault profile is drawn with all faults, and
//! sound mode then removes those that this run does not promise to tolerate ([`keep_assumptions`]).
//! Wild mode keeps them all and also draws plain datagrams: the checks must then report which of
//! their assumptions were violated.
//!
//! As in the other labs, the profile also draws the sizes, the workload, the network delays and the
//! frequency of each fault. Without a workload, the nemesis gives the processors operations.
//!
//! [`bias`]: the fault profile that each planted bug needs. [`inject`]: faults specific to caches.
//! [`coverage`]: the branches that are counted.

mod bias;
mod coverage;
mod inject;

use lockstep_framework::check::MAX_DRIFT_PPM;
use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::faults::{
    Aim, Family, Fault, FaultModel, FaultProfile, LabRun, Nemesis, Often, RandomOptions, Rng,
    Shrinker, USUAL_STEPS, network_of,
};
use lockstep_framework::lab::machine::{AnyStateMachine, AnyTraceEvent, Payload};
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::MILLISECOND_US;

use super::CacheConfig;
use crate::ext::*;
use crate::protocol::bug::Bug;
use crate::protocol::node::Packet;
use crate::protocol::note::TraceEvent;
use crate::protocol::setting::{Setting, SettingValues};
use crate::protocol::state::CacheState;
use crate::protocol::table::Interconnect;
use crate::protocol::workload::{Pattern, Workload};

/// The longest lease that is drawn, in milliseconds.
const LONGEST_LEASE_MS: u64 = 400;
/// The shortest lease, as a multiple of the longest delay. Enough of the lease must be left once
/// its request has been answered.
const LEASE_DELAYS: u64 = 12;

/// Processors get extra operations.
const ASK: u8 = 0;
/// A cache that has the only copy of a line crashes.
const CRASH_OWNER: u8 = 1;
/// A home crashes and restarts.
const CRASH_HOME: u8 = 2;
/// A cache that has copies is cut off from its home, in one or both directions.
const CUT_OFF: u8 = 3;
/// A cache that has copies pauses until about the end of its lease.
const NAP: u8 = 4;
/// A setting of the cache changes on all nodes.
const SET: u8 = 5;

/// All faults of the cache lab.
const FAULTS: [Fault; 20] = [
    Fault::Crash,
    Fault::PowerFailure,
    Fault::Pause,
    Fault::Cut,
    Fault::Partition,
    Fault::Clog,
    Fault::Storm,
    Fault::Lose,
    Fault::Duplicate,
    Fault::Delay,
    Fault::Deliver,
    Fault::Fire,
    Fault::Drift,
    Fault::Jump,
    Fault::Own(ASK),
    Fault::Own(CRASH_OWNER),
    Fault::Own(CRASH_HOME),
    Fault::Own(CUT_OFF),
    Fault::Own(NAP),
    Fault::Own(SET),
];

/// The cache lab's fault model.
pub struct CacheFaults;

/// The instance of this lab's fault model.
pub static FAULT_MODEL: CacheFaults = CacheFaults;

impl FaultModel for CacheFaults {
    fn draw(&self, rng: &mut Rng, demand: RandomOptions) -> Option<FaultProfile> {
        Some(draw(rng, demand))
    }

    /// Tells whether `node` is a cache that is evicting a copy, or that waits only for other caches
    /// to invalidate theirs.
    fn is_exposed(&self, node: &ClusterNode<AnyStateMachine>) -> bool {
        let is_between = |state: CacheState| {
            state.is_given_up() && state != CacheState::I
                || state.awaits_acks() && !state.awaits_data()
        };
        let cache = node.cache_node().and_then(|node| node.cache());
        cache.is_some_and(|cache| {
            cache.controller().lines().iter().any(|line| is_between(line.state))
        })
    }

    /// Picks a cache that has a copy, if there are homes and leases.
    fn dispensable(&self, nemesis: &mut Nemesis, run: &LabRun) -> Option<NodeId> {
        let config = nemesis
            .profile
            .config
            .cache()
            .filter(|cache| cache.features.lease_us > 0 && !cache.is_bus())?
            .clone();
        nemesis.profile.rests_us += config.features.lease_us / 2;
        inject::holder(nemesis, run, &config, CacheState::may_read).map(|(node, _)| node)
    }

    fn family(&self, fault: u8) -> Option<Family> {
        match fault {
            ASK => Some(Family::Requests),
            CRASH_OWNER | CRASH_HOME => Some(Family::Crashes),
            CUT_OFF => Some(Family::Cuts),
            NAP => Some(Family::Pauses),
            _ => None,
        }
    }

    fn inject(&self, nemesis: &mut Nemesis, run: &mut LabRun, fault: u8) {
        inject::inject(nemesis, run, fault);
    }

    /// Tries smaller sizes, no workload, and the default of each setting.
    fn shrink(&self, shrinker: &mut Shrinker) {
        let with = |shrinker: &mut Shrinker, change: &dyn Fn(&mut CacheConfig)| {
            shrinker.try_with(|config| config.cache_mut().into_iter().for_each(change))
        };
        while with(shrinker, &|cache| cache.caches -= 1) {}
        while with(shrinker, &|cache| cache.homes -= 1) {}
        while with(shrinker, &|cache| cache.lines /= 2) {}
        while with(shrinker, &|cache| cache.lines -= 1) {}
        while with(shrinker, &|cache| cache.words /= 2) {}
        let defaults = CacheConfig::default();
        with(shrinker, &|cache| cache.workload = defaults.workload);
        with(shrinker, &|cache| {
            cache.workload = Workload { pattern: cache.workload.pattern, ..defaults.workload };
        });
        with(shrinker, &|cache| cache.reliable = false);
        for setting in Setting::ALL {
            with(shrinker, &|cache| cache.features.set(setting, defaults.features.get(setting)));
        }
    }

    fn branches(&self) -> &'static [&'static str] {
        &coverage::BRANCHES
    }

    fn message(&self, payload: &Payload) -> Option<&'static str> {
        if let Some(packet) = payload.get::<Packet>() {
            coverage::packet_branch(packet)
        } else {
            None
        }
    }

    fn note(&self, note: &AnyTraceEvent) -> Option<&'static str> {
        coverage::note_branch(note.get::<TraceEvent>()?)
    }
}

/// Draws a fault profile for the cache lab.
fn draw(rng: &mut Rng, demand: RandomOptions) -> FaultProfile {
    let config = draw_config(rng, demand.wild);
    let longest_us = config.network.delay_max_us;
    let shortest_us = config.network.delay_min_us.max(1);
    let lasts_us = Bounds::new(shortest_us, rng.scale(longest_us, 64 * longest_us));
    let mut weights = [0; Fault::MAX];
    for fault in FAULTS {
        weights[fault.place()] = if rng.once_in(2) { 0 } else { rng.scale(1, 64) };
    }
    let fault_free = rng.once_in(3);
    let mut profile = FaultProfile {
        config,
        weights,
        gap: rng.scale(6, 250),
        steps: if fault_free { rng.between(1_000, USUAL_STEPS) } else { USUAL_STEPS },
        fault_free,
        lasts_us,
        drift_ppm: rng.scale(1_000, 1_000_000),
        settable: Vec::new(),
        own_settable: Vec::new(),
        slowest_us: (longest_us * rng.scale(2, 16)).max(MILLISECOND_US),
        loses: true,
        rests_us: 8 * longest_us,
        leaves_dead: false,
        only_reads: false,
        aim: Aim::default(),
    };
    draw_settable(&mut profile, rng);
    keep_datagram_order(&mut profile);
    if let Some(bug) = demand.bug.and_then(AnyBug::get::<Bug>) {
        bias::lean(bug, &mut profile, rng);
    }
    if !demand.wild {
        keep_assumptions(&mut profile);
    }
    be_busy(&mut profile, rng);
    profile
}

fn draw_config(rng: &mut Rng, wild: bool) -> LabConfig {
    let bus = rng.once_in(4);
    let interconnect = if bus { Interconnect::Bus } else { Interconnect::Directory };
    let network = draw_network(rng);
    let cache = CacheConfig {
        caches: if rng.once_in(4) { rng.small(2, 8) } else { rng.pick(&[2, 3, 3, 4, 4, 5]) },
        homes: if !bus && rng.once_in(3) { rng.small(2, 4) } else { 1 },
        gap: 0,
        interconnect,
        lines: if rng.once_in(6) { rng.small(1, 64) } else { rng.pick(&[1, 1, 2, 3, 4, 6]) },
        words: rng.pick(&[1, 1, 2, 4, 8]),
        reliable: rng.once_in(2),
        workload: draw_workload(rng),
        features: draw_features(rng, &network),
        bugs: Vec::new(),
    };
    // Reliable links and streams both keep order. Over plain datagrams the protocol promises
    // nothing, so only wild mode draws them.
    let transport = match (cache.reliable, wild) {
        (true, _) if !rng.once_in(8) => Transport::Datagrams,
        (false, true) if rng.once_in(2) => Transport::Datagrams,
        _ => Transport::Streams,
    };
    LabConfig { network, transport, own: AnyConfig::from(cache), ..LabConfig::of_cache() }
}

fn draw_network(rng: &mut Rng) -> LinkSettings {
    let often = Often { times: 3, loss: 100 };
    network_of(rng, Bounds::new(MILLISECOND_US / 4, 8 * MILLISECOND_US), often)
}

fn draw_workload(rng: &mut Rng) -> Workload {
    Workload {
        pattern: rng.pick(&Pattern::ALL),
        writes_percent: rng.pick(&[5, 20, 50, 80]),
        think_us: rng.scale(200, 25 * MILLISECOND_US),
        zipf_hundredths: u32::try_from(rng.scale(20, 300)).unwrap_or(100),
    }
}

fn draw_features(rng: &mut Rng, network: &LinkSettings) -> SettingValues {
    let leases = rng.once_in(2);
    let lease_ms = draw_lease_ms(rng, network);
    let within_ms = rng.scale(1, 200);
    SettingValues {
        exclusive: !rng.once_in(3),
        answer_invalidations: rng.once_in(3),
        capacity: if rng.once_in(2) { rng.small(1, 4) } else { rng.small(1, 16) },
        lease_us: if leases { lease_ms * MILLISECOND_US } else { 0 },
        write_back_within_us: if rng.once_in(3) { within_ms * MILLISECOND_US } else { 0 },
    }
}

/// Returns the shortest lease that permits progress over `network`, in milliseconds.
fn shortest_lease_ms(network: &LinkSettings) -> u64 {
    let LinkSettings { delay_max_us, loss, reorder, .. } = *network;
    let again = loss != Probability::NEVER || reorder != Probability::NEVER;
    let longest_us = delay_max_us * if again { 8 } else { 1 };
    (longest_us * LEASE_DELAYS).div_ceil(MILLISECOND_US)
}

fn draw_lease_ms(rng: &mut Rng, network: &LinkSettings) -> u64 {
    let shortest_ms = shortest_lease_ms(network);
    rng.scale(shortest_ms, LONGEST_LEASE_MS.max(2 * shortest_ms))
}

/// Chooses which settings may change during the run.
fn draw_settable(profile: &mut FaultProfile, rng: &mut Rng) {
    let shortest_ms = shortest_lease_ms(&profile.config.network);
    for setting in Setting::ALL {
        if rng.once_in(2) {
            let bounds = match setting {
                Setting::Exclusive | Setting::AnswerInvalidations | Setting::Capacity => {
                    setting.bounds()
                }
                Setting::Lease => Bounds::new(shortest_ms, LONGEST_LEASE_MS.max(2 * shortest_ms)),
                Setting::WriteBackWithin => Bounds { high: 200, ..setting.bounds() },
            };
            profile.own_settable.push((AnySetting::from(setting), bounds));
        }
    }
}

/// Disables the faults on single messages if plain datagrams happen to keep order, that is, with a
/// constant delay and no loss, duplication or reordering. The checks apply in full to such a
/// network. A story may break that order on purpose, but random faults must not.
fn keep_datagram_order(profile: &mut FaultProfile) {
    let LinkSettings { delay_min_us, delay_max_us, loss, duplicate, reorder } =
        profile.config.network;
    let is_plain = profile.config.transport == Transport::Datagrams
        && !profile.config.cache().is_some_and(|cache| cache.reliable);
    let is_even = is_plain && delay_min_us == delay_max_us;
    if is_even && [loss, duplicate, reorder].iter().all(|chance| *chance == Probability::NEVER) {
        for fault in [Fault::Lose, Fault::Duplicate, Fault::Delay, Fault::Deliver] {
            profile.never(fault);
        }
    }
}

/// Prevents the setting `kept` from changing during the run.
fn keep(profile: &mut FaultProfile, kept: Setting) {
    let kept = AnySetting::from(kept);
    profile.own_settable.retain(|(setting, _)| *setting != kept);
}

/// Disables the faults and settings that would violate the assumptions of the checks.
fn keep_assumptions(profile: &mut FaultProfile) {
    let Some(cache) = profile.config.cache() else { return };
    let (lease_us, reliable) = (cache.features.lease_us, cache.reliable);
    let leases = lease_us > 0 && !cache.is_bus();
    let streams = profile.config.transport == Transport::Streams;
    assert!(reliable || streams, "sound mode has a transport that keeps order");
    if leases {
        // Leases assume bounded clock drift and no clock jumps.
        profile.drift_ppm = profile.drift_ppm.min(MAX_DRIFT_PPM);
        profile.never(Fault::Jump);
        // Storms must leave enough time to request a lease.
        profile.slowest_us = profile.slowest_us.min(lease_us / 4).max(MILLISECOND_US);
        return;
    }
    keep(profile, Setting::Lease);
    for fault in [
        Fault::Crash,
        Fault::PowerFailure,
        Fault::Cut,
        Fault::Partition,
        Fault::Own(CRASH_OWNER),
        Fault::Own(CRASH_HOME),
        Fault::Own(CUT_OFF),
    ] {
        profile.never(fault);
    }
    if streams {
        // Heavy loss breaks a connection, which drops its messages in flight.
        profile.never(Fault::Lose);
        profile.loses = false;
        profile.config.network.loss = Probability::NEVER;
    }
}

/// Makes the nemesis issue frequent operations if the processors have no workload.
fn be_busy(profile: &mut FaultProfile, rng: &mut Rng) {
    let idle = profile.config.cache().is_some_and(|cache| cache.workload.pattern == Pattern::None);
    if idle {
        profile.favour(&[Fault::Own(ASK)]);
        profile.gap = rng.scale(4, 32);
    }
}
