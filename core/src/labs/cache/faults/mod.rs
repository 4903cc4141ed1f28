//! Fault injection for the cache lab: caches, their homes or a bus, and the faults that the
//! protocol claims to survive.
//!
//! More than in other labs, the tolerated faults depend on the transport. Streams keep order as
//! long as no connection breaks; reliable links keep it whatever the network does; only leases help
//! when a node fails, and only if there are homes. So a fault profile is drawn with all faults, and
//! sound mode then removes those that this run does not promise to tolerate ([`be_sound`]). Wild
//! mode keeps them all and also draws plain datagrams: the checks must then report which of their
//! assumptions were violated.
//!
//! The rest is in the spirit of the other labs: the sizes, what processors do by themselves, how
//! slow the network is and how often what happens. Where processors do nothing by themselves they
//! are asked.
//!
//! [`bias`]: the fault profile that each planted bug needs. [`inject`]: faults specific to caches.
//! [`coverage`]: the branches that are counted.

mod bias;
mod coverage;
mod inject;

use super::CacheConfig;
use crate::check::MAX_DRIFT_PPM;
use crate::lab::LabConfig;
use crate::lab::faults::{
    Aim, Demand, Family, Fault, FaultModel, FaultProfile, LabRun, Nemesis, Often, Rng, Shrinker,
    USUAL_STEPS, network_of,
};
use crate::lab::machine::{Machine, Own, Payload};
use crate::lab::numbered::{AnyBug, AnySetting};
use crate::labs::cache::protocol::setting::{Features, Setting};
use crate::labs::cache::protocol::state::CacheState;
use crate::labs::cache::protocol::table::Interconnect;
use crate::labs::cache::protocol::workload::{Pattern, Workload};
use crate::raft::Participant;
use crate::registry::OwnConfig;
use crate::sim::bounds::Bounds;
use crate::sim::network::{LinkSettings, Transport};
use crate::sim::process::NodeId;
use crate::sim::random::Probability;
use crate::sim::time::MILLISECOND_US;

/// The longest lease that is drawn, in milliseconds.
const LONGEST_LEASE_MS: u64 = 400;
/// The shortest lease, in longest delays: so much is left of it when it has been asked for.
const LEASE_DELAYS: u64 = 12;

/// Processors are asked for something more.
const ASK: u8 = 0;
/// A cache crashes that has the only copy of a line.
const CRASH_OWNER: u8 = 1;
/// A home crashes, and comes back.
const CRASH_HOME: u8 = 2;
/// A cache that has copies does not hear its home any more, or is not heard.
const CUT_OFF: u8 = 3;
/// A cache that has copies sleeps until about when its lease is over.
const NAP: u8 = 4;
/// A setting of the cache changes for all.
const SET: u8 = 5;

/// What happens in the cache lab.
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
pub(crate) struct CacheFaults;

/// The instance of this lab's fault model.
pub(crate) static FAULT_MODEL: CacheFaults = CacheFaults;

impl FaultModel for CacheFaults {
    fn draw(&self, rng: &mut Rng, demand: Demand) -> Option<FaultProfile> {
        Some(draw(rng, demand))
    }

    /// A cache that is giving a copy up, or waits for others to give up theirs.
    fn is_exposed(&self, node: &Participant<Machine>) -> bool {
        let is_between = |state: CacheState| {
            state.is_given_up() && state != CacheState::I
                || state.awaits_acks() && !state.awaits_data()
        };
        let cache = node.cache_node().and_then(|node| node.cache());
        cache.is_some_and(|cache| {
            cache.controller().lines().iter().any(|line| is_between(line.state))
        })
    }

    /// A cache that has copies, where there are leases.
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

    /// Fewer of everything, nothing that processors do by themselves, and everything as usual.
    fn shrink(&self, shrinker: &mut Shrinker) {
        let with = |shrinker: &mut Shrinker, change: &dyn Fn(&mut CacheConfig)| {
            shrinker.try_with(|config| config.cache_mut().into_iter().for_each(change))
        };
        while with(shrinker, &|cache| cache.caches -= 1) {}
        while with(shrinker, &|cache| cache.homes -= 1) {}
        while with(shrinker, &|cache| cache.lines /= 2) {}
        while with(shrinker, &|cache| cache.lines -= 1) {}
        while with(shrinker, &|cache| cache.words /= 2) {}
        let usual = CacheConfig::default();
        with(shrinker, &|cache| cache.workload = usual.workload);
        with(shrinker, &|cache| {
            cache.workload = Workload { pattern: cache.workload.pattern, ..usual.workload };
        });
        with(shrinker, &|cache| cache.reliable = false);
        for setting in Setting::ALL {
            with(shrinker, &|cache| cache.features.set(setting, usual.features.get(setting)));
        }
    }

