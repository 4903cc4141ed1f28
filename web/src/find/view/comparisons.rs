//! The comparisons of protocols: on the shelves, among the hits of a search, and in the course.

use lockstep_core::comparison::Story;
use yew::prelude::*;

use crate::find::catalogue::{Shelf, Week};
use crate::find::query::{Query, Words};
use crate::find::register::comparisons::{LABS, NAME, TERMS, TOPIC};
use crate::find::view::{item, to_view};
use crate::find::{Action, Shown};
use crate::ui::Page;
use crate::words::Language;

/// Lists the comparisons that a search finds, by their questions, names and common terms.
pub(in crate::find) fn found(query: &Query) -> Vec<Story> {
    let is_found = |story: &Story| {
        let question = story.script().question;
        let texts = [NAME, TERMS, Language::ALL.map(|language| language.text(&question))];
        query.is_in(&Words::of(&format!("{} {}", texts.as_flattened().join(" "), story.name)))
    };
    Story::all().filter(is_found).collect()
}

/// Lists the comparisons that belong to a week of the course.
pub(in crate::find) fn of_week(week: &Week) -> impl Iterator<Item = Story> {
    let is_its_week = week.topics.iter().any(|topic| std::ptr::eq(*topic, TOPIC));
    Story::all().filter(move |_| is_its_week)
}

/// Draws the link to the first comparison as an item of a shelf's topics, if it belongs there.
pub(super) fn on_shelf(shelf: &Shelf, page: &Page<Action>) -> Option<Html> {
    let first = Story::all().next().filter(|_| LABS.contains(&shelf.labs[0]))?;
    let shown = Shown::Comparison(first.short_link());
    Some(item("comparisons", to_view(page, "topic", shown, page.language.both(NAME).into())))
}

/// Draws the link to a comparison as an item of a list.
pub(super) fn link(story: Story, class: &'static str, page: &Page<Action>) -> Html {
    let question = html! { <span>{ page.language.text(&story.script().question) }</span> };
    item(story.name, to_view(page, class, Shown::Comparison(story.short_link()), question))
}

/// Draws the comparisons as a section of the printed list of all stories.
pub(super) fn printed(language: Language) -> Html {
    let line = |story: Story| {
        let href = format!("#{}", story.short_link());
        item(story.name, html! { <a {href}>{ language.text(&story.script().question) }</a> })
    };
    html! {
        <section key="comparisons">
            <h3>{ language.both(NAME) }</h3>
            <ul>{ for Story::all().map(line) }</ul>
        </section>
    }
}

/// Draws the comparisons that a search has found, if there are any.
pub(super) fn hits(stories: &[Story], page: &Page<Action>) -> Html {
    html! {
        if !stories.is_empty() {
            <section class="found-comparisons">
                <h3>{ page.language.both(NAME) }</h3>
                <ul>{ for stories.iter().map(|story| link(*story, "found-comparison", page)) }</ul>
            </section>
        }
    }
}
