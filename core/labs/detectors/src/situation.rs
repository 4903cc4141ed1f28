//! The headline that summarizes the state of the detectors.

use lockstep_framework::lab::NodeName;
use serde::Serialize;

use super::view::{DetectorsView, NodeView};
use crate::protocol::opinion::{Detector, MemberState};

/// The most important fact about the current state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case", tag = "kind")]
pub enum DetectorSituation {
    /// A running node is considered suspect or failed.
    Mistaken {
        /// The accused node.
        node: NodeName,
        /// The nodes that accuse it.
        by: Vec<NodeName>,
        /// The detectors that accuse it.
        detectors: Vec<&'static str>,
    },
    /// A node is down, and not all detectors have noticed.
    Unnoticed {
        /// The node that is down.
        node: NodeName,
        /// The detectors that have noticed on at least one node.
        detectors: Vec<&'static str>,
    },
    /// A node is paused. To the others it looks as if it were down.
    Frozen {
        /// The paused node.
        node: NodeName,
    },
    /// A node is running, but its worker is stalled.
    Stuck {
        /// The stalled node.
        node: NodeName,
    },
    /// A node is down, and all detectors have noticed.
    Found {
        /// The node that is down.
        node: NodeName,
    },
    /// All nodes are running and considered alive.
    #[default]
    Quiet,
}

/// Returns the nodes and the detectors that accuse `about`. If `gone` is true, a mere suspicion
/// does not count.
fn accusers(view: &DetectorsView, about: NodeName, gone: bool) -> (Vec<NodeName>, Vec<Detector>) {
    let (mut nodes, mut detectors) = (Vec::new(), Vec::new());
    // Skip paused nodes, whose opinions are stale.
    for node in view.nodes.iter().filter(|node| node.up && !node.paused) {
        let thoughts = node.thinks.iter().filter(|thought| thought.about == about);
        for one in thoughts.flat_map(|thought| &thought.opinions) {
            let counts =
                if gone { one.opinion >= MemberState::Failed } else { one.opinion.is_bad() };
            if counts {
                nodes.push(node.name);
                detectors.push(one.by);
            }
        }
    }
    nodes.dedup();
    let named = Detector::ALL.into_iter().filter(|by| detectors.contains(by));
    (nodes, named.collect())
}

/// Returns the running node with the most accusers, if any is accused.
fn mistaken(view: &DetectorsView, gone: bool) -> Option<DetectorSituation> {
    let running = view.nodes.iter().filter(|node| node.up && !node.paused);
    let accused = running.map(|node| (node.name, accusers(view, node.name, gone)));
    let accused = accused.filter(|(_, (by, _))| !by.is_empty());
    let (node, (by, detectors)) = accused.max_by_key(|(_, (by, _))| by.len())?;
    let detectors = detectors.into_iter().map(Detector::name).collect();
    Some(DetectorSituation::Mistaken { node, by, detectors })
}

/// Picks the most important fact about `view`.
pub(super) fn situation(view: &DetectorsView) -> DetectorSituation {
    if let Some(mistaken) = mistaken(view, true) {
        return mistaken;
    }
    let first = |is: &dyn Fn(&&NodeView) -> bool| {
        view.nodes.iter().find(|node| is(node)).map(|node| node.name)
    };
    if let Some(node) = first(&|node| node.paused) {
        return DetectorSituation::Frozen { node };
    }
    if let Some(node) = first(&|node| !node.up) {
        let (by, detectors) = accusers(view, node, false);
        let running = || view.nodes.iter().filter(|node| node.up);
        let all = running().flat_map(|other| &other.thinks).filter(|one| one.about == node);
        let all_found = all.flat_map(|one| &one.opinions).all(|one| one.opinion.is_bad());
        if by.len() == running().count() && all_found {
            return DetectorSituation::Found { node };
        }
        let detectors = detectors.into_iter().map(Detector::name).collect();
        return DetectorSituation::Unnoticed { node, detectors };
    }
    let stuck = first(&|node| !node.works).map(|node| DetectorSituation::Stuck { node });
    mistaken(view, false).or(stuck).unwrap_or_default()
}
