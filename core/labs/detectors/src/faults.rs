//! Fault injection for failure detectors: nodes and links fail as in every lab, clocks jump, and
//! workers get stuck.

use lockstep_framework::lab::faults::{
    Aim, Family, Fault, FaultModel, FaultProfile, LabRun, Nemesis, Often, RandomOptions, Rng,
    Shrinker, network_of,
};
use lockstep_framework::lab::machine::{AnyStateMachine, AnyTraceEvent, Payload};
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::{Choice, LabConfig};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::Transport;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::MILLISECOND_US;

use crate::DetectorConfig;
use crate::ext::*;
use crate::protocol::bug::Bug;
use crate::protocol::message::{Group, Packet, Request};
use crate::protocol::node::Node;
use crate::protocol::note::TraceEvent;
use crate::protocol::setting::{Sender, Setting, SettingValues};

/// The fault that stalls a node's worker for a while.
const STOP: u8 = 0;
/// The event in which a node sends a job request to another.
const ASK: u8 = 1;
/// The event that changes a setting on all nodes.
const SET: u8 = 2;

/// The faults that this lab injects.
const FAULTS: [Fault; 19] = [
    Fault::Crash,
    Fault::CrashUnsynced,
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
    Fault::DestroyDisk,
    Fault::Own(STOP),
    Fault::Own(ASK),
    Fault::Own(SET),
];

/// The branches of this lab whose coverage is counted.
const BRANCHES: [&str; 18] = [
    "cleared",
    "failed",
    "forgotten",
    "helpers_asked",
    "message:ack",
    "message:done",
    "message:heartbeat",
    "message:job",
    "message:nack",
    "message:ping",
    "message:ping-req",
    "message:sync",
    "objected",
    "recovered",
    "score_changed",
    "suspected",
    "work_resumed",
    "work_stopped",
];

/// This lab's fault model.
pub struct DetectorsFaults;

/// The instance of this lab's fault model.
pub static FAULT_MODEL: DetectorsFaults = DetectorsFaults;

impl FaultModel for DetectorsFaults {
    fn draw(&self, rng: &mut Rng, demand: RandomOptions) -> Option<FaultProfile> {
        let mut profile = draw(rng);
        if let Some(bug) = demand.bug.and_then(AnyBug::get::<Bug>) {
            lean(bug, &mut profile, rng);
        }
        Some(profile)
    }

    /// Allows any node but the first to stay down, since the others are meant to detect that.
    fn spares(&self, _: &LabConfig, node: NodeId) -> bool {
        node.0 > 0
    }

    /// Tells whether a node currently suspects another.
    fn is_exposed(&self, node: &ClusterNode<AnyStateMachine>) -> bool {
        node.own::<Node>().is_some_and(|node| {
            let suspects = |about| {
                Group::ALL.iter().any(|group| node.group(*group).member(about).suspicion.is_some())
            };
            node.setup().others().any(suspects)
        })
    }

    fn family(&self, fault: u8) -> Option<Family> {
        match fault {
            STOP => Some(Family::Pauses),
            ASK => Some(Family::Requests),
            _ => None,
        }
    }

    fn inject(&self, nemesis: &mut Nemesis, run: &mut LabRun, fault: u8) {
        let Some(own) = nemesis.profile.config.detectors() else { return };
        let rng = &mut nemesis.rng;
        let node = NodeId(rng.small(0, own.nodes - 1));
        let asked = NodeId(rng.small(0, own.nodes - 1));
        let operate = |order: Request| Choice::Operate { node, operation: order.into() };
        match fault {
            STOP => {
                nemesis.act(run, operate(Request::Work(false)));
                nemesis.passes(run, operate(Request::Work(true)));
            }
            ASK => nemesis.act(run, operate(Request::Ask(asked))),
            _ => nemesis.set_own(run),
        }
    }

    /// Shrinks towards the default settings and as few nodes as possible.
    fn shrink(&self, shrinker: &mut Shrinker) {
        let defaults = SettingValues::default();
        let with = |shrinker: &mut Shrinker, change: &dyn Fn(&mut DetectorConfig)| {
            shrinker.try_with(|config| config.detectors_mut().into_iter().for_each(change))
        };
        for setting in Setting::ALL {
            with(shrinker, &|own| own.features.set(setting, defaults.get(setting)));
        }
        for nodes in 2..9 {
            with(shrinker, &|own| own.nodes = own.nodes.min(nodes));
        }
    }

