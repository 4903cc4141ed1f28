//! Tests that no sentence is written out in both the core and the page.

use std::collections::BTreeSet;
use std::fs;

use crate::tidy::sources;

/// The page's texts with the files that use them. Another test keeps the template current.
const TEMPLATE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/locales/page/template.pot");

/// The fewest words of a sentence. Shorter labels can be equal by chance.
const MIN_WORDS: usize = 4;

/// The texts that may stand in both.
const EXCEPTIONS: [&str; 17] = [
    // Reasons in the kernel and in the lock protocol, which do not depend on `lockstep-words`. The
    // page has its own wording for the other reasons of the same lists.
    "the node is down",
    "the node is up",
    "the node is paused",
    "the node is not paused",
    "the node is not lying",
    "the message has too many copies",
    "it is already so",
    "expected lock, try, upgrade, downgrade, release, write, read, work or repeat",
    "expected s (shared) or x (exclusive)",
    "this token is too large",
    "there is nothing to repeat",
    // Headings and table cells in the command line's own program, which the page cannot import.
    "If it is lost",
    "Why the leader changed",
    "no leader in {} of {} runs",
    "keeps a stalled leader",
    "a majority may not elect",
    "worse on your script",
];

/// Returns a text without the names of its placeholders, or `None` if it is no sentence.
fn sentence(text: &str) -> Option<String> {
    let pieces = text.split('{').map(|piece| piece.split_once('}').map_or(piece, |it| it.1));
    let text = Vec::from_iter(pieces).join("{}");
    let words = text.split(' ').filter(|word| word.contains(char::is_alphabetic));
    (words.count() >= MIN_WORDS).then_some(text)
}

/// Lists the quoted texts of Rust source or of a catalogue, with their escapes as written.
fn literals(source: &str) -> Vec<String> {
    let (mut found, mut open) = (Vec::new(), None::<String>);
    for line in source.lines() {
        let line = line.trim_start().replace(r"'\\'", "").replace("'\"'", "");
        let mut letters = line.chars().peekable();
        while let Some(letter) = letters.next() {
            match (letter, &mut open) {
                ('/', None) if letters.peek() == Some(&'/') => break,
                ('"', None) => open = Some(String::new()),
                (_, None) => {}
                ('"', Some(_)) => found.extend(open.take()),
                // A backslash at the end of a line only continues the text.
                ('\\', Some(text)) => text.extend(letters.next().map(|it| format!("\\{it}"))),
                (_, Some(text)) => text.push(letter),
            }
        }
    }
    found
}

fn sentences_of_the_page() -> BTreeSet<String> {
    let template = fs::read_to_string(TEMPLATE).unwrap();
    let entries = template.split("\n\n").filter(|entry| entry.contains("#: web/"));
    let lines = entries.flat_map(str::lines).filter(|line| line.starts_with("msgid"));
    lines.flat_map(literals).filter_map(|text| sentence(&text)).collect()
}

#[test]
fn no_sentence_stands_in_both_the_core_and_the_page() {
    let of_page = sentences_of_the_page();
    let (mut repeated, mut unused) = (Vec::new(), BTreeSet::from(EXCEPTIONS));
    for (path, source) in sources() {
        if !path.starts_with("core/") || path.contains("/tests") {
            continue;
        }
        let source = source.split("\n#[cfg(test)]\nmod tests {").next().unwrap();
        let of_core = literals(source).into_iter().filter_map(|text| sentence(&text));
        for text in of_core.filter(|text| of_page.contains(text)) {
            unused.remove(text.as_str());
            if !EXCEPTIONS.contains(&text.as_str()) {
                repeated.push(format!("{path}: {text}"));
            }
        }
    }
    assert!(
        repeated.is_empty(),
        "keep these only in the core (docs/translating.md): {repeated:#?}"
    );
    assert!(unused.is_empty(), "remove these from `EXCEPTIONS`: {unused:#?}");
}

#[test]
fn a_sentence_is_found_across_lines_and_whatever_its_placeholders() {
    let source = r#"
        // "this is only a comment"
        f('"', "too short", "{} has \"won\" \
            in term {term}.");
    "#;
    let found = Vec::from_iter(literals(source).iter().filter_map(|text| sentence(text)));
    assert_eq!(found, [sentence(r#"{node} has \"won\" in term {number}."#).unwrap()]);
}
