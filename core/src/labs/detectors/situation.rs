//! What is going on between the detectors, in one headline.

use serde::Serialize;

use super::view::{DetectorsView, NodeView};
use crate::lab::NodeName;
use crate::labs::detectors::protocol::opinion::{Detector, Opinion};

/// What matters most.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case", tag = "kind")]
pub enum DetectorSituation {
    /// Somebody who runs counts as failed.
    Mistaken {
        /// Who.
        node: NodeName,
        /// With whom.
        by: Vec<NodeName>,
        /// The detectors that say so.
        detectors: Vec<&'static str>,
    },
    /// Somebody is down, and not all have found out.
    Unnoticed {
        /// Who.
        node: NodeName,
        /// The detectors that have, with somebody.
        detectors: Vec<&'static str>,
    },
    /// Somebody is frozen: to the others that looks as if it were down.
    Frozen {
        /// Who.
        node: NodeName,
    },
    /// Somebody runs, and does no work.
    Stuck {
        /// Who.
        node: NodeName,
    },
    /// Somebody is down, and everybody knows.
    Found {
        /// Who.
        node: NodeName,
    },
    /// Everybody is alive, and trusted.
    #[default]
    Quiet,
}

/// Who does not trust a node, and by which detectors. `gone`: only who takes it for failed, and not
/// who only suspects it.
fn accusers(view: &DetectorsView, about: NodeName, gone: bool) -> (Vec<NodeName>, Vec<Detector>) {
    let (mut nodes, mut detectors) = (Vec::new(), Vec::new());
    // Who is frozen thinks nothing new.
    for node in view.nodes.iter().filter(|node| node.up && !node.paused) {
        let thoughts = node.thinks.iter().filter(|thought| thought.about == about);
        for one in thoughts.flat_map(|thought| &thought.opinions) {
            let counts = if gone { one.opinion >= Opinion::Failed } else { one.opinion.is_bad() };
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

/// Somebody who runs and is not trusted: of several, whom most do not.
fn mistaken(view: &DetectorsView, gone: bool) -> Option<DetectorSituation> {
    let running = view.nodes.iter().filter(|node| node.up && !node.paused);
    let accused = running.map(|node| (node.name, accusers(view, node.name, gone)));
    let accused = accused.filter(|(_, (by, _))| !by.is_empty());
    let (node, (by, detectors)) = accused.max_by_key(|(_, (by, _))| by.len())?;
    let detectors = detectors.into_iter().map(Detector::name).collect();
    Some(DetectorSituation::Mistaken { node, by, detectors })
}

/// Decides what matters most.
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
