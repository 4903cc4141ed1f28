//! The picture of a window, as plain values.
//!
//! A picture is a few dozen paths, however many messages it has: one for all lines of a kind, and
//! one for all their ends. The style sheet styles each path by its class. To highlight the selected
//! event's causes and effects, each [`Emphasis`] gets its own paths.

use lockstep_core::analysis::causality::{Cone, Relation};
use lockstep_core::analysis::timeline_data::{Arrow, Dot, DotKind, End, TimelineData};
use lockstep_core::lab::Session;
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::transaction::Transaction;

use crate::player::timeline::disks;
use crate::player::timeline::filter::Filter;
use crate::player::timeline::frame::Frame;
use crate::player::timeline::strokes::Stroke;
use crate::player::timeline::{lanes, lies, strokes};
use crate::shared::run::Selection;
use crate::shared::ui::kinds::{Group, KINDS, look};
use crate::shared::words::number::fraction;

/// The width per message, in pixels, below which messages are crowded.
const CROWDED: f64 = 4.0;

impl From<Option<Relation>> for Emphasis {
    /// Converts an event's relation to the selected one. An unknown relation gives no emphasis.
    fn from(relation: Option<Relation>) -> Self {
        match relation {
            None => Self::Plain,
            Some(Relation::Itself) => Self::Selected,
            Some(Relation::Past) => Self::Past,
            Some(Relation::Future) => Self::Future,
            Some(Relation::Concurrent) => Self::Concurrent,
        }
    }
}

/// The highlighting of an event, by its causal relation to the selected one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Emphasis {
    #[default]
    Plain,
    /// It may have caused the selected event.
    Past,
    /// The selected event may have caused it.
    Future,
    /// Neither can have affected the other.
    Concurrent,
    Selected,
}

impl Emphasis {
    const ALL: [Self; 5] =
        [Self::Plain, Self::Past, Self::Future, Self::Concurrent, Self::Selected];

    /// Returns the suffix of the CSS class, which is empty for a plain event.
    #[must_use]
    pub const fn class(self) -> &'static str {
        match self {
            Self::Plain => "",
            Self::Past => " past",
            Self::Future => " future",
            Self::Concurrent => " concurrent",
            Self::Selected => " chosen",
        }
    }

    /// Returns a message's emphasis. It is in the past or the future only if both of its ends are.
    pub(crate) const fn of_both(sent: Self, ended: Self) -> Self {
        match (sent, ended) {
            (Self::Selected, other) | (other, Self::Selected) => other,
            (Self::Past, Self::Past) => Self::Past,
            (Self::Future, Self::Future) => Self::Future,
            (Self::Plain, Self::Plain) => Self::Plain,
            _ => Self::Concurrent,
        }
    }
}

/// The inputs of a picture.
#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    pub session: &'a Session,
    /// The aspect of the nodes that the lanes show, such as one cache line.
    pub line: u8,
    /// The branch to draw, which need not be the cursor's.
    pub branch: usize,
    pub frame: Frame,
    /// The window's messages, if they have been read: see [`crate::player::timeline::reading`].
    pub timeline_data: Option<&'a TimelineData>,
    pub filter: Filter,
    pub selection: Option<Selection>,
    /// The time and node of the selected event.
    pub selected_at: Option<(u64, NodeId)>,
    /// The message under the pointer.
    pub lit: Option<MessageId>,
    /// The selected event's causes and effects, if they are highlighted.
    pub cone: Option<&'a Cone>,
    /// The transaction whose messages are highlighted, unless there is a `cone`.
    pub followed: Option<Transaction>,
}

#[cfg(test)]
impl<'a> Input<'a> {
    /// Returns the input for the first branch, with all messages and no highlights.
    pub fn plain(
        session: &'a Session,
        frame: Frame,
        timeline_data: Option<&'a TimelineData>,
    ) -> Self {
        Self {
            session,
            line: 0,
            branch: 0,
            frame,
            timeline_data,
            filter: Filter::ALL,
            selection: None,
            selected_at: None,
            lit: None,
            cone: None,
            followed: None,
        }
    }
}

