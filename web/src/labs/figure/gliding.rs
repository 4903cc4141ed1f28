//! A thing that moves.

use yew::prelude::*;
use yew::virtual_dom::Key;

use crate::player::stage::message::translate;
use crate::shared::geometry::Point;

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
