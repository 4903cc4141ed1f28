//! Applies actions to the recordings screen.

use lockstep_core::recording::read::Options;
use lockstep_core::recording::{Excerpt, Finding, Period};
use lockstep_core::sim::time::Window;
use web_sys::File;

use super::looks::Looks;
use super::rows::Rows;
use super::{Action, Input, LeftOut, Pending, Request, Shown, Trouble, Viewer, hit, picture, view};
use crate::player::timeline::frame::{self, SHORTEST_US};
use crate::player::timeline::{self, Frame, Touch};
use crate::shared::words::Language;
use crate::shared::words::number::{microseconds, real};
use crate::shared::worker::Answer;
use crate::shared::worker::futures::unpack;
use crate::shared::worker::recording::{Job, Question, Reply};

/// A history with more operations than this opens zoomed to its contradiction.
const MAX_READABLE_OPERATIONS: usize = 30;
/// A press that moves further than this many pixels is a drag.
const DRAG_PX: f64 = 4.0;

/// Applies an action. `width` is that of the lanes, in pixels.
pub(crate) fn update(viewer: &mut Viewer, action: Action, width: u32) -> Option<Request> {
    match action {
        Action::Drop(files) if viewer.input().is_some_and(|it| !it.files.is_empty()) => {
            viewer.dropped.get_or_insert_default().extend(files);
            return Some(Request::Focus(view::ADD_DROPPED));
        }
        Action::Open(files) | Action::Drop(files) => {
            viewer.dropped = None;
            return Some(read(viewer, files, Options::default()));
        }
        Action::Add(more) => {
            viewer.dropped.take_if(|dropped| *dropped == more);
            let (files, options) =
                viewer.input().map(|it| (it.files.clone(), it.options.clone())).unwrap_or_default();
            return Some(read(viewer, [files, more].concat(), options));
        }
        Action::Discard => viewer.dropped = None,
        Action::Answered(answer) => return answered(viewer, answer),
        Action::Progress(percent) => viewer.pending.as_mut()?.percent = percent,
        Action::Stop => return viewer.pending.take().map(|_| Request::Stop),
        Action::Share => {
            viewer.wants_link = viewer.shown.is_some();
            return Some(Request::Focus(view::SAVE));
        }
        action => return on_shown(viewer, action, width),
    }
    None
}

fn on_shown(viewer: &mut Viewer, action: Action, width: u32) -> Option<Request> {
    let shown = viewer.shown.as_mut()?;
    let files = shown.input.files.clone();
    match action {
        Action::Reread(options) => return Some(read(viewer, files, options)),
        Action::ShowFrom(time_us) => return ask(viewer, Job::From(time_us), None),
        Action::ZoomTo(period) if !shown.excerpt.period.contains(period.to_us) => {
            return ask(viewer, Job::Around(period.to_us), Some(period));
        }
        Action::ListLeftOut(file, after) => return ask(viewer, Job::LeftOut(file, after), None),
        Action::Save => {
            let from_us = (!shown.excerpt.hours.is_empty()).then_some(shown.excerpt.period.from_us);
            return ask(viewer, Job::Save(from_us), None);
        }
        Action::SavePicture => {
            let (language, picture, _) = shown.drawn.as_ref()?;
            return Some(Request::Download(
                "lockstep-recording.svg",
                picture::file(shown, picture, *language),
            ));
        }
        Action::CloseLeftOut => shown.left_out = None,
        Action::ZoomTo(period) => {
            zoom_to(shown, period, 1);
            shown.drawn = None;
            return Some(Request::Focus(view::LANES));
        }
        Action::Timeline(gesture) => {
            // Keep the cache: `keep_up` redraws if the frame has changed.
            gestured(shown, gesture, &shown.frame(width));
            return None;
        }
        Action::Pick(item) => shown.picked = item,
        Action::ToggleKind(kind) => shown.looks.toggle(kind),
        Action::Search(text) => (shown.search, shown.skipped_rows) = (text, 0),
        Action::Skip(rows) => shown.skipped_rows = rows,
        _ => return None,
    }
    shown.drawn = None;
    None
}

/// Rebuilds the cached picture and rows if they are stale. Called after every action.
pub(crate) fn keep_up(viewer: &mut Viewer, width: u32, language: Language) {
    let Some(shown) = &mut viewer.shown else { return };
    let frame = shown.frame(width);
    if shown
        .drawn
        .as_ref()
        .is_none_or(|(words, picture, _)| (*words, picture.frame) != (language, frame))
    {
        let (picture, rows) =
            (picture::draw(shown, frame, language), Rows::of(shown, &frame, language));
        shown.drawn = Some((language, picture, rows));
    }
}

fn read(viewer: &mut Viewer, files: Vec<File>, options: Options) -> Request {
    viewer.version += 1;
    start(viewer, Input { version: viewer.version, files, options }, Job::First, None)
}

/// Starts a job on the displayed recording, unless the web worker is busy.
fn ask(viewer: &mut Viewer, job: Job, zoom: Option<Period>) -> Option<Request> {
    let input = viewer.shown.as_ref().filter(|_| viewer.pending.is_none())?.input.clone();
    Some(start(viewer, input, job, zoom))
}

fn start(viewer: &mut Viewer, input: Input, job: Job, zoom: Option<Period>) -> Request {
    let question = Question { version: input.version, options: input.options.clone(), job };
    let request = Request::Ask(question, input.files.clone());
    (viewer.trouble, viewer.wants_link) = (None, false);
    viewer.pending = Some(Pending { input, job, percent: 0, zoom });
    request
}

