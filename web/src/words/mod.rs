//! The texts that the page's features share, in English and Indonesian side by side.
//!
//! A feature or a lab keeps its own texts in its folder, and a story its captions in its file.
//!
//! A fixed text is a [`Word`]. `say!` formats a sentence with arguments, and takes all languages at
//! once. Neither compiles without its translation. The core's situations, events, checks and
//! problems are matched exhaustively, so a new variant does not compile until it has a text in
//! every language.
//!
//! Protocol terms stay what the field calls them: Indonesian lectures say *log*, *commit* and
//! *heartbeat*, and so does the page.

pub(crate) mod bugs;
pub(crate) mod checks;
pub(crate) mod clocks;
pub(crate) mod disks;
pub(crate) mod events;
pub(crate) mod evidence;
pub(crate) mod exams;
pub(crate) mod file_problems;
pub(crate) mod findings;
pub(crate) mod fixed;
pub(crate) mod incidents;
pub(crate) mod lab;
pub(crate) mod lessons;
pub(crate) mod liars;
pub(crate) mod messages;
pub(crate) mod notes;
pub mod number;
pub(crate) mod places;
pub(crate) mod problems;
pub(crate) mod queries;
pub(crate) mod rules;
pub(crate) mod settings;
pub(crate) mod situation;
pub(crate) mod stories;

use lockstep_core::scenario::Wording;

pub(crate) use crate::words::evidence::add;
pub use crate::words::fixed::Word;
pub(crate) use crate::words::lab::words;
pub use crate::words::lab::{LabWords, WORDS};

/// A language of the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Language {
    /// English.
    #[default]
    English,
    /// Indonesian.
    Indonesian,
}

impl Language {
    /// Every language, in the order of the switch.
    pub const ALL: [Self; 2] = [Self::English, Self::Indonesian];

    /// Its tag (BCP 47), for the document and for the browser's memory.
    #[must_use]
    pub const fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Indonesian => "id",
        }
    }

    /// Its own name for itself.
    #[must_use]
    pub const fn own_name(self) -> &'static str {
        match self {
            Self::English => "English",
            Self::Indonesian => "Bahasa Indonesia",
        }
    }

    /// The language that a tag such as `id-ID` asks for.
    #[must_use]
    pub fn of_tag(tag: &str) -> Option<Self> {
        let primary = tag.split('-').next().unwrap_or(tag);
        Self::ALL.into_iter().find(|language| language.tag() == primary)
    }

    /// The one of two texts that is in this language. Where only the other one is written, that is
    /// said.
    #[must_use]
    pub fn pick<'a>(self, english: &'a str, indonesian: &'a str) -> &'a str {
        let (own, other) = match self {
            Self::English => (english, indonesian),
            Self::Indonesian => (indonesian, english),
        };
        if own.is_empty() { other } else { own }
    }

    /// Returns a text in this language.
    #[must_use]
    pub fn translate(self, text: Text) -> &'static str {
        self.pick(text.0, text.1)
    }

    /// Returns the translation of a text of a built-in story or exercise, if there is one.
    #[must_use]
    pub fn look_up(self, _english: &str) -> Option<&'static str> {
        None
    }

    /// Returns a caption, note or title that an author has written.
    #[must_use]
    pub fn caption<'a>(self, english: &'a str, indonesian: &'a str) -> &'a str {
        self.pick(english, indonesian)
    }

    /// What an author has written.
    #[must_use]
    pub fn text(self, wording: &Wording) -> &str {
        self.pick(&wording.english, &wording.indonesian)
    }

    /// A fixed text.
    #[must_use]
    pub const fn word(self, word: Word) -> &'static str {
        word.text(self)
    }
}

/// A sentence in the language of the first argument: `say!(language, "English {x}", "Indonesia
/// {x}")`.
macro_rules! say {
    ($language:expr, $english:literal, $indonesian:literal $(, context = $context:literal)? $(,)?) => {
        match $language {
            $crate::words::Language::English => format!($english),
            $crate::words::Language::Indonesian => format!($indonesian),
        }
    };
}
pub(crate) use say;

/// One of two texts, by language.
macro_rules! choose {
    ($language:expr, $english:expr, $indonesian:expr $(, context = $context:literal)? $(,)?) => {
        match $language {
            $crate::words::Language::English => $english,
            $crate::words::Language::Indonesian => $indonesian,
        }
    };
}
pub(crate) use choose;

