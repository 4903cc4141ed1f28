//! The question marks on the nodes that can be tapped as an answer.

use yew::prelude::*;

use crate::player::stage::message::translate;
use crate::screens::story::Telling;
use crate::shared::run::Run;

/// Draws the marks at the nodes' upper left, where they do not hide a timer that is about to
/// expire. The home page has none, because its timer rings are full.
pub(crate) fn marks(telling: &Telling, run: &Run) -> Html {
    if telling.is_home {
        return Html::default();
    }
    let layout = &run.scene.layout;
    let mark = |node: usize| {
        let mut at = layout.corner(node);
        // At the top edge of the drawing, there is no room above a card.
        if at.y < 5.0 {
            at.y = layout.card(node).bottom();
        }
        html! {
            <g key={node} class="ask-mark" transform={translate(at)}>
                <circle r="12.5" />
                <text y="5">{ "?" }</text>
            </g>
        }
    };
    let nodes = run.session.names().nodes().map(|(node, _)| node);
    let asked = nodes.filter(|node| telling.answered_by(run, *node).is_some());
    html! { <g aria-hidden="true">{ for asked.map(|node| mark(node.index())) }</g> }
}
