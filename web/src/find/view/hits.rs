//! What a search has found, with a preview of the chosen hit; or what to try instead.

use lockstep_core::scenario::gallery::Story;
use yew::prelude::*;

use crate::find::catalogue::{Group, is_rule};
use crate::find::hints::hints;
use crate::find::hits::{Hits, Listed, count, nearest};
use crate::find::query::Query;
use crate::find::view::progress::mark;
use crate::find::view::{
    address, button, comparisons, exercises, follow, item, logs, overview, own_code, to_search,
};
use crate::find::words::FindWord;
use crate::find::{Action, Find};
use crate::run::stories;
use crate::ui::Page;

pub(super) fn hits(find: &Find, text: &str, page: &Page<Action>, picture: Option<Html>) -> Html {
    let chosen = find.chosen.filter(|_| find.hits.first().is_some());
    let Some(chosen) = chosen else { return nothing(find, text, page) };
    let (Hits { best, mentions, rules, .. }, language) = (&find.hits, page.language);
    let fold = |listed: &Listed, summary: String| {
        html! {
            if !listed.is_empty() {
                <details><summary>{ summary }</summary>{ groups(find, listed, page) }</details>
            }
        }
    };
    html! {
        <div class="results">
            <div class="hit-list">
                { own_code::hit(&find.hits.query, page) }
                { groups(find, best, page) }
                { logs::hit(&find.hits.query, page) }
                { comparisons::hits(&find.comparisons, page) }
                { exercises::hits(&find.exercises, &find.progress, language) }
                { fold(mentions, language.more_mentions(count(mentions))) }
                { fold(rules, language.more_rules(count(rules))) }
            </div>
            { preview(chosen, page, picture) }
        </div>
    }
}

fn groups(find: &Find, listed: &Listed, page: &Page<Action>) -> Html {
    let (query, language) = (&find.hits.query, page.language);
    let section = |(group, stories): &(Group, Vec<Story>)| {
        let heading = language.heading(*group);
        let terms = group.topic().map_or("", |topic| language.both(topic.terms));
        let hit = |story: &Story| item(story.name(), hit(find, *group, *story, page));
        html! {
            <section key={heading.clone()}>
                <h3>{ marked(&heading, query) }{ " " }<small>{ marked(terms, query) }</small></h3>
                <ul>{ for stories.iter().map(hit) }</ul>
            </section>
        }
    };
    html! { <div>{ for listed.iter().map(section) }</div> }
}

/// A story's question, and its terms. Its sentences are never shown: they tell the answer.
fn hit(find: &Find, group: Group, story: Story, page: &Page<Action>) -> Html {
    let (query, language) = (&find.hits.query, page.language);
    let is_chosen = find.chosen == Some(story);
    // Not on entering: a list that changes under a resting pointer would choose by itself.
    let onpointermove = (!is_chosen).then(|| page.on::<PointerEvent>(Action::Choose(story)));
    html! {
        <a
            id={story.name()}
            class={classes!("found-story", is_chosen.then_some("chosen-story"))}
            href={address(story)}
            onclick={follow(page, Action::Play(story))}
            onfocus={page.on::<FocusEvent>(Action::Choose(story))}
            {onpointermove}
        >
            <b>
                { marked(language.in_list(story), query) }
                { mark(&find.progress, story, language) }
            </b>
            <small>{ marked(language.both(group.terms_of(story)), query) }</small>
        </a>
    }
}

/// A text in which the words that were searched for are marked.
fn marked(text: &str, query: &Query) -> Html {
    let is_gap = |letter: char| !letter.is_alphanumeric();
    let (mut parts, mut plain) = (Vec::new(), String::new());
    for piece in text.split_inclusive(is_gap) {
        let word = piece.trim_end_matches(is_gap);
        if query.marks(word) {
            parts.extend([std::mem::take(&mut plain).into(), html! { <mark>{ word }</mark> }]);
            plain.push_str(&piece[word.len()..]);
        } else {
            plain.push_str(piece);
        }
    }
    parts.into_iter().chain([plain.into()]).collect()
}

fn preview(story: Story, page: &Page<Action>, picture: Option<Html>) -> Html {
    let language = page.language;
    let mut steps = stories::scenario(story).notes();
    steps.retain(|step| step.branch == 0);
    let guesses = steps.iter().filter(|step| step.ask.is_some()).count();
    let title = if is_rule(story) { "" } else { language.story(story) };
    html! {
        <section class="preview" aria-label={language.find(FindWord::Preview)}>
            <p class="preview-title">{ title }</p>
            <h3>{ language.in_list(story) }</h3>
            <div class="preview-picture" inert=true>{ picture.unwrap_or_default() }</div>
            <div class="preview-ways">
                { button(page, "primary", FindWord::Play, Action::Play(story)) }
                { button(page, "button", FindWord::PrintHandout, Action::PrintHandout(story)) }
                { button(page, "button", FindWord::CopyLink, Action::CopyLink(story)) }
                <p>{ language.extent(steps.len(), guesses) }</p>
            </div>
        </section>
    }
}

fn nothing(find: &Find, text: &str, page: &Page<Action>) -> Html {
    let language = page.language;
    if !find.exercises.is_empty()
        || !find.comparisons.is_empty()
        || logs::is_found(&find.hits.query)
        || own_code::is_found(&find.hits.query)
    {
        let compared = comparisons::hits(&find.comparisons, page);
        let found = exercises::hits(&find.exercises, &find.progress, language);
        return html! {
            <div class="overview">
                { own_code::hit(&find.hits.query, page) }
                { logs::hit(&find.hits.query, page) }
                { compared }
                { found }
            </div>
        };
    }
    let hints = hints(text, language);
    let hint = |hint: &String| item(hint, to_search(page, "button strong", hint));
    let nearest = nearest(text);
    let near = |&(group, story): &(Group, Story)| item(story.name(), hit(find, group, story, page));
    html! {
        <div class="overview">
            <div class="no-hits">
                <h3>{ language.nothing_on(text.trim()) }</h3>
                if !hints.is_empty() {
                    <p>{ language.find(FindWord::TryInstead) }</p>
                    <ul>{ for hints.iter().map(hint) }</ul>
                }
                <ul class="nearest">{ for nearest.iter().map(near) }</ul>
                <p class="browse">{ language.find(FindWord::Browse) }</p>
            </div>
            { overview::shelves(page) }
        </div>
    }
}
