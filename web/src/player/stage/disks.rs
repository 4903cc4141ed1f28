//! The tags on nodes whose disks are slow or hung, drawn over any lab's picture.

use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::stage::drawn::{width, word};
use crate::shared::geometry::Point;
use crate::shared::run::Run;
use crate::shared::words::Language;
use crate::shared::words::number::tenths;

const TAG_HEIGHT: f64 = 16.0;

/// Draws the tags. They lie above the nodes, and let clicks through.
pub(super) fn tags(run: &Run, language: Language) -> Html {
    let view = &*run.scene.view;
    let nodes = view.slow_disks.union(view.hung_disks);
    if nodes.is_empty() {
        return Html::default();
    }
    let drawn = nodes.iter().filter(|node| node.index() < run.scene.layout.bodies());
    html! {
        <g class="disks" role="img" aria-label={language.disk_faults(view, run.session.names())}>
            { for drawn.map(|node| tag(run, language, node)) }
        </g>
    }
}

/// Draws one tag on the middle of its node's upper edge, clear of the node's name.
fn tag(run: &Run, language: Language, node: NodeId) -> Html {
    let layout = &*run.scene.layout;
    let text = language.disk_speed(run.session.disk_speed(node));
    let (card, wide) = (layout.card(node.index()), width(text) + 12.0);
    let left = (card.middle() - wide / 2.0).min(layout.width - wide).max(0.0);
    let top = (card.top - 10.0).max(0.0);
    let hung = run.scene.view.hung_disks.contains(node).then_some("hung");
    let [x, y, width, height] = [left, top, wide, TAG_HEIGHT].map(tenths);
    html! {
        <g key={node.0} class={classes!("disk-tag", hung)}>
            <rect {x} {y} {width} {height} rx="8" />
            { word("", Point::new(left + wide / 2.0, top + 12.2), text) }
        </g>
    }
}
