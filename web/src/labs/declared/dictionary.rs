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
    /// The entries for the names in the lab's table, its fields and its trace events.
    pub entries: &'static [Entry],
}

/// The words for one name.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    pub(super) name: &'static str,
    pub(super) texts: [Text; 3],
}

/// Creates the entry for `name`, with its label. A story's label is its title.
#[must_use]
pub const fn entry(name: &'static str, english: &'static str, indonesian: &'static str) -> Entry {
    Entry { name, texts: [[english, indonesian], [""; 2], [""; 2]] }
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
}

impl Dictionary {
    /// Returns the label, the explanation and the guide for `name`, if it has an entry.
    pub(super) fn find(&self, language: Language, name: &str) -> Option<[&'static str; 3]> {
        let entry = self.entries.iter().find(|entry| entry.name == name)?;
        Some(entry.texts.map(|[english, indonesian]| language.pick(english, indonesian)))
    }

    /// Returns the same, with the name itself as the label if it has no entry.
    pub(super) fn texts(&self, language: Language, name: &'static str) -> [&'static str; 3] {
        self.find(language, name).unwrap_or([name, "", ""])
    }
}