impl Input<'_> {
    /// Returns an event's emphasis. Following a transaction dims all events.
    fn shade(&self, event: EventId) -> Emphasis {
        let other = if self.followed.is_some() { Emphasis::Concurrent } else { Emphasis::Plain };
        self.cone.map_or(other, |cone| cone.relation(event).into())
    }

    /// Returns a message's emphasis.
    fn shade_of(&self, arrow: &Arrow) -> Emphasis {
        match self.followed {
            Some(followed) if self.cone.is_none() && arrow.is_of(followed) => Emphasis::Past,
            _ => Emphasis::of_both(self.shade(arrow.sent), self.shade(arrow.event)),
        }
    }
}

/// A short text in a picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The left end, in pixels.
    pub x: f64,
    /// The baseline, in pixels from the top.
    pub y: f64,
    pub text: String,
    /// The CSS class.
    pub class: &'static str,
}

/// The paths and labels of a window.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub frame: Frame,
    /// The paths from back to front, each with a different class.
    pub strokes: Vec<Stroke>,
    pub labels: Vec<Label>,
    /// Whether single messages are left out, because they are too many or still being read.
    pub dense: bool,
}

/// Draws a window of a branch.
#[must_use]
pub fn picture(input: &Input<'_>) -> Picture {
    let (mut strokes, labels) = backdrop(input);
    if let Some(timeline_data) = input.timeline_data {
        let Input { frame, filter, .. } = *input;
        let arrows = drawn(timeline_data, &frame, filter);
        let crowded =
            is_crowded(drawn(timeline_data, &frame, filter).count(), f64::from(frame.width));
        strokes.extend(messages(input, arrows, dots(timeline_data, &frame, filter), crowded));
    }
    strokes.extend(foreground(input));
    Picture { frame: input.frame, strokes, labels, dense: input.timeline_data.is_none() }
}

/// Tells whether messages are too dense for separate icons at their ends. If so, the ends are dots,
/// only the lines distinguish message kinds, and both are faint.
#[must_use]
pub fn is_crowded(messages: usize, width: f64) -> bool {
    f64::from(u32::try_from(messages).unwrap_or(u32::MAX)) * CROWDED > width
}

/// Draws the background: lanes, activity columns and client operations.
#[must_use]
pub fn backdrop(input: &Input<'_>) -> (Vec<Stroke>, Vec<Label>) {
    let Input { session, branch, frame, timeline_data, .. } = *input;
    let edge_us = session.branch_edge(branch).time_us;
    let mut strokes = states(input);
    if timeline_data.is_none() {
        strokes.extend(lanes::columns(session.density(branch), &frame));
    }
    let (bars, labels) = match timeline_data {
        Some(timeline_data) => lanes::bars(timeline_data.bars(), &frame, edge_us),
        None => {
            let bars = session.bars(branch, frame.window(), frame.stretch_us(lanes::SLOT));
            lanes::bars(&bars, &frame, session.bars_until_us(branch))
        }
    };
    strokes.extend(bars);
    (strokes, labels)
}

/// Draws each node's states on its lane.
#[must_use]
pub fn states(input: &Input<'_>) -> Vec<Stroke> {
    let Input { session, branch, frame, .. } = *input;
    let edge_us = session.branch_edge(branch).time_us;
    let mut strokes = Vec::new();
    if let Some(Selection::Node(node)) = input.selection {
        let mut path = String::new();
        strokes::level(&mut path, 0.0, f64::from(frame.width), frame.y(node));
        let thickness = Some(frame.pitch);
        strokes.push(Stroke { class: "picked-lane".to_owned(), path, thickness });
    }
    strokes.extend(disks::bands(session.choices_of(branch), &frame, edge_us));
    strokes.extend(lies::bands(session, branch, &frame, edge_us));
    strokes.extend(lanes::paint(&session.lanes_of(branch, input.line), &frame, edge_us));
    strokes
}

/// Draws the selected and the hovered item above the messages.
#[must_use]
pub fn foreground(input: &Input<'_>) -> Vec<Stroke> {
    let mut strokes =
        input.timeline_data.map_or_else(Vec::new, |timeline_data| pointed_at(input, timeline_data));
    if let Some((time_us, node)) = input.selected_at {
        let mut path = String::new();
        let at = (input.frame.x(time_us), input.frame.y(node));
        strokes::mark(&mut path, at, strokes::RING);
        strokes.push(Stroke { class: "picked-event".to_owned(), path, thickness: None });
    }
    strokes
}

