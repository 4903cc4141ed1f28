//! The key below the cards. It explains the transient states that the picture names. Beside the
//! four states it otherwise lists the messages of the last operation.

use lockstep_core::labs::cache::CacheView;
use yew::prelude::*;

use crate::labs::Shown;
use crate::labs::cache::activity_of;
use crate::labs::cache::geometry::{CachePlaces, KEY_LINE};
use crate::labs::cache::picture::{Picture, names_transient_states};
use crate::labs::cache::words::bus::shown_name;
use crate::player::stage::drawn::{fitted, width};
use crate::shared::geometry::Point;

/// The width that an entry needs.
const COLUMN: f64 = 300.0;

/// Draws one entry for each transient state, as far as the key has room.
pub(super) fn key(shown: &Shown<'_>, cache: &CacheView, places: &CachePlaces) -> Html {
    let (language, area) = (shown.language, places.key);
    let mut states = Vec::new();
    let copies = cache.caches.iter().flat_map(|one| &one.copies);
    let is_named = names_transient_states(shown.run);
    for copy in copies.filter(|_| is_named) {
        if !copy.status.is_stable() && !states.contains(&copy.status) {
            states.push(copy.status);
        }
    }
    let activity = activity_of(shown.run).filter(|_| places.picture == Picture::States);
    if states.is_empty()
        && let Some(messages) = activity.and_then(|activity| activity.messages.as_deref())
    {
        let at = Point::new(area.left + 2.0, area.top + KEY_LINE);
        let messages: Vec<_> =
            messages.iter().map(|it| shown_name(it, cache.variant.bus)).collect();
        return fitted("state-key", at, &language.messages_taken(&messages), area.width - 2.0);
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
