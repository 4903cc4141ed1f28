//! The chart of a pair: its window of time, and the parts that heartbeats and probes share.

use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::protocol::opinion::{Detector, MemberState};
use lockstep_core::labs::detectors::view::{NodeView, ThoughtView};
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::time::Moment;

use crate::labs::detectors::geometry::Places;
use crate::labs::detectors::history::log::{Hop, Log, Stamp};
use crate::labs::detectors::history::spells::Fault;
use crate::labs::detectors::view::annotations::Annotations;
use crate::labs::detectors::view::{phi, probes, silence, truth, verdicts};
use crate::labs::detectors::{history, own};
use crate::labs::{Action, Shown};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Lane, Point, flight};
use crate::shared::picture::{Item, group, list, path};
use crate::shared::ui::Page;
use crate::shared::words::Language;
use crate::shared::words::number::{fraction, real};

/// The least distance between two ticks of the time axis.
const TICKS_APART: f64 = 56.0;
/// The share of its way at which a lost message is crossed out. No lane lies there.
const LOST_AT: f64 = 0.8;
/// The least past in a story's chart of probes, so that it shows the events that a caption names.
const MIN_STORY_PAST_US: u64 = 300_000;

/// The inputs of the chart's parts.
pub(super) struct Pair<'a> {
    pub(super) shown: &'a Shown<'a>,
    pub(super) page: &'a Page<Action>,
    pub(super) language: Language,
    pub(super) places: &'a Places,
    pub(super) view: &'a DetectorsView,
    pub(super) observer: &'a NodeView,
    pub(super) watched: &'a NodeView,
    /// The observer's opinions, unless it is down.
    pub(super) thought: Option<&'a ThoughtView>,
    /// The log of the current branch.
    pub(super) log: &'a Log,
    /// The heartbeat interval, or SWIM's period.
    pub(super) unit_us: u64,
    pub(super) from_us: u64,
    pub(super) now_us: u64,
    pub(super) to_us: u64,
}

/// A period in which a detector keeps one opinion.
#[derive(Clone, Copy)]
pub(super) struct Span {
    pub(super) from_us: u64,
    pub(super) to_us: u64,
    pub(super) opinion: MemberState,
}

/// Draws the chart and the verdicts. Their labels keep off the `titles`.
pub(super) fn draw(
    shown: &Shown<'_>,
    page: &Page<Action>,
    places: &Places,
    titles: &Item,
) -> Option<Item> {
    let (run, subject) = (shown.run, &places.subject);
    let (view, now_us) = (own(&run.scene.view), run.scene.moment.time_us);
    let has_probes = subject.group().is_some();
    let unit_us = if has_probes { view.features.period_us } else { view.features.beat_us };
    // The chart reaches into the future, where the deadlines are.
    let ahead = if subject.by.contains(&Detector::Timeout) { 6 } else { 2 };
    let (past_us, ahead_us) = match has_probes {
        true => {
            let past_us = (3 * unit_us).max(if run.is_told() { MIN_STORY_PAST_US } else { 0 });
            (past_us, past_us / 2)
        }
        false => (unit_us * if subject.is_long { 23 } else { 13 }, unit_us * ahead),
    };
    let from_us = now_us.saturating_sub(past_us);
    let logs = history::read(run, places, from_us);
    let observer = view.nodes.get(subject.pair.0.index())?;
    let watched = view.nodes.get(subject.pair.1.index())?;
    let pair = Pair {
        shown,
        page,
        language: shown.language,
        places,
        view,
        observer,
        watched,
        thought: view.thought(observer.node, watched.name),
        log: logs.iter().find(|log| log.key.branch == run.scene.branch)?,
        unit_us,
        from_us,
        now_us,
        to_us: from_us + past_us + ahead_us,
    };
    let mut labels = Annotations::new(places.belief);
    labels.reserve_parts(titles);
    let axis = pair.axis(&mut labels);
    let parts = match has_probes {
        true => probes::draw(&pair, &mut labels),
        false => {
            let (rows, sent_y) = truth::rows(&pair, &logs, &mut labels);
            let heard = silence::draw(&pair, sent_y, &mut labels);
            list([rows, heard, phi::draw(&pair, &mut labels).into()])
        }
    };
    let all = group("watch", [parts, axis, labels.draw(), verdicts::draw(&pair)]);
    Some(all.with("data-watch", format!("{}>{}", observer.name, watched.name)))
}

