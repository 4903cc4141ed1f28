//! The sections of the manual that a search finds.
//!
//! `web/build/manual/search.mjs` writes the index, and describes its format. The page fetches it at
//! the first search. The score is BM25: the index has each word's weight in a section, and this
//! module multiplies that by the word's rarity.

use serde::Deserialize;

use crate::screens::catalogue::query::{Words, is_wide_word};
use crate::screens::catalogue::ranking::{real, root, telling};
use crate::shared::words::Language;

/// The index's path in the site.
pub(crate) const INDEX_PATH: &str = "manual/search.json";
/// The start of a search that asks for the manual first. The manual's own field writes it.
const PREFIX: &str = "manual:";
/// The most sections that are listed above the stories.
const MAX_LEADING: usize = 6;
/// The most sections that are listed below the stories.
const MAX_FOLLOWING: usize = 3;
/// The most words of a search that is a look-up. A longer one is a question for the stories.
const MAX_LOOK_UP_WORDS: usize = 3;
/// One in so many typed words may be missing from a section.
const WORDS_PER_MISSING: usize = 3;
/// The least score of a listed section, as a share of the best one.
const MIN_SHARE: f64 = 0.4;
/// The factor for another form of a typed word, or for the rest of an unfinished one.
const OTHER_FORM_FACTOR: f64 = 0.6;
/// The fewest letters of a word that finds longer ones: "embed" finds "embedding".
const MIN_PREFIX_LETTERS: usize = 5;
/// The same for the last word, which may be unfinished.
const MIN_LAST_PREFIX_LETTERS: usize = 3;

/// The words of the manual, and the sections that have them.
#[derive(Debug, Deserialize, PartialEq, Eq)]
pub struct Index {
    sections: Vec<Section>,
    /// One line for each word.
    words: String,
}

/// A section of the manual.
#[derive(Debug, Deserialize, PartialEq, Eq)]
#[serde(from = "[String; 3]")]
pub(super) struct Section {
    /// Its address within the manual's folder.
    address: String,
    pub(super) heading: String,
    /// The headings above it, from its page's title on.
    pub(super) above: String,
}

/// The state of the index.
///
/// This and [`SectionHits`] own no memory, so the first chunk needs no code to free them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Manual {
    #[default]
    Unasked,
    Loading,
    /// The fetch has failed. The next visit to the catalogue tries again.
    Absent,
    Loaded(&'static Index),
}

/// The sections that a search has found.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct SectionHits {
    best: [Option<&'static Section>; MAX_LEADING],
    /// Whether they stand above all other hits.
    pub(super) leads: bool,
}

/// Returns a search without the prefix that asks for the manual first, if it has that.
pub(super) fn without_prefix(text: &str) -> Option<&str> {
    text.strip_prefix(PREFIX).map(str::trim_start)
}

impl From<[String; 3]> for Section {
    fn from([address, heading, above]: [String; 3]) -> Self {
        Self { address, heading, above }
    }
}

impl Section {
    /// Returns its address within the site.
    pub(super) fn path(&self) -> String {
        format!("manual/{}", self.address)
    }
}

impl SectionHits {
    /// Lists the sections, the best first.
    pub(super) fn all(&self) -> impl Iterator<Item = &'static Section> {
        self.best.into_iter().flatten()
    }

    /// Returns the section that stands above all other hits.
    pub(super) fn leader(&self) -> Option<&'static Section> {
        self.best[0].filter(|_| self.leads)
    }
}

/// Reads the rest of a word's line: the number of each section that has it, and its weight there.
fn postings(list: &str) -> impl Iterator<Item = (usize, f64)> {
    let (mut next, mut gap) = (0_usize, 0_usize);
    list.bytes().filter_map(move |byte| {
        if byte.is_ascii_digit() {
            gap = gap.saturating_mul(10).saturating_add(usize::from(byte - b'0'));
            return None;
        }
        let section = next.saturating_add(std::mem::take(&mut gap));
        next = section.saturating_add(1);
        Some((section, f64::from(byte.saturating_sub(b'a')) + 1.0))
    })
}

