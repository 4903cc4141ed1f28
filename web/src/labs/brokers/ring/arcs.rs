//! The ring itself: the brokers' points, and the arc that ends at each of them.
//!
//! With few points, each arc is an arrow to its broker. With many, points are ticks, and only the
//! arcs that have changed hands and those of one broker are highlighted.

use lockstep_core::lab::NodeName;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use super::Picture;
use super::circle::{push, turn};
use super::rows::disc;
use crate::player::stage::message::translate;
use crate::shared::run;
use crate::shared::words::number::tenths;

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
    /// Tells whether the arc has a part in common with a changed one. Of two such arcs, one always
    /// lies within the other.
    fn includes(self, changed: Self) -> bool {
        [changed.to, changed.to - 1.0].into_iter().any(|to| self.from < to && to <= self.to)
    }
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

    /// Draws the ring.
    pub(super) fn arcs(&self) -> Html {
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

    fn of_subject(&self, arcs: &[Arc]) -> Vec<Arc> {
        arcs.iter().copied().filter(|arc| Some(arc.broker) == self.subject).collect()
    }

    /// Shades the sectors in which the messages of the highlighted arcs lie.
    fn sectors(&self, arcs: &[Arc], changed: &[Arc]) -> Html {
        let reach = self.places.reach;
        let sector = |class: &'static str, arcs: &[Arc]| {
            html! { <path {class} d={self.path(arcs, reach / 2.0)} stroke-width={tenths(reach)} /> }
        };
        html! {
            <g>
                { sector("sector is-subject", &self.of_subject(arcs)) }
                { sector("sector is-moved", changed) }
            </g>
        }
    }

    fn ticks(&self, arcs: &[Arc], changed: &[Arc]) -> Html {
        let circle = self.places.circle;
        let (mut track, mut ticks) = (String::new(), String::new());
        circle.push_arc(&mut track, 0.0, 1.0);
        for arc in arcs {
            circle.push_tick(&mut ticks, arc.to, (-10.0, 2.0));
        }
        html! {
            <g>
                { self.sectors(arcs, changed) }
                <path class="ring-arc" d={track} />
                <path class="ring-arc is-subject" d={self.path(&self.of_subject(arcs), 0.0)} />
                <path class="ring-arc is-moved" d={self.path(changed, 0.0)} />
                <path class="ring-points" d={ticks} />
            </g>
        }
    }

    /// Draws an arrow and a disc for each point. The points of `gone` have left the ring.
    fn arrows(&self, arcs: &[Arc], gone: &[Arc], changed: &[Arc]) -> Html {
        let (circle, radius) = (self.places.circle, self.inner_disc_radius());
        let inner = circle.widened(-radius - 12.0);
        // A point that is gone keeps an arrow of no length, which grows if its broker joins again.
        let mut all: Vec<Arc> = gone.iter().map(|arc| Arc { from: arc.to, ..*arc }).collect();
        all.extend(arcs);
        arrange(&mut all, |arc| (arc.point, 0));
        let wanted: Vec<_> = all.iter().map(|arc| (arc.to, 2.0 * radius + 3.0)).collect();
        let point = |(arc, disc_turn): (&Arc, f64)| {
            let broker = &self.view.brokers[arc.broker.index()];
            let tone = match arc.broker {
                _ if !broker.member => "is-gone",
                node if Some(node) == self.subject => "is-subject",
                _ if changed.iter().any(|other| arc.includes(*other)) => "is-moved",
                _ => "",
            };
            let at = inner.at(disc_turn);
            let mut stem = String::new();
            push(&mut stem, "M", inner.widened(radius).at(disc_turn));
            push(&mut stem, "L", circle.widened(-5.0).at(arc.to));
            push(&mut stem, "L", circle.widened(8.0).at(arc.to));
            let touch = self.page.act::<MouseEvent>(run::Action::Touch(arc.broker));
            html! {
                <g key={arc.point} class={classes!("ring-point", tone)}>
                    { self.arrow(*arc) }
                    <path class="stem" d={stem} />
                    // The broker's row has the button for the keyboard and for screen readers.
                    <g class="twin" transform={translate(at)} aria-hidden="true" onclick={touch}>
                        { disc(broker, radius) }
                    </g>
                </g>
            }
        };
        html! {
            <g>
                { self.sectors(arcs, changed) }
                <g>{ for all.iter().zip(inner.spread(&wanted)).map(point) }</g>
            </g>
        }
    }

    /// Draws an arc as an arrow. Its shaft is a dash on a whole circle that runs backwards from the
    /// head, so that it grows at its tail when the arc does.
    fn arrow(&self, arc: Arc) -> Html {
        let circle = self.places.circle;
        let length = ((arc.to - arc.from) * circle.length() - 4.0).max(0.0);
        let head = HEAD.min(length);
        let neck = arc.to - (head + 1.0) / circle.length();
        let (mut shaft, mut tip) = (String::new(), String::new());
        circle.push_arc(&mut shaft, neck + 0.001, neck - 0.999);
        circle.push_tick(&mut tip, neck, (-0.6 * head, 0.6 * head));
        push(&mut tip, "L", circle.at(arc.to - 1.0 / circle.length()));
        let dashes = format!("{} 9999", tenths(length - head));
        html! {
            <>
                <path class="ring-arc" d={shaft} stroke-dasharray={dashes} />
                <path class="tip" d={tip} />
            </>
        }
    }
}
