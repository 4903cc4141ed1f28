//! The ring itself: the brokers' points, and the arc that ends at each of them.
//!
//! With few points, each arc is an arrow to its broker. With many, points are ticks, and as many
//! as have room are named. Arcs and points have their broker's colour.

use lockstep_core::lab::NodeName;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;
use yew::classes;

use super::Picture;
use super::circle::{push, turn};
use super::envelope::Rank;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Handlers, Item, Role, disc, group, list, path, text};
use crate::shared::run;
use crate::shared::words::number::{microseconds, tenths};

/// The most points that have an arrow and a disc.
const MAX_ARROWS: usize = 12;
/// The length of an arrow's head.
const HEAD: f64 = 14.0;

/// The part of the ring that ends at a broker's point.
#[derive(Clone, Copy)]
struct Arc {
    /// The point, in millionths of the circle.
    point: u64,
    /// The turns of its ends. The first arc begins before 0.
    from: f64,
    to: f64,
    broker: NodeId,
}

impl Arc {
    /// Tells whether a turn lies on the arc.
    fn includes(self, turn: f64) -> bool {
        [turn, turn - 1.0].into_iter().any(|to| self.from < to && to <= self.to)
    }
}

fn of_broker(arcs: &[Arc], broker: Option<NodeId>) -> Vec<Arc> {
    arcs.iter().copied().filter(|arc| Some(arc.broker) == broker).collect()
}

