//! Compares names as course systems and students write them.

/// The most words of a name that are compared.
const MAX_WORDS: usize = 12;

/// The words of a name in lower case; none if the name is unknown.
#[derive(Clone, Debug, Default)]
pub(super) struct Name(Vec<String>);

/// The relation between two names.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Relation {
    /// They differ only in order, case and punctuation, as `Lestari, Ayu` and `lestariayu` do.
    Same,
    /// One is a short form of the other, as `Ayu L.` is of `Ayu Lestari`.
    Short,
    Different,
    /// One of them is unknown.
    Unknown,
}

impl Name {
    pub(super) fn new(name: &str) -> Self {
        let words = name.split(|letter: char| !letter.is_alphanumeric());
        Self(words.filter(|it| !it.is_empty()).take(MAX_WORDS).map(str::to_lowercase).collect())
    }

    pub(super) fn is_unknown(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the words in alphabetical order, so that `Lestari, Ayu` is `ayu lestari`.
    pub(super) fn key(&self) -> String {
        let mut words = Vec::from_iter(self.0.iter().map(String::as_str));
        words.sort_unstable();
        words.dedup();
        words.join(" ")
    }

    /// Counts the letters, in bytes.
    pub(super) fn size(&self) -> usize {
        self.0.iter().map(String::len).sum()
    }

    pub(super) fn relation(&self, other: &Self) -> Relation {
        if self.is_unknown() || other.is_unknown() {
            Relation::Unknown
        } else if self.key() == other.key() || self.spells(other) || other.spells(self) {
            Relation::Same
        } else if self.shortens(other) || other.shortens(self) {
            Relation::Short
        } else {
            Relation::Different
        }
    }

    /// Tells whether this name's letters are those of `other`, starting at one of its words.
    fn spells(&self, other: &Self) -> bool {
        let from =
            |first| other.0[first..].iter().chain(&other.0[..first]).flat_map(|it| it.chars());
        (0..other.0.len()).any(|first| self.0.iter().flat_map(|it| it.chars()).eq(from(first)))
    }

    /// Tells whether each word is one of `other`'s, or the initial of one.
    fn shortens(&self, other: &Self) -> bool {
        let is_initial = |word: &String| {
            word.chars().count() == 1 && other.0.iter().any(|whole| whole.starts_with(word))
        };
        self.0.iter().all(|word| other.0.contains(word) || is_initial(word))
    }
}