    fn branches(&self) -> &'static [&'static str] {
        &BRANCHES
    }

    fn message(&self, payload: &Payload) -> Option<&'static str> {
        let packet = payload.get::<Packet>()?;
        self.branch("message", packet.name())
    }

    fn note(&self, note: &AnyTraceEvent) -> Option<&'static str> {
        Some(note.get::<TraceEvent>()?.name())
    }
}

fn draw(rng: &mut Rng) -> FaultProfile {
    let own = DetectorConfig {
        nodes: rng.pick(&[2, 3, 3, 4, 4, 5]),
        features: draw_features(rng),
        bugs: Vec::new(),
    };
    let streams = rng.once_in(2);
    let longest_us = own.features.period_us / 8;
    let spread_us = Bounds::new(longest_us / 8 + 1, longest_us);
    let mut network = network_of(rng, spread_us, Often { times: 3, loss: 200 });
    network.delay_min_us = network.delay_min_us.min(longest_us / 4);
    network.delay_max_us = network.delay_max_us.min(longest_us);
    let mut weights = [0; Fault::MAX];
    for fault in FAULTS {
        weights[fault.place()] = if rng.once_in(2) { 0 } else { rng.scale(1, 64) };
    }
    let settable = |setting: Setting| {
        let Bounds { low, high } = setting.bounds();
        let high = if setting.is_time() { high.min(500) } else { high.min(16) };
        (AnySetting::from(setting), Bounds { low: low.min(high), high })
    };
    let drawn = Setting::ALL.into_iter().filter(|_| rng.once_in(4)).map(settable).collect();
    let sync_us = rng.scale(1, 8) * MILLISECOND_US;
    let period_us = own.features.period_us;
    FaultProfile {
        config: LabConfig {
            network,
            transport: if streams { Transport::Streams } else { Transport::Datagrams },
            sync_min_us: sync_us / 4,
            sync_max_us: sync_us,
            load_us: rng.once_in(3).then(|| rng.scale(20, 500) * MILLISECOND_US),
            own: AnyConfig::from(own),
            ..LabConfig::of_detectors()
        },
        weights,
        gap: rng.scale(16, 400),
        steps: rng.between(1_000, 3_000),
        fault_free: rng.once_in(2),
        lasts_us: Bounds::new(MILLISECOND_US, rng.scale(2, 64) * period_us),
        drift_ppm: rng.scale(1_000, 500_000),
        settable: Vec::new(),
        own_settable: drawn,
        slowest_us: 8 * period_us,
        loses: true,
        rests_us: 100 * MILLISECOND_US,
        leaves_dead: rng.once_in(2),
        only_reads: false,
        aim: Aim::default(),
    }
}

fn draw_features(rng: &mut Rng) -> SettingValues {
    let period_us = rng.pick(&[40, 60, 100]) * MILLISECOND_US;
    let beat_us = rng.pick(&[40, 100, 200]) * MILLISECOND_US;
    let (heartbeats, swim) = (!rng.once_in(4), !rng.once_in(3));
    SettingValues {
        heartbeats,
        swim,
        lifeguard: rng.once_in(2) || !swim && !heartbeats,
        beat_us,
        timeout_us: rng.between(2, 8) * beat_us,
        threshold: rng.small(1, 12),
        window: rng.pick(&[4, 10, 100]),
        floor_us: beat_us / 10,
        pause_us: rng.between(0, 4) * beat_us,
        own_connection: rng.once_in(2),
        sent_by: if rng.once_in(4) { Sender::Worker } else { Sender::Timer },
        any_traffic: rng.once_in(3),
        period_us,
        // Round up to whole milliseconds, which files and links store.
        ping_timeout_us: (period_us / rng.pick(&[2, 3])).next_multiple_of(MILLISECOND_US),
        helpers: rng.pick(&[0, 1, 3, 3]),
        suspicion: rng.pick(&[0, 2, 3, 4, 5]),
        full_sync_us: if rng.once_in(6) { 0 } else { rng.between(2, 8) * period_us },
        forget_us: if rng.once_in(3) { 0 } else { rng.scale(4, 64) * period_us },
        kept_number: rng.once_in(3),
    }
}

