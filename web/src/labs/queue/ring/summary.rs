//! The counts of the ring's picture: the messages that move, and those that modulo would move.

use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::placement::MembershipChange;
use lockstep_core::labs::queue::protocol::bug::Bug;
use lockstep_core::labs::queue::protocol::ring::Placement;
use lockstep_core::scenario::show::Element;
use yew::classes;

use super::Picture;
use super::envelope::MAX_ENVELOPES;
use crate::labs::Shown;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, fitted, group, list, paragraph, path, text};
use crate::shared::words::number::{real, tenths};
use crate::shared::words::tr;

/// The least radius of the free middle of the ring that holds the notes too.
const ROOMY: f64 = 74.0;
/// The distance between two notes.
const LINE: f64 = 16.0;

/// Returns the placement in use and its rival, each with the number of messages that it moves.
///
/// With a planted bug, brokers use modulo against the setting.
pub(super) fn shares(
    shown: &Shown<'_>,
    view: &QueueView,
    change: &MembershipChange,
) -> [(Placement, u64); 2] {
    let (set, rival) = ((view.placement.algorithm, change.moved), change.rival);
    let is_ignored = tells_of(shown, Bug::ModuloPlacement);
    if is_ignored && rival.0 == Placement::Modulo { [rival, set] } else { [set, rival] }
}

/// Tells whether a story is about `bug`. Only a story may show it, because a quiz asks for the bug.
fn tells_of(shown: &Shown<'_>, bug: Bug) -> bool {
    let config = shown.run.session.config().queue().filter(|_| shown.run.is_told());
    config.is_some_and(|it| it.bugs.contains(&bug))
}

