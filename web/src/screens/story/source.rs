//! The date and the report of the real outage that a story models.

use lockstep_core::scenario::Source;
use yew::prelude::*;

use crate::shared::words::{Language, tr};

/// Draws the date, and a link that opens the report in a new tab.
pub(crate) fn source(source: &Source, language: Language) -> Html {
    let Source { date, url } = source;
    html! {
        <small class="source">
            <time datetime={date.to_string()}>{ language.date(*date) }</time>
            <a
                href={url.clone()}
                title={url.clone()}
                target="_blank"
                rel="noopener noreferrer"
            >
                { tr!(language, "Report", context = "noun") }
            </a>
        </small>
    }
}