fn answered(viewer: &mut Viewer, answer: Answer) -> Option<Request> {
    let Pending { input, job, zoom, .. } = viewer.pending.take()?;
    match (answer.ok().and_then(|text| unpack(&text)), job) {
        (None, _) => viewer.trouble = Some(Trouble::NoWorker),
        (Some(Reply::Refused(problem)), _) => viewer.trouble = Some(Trouble::Refused(problem)),
        (Some(Reply::Excerpt(excerpt)), _) => {
            let is_first = viewer.shown.replace(show(input, *excerpt, zoom)).is_none();
            // The focused button has disappeared with the start view.
            return is_first.then_some(Request::Focus(view::TOP));
        }
        (Some(Reply::Lines(lines, has_more)), Job::LeftOut(file, _)) => {
            viewer.shown.as_mut()?.left_out = Some(LeftOut { file, lines, has_more });
            return Some(Request::Focus(view::LEFT_OUT));
        }
        (Some(Reply::Saved | Reply::Lines(..)), _) => {}
    }
    None
}

fn show(input: Input, excerpt: Excerpt, zoom: Option<Period>) -> Shown {
    // If the lanes show node states, the overview is more useful than a zoom to a few bars.
    let has_states = excerpt.summary.lanes.iter().any(|lane| !lane.spans.is_empty());
    let is_crowded = excerpt.operations.len() > MAX_READABLE_OPERATIONS && !has_states;
    let contradiction =
        excerpt.summary.failures().find(|it| matches!(it.finding, Finding::History { .. }));
    let contradiction =
        contradiction.map(|it| it.period).filter(|it| is_crowded && it.touches(excerpt.period));
    let mut shown = Shown {
        input,
        looks: Looks::of(&excerpt),
        excerpt,
        zoom: None,
        picked: None,
        touches: Vec::new(),
        has_dragged: false,
        search: String::new(),
        skipped_rows: 0,
        left_out: None,
        drawn: None,
    };
    match (zoom, contradiction) {
        (Some(period), _) => zoom_to(&mut shown, period, 1),
        (None, Some(period)) => zoom_to(&mut shown, period, 4),
        (None, None) => {}
    }
    shown
}

/// Zooms to `period`, with a margin of `quarters` quarters of its length on each side.
fn zoom_to(shown: &mut Shown, period: Period, quarters: u64) {
    let (bounds, margin_us) =
        (shown.bounds(), (period.length_us() / 4 * quarters).max(SHORTEST_US));
    let from_us = period.from_us.saturating_sub(margin_us).saturating_sub(bounds.from_us);
    let length_us = period.length_us() + 2 * margin_us;
    let part = frame::within(from_us, length_us, bounds.length_us());
    (shown.zoom, shown.skipped_rows) = ((length_us < bounds.length_us()).then_some(part), 0);
}

fn gestured(shown: &mut Shown, gesture: timeline::Action, frame: &Frame) {
    use timeline::Action as Gesture;
    match gesture {
        Gesture::Zoom(by, x) => zoom(shown, frame, by, x.unwrap_or(f64::from(frame.width) / 2.0)),
        Gesture::Pan(share) => pan(shown, share * real(frame.span_us())),
        Gesture::Whole => (shown.zoom, shown.skipped_rows) = (None, 0),
        Gesture::Press(touch, _) => {
            shown.touches.retain(|other| other.id != touch.id);
            shown.has_dragged = !shown.touches.is_empty();
            shown.touches.push(touch);
        }
        Gesture::Move(touch) => drag(shown, frame, touch),
        Gesture::Release(touch) => {
            let was_down = shown.touches.extract_if(.., |other| other.id == touch.id).count() > 0;
            if was_down && !shown.has_dragged {
                (shown.picked, shown.drawn) = (hit::item(shown, frame, touch), None);
            }
        }
        _ => {}
    }
}

/// Pans with one finger, or zooms with two.
fn drag(shown: &mut Shown, frame: &Frame, touch: Touch) {
    let Some(index) = shown.touches.iter().position(|other| other.id == touch.id) else { return };
    let before_x = shown.touches[index].x;
    shown.has_dragged |= (touch.x - before_x).abs() > DRAG_PX;
    if !shown.has_dragged {
        return;
    }
    shown.touches[index] = touch;
    match shown.touches.iter().find(|other| other.id != touch.id).map(|other| other.x) {
        Some(fixed_x) => {
            let [before, now] = [before_x, touch.x].map(|x| (x - fixed_x).abs().max(DRAG_PX));
            zoom(shown, frame, before / now, fixed_x);
        }
        None => pan(shown, (before_x - touch.x) / f64::from(frame.width) * real(frame.span_us())),
    }
}

fn zoom(shown: &mut Shown, frame: &Frame, by: f64, x: f64) {
    let bounds = shown.bounds();
    let part = shown.zoom.unwrap_or(Window::new(0, bounds.length_us()));
    let at_us = frame.time_us(x).saturating_sub(bounds.from_us);
    (shown.zoom, shown.skipped_rows) = (frame::zoomed(part, by, at_us, bounds.length_us()), 0);
}

fn pan(shown: &mut Shown, by_us: f64) {
    let Some(part) = shown.zoom else { return };
    let from_us = microseconds(real(part.from_us) + by_us);
    shown.zoom = Some(frame::within(from_us, part.length_us(), shown.bounds().length_us()));
    shown.skipped_rows = 0;
}
