//! Draws an excerpt as the timeline's [`Picture`], which has a few dozen paths regardless of the
//! excerpt's size.

use std::collections::BTreeMap;

use lockstep_core::recording::causes::Cone;
use lockstep_core::recording::{
    End, EventKind, Excerpt, Fate, Message, Operation, Outcome, Period, Span,
};

use super::{Item, PITCHES, Shown, axis};
use crate::player::timeline::file::{self, Margins};
use crate::player::timeline::frame::RULER;
use crate::player::timeline::lanes::thickness;
use crate::player::timeline::picture::{Label, is_crowded};
use crate::player::timeline::ruler::label_length;
use crate::player::timeline::strokes::{self, Stroke};
use crate::player::timeline::{Emphasis, Frame, Picture};
use crate::shared::words::number::whole;
use crate::shared::words::{Language, say};

/// The start of a process: a triangle that points along the lane.
pub(super) const START: &str = "m-2-5l7 5-7 5z";
/// A note: a short stroke across the lane.
const NOTE: &str = "m0-4v8";
/// The end of a line whose other end is not logged: a question mark.
pub(super) const UNKNOWN: &str = "m-2.2-2.6a2.2 2.2 0 1 1 3 2q-.8.5-.8 1.8m0 1.6v1.3";
/// The width of a line whose other end is not logged, in pixels.
const STUB_PX: f64 = 12.0;
/// The width of a question mark with the space beside it, in pixels.
const UNKNOWN_PX: f64 = 7.0;
/// The part of a lane's height that states and bars are drawn in. The rest is for labels.
const DRAWN_PITCH: u32 = 26;
/// The maximum length of a lane's name in a saved picture, and of a fault's label, in characters.
const MAX_NAME_LENGTH: usize = 28;

/// A picture under construction.
struct Drawing<'a> {
    shown: &'a Shown,
    frame: Frame,
    language: Language,
    strokes: Vec<Stroke>,
    labels: Vec<Label>,
    /// The ranges of the ruler that labels already occupy, in pixels.
    ruler: Vec<(f64, f64)>,
}

/// Draws the part of an excerpt that lies in a frame.
pub(super) fn draw(shown: &Shown, frame: Frame, language: Language) -> Picture {
    let mut drawing = Drawing {
        shown,
        frame,
        language,
        strokes: Vec::new(),
        labels: Vec::new(),
        ruler: Vec::new(),
    };
    drawing.bands();
    drawing.lanes();
    drawing.operations();
    drawing.events();
    drawing.messages();
    drawing.picked();
    Picture { frame, strokes: drawing.strokes, labels: drawing.labels, dense: false }
}

/// Writes a picture as an SVG file.
pub(super) fn file(shown: &Shown, picture: &Picture, language: Language) -> String {
    let summary = &shown.excerpt.summary;
    let name = |lane| {
        let name: String = summary.name(lane).chars().take(MAX_NAME_LENGTH).collect();
        language
            .clauses([Some(name), language.lane_note(&summary.lanes[lane])].into_iter().flatten())
    };
    let names: Vec<String> = (0..summary.lanes.len()).map(name).collect();
    let longest_px = names.iter().map(|name| label_length(name)).max().unwrap_or(0);
    let margins = Margins {
        names_px: u32::try_from(longest_px).unwrap_or(0) + 20,
        names,
        ticks: axis::ticks(&picture.frame, summary.scale, language),
    };
    file::with_margins(picture, &margins, &language.axis_name(&shown.excerpt), &[], None)
}

/// Returns the period that a frame shows.
pub(super) fn period(frame: &Frame) -> Period {
    Period::new(frame.from_us, frame.to_us)
}

/// Returns the middle of a lane, in pixels from the top.
pub(super) fn y(frame: &Frame, lane: usize) -> f64 {
    f64::from(frame.middle(u32::try_from(lane).expect("lanes are limited")))
}

/// Returns where a period starts and ends in a frame, at least `least_px` apart.
pub(super) fn across(frame: &Frame, period: Period, least_px: f64) -> [f64; 2] {
    let left = frame.x(period.from_us).max(-4.0);
    [left, frame.x(period.to_us).min(f64::from(frame.width) + 4.0).max(left + least_px)]
}