/// Biases a fault profile so that `bug` is likely to show.
fn lean(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    profile.own_settable.clear();
    let network = &mut profile.config.network;
    if matches!(
        bug,
        Bug::WaitsForSecondBeat
            | Bug::DeafToRefutation
            | Bug::SilentToFailed
            | Bug::RestartUnheard
            | Bug::HelperKeepsAck
    ) {
        network.loss = Probability::NEVER;
        profile.fault_free = true;
    }
    if bug == Bug::LateBeatRevives {
        profile.config.transport = Transport::Datagrams;
        network.reorder = rng.probability(500);
    }
    let Some(own) = profile.config.detectors_mut() else { return };
    own.nodes = own.nodes.max(4);
    let features = &mut own.features;
    let period_us = features.period_us;
    features.full_sync_us = 4 * period_us;
    match bug {
        Bug::WaitsForSecondBeat => {
            (features.heartbeats, features.beat_us) = (true, 200 * MILLISECOND_US);
            profile.favour(&[Fault::Crash]);
            profile.leaves_dead = true;
        }
        Bug::PauseLearned | Bug::WallClock | Bug::BlamesOthers | Bug::LateBeatRevives => {
            features.heartbeats = true;
            profile.favour(match bug {
                Bug::WallClock => &[Fault::Jump],
                Bug::LateBeatRevives => &[Fault::Delay],
                _ => &[Fault::Pause],
            });
        }
        Bug::MaxWithoutAccusers => {
            (features.lifeguard, features.suspicion) = (true, 5);
            profile.favour(&[Fault::Crash]);
        }
        Bug::AccuserCountsTwice => {
            (features.lifeguard, features.suspicion) = (true, 4);
            profile.favour(&[Fault::Crash, Fault::Pause]);
        }
        Bug::HelperKeepsAck => {
            (features.swim, features.helpers) = (true, 3);
            profile.only(&[Fault::Cut]);
            profile.gap = 1_000;
            profile.lasts_us = Bounds::new(40 * period_us, 80 * period_us);
        }
        Bug::HearsayRevives => {
            (features.swim, features.forget_us) = (true, 2 * period_us);
            profile.favour(&[Fault::Pause, Fault::Partition, Fault::Cut]);
            profile.lasts_us = Bounds::new(10 * period_us, 40 * period_us);
        }
        Bug::RestartUnheard => {
            (features.swim, features.forget_us, features.kept_number) = (true, 0, false);
            profile.favour(&[Fault::Pause, Fault::Crash]);
        }
        Bug::RandomTarget => features.swim = true,
        Bug::FloorIgnored | Bug::LatestDeadline => {
            (features.heartbeats, features.floor_us) = (true, features.beat_us / 2);
            profile.favour(&[Fault::Pause]);
        }
        Bug::BeatsWhileStuck => {
            (features.heartbeats, features.sent_by) = (true, Sender::Worker);
            profile.favour(&[Fault::Own(STOP)]);
        }
        Bug::NackIsAck | Bug::DoubtStays | Bug::SuspicionRunsOn | Bug::GoodNewsKept => {
            (features.lifeguard, features.helpers, features.suspicion) = (true, 3, 4);
            profile.favour(&[Fault::Pause]);
        }
        Bug::NumberKeptOnce => {
            (features.swim, features.kept_number) = (true, true);
            profile.favour(&[Fault::Pause, Fault::Crash]);
        }
        Bug::NumberSentFirst => {
            (features.swim, features.kept_number) = (true, true);
            (profile.config.sync_min_us, profile.config.sync_max_us) = (period_us / 2, period_us);
            profile.favour(&[Fault::Pause, Fault::CrashUnsynced]);
        }
        Bug::DeafToRefutation
        | Bug::SilentToFailed
        | Bug::RaisedByOthers
        | Bug::AliveWinsTies
        | Bug::RefutesEqual => {
            (features.swim, features.suspicion, features.forget_us) = (true, 4, 0);
            profile.favour(&[Fault::Pause, Fault::Cut]);
            profile.lasts_us = Bounds::new(4 * period_us, 16 * period_us);
        }
    }
}
