//! Fault injection for the queue. Brokers, consumers and links fail as in every lab. In addition,
//! producers put messages that fail or kill their consumer, consumers join and leave, and the ring
//! changes.

use lockstep_framework::lab::faults::{
    Aim, Apart, Family, Fault, FaultModel, FaultProfile, LabRun, Nemesis, Often, RandomOptions,
    Rng, Shrinker, network_of,
};
use lockstep_framework::lab::machine::{AnyStateMachine, AnyTraceEvent, Payload};
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::{Choice, LabConfig};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::network::Transport;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;

use super::QueueConfig;
use crate::ext::*;
use crate::protocol::bug::Bug;
use crate::protocol::message::{Packet, Request};
use crate::protocol::node::Node;
use crate::protocol::note::TraceEvent;
use crate::protocol::record::Draft;
use crate::protocol::ring::Placement;
use crate::protocol::setting::{Setting, SettingValues, Sync};

/// A producer puts messages.
const PUT: u8 = 0;
/// A consumer leaves, or comes back.
const ATTEND: u8 = 1;
/// A broker is added to the ring, or removed.
const RING: u8 = 2;
/// A setting changes on all nodes.
const SET: u8 = 3;
/// A consumer, a producer or the keeper crashes and restarts.
const CRASH: u8 = 4;

/// The settings that have random streams of their own.
const DRAWN_APART: [Setting; 2] = [Setting::Window, Setting::ServiceTime];
/// The longest service time that is drawn, in microseconds.
const MAX_SERVICE_US: u64 = 8 * MILLISECOND_US;

/// The faults that this lab injects.
const FAULTS: [Fault; 21] = [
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
    Fault::Own(PUT),
    Fault::Own(ATTEND),
    Fault::Own(RING),
    Fault::Own(SET),
    Fault::Own(CRASH),
];

/// The branches that count towards coverage.
const BRANCHES: [&str; 42] = [
    "ack_too_late",
    "broker_joined",
    "broker_missed",
    "broker_removed",
    "consumer_killed",
    "delivery_timed_out",
    "effect_booked",
    "effect_known",
    "load_skipped",
    "message:ack",
    "message:acked",
    "message:beat",
    "message:book",
    "message:booked",
    "message:copied",
    "message:copy",
    "message:deliver",
    "message:extend",
    "message:extended",
    "message:given",
    "message:leave",
    "message:missing",
    "message:moved",
    "message:put",
    "message:refuse",
    "message:ring",
    "message:stored",
    "message:too late",
    "message:want",
    "message_came_back",
    "message_delivered",
    "message_died",
    "message_done",
    "message_stored",
    "message_taken",
    "put_known",
    "put_passed_on",
    "ring_changed",
    "ring_settled",
    "work_began",
    "work_done",
    "work_failed",
];

/// The queue lab's fault model.
pub struct QueueFaults;

/// The instance of this lab's fault model.
pub static FAULT_MODEL: QueueFaults = QueueFaults;

impl FaultModel for QueueFaults {
    fn draw(&self, rng: &mut Rng, demand: RandomOptions) -> Option<FaultProfile> {
        let mut profile = draw(rng);
        draw_window(&mut profile, &mut rng.apart(Apart::Window));
        draw_service_time(&mut profile, &mut rng.apart(Apart::ServiceTime));
        if let Some(bug) = demand.bug.and_then(AnyBug::get::<Bug>) {
            bias(bug, &mut profile, rng);
        }
        if !demand.wild {
            keep_assumptions(&mut profile);
        }
        Some(profile)
    }

    /// Tells whether `node` may stay down during the fault-free period: a consumer, a producer, or
    /// the first broker if the others can continue without it.
    fn spares(&self, config: &LabConfig, node: NodeId) -> bool {
        config.queue().is_some_and(|own| {
            let is_client = node.0 >= own.brokers && node != own.layout().keeper();
            let can_go = own.features.watched && own.brokers > 1;
            is_client && Some(node) != own.layout().ledger() || can_go && node.0 == 0
        })
    }

    /// Tells whether `node` is a broker that is unsettled or has several unconfirmed copies, or a
    /// consumer with an unanswered acknowledgement.
    fn is_exposed(&self, node: &ClusterNode<AnyStateMachine>) -> bool {
        match node.own::<Node>() {
            Some(Node::Broker(broker)) => !broker.is_settled() || broker.uncopied() > 1,
            Some(Node::Consumer(consumer)) => consumer.pending_acks().next().is_some(),
            _ => false,
        }
    }

    fn family(&self, fault: u8) -> Option<Family> {
        match fault {
            PUT => Some(Family::Requests),
            ATTEND | RING => Some(Family::Members),
            CRASH => Some(Family::Crashes),
            _ => None,
        }
    }