impl Pair<'_> {
    /// Returns the place of a time. A time outside the window lies at its edge.
    pub(super) fn x(&self, time_us: u64) -> f64 {
        let chart = self.places.belief;
        chart.left + chart.width * fraction(self.from_us, self.to_us, time_us)
    }

    /// Returns the area of a period, centred on `y`.
    pub(super) fn bar(&self, [from_us, to_us]: [u64; 2], y: f64, height: f64) -> Area {
        let left = self.x(from_us);
        Area::new(left, y - height / 2.0, self.x(to_us) - left, height)
    }

    /// Returns the time of an event of the current branch, if it has happened.
    pub(super) fn past(&self, stamp: Option<Stamp>) -> Option<u64> {
        stamp.filter(|it| it.event.step() <= self.shown.run.scene.steps()).map(|it| it.time_us)
    }

    /// Tells whether the watched node was down at a time. A verdict of failure is otherwise false.
    pub(super) fn was_down(&self, time_us: u64) -> bool {
        let mut spells = self.log.spells.iter().filter(|spell| spell.node == self.watched.node);
        spells.any(|spell| spell.fault == Fault::Down && spell.lasts_at(Moment::after(time_us)))
    }

    /// Returns the time of the observer's last crash up to a time.
    fn observer_crash_before(&self, time_us: u64) -> Option<u64> {
        let spells = self.log.spells.iter().filter(|spell| spell.node == self.observer.node);
        let crashes = spells.filter(|spell| spell.fault == Fault::Down);
        crashes.map(|spell| spell.from.time_us).rfind(|crash_us| *crash_us <= time_us)
    }

    /// Lists a detector's opinions in the window, oldest first. Leaves out the periods in which the
    /// opinion is unknown or the observer was down.
    pub(super) fn spans(&self, by: Detector) -> Vec<Span> {
        let changes = self.log.changes.iter().rev().filter(|it| it.by.is_none_or(|it| it == by));
        let (mut spans, mut to_us) = (Vec::new(), self.now_us);
        let mut first = self.thought.and_then(|it| it.by(by)).map(|now| now.opinion);
        for change in changes.filter(|change| self.past(Some(change.at)).is_some()) {
            let from_us = change.at.time_us.max(self.from_us);
            spans.insert(0, Span { from_us, to_us, opinion: change.opinion });
            if from_us == self.from_us {
                return spans;
            }
            (to_us, first) = (from_us, change.before);
            // The opinion before a restart ended with the crash.
            if change.by.is_none() {
                to_us = self.observer_crash_before(from_us).unwrap_or(from_us);
                if to_us <= self.from_us {
                    return spans;
                }
            }
        }
        // The log of a long run may begin after the change that led to the first opinion.
        if let Some(opinion) = first {
            spans.insert(0, Span { from_us: self.from_us, to_us, opinion });
        }
        spans
    }

    /// Returns the part of a message's way from one height to another that lies in the window, and
    /// the time at which that part ends.
    pub(super) fn course(&self, hop: &Hop, [from_y, to_y]: [f64; 2]) -> Option<(Lane, u64)> {
        let sent_us = self.past(Some(hop.sent))?;
        let (end_us, share) = match self.past(hop.end) {
            Some(end_us) if end_us < self.from_us => return None,
            Some(end_us) if hop.is_lost => (end_us, LOST_AT),
            Some(end_us) => (end_us, 1.0),
            // The view knows of later delays.
            None => match self.shown.run.scene.view.messages.iter().find(|it| it.id == hop.id) {
                Some(message) => (self.now_us, flight::share(message, self.now_us)),
                None => (self.now_us, fraction(sent_us, hop.due_us, self.now_us)),
            },
        };
        let hidden =
            if sent_us < self.from_us { fraction(sent_us, end_us, self.from_us) } else { 0.0 };
        let at =
            |time_us, share: f64| Point::new(self.x(time_us), from_y + (to_y - from_y) * share);
        Some((Lane::straight(at(sent_us, hidden * share), at(end_us, share)), end_us))
    }

    /// Draws a deadline as an upright line through `bar`, with a label above it. A deadline beyond
    /// the window has only its label.
    pub(super) fn deadline(
        &self,
        due_us: u64,
        bar: Area,
        text: &str,
        labels: &mut Annotations,
    ) -> Item {
        let (x, mut line) = (self.x(due_us), String::new());
        let above = [Point::new(x, bar.top - 14.0)];
        if due_us > self.to_us {
            labels.put("limit-label", &above, &format!("{text} →"));
        } else if due_us >= self.from_us {
            labels.put("limit-label", &above, text);
            labels.reserve(Area::around(Point::new(x, bar.centre().y), (2.0, bar.height)));
            strokes::line(&mut line, (x, bar.top - 5.0), (x, bar.bottom() + 5.0));
        }
        path("deadline", line)
    }

    /// Draws the time axis, and the line of the present.
    fn axis(&self, labels: &mut Annotations) -> Item {
        let (chart, now) = (self.places.belief, self.x(self.now_us));
        let (y, unit) = (chart.bottom(), real(self.unit_us) / real(self.to_us - self.from_us));
        let is_apart = |units: &u64| real(*units) * unit * chart.width >= TICKS_APART;
        let step_us = self.unit_us * [1, 2, 5].into_iter().find(is_apart).unwrap_or(10);
        let (mut axis, mut present) = (String::new(), String::new());
        strokes::level(&mut axis, chart.left, chart.left + chart.width, y);
        strokes::line(&mut present, (now, self.places.truth.bottom()), (now, y + 4.0));
        labels.put("present", &[Point::new(now, y + 12.0)], self.language.axis_now());
        for time_us in
            (self.from_us.div_ceil(step_us)..=self.to_us / step_us).map(|it| it * step_us)
        {
            let at = Point::new(self.x(time_us), y + 12.0);
            strokes::mark(&mut axis, (at.x, y), "v4");
            if self.shown.run.draws(Element::Times) {
                labels.offer("quiet", &[at], &format!("{} s", self.language.brief(time_us)));
            }
        }
        list([path("watch-axis", axis), path("now", present)])
    }
}
