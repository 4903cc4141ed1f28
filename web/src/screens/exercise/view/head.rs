//! The exercise's parts of the top bar: its title, and its items in the page's menu.

use yew::prelude::*;

use super::{attempts, button, hand_in};
use crate::screens::exercise::{Action, Solving};
use crate::shared::ui::Page;
use crate::shared::words::{Language, say, tr};

/// Draws the title, with the student whose variant this is.
pub(crate) fn title(solving: &Solving, language: Language) -> Html {
    let title = solving.title(language);
    let title = if title.is_empty() { tr!(language, "Exercise") } else { &title };
    let student = match &*solving.own.student {
        "" => say!(language, "No student number"),
        number => say!(language, "Student {number}"),
    };
    html! { <p class="exercise-title"><b>{ title }</b>{ " " }<small>{ student }</small></p> }
}

/// Draws the button with which a low phone changes between the task and the goal.
pub(crate) fn task_switch(solving: &Solving, page: &Page<Action>) -> Option<Html> {
    let label = match solving.shows_task {
        true => tr!(page.language, "Goal", context = "of an exercise"),
        false => tr!(page.language, "Task", context = "of an exercise"),
    };
    let action = Action::ShowTask(!solving.shows_task);
    (!solving.is_reading()).then(|| button(page, "primary quiet task-switch", label, action))
}

/// Draws the items of the page's menu.
pub(crate) fn items(solving: &Solving, page: &Page<Action>) -> Html {
    let language = page.language;
    let item = |label: &str, action| button(page, "button", label, action);
    if solving.is_reading() {
        return item(take_over(language), Action::TakeOver);
    }
    let has_work = !solving.moves.is_empty() || !solving.own.reason.is_empty();
    html! {
        <>
            { item(tr!(language, "Your moves"), Action::ShowRecord(true)) }
            if !solving.kept.set_aside.is_empty() {
                { item(&attempts::others(solving, language), Action::ShowRecord(true)) }
            }
            if !solving.is_reached() {
                { item(hand_in::label(solving, page), Action::HandingIn(true)) }
            }
            if has_work {
                { item(tr!(language, "Start again"), Action::StartAgain) }
            }
            if solving.handout.is_some() {
                { item(tr!(language, "Change the student number"), Action::ChangeNumber) }
            }
        </>
    }
}

/// Returns the label of the button that makes a hand-in one's own attempt.
fn take_over(language: Language) -> &'static str {
    tr!(language, "Continue as my own attempt")
}
