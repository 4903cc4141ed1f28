//! The ring: which part of the circle belongs to whom, and where the messages lie that wait.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::brokers::QueueView;
use lockstep_core::labs::brokers::view::{MessageItem, RingView};
use yew::prelude::*;

use crate::labs::Shown;
use crate::shared::geometry::Point;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr};

/// The whole circle: places on it are told in millionths.
const WHOLE: u64 = 1_000_000;
/// The length of a message's icon, in millionths of the circle.
const MARK: u64 = 7_000;
/// The distance from the ring's centre line to that of the message icons around it.
const OUTSIDE: f64 = 10.5;
/// The smallest radius at which the word "version" fits inside the ring.
const ROOMY_RADIUS: f64 = 38.0;

/// Draws the ring, if the layout has one.
pub(in crate::labs::brokers) fn ring(
    shown: &Shown<'_>,
    language: Language,
    view: &QueueView,
) -> Html {
    let places = shown.run.scene.layout.queue().and_then(|places| places.ring);
    let Some((middle, radius)) = places else { return Html::default() };
    let (x, y) = (tenths(middle.x), tenths(middle.y));
    let arc = |(class, owner, radius, parts): (&'static str, NodeName, f64, Vec<(u64, u64)>)| {
        html! {
            <circle
                key={format!("{class} {owner}")}
                class={classes!(class, owner_class(owner))}
                r={tenths(radius)}
                pathLength={WHOLE.to_string()}
                stroke-dasharray={dashes(&parts)}
            />
        }
    };
    let members = || view.ring.shares.iter().map(|(owner, _)| *owner);
    let arcs = members().map(|owner| ("arc", owner, radius, parts(&view.ring, owner)));
    let marks = members().map(|owner| ("at", owner, radius + OUTSIDE, marks(view, owner)));
    let epoch = view.ring.epoch;
    let title =
        if view.ring.points.is_empty() { view.ring.placement } else { tr!(language, "ring") };
    let version =
        if radius < ROOMY_RADIUS { format!("v{epoch}") } else { say!(language, "version {epoch}") };
    html! {
        <g class="queue-ring" transform={format!("translate({x} {y})")}>
            <g transform="rotate(-90)">{ for arcs.chain(marks).map(arc) }</g>
            if !has_cut_inside(shown, middle, radius) {
                <g>
                    <text class="placement" y="-3">{ format!("{title} ") }</text>
                    <text class="epoch" y="12">{ format!("{version} ") }</text>
                </g>
            }
        </g>
    }
}

/// Tells whether the icon of a cut link lies inside the ring, where it would cover the label. The
/// keeper's card still shows the version then.
fn has_cut_inside(shown: &Shown<'_>, middle: Point, radius: f64) -> bool {
    let (scene, names) = (&shown.run.scene, shown.run.session.names());
    let mut cuts = scene
        .view
        .cuts
        .iter()
        .filter_map(|(from, to)| Some((names.id(*from)?.index(), names.id(*to)?.index())));
    cuts.any(|(from, to)| {
        scene.layout.talk(from, to) && scene.layout.link(from, to).at(0.5).distance(middle) < radius
    })
}

/// The class that gives a broker its colour.
pub(super) fn owner_class(broker: NodeName) -> &'static str {
    let classes = ["of-1", "of-2", "of-3", "of-4", "of-5", "of-6", "of-7", "of-8"];
    let NodeName::Server(number) = broker else { return "" };
    classes.get(usize::from(number).wrapping_sub(1)).copied().unwrap_or("")
}

/// The parts of the circle that belong to a broker. Where messages are dealt out otherwise, each
/// has one part, as large as its share.
fn parts(ring: &RingView, owner: NodeName) -> Vec<(u64, u64)> {
    let Some((last, first_owner)) = ring.points.last().zip(ring.points.first()) else {
        let before = ring.shares.iter().take_while(|(other, _)| *other != owner);
        let from: u64 = before.map(|(_, share)| share).sum();
        let own = ring.shares.iter().find(|(other, _)| *other == owner);
        return own.map(|(_, share)| (from, from + share)).into_iter().collect();
    };
    // A point owns what lies before it; the first also what comes after the last.
    let from = std::iter::once(0).chain(ring.points.iter().map(|(point, _)| *point));
    let arcs = from.zip(&ring.points).map(|(from, (to, whose))| (from, *to, *whose));
    let arcs = arcs.chain([(last.0, WHOLE, first_owner.1)]);
    arcs.filter(|(_, _, whose)| *whose == owner).map(|(from, to, _)| (from, to)).collect()
}

/// Where the messages lie that a broker is to deliver.
fn marks(view: &QueueView, owner: NodeName) -> Vec<(u64, u64)> {
    if view.ring.points.is_empty() {
        return Vec::new();
    }
    let own = |message: &&MessageItem| message.state.is_undone() && message.owner == owner;
    let mut points: Vec<u64> = view.messages.iter().filter(own).map(|one| one.point).collect();
    points.sort_unstable();
    let mut marks: Vec<(u64, u64)> = Vec::new();
    for point in points {
        let from = point.min(WHOLE - MARK);
        match marks.last_mut() {
            // Merge icons that touch.
            Some((_, to)) if from <= *to => *to = from + MARK,
            _ => marks.push((from, from + MARK)),
        }
    }
    marks
}

/// Parts of a line, in order, as its dashes: first none of it, then gap and dash in turn.
fn dashes(parts: &[(u64, u64)]) -> String {
    let (mut text, mut at) = ("0".to_owned(), 0);
    for (from, to) in parts {
        text.push_str(&format!(" {} {}", from - at, to - from));
        at = *to;
    }
    text.push_str(&format!(" {}", WHOLE - at));
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const N1: NodeName = NodeName::Server(1);
    const N2: NodeName = NodeName::Server(2);

    #[test]
    fn a_point_owns_what_lies_before_it_and_the_first_what_comes_after_the_last() {
        let points = vec![(100_000, N1), (300_000, N2), (700_000, N1)];
        let ring =
            RingView { points, shares: vec![(N1, 800_000), (N2, 200_000)], ..RingView::default() };
        assert_eq!(parts(&ring, N1), [(0, 100_000), (300_000, 700_000), (700_000, WHOLE)]);
        assert_eq!(parts(&ring, N2), [(100_000, 300_000)]);
        assert_eq!(dashes(&parts(&ring, N2)), "0 100000 200000 700000");
        let shares = RingView { points: Vec::new(), ..ring };
        assert_eq!(parts(&shares, N2), [(800_000, WHOLE)]);
    }
}
