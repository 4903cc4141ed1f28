//! The comparisons that come with Lockstep.
//!
//! Each is a script file in `stories`. The page reads no JSON, so `stories.txt` holds each file's
//! name and link. A test keeps it up to date, and thereby pins the stories' digests. Both hold only
//! English.

use lockstep_framework::format::word::{instead, shortened};
use lockstep_framework::format::{ErrorKind, InputError};

use super::{LINK_PREFIX, Script};

const LINKS: &str = include_str!("stories.txt");

/// A built-in comparison with a question and captions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Story {
    /// The name in addresses and on the command line.
    pub name: &'static str,
    link: &'static str,
}

impl Story {
    /// Lists the stories, in teaching order.
    pub fn all() -> impl Iterator<Item = Self> {
        let pairs = LINKS.lines().filter_map(|line| line.split_once(&format!(" {LINK_PREFIX}")));
        pairs.map(|(name, link)| Self { name, link })
    }

    /// Finds a story by its name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|story| story.name == name)
    }

    /// Returns the story's script, in English and Indonesian.
    ///
    /// # Panics
    /// If `stories.txt` is damaged.
    #[must_use]
    pub fn script(self) -> Script {
        let mut script = self.in_english();
        script.question.translate();
        script.captions.iter_mut().for_each(|caption| caption.text.translate());
        script
    }

    /// Returns the story's script with the English in both fields of each text. The page can call
    /// this before it has loaded the labs.
    ///
    /// # Panics
    /// If `stories.txt` is damaged.
    #[must_use]
    pub fn in_english(self) -> Script {
        Script::decode(self.link).expect("a test decodes every story").0
    }

    /// Returns the fragment of the story's short link, without `#`.
    #[must_use]
    pub fn short_link(self) -> String {
        format!("{LINK_PREFIX}{}", self.name)
    }

    /// Returns the problem that no story has this name.
    pub(super) fn unknown(name: &str) -> InputError {
        let names: Vec<&str> = Self::all().map(|story| story.name).collect();
        InputError::new("link", ErrorKind::NoSuchName(shortened(name)))
            .instead(instead(name, &names))
    }
}
