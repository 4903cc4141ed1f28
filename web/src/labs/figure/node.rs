//! A node that can be tapped.

use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::{Action, Shown};
use crate::player::stage::message::translate;
use crate::shared::geometry::Point;
use crate::shared::run::{self, Selection};
use crate::shared::ui::Page;

/// Makes a node's drawing the button that opens its menu. `content` is drawn around `at`.
///
/// The button gets the classes `selected` and `armed`. Its element of the class `body` shows them.
pub(crate) fn node(
    shown: &Shown<'_>,
    page: &Page<Action>,
    node: NodeId,
    (class, at): (Classes, Point),
    content: Html,
) -> Html {
    let name = shown.run.session.names().name(node).to_string();
    let selected = shown.run.selection == Some(Selection::Node(node));
    let armed = shown.interventions.concerns(shown.run, node);
    let touch = run::Action::Touch(node);
    html! {
        <g
            key={name.clone()}
            class={classes!(class, selected.then_some("selected"), armed.then_some("armed"))}
            transform={translate(at)}
            role="button"
            tabindex="0"
            aria-pressed={selected.to_string()}
            data-node={name}
            onclick={page.act::<MouseEvent>(touch)}
            onkeydown={page.act_on_key(touch)}
        >
            { content }
        </g>
    }
}
