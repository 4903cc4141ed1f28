//! Sentences that both the command line and the page say.
//!
//! A function with such a sentence takes a [`Translator`], and gives it an English template and its
//! arguments. The command line passes [`English`]. The page passes its language, which looks the
//! template up in a catalogue. `cargo xtask translations` finds the templates by the macros' names.
//!
//! # Example
//!
//! ```
//! use lockstep_words::{English, Translator, say};
//!
//! fn vote(language: impl Translator, voter: &str, term: u64) -> String {
//!     say!(language, "{voter} votes in term {term}.", voter, term)
//! }
//!
//! assert_eq!(vote(English, "n1", 2), "n1 votes in term 2.");
//! ```

use std::fmt::Display;

/// The values of a template's placeholders, by name.
pub type Arguments<'a> = [(&'a str, &'a dyn Display)];

/// A language in which sentences are written. The provided methods write English.
///
/// A *key* is an English text. As in gettext, a context and the character U+0004 may precede it.
pub trait Translator: Copy {
    /// Translates a text without placeholders.
    fn translate(self, key: &str) -> &str {
        key.split_once('\u{4}').map_or(key, |(_, english)| english)
    }

    /// Translates a template, and fills it in.
    fn fill(self, key: &str, arguments: &Arguments<'_>) -> String {
        fill(self.translate(key), arguments)
    }

    /// Translates a template in the form for `count`, and fills it in.
    fn fill_plural(self, [one, many]: [&str; 2], count: u64, arguments: &Arguments<'_>) -> String {
        fill(if count == 1 { one } else { many }, arguments)
    }

    /// Replaces the decimal point of a number by the language's own sign.
    fn decimal(self, number: &str) -> String {
        number.to_owned()
    }

    /// Lists nouns without a conjunction: "a, b, c".
    fn enumerated(self, nouns: &[String]) -> String {
        nouns.join(", ")
    }

    /// Lists nouns: "a, b and c".
    fn listed(self, nouns: &[String]) -> String {
        match nouns {
            [others @ .., last] if !others.is_empty() => others.join(", ") + " and " + last,
            _ => nouns.concat(),
        }
    }

    /// Lists clauses without a conjunction: "a, b, c".
    fn clauses(self, clauses: &[String]) -> String {
        self.enumerated(clauses)
    }

    /// Lists clauses: "a, b and c".
    fn listed_clauses(self, clauses: &[String]) -> String {
        self.listed(clauses)
    }

    /// Joins sentences, and skips empty ones.
    fn sentences(self, sentences: &[String]) -> String {
        Vec::from_iter(sentences.iter().map(String::as_str).filter(|it| !it.is_empty())).join(" ")
    }
}

/// The language of the templates themselves.
#[derive(Clone, Copy, Debug)]
pub struct English;

impl Translator for English {}

/// Fills in a template in one pass, so that braces in an argument stay as they are.
fn fill(template: &str, arguments: &Arguments<'_>) -> String {
    let mut pieces = template.split(['{', '}']);
    let mut text = pieces.next().unwrap_or_default().to_owned();
    while let (Some(name), Some(after)) = (pieces.next(), pieces.next()) {
        let argument = arguments.iter().find(|(known, _)| *known == name);
        text.extend(argument.map(|(_, value)| value.to_string()));
        text.push_str(after);
    }
    text
}

/// Marks an English text for the catalogues, and returns it unchanged. The caller may translate it.
#[macro_export]
macro_rules! text {
    ($english:literal $(,)?) => {
        $english
    };
}

/// Translates a template to a `String`, and fills in the variables that follow it.
///
/// As with `format!`, a missing or unused variable does not compile. A template has no braces but
/// those of its placeholders. A text without any can have a `context = "…"`, which tells apart two
/// meanings of one English text.
///
/// ```compile_fail
/// let term = 2;
/// lockstep_words::say!(lockstep_words::English, "Term {term} begins.");
/// ```
#[macro_export]
macro_rules! say {
    ($language:expr, $english:literal, context = $context:literal $(,)?) => {
        $crate::Translator::fill($language, concat!($context, "\u{4}", $english), &[])
    };
    ($language:expr, $english:literal $(, $name:ident)* $(,)?) => {{
        // Only a check. `concat!` keeps `format_args!` from capturing an unlisted variable.
        let _ = format_args!(concat!($english) $(, $name = "")*);
        $crate::Translator::fill($language, $english, &[$((stringify!($name), &$name)),*])
    }};
}

/// Works like [`say!`], for a template whose form depends on a count.
#[macro_export]
macro_rules! plural {
    ($language:expr, $count:expr, $one:literal, $many:literal $(, $name:ident)* $(,)?) => {{
        let _ = format_args!(concat!($one, $many) $(, $name = "")*);
        let count = u64::try_from($count).unwrap_or(u64::MAX);
        let arguments: &$crate::Arguments<'_> = &[$((stringify!($name), &$name)),*];
        $crate::Translator::fill_plural($language, [$one, $many], count, arguments)
    }};
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_are_filled_in_by_name_and_only_once() {
        let (one, other) = ("{other}", 2);
        assert_eq!(say!(English, "{other}{one}, {other}.", one, other), "2{other}, 2.");
        assert_eq!(say!(English, "on", context = "switch"), "on");
        let moves = |count: usize| plural!(English, count, "one move", "{count} moves", count);
        assert_eq!([0, 1].map(moves), ["0 moves", "one move"]);
    }

    #[test]
    fn lists_end_with_and() {
        let items = ["a", "b", "c"].map(String::from);
        let lists = [0, 1, 2, 3].map(|count| English.listed(&items[..count]));
        assert_eq!(lists, ["", "a", "a and b", "a, b and c"]);
        assert_eq!(English.sentences(&["A.", "", "B."].map(String::from)), "A. B.");
    }
}
