//! The catalogue in the units that a student revises: each whole lab, and each of its topics.

use std::ptr;

use lockstep_core::scenario::Wording;
use lockstep_core::scenario::gallery::Story;

use crate::find::catalogue::{Group, Shelf};
use crate::find::register::{SHELVES, also_practised_under};
use crate::words::Language;

/// Stories that are revised together.
#[derive(Debug)]
pub(crate) struct Subject {
    pub(crate) name: Wording,
    pub(crate) stories: Vec<Story>,
}

impl Subject {
    /// Collects the stories that `belongs` accepts.
    pub(crate) fn new(name: impl Fn(Language) -> String, belongs: impl Fn(Story) -> bool) -> Self {
        let [english, indonesian] = Language::ALL.map(name);
        let stories = Story::ALL.into_iter().filter(|story| belongs(*story)).collect();
        Self { name: Wording { english, indonesian }, stories }
    }

    /// Collects the stories of a shelf's topics, and those of its labs that no shelf lists.
    fn of_shelf(shelf: &Shelf) -> Self {
        let name = |language: Language| language.shelf(shelf).to_owned();
        Self::new(name, |story| match SHELVES.iter().find(|other| other.has(story)) {
            Some(other) => ptr::eq(other, shelf),
            None => shelf.labs.contains(&story.section().lab()),
        })
    }
}

/// Lists the subjects in teaching order. A lab includes its planted bugs and its real outages.
pub(crate) fn subjects() -> Vec<Subject> {
    let mut subjects = Vec::new();
    for shelf in &SHELVES {
        subjects.push(Subject::of_shelf(shelf));
        for topic in shelf.topics {
            let name = |language: Language| language.heading(Group::Topic(shelf, topic));
            let is_added =
                |story| also_practised_under(story).is_some_and(|it| ptr::eq(it, *topic));
            subjects.push(Subject::new(name, |story| topic.has(story) || is_added(story)));
        }
    }
    for group in Group::unshelved() {
        let stories = group.stories();
        let name = |language: Language| language.group(group);
        subjects.push(Subject::new(name, |story| stories.contains(&story)));
    }
    subjects
}
