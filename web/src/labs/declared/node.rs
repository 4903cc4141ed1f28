//! The shape and the colour of a declared lab's node.

use lockstep_core::check::LaneState;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::Shown;
use crate::player::interventions::condition;
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::Area;
use crate::shared::picture::signs::{BADGE_RADIUS, Outage};
use crate::shared::ui::icons::state_class;

/// Describes a node as its card in the layout, and returns that card's area too.
pub(crate) fn card_of(shown: &Shown<'_>, id: NodeId) -> (Node, Area) {
    let scene = &shown.run.scene;
    let ((is_up, is_paused), area) = (condition(&scene.view, id), scene.layout.card(id.index()));
    (Node::new(id, Outline::Card(area), Outage::of(is_up, is_paused)), area)
}

/// Shortens a card's first line, so that it ends before the badge of an outage.
pub(crate) fn clear_of_badge(node: Node, area: Area) -> Area {
    let (Outline::Card(card), Some(_)) = (node.outline, node.outage) else { return area };
    Area { width: area.width.min(card.right() - 2.0 * BADGE_RADIUS + 1.0 - area.left), ..area }
}

/// Returns the classes that give a node the colour of a state.
pub(crate) fn tone(look: LaneState) -> Classes {
    classes!("node-card", if look == LaneState::Idle { "roleless" } else { state_class(look) })
}
