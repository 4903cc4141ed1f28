//! SWIM along time: a lane for each node, the probes and the gossip between them, and below them
//! the observer's opinion with its suspicion timer.

use lockstep_core::labs::detectors::protocol::message::Group;
use yew::classes;

use crate::labs::detectors::geometry::MAX_LANES;
use crate::labs::detectors::history::log::Hop;
use crate::labs::detectors::subject;
use crate::labs::detectors::view::annotations::{Annotations, half_width};
use crate::labs::detectors::view::pair::Pair;
use crate::labs::detectors::view::{Trust, opinion_classes, truth};
use crate::player::stage::drawn::arrow;
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{Font, Item, fitted, group, list, path, rect};

/// The importance of a message, from the greatest to the least.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    /// It carries a claim about the watched node that matters.
    News,
    /// It belongs to the observer's probe of the watched node.
    Probe,
    /// The observer sends or receives it for another reason.
    Aside,
}

/// A message in the chart.
struct Arrow<'a> {
    hop: &'a Hop,
    role: Role,
    lane: Lane,
}

/// Draws the lanes, the messages and the opinion.
pub(super) fn draw(pair: &Pair<'_>, labels: &mut Annotations) -> Item {
    let Some(by) = pair.places.subject.group() else { return Item::default() };
    let (places, count) = (pair.places, pair.shown.run.session.names().servers);
    let top = places.lane(pair.watched.node, count);
    let row = match places.is_narrow {
        true => places.truth,
        false => Area::around(Point::new(0.0, top), (0.0, 0.0)),
    };
    let facts = list([truth::state(pair, row), incarnation(pair, by, top).into()]);
    labels.reserve_parts(&facts);
    let band = opinion(pair, by, labels);
    let layout = &pair.shown.run.scene.layout;
    let mut lanes = Vec::new();
    for node in pair.view.nodes.iter().filter(|node| layout.shows(node.node.index())) {
        let lane = truth::faults(pair, pair.log, node, places.lane(node.node, count), labels);
        lanes.push(lane);
    }
    let mut shared = String::new();
    if let Some(other) = pair.view.nodes.iter().find(|node| !layout.shows(node.node.index())) {
        let y = places.lane(other.node, MAX_LANES + 1);
        strokes::level(&mut shared, places.truth.left, pair.x(pair.now_us), y);
        labels.put("tag", &[Point::new(0.0, y)], &pair.language.shared_lane(count - 2));
    }
    let arrows = arrows(pair, count, labels);
    let roles = [Role::News, Role::Probe, Role::Aside];
    let [news, probes, aside] = roles.map(|role| messages(pair, &arrows, role, labels));
    group("probes", [list(lanes), path("life", shared), aside, probes, news, band, facts])
}

/// Writes the watched node's own incarnation below its state, if the run is about incarnations.
fn incarnation(pair: &Pair<'_>, group: Group, lane_y: f64) -> Option<Item> {
    let (node, places) = (pair.watched, pair.places);
    let current = node.up.then_some(node.incarnations[group as usize]);
    let text = pair.language.incarnation(current, node.stored_incarnations[group as usize])?;
    let (at, room) = match places.is_narrow {
        true => (Point::new(places.truth.left + 2.0, places.truth.top + 25.0), places.truth.width),
        false => (Point::new(places.verdicts.left, lane_y + 20.0), places.verdicts.width),
    };
    let is_shown = subject::shows_incarnations(&pair.shown.run.session);
    is_shown.then(|| fitted("own-incarnation", at, Font::PLAIN.start(), &[&text], room))
}

/// Returns the role of a message whose drawn part ends at `end_us`, or `None` to leave it out.
fn role(pair: &Pair<'_>, hop: &Hop, end_us: u64) -> Option<Role> {
    let (observer, watched) = pair.places.subject.pair;
    let is_late = end_us - hop.sent.time_us > pair.unit_us / 4 && !hop.is_lost;
    let is_coming = hop.id.to == observer && pair.past(hop.end).is_none();
    let accuses = hop.claim.is_some_and(|claim| claim.opinion.is_bad());
    let has_convinced = hop.is_news && pair.past(hop.read).is_some();
    let is_news = has_convinced || hop.is_refutation || is_coming && (is_late || accuses);
    if is_news && hop.claim.is_some() {
        Some(Role::News)
    } else if hop.is_probe || is_late && hop.id.from == watched {
        Some(Role::Probe)
    } else {
        [hop.id.from, hop.id.to].contains(&observer).then_some(Role::Aside)
    }
}

/// Lists the messages in the window, the newest first, and keeps labels off the important ones.
fn arrows<'a>(pair: &Pair<'a>, nodes: u8, labels: &mut Annotations) -> Vec<Arrow<'a>> {
    let arrow = |hop: &'a Hop| {
        let ends = [hop.id.from, hop.id.to].map(|node| pair.places.lane(node, nodes));
        let (lane, end_us) = pair.course(hop, ends).filter(|_| (ends[0] - ends[1]).abs() > 1.0)?;
        let role = role(pair, hop, end_us).filter(|it| *it != Role::Aside || nodes <= MAX_LANES)?;
        if role != Role::Aside {
            labels.avoid(lane);
        }
        if hop.is_lost && pair.past(hop.end).is_some() {
            labels.reserve(Area::around(lane.to, (8.0, 8.0)));
        }
        Some(Arrow { hop, role, lane })
    };
    pair.log.hops.iter().rev().filter_map(arrow).collect()
}

