//! The student's page: the task above, then the moves, the picture and the timeline, with the
//! goal beside them.
//!
//! - `attempts`: the moves so far, and the attempts that are set aside;
//! - `goal`: the goal's lines, and handing in;
//! - `moves`: the buttons of the allowed moves, and their forms;
//! - `number`: the form for the student number.

mod arguments;
mod attempts;
mod goal;
mod moves;
mod number;

use lockstep_core::lab::{Choice, Timed};
use lockstep_core::scenario::exercise::MAX_MOVES;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::player::playback::view as playback;
use crate::screens::exercise::{Action, Note, Solving, Stage, words};
use crate::screens::story::course::{self, Extent};
use crate::shared::run::{self, Play, Run};
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, microseconds, real, tenths};
use crate::shared::words::{Language, say, tr};

/// A step in time that is finer than a finger, and coarser than one event.
const NUDGE_MS: i64 = 10;

/// The ids of the elements that take the focus.
pub(super) const NUMBER: &str = "student-number";
pub(super) const TASK: &str = "exercise-task";
pub(super) const NOTE: &str = "exercise-note";
pub(super) const MOVES: &str = "allowed-moves";
pub(super) const FORM: &str = "move-form";
pub(super) const GOAL: &str = "exercise-goal";
pub(super) const COPY: &str = "copy-hand-in";
pub(super) const LINK: &str = "hand-in-link";
pub(super) const REASON: &str = "student-reason";

/// The parts that other features draw.
#[derive(Debug)]
pub(crate) struct Additions {
    /// The button that leads a lecturer back to her table.
    pub(crate) way_back: Html,
    /// The picture of the run.
    pub(crate) picture: Html,
    /// The sentence about the last step.
    pub(crate) last_step: Html,
    /// The tray with the button that delivers all, while a tap can be made.
    pub(crate) tray: Option<Html>,
    /// The page's notice.
    pub(crate) notice: Html,
}

/// Draws everything below the bar.
pub(crate) fn page(solving: &Solving, run: &Run, page: &Page<Action>, added: Additions) -> Html {
    let Additions { way_back, picture, last_step, tray, notice } = added;
    if solving.stage == Stage::Number {
        let form = number::form(solving, page);
        return html! { <main class="exercise-start">{ form }{ notice }</main> };
    }
    html! {
        <main class="exercise">
            { head(solving, page, way_back) }
            <div class="picture">{ picture }</div>
            if solving.tap_moment.is_some() {
                <div class="exercise-taps">{ last_step }{ tray.unwrap_or_default() }</div>
            } else {
                { timeline(solving, run, page, last_step) }
            }
            { moves::row(solving, run, page) }
            { goal::card(solving, page) }
            { notice }
        </main>
    }
}

/// Returns "Exercise · Raft · The vanishing entry".
fn kicker(solving: &Solving, language: Language) -> String {
    let start = solving.assignment.start();
    let parts = [
        tr!(language, "Exercise"),
        language.lab(start.config.lab()),
        &solving.text(language, |it| &it.start().title),
    ];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}

fn head(solving: &Solving, page: &Page<Action>, way_back: Html) -> Html {
    let (language, exercise) = (page.language, solving.assignment.exercise());
    let student = match &*solving.own.student {
        "" => say!(language, "No student number"),
        number => say!(language, "Student {number}"),
    };
    let task = solving.text(language, |it| &it.exercise().task);
    let moves = words::moves(language, solving.moves_left());
    // Translators: {moves} is a phrase such as "2 moves".
    let left = say!(language, "{moves} left");
    let dot = |index: u8| {
        let used = (usize::from(index) >= solving.moves_left()).then_some("used");
        html! { <i key={index} class={classes!(used)} /> }
    };
    html! {
        <header class="exercise-head">
            <div>
                <p class="kicker">
                    { kicker(solving, language) }
                    { " · " }
                    if solving.handout.is_some() {
                        <button onclick={page.on::<MouseEvent>(Action::ChangeNumber)}>
                            { student }
                        </button>
                    } else {
                        { student }
                    }
                </p>
                <h2 id={TASK} tabindex="-1">{ task }</h2>
                <div id={NOTE} class="exercise-note" role="status" tabindex="-1">
                    { note(solving, page) }
                </div>
            </div>
            <div class="moves-left">
                <b role="status">{ left }</b>
                if exercise.allow.max_moves <= MAX_MOVES {
                    <span aria-hidden="true">{ for (0..exercise.allow.max_moves).map(dot) }</span>
                }
            </div>
            { way_back }
        </header>
    }
}