    fn branches(&self) -> &'static [&'static str] {
        &coverage::BRANCHES
    }

    fn message(&self, payload: &Payload) -> Option<&'static str> {
        if let Payload::Cache(packet) = payload { coverage::packet_branch(packet) } else { None }
    }

    fn note(&self, note: &Own) -> Option<&'static str> {
        if let Own::Cache(note) = note { coverage::note_branch(note) } else { None }
    }
}

/// Draws a fault profile for the cache lab.
fn draw(rng: &mut Rng, demand: Demand) -> FaultProfile {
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
    be_fair(&mut profile);
    if let Some(AnyBug::Cache(bug)) = demand.bug {
        bias::lean(bug, &mut profile, rng);
    }
    if !demand.wild {
        be_sound(&mut profile);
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
    // Either keeps order; over datagrams, and nothing else, the protocol promises nothing.
    let transport = match (cache.reliable, wild) {
        (true, _) if !rng.once_in(8) => Transport::Datagrams,
        (false, true) if rng.once_in(2) => Transport::Datagrams,
        _ => Transport::Streams,
    };
    LabConfig { network, transport, own: OwnConfig::Cache(cache), ..LabConfig::of_cache() }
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

fn draw_features(rng: &mut Rng, network: &LinkSettings) -> Features {
    let leases = rng.once_in(2);
    let lease_ms = draw_lease_ms(rng, network);
    let within_ms = rng.scale(1, 200);
    Features {
        exclusive: !rng.once_in(3),
        answer_invalidations: rng.once_in(3),
        capacity: if rng.once_in(2) { rng.small(1, 4) } else { rng.small(1, 16) },
        lease_us: if leases { lease_ms * MILLISECOND_US } else { 0 },
        write_back_within_us: if rng.once_in(3) { within_ms * MILLISECOND_US } else { 0 },
    }
}

/// The shortest lease with which anything can be done over a network, in milliseconds.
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

/// Which settings change in mid-run.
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
            profile.own_settable.push((AnySetting::Cache(setting), bounds));
        }
    }
}

/// Over datagrams that all take the same time, and of which none is lost, order is kept by chance,
/// and the checks are in earnest: whoever lays hands on one, as a story of the gallery does, takes
/// that away, and it is not for chance to do so.
fn be_fair(profile: &mut FaultProfile) {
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

/// A setting stays as it is.
fn keep(profile: &mut FaultProfile, kept: Setting) {
    let kept = AnySetting::Cache(kept);
    profile.own_settable.retain(|(setting, _)| *setting != kept);
}

/// Takes out whatever would take away what a check rests on.
fn be_sound(profile: &mut FaultProfile) {
    let Some(cache) = profile.config.cache() else { return };
    let (lease_us, reliable) = (cache.features.lease_us, cache.reliable);
    let leases = lease_us > 0 && !cache.is_bus();
    let streams = profile.config.transport == Transport::Streams;
    assert!(reliable || streams, "sound mode has a transport that keeps order");
    if leases {
        // Leases trust clocks, and that they are there.
        profile.drift_ppm = profile.drift_ppm.min(MAX_DRIFT_PPM);
        profile.never(Fault::Jump);
        // Storms must leave the time to ask for a lease.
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
        // A connection breaks where too much is lost, and what is on its way goes with it.
        profile.never(Fault::Lose);
        profile.loses = false;
        profile.config.network.loss = Probability::NEVER;
    }
}

/// Somebody must want something: where processors do nothing by themselves they are asked, often.
fn be_busy(profile: &mut FaultProfile, rng: &mut Rng) {
    let idle = profile.config.cache().is_some_and(|cache| cache.workload.pattern == Pattern::None);
    if idle {
        profile.favour(&[Fault::Own(ASK)]);
        profile.gap = rng.scale(4, 32);
    }
}
