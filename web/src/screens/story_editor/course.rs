//! The story editor's timeline: the whole run, with each sentence at its time. A press moves the
//! cursor, and a sentence can be dragged.

use lockstep_core::scenario::Caption;
use web_sys::Element;
use yew::prelude::*;

use crate::player::timeline::ruler::{horizon_us, tick_us};
use crate::screens::story::course::{Extent, SayChoice, line};
use crate::screens::story_editor::notes::place;
use crate::screens::story_editor::{Action, Author};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::scale::{ems, view_box};
use crate::shared::words::number::{fraction, microseconds, real, tenths};
use crate::shared::words::{Language, columns, tr};

/// The height of a sentence on the timeline.
const HEIGHT: f64 = 30.0;
/// The height of their row.
const ROW: u32 = 36;
/// The width of a sentence that shows only its time.
const LEAST: f64 = 58.0;
/// The least room for the last sentence.
const LAST: f64 = 96.0;
/// The width of a sentence that has no room even for its time.
const HANDLE: f64 = 22.0;
/// The width of a letter.
const LETTER: f64 = 7.4;
/// The width in pixels below which the line offers fewer times.
const NARROW_PX: u32 = 600;

/// Draws the line with the sentences below it. `say` labels an intervention.
pub(crate) fn course(author: &Author, run: &Run, page: &Page<Action>, say: SayChoice<'_>) -> Html {
    let seen = if author.hides_answers() { run.scene.moment } else { run.scene.edge };
    let extent = Extent { end_us: horizon_us(run), seen_us: seen.time_us, pitch: None };
    let axis = Axis::of(extent.end_us, run.window.line_px);
    html! {
        <div class="course hung">
            <div class="axis" onpointerdown={seek(page, axis)} onpointermove={seek(page, axis)}>
                { line(run, page.language, extent, say) }
            </div>
            { sentences(author, run, page, axis) }
        </div>
    }
}

/// The times that a pointer can be at, in microseconds.
#[derive(Clone, Copy, Debug)]
struct Axis {
    end_us: u64,
    /// The interval to which times are rounded.
    step_us: u64,
}

impl Axis {
    fn of(end_us: u64, width_px: u32) -> Self {
        let parts = if width_px < NARROW_PX { 10 } else { 50 };
        Self { end_us, step_us: (tick_us(end_us) / parts).max(1) }
    }

    /// Rounds a time to the nearest step.
    const fn rounded(self, time_us: u64) -> u64 {
        (time_us + self.step_us / 2) / self.step_us * self.step_us
    }
}

/// Returns the time under the pointer.
fn time_us(event: &PointerEvent, axis: Axis) -> Option<u64> {
    let target = event.target_dyn_into::<Element>()?;
    let around = target.closest(".hung").ok()??.query_selector("svg").ok()??;
    let area = around.get_bounding_client_rect();
    let share = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
    Some(microseconds(share.clamp(0.0, 1.0) * real(axis.end_us)))
}

/// Returns the handler that moves the cursor with the pointer.
fn seek(page: &Page<Action>, axis: Axis) -> Callback<PointerEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        if event.buttons() & 1 == 1
            && let Some(time_us) = time_us(&event, axis)
        {
            dispatch.emit(Action::Seek(axis.rounded(time_us)));
        }
    })
}

/// Draws each sentence at its time, cut to the room before the next one.
fn sentences(author: &Author, run: &Run, page: &Page<Action>, axis: Axis) -> Html {
    let width = f64::from(run.window.line_px);
    let x = |time_us: u64| fraction(0, axis.end_us, time_us) * width;
    let told = run.told_on(run.scene.branch);
    let told = told.into_iter().filter_map(|note| Some((place(run, note)?, note)));
    let time_of = |nth: usize, note: &Caption| match author.dragged {
        Some(drag) if drag.nth == nth => drag.at_us,
        _ => note.at.time_us,
    };
    let hung: Vec<_> = told.map(|(nth, note)| (nth, note, time_of(nth, note))).collect();
    let first = hung.iter().map(|(_, _, time_us)| x(*time_us)).fold(width, f64::min);
    let chip = |(nth, note, time_us): &(usize, &Caption, u64)| {
        let at = x(*time_us);
        let later = hung.iter().map(|(_, _, other)| x(*other)).filter(|other| *other > at);
        // The last sentence always has room for its time.
        let room = later.fold(width.max(at + LAST), f64::min) - at - 6.0;
        let is_here = note.at == run.scene.moment;
        // A later caption may state the answer.
        let is_hidden = author.hides_answers() && note.at > run.scene.moment;
        let said = if is_hidden { String::new() } else { said(note, page.language) };
        chip(Chip { nth: *nth, said, time_us: *time_us, at, room, width, is_here }, page, axis)
    };
    let hint = tr!(page.language, "Tap a moment to add a caption.");
    let has_room = first > real(columns(hint) as u64) * LETTER + 12.0;
    html! {
        <svg
            class="sentences"
            width="100%"
            height={ems(ROW)}
            viewBox={view_box(run.window.line_px, ROW)}
            role="group"
            aria-label={tr!(page.language, "Your captions and their times")}
        >
            if has_room {
                <text class="quiet" x="0" y="25">{ hint }</text>
            }
            <g>{ for hung.iter().map(chip) }</g>
        </svg>
    }
}

