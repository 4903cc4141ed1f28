//! The views of practice: the list of `topics`, a `question`, and the `score`.

mod question;
mod score;
mod topics;

use yew::prelude::*;

use crate::screens::catalogue::BODY;
use crate::screens::catalogue::progress::Progress;
use crate::screens::practice::{Action, Practice, Round, is_right};
use crate::screens::story::Verdict;
use crate::shared::ui::Page;
use crate::shared::words::{Language, Text, text, tr};

/// Draws everything below the bar. `picture` is the drawing of the current question's run.
pub(crate) fn view(
    practice: &Practice,
    progress: &Progress,
    page: &Page<Action>,
    picture: Option<Html>,
    notice: Html,
) -> Html {
    let (key, head, body) = match &practice.round {
        None => ("topics", topics::head(page), topics::list(&practice.pool.topics, progress, page)),
        Some(round) if round.position == round.questions.len() => {
            ("score", head(practice, round, page), score::score(round, page))
        }
        Some(round) => {
            let body = question::question(round, practice.stage.as_ref(), page, picture);
            ("question", head(practice, round, page), body)
        }
    };
    html! {
        <main class="finder practice">
            { head }
            <div class="finder-body"><div {key} id={BODY} tabindex="-1">{ body }</div></div>
            { notice }
        </main>
    }
}

/// Draws the button that leads from a watched story back to the round.
pub(crate) fn way_back(language: Language, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button class="button tour" {onclick}>{ tr!(language, "Back to practice") }</button>
    }
}

/// Draws the topic of a round, and a mark for each of its questions.
fn head(practice: &Practice, round: &Round, page: &Page<Action>) -> Html {
    let (language, count) = (page.language, round.questions.len());
    let mark = |index: usize| {
        let verdict = round.verdicts.get(index);
        let sign = verdict.map(|verdict| if is_right(verdict) { "✓" } else { "✕" });
        let class = classes!(verdict.map(class_of), (index == round.position).then_some("current"));
        html! { <span key={index} {class}>{ sign.unwrap_or_default() }</span> }
    };
    html! {
        <header class="finder-head practice-head">
            <h2>{ practice.pool.topics[round.topic].name.text(language) }</h2>
            <p>
                if round.position < count {
                    { language.question_number(round.position + 1, count) }
                }
            </p>
            <div class="practice-marks" aria-hidden="true">{ for (0..count).map(mark) }</div>
            { button(page, "button", text!("Topics"), Action::Quit) }
        </header>
    }
}

fn class_of(verdict: &Verdict) -> &'static str {
    if is_right(verdict) { "is-right" } else { "is-wrong" }
}

fn button(page: &Page<Action>, class: &'static str, word: Text, action: Action) -> Html {
    html! {
        <button {class} onclick={once(page, action)}>{ page.language.translate(word) }</button>
    }
}

/// Ignores the second click of a double click, which would hit the next view's button.
fn once(page: &Page<Action>, action: Action) -> Callback<MouseEvent> {
    let send = page.on(action);
    Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            send.emit(());
        }
    })
}
