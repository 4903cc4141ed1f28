//! The answer to a search without results: the subject is absent, or other searches may help.

use yew::prelude::*;

use crate::screens::catalogue::Action;
use crate::screens::catalogue::absent::Absent;
use crate::screens::catalogue::hints::hints;
use crate::screens::catalogue::hits::nearest;
use crate::screens::catalogue::view::hits::hit;
use crate::screens::catalogue::view::{Context, item, to_search, to_view};
use crate::screens::screen::Screen;
use crate::shared::ui::Page;
use crate::shared::words::tr;

pub(super) fn no_hits(context: &Context<'_>, text: &str) -> Html {
    let Context { find, page, .. } = context;
    let (answer, stories) = match find.hits.absent {
        Some(subject) => (absent(subject, page), subject.nearest.to_vec()),
        None => (no_match(text, page), nearest(page.language, text)),
    };
    let near = |story| hit(context, story);
    let browse = tr!(page.language, "Browse all stories");
    html! {
        <div class="no-hits">
            { answer }
            if !stories.is_empty() {
                <h4>{ tr!(page.language, "Nearest in Lockstep") }</h4>
                <ul class="nearest">{ for stories.into_iter().map(near) }</ul>
            }
            { to_view(page, "button", Screen::Catalogue, browse.into()) }
        </div>
    }
}

fn absent(subject: &Absent, page: &Page<Action>) -> Html {
    let language = page.language;
    html! {
        <>
            <h3>{ language.lacks(language.translate(subject.name)) }</h3>
            <p class="difference">{ language.translate(subject.difference) }</p>
        </>
    }
}

fn no_match(text: &str, page: &Page<Action>) -> Html {
    let hints = hints(page.language, text);
    let hint = |hint: &String| item(hint, to_search(page, "button strong", hint));
    html! {
        <>
            <h3>{ page.language.nothing_on(text.trim()) }</h3>
            if !hints.is_empty() {
                <div class="other-searches">
                    <p>{ tr!(page.language, "Try instead:") }</p>
                    <ul>{ for hints.iter().map(hint) }</ul>
                </div>
            }
        </>
    }
}
