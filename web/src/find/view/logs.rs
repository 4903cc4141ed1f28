//! The way to the view of one's own logs: in the overview, and among the hits of a search.

use yew::prelude::*;

use crate::find::query::{Query, Words};
use crate::find::view::to_view;
use crate::find::{Action, Shown};
use crate::ui::Page;
use crate::words::choose;

/// The words by which a search finds the view.
const TERMS: &str = "own logs, log sendiri, trace, recording, rekaman, history, riwayat, etcd, \
                     Jepsen, Maelstrom, Porcupine, import, upload, journalctl, kubectl";

/// Draws the link.
pub(super) fn link(class: &'static str, page: &Page<Action>) -> Html {
    let text = choose!(page.language, "Open your own logs", "Buka log Anda sendiri");
    to_view(page, class, Shown::Logs, text.into())
}

/// Tells whether a search finds the view.
pub(super) fn is_found(query: &Query) -> bool {
    query.is_in(&Words::of(TERMS))
}

/// Draws the link as a hit, if a search finds it.
pub(super) fn hit(query: &Query, page: &Page<Action>) -> Html {
    html! {
        if is_found(query) {
            <p class="found-logs">{ link("button strong", page) }</p>
        }
    }
}
