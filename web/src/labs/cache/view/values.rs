//! The words of a line on a card, with marks on the stale ones.

use lockstep_core::labs::cache::protocol::address::Word;

use crate::labs::cache::view::card::{BOLD, PLAIN};
use crate::shared::geometry::Point;
use crate::shared::picture::{Font, Item, group, text};
use crate::shared::words::{Language, tr};

/// The distance between two words.
const SPACE: f64 = 3.8;

/// A line's words, fitted into a width.
pub(super) struct Values {
    /// The texts, each with its class.
    parts: Vec<(String, &'static str)>,
    font: Font,
}

impl Values {
    /// Takes as many words as fit into `room`. The last stale one is followed by "(stale)". Without
    /// room for that, stale words are struck out.
    pub(super) fn of(language: Language, words: &[Word], stale: &[bool], room: f64) -> Self {
        let font = if words.len() > 1 { PLAIN } else { BOLD };
        let first = |count: usize, is_labelled: bool| {
            let mark = if is_labelled { "stale" } else { "stale struck" };
            let class = |nth| if stale.get(nth) == Some(&true) { mark } else { "" };
            let mut parts: Vec<_> =
                (0..count).map(|it| (words[it].to_string(), class(it))).collect();
            if count < words.len() {
                let hides_stale = stale.iter().skip(count).any(|it| *it);
                parts.push(("…".to_owned(), if hides_stale { "stale" } else { "" }));
            }
            if is_labelled && let Some((last, _)) = parts.iter_mut().rfind(|it| it.1 == mark) {
                *last = language.with_aside(last.as_str(), tr!(language, "stale"));
            }
            Self { parts, font }
        };
        let longest = |is_labelled| {
            let mut all = (1..=words.len()).rev().map(|count| first(count, is_labelled));
            all.find(|it| it.width() <= room + SPACE)
        };
        longest(true).or_else(|| longest(false)).unwrap_or_else(|| first(0, false))
    }

    /// Returns the width, with a space after each word.
    pub(super) fn width(&self) -> f64 {
        self.parts.iter().map(|(word, _)| self.font.width(word) + SPACE).sum()
    }

    pub(super) fn draw(&self, mut at: Point) -> Item {
        let parts = self.parts.iter().map(|(word, class)| {
            let part = text(*class, at, self.font, word);
            at.x += self.font.width(word) + SPACE;
            part
        });
        group("words", parts)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(words: &[Word], stale: &[bool], room: f64) -> String {
        let parts = Values::of(Language::ENGLISH, words, stale, room).parts;
        parts.into_iter().map(|(word, _)| word).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_stale_word_is_labelled_where_there_is_room() {
        assert_eq!(said(&[0], &[true], 140.0), "0 (stale)");
        assert_eq!(said(&[7], &[false], 140.0), "7");
        assert_eq!(said(&[1, 2, 3], &[true, false, false], 140.0), "1 (stale) 2 3");
        assert_eq!(said(&[1, 2, 3], &[true, true, true], 140.0), "1 2 3 (stale)");
        let narrow = Values::of(Language::ENGLISH, &[0], &[true], 40.0).parts;
        assert_eq!(narrow, [("0".to_owned(), "stale struck")], "no room for more");
    }

    #[test]
    fn a_word_that_does_not_fit_is_left_out() {
        assert_eq!([40.0, 66.0].map(|room| said(&[380_888, 120], &[], room)), ["…", "380888 …"]);
    }

    #[test]
    fn a_stale_word_has_the_brackets_of_the_language() {
        let parts = Values::of(Language::of_tag("zh"), &[0], &[true], 140.0).parts;
        assert_eq!(parts, [("0（过期）".to_owned(), "stale")]);
    }

    #[test]
    fn a_hidden_stale_word_is_labelled_too() {
        let words = [141, 122, 173, 144];
        assert_eq!(said(&words, &[false, false, false, true], 120.0), "141 122 … (stale)");
        assert_eq!(said(&words, &[true, false, false, false], 120.0), "141 (stale) 122 …");
    }
}