impl<'a> Picture<'a> {
    /// Returns the last change of the members, if there were messages then.
    fn counted_change(&self) -> Option<&'a MembershipChange> {
        self.change.filter(|change| change.all > 0)
    }

    /// Tells whether the messages that should move have stayed where they were.
    fn is_stuck(&self) -> bool {
        tells_of(self.shown, Bug::NeverGivenBack) && self.envelopes.iter().any(|it| it.is_misplaced)
    }

    /// Draws the count in the middle of the ring, the notes, and the key to the highlighted arcs.
    pub(super) fn summary(&self) -> Item {
        let (language, places) = (self.page.language, self.places);
        let Point { x, y } = places.circle.centre;
        let free = self.free_radius();
        let is_roomy = free >= ROOMY && !places.is_narrow;
        let (count, unit) = match self.counted_change() {
            Some(change) => {
                let [(_, moved), _] = shares(self.shown, self.view, change);
                let (count, unit) = language.ring_moved(moved, change.all, free > 55.0);
                (count, if self.is_stuck() { tr!(language, "should move") } else { unit })
            }
            None => language.ring_waiting(self.view.metrics.waiting),
        };
        let (size, lift, drop) = if is_roomy { (29.0, 24.0, 1.0) } else { (16.0, 7.0, 8.0) };
        let font = Font::BOLD.sized(size).shrunk(&count, 1.7 * free);
        let count = text("total", Point::new(x, y - lift), font, &count);
        let font = Font::PLAIN.sized(if is_roomy { 14.0 } else { 12.0 });
        let unit = text("unit", Point::new(x, y + drop), font, unit);
        // On a phone, the notes are beside the ring.
        let (first, font, room) = if places.is_narrow {
            let Area { left, top, width, height } = places.comparison;
            let top = top + self.counted_change().map_or(0.0, |_| height);
            (Point::new(left, top + 9.0), Font::PLAIN.start(), width)
        } else {
            (Point::new(x, y + 22.0), Font::PLAIN, 1.75 * free)
        };
        let notes = self.notes().into_iter().filter(|_| is_roomy || places.is_narrow).take(3);
        let note = |((class, note), nth): ((&'static str, String), u8)| {
            fitted(class, first.shifted(0.0, LINE * f64::from(nth)), font, &[&note], room)
        };
        let class = classes!("ring-summary", self.counted_change().map(|_| "is-moved"));
        group(class, [count, unit, group("notes", notes.zip(0..).map(note)), self.key().into()])
    }

    /// Lists short remarks with their classes, the most important first.
    fn notes(&self) -> Vec<(&'static str, String)> {
        let (language, view) = (self.page.language, self.view);
        let names = self.shown.run.session.names();
        let misplaced = self.envelopes.iter().filter(|envelope| envelope.is_misplaced).count();
        let listed = self.envelopes.len() as u64;
        let notes = [
            self.change.and_then(|change| language.ring_event(change, names)).map(|it| ("", it)),
            (misplaced > 0).then(|| ("is-misplaced", language.ring_misplaced(misplaced))),
            self.shown.run.draws(Element::Readings).then(|| ("", language.ring_rule(view))),
            (self.has_circle() && view.metrics.waiting > listed)
                .then(|| ("", language.ring_listed(listed))),
        ];
        notes.into_iter().flatten().collect()
    }

    /// Explains the colour of the highlighted arcs.
    fn key(&self) -> Option<Item> {
        let (language, names) = (self.page.language, self.shown.run.session.names());
        // There are no arcs under modulo, and none are drawn for very many points.
        self.view.ring.points.first()?;
        let count = self.view.ring.points.len() / self.view.ring.shares.len();
        let (tone, meaning) = match self.subject {
            Some(node) => ("is-subject", language.ring_arcs(names.name(node), count)),
            None => ("is-moved", language.ring_changed_arcs(self.change?, names, count)),
        };
        let meaning = text("", Point::new(19.0, 0.0), Font::BOLD.start(), &meaning);
        let parts = [path("ring-arc", "M0 0h14"), meaning];
        Some(group(classes!("ring-key", tone), parts).at(self.places.key))
    }

    /// Draws the moved messages beside those that another placement would move. Before any change,
    /// states the ring's rule instead.
    pub(super) fn comparison(&self) -> Item {
        let (language, area) = (self.page.language, self.places.comparison);
        let Some(change) = self.counted_change() else {
            // On a phone, it stands below the notes.
            let area = if self.places.is_narrow { area.shifted(0.0, 48.0) } else { area };
            let ring = &self.view.ring;
            let points = |broker| ring.points.iter().filter(|it| it.1 == broker).count();
            let hint = language.ring_hint(ring.shares.iter().all(|share| points(share.0) > 1));
            let hint = || paragraph("rule", area, Font::PLAIN.start(), &[hint]);
            return self.has_circle().then(hint).into();
        };
        if self.is_stuck() {
            return Item::default();
        }
        let half = Area { height: area.height / 2.0, ..area };
        let [actual, rival] = shares(self.shown, self.view, change);
        let rival = self.share(half.shifted(0.0, half.height), rival, change.all, true);
        group("ring-comparison", [self.share(half, actual, change.all, false), rival])
    }

    /// Draws one placement's share of moved messages, as a bar with a segment for each message.
    fn share(&self, area: Area, (by, moved): (Placement, u64), all: u64, would: bool) -> Item {
        let Area { left, top, width: wide, .. } = area;
        let (name_at, count_at, bar) = if self.places.is_narrow {
            let bar = Area::new(left, top + 16.0, wide, 10.0);
            (Point::new(left, top + 8.0), Point::new(left, top + 34.0), bar)
        } else {
            let bar = Area::new(left + 74.0, top + 5.0, wide - 204.0, 19.0);
            (Point::new(left, top + 14.5), Point::new(left + wide - 122.0, top + 14.5), bar)
        };
        // Lengths are written in tenths, so the segments' pitch is a multiple of that.
        let pitch = (bar.width / real(all) * 10.0).floor() / 10.0;
        let has_segments = all <= MAX_ENVELOPES as u64;
        let pitch = if has_segments { pitch } else { bar.width / real(all) };
        let gap = if pitch > 5.0 { 2.0 } else { 1.0 };
        let dashes = has_segments.then(|| format!("{} {}", tenths(pitch - gap), tenths(gap)));
        let line = |class: &'static str, count: u64| {
            let [x, y, length] = [bar.left, bar.centre().y, pitch * real(count)].map(tenths);
            path(class, format!("M{x} {y}h{length}"))
        };
        let language = self.page.language;
        let count = language.ring_share(moved, would);
        let tone = if by == Placement::Modulo { "is-modulo" } else { "is-moved" };
        let font = Font::BOLD.sized(if self.places.is_narrow { 12.0 } else { 14.0 }).start();
        let bars = list([line("whole", all).filling(bar).role(Role::Sign), line("part", moved)]);
        let parts = [
            text("by", name_at, font, language.ring_placement(by)),
            bars.with("stroke-width", tenths(bar.height)).with_some("stroke-dasharray", dashes),
            text("verdict-count", count_at, font.shrunk(&count, 122.0), &count),
        ];
        group(classes!("ring-share", tone, would.then_some("would")), parts)
    }
}
