//! The link to the licence notices, which `web/build/write-licenses.mjs` puts beside the page.

use yew::prelude::*;

use crate::shared::ui::site;
use crate::shared::words::{Language, tr};

/// Draws the link. It opens a new tab, so that the run stays as it is.
pub(crate) fn link(language: Language) -> Html {
    let href = site::address_of("licenses.txt");
    html! {
        <a class="licenses" {href} rel="license noopener" target="_blank">
            { tr!(language, "Licences") }
        </a>
    }
}