/// A sentence on the timeline.
struct Chip {
    /// Its index among the captions.
    nth: usize,
    said: String,
    time_us: u64,
    /// Its position, in pixels.
    at: f64,
    /// The width up to the next one.
    room: f64,
    /// The width of the line.
    width: f64,
    /// Whether the cursor is at it.
    is_here: bool,
}

/// Cuts a text to fit into `room`.
fn fitted(text: &str, room: f64) -> String {
    let letters = columns(text);
    let most = (0..letters).take_while(|nth| real(*nth as u64 + 1) * LETTER <= room).count();
    match most {
        _ if most == letters => text.to_owned(),
        0..4 => String::new(),
        _ => {
            let starts = text.char_indices().map(|(end, _)| &text[..end]);
            let start = starts.take_while(|start| columns(start) < most).last();
            format!("{}…", start.unwrap_or_default())
        }
    }
}

fn chip(chip: Chip, page: &Page<Action>, axis: Axis) -> Html {
    let Chip { nth, said, time_us, at, room, width, is_here } = chip;
    let time = format!("{} s", page.language.brief(time_us));
    let before = 30.0 + real(columns(&time) as u64) * LETTER;
    let text = fitted(&said, room - before - 10.0);
    let wide = before + real(columns(&text) as u64) * LETTER + 8.0;
    let (is_tight, least) = (room < before, LEAST.max(before).min(room.max(HANDLE)));
    let wide = if text.is_empty() { least } else { wide };
    // Near the end of the line it shifts left, so that all of it shows.
    let left = at.min(width - wide).max(0.0);
    html! {
        <g
            key={nth}
            class={classes!("hung-note", is_here.then_some("here"))}
            transform={format!("translate({} 0)", tenths(left))}
            role="button"
            tabindex="0"
            aria-label={is_tight.then(|| page.language.with_label(&time, &said))}
            aria-pressed={is_here.to_string()}
            onpointerdown={hold(page, axis, nth)}
            onpointermove={drag(page, axis)}
            onpointerup={page.on::<PointerEvent>(Action::Let)}
            onpointercancel={page.on::<PointerEvent>(Action::Let)}
            onkeydown={by_key(page, axis, nth)}
        >
            <line x1={tenths(at - left)} x2={tenths(at - left)} y1="-16" y2="6" />
            <rect x="0.5" y="4.5" width={tenths(wide - 1.0)} height={tenths(HEIGHT - 1.0)} rx="7" />
            <path d="M9 13v13M13 13v13" />
            if !is_tight {
                <text x="20" y="24">
                    <tspan class="note-time">{ format!("{time} ") }</tspan>
                    <tspan dx="7">{ text }</tspan>
                </text>
            }
        </g>
    }
}

/// Returns a caption's sentence, or else its question.
fn said(note: &Caption, language: Language) -> String {
    let said = language.caption(&note.english, &note.indonesian);
    let written = note.ask.as_ref().and_then(|question| question.written());
    match (said, &note.ask) {
        ("", Some(_)) => written.map_or("?", |words| language.text(words)).to_owned(),
        _ => said.to_owned(),
    }
}

/// Returns the handler that moves the cursor to a sentence and starts to drag it.
fn hold(page: &Page<Action>, axis: Axis, nth: usize) -> Callback<PointerEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        let Some(time_us) = time_us(&event, axis) else { return };
        if let Some(chip) = event.target_dyn_into::<Element>() {
            // The drag continues when the pointer leaves the sentence.
            let _ = chip.set_pointer_capture(event.pointer_id());
        }
        dispatch.emit(Action::Hold(nth, time_us));
    })
}

fn drag(page: &Page<Action>, axis: Axis) -> Callback<PointerEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        if event.buttons() & 1 == 1
            && let Some(time_us) = time_us(&event, axis)
        {
            dispatch.emit(Action::Drag { time_us, step_us: axis.step_us });
        }
    })
}

/// Returns a sentence's key handler: Enter goes to it, an arrow moves it, and Delete removes it.
fn by_key(page: &Page<Action>, axis: Axis, nth: usize) -> Callback<KeyboardEvent> {
    let dispatch = page.dispatch.clone();
    let step_us = i64::try_from(tick_us(axis.end_us) / 10).unwrap_or(1);
    Callback::from(move |event: KeyboardEvent| {
        let action = match event.key().as_str() {
            "Enter" | " " => Action::GoTo(nth),
            "ArrowRight" => Action::Shift(nth, step_us),
            "ArrowLeft" => Action::Shift(nth, -step_us),
            "Delete" => Action::Drop(nth),
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(action);
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_is_cut_where_the_next_one_begins() {
        assert_eq!(fitted("n1 is cut off.", 200.0), "n1 is cut off.");
        assert_eq!(fitted("n1 is cut off.", 60.0), "n1 is c…");
        assert_eq!(fitted("领导者崩溃了。", 60.0), "领导者…");
        assert_eq!(fitted("n1 is cut off.", 20.0), "", "only its time is said");
    }

    #[test]
    fn a_press_goes_to_a_round_time() {
        assert_eq!(Axis::of(2_800_000, 1_280).rounded(1_003_217), 1_000_000);
        assert_eq!(Axis::of(2_800_000, 390).rounded(1_018_217), 1_000_000);
    }
}
