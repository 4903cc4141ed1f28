//! The student's page: the task with its goal, the picture, one sentence and a bar.
//!
//! - `attempts`: the sheet with the findings, the moves and the attempts that are set aside;
//! - `bar`: the bottom bar;
//! - `goal`: the task and the goal's lines;
//! - `hand_in`: the form for handing in;
//! - `head`: the title, and the items of the page's menu;
//! - `moves`: the buttons of the allowed moves, and their forms;
//! - `number`: the form for the student number;
//! - `sentence`: the last step, or the verdict.

mod arguments;
mod attempts;
mod bar;
mod goal;
mod hand_in;
pub(crate) mod head;
mod moves;
pub(crate) mod number;
mod sentence;

use yew::prelude::*;

pub(crate) use crate::screens::exercise::view::bar::{Controls, too_early};
use crate::screens::exercise::{Action, Solving, Stage};
use crate::shared::geometry::Form;
use crate::shared::geometry::room::LEAST_SCALE;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;

/// The ids of the elements that take the focus.
pub(super) const NUMBER: &str = "student-number";
pub(super) const TASK: &str = "exercise-task";
pub(super) const MOVES: &str = "allowed-moves";
pub(super) const FORM: &str = "move-form";
pub(super) const CHECK: &str = "exercise-check";
pub(super) const SHEET: &str = "exercise-sheet";
pub(super) const LINK: &str = "hand-in-link";
pub(super) const REASON: &str = "student-reason";

/// The size of an em of the strut, in pixels at the default text size.
const EM_PX: f64 = 16.0;

/// The parts that other features draw.
#[derive(Debug)]
pub(crate) struct Additions {
    /// The picture of the run.
    pub(crate) picture: Html,
    pub(crate) controls: Controls,
    /// The page's notice.
    pub(crate) notice: Html,
}

/// Draws everything below the top bar.
pub(crate) fn page(solving: &Solving, run: &Run, page: &Page<Action>, added: Additions) -> Html {
    let Additions { picture, controls, notice } = added;
    let pace = if solving.is_by_hand() { "tapped" } else { "timed" };
    let sheet = match solving.stage {
        Stage::Record => Some(attempts::record(solving, run, page)),
        Stage::Reason => Some(hand_in::form(solving, page)),
        Stage::Number | Stage::Moves | Stage::Reading => None,
    };
    html! {
        <main class={classes!("exercise", pace, solving.is_reading().then_some("reading"))}>
            { goal::brief(solving, page) }
            if solving.is_reading() {
                <div class="exercise-record">{ attempts::record(solving, run, page) }</div>
            }
            <div class="picture">{ strut(run) }{ picture }</div>
            <div id={MOVES} class="exercise-foot" tabindex="-1">
                { moves::row(solving, run, page) }
                { sentence::line(solving, run, page) }
                { bar::bar(solving, run, page, controls) }
                if let Some(sheet) = sheet {
                    <div id={SHEET} class="exercise-sheet" tabindex="-1">{ sheet }</div>
                }
            </div>
            { notice }
        </main>
    }
}

/// Draws an empty element that keeps a phone's picture high enough for its text to be read.
fn strut(run: &Run) -> Html {
    let layout = &run.scene.layout;
    let units = if layout.form == Form::Narrow { layout.height } else { 0.0 };
    let height = tenths(units * LEAST_SCALE / EM_PX + 0.05) + "em";
    html! { <svg class="strut" width="0" {height} aria-hidden="true" /> }
}

/// Draws a button that sends `action`.
fn button(page: &Page<Action>, class: &'static str, label: &str, action: Action) -> Html {
    let onclick = page.on::<MouseEvent>(action);
    html! { <button type="button" {class} {onclick}>{ label }</button> }
}
