//! The task, and the lines of the goal with their ticks.

use yew::prelude::*;

use super::{TASK, button};
use crate::screens::exercise::{Action, Solving, words};
use crate::shared::run::Run;
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Language, columns, say, tr};

/// The longest task that is not folded, in Latin letters.
const MAX_TASK_COLUMNS: usize = 300;

/// Draws the task and the goal. A tick changes no size, so that the picture stays where it is.
pub(super) fn brief(solving: &Solving, run: &Run, page: &Page<Action>) -> Html {
    let language = page.language;
    let task = solving.text(language, |it| &it.exercise().task);
    let written = &solving.assignment.exercise().task;
    let lang = language
        .foreign_tag(&written.english, &written.indonesian)
        .filter(|_| task == written.english);
    let lines =
        (0..solving.assignment.goal().len()).map(|index| line(solving, run, index, language));
    let not_kept = tr!(
        language,
        "This browser does not keep your work. Hand it in before you close the page.",
    );
    // A built-in task says so itself.
    let goes_on = solving.goes_on_at().filter(|_| solving.built_in.is_none()).map(|from| {
        let until_us = solving.assignment.start().until_us;
        words::going_on(language, until_us.saturating_sub(from.time_us))
    });
    let to_messages = tr!(language, "Go to the waiting messages");
    html! {
        <div class="exercise-brief">
            if columns(&task) > MAX_TASK_COLUMNS {
                <details class="exercise-task">
                    <summary id={TASK}><span {lang}>{ task }</span></summary>
                </details>
            } else {
                <h2 id={TASK} class="exercise-task" tabindex="-1" {lang}>{ task }</h2>
            }
            <div class="exercise-goal">
                if solving.is_by_hand() && !solving.is_reading() {
                    { button(page, "button skip", to_messages, Action::FocusMessage) }
                }
                <b class="goal-title" aria-hidden="true">{ tr!(language, "The goal") }</b>
                <ul
                    class="goal-lines"
                    aria-label={tr!(language, "The goal")}
                    aria-live={solving.is_by_hand().then_some("polite")}
                >
                    { for lines }
                </ul>
                if let Some(goes_on) = goes_on {
                    <p class="goal-hint">{ language.with_full_stop(&goes_on) }</p>
                }
                if !solving.is_reading() {
                    { named_setting(solving, page) }
                }
            </div>
            <p class="exercise-note" role="status">
                if solving.kept.is_refused {
                    { not_kept }
                }
            </p>
        </div>
    }
}

fn line(solving: &Solving, run: &Run, index: usize, language: Language) -> Html {
    let (class, state) = match solving.is_met(index, run) {
        Some(true) => (Some("met"), tr!(language, "Done:")),
        Some(false) => (Some("unmet"), tr!(language, "Still to do:")),
        None => (None, ""),
    };
    html! {
        <li key={index} class={classes!(class)} aria-atomic="true">
            <span class="unseen">{ state }{ " " }</span>
            { solving.goal_line(language, index) }
        </li>
    }
}

/// Draws the list from which the student names a setting, if the goal asks for one.
fn named_setting(solving: &Solving, page: &Page<Action>) -> Html {
    let (language, settings) = (page.language, solving.assignment.settings());
    if settings.is_empty() {
        return Html::default();
    }
    let named = solving.own.setting;
    let all: Vec<_> = [None].into_iter().chain(settings.into_iter().map(Some)).collect();
    let option = |(index, setting): (usize, &Option<_>)| {
        let none = || say!(language, "Choose…");
        let label = setting.map_or_else(none, |setting| words::setting(language, setting));
        let value = index.to_string();
        html! { <option key={index} {value} selected={*setting == named}>{ label }</option> }
    };
    let options: Html = all.iter().enumerate().map(option).collect();
    let onchange = page.dispatch.reform(move |value: String| {
        Action::Name(value.parse::<usize>().ok().and_then(|index| *all.get(index)?))
    });
    html! {
        <label class="named-setting">
            { tr!(language, "Your setting") }
            { inputs::select(onchange, html! {
                <select class="field">{ options }</select>
            }) }
        </label>
    }
}
