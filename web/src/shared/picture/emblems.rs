//! The shapes of the kinds of messages, for pictures and as icons.

use lockstep_core::lab::view::MessageKind;
use yew::prelude::*;

use super::{Font, Item, list, path, svg, text};
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::kinds::look;

/// Draws the shape of a kind of message round the origin, with its number of log entries.
pub(crate) fn emblem(kind: MessageKind, entries: u64) -> Item {
    let part = |class: &'static str, shape| path(class, ["M0 0", shape].concat());
    let has_entries = kind == MessageKind::Entries;
    let area = Area::around(Point::ORIGIN, (if has_entries { 23.0 } else { 16.0 }, 16.0));
    let count = || text("count", Point::ORIGIN, Font::BOLD, &format!("+{entries}"));
    list([
        part("body", look(kind).body).filling(area),
        look(kind).sign.map(|sign| part("sign", sign)).into(),
        (has_entries && entries > 0).then(count).into(),
    ])
}

/// Draws a message's shape as an inline icon.
pub(crate) fn message_icon(kind: MessageKind, entries: u64) -> Html {
    html! {
        <svg
            class={classes!("mark", "message", look(kind).class)}
            viewBox="-13 -13 26 26"
            aria-hidden="true"
        >
            { svg(emblem(kind, entries)) }
        </svg>
    }
}
