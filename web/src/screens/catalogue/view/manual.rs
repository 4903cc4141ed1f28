//! The sections of the manual among the hits of a search.

use yew::prelude::*;

use crate::screens::catalogue::manual::{Manual, Section};
use crate::screens::catalogue::view::hits::marked;
use crate::screens::catalogue::view::{Context, item, to_view};
use crate::screens::screen::Screen;
use crate::shared::ui::{manual, site};
use crate::shared::words::{Language, tr};

/// Draws the sections that a search has found under their heading, if there are any.
pub(super) fn hits(context: &Context<'_>) -> Html {
    html! {
        if context.find.sections.all().next().is_some() {
            <section><h3>{ heading(context.page.language) }</h3>{ list(context) }</section>
        }
    }
}

/// Says that the search for `text` lacks the manual, if its index did not come.
pub(super) fn absence(Context { find, page, .. }: &Context<'_>, text: &str) -> Html {
    let language = page.language;
    html! {
        if matches!(find.manual, Manual::Absent) {
            <div class="other-searches manual-absent">
                <p role="status">
                    { tr!(language, "The manual could not be searched. It needs a network.") }
                </p>
                { to_view(page, "button", Screen::search(text), tr!(language, "Try again").into()) }
            </div>
        }
    }
}

pub(super) fn heading(language: Language) -> String {
    manual::labelled(language, tr!(language, "Manual"))
}

/// Draws each section's heading, and below it the headings that lead there.
pub(super) fn list(Context { find, .. }: &Context<'_>) -> Html {
    let line = |section: &'static Section| {
        let is_chosen = find.chosen.is_none() && find.sections.leader() == Some(section);
        let class = classes!("found-other", "found-section", is_chosen.then_some("chosen-story"));
        let path = section.path();
        let link = html! {
            <a {class} href={site::address_of(&path)} lang="en" hreflang="en">
                <b>{ marked(&section.heading, &find.hits.query) }</b>
                <small>{ marked(&section.above, &find.hits.query) }</small>
            </a>
        };
        item(&path, link)
    };
    html! { <ul>{ for find.sections.all().map(line) }</ul> }
}
