//! A wave from all to all as one band, in a picture that has room for one. Each sender has one
//! arrow into it, and each receiver one out of it.

use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::shared::geometry::{Area, Lane, Layout, Point, STAGES, flight};
use crate::shared::hop::Hop;
use crate::shared::picture::emblems::emblem;
use crate::shared::picture::{Font, Item, group, line, list, rect, text};
use crate::shared::run::Run;
use crate::shared::run::beats::{Beat, Beats, Kind, tone, words};
use crate::shared::words::Language;
use crate::shared::words::number::real;

/// The distance between the middle of a card and each of its two arrows.
const ASIDE: f64 = 14.0;

/// Returns the band's area, if a beat is drawn as one.
pub(super) fn area(layout: &Layout, beat: &Beat) -> Option<Area> {
    let is_drawn = beat.kind == Kind::Wave && beat.is_all_to_all() && !layout.is_map();
    STAGES.of(layout.lab).band(layout).filter(|_| is_drawn)
}

/// Lists the lanes of a wave's senders into the band, and those of its receivers out of it.
pub(super) fn lanes(layout: &Layout, band: Area, beat: &Beat) -> Vec<Lane> {
    let [senders, receivers] = beat.ends();
    let inwards = senders.iter().map(|node| lane(layout, band, node, true));
    inwards.chain(receivers.iter().map(|node| lane(layout, band, node, false))).collect()
}

fn lane(layout: &Layout, band: Area, node: NodeId, is_inwards: bool) -> Lane {
    let card = layout.card(node.index());
    let x = card.middle() + if is_inwards { -ASIDE } else { ASIDE };
    let ys =
        if card.top < band.top { [card.bottom(), band.top] } else { [card.top, band.bottom()] };
    let [outer, inner] = ys.map(|y| Point::new(x, y));
    if is_inwards { Lane::straight(outer, inner) } else { Lane::straight(inner, outer) }
}

/// Draws the band itself, in the colour of the beat at `index`.
pub(super) fn body(band: Area, index: usize) -> Item {
    rect(classes!("wave-band", tone(index)), band, band.height / 2.0)
}

/// Draws the band while such waves fly, with the number of each one's messages on their way.
pub(crate) fn in_flight(run: &Run, beats: &Beats, language: Language) -> Option<Item> {
    let (layout, now) = (&*run.scene.layout, run.scene.moment);
    let waves = beats.list.iter().enumerate().filter(|_| run.player.is_playing_beats());
    let (mut counts, mut parts, mut last) = (Vec::new(), Vec::new(), None);
    for (index, beat) in waves.filter(|(_, beat)| beat.start <= now) {
        let flies = |hop: &&Hop| hop.message.sent_us <= now.time_us && now < hop.end;
        let flying = Vec::from_iter(beat.hops.iter().filter(flies));
        let (Some(band), Some(first)) = (area(layout, beat), flying.first()) else { continue };
        counts.push(format!("{} ×{}", words::word(language, run, first), flying.len()));
        let arrows = [true, false].map(|is_inwards| arrows(run, band, &flying, is_inwards));
        parts.push(group(tone(index), arrows));
        last = Some((band, index));
    }
    let (band, index) = last?;
    let said = text("path-word", band.centre(), Font::BOLD, &counts.join(" · "));
    Some(list([body(band, index), list(parts), said]))
}

/// Draws the arrows of the senders or of the receivers. A message is on the first for half of its
/// flight, and then on the second; one shape stands for all of a node's.
fn arrows(run: &Run, band: Area, flying: &[&Hop], is_inwards: bool) -> Item {
    let end = |hop: &Hop| if is_inwards { hop.message.id.from } else { hop.message.id.to };
    let nodes: NodeSet = flying.iter().map(|hop| end(hop)).collect();
    list(nodes.iter().map(|node| {
        let own = || flying.iter().filter(|hop| end(hop) == node);
        let flown: f64 = own().map(|it| flight::share(&it.message, run.scene.view.time_us)).sum();
        let share = 2.0 * flown / real(own().count() as u64) - if is_inwards { 0.0 } else { 1.0 };
        let (lane, kind) =
            (lane(&run.scene.layout, band, node, is_inwards), flying[0].message.kind);
        let shape = group("in-band", [emblem(kind, 0)]).at(lane.at(share));
        list([
            line("track", lane.until(share.clamp(0.0, 1.0))),
            (0.0..1.0).contains(&share).then_some(shape).into(),
        ])
    }))
}
