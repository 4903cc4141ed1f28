//! The view of the failure detectors: plain values computed from the state of the run.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::times::Times;
use lockstep_framework::lab::{Names, NodeName};
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;
use serde::{Serialize, Serializer};

use super::situation::{DetectorSituation, situation};
use crate::checks::{DetectorMonitor, Trace};
use crate::protocol::accrual::{Habit, phi};
use crate::protocol::bug::Bug;
use crate::protocol::kernel::Kept;
use crate::protocol::message::Group;
use crate::protocol::node::Node;
use crate::protocol::opinion::{Detector, MemberState};
use crate::protocol::setting::SettingValues;

/// The nodes and their opinions of each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DetectorsView {
    /// The headline.
    pub situation: DetectorSituation,
    /// The nodes, in order.
    pub nodes: Vec<NodeView>,
    /// The metrics of each running detector, in order.
    pub metrics: Vec<DetectorMetrics>,
    /// The current settings.
    #[serde(skip)]
    pub features: SettingValues,
}

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NodeView {
    /// The node's id in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// The node's name.
    pub name: NodeName,
    /// The time on the node's steady clock, in microseconds.
    #[serde(skip)]
    pub now_us: u64,
    /// Whether the node is up.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// Whether the worker is running rather than stalled.
    pub works: bool,
    /// The number of queued jobs.
    pub waiting: u64,
    /// The number of jobs done.
    pub done: u32,
    /// Lifeguard's local health score.
    pub score: u8,
    /// The node's own incarnation in SWIM and in Lifeguard.
    pub incarnations: [u32; 2],
    /// The incarnations that have reached its disk, if it stores them.
    #[serde(skip)]
    pub stored_incarnations: [Option<u32>; 2],
    /// The number of messages that have arrived and that it has not read yet.
    #[serde(skip)]
    pub unread: usize,
    /// The minimum deviation that its Akka φ really uses, in microseconds.
    #[serde(skip)]
    pub floor_us: u64,
    /// The node's opinions of all others, in order. Empty while it is down.
    pub thinks: Vec<ThoughtView>,
}

impl NodeView {
    /// Returns the node's own incarnation, if `by` is SWIM or Lifeguard.
    #[must_use]
    pub const fn incarnation(&self, by: Detector) -> Option<u32> {
        match by {
            Detector::Swim => Some(self.incarnations[Group::Swim as usize]),
            Detector::Lifeguard => Some(self.incarnations[Group::Lifeguard as usize]),
            _ => None,
        }
    }
}

/// One node's opinions of another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ThoughtView {
    /// The other node.
    pub about: NodeName,
    /// The time since the last sign of life, on the observer's clock, in microseconds.
    pub silent_us: u64,
    /// The opinion of each running detector, in order.
    pub opinions: Vec<OpinionView>,
    /// The recent heartbeats, oldest first.
    #[serde(skip)]
    pub trace: Vec<Trace>,
    /// The sequence number of the last accepted heartbeat.
    #[serde(skip)]
    pub last_beat: Option<u32>,
}

impl ThoughtView {
    /// Returns the opinion of one detector, if it is running.
    #[must_use]
    pub fn by(&self, by: Detector) -> Option<&OpinionView> {
        self.opinions.iter().find(|opinion| opinion.by == by)
    }
}

/// One detector's opinion of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OpinionView {
    /// The detector.
    #[serde(serialize_with = "detector")]
    pub by: Detector,
    /// The opinion.
    #[serde(serialize_with = "opinion")]
    pub opinion: MemberState,
    /// φ in thousandths, for a φ detector.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phi: Option<u64>,
    /// The longest silence allowed, in microseconds, for a heartbeat detector.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub allowed_us: Option<u64>,
    /// In SWIM and Lifeguard: the incarnation that the opinion is about.
    #[serde(skip)]
    pub incarnation: Option<u32>,
    /// In SWIM and Lifeguard: the time left on a running suspicion timer, in microseconds.
    #[serde(skip)]
    pub suspicion_left_us: Option<u64>,
    /// In SWIM and Lifeguard: the nodes behind a running suspicion, and how many reports of it
    /// were counted.
    #[serde(skip)]
    pub reports: Option<(NodeSet, u8)>,
}

fn detector<S: Serializer>(detector: &Detector, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(detector.name())
}

fn opinion<S: Serializer>(opinion: &MemberState, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(opinion.name())
}

/// The metrics of one detector.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DetectorMetrics {
    /// The detector.
    #[serde(serialize_with = "detector")]
    pub by: Detector,
    /// The number of false positives: failures declared for a node that had not crashed.
    pub mistakes: u64,
    /// The times from a crash to its detection by another node.
    pub found: Times,
}