    fn inject(&self, nemesis: &mut Nemesis, run: &mut LabRun, fault: u8) {
        inject(nemesis, run, fault);
    }

    /// Tries default settings, no ledger, and all brokers on the ring.
    fn shrink(&self, shrinker: &mut Shrinker) {
        let defaults = SettingValues::default();
        let with = |shrinker: &mut Shrinker, change: &dyn Fn(&mut QueueConfig)| {
            shrinker.try_with(|config| config.queue_mut().into_iter().for_each(change))
        };
        for setting in drawn_settings().chain(DRAWN_APART) {
            with(shrinker, &|own| own.features.set(setting, defaults.get(setting)));
        }
        with(shrinker, &|own| own.ledger = false);
        with(shrinker, &|own| own.members = 0);
    }

    fn branches(&self) -> &'static [&'static str] {
        &BRANCHES
    }

    fn message(&self, payload: &Payload) -> Option<&'static str> {
        let packet = payload.get::<Packet>()?;
        self.branch("message", packet.name())
    }

    fn note(&self, note: &AnyTraceEvent) -> Option<&'static str> {
        let note = note.get::<TraceEvent>()?;
        if matches!(note, TraceEvent::Put(_)) { None } else { Some(note.name()) }
    }
}

/// Lists the settings that random runs vary, but for those that are drawn apart. The nemesis tells
/// no consumer to take a message, and the load is drawn as a whole.
fn drawn_settings() -> impl Iterator<Item = Setting> {
    let is_fixed = |it: &Setting| matches!(it, Setting::ManualConsumers | Setting::LoadPercent);
    Setting::ALL.into_iter().filter(move |it| !is_fixed(it) && !DRAWN_APART.contains(it))
}

/// Gives the producers of half of all runs a window, which some of them change.
fn draw_window(profile: &mut FaultProfile, rng: &mut Rng) {
    let Some(own) = profile.config.queue_mut().filter(|_| rng.once_in(2)) else { return };
    own.features.window = rng.pick(&[2, 4, 16]);
    if rng.once_in(3) {
        profile.own_settable.push((AnySetting::from(Setting::Window), Bounds::new(1, 16)));
    }
}

/// Gives the brokers of a third of all runs a service time, which some of them change.
fn draw_service_time(profile: &mut FaultProfile, rng: &mut Rng) {
    let Some(own) = profile.config.queue_mut().filter(|_| rng.once_in(3)) else { return };
    own.features.service_us = rng.scale(100, MAX_SERVICE_US);
    if rng.once_in(3) {
        let bounds = Bounds::new(0, MAX_SERVICE_US);
        profile.own_settable.push((AnySetting::from(Setting::ServiceTime), bounds));
    }
}

fn draw(rng: &mut Rng) -> FaultProfile {
    let brokers = rng.pick(&[1, 2, 3, 3, 3, 4, 5]);
    let own = QueueConfig {
        brokers,
        members: if rng.once_in(3) { rng.small(1, brokers) } else { 0 },
        consumers: rng.small(1, 4),
        producers: rng.small(1, 3),
        ledger: rng.once_in(3),
        work_us: {
            let low_us = rng.scale(1, 32) * MILLISECOND_US;
            (low_us, low_us + rng.scale(1, 64) * MILLISECOND_US)
        },
        features: draw_features(rng),
        ..QueueConfig::default()
    };
    let streams = !rng.once_in(3);
    let spread_us = Bounds::new(MILLISECOND_US, 20 * MILLISECOND_US);
    let network = network_of(rng, spread_us, Often { times: 3, loss: 200 });
    let mut weights = [0; Fault::MAX];
    for fault in FAULTS {
        weights[fault.place()] = if rng.once_in(2) { 0 } else { rng.scale(1, 64) };
    }
    let put = Fault::Own(PUT).place();
    weights[put] = weights[put].max(8);
    let fault_free = rng.once_in(3);
    let slowest_us = 4 * own.features.visibility_us;
    let settable = |setting: Setting| {
        let Bounds { low, high } = setting.bounds();
        let high = if setting.is_time() { high.min(500) } else { high.min(8) };
        (AnySetting::from(setting), Bounds { low, high })
    };
    let drawn = drawn_settings().filter(|_| rng.once_in(3)).map(settable).collect();
    // Occasionally, use a slow disk.
    let slowest_ms = if rng.once_in(6) { 60 } else { 4 };
    let sync_us = rng.scale(1, slowest_ms) * MILLISECOND_US;
    FaultProfile {
        config: LabConfig {
            network,
            transport: if streams { Transport::Streams } else { Transport::Datagrams },
            sync_min_us: sync_us / 4,
            sync_max_us: sync_us,
            load_us: Some(rng.scale(8, 128) * MILLISECOND_US),
            own: AnyConfig::from(own),
            ..LabConfig::of_queue()
        },
        weights,
        gap: rng.scale(8, 300),
        steps: rng.between(1_000, 4_000),
        fault_free,
        lasts_us: Bounds::new(MILLISECOND_US, rng.scale(50, 2_000) * MILLISECOND_US),
        drift_ppm: rng.scale(1_000, 500_000),
        settable: Vec::new(),
        own_settable: drawn,
        slowest_us,
        loses: true,
        rests_us: 100 * MILLISECOND_US,
        leaves_dead: rng.apart(Apart::LeaveDead).once_in(3),
        only_reads: false,
        aim: Aim::default(),
    }
}

