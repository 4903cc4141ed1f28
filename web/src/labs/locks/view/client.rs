//! A client's disc in the wait-for graph.

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::ClientStatus;
use lockstep_core::labs::locks::situation::Status;
use lockstep_core::labs::locks::view::{LockerView, VictimView};

use crate::labs::locks::playing;
use crate::labs::locks::view::{Drawing, card, is_asking};
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::Point;
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, text, title};
use crate::shared::words::tr;

/// Draws the `nth` client.
pub(super) fn disc(drawing: &Drawing<'_>, nth: usize) -> Option<Item> {
    let Drawing { shown, page, locks, places, seats, .. } = *drawing;
    let (client, radius) = (locks.clients.get(nth)?, places.seating.radius);
    let outage = Outage::of(client.up, client.paused);
    let is_victim = is_victim(locks, client) && !is_asking(shown);
    let word = match outage {
        Some(outage) if places.cards.len() < places.seating.homes.len() => {
            Some(("state", outage.word(page.language)))
        }
        _ => is_victim.then(|| ("victim-word on-body", tr!(page.language, "victim"))),
    };
    let font = Font::BOLD.sized(if radius >= 28.0 { 20.0 } else { 15.0 });
    let at = Point::new(0.0, if word.is_some() { -0.45 * font.size } else { 0.0 });
    let below = Point::new(0.0, radius * 0.2 + 2.0);
    let content = [
        title(format!("{} {}", client.name, card::doing(page.language, client))),
        text("name on-body", at, font, &client.name.to_string()),
        word.map(|(class, word)| text(class, below, Font::PLAIN, word)).into(),
    ];
    let lit = if locks.cycle.contains(&client.name) { "lit" } else { "" };
    let class = ["locker glides", state(client), lit, if is_victim { "victim" } else { "" }];
    let node = Node::new(client.node, Outline::Disc(radius), outage);
    Some(shown.node(page, node, content).class(class).at(seats[nth]))
}

/// Tells whether a client is about to be aborted, or has been and has not tried again.
fn is_victim(locks: &LocksView, client: &LockerView) -> bool {
    let attempt = (client.name, client.transaction, client.attempt);
    let is_over = |it: &VictimView| (it.client, it.transaction, it.attempt) == attempt;
    match &locks.situation.going {
        Status::Deadlock { .. } => playing::victim(locks).is_some_and(|(it, _)| it == client.name),
        Status::Aborted { .. } => {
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
        ClientStatus::Waiting => "waiting",
        ClientStatus::BackingOff => "backing-off",
        ClientStatus::Idle | ClientStatus::Resting => "idle",
        ClientStatus::Asking
        | ClientStatus::Reading
        | ClientStatus::Writing
        | ClientStatus::Working
        | ClientStatus::LettingGo => "",
    }
}
