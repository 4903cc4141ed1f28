//! Draws the backdrop: the coordinator's links, explanations, and the money.

use crate::labs::commit::geometry::places;
use crate::labs::commit::situation::{Explanation, Situation};
use crate::labs::declared::shapes::{strip, write};
use crate::shared::geometry::{Area, Form, Layout};
use crate::shared::picture::{Font, Item, group, line, list};

/// Draws the backdrop. Returns `None` for a layout of another lab.
pub(super) fn draw(situation: Situation<'_>, layout: &Layout) -> Option<Item> {
    let (places, scene) = (places(layout)?, situation.scene);
    let coordinator = situation.node(scene.coordinator.node);
    let class = if coordinator.up { "spoke" } else { "spoke dead" };
    let is_whole = |name| !situation.view.cuts.contains(&(coordinator.name, name));
    let nodes = scene.participants.iter().map(|view| situation.node(view.node));
    let is_wired =
        |node| places.wiring.as_ref().is_none_or(|it| it.has_wires && it.involved.contains(node));
    let spokes = nodes
        .filter(|node| is_wired(node.node))
        .filter(|node| is_whole(node.name))
        .map(|node| line(class, layout.link(coordinator.node.index(), node.node.index())));
    let first = situation.node(scene.participants.first()?.node).name;
    let is_aside = !is_whole(first) && !places.notes_aside.is_empty();
    let areas = if is_aside { &places.notes_aside } else { &places.notes };
    // The line that cuts off the last participant would run through an explanation.
    let last = situation.node(scene.participants.last()?.node).name;
    let is_crossed = is_whole(first) && !is_whole(last) && scene.acceptors.is_empty();
    let notes = situation.explanations().into_iter().zip(areas).filter(|_| !is_crossed);
    let choice = places.choice.map(|area| {
        let (is_chosen, text) = situation.choice();
        let font = Font { is_bold: is_chosen, ..Font::PLAIN.start() };
        write(
            if is_chosen { "" } else { "quiet" },
            strip(area.inset(4.0, 0.0), 7.0),
            font,
            &[&text],
        )
    });
    let (class, font) =
        if scene.money.adds_up() { ("money", Font::PLAIN) } else { ("money bad", Font::BOLD) };
    let sum = situation.money();
    let money = write(class, places.money, font, &[&sum, &sum.replace(" + ", "+")]);
    let is_story = layout.told && places.wiring.is_none();
    let has_room = layout.form == Form::Wide && is_story && scene.participants.len() <= 3;
    let protocol = has_room
        .then(|| write("quiet", places.money, Font::PLAIN.start(), &[situation.protocol()]));
    let notes = group("explanations", notes.map(explanation));
    Some(list([list(spokes), notes, choice.into(), money, protocol.into()]))
}

fn explanation((Explanation { question, answer }, area): (Explanation, &Area)) -> Item {
    let (area, font) = (area.inset(3.0, 0.0), Font::PLAIN);
    let row = |(words, row): (String, u8)| {
        write("quiet", strip(area, 12.0 + font.line_height() * f64::from(row)), font, &[&words])
    };
    let rows = font.fit(&[&answer], area.width, usize::MAX).into_iter().zip(1..).map(row);
    list([write("", strip(area, 10.0), Font::BOLD.sized(13.0), &[&question]), list(rows)])
}
