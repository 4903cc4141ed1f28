//! The tags on nodes whose disks are slow or hung, drawn over any lab's picture.

use lockstep_core::sim::process::NodeId;

use crate::shared::geometry::Point;
use crate::shared::picture::{Item, group, signs};
use crate::shared::run::Run;
use crate::shared::words::Language;

/// Draws the tags. They lie above the nodes, and let clicks through.
pub(super) fn tags(run: &Run, language: Language) -> Item {
    let view = &*run.scene.view;
    let nodes = view.slow_disks.union(view.hung_disks);
    if nodes.is_empty() {
        return Item::default();
    }
    let drawn = nodes.iter().filter(|node| run.scene.layout.shows(node.index()));
    group("disks", drawn.map(|node| tag(run, language, node)))
        .with("role", "img")
        .named(language.disk_faults(view, run.session.names()))
}

/// Draws one tag on the middle of its node's upper edge, clear of the node's name.
fn tag(run: &Run, language: Language, node: NodeId) -> Item {
    let card = run.scene.layout.card(node.index());
    let at = Point::new(card.middle(), (card.top - 6.0).max(8.0));
    signs::tag("disk-tag", at, language.disk_speed(run.session.disk_speed(node)))
        .class(run.scene.view.hung_disks.contains(node).then_some("hung"))
}
