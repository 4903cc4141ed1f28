//! Draws a client's card: its request, the replies grouped by their result, and its verdict.

use lockstep_core::lab::view::{ClientView, OutcomeView};
use lockstep_core::labs::pbft::picture::ClientCard;
use lockstep_core::raft::store::{Answer, Operation};
use lockstep_core::sim::liar::Edit;

use crate::labs::declared::shapes::{clipped, plate, strip, write};
use crate::labs::pbft::request::chip;
use crate::labs::pbft::situation::Situation;
use crate::player::stage::node::Node;
use crate::shared::geometry::Area;
use crate::shared::picture::{Font, Item, list};
use crate::shared::words::{say, tr};

const INSET: f64 = 7.0;
/// The most replicas that a group of replies names. More are counted.
const MAX_NAMED: usize = 3;
/// The greatest width of a result.
const MAX_RESULT: f64 = 50.0;

/// Draws the contents of a client's card.
pub(super) fn card(situation: Situation<'_>, node: Node, client: &ClientView, area: Area) -> Item {
    let (language, name) = (situation.language, client.name.to_string());
    let card = situation.board.clients.iter().find(|card| card.node == client.node);
    let (plain, bold) = (Font::PLAIN.sized(13.0).start(), Font::BOLD.sized(13.0).start());
    let row =
        |fraction: f64| strip(area.inset(INSET, 0.0), fraction * area.height).inset(0.0, -7.5);
    let (Some(card), Some(last), None) = (card, &client.last, node.outage) else {
        let status = node.outage.map_or(tr!(language, "idle"), |it| it.word(language));
        let title = write("", row(0.33), bold, &[&say!(language, "client {name}")]);
        return list([title, write("state quiet", row(0.66), plain, &[status])]);
    };
    let (matching, needed) = (card.matching, card.needed);
    let (class, font, verdict) = match (last.outcome, language.outcome(last)) {
        (OutcomeView::Ok, result) if is_lie(situation, card, last.answer.as_ref()) => {
            ("bad", bold, say!(language, "✕ accepts: {result}"))
        }
        (OutcomeView::Ok, result) => ("good", bold, say!(language, "✓ accepts: {result}")),
        (OutcomeView::Unknown, it) => ("bad", bold, it),
        (OutcomeView::Pending, _) => {
            ("quiet", plain, say!(language, "matching replies: {matching}/{needed}"))
        }
    };
    let asked = match &last.operation {
        Operation::Put(key, value) => say!(language, "write {key}={value}"),
        Operation::Get(key) => say!(language, "read {key}"),
        other => other.to_string(),
    };
    let first = row(0.2);
    let operation = Area { width: first.width - 42.0, ..first.shifted(42.0, 0.0) };
    list([
        write("", first, bold, &[&name]),
        chip(card.request.as_ref(), Area { width: 15.0, ..first.shifted(21.0, 0.0) }, true),
        write("", operation, plain, &[&asked]),
        replies(situation, card, last.answer.as_ref(), row(0.53)),
        write(class, row(0.83), font, &[&verdict]),
    ])
}

/// Tells whether only replicas that falsify results have given this reply.
fn is_lie(situation: Situation<'_>, card: &ClientCard, reply: Option<&Answer>) -> bool {
    let liars = situation.view.liars.iter().filter(|liar| liar.edit == Some(Edit::WrongResult));
    let lies = liars.filter(|liar| card.replies[liar.node.index()].as_ref() == reply).count();
    lies > 0 && lies == card.replies.iter().filter(|it| it.as_ref() == reply).count()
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
        let result = clipped(&answer.to_string(), MAX_RESULT);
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
) -> Item {
    const PADDING: f64 = 12.0;
    let groups = groups(situation, card);
    let wanted: f64 = groups.iter().map(|(_, label)| Font::PLAIN.width(label) + PADDING).sum();
    let (scale, mut left) = ((area.width / wanted).min(1.0), area.left);
    let pills = groups.into_iter().map(|(answer, label)| {
        let pitch = scale * (Font::PLAIN.width(&label) + PADDING);
        let place = Area { left, width: pitch - 3.0, ..area };
        left += pitch;
        let verdict =
            accepted.and_then(|it| match (it == answer, is_lie(situation, card, accepted)) {
                (true, false) => Some("counts"),
                (false, true) => None,
                _ => Some("request-forged"),
            });
        let words = write("", place, Font::PLAIN, &[&label, &answer.to_string()]);
        plate("seat replies", place, 7.5, words).class(verdict)
    });
    list(pills)
}
