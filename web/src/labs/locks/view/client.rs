//! A client's disc in the wait-for graph.

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::Doing;
use lockstep_core::labs::locks::situation::Going;
use lockstep_core::labs::locks::view::{LockerView, VictimView};
use yew::prelude::*;

use crate::labs::figure::{Outage, node};
use crate::labs::locks::keys;
use crate::labs::locks::view::text::plain;
use crate::labs::locks::view::{Drawing, card};
use crate::player::stage::drawn::word;
use crate::shared::geometry::Point;
use crate::shared::words::number::tenths;
use crate::shared::words::tr;

/// Draws the `nth` client.
pub(super) fn disc(drawing: &Drawing<'_>, nth: usize) -> Option<Html> {
    let Drawing { shown, page, locks, places, seats, .. } = *drawing;
    let (client, radius) = (locks.clients.get(nth)?, places.seating.radius);
    let is_victim = is_victim(locks, client);
    let victim = is_victim.then(|| {
        let at = Point::new(0.0, radius * 0.2 + 2.5);
        plain("victim-word", at, tr!(page.language, "victim"), 1.85 * radius)
    });
    let corner = Point::new(radius * 0.74, -radius * 0.74);
    let badge = Outage::of(client.up, client.paused).map(|outage| outage.badge(corner, 9.0));
    let size = if radius >= 28.0 { "name huge" } else { "name medium" };
    let content = html! {
        <>
            <title>{ format!("{} {}", client.name, card::doing(page.language, client)) }</title>
            <circle class="halo" r={tenths(radius + 5.0)} />
            <circle class="body" r={tenths(radius)} />
            { word(size, Point::new(0.0, radius * 0.1 + 3.5), &client.name.to_string()) }
            <g>{ for victim }</g>
            <g>{ for badge }</g>
        </>
    };
    let lit = locks.cycle.contains(&client.name).then_some("lit");
    let class = classes!("locker", "glides", state(client), lit, is_victim.then_some("victim"));
    Some(node(shown, page, client.node, (class, seats[nth]), content))
}

/// Tells whether a client is about to be aborted, or has been and has not tried again.
fn is_victim(locks: &LocksView, client: &LockerView) -> bool {
    let attempt = (client.name, client.transaction, client.attempt);
    let is_over = |it: &VictimView| (it.client, it.transaction, it.attempt) == attempt;
    match &locks.situation.going {
        Going::Deadlock { .. } => keys::victim(locks).is_some_and(|(it, _)| it == client.name),
        Going::Aborted { .. } => {
            locks.tables.iter().filter_map(|table| table.victim.as_ref()).any(is_over)
        }
        _ => false,
    }
}

/// Returns the class of a client's state.
pub(super) const fn state(client: &LockerView) -> &'static str {
    match client.doing {
        _ if !client.up => "down",
        _ if client.paused => "paused",
        Doing::Waiting => "waiting",
        Doing::BackingOff => "backing-off",
        Doing::Idle | Doing::Resting => "idle",
        Doing::Asking | Doing::Reading | Doing::Writing | Doing::Working | Doing::LettingGo => "",
    }
}
