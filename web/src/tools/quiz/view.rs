//! The quiz's card: the instructions, the status, and the form for the answer.

use lockstep_core::lab::numbered::AnyBug;
use yew::prelude::*;

use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Text, text, tr, words};
use crate::tools::quiz::{Action, Quiz};

pub(crate) fn card(quiz: &Quiz, page: &Page<Action>) -> Html {
    let language = page.language;
    let over = quiz.end.is_some();
    let guide = words(quiz.lab()).quiz(language);
    let hint = quiz.hint().filter(|_| !over);
    let told = quiz.told().map(|bug| {
        html! {
            <>
                <p><strong>{ language.any_bug_rule(bug) }</strong></p>
                <p>{ language.any_bug_lesson(bug) }</p>
            </>
        }
    });
    html! {
        <section key="quiz" class="quiz" aria-labelledby="quiz-title">
            <h3 id="quiz-title" class="question">{ tr!(language, "Find the planted bug") }</h3>
            <p>{ guide }</p>
            <div role="status">
                <p class={if quiz.wrong.is_some() { "wrong" } else { "hint" }}>
                    { language.quiz_status(quiz) }
                </p>
                if let Some(bug) = hint {
                    <p class="hint">{ language.quiz_hint(bug) }</p>
                }
                { for told }
            </div>
            if quiz.broken.is_some() && !over {
                { question(page, quiz) }
            }
            <div class="dialog-tools">
                if !over {
                    { button(page, text!("Hint"), Action::Hint) }
                    { button(page, text!("Give up"), Action::GiveUp) }
                }
                { button(page, text!("Another bug"), Action::Begin) }
            </div>
        </section>
    }
}

fn button(page: &Page<Action>, word: Text, action: Action) -> Html {
    let name = page.language.translate(word);
    html! {
        <button
            key={name}
            type="button"
            class="button"
            onclick={page.on::<MouseEvent>(action)}
        >
            { name }
        </button>
    }
}

/// Draws the list of possible answers, and the Submit button.
fn question(page: &Page<Action>, quiz: &Quiz) -> Html {
    let dispatch = page.dispatch.clone();
    let (guessed, picked) = (Quiz::guessed(quiz.lab()), quiz.picked);
    let names = guessed.clone();
    let onchange = Callback::from(move |chosen: String| {
        let bug = names.iter().copied().find(|bug| chosen == bug.name());
        dispatch.emit(Action::Pick(bug));
    });
    let option = |bug: AnyBug| {
        html! {
            <option key={bug.name()} value={bug.name()} selected={picked == Some(bug)}>
                { page.language.any_bug_rule(bug) }
            </option>
        }
    };
    let group = |(name, bugs): (&'static str, Vec<AnyBug>)| {
        let mut bugs = bugs.into_iter().filter(|bug| guessed.contains(bug)).peekable();
        bugs.peek()?;
        Some(html! { <optgroup key={name} label={name}>{ for bugs.map(option) }</optgroup> })
    };
    html! {
        <div class="dialog-tools">
            { inputs::select(onchange, html! {
                <select class="field" aria-label={tr!(page.language, "Which bug is it?")}>
                    <option value="" selected={picked.is_none()}>
                        { tr!(page.language, "choose…") }
                    </option>
                    { for words(quiz.lab()).areas(page.language).into_iter().filter_map(group) }
                </select>
            }) }
            <button
                type="button"
                class="button strong"
                aria-disabled={picked.is_none().to_string()}
                onclick={page.on::<MouseEvent>(Action::Answer)}
            >
                { tr!(page.language, "Submit", context = "give an answer") }
            </button>
        </div>
    }
}
