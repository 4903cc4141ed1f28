//! The verb of the detectors' lab: a node stops its work while its heartbeats go on, or resumes it.

use lockstep_core::labs::detectors::protocol::message::Order;
use lockstep_core::sim::process::NodeId;

use crate::labs::detectors::own;
use crate::player::interventions::Verb;
use crate::shared::run::Run;
use crate::shared::words::{Language, text};

/// Lists the verbs of a node.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let verb = |works: bool| {
        let word = if works { text!("Stall worker") } else { text!("Resume worker") };
        Verb::new(language.translate(word), node, Order::Work(!works))
    };
    let nodes = own(&run.scene.view).nodes.iter();
    nodes.filter(|other| other.node == node).map(|other| verb(other.works)).collect()
}
