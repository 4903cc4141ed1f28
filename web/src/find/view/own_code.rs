//! The ways to test one's own code, among the hits of a search: the editor for JavaScript, and the
//! view of logs for any other language.

use yew::prelude::*;

use crate::find::query::{Query, Words};
use crate::find::view::to_view;
use crate::find::{Action, Shown};
use crate::ui::Page;
use crate::words::choose;
use crate::write::list;

/// Tells whether a search finds them. The name of a protocol alone asks for its stories.
pub(super) fn is_found(query: &Query) -> bool {
    let terms = Words::of(list::TERMS);
    query.is_in(&Words::of(&[list::TERMS, list::SUBJECTS].join(" ")))
        && query.words().any(|word| word.is_in(&terms))
}

/// Draws them, if a search finds them.
pub(super) fn hit(query: &Query, page: &Page<Action>) -> Html {
    let [here, elsewhere, logs] = choose!(
        page.language,
        [
            "Implement a node in JavaScript, from echo to Raft, and test it under faults.",
            "In another language, have your program write the trace format.",
            "Check a trace",
        ],
        [
            "Implementasikan node dalam JavaScript, dari echo sampai Raft, lalu uji.",
            "Dalam bahasa lain, buat program Anda menulis format trace.",
            "Periksa trace",
        ],
    );
    let (href, [title, _]) = (format!("#{}", list::ADDRESS), list::door(page.language));
    html! {
        if is_found(query) {
            <div class="found-code">
                <a class="button strong" {href}>{ title }</a>
                <p>{ here }</p>
                { to_view(page, "button", Shown::Logs, logs.into()) }
                <p>{ elsewhere }</p>
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_editor_is_found_by_what_one_does_in_it() {
        let english = ["implement raft", "test my code", "javascript", "maelstrom"];
        for text in english.into_iter().chain(["implementasi raft", "uji kode saya"]) {
            assert!(is_found(&Query::of(text)), "{text}");
        }
        assert!(!is_found(&Query::of("raft")) && !is_found(&Query::of("leader election")));
    }
}
