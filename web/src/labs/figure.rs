//! Parts that the labs' pictures share: a node that can be tapped, and a thing that moves.

use lockstep_core::sim::process::NodeId;
use yew::prelude::*;
use yew::virtual_dom::Key;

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

/// Draws `content` around `at`. If `at` changes, it glides there, also while the user scrubs.
///
/// `key` is the thing's identity. Keep such things in one list, in an order that does not depend on
/// their places: an element that moves in the document jumps.
pub(crate) fn gliding(key: impl Into<Key>, class: Classes, at: Point, content: Html) -> Html {
    html! {
        <g key={key.into()} class={classes!("glides", class)} transform={translate(at)}>
            { content }
        </g>
    }
}