/// Tells how well a word of the manual matches a typed one, from 0 to 1.
fn likeness(typed: &str, word: &str, is_last: bool) -> f64 {
    let is_plural = |one: &str, other| one.strip_suffix('s') == Some(other);
    let min_letters = if is_last { MIN_LAST_PREFIX_LETTERS } else { MIN_PREFIX_LETTERS };
    let is_begun = typed.len() >= min_letters && word.starts_with(typed);
    match () {
        () if word == typed || is_plural(word, typed) || is_plural(typed, word) => 1.0,
        () if word.contains('-') || typed.contains('-') => 0.0,
        () if is_begun || root(word) == root(typed) => OTHER_FORM_FACTOR,
        () => 0.0,
    }
}

impl Index {
    /// Scores each section for one typed word, pair or flag.
    fn scores(&self, typed: &str, is_last: bool) -> Vec<f64> {
        let mut scores = vec![0.0_f64; self.sections.len()];
        for (word, list) in self.words.lines().filter_map(|line| line.split_once(' ')) {
            let factor = likeness(typed, word, is_last);
            for (section, weight) in postings(if factor > 0.0 { list } else { "" }) {
                if let Some(score) = scores.get_mut(section) {
                    *score = score.max(factor * weight);
                }
            }
        }
        let having = scores.iter().filter(|score| **score > 0.0).count();
        let rarity = (real(scores.len() + 1) / (real(having) + 0.5)).ln();
        scores.into_iter().map(|score| score * rarity).collect()
    }

    /// Finds the best sections. They lead if the search asks for that or names a flag, or if it is
    /// a look-up that the catalogue has no `own_answer` to.
    pub(super) fn search(
        &'static self,
        language: Language,
        text: &str,
        own_answer: bool,
    ) -> SectionHits {
        let (is_asked, text) = without_prefix(text).map_or((false, text), |rest| (true, rest));
        let typed = Words::as_typed(text);
        let mut wanted = telling(&typed, language);
        if wanted.is_empty() {
            wanted = typed.0.iter().map(String::as_str).collect();
        }
        // The manual is English.
        wanted.retain(|word| !is_wide_word(word));

        let mut totals = vec![(0.0, 0); self.sections.len()];
        let mut add = |word: &str, is_wanted: bool| {
            let is_last = typed.0.last().is_some_and(|last| last == word);
            for ((total, missing), score) in totals.iter_mut().zip(self.scores(word, is_last)) {
                *total += score;
                *missing += usize::from(is_wanted && score <= 0.0);
            }
        };
        for word in &wanted {
            add(word, true);
        }
        for pair in typed.0.windows(2) {
            add(&pair.join("-"), false);
        }
        let flags: Vec<_> = text.split(' ').filter(|word| word.starts_with("--")).collect();
        for flag in &flags {
            add(flag, false);
        }

        let fewest = totals.iter().map(|(_, missing)| *missing).min().unwrap_or(0);
        if fewest > wanted.len() / WORDS_PER_MISSING {
            return SectionHits::default();
        }
        // Each missing word halves the score.
        let halved = |(total, missing): (f64, usize)| (0..missing).fold(total, |it, _| it / 2.0);
        let is_near = |missing| missing <= wanted.len() / WORDS_PER_MISSING;
        let mut scores: Vec<f64> =
            totals.into_iter().map(|it| if is_near(it.1) { halved(it) } else { 0.0 }).collect();
        let least = MIN_SHARE * scores.iter().copied().fold(0.0, f64::max);
        let take_best = || {
            // Among equals, the last is the greatest, and the manual's order should decide.
            let best = (0..scores.len()).rev().max_by(|a, b| scores[*a].total_cmp(&scores[*b]))?;
            (std::mem::take(&mut scores[best]) > least).then(|| &self.sections[best])
        };
        let is_look_up = fewest == 0 && wanted.len() <= MAX_LOOK_UP_WORDS;
        let leads = is_asked || !flags.is_empty() || is_look_up && !own_answer;
        let count = if leads { MAX_LEADING } else { MAX_FOLLOWING };
        let mut found = std::iter::from_fn(take_best).take(count);
        SectionHits { best: std::array::from_fn(|_| found.next()), leads }
    }
}