impl Picture<'_> {
    fn arcs_of(&self, points: &[(u64, NodeName)]) -> Vec<Arc> {
        let names = self.shown.run.session.names();
        let mut from = points.last().map_or(0.0, |(point, _)| turn(*point) - 1.0);
        let arc = |(point, name): &(u64, NodeName)| {
            let (to, broker) = (turn(*point), names.id(*name)?);
            Some(Arc { point: *point, from: std::mem::replace(&mut from, to), to, broker })
        };
        points.iter().filter_map(arc).collect()
    }

    /// Returns the radius of the brokers' discs inside the ring, or 0 if there are too many points.
    pub(super) fn inner_disc_radius(&self) -> f64 {
        let before = self.change.map_or(0, |change| change.points.len());
        let points = self.view.ring.points.len();
        let has_discs = points > 0 && points.max(before) <= MAX_ARROWS;
        if has_discs { (self.places.circle.radius / 7.5).clamp(11.5, 18.0) } else { 0.0 }
    }

    /// Returns the radius of the ring's middle that the brokers' discs or names leave free.
    pub(super) fn free_radius(&self) -> f64 {
        let stem = if self.places.is_narrow { 7.0 } else { 12.0 };
        self.places.circle.radius - (2.0 * self.inner_disc_radius() + stem).max(28.0)
    }

    /// Draws the ring.
    pub(super) fn arcs(&self) -> Item {
        let arcs = self.arcs_of(&self.view.ring.points);
        let (mut gone, mut joined) = (Vec::new(), NodeSet::EMPTY);
        if let Some(change) = self.change {
            (gone, joined) = (self.arcs_of(&change.points), change.joined);
            gone.retain(|arc| change.left.contains(arc.broker));
        }
        let mut changed = gone.clone();
        changed.extend(arcs.iter().filter(|arc| joined.contains(arc.broker)));
        if self.inner_disc_radius() > 0.0 {
            self.arrows(&arcs, &gone, &changed)
        } else {
            self.ticks(&arcs, &changed)
        }
    }

    /// Returns the path of some arcs, at a distance from the ring.
    fn path(&self, arcs: &[Arc], outwards: f64) -> String {
        let mut path = String::new();
        for arc in arcs {
            self.places.circle.widened(outwards).push_arc(&mut path, arc.from, arc.to);
        }
        path
    }

    /// Shades the sectors in which the messages of the highlighted arcs lie.
    fn sectors(&self, arcs: &[Arc], changed: &[Arc]) -> Item {
        let reach = self.places.reach;
        let sector = |class: &'static str, arcs: &[Arc]| {
            path(class, self.path(arcs, reach / 2.0)).with("stroke-width", tenths(reach))
        };
        list([
            sector("sector is-subject", &of_broker(arcs, self.subject)),
            sector("sector is-moved", changed),
        ])
    }

    fn ticks(&self, arcs: &[Arc], changed: &[Arc]) -> Item {
        let (circle, mut track) = (self.places.circle, String::new());
        circle.push_arc(&mut track, 0.0, 1.0);
        let named = self.named_points(arcs);
        let share = |broker: NodeId| {
            let (own, mut ticks) = (of_broker(arcs, Some(broker)), String::new());
            let name = self.view.brokers[broker.index()].name.to_string();
            let mut parts = vec![path("ring-arc", self.path(&own, 0.0))];
            for arc in own {
                let at =
                    named.iter().find(|(point, _)| *point == arc.point).map(|it| it.1.centre());
                circle.push_tick(
                    &mut ticks,
                    arc.to,
                    (if at.is_some() { -12.0 } else { -6.0 }, 2.0),
                );
                parts.extend(at.map(|at| text("point-name", at, Font::BOLD, &name)));
            }
            parts.push(path("", ticks));
            group(self.hue(broker), parts).unspoken()
        };
        list([
            self.sectors(arcs, changed),
            path("ring-arc", track),
            path("ring-arc is-moved", self.path(changed, 3.0)),
            group("ring-points", self.view.brokers.iter().map(|broker| share(broker.node))),
        ])
    }

    /// Lists the points whose names have room, with that room. Those that own a notable message
    /// choose first, and then those with the longest arcs.
    fn named_points(&self, arcs: &[Arc]) -> Vec<(u64, Area)> {
        let notable = || self.envelopes.iter().filter(|it| it.rank > Rank::Plain);
        let order = |arc: &Arc| {
            let rank = notable().filter(|it| arc.includes(it.turn)).map(|it| it.rank as u64).max();
            (Rank::Named as u64 - rank.unwrap_or(0), microseconds((1.0 + arc.from - arc.to) * 1e6))
        };
        let mut arcs: Vec<_> = arcs.iter().map(|arc| (order(arc), arc)).collect();
        arrange(&mut arcs, |(order, _)| *order);
        let mut named: Vec<(u64, Area)> = Vec::new();
        for (_, arc) in arcs {
            let area = Area::around(self.places.circle.widened(-20.0).at(arc.to), (24.0, 19.0));
            if named.iter().all(|(_, other)| !other.overlaps(area)) {
                named.push((arc.point, area));
            }
        }
        named
    }

    /// Draws an arrow and a disc for each point. The points of `gone` have left the ring.
    fn arrows(&self, arcs: &[Arc], gone: &[Arc], changed: &[Arc]) -> Item {
        let (circle, radius) = (self.places.circle, self.inner_disc_radius());
        let inner = circle.widened(self.free_radius() + radius - circle.radius);
        // A point that is gone keeps an arrow of no length, which grows if its broker joins again.
        let mut all: Vec<Arc> = gone.iter().map(|arc| Arc { from: arc.to, ..*arc }).collect();
        all.extend(arcs);
        arrange(&mut all, |arc| (arc.point, 0));
        let wanted: Vec<_> = all.iter().map(|arc| (arc.to, 2.0 * radius + 3.0)).collect();
        let point = |(arc, disc_turn): (&Arc, f64)| {
            let broker = &self.view.brokers[arc.broker.index()];
            let tone = match arc.broker {
                _ if !broker.member => "is-gone",
                node if Some(node) == self.subject => "",
                _ if changed.iter().any(|other| arc.includes(other.to)) => "is-moved",
                _ => "",
            };
            let at = inner.at(disc_turn);
            let mut stem = String::new();
            push(&mut stem, "M", inner.widened(radius).at(disc_turn));
            push(&mut stem, "L", circle.widened(-5.0).at(arc.to));
            push(&mut stem, "L", circle.widened(8.0).at(arc.to));
            // The broker's row has the button for the keyboard and for screen readers.
            let touch = Handlers::acting(self.page, run::Action::Touch(arc.broker));
            let class = classes!(
                "twin",
                "ring-disc",
                (!broker.member).then_some("is-outside"),
                (!broker.up).then_some("node down")
            );
            let name = text("on-body", Point::ORIGIN, Font::BOLD, &broker.name.to_string());
            let twin = group(class, [disc("body", Point::ORIGIN, radius).role(Role::Body), name]);
            let parts = [self.arrow(*arc), path("stem", stem), twin.on(touch).unspoken().at(at)];
            group(classes!("ring-point", self.hue(arc.broker), tone), parts).key(arc.point)
        };
        list([self.sectors(arcs, changed), list(all.iter().zip(inner.spread(&wanted)).map(point))])
    }

    /// Draws an arc as an arrow. Its shaft is a dash on a whole circle that runs backwards from the
    /// head, so that it grows at its tail when the arc does.
    fn arrow(&self, arc: Arc) -> Item {
        let circle = self.places.circle;
        let length = ((arc.to - arc.from) * circle.length() - 4.0).max(0.0);
        let head = HEAD.min(length);
        let neck = arc.to - (head + 1.0) / circle.length();
        let (mut shaft, mut tip) = (String::new(), String::new());
        circle.push_arc(&mut shaft, neck + 0.001, neck - 0.999);
        circle.push_tick(&mut tip, neck, (-0.6 * head, 0.6 * head));
        push(&mut tip, "L", circle.at(arc.to - 1.0 / circle.length()));
        let dashes = format!("{} 9999", tenths(length - head));
        list([path("ring-arc", shaft).with("stroke-dasharray", dashes), path("tip", tip)])
    }
}
