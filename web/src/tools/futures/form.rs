//! The forms for the three questions about futures, and the buttons that ask one directly.

use lockstep_core::analysis::futures::Outcome;
use lockstep_core::lab::Session;
use lockstep_core::lab::faults::Family;
use lockstep_core::lab::query::Subject;
use lockstep_core::sim::time::MILLISECOND_US;
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Text, text, tr, words};
use crate::tools::futures::{Action, Form, Mode};
use crate::tools::search::compose::{fields, is_whole};
use crate::tools::search::events::{chosen, option};

/// The offered delays between the cursor and the evaluation of a query.
const LATER_MS: [u64; 7] = [100, 250, 500, 1_000, 2_000, 5_000, 20_000];

pub(crate) fn button(class: &'static str, word: Text, action: Action, page: &Page<Action>) -> Html {
    let text = page.language.translate(word);
    html! { <button {class} onclick={page.on::<MouseEvent>(action)}>{ text }</button> }
}

/// Draws the button that asks when the failure `outcome` was decided.
pub(crate) fn from_when(outcome: Outcome, page: &Page<Action>) -> Html {
    button("button from-when-on", text!("When did it go wrong?"), Action::FromWhen(outcome), page)
}

/// Draws the button that asks when an outcome other than a failure was decided.
pub(crate) fn when_decided(outcome: Outcome, page: &Page<Action>) -> Html {
    button("button from-when-on", text!("When was it decided?"), Action::FromWhen(outcome), page)
}

/// Lists the lab's suggested failures that apply to this run, and lastly the failure of any check.
pub(crate) fn fears(session: &Session) -> Vec<Outcome> {
    let (lab, names, subjects) = (session.config().lab(), session.names(), session.subjects());
    let name = subjects.of(Subject::Name).first().map_or("", String::as_str);
    let read = |text: &&str| Outcome::read(&text.replace('…', name), lab, names).ok();
    words(lab).fears().iter().filter_map(read).chain([Outcome::Fails(None)]).collect()
}

/// Draws the form for the selected question.
pub(crate) fn form(form: &Form, run: &Run, page: &Page<Action>) -> Html {
    let (intro, asks, body) = match form.mode {
        Mode::FromWhen => (
            text!(
                "Choose an outcome of this run. Lockstep simulates 100 futures from each earlier \
                 moment to find when it was decided.",
            ),
            text!("Play the futures"),
            goal(form, run, page),
        ),
        Mode::CanHappen => (
            text!("Lockstep continues the run from here many times, each with a different seed."),
            text!("Play the futures"),
            query(form, run, page),
        ),
        Mode::GoWrong => (
            text!("Choose a failure to search for, and the faults to inject."),
            text!("Look for it"),
            fear(form, run, page),
        ),
    };
    let is_too_soon = form.mode == Mode::FromWhen && run.session.steps() == 0;
    let intro = if is_too_soon {
        text!("Nothing has happened yet. Play the run up to what you want to ask about.")
    } else {
        intro
    };
    let disabled =
        is_too_soon || form.mode != Mode::CanHappen && !is_whole(&form.draft, &run.session);
    html! {
        <div class="compose">
            <p class="nothing">{ page.language.translate(intro) }</p>
            { body }
            <button class="primary" {disabled} onclick={page.on::<MouseEvent>(Action::Ask)}>
                { page.language.translate(asks) }
            </button>
        </div>
    }
}

/// Draws the fields for an arbitrary condition.
fn goal(form: &Form, run: &Run, page: &Page<Action>) -> Html {
    let is_plain_fact = Outcome::of(form.draft.clone(), true).is_fact_at_any_time();
    let any_time = tr!(page.language, "at any time, not only at the end");
    html! {
        <div class="compose">
            { fields(&form.draft, run, &page.of(Action::Edit)) }
            if is_plain_fact {
                { tick(any_time, form.any_time, Action::AnyTime(!form.any_time), page) }
            }
        </div>
    }
}

/// Draws the fields for the query, and for the time at which futures answer it.
fn query(form: &Form, run: &Run, page: &Page<Action>) -> Html {
    let (language, lab) = (page.language, run.session.config().lab());
    let asked = |query: &String| option(query, language.question(lab, query), *query == form.query);
    let later = LATER_MS.map(|time_ms| time_ms * MILLISECOND_US).map(|later_us| {
        option(&later_us.to_string(), language.later(later_us), later_us == form.later_us)
    });
    let choose = |query| Some(Action::Query(query));
    let wait = |later_us: String| later_us.parse().ok().map(Action::Later);
    let question = text!("Question to ask each future");
    html! {
        <>
            { list(question, form.queries.iter().map(asked).collect(), choose, page) }
            { list(text!("When to check the answer"), later.into(), wait, page) }
        </>
    }
}

/// Draws the fields for the failure to search for, and for the allowed faults.
fn fear(form: &Form, run: &Run, page: &Page<Action>) -> Html {
    let (language, outcome, mut all) = (page.language, form.outcome(), fears(&run.session));
    if !all.contains(&outcome) {
        all.push(outcome.clone());
    }
    let item = |(nth, one): (usize, &Outcome)| {
        option(&nth.to_string(), language.goal(&run.session, one), *one == outcome)
    };
    let options = all.iter().enumerate().map(item).collect();
    let choose = move |nth: String| all.get(nth.parse::<usize>().ok()?).cloned().map(Action::Fear);
    let allow = |it| tick(language.family(it), form.allowed().has(it), Action::Allow(it), page);
    html! {
        <>
            { list(text!("Failure to search for"), options, choose, page) }
            <details>
                <summary>{ tr!(language, "Something else") }</summary>
                { goal(form, run, page) }
            </details>
            <div class="families" role="group" aria-label={tr!(language, "Allowed faults")}>
                { for Family::ALL.map(allow) }
            </div>
        </>
    }
}

fn list(
    label: Text,
    options: Vec<Html>,
    choose: impl Fn(String) -> Option<Action> + 'static,
    page: &Page<Action>,
) -> Html {
    let (label, onchange) = (page.language.translate(label), chosen(page, choose));
    let list = html! { <select class="field" aria-label={label}>{ for options }</select> };
    inputs::select(onchange, list)
}

fn tick(text: &'static str, checked: bool, action: Action, page: &Page<Action>) -> Html {
    html! {
        <label key={text} class="ticked">
            <input type="checkbox" {checked} onchange={page.on::<Event>(action)} />
            { text }
        </label>
    }
}
