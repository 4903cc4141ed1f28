//! Draws a split replica: one half for each copy, and arrows to the replicas that it talks to.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::pbft::picture::{ReplicaState, Tag};
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::shapes::{strip, write};
use crate::labs::pbft::geometry::lane_between;
use crate::labs::pbft::request::{chip, colour};
use crate::labs::pbft::situation::Situation;
use crate::player::stage::drawn::arrow;
use crate::shared::geometry::{Area, Layout, Point};
use crate::shared::picture::{Font, Item, group, list, path, text};
use crate::shared::words::liars::copy_name;
use crate::shared::words::number::tenths;
use crate::shared::words::{say, tr};

/// The number of teeth in the crack between the halves, and their width.
const TEETH: u8 = 6;
const TOOTH: f64 = 4.0;
/// The most lines that list a copy's peers.
const MAX_LINES: usize = 3;
const LINE: f64 = 13.0;

/// Returns the request that a copy stands for under the number in focus.
fn claim<'a>(situation: Situation<'_>, copy: &'a ReplicaState) -> Option<&'a Tag> {
    situation.round(copy)?.told.as_ref()
}

/// Draws the two copies of a replica side by side.
pub(super) fn halves(
    situation: Situation<'_>,
    liar: NodeName,
    copies: [&ReplicaState; 2],
    sides: &[Vec<NodeName>; 2],
    area: Area,
) -> Item {
    let corner = |tooth: u8| {
        let x = area.middle() + if tooth.is_multiple_of(2) { TOOTH } else { -TOOTH };
        let y = area.top + area.height * f64::from(tooth) / f64::from(TEETH);
        format!("{} {}", tenths(x), tenths(y))
    };
    let crack = format!("M{}", (0..=TEETH).map(corner).collect::<Vec<_>>().join("L"));
    let half = |column: u8| {
        let (index, place) = (usize::from(column), area.column(column, 2));
        let edge = area.left + area.width * f64::from(column);
        let tag = claim(situation, copies[index]);
        let name = copy_name(liar, index);
        let tint = path("tint", format!("{crack}H{}V{}z", tenths(edge), tenths(area.top)));
        group("half", [tint, copy(situation, &name, tag, &sides[index], place)])
            .class(colour(tag))
            .with("data-copy", name)
    };
    list([half(0), half(1), path("crack", crack.clone())])
}

/// Draws one copy: its name, the request that it stands for, and its peers.
fn copy(
    situation: Situation<'_>,
    name: &str,
    tag: Option<&Tag>,
    peers: &[NodeName],
    area: Area,
) -> Item {
    let language = situation.language;
    let room = area.width - 2.0 * TOOTH;
    let at = |y: f64| Point::new(area.middle(), area.top + y);
    let (lead, tag) = match peers {
        [] => (tr!(language, "silent"), None),
        _ => (tr!(language, "to", context = "before a list of receivers"), tag),
    };
    let title = if tag.is_some() { &say!(language, "{name} says") } else { name };
    let peers = peers.iter().fold(lead.to_owned(), |words, peer| format!("{words} {peer}"));
    let (side, title_height) = ((0.33 * area.height).min(room), 0.24 * area.height);
    let first_line = title_height + side + 0.1 * area.height;
    let row = |(words, row): (String, u8)| {
        text("", at(first_line + LINE * f64::from(row)), Font::PLAIN, &words)
    };
    let top = strip(area.inset(TOOTH + 1.0, 0.0), 0.55 * title_height);
    list([
        write("", top, Font::BOLD.sized(0.11 * area.height), &[title, name]),
        chip(tag, Area::around(at(title_height + side / 2.0), (side, side)), true),
        list(Font::PLAIN.fit(&[&peers], room, MAX_LINES).into_iter().zip(0..).map(row)),
    ])
}

/// Draws an arrow from each copy to each replica of its side, in the colour of its request.
pub(super) fn arrows(situation: Situation<'_>, names: Names, layout: &Layout) -> Vec<Item> {
    let mut all = Vec::new();
    for liar in &situation.view.liars {
        let card = &situation.board.replicas[liar.node.index()];
        let Some((sides, second)) = liar.sides.as_ref().zip(card.twin.as_ref()) else { continue };
        for ((side, copy), column) in sides.iter().zip([&card.own, second]).zip(0..) {
            let half = layout.card(liar.node.index()).column(column, 2);
            let peers = side.iter().filter_map(|name| names.id(*name));
            let is_audience = |peer: &NodeId| {
                let lies = situation.view.liars.iter().any(|other| other.node == *peer);
                peer.index() < situation.board.replicas.len() && !lies
            };
            for peer in peers.filter(is_audience) {
                let ends = [half, layout.card(peer.index())];
                let Some(lane) = lane_between(layout, ends, 0.0) else { continue };
                let via = lane.via.unwrap_or_else(|| lane.at(0.5));
                let (line, head) = arrow([lane.from, via, lane.to], (10.0, 4.5));
                let arrow = group("claim", [path("", line), path("tip", head)]);
                all.push(arrow.class(colour(claim(situation, copy))));
            }
        }
    }
    all
}
