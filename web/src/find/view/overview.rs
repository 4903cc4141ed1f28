//! The first sight: for each lab a picture, a question that plays at once, and its topics.

use lockstep_core::scenario::gallery::Story;
use yew::prelude::*;

use crate::find::catalogue::{Group, Shelf};
use crate::find::progress::Progress;
use crate::find::register::SHELVES;
use crate::find::view::progress::{mark, summary};
use crate::find::view::{address, comparisons, item, logs, to_search, to_story, to_view};
use crate::find::words::FindWord;
use crate::find::{Action, Shown};
use crate::story::reports::report;
use crate::ui::Page;
use crate::ui::icons::{icon, paths};
use crate::ui::licenses;
use crate::words::Language;

pub(super) fn overview(progress: &Progress, page: &Page<Action>) -> Html {
    html! {
        <>
            <div class="overview">
                { summary(progress, page) }
                { shelves(page) }
                { other_labs(page) }
                { incidents(progress, page) }
                { licenses::link(page.language) }
            </div>
            { printed(page.language) }
        </>
    }
}

/// The labs, side by side.
pub(super) fn shelves(page: &Page<Action>) -> Html {
    let card = |shelf: &'static Shelf| item(shelf.opening.name(), card(shelf, page));
    html! { <ul class="shelves">{ for SHELVES.iter().map(card) }</ul> }
}

fn card(shelf: &'static Shelf, page: &Page<Action>) -> Html {
    let language = page.language;
    let opening = html! {
        <>
            <svg class="shelf-picture" viewBox="0 0 200 100" aria-hidden="true">
                { (shelf.picture)() }
            </svg>
            <span class="shelf-play">{ icon(paths::PLAY) }</span>
            <b>{ language.in_list(shelf.opening) }</b>
        </>
    };
    let topic = |group| {
        let name = language.group(group);
        item(&name, to_search(page, "topic", &name))
    };
    let rules = Group::Rules(shelf);
    let label = language.break_one_of(rules.stories().len());
    let rules =
        to_view(page, "topic rules-link", Shown::search(&language.group(rules)), label.into());
    let topics = shelf.groups().map(topic).chain(comparisons::on_shelf(shelf, page));
    html! {
        <>
            <h3>{ to_search(page, "shelf-name", language.shelf(shelf)) }</h3>
            { to_story(page, "shelf-opening", shelf.opening, opening) }
            <ul class="topics">{ for topics.chain([item("rules", rules)]) }</ul>
        </>
    }
}

/// Links to the labs that have no shelf.
fn other_labs(page: &Page<Action>) -> Html {
    let link = |group| {
        let name = page.language.group(group);
        item(&name, to_search(page, "button", &name))
    };
    html! { <ul class="other-labs">{ for Group::unshelved().map(link) }</ul> }
}

fn incidents(progress: &Progress, page: &Page<Action>) -> Html {
    let language = page.language;
    let card = |story: Story| {
        let date = report(story).map(|report| language.date(report.date)).unwrap_or_default();
        let seen = mark(progress, story, language);
        let content =
            html! { <><small>{ date }{ seen }</small><b>{ language.story(story) }</b></> };
        item(story.name(), to_story(page, "incident", story, content))
    };
    html! {
        <>
            <div class="reported-head">
                <h3>{ language.group(Group::Incidents) }</h3>
                <p>{ language.find(FindWord::Reports) }</p>
                { logs::link("every-question own-logs", page) }
                { to_search(page, "every-question", language.find(FindWord::All)) }
            </div>
            <ul class="reported">{ for Group::Incidents.stories().into_iter().map(card) }</ul>
        </>
    }
}

/// On paper no topic can be pressed, so all questions stand there, each with its address.
fn printed(language: Language) -> Html {
    let line = |story: Story| {
        let content = html! { <a href={address(story)}>{ language.in_list(story) }</a> };
        item(story.name(), content)
    };
    let section = |group: Group| {
        let heading = language.heading(group);
        html! {
            <section key={heading.clone()}>
                <h3>{ heading }</h3>
                <ul>{ for group.stories().into_iter().map(line) }</ul>
            </section>
        }
    };
    let topics = Group::all().filter(|group| group.topic().is_some());
    html! {
        <div class="printed">
            <h2>{ format!("Lockstep: {}", language.find(FindWord::All)) }</h2>
            <div>{ for topics.map(section).chain([comparisons::printed(language)]) }</div>
        </div>
    }
}