/// Says when the goal is met, and what has become of the stored attempts.
fn note(solving: &Solving, page: &Page<Action>) -> Html {
    let language = page.language;
    let news = match solving.note {
        _ if solving.kept.is_refused() => tr!(
            language,
            "This browser does not keep your work. Hand it in before you close the page.",
        ),
        Some(Note::SetAside) => tr!(
            language,
            "This browser had a different attempt. It is kept under “Other attempts”.",
        ),
        _ if solving.is_reached() => "",
        Some(Note::Continued) => tr!(language, "You are continuing your last attempt."),
        Some(Note::Followed) => tr!(language, "This attempt was changed in another tab."),
        None => "",
    };
    let met = solving.is_reached().then(|| {
        let moment = solving.result_moment();
        let time = language.seconds(moment.time_us);
        let label = say!(language, "✓ The goal is met at {time} s");
        button(page, "met", &label, Action::GoTo(moment))
    });
    html! { <>{ met.unwrap_or_default() }{ news }</> }
}

/// Draws the playback controls, and the whole run as thin lines on which the student picks a time.
fn timeline(solving: &Solving, run: &Run, page: &Page<Action>, last_step: Html) -> Html {
    let (language, names, end_us) = (page.language, run.session.names(), run.until_us);
    let now_us = run.scene.moment.time_us;
    let extent = Extent { end_us, seen_us: end_us.min(run.scene.edge.time_us), pitch: None };
    let say = |choice: &Choice| Some(language.choice_label(names, choice));
    let percent = |time_us| tenths(fraction(0, end_us, time_us) * 100.0) + "%";
    let pin = |(index, (at, _)): (usize, &Timed)| {
        html! {
            <svg key={index} x={percent(at.time_us)} y="100%">
                <circle cy="10" r="9" />
                <text y="14">{ index + 1 }</text>
            </svg>
        }
    };
    let oninput = page.run.reform(|event: InputEvent| {
        let time_ms =
            event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or(0);
        run::Action::Play(Play::Seek(1_000_u64.saturating_mul(time_ms)))
    });
    // Not left to the slider: on some phones it follows only a finger that starts on its thumb.
    let act = page.run.clone();
    let point = Callback::from(move |event: PointerEvent| {
        let Some(line) = event.target_dyn_into::<Element>().filter(|_| event.buttons() & 1 == 1)
        else {
            return;
        };
        let area = line.get_bounding_client_rect();
        let share = ((f64::from(event.client_x()) - area.left()) / area.width()).clamp(0.0, 1.0);
        // Whole milliseconds: marking flags equal irregular times, which equal screens give.
        let time_us = microseconds(share * real(end_us)) / 1_000 * 1_000;
        act.emit(run::Action::Play(Play::Seek(time_us)));
    });
    let nudge = |by_ms: i64| {
        let onclick = page.act::<MouseEvent>(run::Action::Play(Play::SeekBy(by_ms * 1_000)));
        html! { <button class="button" {onclick}>{ format!("{by_ms:+} ms") }</button> }
    };
    let closed = percent(solving.assignment.exercise().allow.from_us);
    html! {
        <section class="exercise-time" aria-label={tr!(page.language, "Timeline")}>
            <div class="exercise-playback">
                { playback::row(run, page) }
                { last_step }
                <div class="nudges">{ nudge(-NUDGE_MS) }{ nudge(NUDGE_MS) }</div>
            </div>
            <div class="exercise-line">
                { course::line(run, language, extent, &say, None) }
                <svg class="move-pins" aria-hidden="true">
                    <rect class="too-early" width={closed} height="100%" />
                    <g>{ for solving.moves.iter().enumerate().map(pin) }</g>
                </svg>
                <input
                    type="range"
                    min="0"
                    max={end_us.div_ceil(1_000).to_string()}
                    value={(now_us / 1_000).to_string()}
                    aria-label={tr!(language, "Time")}
                    aria-valuetext={format!("{} s", language.seconds(now_us))}
                    {oninput}
                />
                <div class="touch-area" onpointerdown={point.clone()} onpointermove={point} />
            </div>
        </section>
    }
}

/// Draws a button that sends `action`.
fn button(page: &Page<Action>, class: &'static str, label: &str, action: Action) -> Html {
    let onclick = page.on::<MouseEvent>(action);
    html! { <button type="button" {class} {onclick}>{ label }</button> }
}

/// Makes the callback of a form that sends `action` in place of leaving the page.
fn submit(page: &Page<Action>, action: Action) -> Callback<SubmitEvent> {
    page.dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        action.clone()
    })
}
