//! The messages around the ring. Each has a tick at its hash, and an envelope if there is room.
//!
//! Envelopes are moved apart, and a thread leads from each to its hash. If the ring has few points,
//! every envelope stays beside its own arc.

use lockstep_core::sim::order::arrange;

use super::Picture;
use super::circle::{Circle, push, turn};
use super::envelope::{Envelope, LABELLED, PLAIN, Rank, stacked};
use crate::shared::geometry::length;
use crate::shared::picture::{Item, group, list, path};
use crate::shared::words::number::{microseconds, tenths};

/// The share of the orbit that envelopes may fill. More would push them far from their hashes.
const MAX_FILLED: f64 = 0.88;
/// The widest label that is drawn for a message that is not named.
const MAX_NOTABLE_WIDTH: f64 = 36.0;
/// The distance from the ring to the dot at a message's hash.
const DOT: f64 = 8.0;
/// The distance between the two tiers of a crowded arc's envelopes.
const TIER: f64 = 27.0;

/// The ways to draw the messages, the fullest first: the least rank that gets a label, and whether
/// the other messages are envelopes too.
const FOLDS: [(Rank, bool); 3] =
    [(Rank::Notable, true), (Rank::Notable, false), (Rank::Named, false)];

/// A message's envelope on the orbit.
struct Placed<'a> {
    envelope: &'a Envelope<'a>,
    size: (f64, f64),
    turn: f64,
    /// Its distance from the orbit.
    outwards: f64,
}

impl Placed<'_> {
    fn has_label(&self) -> bool {
        self.size.1 >= LABELLED.1
    }

    /// Returns the length of the orbit that it needs. An envelope with a label stays upright.
    fn need(&self) -> f64 {
        if self.has_label() { length(self.size.0, self.size.1) } else { self.size.0 + 2.0 }
    }
}

/// Returns the size of a message's envelope, or `None` if it is only a tick.
fn size(envelope: &Envelope<'_>, (least, has_plain): (Rank, bool)) -> Option<(f64, f64)> {
    let labelled = envelope.labelled_size();
    let fits = envelope.rank == Rank::Named || labelled.0 <= MAX_NOTABLE_WIDTH;
    if envelope.rank >= least && fits { Some(labelled) } else { has_plain.then_some(PLAIN) }
}