fn draw_features(rng: &mut Rng) -> SettingValues {
    let copies = rng.pick(&[1, 2, 2, 2, 3]);
    SettingValues {
        visibility_us: rng.scale(40, 500) * MILLISECOND_US,
        max_deliveries: u32::try_from(rng.between(0, 6)).unwrap_or(0),
        dedup_us: if rng.once_in(8) { 0 } else { 5_000 * MILLISECOND_US },
        sync: if rng.once_in(8) { rng.pick(&Sync::ALL) } else { Sync::Always },
        late_acks: rng.once_in(2),
        confirmed_acks: !rng.once_in(4),
        extending: rng.once_in(3),
        ordered: !rng.once_in(4),
        credit: u32::try_from(rng.scale(1, 8)).unwrap_or(1),
        copies,
        confirm: if rng.once_in(4) { rng.small(1, copies) } else { copies },
        grace_us: rng.scale(50, 1_000) * MILLISECOND_US,
        placement: if rng.once_in(2) { Placement::Ring } else { rng.pick(&Placement::ALL) },
        points: rng.pick(&[1, 4, 16, 64]),
        rest_us: rng.scale(1, 100) * MILLISECOND_US,
        watched: !rng.once_in(6),
        effects_once: rng.once_in(2),
        ..SettingValues::default()
    }
}

/// Disables the faults and setting changes that would violate the assumptions of the checks.
fn keep_assumptions(profile: &mut FaultProfile) {
    profile.never(Fault::Drift);
    let is_trusted = |setting: &AnySetting| {
        let resting = [Setting::Sync, Setting::Ordered, Setting::DedupWindow];
        !resting.map(AnySetting::from).contains(setting)
    };
    profile.own_settable.retain(|(setting, _)| is_trusted(setting));
}

