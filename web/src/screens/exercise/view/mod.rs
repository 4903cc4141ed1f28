//! The student's page: the task with its goal, the picture, one sentence and a bar.
//!
//! - `attempts`: the sheet with the findings, the moves and the attempts that are set aside;
//! - `bar`: the bottom bar;
//! - `goal`: the task and the goal's lines;
//! - `hand_in`: the form for handing in;
//! - `head`: the title, and the items of the page's menu;
//! - `moves`: the buttons of the allowed moves, and their forms;
//! - `number`: the form for the student number;
//! - `script`: the buttons for a lock client's script;
//! - `sentence`: the last step, or the verdict.

mod arguments;
mod attempts;
mod bar;
mod goal;
mod hand_in;
pub(crate) mod head;
mod moves;
pub(crate) mod number;
mod script;
mod sentence;

use yew::prelude::*;

pub(crate) use crate::screens::exercise::view::bar::{Controls, too_early};
pub(crate) use crate::screens::exercise::view::moves::groups;
use crate::screens::exercise::{Action, Solving, Stage};
use crate::shared::run::Run;
use crate::shared::ui::Page;

/// The ids of the elements that take the focus.
pub(super) const NUMBER: &str = "student-number";
pub(super) const TASK: &str = "exercise-task";
pub(super) const MOVES: &str = "allowed-moves";
pub(super) const FORM: &str = "move-form";
pub(super) const CHECK: &str = "exercise-check";
pub(super) const SHEET: &str = "exercise-sheet";
pub(super) const LINK: &str = "hand-in-link";
pub(super) const REASON: &str = "student-reason";

/// The parts that other features draw.
#[derive(Debug)]
pub(crate) struct Additions {
    /// The picture of the run.
    pub(crate) picture: Html,
    /// The lab's keys that the exercise allows.
    pub(crate) keys: Vec<Html>,
    pub(crate) controls: Controls,
    /// The page's notice.
    pub(crate) notice: Html,
}

/// Draws everything below the top bar.
pub(crate) fn page(solving: &Solving, run: &Run, page: &Page<Action>, added: Additions) -> Html {
    let Additions { picture, keys, controls, notice } = added;
    let pace = if solving.is_by_hand() { "tapped" } else { "timed" };
    let sheet = match solving.stage {
        Stage::Record => Some(attempts::record(solving, run, page)),
        Stage::Reason => Some(hand_in::form(solving, page)),
        Stage::Number | Stage::Moves | Stage::Reading => None,
    };
    let role = if solving.is_reading() { "reading" } else { "attempting" };
    let covered = (sheet.is_some() || solving.has_form()).then_some("covered");
    let task = solving.shows_task.then_some("shows-task");
    html! {
        <main class={classes!("exercise", pace, role, covered, task)}>
            { goal::brief(solving, run, page) }
            if solving.is_reading() {
                <div class="exercise-record">{ attempts::record(solving, run, page) }</div>
            }
            <div class="picture">{ picture }</div>
            <div id={MOVES} class="exercise-foot" tabindex="-1">
                { moves::row(solving, run, page, keys) }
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

/// Draws a button that sends `action`.
fn button(page: &Page<Action>, class: &'static str, label: &str, action: Action) -> Html {
    let onclick = page.on::<MouseEvent>(action);
    html! { <button type="button" {class} {onclick}>{ label }</button> }
}
