//! Draws a client's card: its request, the replies grouped by their result, and its verdict.

use lockstep_core::lab::view::{ClientView, OutcomeView};
use lockstep_core::labs::pbft::picture::ClientCard;
use lockstep_core::raft::store::Answer;
use yew::prelude::*;

use crate::labs::declared::shapes::{SMALL, centred, rounded, text};
use crate::labs::pbft::request::chip;
use crate::labs::pbft::situation::Situation;
use crate::player::stage::drawn::{shortened, width};
use crate::shared::geometry::{Area, Point};
use crate::shared::words::{say, text};

const INSET: f64 = 7.0;
/// The most replicas that a group of replies names. More are counted.
const MAX_NAMED: usize = 3;
/// The most letters of a result.
const MAX_RESULT: usize = 6;

/// Draws a client in an area at the origin.
pub(super) fn card(situation: Situation<'_>, client: &ClientView, area: Area) -> Html {
    let language = situation.language;
    let card = situation.board.clients.iter().find(|card| card.node == client.node);
    let room = area.width - 2.0 * INSET;
    let name = client.name.to_string();
    let line = |class, x: f64, y, words: &str| {
        text(class, Point::new(INSET + x, y), words, 13.0, room - x)
    };
    let content = match (card, &client.last) {
        (Some(card), Some(last)) if !client.paused => {
            let (matching, needed) = (card.matching, card.needed);
            let (class, verdict) = match (last.outcome, language.outcome(last)) {
                (OutcomeView::Ok, result) => {
                    ("strong good start", say!(language, "✓ accepts: {result}"))
                }
                (OutcomeView::Unknown, it) => ("strong bad start", it),
                (OutcomeView::Pending, _) => {
                    ("quiet start", say!(language, "matching replies: {matching}/{needed}"))
                }
            };
            let letter = Area::new(INSET + 21.0, 3.5, 16.0, 16.0);
            let row = Area::new(INSET, 22.5, room, 16.0);
            html! {
                <>
                    { line("strong start", 0.0, 11.5, &name) }
                    { chip(card.request.as_ref(), letter, true) }
                    { line("start", 42.0, 11.5, &last.operation.to_string()) }
                    { replies(situation, card, last.answer.as_ref(), row) }
                    { line(class, 0.0, 48.0, &verdict) }
                </>
            }
        }
        _ => {
            let status = match (client.up, client.paused) {
                (false, _) => text!("down"),
                (_, true) => text!("paused"),
                _ => text!("idle"),
            };
            let title = say!(language, "client {name}");
            html! {
                <>
                    { line("strong start", 0.0, 19.0, &title) }
                    { line("quiet start", 0.0, 38.0, language.translate(status)) }
                </>
            }
        }
    };
    html! { <>{ rounded("body", area, 8.0) }<g>{ content }</g></> }
}

/// Lists each result among a client's replies, with a label that says who has sent it.
pub(super) fn groups<'a>(
    situation: Situation<'_>,
    card: &'a ClientCard,
) -> Vec<(&'a Answer, String)> {
    let mut groups: Vec<(&Answer, Vec<String>)> = Vec::new();
    for (reply, node) in card.replies.iter().zip(situation.view.declared_nodes()) {
        let Some(reply) = reply else { continue };
        match groups.iter_mut().find(|(other, _)| *other == reply) {
            Some((_, senders)) => senders.push(node.name.to_string()),
            None => groups.push((reply, vec![node.name.to_string()])),
        }
    }
    let label = |(answer, senders): (&'a Answer, Vec<String>)| {
        let result = shortened(&answer.to_string(), MAX_RESULT);
        match senders.len() {
            ..=MAX_NAMED => (answer, format!("{}: {result}", senders.join(" "))),
            count => (answer, say!(situation.language, "{count} say {result}")),
        }
    };
    groups.into_iter().map(label).collect()
}

/// Draws the groups of replies in a row. The `accepted` result is solid.
fn replies(
    situation: Situation<'_>,
    card: &ClientCard,
    accepted: Option<&Answer>,
    area: Area,
) -> Html {
    const PADDING: f64 = 12.0;
    let groups = groups(situation, card);
    let wanted: f64 = groups.iter().map(|(_, label)| width(label) + PADDING).sum();
    let (scale, mut left) = ((area.width / wanted).min(1.0), area.left);
    let pills = groups.into_iter().map(|(answer, label)| {
        let pitch = scale * (width(&label) + PADDING);
        let place = Area { left, width: pitch - 3.0, ..area };
        left += pitch;
        let verdict = accepted.map(|it| if it == answer { "counts" } else { "request-forged" });
        html! {
            <g class={classes!("seat", "replies", verdict)}>
                { rounded("cell", place, 8.0) }
                { centred("", place, &label, SMALL) }
            </g>
        }
    });
    html! { <g>{ for pills }</g> }
}
