//! Draws the parts of a course's lab: a button for each, with its verdict so far.

use lockstep_core::labs::code::Part;
use lockstep_core::labs::code::part::{Selection, Verdict};
use yew::prelude::*;

use crate::screens::code_editor::go::Action;
use crate::screens::code_editor::go::view::Page;
use crate::screens::code_editor::{self, Writing};
use crate::shared::words::{Language, say, sentences, tr};

/// Draws the row of parts, if the program has any.
pub(super) fn row(writing: &Writing, page: &Page) -> Html {
    let (language, Some(chosen)) = (page.language, writing.parts()) else {
        return Html::default();
    };
    let verdicts = writing.verdicts();
    let button = |selection: Selection, label: Html| {
        let onclick = page.on::<MouseEvent>(code_editor::Action::Go(Action::Select(selection)));
        let (key, pressed) = (format!("{selection:?}"), (selection == chosen).to_string());
        html! { <button {key} class="button" aria-pressed={pressed} {onclick}>{ label }</button> }
    };
    let part = |part: Part| {
        let verdict = verdicts.map_or(Verdict::Untested, |it| it.0[part as usize]);
        button(Selection::Only(part), label(part, verdict, language))
    };
    let all = button(Selection::All, Html::from(tr!(language, "All parts")));
    let is_passing = writing.test.as_ref().is_some_and(|test| test.found.is_none());
    let passing = verdicts.filter(|it| is_passing && it.0.contains(&Verdict::Passes));
    let status = passing.map(|verdicts| {
        let goes_on = say!(language, "The test goes on until a run fails, or you stop it.");
        sentences([verdicts.wording(language), goes_on])
    });
    html! {
        <div class="go-parts">
            <div role="group" aria-label={tr!(language, "Parts to test")}>
                { for [all].into_iter().chain(Part::ALL.map(part)) }
            </div>
            <p role="status">{ status.unwrap_or_default() }</p>
        </div>
    }
}

fn label(part: Part, verdict: Verdict, language: Language) -> Html {
    let (sign, said) = match verdict {
        Verdict::Passes => ("✓", tr!(language, "passed", context = "state of a challenge")),
        Verdict::Fails => ("✕", tr!(language, "failed", context = "state of a lab's part")),
        Verdict::NotBegun | Verdict::Unfinished | Verdict::Untested => ("", ""),
    };
    html! {
        <>
            <b>{ part.name() }</b>
            <span>{ " " }{ part.subject(language) }</span>
            if !sign.is_empty() {
                <i class={verdict.name()} role="img" aria-label={said}>{ sign }</i>
            }
        </>
    }
}
