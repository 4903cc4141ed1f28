//! The opinions that detectors guarantee at the end of a fault-free period.

use lockstep_framework::check::Assumption;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::world::World;

use super::DetectorCheck;
use super::fault_free::FaultFree;
use crate::protocol::message::Group;
use crate::protocol::node::Node;
use crate::protocol::opinion::{Detector, MemberState};
use crate::protocol::setting::Sender;

/// An opinion that differs from what its detector guarantees.
pub(super) struct Broken {
    pub check: DetectorCheck,
    /// The node that has the opinion, and the node that it is about.
    pub nodes: [NodeId; 2],
    /// An assumption of the guarantee that does not hold.
    pub missing: Option<Assumption>,
}

/// Lists the wrong opinions of running nodes. A paused node may count as alive or as failed.
pub(super) fn broken_promises<P: Process>(
    fault_free: &FaultFree,
    world: &World<P>,
    of: impl Fn(&P) -> Option<&Node>,
) -> Vec<Broken> {
    let seats = (0..).map(NodeId).zip(world.nodes()).filter(|(_, seat)| !(seat.up && seat.paused));
    let nodes: Vec<(NodeId, &Node, bool)> =
        seats.filter_map(|(id, seat)| Some((id, of(&seat.process)?, seat.up))).collect();
    let mut broken = Vec::new();
    for &(at, node, _) in nodes.iter().filter(|(.., up)| *up) {
        for &(about, other, up) in nodes.iter().filter(|(about, ..)| *about != at) {
            let mut note = |check, promise| {
                let missing = match promise {
                    Promise::Nothing => return,
                    Promise::Made => None,
                    Promise::Without(assumption) => Some(assumption),
                };
                broken.push(Broken { check, nodes: [at, about], missing });
            };
            for by in Detector::ALL {
                let Some(opinion) = node.opinion(about, by) else { continue };
                if up && opinion != MemberState::Alive {
                    note(DetectorCheck::LivingTrusted, promise_to_trust(by, other, fault_free));
                } else if !up && !matches!(opinion, MemberState::Failed | MemberState::Forgotten) {
                    note(DetectorCheck::DownFound, promise_to_find(by, node, about, world));
                }
            }
            for group in Group::ALL.into_iter().filter(|group| up && node.runs(group.detector())) {
                let known = node.group(group).member(about).claim;
                let incarnation = other.group(group).incarnation();
                if known.opinion == MemberState::Forgotten || known.incarnation != incarnation {
                    let promise = promise_to_trust(group.detector(), node, fault_free);
                    note(DetectorCheck::OneView, promise);
                }
            }
        }
    }
    broken
}

/// A detector's guarantee about a node at the end of a fault-free period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Promise {
    /// No guarantee, under any setting.
    Nothing,
    /// The detector's opinion is right.
    Made,
    /// The opinion would be right, but this assumption is broken.
    Without(Assumption),
}

/// Returns whether a detector guarantees to consider a running node alive in a fault-free period.
fn promise_to_trust(by: Detector, about: &Node, fault_free: &FaultFree) -> Promise {
    let features = &about.setup().features;
    let slow_disks = fault_free.stalls.excuse_silence(by, features, fault_free.since_us);
    let unless_stalled = slow_disks.map_or(Promise::Made, Promise::Without);
    match by {
        _ if !DetectorCheck::LivingTrusted.is_of(by) => Promise::Nothing,
        Detector::Timeout => {
            let is_silent = matches!(features.sent_by, Sender::Worker) && about.worker().is_stuck();
            if is_silent || features.timeout_us < 3 * features.beat_us {
                Promise::Without(Assumption::BeatsRare)
            } else {
                unless_stalled
            }
        }
        // Without full syncs, two nodes that consider each other failed never talk again.
        _ if features.full_sync_us == 0 => Promise::Without(Assumption::NoFullSyncs),
        _ => unless_stalled,
    }
}

/// Returns whether a detector guarantees to consider a crashed node failed by now. φ may have
/// learned a very long timeout; [`DetectorCheck::SilenceNoticed`] checks that timeout.
fn promise_to_find<P: Process>(
    by: Detector,
    node: &Node,
    about: NodeId,
    world: &World<P>,
) -> Promise {
    let is_due = match by {
        Detector::Connection => world.connection(node.setup().node, about).is_some(),
        Detector::Swim | Detector::Lifeguard => true,
        _ => {
            let watch = node.watch(about);
            let clock = world.node(node.setup().node).clock;
            let silent_us = clock.steady_us(world.now_us()) - watch.alive_us();
            watch.estimate(by).is_some_and(|estimate| silent_us > estimate.allowed_us + 1_000)
        }
    };
    if is_due { Promise::Made } else { Promise::Nothing }
}