/// Draws the arrows of one role. Of those that say the same, only the newest gets a label.
fn messages(pair: &Pair<'_>, all: &[Arrow<'_>], wanted: Role, labels: &mut Annotations) -> Item {
    let [mut lines, mut heads, mut lost] = [const { String::new() }; 3];
    let mut said = Vec::new();
    // If nothing concerns the watched node, the other probes are named.
    let is_idle = all.iter().all(|arrow| arrow.role == Role::Aside);
    let label_role = if is_idle { Role::Probe } else { wanted };
    // Two pieces of news leave no room to name plain pings and acks.
    let mut news = all.iter().filter(|it| it.role == Role::News).map(|it| it.hop.claim);
    let is_crowded =
        pair.places.is_narrow && news.next().is_some_and(|first| news.any(|it| it != first));
    for &Arrow { hop, lane, .. } in all.iter().filter(|arrow| arrow.role == wanted) {
        if hop.is_lost && pair.past(hop.end).is_some() {
            strokes::line(&mut lines, (lane.from.x, lane.from.y), (lane.to.x, lane.to.y));
            strokes::mark(&mut lost, (lane.to.x, lane.to.y), Trust::None.sign());
        } else {
            let (line, head) = arrow([lane.from, lane.at(0.5), lane.to], (8.0, 3.5));
            lines.push_str(&line);
            heads.push_str(&head);
        }
        let Some((class, text)) = label(pair, hop, label_role) else { continue };
        // News is told once, and the steps of a probe once with the observer and once without.
        let gist = match wanted {
            Role::News => (class, hop.claim, None),
            _ => (hop.name, None, Some([hop.id.from, hop.id.to].contains(&pair.observer.node))),
        };
        let is_plain = wanted != Role::News && !hop.is_lost && matches!(hop.name, "ping" | "ack");
        if !(said.contains(&gist) || is_crowded && is_plain) {
            labels.put(class, &beside(pair, lane, hop, &text), &text);
            said.push(gist);
        }
    }
    let class = match wanted {
        Role::News => "hops news",
        Role::Probe => "hops",
        Role::Aside => "hops aside",
    };
    group(class, [path("shafts", lines), path("heads", heads), path("lost", lost)])
}

/// Returns the class and the text of a message's label.
fn label(pair: &Pair<'_>, hop: &Hop, role: Role) -> Option<(&'static str, String)> {
    let (language, node) = (pair.language, pair.watched.name);
    match (role, hop.claim) {
        (Role::News, Some(claim)) if hop.is_refutation => {
            Some(("tag trusted refutation", language.refutes(node, claim.incarnation)))
        }
        (Role::News, Some(claim)) => {
            let opinion = language.detector_opinion(claim.opinion);
            let text = match subject::shows_incarnations(&pair.shown.run.session) {
                true => format!("{node} #{} {opinion}", claim.incarnation),
                false => format!("{node} {opinion}"),
            };
            let class = match Trust::of_opinion(claim.opinion) {
                Trust::Whole => "tag trusted",
                Trust::Some => "tag doubted",
                Trust::None => "tag given-up",
            };
            Some((class, language.with_label(&hop.name, &text)))
        }
        (Role::Aside, _) => {
            let is_of_pair = [hop.id.from, hop.id.to].contains(&pair.watched.node);
            let is_lost = hop.is_lost && pair.past(hop.end).is_some();
            (is_of_pair && is_lost).then(|| ("tag", hop.name.to_owned()))
        }
        _ => Some(("tag", hop.name.to_owned())),
    }
}

/// Lists the places for a message's label. Requests prefer the left side, and replies the right.
fn beside(pair: &Pair<'_>, lane: Lane, hop: &Hop, text: &str) -> Vec<Point> {
    let has_arrived = pair.past(hop.end).is_some_and(|_| !hop.is_lost);
    let side =
        (half_width("tag", text) + 5.0) * if hop.name.starts_with("ping") { -1.0 } else { 1.0 };
    let place = |side: f64, share: f64| Point::new(lane.at(share).x + side, lane.at(share).y);
    // The label of a message that has not arrived stands near its end.
    let shares = if has_arrived { [0.3, 0.7, 0.5, 0.15, 0.85] } else { [0.9, 0.7, 0.5, 0.3, 0.15] };
    [side, -side].into_iter().flat_map(|side| shares.map(|share| place(side, share))).collect()
}

/// Draws the observer's opinions as a band. A suspicion fills the time up to its deadline.
fn opinion(pair: &Pair<'_>, by: Group, labels: &mut Annotations) -> Item {
    let (area, language) = (pair.places.belief, pair.language);
    let (y, height) = (area.centre().y + 8.0, (area.height - 36.0).clamp(18.0, 48.0));
    let own = pair.thought.and_then(|thought| thought.by(by.detector()));
    let timer = own.and_then(|own| own.suspicion_left_us).map(|left_us| {
        let due_us = pair.now_us + left_us;
        let left = pair.bar([pair.now_us, due_us], y, height);
        let deadline = pair.deadline(due_us, left, &language.suspicion_timer(left_us), labels);
        list([rect("time-left", left, 0.0), deadline])
    });
    let mut bars = Vec::new();
    for span in pair.spans(by.detector()).into_iter().rev().filter(|_| own.is_some()) {
        let bar = pair.bar([span.from_us, span.to_us], y, height);
        let text = language.detector_opinion(span.opinion);
        if 2.0 * half_width("band-word", text) <= bar.width {
            labels.put("band-word", &[bar.centre()], text);
        }
        let class = classes!("band", opinion_classes(span.opinion));
        bars.push(group(class, [rect("tile", bar, 0.0)]));
    }
    list([list(bars), timer.into()])
}
