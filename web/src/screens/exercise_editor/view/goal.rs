//! The second step: proposed goal lines to tap, and a field for any other.

use lockstep_core::lab::query::topics;
use lockstep_core::scenario::InputError;
use lockstep_core::scenario::exercise::{MAX_GOAL_CHARS, MAX_GOAL_LINES};
use yew::prelude::*;

use super::{hint, missing, problem, typed, worker_failed};
use crate::screens::exercise::words::condition;
use crate::screens::exercise_editor::{Action, Editor, Step, Text, Work, words};
use crate::shared::ui::Page;
use crate::shared::words::{Language, say};

pub(super) fn body(editor: &Editor, page: &Page<Action>) -> Html {
    let (language, goal) = (page.language, &editor.draft.exercise.goal);
    let (status, proposed) = match &editor.proposals {
        _ if !editor.draft.has_finished(Step::Solution) => {
            (missing(&editor.draft, Step::Solution, page), &[][..])
        }
        Work::Stale | Work::Running(_) => (hint(language.translate(words::PROPOSING)), &[][..]),
        Work::Failed => (worker_failed(page), &[][..]),
        Work::Done(None) => (problem(language.translate(words::TOO_LARGE)), &[][..]),
        Work::Done(Some(lines)) => {
            let has_effect = lines.iter().any(|line| !line.starts_with("never "));
            let text = if has_effect { words::PROPOSED } else { words::NO_DIFFERENCE };
            (hint(language.translate(text)), &lines[..])
        }
    };
    let own = goal.iter().map(|line| &line.condition).filter(|line| !proposed.contains(line));
    html! {
        <>
            <div class="editor-status" aria-live="polite">{ status }</div>
            <ul class="editor-lines">
                { for proposed.iter().chain(own).map(|text| line(editor, text, page)) }
            </ul>
            if goal.len() < MAX_GOAL_LINES {
                { form(editor, page) }
            }
        </>
    }
}

/// Words the problem with a goal line, with its suggestions.
pub(super) fn refusal(language: Language, problem: &InputError) -> String {
    language.suggesting(&language.problem(problem), &problem.instead)
}

/// Draws a goal line with its checkbox, and a field for the author's words once it is chosen.
fn line(editor: &Editor, text: &str, page: &Page<Action>) -> Html {
    let (language, draft) = (page.language, &editor.draft);
    let goal = &draft.exercise.goal;
    let index = goal.iter().position(|line| line.condition == text);
    let sentence = match draft.read_line(text) {
        Ok(line) => html! { <span>{ condition(language, &draft.solved.config, &line) }</span> },
        Err(problem) => {
            html! { <span class="editor-problem">{ refusal(language, &problem) }</span> }
        }
    };
    // Translators: the text is a condition of the goal.
    let label = say!(language, "{text}: In your own words (optional)");
    html! {
        <li key={text} class={classes!(index.map(|_| "chosen"))}>
            <label>
                <input
                    type="checkbox"
                    checked={index.is_some()}
                    disabled={index.is_none() && goal.len() >= MAX_GOAL_LINES}
                    onchange={page.on::<Event>(Action::ToggleLine(text.to_owned()))}
                />
                { sentence }
                <code>{ text }</code>
            </label>
            if let Some(index) = index {
                <input
                    class="field"
                    aria-label={label}
                    placeholder={language.translate(words::OWN_WORDS)}
                    maxlength={MAX_GOAL_CHARS.to_string()}
                    value={editor.shown(&goal[index].words, language).to_owned()}
                    oninput={typed(page, move |text| Action::Write(Text::Words(index), text))}
                />
            }
        </li>
    }
}

fn form(editor: &Editor, page: &Page<Action>) -> Html {
    let (language, (text, refused)) = (page.language, &editor.line);
    let onsubmit = page.submit(Action::AddLine);
    let form = |(form, meaning): (&'static str, crate::shared::words::Text)| {
        html! { <li key={form}><code>{ form }</code>{ " " }{ language.translate(meaning) }</li> }
    };
    let queries: Vec<_> =
        topics(editor.draft.solved.config.lab()).iter().map(|it| it.word).collect();
    html! {
        <>
            <form class="editor-row" {onsubmit}>
                <input
                    class="field"
                    aria-label={language.translate(words::OWN_LINE)}
                    aria-invalid={refused.is_some().to_string()}
                    placeholder={language.translate(words::OWN_LINE)}
                    autocapitalize="none"
                    spellcheck="false"
                    maxlength={MAX_GOAL_CHARS.to_string()}
                    value={text.clone()}
                    oninput={typed(page, Action::TypeLine)}
                />
                <button class="button">{ language.translate(words::ADD) }</button>
            </form>
            if let Some(refused) = refused {
                { problem(&refusal(language, refused)) }
            }
            <details class="editor-hint">
                <summary>{ language.translate(words::SYNTAX) }</summary>
                <ul>{ for words::FORMS.into_iter().map(form) }</ul>
                <p>
                    { language.translate(words::QUERIES) }{ " " }
                    <code>{ queries.join(", ") }</code>
                </p>
            </details>
        </>
    }
}
