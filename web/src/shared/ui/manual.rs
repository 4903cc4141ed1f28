//! The links to the manual, which `web/build/manual` puts beside the page.

use yew::prelude::*;

use crate::shared::ui::site;
use crate::shared::words::{Language, say};

/// Draws a link to a page of the manual, such as `stories.html`, or with `""` to its index. The
/// link opens a new tab, so that the run stays as it is.
pub(crate) fn link(language: Language, label: &str, page: &str) -> Html {
    let href = site::address_of(&["manual/", page].concat());
    let label = labelled(language, label);
    html! { <a class="to-manual" {href} hreflang="en" target="_blank">{ label }</a> }
}

/// Adds to a label that the manual is in English, unless the page is too.
pub(crate) fn labelled(language: Language, label: &str) -> String {
    let is_english = language.tag() == Language::ENGLISH.tag();
    if is_english { label.to_owned() } else { say!(language, "{label} (in English)") }
}