/// Returns where a message's line starts and ends. An end that is not logged lies between lanes.
pub(super) fn ends(message: &Message, frame: &Frame) -> [(f64, f64); 2] {
    let (from_y, to_y) = (message.from.map(|it| y(frame, it)), message.to.map(|it| y(frame, it)));
    let lane_px = f64::from(frame.pitch);
    let short_of =
        |start_y: f64, end_y: Option<f64>| match end_y.filter(|it| (it - start_y).abs() > 0.5) {
            Some(end_y) => end_y - (end_y - start_y).signum() * lane_px * 0.45,
            None => start_y + lane_px * 0.4,
        };
    let [sent_x, ended_x] =
        [message.sent, message.ended].map(|end| end.map(|it| frame.x(it.time_us)));
    match (sent_x.zip(from_y), ended_x.zip(to_y)) {
        (Some(start), Some(end)) if message.fate == Fate::Lost => {
            [start, (end.0, short_of(start.1, to_y))]
        }
        (Some(start), Some(end)) => [start, end],
        (Some(start), None) => [start, (start.0 + STUB_PX, short_of(start.1, to_y))],
        (None, Some(end)) => [(end.0 - STUB_PX, short_of(end.1, from_y)), end],
        (None, None) => unreachable!("a message has a logged end"),
    }
}

/// Returns the icon and the class of an event that has its own mark on a lane.
pub(super) const fn mark(what: &EventKind) -> Option<(&'static str, &'static str)> {
    match what {
        EventKind::Started { .. } => Some((START, "dot start")),
        EventKind::Stopped => Some((strokes::CHOICE, "dot choice")),
        EventKind::Connection { is_open: true, .. } => Some((strokes::JOINED, "dot joined")),
        EventKind::Connection { is_open: false, .. } => Some((strokes::PARTED, "dot parted")),
        EventKind::State { .. }
        | EventKind::Sent { .. }
        | EventKind::Ended { .. }
        | EventKind::Alive => None,
        _ => Some((NOTE, "note")),
    }
}

/// Finds the event that a picked item stands for: its node, and its index in the recording.
fn picked_event(excerpt: &Excerpt, item: Item) -> Option<(usize, usize)> {
    let index = match item {
        Item::Event(index) => excerpt.first_event + index,
        Item::Message(index) => {
            excerpt.messages[index].ended.or(excerpt.messages[index].sent)?.event
        }
        _ => return None,
    };
    Some((excerpt.event(index)?.node, index))
}