/// Lists the envelopes of a fold, each at its hash.
fn folded<'a>(envelopes: &'a [Envelope<'a>], fold: (Rank, bool)) -> Vec<Placed<'a>> {
    let at_hash = |envelope: &'a Envelope<'a>| {
        let size = size(envelope, fold)?;
        Some(Placed { envelope, size, turn: envelope.turn, outwards: 0.0 })
    };
    envelopes.iter().filter_map(at_hash).collect()
}

impl Picture<'_> {
    /// Draws the messages around the ring.
    pub(super) fn orbit(&self) -> Item {
        let circle = self.places.circle;
        let orbit = circle.widened(self.places.reach - 13.5);
        let stacks = stacked(&self.envelopes);
        let placed = self.place(&stacks, orbit);
        // The first of each pair is for the messages that stay, the second for those that move.
        let (mut ticks, mut threads) = <([String; 2], [String; 2])>::default();
        for envelope in &stacks {
            let nth = usize::from(envelope.from.is_some());
            let drawn = placed.iter().find(|it| it.envelope.name == envelope.name);
            let end = DOT + if drawn.is_some() { 0.5 } else { 7.0 };
            circle.push_tick(&mut ticks[nth], envelope.turn, (DOT, end));
            if let Some(drawn) = drawn {
                push(&mut threads[nth], "M", circle.widened(DOT).at(envelope.turn));
                push(&mut threads[nth], "L", orbit.widened(drawn.outwards - 4.0).at(drawn.turn));
            }
        }
        let draw = |placed: &Placed<'_>| {
            let Placed { envelope, size, turn, outwards } = *placed;
            let mut shape = envelope.shape(size).class(envelope.class(self.subject));
            if !placed.has_label() {
                shape = shape.with("transform", format!("rotate({})", tenths(turn * 360.0)));
            }
            list([shape]).key(envelope.name).at(orbit.widened(outwards).at(turn))
        };
        let ([staying_ticks, moved_ticks], [staying, moved]) = (ticks, threads);
        let parts = [
            path("threads", staying),
            path("threads is-moved", moved),
            path("hashes", staying_ticks),
            path("hashes is-moved", moved_ticks),
            list(placed.iter().filter(|it| !it.has_label()).map(draw)),
            list(placed.iter().filter(|it| it.has_label()).map(draw)),
        ];
        group("orbit", parts).unspoken()
    }

    /// Chooses the fullest fold that has room, and moves its envelopes apart.
    fn place<'a>(&self, envelopes: &'a [Envelope<'a>], orbit: Circle) -> Vec<Placed<'a>> {
        let fits = |placed: &Vec<Placed<'_>>| {
            placed.iter().map(Placed::need).sum::<f64>() <= MAX_FILLED * orbit.length()
        };
        let folds = &FOLDS[if self.has_bars() { 2 } else { 0 }..];
        let mut placed =
            folds.iter().map(|fold| folded(envelopes, *fold)).find(fits).unwrap_or_default();
        if self.inner_disc_radius() <= 0.0 {
            let wanted: Vec<_> = placed.iter().map(|it| (it.turn, it.need())).collect();
            placed.iter_mut().zip(orbit.spread(&wanted)).for_each(|(it, turn)| it.turn = turn);
            return placed;
        }
        // A change only adds points or only removes them, unless several brokers are involved.
        let before = self.change.map_or(&[][..], |change| &change.points);
        let now = &self.view.ring.points[..];
        let points = if before.len() > now.len() { before } else { now };
        let last = points.last().map_or(0.0, |(point, _)| turn(*point));
        // The messages after the last point begin the first arc.
        placed.iter_mut().filter(|it| it.turn > last).for_each(|it| it.turn -= 1.0);
        arrange(&mut placed, |it| (microseconds((it.turn + 1.0) * 1e6), 0));
        let (mut from, mut rest) = (last - 1.0, &mut placed[..]);
        for to in points.iter().map(|(point, _)| turn(*point)) {
            let count = rest.iter().take_while(|it| it.turn <= to).count();
            let (on_arc, after) = rest.split_at_mut(count);
            self.place_on_arc(orbit, on_arc, (from, to));
            (from, rest) = (to, after);
        }
        placed
    }

    /// Fits envelopes beside their arc. If it is crowded, those with labels take turns on two
    /// tiers. If there is no room for that either, only named messages keep their labels.
    fn place_on_arc(&self, orbit: Circle, placed: &mut [Placed<'_>], (from, to): (f64, f64)) {
        let room = (to - from) * orbit.length();
        let need = |placed: &[Placed<'_>]| placed.iter().map(Placed::need).sum::<f64>();
        let is_crowded = need(placed) > room;
        // Only the right side of a wide picture has room for a second tier.
        let has_tiers = is_crowded
            && !self.places.is_narrow
            && from > 0.11
            && to < 0.39
            && need(placed) <= 2.0 * room
            && placed.iter().all(|it| it.size == LABELLED);
        for (nth, one) in placed.iter_mut().enumerate() {
            if has_tiers && nth % 2 == 1 {
                one.outwards = TIER;
            } else if is_crowded && !has_tiers && one.envelope.rank < Rank::Named {
                one.size = PLAIN;
            }
        }
        let wanted: Vec<_> = placed.iter().map(|it| (it.turn, it.need())).collect();
        for (one, turn) in placed.iter_mut().zip(orbit.spread_within(&wanted, (from, to))) {
            one.turn = turn;
        }
    }
}
