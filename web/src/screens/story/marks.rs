//! The question marks on the nodes that can be tapped as an answer.

use crate::screens::story::Telling;
use crate::shared::picture::{Item, list, signs};
use crate::shared::run::Run;

/// Draws the marks at the nodes' upper left, where they do not hide a timer that is about to
/// expire. A figure has none, because its answers are all buttons.
pub(crate) fn marks(telling: &Telling, run: &Run) -> Item {
    if run.window.is_figure() {
        return Item::default();
    }
    let layout = &run.scene.layout;
    let mark = |node: usize| signs::answer_mark("ask-mark", layout.corner(node), "?");
    let nodes = run.session.names().nodes().map(|(node, _)| node);
    let asked = nodes.filter(|node| telling.answered_by(run, *node).is_some());
    list(asked.map(|node| node.index()).filter(|node| layout.shows(*node)).map(mark)).unspoken()
}