impl Drawing<'_> {
    /// Returns the path for `class`, creating it on top of all earlier paths if necessary.
    fn path(&mut self, class: &str, thickness: Option<u32>) -> &mut String {
        let index =
            self.strokes.iter().rposition(|stroke| stroke.class == class).unwrap_or_else(|| {
                self.strokes.push(Stroke {
                    class: class.to_owned(),
                    path: String::new(),
                    thickness,
                });
                self.strokes.len() - 1
            });
        &mut self.strokes[index].path
    }

    /// Adds a label with the first of `texts` that fits between `left` and `right`.
    fn label(&mut self, [left, right]: [f64; 2], y: f64, class: &'static str, texts: &[&str]) {
        let (x, right) = (left.max(0.0) + 4.0, right.min(f64::from(self.frame.width)));
        if let Some(text) =
            texts.iter().find(|text| label_length(text) * 21 / 20 <= whole(right - x))
        {
            self.labels.push(Label { x, y, text: (*text).to_owned(), class });
        }
    }

    /// Adds a label to the ruler, unless it would overlap an earlier one.
    fn on_ruler(&mut self, x: f64, class: &'static str, text: &str) {
        let length = crate::shared::words::number::real(label_length(text).unsigned_abs());
        let x = x.min(f64::from(self.frame.width) - length).max(0.0);
        if self.ruler.iter().all(|(left, right)| x + length + 6.0 < *left || *right + 6.0 < x) {
            self.ruler.push((x, x + length));
            self.labels.push(Label { x, y: 12.0, text: text.to_owned(), class });
        }
    }

    /// Draws the failures, the times without a leader, and the faults, across all lanes.
    fn bands(&mut self) {
        let (excerpt, frame, language) = (&self.shown.excerpt, self.frame, self.language);
        let (top, bottom) = (f64::from(RULER) - 4.0, f64::from(frame.bottom()));
        for failure in excerpt.summary.failures().filter(|it| it.period.touches(period(&frame))) {
            let [left, right] = across(&frame, failure.period, 3.0);
            strokes::frame(
                self.path("recorded-band broken-rule", None),
                [left, top, right, bottom],
                false,
            );
            self.on_ruler(left, "ruler-fault", &language.failure_label(&failure.finding));
        }
        let mut last_x = f64::MIN;
        let gaps = excerpt.summary.gaps.iter().filter(|gap| gap.period.touches(period(&frame)));
        // Label the longest gap first, so that no shorter one takes its place.
        let longest = gaps.clone().max_by_key(|gap| gap.period.length_us());
        if let Some(gap) = longest {
            self.on_ruler(
                across(&frame, gap.period, 1.5)[0],
                "ruler-gap",
                &language.gap_label(*gap),
            );
        }
        for gap in gaps {
            let [left, right] = across(&frame, gap.period, 1.5);
            if right >= last_x + 1.0 {
                last_x = right;
                strokes::frame(
                    self.path("recorded-band unled", None),
                    [left, top, right, bottom],
                    false,
                );
                self.on_ruler(left, "ruler-gap", &language.gap_label(*gap));
            }
        }
        last_x = f64::MIN;
        for fault in excerpt.faults.iter().filter(|fault| frame.shows(fault.time_us)) {
            let x = frame.x(fault.time_us);
            if x >= last_x + 1.0 {
                last_x = x;
                strokes::line(self.path("injected", None), (x, top), (x, bottom));
                let short: String = fault.text.chars().take(MAX_NAME_LENGTH).collect();
                self.on_ruler(x, "ruler-fault", &short);
            }
        }
    }

    fn lanes(&mut self) {
        let (shown, frame) = (self.shown, self.frame);
        for (index, lane) in shown.excerpt.summary.lanes.iter().enumerate() {
            let y = y(&frame, index);
            strokes::level(self.path("ahead", None), 0.0, f64::from(frame.width), y);
            // Skip a state that ends within a pixel of the previous one.
            let mut drawn_x = [f64::MIN; 2];
            for span in lane.spans.iter().filter(|span| span.period.touches(period(&frame))) {
                let ([left, right], look) =
                    (across(&frame, span.period, 1.5), shown.looks.state(&span.state));
                let drawn_x = &mut drawn_x[usize::from(look.class == "leader")];
                if right < *drawn_x + 1.0 {
                    continue;
                }
                *drawn_x = right;
                let doubt = match (span.is_inferred, span.is_presumed) {
                    (true, _) => " presumed inferred",
                    (false, true) => " presumed",
                    (false, false) => "",
                };
                let class = format!("stretch {}{doubt}", look.class);
                // Leave a thin gap to show where a term ends.
                strokes::level(
                    self.path(&class, thickness(look.like, frame.pitch.min(DRAWN_PITCH))),
                    left,
                    right - 0.7,
                    y,
                );
                if frame.pitch == PITCHES[0] && right - left > 20.0 {
                    self.span_label(span, [left, right], y - 9.5);
                }
            }
        }
    }

    fn span_label(&mut self, span: &Span, ends: [f64; 2], y: f64) {
        let language = self.language;
        let term = span.term.map(|term| say!(language, "term {term}"));
        let (name, doubt) = (language.state_in_term(&span.state, span.term), language.doubt(span));
        let whole = match doubt {
            Some(doubt) => say!(language, "{name} ({doubt})"),
            None => name.clone(),
        };
        // Never shorten an inferred label so that it reads like a fact.
        let shorter = match doubt.filter(|_| span.is_inferred) {
            Some(doubt) => [doubt; 2],
            None => [&*name, term.as_deref().unwrap_or(&name)],
        };
        self.label(ends, y, "span-text", &[&whole, shorter[0], shorter[1]]);
    }

    fn operations(&mut self) {
        let (excerpt, frame) = (&self.shown.excerpt, self.frame);
        let mut drawn_x = vec![[f64::MIN; 3]; excerpt.summary.lanes.len()];
        let seen = excerpt.operations.iter().filter(|it| it.period.touches(period(&frame)));
        // Draw the causes last, so that they are on top.
        for operation in seen.clone().filter(|it| !it.is_cause).chain(seen.filter(|it| it.is_cause))
        {
            let [left, right] =
                across(&frame, operation.period, if operation.is_cause { 4.0 } else { 1.5 });
            let drawn_x = &mut drawn_x[operation.lane][operation.outcome as usize];
            if right >= *drawn_x + 2.0 || operation.is_cause {
                *drawn_x = right;
                self.bar(operation, [left, right]);
            }
        }
    }

    fn bar(&mut self, operation: &Operation, [left, right]: [f64; 2]) {
        let (y, half) =
            (y(&self.frame, operation.lane), f64::from(self.frame.pitch.min(DRAWN_PITCH)) * 0.38);
        let (class, letter) = match operation.outcome {
            _ if operation.is_cause => ("bar cause", "!"),
            Outcome::Ok => ("bar ok", "✓"),
            Outcome::Failed => ("bar failed", "✕"),
            Outcome::Unknown => ("bar unknown", "?"),
        };
        strokes::frame(
            self.path(class, None),
            [left, y - half, right, y + half],
            !operation.has_ended,
        );
        if right - left > 10.0 {
            let whole = self.language.recorded_operation(operation);
            self.label([left, right], y + 3.8, "bar-text", &[&whole, &operation.request, letter]);
        }
    }

    fn events(&mut self) {
        let (excerpt, frame) = (&self.shown.excerpt, self.frame);
        let mut drawn_x = BTreeMap::new();
        let first = excerpt.events.partition_point(|event| event.time_us < frame.from_us);
        for event in excerpt.events[first..].iter().take_while(|it| it.time_us <= frame.to_us) {
            let (Some((icon, class)), x) = (mark(&event.what), frame.x(event.time_us)) else {
                continue;
            };
            let drawn_x = drawn_x.entry((event.node, class)).or_insert(f64::MIN);
            if x >= *drawn_x + 4.0 {
                *drawn_x = x;
                strokes::mark(self.path(class, None), (x, y(&frame, event.node)), icon);
            }
        }
    }

    fn messages(&mut self) {
        let (shown, frame) = (self.shown, self.frame);
        let picked = shown.picked.and_then(|item| picked_event(&shown.excerpt, item));
        let cone = picked.map(|(node, event)| Cone::of(&shown.excerpt, node, event));
        let seen = shown.excerpt.messages.iter().filter(|it| it.period().touches(period(&frame)));
        let seen: Vec<&Message> = seen.filter(|it| !shown.looks.kind(&it.kind).is_hidden).collect();
        let is_crowded = is_crowded(seen.len(), f64::from(frame.width));
        let (mut drawn_x, mut unknown_x) = (BTreeMap::new(), BTreeMap::new());
        for message in seen {
            let ([start, end], look) = (ends(message, &frame), shown.looks.kind(&message.kind));
            let drawn_x =
                drawn_x.entry((message.from, message.to, message.fate as u8)).or_insert(f64::MIN);
            if is_crowded && start.0 < *drawn_x + 2.0 {
                continue;
            }
            *drawn_x = start.0;
            let shade = |node: Option<usize>, end: Option<End>| {
                Some(Emphasis::from(Some(cone.as_ref()?.relation(node?, end?.event))))
            };
            let (sent, ended) =
                (shade(message.from, message.sent), shade(message.to, message.ended));
            let emphasis = sent
                .or(ended)
                .zip(ended.or(sent))
                .map(|(one, other)| Emphasis::of_both(one, other));
            let emphasis = emphasis.map_or(if is_crowded { " faint" } else { "" }, Emphasis::class);
            let unlogged = if message.sent.and(message.ended).is_none() { " unlogged" } else { "" };
            strokes::line(
                self.path(&format!("flight {}{unlogged}{emphasis}", look.class), None),
                start,
                end,
            );
            let (class, icon) = match message.fate {
                Fate::Arrived => (
                    format!("tip {}", look.class),
                    if is_crowded { strokes::SMALL } else { look.tip },
                ),
                Fate::Lost => ("broken".to_owned(), strokes::CROSS),
                Fate::NotLogged | Fate::NotNeeded => ("not-logged".to_owned(), UNKNOWN),
            };
            if icon == UNKNOWN {
                // Question marks that would overlap between the same two lanes are drawn once.
                let gap = whole(((end.1 - y(&frame, 0)) / f64::from(frame.pitch)).floor());
                let last_x = unknown_x.entry((gap, emphasis)).or_insert(f64::MIN);
                if (end.0 - *last_x).abs() < UNKNOWN_PX {
                    continue;
                }
                *last_x = end.0;
            }
            let beside = if icon == UNKNOWN { 4.0 } else { 0.0 };
            strokes::mark(self.path(&(class + emphasis), None), (end.0 + beside, end.1), icon);
        }
    }

    fn picked(&mut self) {
        let (excerpt, frame) = (&self.shown.excerpt, self.frame);
        let (period, lane) = match self.shown.picked {
            None => return,
            Some(Item::Message(index)) => {
                let [start, end] = ends(&excerpt.messages[index], &frame);
                return strokes::line(self.path("picked-message", None), start, end);
            }
            Some(Item::Fault(index)) => {
                let x = frame.x(excerpt.faults[index].time_us);
                let (top, bottom) = (f64::from(RULER) - 4.0, f64::from(frame.bottom()));
                return strokes::line(self.path("picked-message", None), (x, top), (x, bottom));
            }
            Some(Item::Event(index)) => {
                let at =
                    (frame.x(excerpt.events[index].time_us), y(&frame, excerpt.events[index].node));
                return strokes::mark(self.path("picked-event", None), at, strokes::RING);
            }
            Some(Item::Operation(index)) => {
                (excerpt.operations[index].period, excerpt.operations[index].lane)
            }
            Some(Item::Span(lane, index)) => {
                (excerpt.summary.lanes[lane].spans[index].period, lane)
            }
        };
        if period.touches(self::period(&frame)) {
            let ([left, right], y) = (across(&frame, period, 2.0), y(&frame, lane));
            strokes::frame(self.path("picked-event", None), [left, y - 9.0, right, y + 9.0], false);
        }
    }
}
