//! The words of a declared lab, in English and in Indonesian.

use crate::words::Language;

/// A text in English and in Indonesian.
type Text = [&'static str; 2];

/// The words of a declared lab. A name without an entry is shown as it is.
#[derive(Clone, Copy, Debug)]
pub struct Dictionary {
    /// The lab's short name, for the list of labs.
    pub name: Text,
    /// The lab's subject, in a few words.
    pub subject: Text,
    /// The entries for the names in the lab's table, its fields, queries and trace events.
    pub entries: &'static [Entry],
}

/// The words for one name.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    pub(super) name: &'static str,
    pub(super) kind: Kind,
    pub(super) texts: [Text; 3],
}

/// The use of an entry. One name can have an entry of each kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A label.
    Term,
    /// The question of a query.
    Question,
    /// The statement of a query's answer.
    Statement,
    /// The sentence of a trace event.
    Event,
    /// The label of a request on the timeline.
    Brief,
    /// The text of a rule.
    Rule,
    /// The heading of the rules that one file implements.
    Heading,
}

/// Creates the entry for `name`, with its label. A story's label is its title.
#[must_use]
pub const fn entry(name: &'static str, english: &'static str, indonesian: &'static str) -> Entry {
    Entry { name, kind: Kind::Term, texts: [[english, indonesian], [""; 2], [""; 2]] }
}

/// Creates the question for the query `word`. `{1}` and `{2}` stand for the query's arguments.
#[must_use]
pub const fn question(
    word: &'static str,
    english: &'static str,
    indonesian: &'static str,
) -> Entry {
    Entry { kind: Kind::Question, ..entry(word, english, indonesian) }
}

/// Creates the statement of a query's answer, without a full stop. It can also use `{answer}`.
/// `name` is the query's word, or the word and one particular answer: `"chosen nothing"`.
#[must_use]
pub const fn statement(
    name: &'static str,
    english: &'static str,
    indonesian: &'static str,
) -> Entry {
    Entry { kind: Kind::Statement, ..entry(name, english, indonesian) }
}

/// Creates the sentence for a trace event or a request. It can use `{node}`, and the name of each
/// field or argument in braces. A sentence under the name of a trace event's rule takes precedence.
#[must_use]
pub const fn event(name: &'static str, english: &'static str, indonesian: &'static str) -> Entry {
    Entry { kind: Kind::Event, ..entry(name, english, indonesian) }
}

/// Creates the label of a request on the timeline, with the same placeholders as its [`event`].
#[must_use]
pub const fn brief(name: &'static str, english: &'static str, indonesian: &'static str) -> Entry {
    Entry { kind: Kind::Brief, ..entry(name, english, indonesian) }
}

/// Creates the text of a [rule](lockstep_core::lab::declared::Rule), as one sentence.
#[must_use]
pub const fn rule(name: &'static str, english: &'static str, indonesian: &'static str) -> Entry {
    Entry { kind: Kind::Rule, ..entry(name, english, indonesian) }
}

/// Creates the heading of the rules that `file` implements.
#[must_use]
pub const fn heading(file: &'static str, english: &'static str, indonesian: &'static str) -> Entry {
    Entry { kind: Kind::Heading, ..entry(file, english, indonesian) }
}

/// Joins the entries of several files.
///
/// # Panics
///
/// Panics, at compile time in a constant, unless the parts have `N` entries in all.
#[must_use]
pub const fn joined<const N: usize>(mut parts: &[&[Entry]]) -> [Entry; N] {
    let (mut all, mut count) = ([entry("", "", ""); N], 0);
    while let [part, later @ ..] = parts {
        let (_, free) = all.split_at_mut(count);
        free.split_at_mut(part.len()).0.copy_from_slice(part);
        count += part.len();
        parts = later;
    }
    assert!(count == N, "the parts have fewer entries than the whole");
    all
}

impl Entry {
    /// Adds the explanation of a parameter, setting, bug or check, or the question of a story.
    #[must_use]
    pub const fn about(mut self, english: &'static str, indonesian: &'static str) -> Self {
        self.texts[1] = [english, indonesian];
        self
    }

    /// Adds what a story's reader should try next.
    #[must_use]
    pub const fn guide(mut self, english: &'static str, indonesian: &'static str) -> Self {
        self.texts[2] = [english, indonesian];
        self
    }

    /// Adds a bug's area, which is the hint in “Find the planted bug”.
    #[must_use]
    pub const fn area(self, [english, indonesian]: Text) -> Self {
        self.guide(english, indonesian)
    }
}

impl Dictionary {
    /// Finds the entry of one kind for `name`.
    pub(super) fn entry(&self, kind: Kind, name: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.kind == kind && entry.name == name)
    }

    /// Returns the text of an entry, with each placeholder replaced by the value of its name.
    pub(super) fn filled(
        &self,
        language: Language,
        (kind, name): (Kind, &str),
        values: &[(&str, &str)],
    ) -> Option<String> {
        let [english, indonesian] = self.entry(kind, name)?.texts[0];
        let fill = |text: String, (name, value): &(&str, &str)| {
            text.replace(&format!("{{{name}}}"), value)
        };
        Some(values.iter().fold(language.pick(english, indonesian).to_owned(), fill))
    }

    /// Returns the label, the explanation and the guide for `name`, if it has an entry.
    pub(super) fn find(&self, language: Language, name: &str) -> Option<[&'static str; 3]> {
        let entry = self.entry(Kind::Term, name)?;
        Some(entry.texts.map(|[english, indonesian]| language.pick(english, indonesian)))
    }

    /// Returns the same, with the name itself as the label if it has no entry.
    pub(super) fn texts(&self, language: Language, name: &'static str) -> [&'static str; 3] {
        self.find(language, name).unwrap_or([name, "", ""])
    }
}
