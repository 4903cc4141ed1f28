//! The verb of the detectors' lab: a node stops its work while its heartbeats go on, or resumes it.

use lockstep_core::labs::detectors::protocol::message::Request;
use lockstep_core::sim::process::NodeId;

use crate::labs::detectors::own;
use crate::player::interventions::Verb;
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// Lists the verbs of a node.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let verb = |works: bool| Verb::new(label(language, !works), node, Request::Work(!works));
    let nodes = own(&run.scene.view).nodes.iter();
    nodes.filter(|other| other.node == node).map(|other| verb(other.works)).collect()
}

/// Names the order after which a node `works`, or does not.
pub(super) fn label(language: Language, works: bool) -> &'static str {
    if works { tr!(language, "Resume worker") } else { tr!(language, "Stall worker") }
}