/// Returns the two ends of a message's line so far, in pixels. `edge_us` is the latest time seen on
/// the branch.
#[must_use]
pub fn ends(arrow: &Arrow, frame: &Frame, edge_us: u64) -> [(f64, f64); 2] {
    let (from_y, to_y) = (frame.y(arrow.id.from), frame.y(arrow.id.to));
    let end_us = match arrow.end {
        End::Arrived | End::Lost(_) | End::Held => arrow.end_us,
        End::UnderWay => edge_us.max(arrow.end_us).min(arrow.due_us),
    };
    let share = match arrow.end {
        End::Arrived => 1.0,
        End::Lost(_) | End::UnderWay | End::Held => fraction(arrow.sent_us, arrow.due_us, end_us),
    };
    let mut end_y = from_y + (to_y - from_y) * share;
    if matches!(arrow.end, End::Lost(_)) && share > 0.0 && share < 1.0 {
        end_y = between_lanes(end_y, from_y, to_y, f64::from(frame.pitch));
    }
    [(frame.x(arrow.sent_us), from_y), (frame.x(end_us), end_y)]
}

/// Moves the end of a lost message to the nearest gap between two lanes, and on a tie to the gap
/// nearer its receiver. On a lane, the cross would seem to concern that lane's node.
fn between_lanes(end_y: f64, from_y: f64, to_y: f64, pitch: f64) -> f64 {
    let lanes = ((to_y - from_y).abs() / pitch).round();
    // A message is lost halfway in whole microseconds, which may be just short of a lane.
    let passed = ((end_y - from_y).abs() / pitch + 0.05).floor();
    let offset = (passed + 0.5).min(lanes - 0.5).max(0.0);
    from_y + (to_y - from_y).signum() * offset * pitch
}

/// Returns the time until which the messages in flight at the end of the timeline data are known to
/// stay in flight: the branch's edge if nothing has happened since, or else the end of the data.
#[must_use]
pub fn known_until_us(session: &Session, timeline_data: &TimelineData) -> u64 {
    let branch = timeline_data.branch();
    if timeline_data.last() >= session.edge_steps(branch) {
        session.branch_edge(branch).time_us
    } else {
        timeline_data.end_us()
    }
}

/// Returns every message of the timeline data that is drawn in a frame.
pub fn drawn<'a>(
    timeline_data: &'a TimelineData,
    frame: &'a Frame,
    filter: Filter,
) -> impl Iterator<Item = &'a Arrow> {
    // Arrows are sorted by their ends, so skip those that ended before the frame.
    let first = timeline_data.arrows().partition_point(|arrow| arrow.end_us < frame.from_us);
    let all = timeline_data.arrows()[first..].iter().chain(timeline_data.flying());
    all.filter(move |arrow| filter.shows(arrow) && arrow.sent_us <= frame.to_us)
}

/// Returns every dot of the timeline data that is drawn in a frame.
pub fn dots<'a>(
    timeline_data: &'a TimelineData,
    frame: &'a Frame,
    filter: Filter,
) -> impl Iterator<Item = &'a Dot> {
    let first = timeline_data.dots().partition_point(|dot| dot.time_us < frame.from_us);
    let within = timeline_data.dots()[first..].iter().take_while(|dot| dot.time_us <= frame.to_us);
    within.filter(move |dot| dot.kind != DotKind::Beat || filter.has(Group::Beats))
}

/// Draws messages and dots, with one path for each kind of line, end and dot.
#[must_use]
pub fn messages<'a>(
    input: &Input<'_>,
    arrows: impl Iterator<Item = &'a Arrow>,
    dots: impl Iterator<Item = &'a Dot>,
    crowded: bool,
) -> Vec<Stroke> {
    let until_us =
        input.timeline_data.map_or(0, |timeline_data| known_until_us(input.session, timeline_data));
    let mut drawing = Drawing::new();
    arrows.for_each(|arrow| drawing.arrow(input, arrow, until_us, crowded));
    dots.for_each(|dot| drawing.dot(input, dot));
    drawing.finish(crowded)
}

