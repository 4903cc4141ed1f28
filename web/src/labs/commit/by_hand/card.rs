//! Draws a participant in the manual mode: its state, a large balance, and its disk.

use lockstep_core::labs::commit::picture::ParticipantView;

use crate::labs::commit::by_hand::Wiring;
use crate::labs::commit::cards::INSET;
use crate::labs::commit::participant::{head, padlock, state, step, stores};
use crate::labs::commit::situation::Situation;
use crate::labs::declared::node::clear_of_badge;
use crate::labs::declared::shapes::{centred, heading, strip, write};
use crate::player::stage::node::Node;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, group, text};
use crate::shared::words::tr;

/// The height of the coloured head.
const HEAD: f64 = 23.0;
/// The height for which the lines are placed. They spread in a higher card.
pub(super) const FACE: f64 = 84.0;
/// The least width of a card that names the transfer.
const WIDE_CARD: f64 = 146.0;

/// Draws a participant's card, or only its name if it is not involved.
pub(in crate::labs::commit) fn card(
    situation: Situation<'_>,
    wiring: &Wiring,
    (card, account): (Node, &ParticipantView),
    area: Area,
) -> Item {
    let (language, node) = (situation.language, situation.node(card.id));
    let (name, doubt) = (node.name.to_string(), account.doubt.as_ref());
    if !wiring.involved.contains(card.id) {
        return centred("", clear_of_badge(card, area), Font::PLAIN, &name);
    }
    let scale = (wiring.face / FACE).max(1.0);
    let row = |y: f64| strip(area.inset(INSET, 0.0), y * scale);
    let (plain, large, huge) =
        (Font::PLAIN.start(), Font::BOLD.sized(16.0).start(), Font::BOLD.sized(24.0).start());
    let balance = account.balance.to_string();
    let (id, change) = account.transfer.filter(|_| doubt.is_some()).unzip();
    let change = change.map(|it| format!("{it:+}").replace('-', "−")).unwrap_or_default();
    let id = id.filter(|_| area.width >= WIDE_CARD).map(|id| id.to_string()).unwrap_or_default();
    let [_, (label, disk)] = stores(language, account);
    // A low card has its remark beside the disk, if there is room.
    let disk = language.with_label(&label, &disk);
    let (font, place, taken) = match wiring.face >= FACE {
        true => (plain, row(76.0), 0.0),
        false => (plain.end(), row(61.5), plain.width(&disk) + 6.0),
    };
    let remark = doubt.and_then(|doubt| {
        let refused = language.with_label(&tr!(language, "refused"), &doubt.refused.count);
        let (step, refused) =
            (step(situation, doubt), (doubt.refused.count > 0).then_some(refused));
        refused.into_iter().chain([step]).find(|it| font.fits(it, place.width - taken))
    });
    let state = state(language, node, account);
    let at = |x: f64, y: f64| Point::new(area.left + INSET + x, row(y).top);
    let parts = [
        head(card, Area { height: HEAD * scale, ..area }),
        heading(clear_of_badge(card, row(11.5)), large.size, &name, &[state]).class("on-head"),
        padlock(doubt.is_some(), at(8.0, 38.5), 0.9),
        text("", at(22.0, 39.5), huge, &balance),
        text("tone", at(26.0 + huge.width(&balance), 42.0), large, &change),
        write("quiet", row(43.5), plain.end(), &[&id]),
        write("quiet", row(61.5), plain, &[&disk]),
        remark.map(|it| write("tone", place, font, &[&it])).into(),
    ];
    group("face", parts)
}
