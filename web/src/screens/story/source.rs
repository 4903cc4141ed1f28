//! What a run models that has happened: when it was, and the way to the report.

use lockstep_core::scenario::Source;
use yew::prelude::*;

use crate::shared::words::{Language, tr};

/// The date, and a link that leaves the page as it is.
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
