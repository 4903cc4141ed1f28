//! The student's page: the task with its goal, one sentence, the picture, the keys and the bar.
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
pub(crate) use crate::screens::exercise::view::moves::{groups, menu};
use crate::screens::exercise::{Action, Solving, Stage};
use crate::shared::geometry::Form;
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
    /// The keys of the allowed moves.
    pub(crate) keys: Html,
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
    // A phone has the sentence below the picture, and Check beside the keys.
    let (said, actions) = (sentence::line(solving, run, page), bar::actions(solving, run, page));
    let (none, is_narrow) = (Html::default, run.window.form == Form::Narrow);
    let (above, below) = if is_narrow { (none(), said) } else { (said, none()) };
    let has_keys = is_narrow && !solving.is_reading();
    let (beside_keys, in_bar) = if has_keys { (actions, none()) } else { (none(), actions) };
    html! {
        <main class={classes!("exercise", pace, role, covered, task)}>
            { goal::brief(solving, run, page) }
            { above }
            if solving.is_reading() {
                <div class="exercise-record">{ attempts::record(solving, run, page) }</div>
            }
            <div class="picture">{ picture }</div>
            <div id={MOVES} class="exercise-foot" tabindex="-1">
                { below }
                { moves::row(solving, run, page, keys) }
                { beside_keys }
                { bar::bar(solving, run, page, controls, in_bar) }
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