/// A text whose language is chosen later, for constants and tables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Text(pub(crate) &'static str, pub(crate) &'static str);

impl Text {
    /// The empty text.
    pub const EMPTY: Self = Self("", "");
}

/// Creates a [`Text`].
#[allow(unused_macros)]
macro_rules! text {
    ($english:literal, $indonesian:literal $(, context = $context:literal)? $(,)?) => {
        $crate::words::Text($english, $indonesian)
    };
}
#[allow(unused_imports)]
pub(crate) use text;

/// Formats a sentence whose form depends on a count.
#[allow(unused_macros)]
macro_rules! plural {
    ($language:expr, $count:expr, $one:literal, $many:literal, $indonesian:literal
        $(, context = $context:literal)? $(,)?) => {
        match $language {
            $crate::words::Language::English if $count == 1 => format!($one),
            $crate::words::Language::English => format!($many),
            $crate::words::Language::Indonesian => format!($indonesian),
        }
    };
}
#[allow(unused_imports)]
pub(crate) use plural;

/// Returns the width of a text in Latin letters. An East Asian character counts as two.
pub(crate) fn columns(text: &str) -> usize {
    text.chars().map(|letter| 1 + usize::from(is_wide(letter))).sum()
}

/// Tells whether a character is Chinese, Japanese or Korean, or one of their punctuation marks.
/// The full table of Unicode's widths would add several kilobytes to the first chunk.
pub(crate) const fn is_wide(letter: char) -> bool {
    matches!(letter, '\u{2e80}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}' | '\u{ff01}'..='\u{ff60}')
}

/// Joins sentences with spaces, but with none after East Asian punctuation. Skips empty ones.
pub(crate) fn sentences<S: AsRef<str>>(all: impl IntoIterator<Item = S>) -> String {
    let mut text = String::new();
    all.into_iter().for_each(|sentence| append_sentence(&mut text, sentence.as_ref()));
    text
}

/// Appends a sentence to a text, as [`sentences`] does.
pub(crate) fn append_sentence(text: &mut String, sentence: &str) {
    if !sentence.is_empty() && text.chars().next_back().is_some_and(|last| !is_wide(last)) {
        text.push(' ');
    }
    text.push_str(sentence);
}

/// Raises the first letter of a label.
pub(crate) fn capitalised(word: &str) -> String {
    let mut letters = word.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::cluster::rules::Rule;
    use lockstep_core::lab::numbered::AnySetting;
    use lockstep_core::labs::cache::protocol as cache;
    use lockstep_core::labs::locks::protocol as lock;
    use lockstep_core::labs::raft::planted::GUESSED;
    use lockstep_core::raft::bug::Bug;

    use crate::words::Language;

    #[test]
    fn a_region_does_not_hide_a_language() {
        assert_eq!(Language::of_tag("id-ID"), Some(Language::Indonesian));
        assert_eq!(Language::of_tag("en"), Some(Language::English));
        assert_eq!(Language::of_tag("idx"), None);
        assert_eq!(Language::of_tag(""), None);
    }

    #[test]
    fn no_bug_rule_or_setting_is_called_by_another_s_name() {
        for language in Language::ALL {
            let mut texts: Vec<_> = Bug::ALL.map(|bug| language.bug_rule(bug)).into();
            texts.extend(GUESSED.map(|bug| language.bug_lesson(bug)));
            texts.extend(Rule::ALL.map(|rule| language.rule(rule)));
            texts.extend(AnySetting::all().map(|setting| language.setting_effect(setting)));
            texts.extend(lock::bug::Bug::ALL.map(|bug| language.lock_bug_rule(bug)));
            texts.extend(lock::bug::Bug::ALL.map(|bug| language.lock_bug_lesson(bug)));
            texts.extend(cache::bug::Bug::ALL.map(|bug| language.cache_bug_rule(bug)));
            texts.extend(cache::bug::Bug::ALL.map(|bug| language.cache_bug_lesson(bug)));
            let all = texts.len();
            texts.sort_unstable();
            texts.dedup();
            assert_eq!(texts.len(), all, "a text is said twice");
            assert!(texts.iter().all(|text| !text.is_empty()), "a text is missing");
        }
    }
}
