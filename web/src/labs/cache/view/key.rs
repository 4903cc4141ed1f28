//! The key below a story's picture, which explains the transient states that are in it.

use lockstep_core::labs::cache::CacheView;
use yew::prelude::*;

use crate::geometry::{Area, Point};
use crate::labs::cache::geometry::KEY_LINE;
use crate::stage::drawn::{fitted, width};
use crate::words::Language;

/// The width that an entry needs.
const COLUMN: f64 = 300.0;

/// Draws one entry for each transient state, as far as `area` has room.
pub(super) fn key(language: Language, cache: &CacheView, area: Area) -> Html {
    let mut states = Vec::new();
    for copy in cache.caches.iter().flat_map(|one| &one.copies) {
        if !copy.status.is_stable() && !states.contains(&copy.status) {
            states.push(copy.status);
        }
    }
    let (mut x, mut y) = (0.0, KEY_LINE);
    let entries = states.into_iter().map_while(|state| {
        let text = language.transient_key(state, cache.variant.exclusive);
        if area.width - x < COLUMN {
            (x, y) = (0.0, y + KEY_LINE);
        }
        let (at, room) = (Point::new(area.left + x + 2.0, area.top + y), area.width - x - 2.0);
        x += width(&text) + 12.0;
        (y < area.height).then(|| fitted("state-key", at, &text, room))
    });
    html! { <g>{ for entries }</g> }
}
