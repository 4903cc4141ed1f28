//! Suggestions for a search that finds nothing.

use strsim::osa_distance;

use crate::screens::catalogue::hits::{Hits, vocabulary};
use crate::screens::catalogue::query::{Words, is_wide_word};
use crate::shared::words::Language;

const MAX_HINTS: usize = 4;
/// The number of letters, after a word's first, for which one typing error is allowed.
const LETTERS_PER_ERROR: usize = 4;

/// Lists searches to try instead: the text without its typing errors, or its words one by one.
pub(super) fn hints(language: Language, text: &str) -> Vec<String> {
    let (typed, known) = (Words::of(language, text), vocabulary(language));
    let words = typed.telling(language).into_iter();
    let words: Vec<String> = words.map(|word| corrected(word.to_owned(), &known)).collect();
    let finds = |text: &String| {
        let hits = Hits::of(language, text);
        hits.count() > 0 || hits.absent.is_some()
    };
    if finds(&words.join(" ")) {
        return vec![words.join(" ")];
    }
    let mut hints = Vec::new();
    for word in words.into_iter().filter(|word| word.len() > 2).filter(finds) {
        if !hints.contains(&word) && hints.len() < MAX_HINTS {
            hints.push(word);
        }
    }
    hints
}

/// Corrects a typed word to the nearest known one, if that is near enough. Short words are near to
/// too many others to be corrected, and the first letter is seldom mistyped.
fn corrected(word: String, known: &[String]) -> String {
    // An input method produces whole words, so a similar wide word is a different one.
    if is_wide_word(&word) {
        return word;
    }
    let most = word.len().saturating_sub(1) / LETTERS_PER_ERROR;
    let similar = known.iter().filter(|other| other.len().abs_diff(word.len()) <= most);
    let similar = similar.filter(|other| other.chars().next() == word.chars().next());
    let distances = similar.map(|other| (osa_distance(&word, other), other));
    let nearest = distances.filter(|(errors, _)| *errors <= most).min_by_key(|(errors, _)| *errors);
    nearest.map_or(word, |(_, other)| other.clone())
}
