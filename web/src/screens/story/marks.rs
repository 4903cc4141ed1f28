//! The question marks on the nodes that can be tapped as an answer.

use crate::screens::story::Telling;
use crate::shared::geometry::Point;
use crate::shared::picture::{Font, Item, Role, disc, group, list, text};
use crate::shared::run::Run;

/// Draws the marks at the nodes' upper left, where they do not hide a timer that is about to
/// expire. The home page has none, because its timer rings are full.
pub(crate) fn marks(telling: &Telling, run: &Run) -> Item {
    if telling.is_home {
        return Item::default();
    }
    let layout = &run.scene.layout;
    let mark = |node: usize| {
        let face = disc("", Point::ORIGIN, 10.0).role(Role::Sign);
        let sign = text("", Point::ORIGIN, Font::BOLD.sized(13.0), "?");
        // At the edge of the drawing, there is no room beside a card.
        let corner = layout.corner(node);
        let at = Point::new(corner.x.max(10.0), corner.y.max(10.0));
        group("ask-mark", [face, sign]).key(node).at(at)
    };
    let nodes = run.session.names().nodes().map(|(node, _)| node);
    let asked = nodes.filter(|node| telling.answered_by(run, *node).is_some());
    list(asked.map(|node| node.index()).filter(|node| layout.shows(*node)).map(mark)).unspoken()
}
