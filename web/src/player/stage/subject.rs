//! The subject of a step's sentence, which a plain picture marks: the first nodes that it names,
//! and the disks, entries and messages that it mentions.
//!
//! The marks follow the sentence as the reader sees it, in any language, and change no layout.

use std::ops::Range;

use lockstep_core::lab::NodeName;

use crate::shared::run::Run;
use crate::shared::words::{Language, say};

/// The texts that join two names into one subject, in all languages.
const JOINTS: [&str; 6] = [", ", " and ", " dan ", ", dan ", "、", " 和 "];

/// Tells whether the sentence beside a plain picture has these words, not followed by a digit.
pub(super) fn mentions(run: &Run, language: Language, words: &str) -> bool {
    let mut rests = run.plain_sentence(language).unwrap_or_default().split(words).skip(1);
    rests.any(|rest| !rest.starts_with(|it: char| it.is_ascii_digit()))
}

/// Returns the first index of Raft's logs that the sentence beside a plain picture names.
pub(crate) fn index(run: &Run, language: Language) -> Option<u64> {
    let is_named = |&first: &u64| {
        let forms = [say!(language, "entry {first}"), say!(language, "index {first}")];
        forms.iter().any(|words| mentions(run, language, words))
    };
    let view = &run.scene.view;
    (view.first_index..=view.last_index).filter(|_| run.is_plain()).find(is_named)
}

/// Returns the first nodes on the stage that a sentence names, and the bytes that name them.
pub(crate) fn nodes(run: &Run, sentence: &str) -> Option<(Vec<NodeName>, Range<usize>)> {
    let shown = run.session.names().nodes().filter(|it| run.scene.layout.shows(it.0.index()));
    first_named(sentence, &Vec::from_iter(shown.map(|(_, name)| name)))
}

fn first_named(sentence: &str, names: &[NodeName]) -> Option<(Vec<NodeName>, Range<usize>)> {
    let name_at = |start: usize| {
        let word = sentence[start..].split(|it: char| !it.is_ascii_alphanumeric()).next()?;
        let is_name = word.ends_with(|it: char| it.is_ascii_digit())
            && !sentence[..start].ends_with(|it: char| it.is_ascii_alphanumeric());
        let name = names.iter().filter(|_| is_name).find(|name| name.to_string() == word)?;
        Some((*name, start + word.len()))
    };
    let (start, (first, mut end)) =
        sentence.char_indices().find_map(|(start, _)| Some((start, name_at(start)?)))?;
    let after = |end: usize| {
        let mut joints = JOINTS.iter().filter(|joint| sentence[end..].starts_with(**joint));
        joints.find_map(|joint| name_at(end + joint.len()))
    };
    let mut found = vec![first];
    while let Some((name, next_end)) = after(end) {
        found.push(name);
        end = next_end;
    }
    Some((found, start..end))
}

#[test]
fn the_subject_is_the_first_name_with_those_that_are_joined_to_it() {
    let names = [1, 2, 3].map(NodeName::Server);
    for (sentence, expected) in [
        ("Yes. n1 and n2 are a majority, without n3.", Some((2, "n1 and n2"))),
        ("n1, n2 and n3 run.", Some((3, "n1, n2 and n3"))),
        ("是的。n2 和 n3 都存了。", Some((2, "n2 和 n3"))),
        ("n3's log is short, and n1 knows.", Some((1, "n3"))),
        ("Neither n12 nor an1 nor c1 is drawn.", None),
    ] {
        let found = first_named(sentence, &names);
        assert_eq!(found.map(|(nodes, bytes)| (nodes.len(), &sentence[bytes])), expected);
    }
}
