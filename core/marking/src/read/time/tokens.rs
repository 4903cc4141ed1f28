//! Splits the text of a date into numbers and words, and looks up what the words mean.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The first character of the scripts that put no space between words.
const FIRST_EAST_ASIAN: char = '\u{2e80}';

/// The meanings of each known word.
static WORDS: LazyLock<BTreeMap<&str, Word>> = LazyLock::new(|| {
    let mut known = BTreeMap::<_, Word>::new();
    let lines = include_str!("words.txt").lines().filter(|line| !line.starts_with('#'));
    for (label, words) in lines.filter_map(|line| line.split_once(": ")) {
        let (kind, number) = label.split_once(' ').expect("a label has a kind and a number");
        for word in words.split(' ') {
            let word = known.entry(word).or_default();
            match kind {
                "month" => word.month = number.parse().ok(),
                "period" => word.period_start = number.parse().ok(),
                "zone" => word.offset_minutes = number.parse().ok(),
                _ => word.may_be_filler = true,
            }
        }
    }
    known
});

/// The meanings of a word. An unknown word has none.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Word {
    /// The month that it names, from 1.
    pub(super) month: Option<u32>,
    /// The first of the twelve hours of the period that it names: 12 for `pm`.
    pub(super) period_start: Option<u32>,
    /// The offset of the zone that it names.
    pub(super) offset_minutes: Option<i16>,
    /// Whether it is a weekday, a preposition or the like in some language.
    pub(super) may_be_filler: bool,
}

/// A run of digits, and the text between it and the number before.
#[derive(Clone, Copy)]
pub(super) struct Number<'a> {
    pub(super) value: u32,
    pub(super) digits: usize,
    pub(super) gap: &'a str,
}

/// Returns the numbers of `text`, and the text after the last.
pub(super) fn numbers(mut text: &str) -> (Vec<Number<'_>>, &str) {
    let mut numbers = Vec::new();
    while let Some(start) = text.find(|letter: char| letter.is_ascii_digit()) {
        let (gap, rest) = text.split_at(start);
        text = rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let digits = rest.len() - text.len();
        numbers.push(Number { value: rest[..digits].parse().unwrap_or(u32::MAX), digits, gap });
    }
    (numbers, text)
}

/// Returns the words of `text`, which is in lower case.
pub(super) fn words(text: &str) -> Vec<Word> {
    let runs = text.split(|letter: char| !letter.is_alphabetic()).filter(|run| !run.is_empty());
    let (mut runs, mut words) = (runs.peekable(), Vec::new());
    while let Some(mut run) = runs.next() {
        // `p. m.` is one word.
        let joined = runs.peek().and_then(|next| WORDS.get(&*[run, *next].concat()));
        if let Some(word) = joined.filter(|it| it.period_start.is_some() && is_one_letter(run)) {
            words.push(*word);
            runs.next();
            continue;
        }
        while !run.is_empty() {
            let (word, len) = first_word(run);
            words.push(word);
            run = &run[len..];
        }
    }
    words
}

fn is_one_letter(run: &str) -> bool {
    run.chars().nth(1).is_none()
}

/// Returns the word that a run of letters starts with, and its length in bytes.
fn first_word(run: &str) -> (Word, usize) {
    let is_unspaced = run.starts_with(|letter| letter >= FIRST_EAST_ASIAN);
    let inner_ends = run.char_indices().rev().map(|(at, _)| at).filter(|_| is_unspaced);
    let mut ends = [run.len()].into_iter().chain(inner_ends);
    ends.find_map(|end| Some((*WORDS.get(&run[..end])?, end)))
        .unwrap_or((Word::default(), run.len()))
}
