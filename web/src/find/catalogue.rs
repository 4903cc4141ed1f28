//! Labs, topics and stories, in the order in which one learns.
//!
//! Questions are listed explicitly in the [registry](crate::find::register). Broken rules are
//! derived from the gallery.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::{Section, Story};
use yew::Html;

use crate::find::register::{INCIDENTS, SHELVES};

/// A text in English and in Indonesian. An empty Indonesian one is the same as the English one.
pub(super) type Both = [&'static str; 2];

/// A lab in the overview.
#[derive(Debug)]
pub(super) struct Shelf {
    /// The labs whose stories stand here. It is named after the first.
    pub(super) labs: &'static [Lab],
    /// The story that its picture plays.
    pub(super) opening: Story,
    pub(super) picture: fn() -> Html,
    pub(super) topics: &'static [&'static Topic],
}

/// Stories about one thing.
#[derive(Debug)]
pub(super) struct Topic {
    pub(super) name: Both,
    /// Other terms that find all its stories, separated by commas.
    pub(super) terms: Both,
    /// Its stories, each with the terms that find it before the others.
    pub(super) stories: &'static [(Story, Both)],
}

/// The topic of a lab without a shelf: its stories are found by their own words.
static NO_TERMS: Topic = Topic { name: [""; 2], terms: [""; 2], stories: &[] };

/// A week of the course.
#[derive(Debug)]
pub(super) struct Week {
    pub(super) name: Both,
    pub(super) topics: &'static [&'static Topic],
    /// Where each of the [books](crate::find::register::BOOKS) treats it; empty if nowhere.
    pub(super) chapters: [&'static str; 2],
}

/// Stories that are listed under one heading.
#[derive(Clone, Copy, Debug)]
pub(super) enum Group {
    /// A topic of a lab.
    Topic(&'static Shelf, &'static Topic),
    /// What has happened.
    Incidents,
    /// The rules of a lab that can be broken.
    Rules(&'static Shelf),
    /// All stories of a lab that has no shelf.
    Lab(Lab),
}

impl Shelf {
    pub(super) fn groups(&'static self) -> impl Iterator<Item = Group> {
        self.topics.iter().map(move |topic| Group::Topic(self, topic))
    }

    /// Tells whether one of its topics lists a story.
    pub(super) fn has(&self, story: Story) -> bool {
        self.topics.iter().any(|topic| topic.has(story))
    }
}

impl Topic {
    pub(super) fn has(&self, story: Story) -> bool {
        self.stories.iter().any(|(other, _)| *other == story)
    }
}

impl Week {
    pub(super) fn stories(&self) -> impl Iterator<Item = Story> {
        self.topics.iter().flat_map(|topic| topic.stories).map(|(story, _)| *story)
    }
}

impl Group {
    /// Every group. Each story of the gallery is in exactly one.
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let topics = SHELVES.iter().flat_map(Shelf::groups);
        let rules = SHELVES.iter().map(Self::Rules);
        topics.chain([Self::Incidents]).chain(Self::unshelved()).chain(rules)
    }

    /// Lists the groups of the labs that have no shelf.
    pub(super) fn unshelved() -> impl Iterator<Item = Self> {
        let has_no_shelf = |lab: &Lab| SHELVES.iter().all(|shelf| !shelf.labs.contains(lab));
        Lab::with_protocol().filter(has_no_shelf).map(Self::Lab)
    }

    /// The topic that it is; broken rules are none.
    pub(super) const fn topic(self) -> Option<&'static Topic> {
        match self {
            Self::Topic(_, topic) => Some(topic),
            Self::Incidents => Some(&INCIDENTS),
            Self::Lab(_) => Some(&NO_TERMS),
            Self::Rules(_) => None,
        }
    }

    pub(super) fn stories(self) -> Vec<Story> {
        if let Self::Lab(lab) = self {
            return Story::ALL.into_iter().filter(|story| story.section().lab() == lab).collect();
        }
        if let Self::Rules(shelf) = self {
            let of_lab = |lab: &'static Lab| {
                let is_of_lab = |story: &Story| story.section().lab() == *lab;
                Story::ALL.into_iter().filter(|story| is_rule(*story)).filter(is_of_lab)
            };
            return shelf.labs.iter().flat_map(of_lab).collect();
        }
        let placed = self.topic().into_iter().flat_map(|topic| topic.stories);
        placed.map(|(story, _)| *story).collect()
    }

    /// The terms that find all its stories.
    pub(super) fn terms(self) -> Both {
        let of_rules = [
            "planted bugs, bugs, rules, broken rules",
            "bug yang ditanam, bug, aturan, aturan yang dilanggar",
        ];
        self.topic().map_or(of_rules, |topic| topic.terms)
    }

    /// The terms that find one of its stories.
    pub(super) fn terms_of(self, story: Story) -> Both {
        let mut placed = self.topic().into_iter().flat_map(|topic| topic.stories);
        placed.find(|(other, _)| *other == story).map_or(["", ""], |(_, terms)| *terms)
    }
}

/// Whether a story is about a rule that is broken on purpose.
pub(crate) const fn is_rule(story: Story) -> bool {
    matches!(story.section(), Section::BrokenRules | Section::BrokenOf(_))
}

/// The story that one learns after this one. Questions lead on through all labs; incidents and the
/// rules of a lab end with their last.
pub(super) fn after(story: Story) -> Option<Story> {
    let (topics, others): (Vec<_>, Vec<_>) =
        Group::all().partition(|group| matches!(group, Group::Topic(..)));
    let questions = topics.into_iter().flat_map(Group::stories).collect();
    let mut paths = others.into_iter().map(Group::stories).chain([questions]);
    paths.find_map(|path: Vec<Story>| path.into_iter().skip_while(|other| *other != story).nth(1))
}
