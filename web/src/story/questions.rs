//! The other stories, as the questions that they answer.

use std::cmp::Reverse;

use lockstep_core::lab::Lab;
use lockstep_core::scenario::Source;
use lockstep_core::scenario::gallery::{Incident, Section, Story};
use yew::prelude::*;

use crate::labs::openings;
use crate::story::Action;
use crate::story::source::source;
use crate::story::words::TellWord;
use crate::ui::Page;
use crate::words::Language;

/// Opens a story with a click.
fn click(open: &Callback<Story>, story: Story) -> Callback<MouseEvent> {
    open.reform(move |_| story)
}

/// Beside the page's first question: the way into the tour, three others, and the way to all.
pub(crate) fn first(page: &Page<Action>, open: &Callback<Story>, tour: Html) -> Html {
    let card = |(story, question): (Story, &'static str)| {
        html! {
            <li key={story.name()}>
                <button class="question-card" onclick={click(open, story)}>
                    <b>{ question }</b>
                    <small>{ page.language.lab(story.section().lab()) }</small>
                </button>
            </li>
        }
    };
    html! {
        <aside class="openings">
            <div class="tour-entry">{ tour }</div>
            <h2>{ page.language.telling(TellWord::OrAsk) }</h2>
            <ul>{ for openings(page.language).into_iter().map(card) }</ul>
            <button class="button" onclick={page.on::<MouseEvent>(Action::List)}>
                { page.language.telling(TellWord::All) }
            </button>
        </aside>
    }
}

thread_local! {
    /// What has happened, the latest first, with what its files say of it: they are read once.
    static INCIDENTS: Vec<(Story, Source)> = {
        let stories = Incident::ALL.into_iter().map(Story::Happened);
        let told = stories.filter_map(|story| Some((story, story.scenario().source?)));
        let mut told: Vec<_> = told.collect();
        told.sort_by_key(|(_, source)| Reverse(source.date));
        told
    };
}

/// What has happened: when, the report, and the run that shows its mechanism.
pub(crate) fn happened(language: Language, open: &Callback<Story>) -> Html {
    let card = |(story, report): &(Story, Source)| {
        html! {
            <li key={story.name()} class="question-card">
                <button class="event-title" onclick={click(open, *story)}>
                    { language.story(*story) }
                </button>
                { source(report, language) }
            </li>
        }
    };
    html! {
        <section class="happened">
            <h2>{ language.story_section(Section::Happened(Lab::Raft)) }</h2>
            <ul>{ INCIDENTS.with(|all| all.iter().map(card).collect::<Html>()) }</ul>
        </section>
    }
}

/// Every story, by what it is about.
pub(crate) fn all(language: Language, open: &Callback<Story>) -> Html {
    let card = |story: Story| {
        html! {
            <li key={story.name()}>
                <button class="question-card" onclick={click(open, story)}>
                    <b>{ language.story(story) }</b>
                    <small>{ language.story_question(story) }</small>
                </button>
            </li>
        }
    };
    let section = |section: Section| {
        let title = language.story_section(section);
        let stories = Story::ALL.into_iter().filter(|story| story.section() == section);
        html! {
            <section key={title.clone()}>
                <h2>{ title }</h2>
                <ul>{ for stories.map(card) }</ul>
            </section>
        }
    };
    let others = Section::ALL.into_iter().filter(|one| !matches!(one, Section::Happened(_)));
    html! {
        <>
            { happened(language, open) }
            { for others.map(section) }
        </>
    }
}