/// The paths under construction: a row for each kind of line, end and dot, with a column for each
/// emphasis.
struct Drawing {
    lines: Vec<[String; 5]>,
    tips: Vec<[String; 5]>,
    crosses: [String; 5],
    timers: [String; 5],
    choices: [String; 5],
    parted: [String; 5],
    joined: [String; 5],
}

impl Drawing {
    fn new() -> Self {
        let empty = || <[String; 5]>::default();
        Self {
            lines: KINDS.map(|_| empty()).into(),
            tips: KINDS.map(|_| empty()).into(),
            crosses: empty(),
            timers: empty(),
            choices: empty(),
            parted: empty(),
            joined: empty(),
        }
    }

    fn arrow(&mut self, input: &Input<'_>, arrow: &Arrow, until_us: u64, crowded: bool) {
        let shade = input.shade_of(arrow) as usize;
        let [from, to] = ends(arrow, &input.frame, until_us);
        let kind = arrow.kind as usize;
        strokes::line(&mut self.lines[kind][shade], from, to);
        match arrow.end {
            End::Lost(_) => strokes::mark(&mut self.crosses[shade], to, strokes::CROSS),
            _ => {
                let tip = if crowded { strokes::SMALL } else { look(arrow.kind).tip };
                strokes::mark(&mut self.tips[kind][shade], to, tip);
            }
        }
    }

    fn dot(&mut self, input: &Input<'_>, dot: &Dot) {
        let at = (input.frame.x(dot.time_us), input.frame.y(dot.node));
        let shade = input.shade(dot.event) as usize;
        match dot.kind {
            DotKind::Timer | DotKind::Beat => {
                strokes::mark(&mut self.timers[shade], at, strokes::TIMER);
            }
            DotKind::Choice => strokes::mark(&mut self.choices[shade], at, strokes::CHOICE),
            DotKind::Disconnected => strokes::mark(&mut self.parted[shade], at, strokes::PARTED),
            DotKind::Connected => strokes::mark(&mut self.joined[shade], at, strokes::JOINED),
            // The operation's bar already shows it.
            DotKind::Operation => {}
        }
    }

    fn finish(self, crowded: bool) -> Vec<Stroke> {
        let mut strokes = Vec::new();
        let mut add = |what: &str, kind: &str, paths: [String; 5]| {
            for (shade, path) in Emphasis::ALL.into_iter().zip(paths) {
                if !path.is_empty() {
                    // Crowded messages recede, so that the lanes show through them.
                    let is_faint = crowded && shade == Emphasis::Plain && what != "dot";
                    let emphasis = if is_faint { " faint" } else { shade.class() };
                    let class = format!("{what} {kind}{emphasis}");
                    strokes.push(Stroke { class, path, thickness: None });
                }
            }
        };
        let mut lines: Vec<_> = self.lines.into_iter().map(Some).collect();
        let mut tips: Vec<_> = self.tips.into_iter().map(Some).collect();
        for (what, rows) in [("flight", &mut lines), ("tip", &mut tips)] {
            for kind in KINDS {
                if let Some(paths) = rows[kind as usize].take() {
                    add(what, look(kind).class, paths);
                }
            }
        }
        add("dot", "timer", self.timers);
        add("dot", "choice", self.choices);
        add("dot", "parted", self.parted);
        add("dot", "joined", self.joined);
        add("broken", "", self.crosses);
        strokes
    }
}

/// Draws the selected and the hovered message above all others, together with their duplicates.
fn pointed_at(input: &Input<'_>, timeline_data: &TimelineData) -> Vec<Stroke> {
    let until_us = known_until_us(input.session, timeline_data);
    let selected = match input.selection {
        Some(Selection::Message(id)) => Some(id),
        _ => None,
    };
    let mut strokes = Vec::new();
    for (class, id) in [("picked-message", selected), ("lit-message", input.lit)] {
        let Some(arrow) = id.and_then(|id| timeline_data.arrow(id)) else { continue };
        let mut path = String::new();
        let [from, to] = ends(arrow, &input.frame, until_us);
        strokes::line(&mut path, from, to);
        strokes.push(Stroke { class: class.to_owned(), path, thickness: None });
    }
    strokes
}

#[cfg(test)]
#[path = "picture_tests.rs"]
mod tests;
