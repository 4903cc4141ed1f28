//! The counts of the ring's picture: the messages that move, and those that modulo would move.

use lockstep_core::labs::brokers::placement::MembershipChange;
use lockstep_core::labs::brokers::protocol::ring::Placement;
use yew::prelude::*;

use super::Picture;
use super::envelope::MAX_ENVELOPES;
use crate::player::stage::drawn::{fitted, pressed, width, word};
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::{real, tenths};

/// The least radius of the free middle of the ring that holds the notes too.
const ROOMY: f64 = 74.0;
/// The distance between two notes.
const LINE: f64 = 16.0;

impl<'a> Picture<'a> {
    /// Returns the last change of the members, if there were messages then.
    fn counted_change(&self) -> Option<&'a MembershipChange> {
        self.change.filter(|change| change.all > 0)
    }

    /// Draws the count in the middle of the ring, the notes, and the key to the highlighted arcs.
    pub(super) fn summary(&self) -> Html {
        let (language, places) = (self.page.language, self.places);
        let Point { x, y } = places.circle.centre;
        let free = places.circle.radius - 2.0 * self.inner_disc_radius() - 13.0;
        let is_roomy = free >= ROOMY && !places.is_narrow;
        let (count, unit) = match self.counted_change() {
            Some(change) => language.ring_moved(change.moved, change.all, free > 55.0),
            None => language.ring_waiting(self.view.metrics.waiting),
        };
        let count = if is_roomy {
            pressed("total large", Point::new(x, y - 14.0), &count, 1.8 * free, |it| {
                2.3 * width(it)
            })
        } else {
            pressed("total", Point::new(x, y - 1.0), &count, 1.9 * free, |it| 1.3 * width(it))
        };
        let unit_at = Point::new(x, y + if is_roomy { 6.0 } else { 14.0 });
        // On a phone, the notes are beside the ring.
        let (first, room) = if places.is_narrow {
            let Area { left, top, height, .. } = places.comparison;
            (Point::new(left, top + LINE + self.counted_change().map_or(0.0, |_| height)), 140.0)
        } else {
            (Point::new(x, y + 26.0), 1.75 * free)
        };
        let notes = self.notes().into_iter().filter(|_| is_roomy || places.is_narrow).take(3);
        let note = |((class, text), nth): ((&'static str, String), u8)| {
            fitted(class, Point::new(first.x, first.y + LINE * f64::from(nth)), &text, room)
        };
        let class = classes!("ring-summary", self.counted_change().map(|_| "is-moved"));
        html! {
            <g {class}>
                { count }
                { word("unit", unit_at, unit) }
                <g class={classes!("notes", places.is_narrow.then_some("beside"))}>
                    { for notes.zip(0..).map(note) }
                </g>
                <g>{ for self.key() }</g>
            </g>
        }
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
            Some(("", language.ring_rule(view))),
            (self.has_circle() && view.metrics.waiting > listed)
                .then(|| ("", language.ring_listed(listed))),
        ];
        notes.into_iter().flatten().collect()
    }

    /// Explains the colour of the highlighted arcs.
    fn key(&self) -> Option<Html> {
        let (language, names) = (self.page.language, self.shown.run.session.names());
        // There are no arcs under modulo, and none are drawn for very many points.
        self.view.ring.points.first()?;
        let count = self.view.ring.points.len() / self.view.ring.shares.len();
        let (tone, text) = match self.subject {
            Some(node) => ("is-subject", language.ring_arcs(names.name(node), count)),
            None => ("is-moved", language.ring_changed_arcs(self.change?, names, count)),
        };
        let Point { x, y } = self.places.key;
        let swatch = format!("M{} {}h14", tenths(x), tenths(y - 4.0));
        Some(html! {
            <g class={classes!("ring-key", tone)}>
                <path class="ring-arc" d={swatch} />
                { word("", Point::new(x + 19.0, y), &text) }
            </g>
        })
    }

    /// Draws the moved messages beside those that another placement would move. Before any change,
    /// states the ring's rule instead.
    pub(super) fn comparison(&self) -> Html {
        let (language, area) = (self.page.language, self.places.comparison);
        let Some(change) = self.counted_change() else {
            let is_shown = self.has_circle() && !self.places.is_narrow;
            let at = Point::new(area.left, area.centre().y + 4.0);
            let hint = is_shown.then(|| fitted("rule", at, language.ring_hint(), area.width));
            return html! { <g>{ for hint }</g> };
        };
        let half = Area { height: area.height / 2.0, ..area };
        let actual = (self.view.placement.algorithm, change.moved);
        html! {
            <g class="ring-comparison">
                { self.share(half, actual, change.all, false) }
                { self.share(Area { top: half.bottom(), ..half }, change.rival, change.all, true) }
            </g>
        }
    }

    /// Draws one placement's share of moved messages, as a bar with a segment for each message.
    fn share(&self, area: Area, (by, moved): (Placement, u64), all: u64, would: bool) -> Html {
        let Area { left, top, width: wide, .. } = area;
        let (name_at, count_at, bar) = if self.places.is_narrow {
            let bar = Area::new(left, top + 17.0, wide, 11.0);
            (Point::new(left, top + 13.0), Point::new(left, top + 41.0), bar)
        } else {
            let bar = Area::new(left + 74.0, top + 5.0, wide - 204.0, 19.0);
            (Point::new(left, top + 19.5), Point::new(left + wide - 122.0, top + 19.5), bar)
        };
        // Lengths are written in tenths, so the segments' pitch is a multiple of that.
        let pitch = (bar.width / real(all) * 10.0).floor() / 10.0;
        let has_segments = all <= MAX_ENVELOPES as u64;
        let pitch = if has_segments { pitch } else { bar.width / real(all) };
        let gap = if pitch > 5.0 { 2.0 } else { 1.0 };
        let dashes = has_segments.then(|| format!("{} {}", tenths(pitch - gap), tenths(gap)));
        let line = |class: &'static str, count: u64| {
            let [x, y, length] = [bar.left, bar.centre().y, pitch * real(count)].map(tenths);
            html! { <path {class} d={format!("M{x} {y}h{length}")} /> }
        };
        let language = self.page.language;
        let count = language.ring_share(moved, would);
        let tone = if by == Placement::Modulo { "is-modulo" } else { "is-moved" };
        html! {
            <g class={classes!("ring-share", tone, would.then_some("would"))}>
                { word("by", name_at, language.ring_placement(by)) }
                <g stroke-width={tenths(bar.height)} stroke-dasharray={dashes}>
                    { line("whole", all) }
                    { line("part", moved) }
                </g>
                { pressed("verdict-count", count_at, &count, 122.0, |it| 1.2 * width(it)) }
            </g>
        }
    }
}
