//! The answer to a search without results: the subject is absent, or a word is mistyped.

use yew::prelude::*;

use crate::screens::catalogue::Action;
use crate::screens::catalogue::absent::Absent;
use crate::screens::catalogue::hints::hint;
use crate::screens::catalogue::view::hits::ranked;
use crate::screens::catalogue::view::{Context, manual, to_search, to_view};
use crate::screens::screen::Screen;
use crate::shared::ui::Page;
use crate::shared::words::tr;

pub(super) fn no_hits(context: &Context<'_>, text: &str) -> Html {
    let Context { find, page, .. } = context;
    let no_match = || {
        let heading = page.language.nothing_on(text.trim());
        html! { <><h3>{ heading }</h3>{ correction(text, page) }</> }
    };
    let answer = find.hits.absent.map_or_else(no_match, |subject| absent(subject, page));
    let near = find.hits.near.iter().map(|story| ranked(context, *story));
    let browse = tr!(page.language, "Browse all stories");
    html! {
        <div class="no-hits">
            { answer }
            { manual::absence(context, text) }
            if !find.hits.near.is_empty() {
                <h4>{ tr!(page.language, "Nearest in Lockstep") }</h4>
                <ul class="nearest">{ for near }</ul>
            }
            if find.sections.all().next().is_some() {
                <h4>{ manual::heading(page.language) }</h4>
                <div class="nearest">{ manual::list(context) }</div>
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

/// Offers the search without its typing errors.
pub(super) fn correction(text: &str, page: &Page<Action>) -> Html {
    html! {
        if let Some(hint) = hint(page.language, text) {
            <div class="other-searches">
                <p>{ tr!(page.language, "Try instead:") }</p>
                { to_search(page, "button strong", &hint) }
            </div>
        }
    }
}