impl DetectorsView {
    /// Returns each node's id, whether it is up, and whether it is paused.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, bool, bool)> {
        self.nodes.iter().map(|node| (node.node, node.up, node.paused))
    }

    /// Returns the opinions that node `who` has of `about`.
    #[must_use]
    pub fn thought(&self, who: NodeId, about: NodeName) -> Option<&ThoughtView> {
        let node = self.nodes.iter().find(|node| node.node == who)?;
        node.thinks.iter().find(|thought| thought.about == about)
    }
}

/// Builds the view from the world and from the `monitor` that has observed it.
pub(super) fn detectors_view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    monitor: &DetectorMonitor,
) -> DetectorsView {
    let seats = names.nodes().map(|(id, name)| (id, name, world.node(id)));
    let nodes = seats.filter_map(|(id, name, seat)| {
        let own = seat.process.own::<Node>()?;
        let now_us = seat.clock.steady_us(world.now_us());
        let thought = |about| {
            let trace = monitor.trace(id, about).copied().collect();
            thought_view(own, about, now_us, names.name(about), trace)
        };
        let thinks = if seat.up { own.setup().others().map(thought).collect() } else { Vec::new() };
        // The disk holds the incarnation to use after the next restart, or 0 for none.
        let kept = seat.disk.synced().actor().and_then(|party| party.get::<Kept>());
        let next_incarnations = kept.map(|kept| kept.incarnations).unwrap_or_default();
        Some(NodeView {
            node: id,
            name,
            now_us,
            up: seat.up,
            paused: seat.paused,
            works: !own.worker().is_stuck(),
            waiting: own.worker().waiting() as u64,
            done: own.worker().done(),
            score: own.group(Group::Lifeguard).score(),
            incarnations: Group::ALL.map(|group| own.group(group).incarnation()),
            stored_incarnations: next_incarnations.map(|next| next.checked_sub(1)),
            unread: world.unhandled(id).count(),
            floor_us: if own.setup().has(Bug::FloorIgnored) {
                0
            } else {
                own.setup().features.floor_us
            },
            thinks,
        })
    });
    let nodes: Vec<NodeView> = nodes.collect();
    let runs = |by: &Detector| {
        let all = nodes.iter().flat_map(|node| &node.thinks);
        all.flat_map(|thought| &thought.opinions).any(|opinion| opinion.by == *by)
    };
    let metrics = Detector::ALL.into_iter().filter(runs).map(|by| {
        let (mistakes, found) = monitor.record(by);
        DetectorMetrics { by, mistakes, found: Times::of(found.to_vec()) }
    });
    let metrics = metrics.collect();
    let own = world.nodes().iter().find_map(|seat| seat.process.own::<Node>());
    let features = own.map(|own| own.setup().features).unwrap_or_default();
    let situation_yet = DetectorSituation::Quiet;
    let mut view = DetectorsView { situation: situation_yet, nodes, metrics, features };
    view.situation = situation(&view);
    view
}

fn thought_view(
    own: &Node,
    about: NodeId,
    now_us: u64,
    name: NodeName,
    mut trace: Vec<Trace>,
) -> ThoughtView {
    let watch = own.watch(about);
    let silent_us = now_us.saturating_sub(watch.alive_us());
    let features = &own.setup().features;
    let opinions = Detector::ALL.into_iter().filter_map(|by| {
        let opinion = own.opinion(about, by)?;
        let estimate = watch.estimate(by);
        let phi = estimate
            .and_then(|estimate| phi(by, silent_us, Habit::from(&estimate.window), features));
        let allowed_us = estimate.map(|estimate| estimate.allowed_us);
        let group = Group::ALL.into_iter().find(|group| group.detector() == by);
        let member = group.map(|group| own.group(group).member(about));
        let incarnation = member.map(|member| member.claim.incarnation);
        let suspicion = member.and_then(|member| member.suspicion);
        let suspicion_left_us = suspicion.map(|it| it.until_us.saturating_sub(now_us));
        let reports = suspicion.map(|it| (it.accusers, it.further + 1));
        Some(OpinionView { by, opinion, phi, allowed_us, incarnation, suspicion_left_us, reports })
    });
    // The monitor leaves out a stale heartbeat, but a node with this bug has counted it.
    if own.setup().has(Bug::LateBeatRevives)
        && !features.any_traffic
        && trace.last().is_some_and(|last| last.came_us < watch.alive_us())
    {
        trace.push(Trace { came_us: watch.alive_us(), habits: watch.habits() });
    }
    let last_beat = watch.last().map(|beat| beat.number);
    ThoughtView { about: name, silent_us, opinions: opinions.collect(), trace, last_beat }
}
