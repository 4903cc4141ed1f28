//! The gallery: the built-in scenarios, called stories.
//!
//! A story is its file: `NAME.json` in a lab's folder `stories`. It either answers a question or
//! shows a broken rule. Each planted bug has one, whose name ends with `bug-` and the bug's name.
//! The lab's `order.txt` puts its stories into sections, `sections.txt` orders those, and
//! `build.rs` writes the table of all.
//!
//! The files hold only English. The Indonesian is in `locales/stories/id.po`, and the build adds
//! it. Titles and search terms are in `NAME.about.jsonc`, which the library leaves out: see
//! docs/adding-a-story.md.

mod first;
pub mod payloads;
pub(crate) mod short;
mod tour;

use std::fmt;

use lockstep_framework::lab::Lab;
use lockstep_framework::registry::numbered::AnyBug;

use super::Scenario;
pub use first::{first, first_in_english};
pub use short::{ShortLink, Unknown};
pub use tour::TourPart;

/// The table of all stories. Each column is a constant of its own, so the page gets the names
/// without the files.
mod table {
    use super::{Lab, Section};

    include!(concat!(env!("OUT_DIR"), "/stories.rs"));
}

/// Each story's name with the question that it answers. A planted bug's story has none.
pub const QUESTIONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/story_questions.rs"));

/// Finds a story by its name while compiling, so that a misspelt name is an error.
#[macro_export]
macro_rules! story {
    ($name:literal) => {{
        const STORY: $crate::gallery::Story =
            $crate::gallery::Story::named($name).expect("no story has this name");
        STORY
    }};
}

/// A scenario of the gallery, as its index in [`Story::ALL`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Story(u16);

impl fmt::Debug for Story {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name())
    }
}

/// A section of the gallery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Section {
    /// Questions about Raft.
    Questions,
    /// Raft's optional features and their purpose. Most of these stories have two branches that
    /// differ in one setting.
    Settings,
    /// Raft's planted bugs.
    BrokenRules,
    /// Questions about another lab.
    Of(Lab),
    /// The planted bugs of another lab.
    BrokenOf(Lab),
    /// The real outages that are reproduced in a lab.
    Happened(Lab),
    /// The exam questions of a lab.
    Exams(Lab),
    /// The stories about logical clocks.
    Clocks,
}

impl Section {
    /// Every section, in the order in which they are listed.
    pub const ALL: [Self; table::SECTIONS.len()] = table::SECTIONS;

    /// Returns the lab in which the section's stories run.
    #[must_use]
    pub const fn lab(self) -> Lab {
        match self {
            Self::Questions | Self::Settings | Self::BrokenRules => Lab::Raft,
            Self::Clocks => Lab::Cache,
            Self::Of(lab) | Self::BrokenOf(lab) | Self::Happened(lab) | Self::Exams(lab) => lab,
        }
    }

    /// Lists the section's stories.
    pub fn stories(self) -> impl Iterator<Item = Story> + Clone {
        Story::ALL.into_iter().filter(move |story| story.section() == self)
    }
}

impl Story {
    /// Every story, section by section.
    pub const ALL: [Self; table::NAMES.len()] = {
        let (mut all, mut index) = ([Self(0); table::NAMES.len()], 0);
        while (index as usize) < all.len() {
            (all[index as usize], index) = (Self(index), index + 1);
        }
        all
    };

    /// The demo: the whole system in eight short scenes, which the page plays by itself.
    pub const DEMO: Self = story!("system-demo");

    /// Returns the story with this name. For a name that the code knows, use [`story!`].
    #[must_use]
    pub const fn named(name: &str) -> Option<Self> {
        let (mut index, mut names) = (0, table::NAMES);
        while let [next, rest @ ..] = names {
            if next.len() == name.len() && is_same(next.as_bytes(), name.as_bytes()) {
                return Some(Self(index));
            }
            (index, names) = (index + 1, rest);
        }
        None
    }

    /// Lists the stories that run in a lab.
    pub fn of_lab(lab: Lab) -> impl Iterator<Item = Self> + Clone {
        Self::ALL.into_iter().filter(move |story| story.section().lab() == lab)
    }

    /// Returns the story in which a check detects a planted bug.
    ///
    /// # Panics
    /// If the bug has none, which a test rules out.
    #[must_use]
    pub fn of_bug(bug: impl Into<AnyBug>) -> Self {
        let bug = bug.into();
        let story = Self::of_lab(bug.lab()).find(|story| story.shows(bug.name()));
        story.expect("each planted bug has a story")
    }

    /// Returns the planted bug that the story is named after. In the page, its lab must be loaded.
    #[must_use]
    pub fn bug(self) -> Option<AnyBug> {
        AnyBug::all().find(|bug| bug.lab() == self.section().lab() && self.shows(bug.name()))
    }

    /// Tells whether the story is named after the bug of this name.
    #[must_use]
    pub fn shows(self, bug: &str) -> bool {
        self.name().split_once("bug-").is_some_and(|(_, it)| it.split('-').eq(bug.split('_')))
    }

    /// Returns the story's name, which is also that of its file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        table::NAMES[self.0 as usize]
    }

    /// Returns the story's section.
    #[must_use]
    pub const fn section(self) -> Section {
        table::SECTION_OF[self.0 as usize]
    }

    /// Returns the contents of the story's file, with the Indonesian added.
    #[must_use]
    pub const fn json(self) -> &'static str {
        table::FILES[self.0 as usize]
    }

    /// Parses the story's file, in English and Indonesian. The page reads [`payloads`] instead.
    ///
    /// # Panics
    /// If the file is invalid, which a test rules out.
    #[must_use]
    pub fn scenario(self) -> Scenario {
        Scenario::from_json(self.json())
            .unwrap_or_else(|problem| panic!("{}.json: {problem}", self.name()))
    }

    /// Returns the story's scenario [in English](Scenario::in_english).
    #[must_use]
    pub fn in_english(self) -> Scenario {
        self.scenario().in_english()
    }
}

/// Computes `left == right`, which a constant cannot do with the operator.
const fn is_same(mut left: &[u8], mut right: &[u8]) -> bool {
    while let ([one, left_rest @ ..], [other, right_rest @ ..]) = (left, right)
        && *one == *other
    {
        (left, right) = (left_rest, right_rest);
    }
    left.is_empty() && right.is_empty()
}
