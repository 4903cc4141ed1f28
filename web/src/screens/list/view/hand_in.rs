//! The student number, and the link that hands in the student's work.

use lockstep_core::scenario::exercise::MAX_STUDENT_CHARS;
use yew::prelude::*;

use super::{HAND_IN, NUMBER, Picker, button, copied_link, typed};
use crate::screens::list::work::{Gathered, Work};
use crate::screens::list::{Action, Following, words};
use crate::shared::words::{Language, plural, say, sentences, tr};

pub(super) fn card(picker: &Picker<'_>, following: &Following) -> Html {
    let (page, student) = (&picker.page, &picker.lists.student);
    let language = page.language;
    let title = tr!(language, "Hand in");
    let change = tr!(language, "Change", context = "verb");
    let changing = Action::TypeNumber(student.clone());
    html! {
        <section id={HAND_IN} class="card list-hand-in" aria-label={title} tabindex="-1">
            <h3>{ title }</h3>
            if student.is_empty() || picker.lists.typed_number.is_some() {
                { number_form(picker) }
            } else {
                <p class="list-student">
                    <b>{ say!(language, "Student {student}") }</b>
                    { button(page, "list-text-button", change, changing) }
                </p>
                if let Some(gathered) = following.gathering.ready() {
                    { contents(following, gathered, language) }
                    { link(picker, following, gathered) }
                } else {
                    <p>{ tr!(page.language, "Loading …") }</p>
                }
            }
        </section>
    }
}

pub(crate) fn number_form(picker: &Picker<'_>) -> Html {
    let page = &picker.page;
    let label = tr!(page.language, "Your student number");
    let take = tr!(page.language, "Use this number");
    let why = tr!(
        page.language,
        "It gives you your own variant of each exercise. This browser keeps it with your work."
    );
    html! {
        <form onsubmit={page.submit(Action::UseNumber)}>
            <label for={NUMBER}>{ label }</label>
            <input
                id={NUMBER}
                class="field"
                required=true
                autocomplete="off"
                autocapitalize="characters"
                spellcheck="false"
                maxlength={MAX_STUDENT_CHARS.to_string()}
                value={picker.lists.typed_number.clone().unwrap_or_default()}
                oninput={typed(page, Action::TypeNumber)}
            />
            <button class="button strong">{ take }</button>
            <small>{ why }</small>
        </form>
    }
}

/// Draws a line for each task that says what the link contains.
fn contents(following: &Following, gathered: &Gathered, language: Language) -> Html {
    let line = |&(index, work): &(usize, Work)| {
        let title = words::item(language, &following.list.items[index]);
        html! {
            <li key={index}>
                <bdi>{ format!("{}. {title}", index + 1) }</bdi>{ " " }
                <small>{ sentence(language, work) }</small>
            </li>
        }
    };
    html! { <ul>{ for gathered.works.iter().map(line) }</ul> }
}

fn sentence(language: Language, work: Work) -> String {
    match work {
        Work::NotStarted => say!(language, "You have not started this, so it is not in the link."),
        Work::Moves { is_reached, is_explained } => {
            let result = if is_reached {
                tr!(language, "The link has your moves, which reach the goal.")
            } else {
                tr!(language, "The link has your moves, which do not reach the goal.")
            };
            let explanation = if is_explained {
                tr!(language, "It has your explanation.")
            } else {
                tr!(language, "You have written no explanation.")
            };
            sentences([result, explanation])
        }
        Work::Code { lines } => {
            plural!(
                language,
                lines,
                "The link has your code as it is now, {lines} line.",
                "The link has your code as it is now, {lines} lines."
            )
        }
        Work::Problems { right, count, tries } => {
            say!(language, "The link has your answers. Right: {right} of {count}. Tries: {tries}.")
        }
        Work::LongCode => say!(language, "Your code is too long, so it is not in the link."),
    }
}

fn link(picker: &Picker<'_>, following: &Following, gathered: &Gathered) -> Html {
    let page = &picker.page;
    let copy = tr!(page.language, "Copy my link");
    let save = tr!(page.language, "Save as a file");
    let explains = tr!(
        page.language,
        "The link also holds your number, and how often you checked. Give it to your lecturer: \
         nothing is sent from here. After more work, copy it again.",
    );
    let too_long = tr!(page.language, "Your work is too long for one link. Shorten your code.");
    match &gathered.link {
        None => Html::default(),
        Some(Err(_)) => html! { <p class="list-trouble">{ too_long }</p> },
        Some(Ok(link)) => html! {
            <>
                <div class="list-buttons">
                    { button(page, "primary", copy, Action::CopyHandIn) }
                    { button(page, "button", save, Action::SaveHandIn) }
                </div>
                if following.shows_hand_in {
                    { copied_link(page, picker.address, link) }
                }
                <small>{ sentences([explains, page.language.not_into_pdf()]) }</small>
            </>
        },
    }
}
