//! Draws a split replica: one half for each copy, and arrows to the replicas that it talks to.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::pbft::picture::{ReplicaState, Tag};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::declared::shapes::{SMALL, text};
use crate::labs::pbft::geometry::lane_between;
use crate::labs::pbft::request::{chip, colour};
use crate::labs::pbft::situation::Situation;
use crate::player::stage::drawn::{arrow, letters};
use crate::shared::geometry::{Area, Layout, Point};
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
) -> Html {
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
        html! {
            <g class={classes!("half", colour(tag))} data-copy={name.clone()}>
                <path class="tint" d={format!("{crack}H{}V{}z", tenths(edge), tenths(area.top))} />
                { copy(situation, &name, tag, &sides[index], place) }
            </g>
        }
    };
    html! { <g>{ half(0) }{ half(1) }<path class="crack" d={crack.clone()} /></g> }
}

/// Draws one copy: its name, the request that it stands for, and its peers.
fn copy(
    situation: Situation<'_>,
    name: &str,
    tag: Option<&Tag>,
    peers: &[NodeName],
    area: Area,
) -> Html {
    let language = situation.language;
    let room = area.width - 2.0 * TOOTH;
    let at = |y: f64| Point::new(area.middle(), area.top + y);
    let (lead, tag) = match peers {
        [] => (tr!(language, "silent"), None),
        _ => (tr!(language, "to", context = "before a list of receivers"), tag),
    };
    let title = match tag {
        Some(_) if room > 70.0 => say!(language, "{name} says"),
        _ => name.to_owned(),
    };
    let mut words = vec![lead.to_owned()];
    words.extend(peers.iter().map(ToString::to_string));
    let in_line = letters(room).div_ceil(3).max(2);
    if words.len() > MAX_LINES * in_line {
        words.truncate(MAX_LINES * in_line - 1);
        words.push("…".to_owned());
    }
    let (side, title_height) = ((0.33 * area.height).min(room), 0.24 * area.height);
    let first_line = title_height + side + 0.1 * area.height;
    let line = |(words, row): (&[String], u8)| {
        text("", at(first_line + LINE * f64::from(row)), &words.join(" "), SMALL, room)
    };
    html! {
        <g>
            { text("strong", at(0.55 * title_height), &title, 0.11 * area.height, room - TOOTH) }
            { chip(tag, Area::around(at(title_height + side / 2.0), (side, side)), true) }
            <g>{ for words.chunks(in_line).zip(0..).map(line) }</g>
        </g>
    }
}

/// Draws an arrow from each copy to each replica of its side, in the colour of its request.
pub(super) fn arrows(situation: Situation<'_>, names: Names, layout: &Layout) -> Vec<Html> {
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
                all.push(html! {
                    <g class={classes!("claim", colour(claim(situation, copy)))}>
                        <path d={line} />
                        <path class="tip" d={head} />
                    </g>
                });
            }
        }
    }
    all
}