/// Biases a fault profile so that `bug` is likely to show.
fn bias(bug: Bug, profile: &mut FaultProfile, rng: &mut Rng) {
    let load_us = rng.scale(4, 32) * MILLISECOND_US;
    profile.config.load_us = Some(load_us);
    let Some(own) = profile.config.queue_mut() else { return };
    own.brokers = own.brokers.max(3);
    own.members = 0;
    own.features.sync = Sync::Always;
    own.features.ordered = true;
    own.features.dedup_us = 5_000 * MILLISECOND_US;
    match bug {
        Bug::AckBeforeSync => {
            profile.config.sync_min_us = 20 * MILLISECOND_US;
            profile.config.sync_max_us = 60 * MILLISECOND_US;
        }
        Bug::OneCopyEnough | Bug::AckNotCopied | Bug::Stranded => {
            own.features.copies = 2;
            own.features.confirm = 2;
            own.features.watched = true;
            own.features.confirmed_acks = true;
            own.features.grace_us = rng.scale(50, 200) * MILLISECOND_US;
            profile.favour(&[Fault::Crash]);
            profile.lasts_us = Bounds::new(500 * MILLISECOND_US, 3_000 * MILLISECOND_US);
        }
        Bug::LeaverTakesAll | Bug::TrimUndone => {
            own.features.copies = 1;
            own.features.confirm = 1;
            own.consumers = rng.small(1, 2);
            profile.favour(&[Fault::Own(ATTEND)]);
        }
        Bug::GiveAndForget
        | Bug::NeverGivenBack
        | Bug::ModuloPlacement
        | Bug::OwnHashSeed
        | Bug::NewOwnerHurries
        | Bug::DedupLeftBehind => {
            own.features.placement = Placement::Ring;
            profile.favour(&[Fault::Own(RING)]);
        }
        Bug::BoundForgotten => {
            own.features.placement = Placement::Bounded;
            own.features.points = 1;
            own.consumers = 1;
        }
        Bug::NeverReclaimed | Bug::TimersLost | Bug::ExtensionIgnored | Bug::NextAfterTimeout => {
            own.features.visibility_us = 40 * MILLISECOND_US;
            own.features.extending = bug == Bug::ExtensionIgnored;
            own.features.max_deliveries = 0;
            own.work_us = (10 * MILLISECOND_US, 60 * MILLISECOND_US);
            profile.favour(&[Fault::Own(CRASH), Fault::Crash]);
        }
        Bug::DoneSaidOnce => {
            own.features.confirmed_acks = true;
            profile.favour(&[Fault::Lose, Fault::Cut]);
            profile.fault_free = true;
        }
        Bug::DedupInMemory | Bug::DedupUntilDone => {
            profile.favour(&[Fault::Lose, Fault::Crash]);
        }
        Bug::CountInMemory => {
            own.features.max_deliveries = 2;
            own.features.visibility_us = 40 * MILLISECOND_US;
            own.work_us = (10 * MILLISECOND_US, 60 * MILLISECOND_US);
            profile.favour(&[Fault::Crash]);
        }
        Bug::OldRingTrusted => {
            own.features.grace_us = rng.scale(20, 100) * MILLISECOND_US;
            own.features.watched = true;
            own.consumers = 1;
            profile.lasts_us = Bounds::new(300 * MILLISECOND_US, 1_500 * MILLISECOND_US);
            profile.favour(&[Fault::Crash]);
        }
        Bug::SilenceFreesCredit | Bug::LateAckCounts | Bug::LedgerForgets => {
            (own.features.visibility_us, own.features.extending) = (40 * MILLISECOND_US, false);
            (own.features.late_acks, own.features.effects_once, own.ledger) = (false, true, true);
            own.work_us = (10 * MILLISECOND_US, 60 * MILLISECOND_US);
        }
        Bug::ExtendsOnce => {
            (own.features.visibility_us, own.features.extending) = (200 * MILLISECOND_US, true);
            own.consumers = own.consumers.max(2);
            profile.only(&[Fault::Own(PUT)]);
        }
        Bug::GraceIgnored => {
            (own.features.grace_us, own.features.watched) = (1_000 * MILLISECOND_US, true);
            profile.favour(&[Fault::Crash, Fault::Pause]);
        }
        Bug::FlushedOnce => {
            own.features.sync = Sync::EverySecond;
            profile.fault_free = true;
        }
        Bug::RetryOvertaken => {
            own.features.window = 8;
            profile.config.transport = Transport::Datagrams;
            profile.favour(&[Fault::Lose]);
        }
        Bug::SlotReused | Bug::AckOnDelivery | Bug::AckAllBefore | Bug::BackOfLine => {}
    }
    if matches!(bug, Bug::NeverReclaimed | Bug::TimersLost | Bug::Stranded | Bug::NeverGivenBack) {
        profile.fault_free = true;
        profile.own_settable.clear();
    }
}

/// Injects one of this lab's own faults.
fn inject(nemesis: &mut Nemesis, run: &mut LabRun, fault: u8) {
    let config = &nemesis.profile.config;
    let Some(own) = config.queue() else { return };
    let (brokers, consumers, producers) = (own.brokers, own.consumers, own.producers);
    let keeper = own.layout().keeper();
    let rng = &mut nemesis.rng;
    match fault {
        // A user's configuration may have no producers or no consumers.
        PUT if producers == 0 => {}
        ATTEND if consumers == 0 => {}
        PUT => {
            let node = NodeId(brokers + consumers + rng.small(0, producers - 1));
            let group = rng.once_in(2).then(|| rng.pick(&["red", "blue"]).to_owned());
            let draft = Draft {
                body: "drawn".to_owned(),
                group,
                work_us: rng.once_in(4).then(|| rng.scale(1, 1_000) * MILLISECOND_US),
                fails: if rng.once_in(4) { rng.small(1, 8) } else { 0 },
                kills: rng.once_in(12),
            };
            let times = u16::try_from(rng.scale(1, 12)).unwrap_or(1);
            let operation = Request::Put(draft, times).into();
            nemesis.act(run, Choice::Operate { node, operation });
        }
        ATTEND => {
            let node = NodeId(brokers + rng.small(0, consumers - 1));
            nemesis.act(run, Choice::Operate { node, operation: Request::Leave.into() });
            nemesis.passes(run, Choice::Operate { node, operation: Request::Join.into() });
        }
        RING => {
            let broker = NodeId(rng.small(0, brokers - 1));
            let add = Request::Add(broker).into();
            let remove = Request::Remove(broker).into();
            let operation = if rng.once_in(2) { add } else { remove };
            nemesis.act(run, Choice::Operate { node: keeper, operation });
        }
        CRASH => {
            // The range includes the keeper, which follows the producers.
            let node = NodeId(brokers + rng.small(0, consumers + producers));
            nemesis.crash_for_a_while(run, node);
        }
        _ => nemesis.set_own(run),
    }
}
