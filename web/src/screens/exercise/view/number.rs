//! The start of an exercise: the form for the student number.

use lockstep_core::scenario::exercise::MAX_STUDENT_CHARS;
use yew::prelude::*;

use super::{NUMBER, button};
use crate::screens::exercise::{Action, Solving};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Language, tr};

/// Returns "Exercise · Raft · The vanishing entry".
fn kicker(solving: &Solving, language: Language) -> String {
    let parts = [
        tr!(language, "Exercise"),
        language.lab(solving.assignment.config().lab()),
        &solving.text(language, |it| &it.start().title),
    ];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}

/// Draws the form.
pub(crate) fn form(solving: &Solving, page: &Page<Action>) -> Html {
    let question = tr!(page.language, "What is your student number?");
    let why = tr!(
        page.language,
        "It gives you your own variant of the task. The link that you hand in holds it, with your \
         moves, your explanation and how often you checked. Nothing is sent anywhere."
    );
    let keeps = tr!(
        page.language,
        "This browser keeps your work: the same number continues your last attempt."
    );
    let start = tr!(page.language, "Start");
    let without = tr!(page.language, "Practise without a number");
    let changes =
        tr!(page.language, "Another number gives another variant, so your moves will be removed.");
    let oninput = inputs::typed(page.dispatch.reform(Action::Number));
    html! {
        <form class="card" onsubmit={page.submit(Action::Start)}>
            <p class="kicker">{ kicker(solving, page.language) }</p>
            <h2><label for={NUMBER}>{ question }</label></h2>
            <input
                id={NUMBER}
                class="field"
                autocomplete="off"
                autocapitalize="characters"
                spellcheck="false"
                enterkeyhint="go"
                required=true
                maxlength={MAX_STUDENT_CHARS.to_string()}
                value={solving.number.clone()}
                {oninput}
            />
            <p>{ why }</p>
            if solving.moves.is_empty() || solving.kept.is_stored() {
                <p>{ keeps }</p>
            } else {
                <p><b>{ changes }</b></p>
            }
            <div class="exercise-buttons">
                <button class="primary" type="submit">{ start }</button>
                { button(page, "button", without, Action::StartWithoutNumber) }
            </div>
        </form>
    }
}
