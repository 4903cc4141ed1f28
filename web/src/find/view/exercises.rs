//! The exercises: as a view of their own, among the hits of a search, and in the course.

use yew::prelude::*;

use crate::exercise::list::{self, Entry};
use crate::find::catalogue::Week;
use crate::find::progress::Progress;
use crate::find::query::{Query, Words};
use crate::find::register::topic_of_exercise;
use crate::find::view::{item, to_view};
use crate::find::{Action, Shown};
use crate::ui::Page;
use crate::words::{Language, choose};
use crate::write;

/// The words that find every exercise.
const TERMS: &str = "exercise homework assignment latihan tugas";

pub(super) fn head(page: &Page<Action>) -> Html {
    let [practice, lecturers, make, mark] = choose!(
        page.language,
        ["Practice questions", "For lecturers:", "Make an exercise", "Mark a class"],
        ["Latihan soal", "Untuk dosen:", "Buat latihan", "Nilai satu kelas"],
    );
    let onclick = page.on::<MouseEvent>(Action::MakeExercise);
    html! {
        <header class="finder-head exercises-head">
            <h2>{ list::heading(page.language) }</h2>
            { to_view(page, "button strong", Shown::Practice, practice.into()) }
            <a class="button strong" href={format!("#{}", write::list::ADDRESS)}>
                { write::list::door(page.language)[0] }
            </a>
            <p>
                <span>{ lecturers }</span>
                <button class="button" {onclick}>{ make }</button>
                { to_view(page, "button", Shown::Marking, mark.into()) }
            </p>
        </header>
    }
}

pub(super) fn all(progress: &Progress, page: &Page<Action>) -> Html {
    let find_bug = page.dispatch.reform(Action::FindBug);
    let is_solved = |name: &str| progress.is_solved(name);
    html! {
        <>
            { list::by_lab(page.language, &is_solved, &find_bug) }
            { write::list::cards(page.language, &is_solved) }
        </>
    }
}

/// Tells whether a search finds an exercise, by its texts, its lab or its topic.
fn is_found(entry: &Entry, query: &Query) -> bool {
    let of_topic = topic_of_exercise(entry.built_in.name).map(|topic| [topic.name, topic.terms]);
    let own = Language::ALL.map(|language| {
        [language.text(&entry.title), language.text(&entry.task), language.lab(entry.built_in.lab)]
    });
    let texts = own.into_iter().flatten().chain(of_topic.into_iter().flatten().flatten());
    let texts: Vec<&str> = texts.chain([entry.built_in.name, TERMS]).collect();
    query.is_in(&Words::of(&texts.join(" ")))
}

/// Lists the names of the exercises that a search finds.
pub(in crate::find) fn found(query: &Query) -> Vec<&'static str> {
    let entries = list::entries();
    entries.iter().filter(|it| is_found(it, query)).map(|it| it.built_in.name).collect()
}

/// Draws the exercises with these names, if there are any.
pub(super) fn hits(names: &[&str], progress: &Progress, language: Language) -> Html {
    let entries = list::entries();
    let found = entries.iter().filter(|entry| names.contains(&entry.built_in.name));
    let cards = found.map(|entry| entry.card(progress.is_solved(entry.built_in.name), language));
    html! {
        if !names.is_empty() {
            <section class="found-exercises">
                <h3>{ list::heading(language) }</h3>
                <ul class="exercise-cards">{ for cards }</ul>
            </section>
        }
    }
}

/// Tells whether an exercise belongs to a week of the course.
pub(in crate::find) fn is_of(week: &Week, entry: &Entry) -> bool {
    let topic = topic_of_exercise(entry.built_in.name);
    topic.is_some_and(|topic| week.topics.iter().any(|other| std::ptr::eq(*other, topic)))
}

/// Draws the links to the exercises of a week.
pub(super) fn of_week(week: &Week, progress: &Progress, language: Language) -> Html {
    let link = |entry: &Entry| {
        let (name, title) = (entry.built_in.name, language.text(&entry.title));
        let tick = list::tick(progress.is_solved(name), language);
        item(name, html! { <a href={format!("#{}", entry.fragment())}>{ title }{ tick }</a> })
    };
    html! { <ul>{ for list::entries().iter().filter(|it| is_of(week, it)).map(link) }</ul> }
}
