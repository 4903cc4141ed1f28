//! Draws a participant in the manual mode: its state, a large balance, and its disk.

use lockstep_core::lab::declared::NodeView;
use lockstep_core::labs::commit::State;
use lockstep_core::labs::commit::picture::ParticipantView;
use yew::prelude::*;

use crate::labs::commit::by_hand::Wiring;
use crate::labs::commit::cards::{INSET, frame, snug, title};
use crate::labs::commit::participant::{head, padlock, state, step, stores};
use crate::labs::commit::situation::Situation;
use crate::labs::declared::shapes::centred;
use crate::player::stage::drawn::{width, word};
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Point};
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
    (node, account): (&NodeView, &ParticipantView),
    area: Area,
) -> Html {
    if !wiring.involved.contains(node.node) {
        let name = centred("middle", Area { left: 0.0, top: 0.0, ..area }, &title(node), 12.0);
        return frame(node.up.then_some(State::Idle), area, name);
    }
    let (language, doubt) = (situation.language, account.doubt.as_ref());
    let at = |x: f64, y: f64| Point::new(x, y * (wiring.face / FACE).max(1.0));
    let (right, room) = (area.width - INSET, area.width - 2.0 * INSET);
    let balance = account.balance.to_string();
    let (id, change) = account.transfer.filter(|_| doubt.is_some()).unzip();
    let change = change.map(|it| format!("{it:+}").replace('-', "−")).unwrap_or_default();
    let id = id.filter(|_| area.width >= WIDE_CARD).map(|id| id.to_string()).unwrap_or_default();
    let [_, (label, disk)] = stores(language, account);
    // A low card has its remark beside the disk, if there is room.
    let disk = language.with_label(&label, &disk);
    let (class, place, free) = match wiring.face >= FACE {
        true => ("small tone", at(INSET, 80.0), room),
        false => ("small tone end", at(right, 65.5), room - width(&disk)),
    };
    let remark = doubt.and_then(|doubt| {
        let refused = language.with_label(&tr!(language, "refused"), &doubt.refused.count);
        let (step, refused) =
            (step(situation, doubt), (doubt.refused.count > 0).then_some(refused));
        refused.into_iter().chain([step]).find(|it| 0.9 * width(it) <= free)
    });
    let state = state(language, node, account);
    let is_tight = 1.45 * (width(state) + width("n1 ")) > room;
    let style = if is_tight { "medium heading tone end" } else { "large heading tone end" };
    let content = html! {
        <g class="face">
            { head(area.width, at(0.0, HEAD).y) }
            { word("large heading", at(INSET, 17.0), &node.name.to_string()) }
            { word(style, at(right, 17.0), state) }
            <g transform={format!("{}scale(0.9)", translate(at(INSET + 8.0, 38.5)))}>
                { padlock(doubt.is_some()) }
            </g>
            { word("huge", at(INSET + 22.0, 48.0), &balance) }
            { word("large tone", at(INSET + 26.0 + 2.3 * width(&balance), 48.0), &change) }
            { word("small quiet end", at(right, 48.0), &id) }
            { snug("small quiet", at(INSET, 65.5), &disk, room) }
            <g>{ for remark.map(|it| word(class, place, &it)) }</g>
        </g>
    };
    frame(account.memory, area, content)
}
