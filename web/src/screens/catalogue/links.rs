//! The search results that are not in the catalogue: the editor for own code, and the view of logs.

use crate::screens::catalogue::query::{Query, Words, versions};
use crate::screens::code_editor::list;
use crate::screens::screen::Screen;
use crate::shared::words::{Text, text};

/// The words by which a search finds the view of logs.
const LOG_TERMS: Text =
    // Translators: Search terms, separated by commas. Add or drop any.
    text!(
        "own logs, trace, recording, history, etcd, Jepsen, Maelstrom, Porcupine, import, upload, \
         journalctl, kubectl",
        context = "search terms"
    );

/// Returns the words of some lists of terms, in the languages that a search covers.
fn words(query: &Query, lists: &[Text]) -> Words {
    let lists: Vec<_> = lists.iter().flat_map(|list| versions(query.language, *list)).collect();
    Words::of(query.language, &lists.join(" "))
}

/// Tells whether a search finds the view of logs.
pub(super) fn finds_logs(query: &Query) -> bool {
    query.is_in(&words(query, &[LOG_TERMS]))
}

/// Tells whether a search finds the editor. A protocol's name alone asks for its stories.
pub(super) fn finds_own_code(query: &Query) -> bool {
    let terms = words(query, &[list::TERMS]);
    query.is_in(&words(query, &[list::TERMS, list::SUBJECTS]))
        && query.words().any(|word| word.is_in(&terms))
}

/// Lists the fragments of those that a search finds, in the order in which they are shown.
pub(super) fn found(query: &Query) -> Vec<String> {
    let editor = finds_own_code(query).then(|| list::ADDRESS.to_owned());
    editor.into_iter().chain(finds_logs(query).then(|| Screen::Logs.fragment())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::words::Language;

    #[test]
    fn the_editor_finds_own_code_by_what_one_does_in_it() {
        let english = ["implement raft", "test my code", "javascript", "maelstrom"];
        for text in english.into_iter().chain(["implementasi raft", "uji kode saya"]) {
            assert!(finds_own_code(&Query::of(Language::indonesian(), text)), "{text}");
        }
        assert!(
            !finds_own_code(&Query::of(Language::indonesian(), "raft"))
                && !finds_own_code(&Query::of(Language::indonesian(), "leader election"))
        );
    }
}
