//! Short links: a story of the gallery by its name, and one of its steps by its number.
//!
//! `#story=minority-leader&step=3` can be read out, typed from a handout, and fits a small QR code.
//! A part of the tour is `#tour=6a`, and the demo is `#demo`. Unlike a full link, a short one holds
//! no digest: it opens the story as this version tells it.
//!
//! On the published site, most stories also have a page of their own, such as
//! `stories/minority-leader/#step=3`.

use std::fmt;

use lockstep_kernel::time::Moment;

use super::{Section, Story, TourPart};
use crate::fragment::{Fragment, STORY_PAGES};
use crate::{Cursor, Scenario};

/// The maximum number of characters that are quoted from an unknown name.
const LONGEST_QUOTE: usize = 60;

/// A step of a story of the gallery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShortLink {
    /// The story.
    pub story: Story,
    /// The step, from 0. Links count from 1.
    pub step: usize,
}

/// The part of a short link that names something nonexistent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unknown {
    /// No story has this name.
    Story(String),
    /// The tour has no part of this number.
    Part(String),
    /// The story has no such step.
    Step {
        /// The story.
        story: Story,
        /// The text in place of the step's number.
        step: String,
        /// The number of the story's steps.
        steps: usize,
    },
}

impl ShortLink {
    /// The link to the beginning of a story.
    #[must_use]
    pub const fn to(story: Story) -> Self {
        Self { story, step: 0 }
    }

    /// Reads an address or its fragment; `None` if it is no short link. Capitals, punctuation that
    /// a chat has put behind it, and parameters of others are ignored.
    #[must_use]
    pub fn read(link: &str) -> Option<Result<Self, Unknown>> {
        Self::read_with(link, Story::scenario)
    }

    /// Reads a link as [`Self::read`] does, and gets the story's steps from `scenario_of`.
    #[must_use]
    pub fn read_with(
        link: &str,
        scenario_of: fn(Story) -> Scenario,
    ) -> Option<Result<Self, Unknown>> {
        Some(Self::story_in(link)?.and_then(|story| {
            let find = |text: &str| {
                let step = text.parse::<usize>().ok()?.checked_sub(1)?;
                (step < steps(&scenario_of(story)).len()).then_some(Self { story, step })
            };
            let read = Fragment::read(link).and_then(|it| it.parameter("&step=", find));
            read.unwrap_or(Ok(Self::to(story))).map_err(|step| Unknown::Step {
                story,
                step: quoted(&step),
                steps: steps(&scenario_of(story)).len(),
            })
        }))
    }

    /// Finds the story that a link names, without loading it; `None` if it is no short link.
    #[must_use]
    pub fn story_in(link: &str) -> Option<Result<Story, Unknown>> {
        let fragment = Fragment::read(link)?;
        Some(match (fragment.key, fragment.value()) {
            ("story", Some(_)) => {
                fragment.named(Story::named).map_err(|name| Unknown::Story(quoted(&name)))
            }
            ("tour", Some(_)) => fragment
                .named(|number| TourPart::of_number(number).map(Story::of_tour))
                .map_err(|number| Unknown::Part(quoted(&number))),
            ("demo", None | Some("")) => Ok(Story::DEMO),
            _ => return None,
        })
    }

    /// Returns the address of the step on the story's own page, relative to the published site.
    /// The story of a planted bug has no such page.
    #[must_use]
    pub fn page(self) -> Option<String> {
        let step = if self.step > 0 { format!("#step={}", self.step + 1) } else { String::new() };
        let has_page = !matches!(self.story.section(), Section::BrokenRules | Section::BrokenOf(_));
        has_page.then(|| format!("{STORY_PAGES}{}/{step}", self.story.name()))
    }

    /// The story, with its cursor at the step.
    #[must_use]
    pub fn scenario(self) -> Scenario {
        self.scenario_with(Story::scenario)
    }

    /// Returns [`Self::scenario`], and gets the story from `scenario_of`.
    #[must_use]
    pub fn scenario_with(self, scenario_of: fn(Story) -> Scenario) -> Scenario {
        let scenario = scenario_of(self.story);
        let cursor = steps(&scenario).get(self.step).map(|at| Cursor { branch: 0, at: *at });
        Scenario { cursor, ..scenario }
    }
}

/// Shortens an unknown name for an error message.
fn quoted(text: &str) -> String {
    text.chars().take(LONGEST_QUOTE).collect()
}

/// The moments of the steps on a story's first branch.
pub fn steps(scenario: &Scenario) -> Vec<Moment> {
    let notes = scenario.notes();
    notes.iter().filter(|note| note.branch == 0).map(|note| note.at).collect()
}

impl fmt::Display for ShortLink {
    /// The fragment, without `#`.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.story.tour_part() {
            Some(part) => write!(out, "tour={}", part.number())?,
            None if self.story == Story::DEMO => out.write_str("demo")?,
            None => write!(out, "story={}", self.story.name())?,
        }
        if self.step > 0 { write!(out, "&step={}", self.step + 1) } else { Ok(()) }
    }
}

impl fmt::Display for Unknown {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Story(name) => write!(out, "no story is called {name:?}"),
            Self::Part(number) => write!(out, "the tour has no part {number:?}"),
            Self::Step { story, step, steps } => {
                write!(out, "{} has steps 1 to {steps}, and no step {step:?}", story.name())
            }
        }
    }
}
