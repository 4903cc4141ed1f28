//! The way that a person takes from run to run, so that none is lost: the browser is told of it.
//!
//! Each run that is opened is an entry of the browser's history, which holds the run as it was
//! left; so Back, Forward and a reload bring it back. Whatever is more than a story of the gallery
//! is also one of the *last runs* in the browser's memory, where it is found when the page is
//! closed.
//!
//! Each [`View`] is an entry too, so Back goes back one view. Where the page itself leads back to
//! the view before, as when a dialog is closed, the browser goes back as well: entries do not pile
//! up. `follow` in `app/features/trail.rs` says when the browser is told of something.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::{Branch, Scenario};

use crate::shared::run::Origin;
use crate::shared::run::stories;
use crate::tools::saved::link::Inside;

/// How many last runs the browser keeps.
pub const MAX_LAST: usize = 12;

/// In the development build, the first character of an entry's state if its run is an unchanged
/// story. See [`with_edited_story`].
const FOLLOWS_FILE: &str = "*";

/// A run at a moment, as the browser holds it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// Where it came from.
    pub origin: Origin,
    /// Its link's fragment.
    pub link: String,
    /// Whether there is nothing in it that a story of the gallery does not have.
    pub is_mere_story: bool,
}

impl Place {
    /// A scenario as a place.
    #[must_use]
    pub fn of(scenario: &Scenario, origin: Origin) -> Self {
        let is_mere_story = match origin {
            Origin::Gallery(story) => is_only_told(scenario, &stories::scenario(story)),
            _ => false,
        };
        Self { origin, link: scenario.encode(), is_mere_story }
    }

    /// It as a text: the name of its origin, a space, its link.
    #[must_use]
    pub fn text(&self) -> String {
        format!("{} {}", self.origin.name(), self.link)
    }

    /// Reads such a text.
    #[must_use]
    pub fn of_text(text: &str) -> Option<Self> {
        let (origin, link) = text.split_once(' ')?;
        let origin = Origin::of_name(origin)?;
        Some(Self { origin, link: link.to_owned(), is_mere_story: false })
    }
}

/// Whether nobody has done anything in a run that began as this story. Where the cursor is makes it
/// no other run, nor how the choices of a branch are written down.
pub(crate) fn is_only_told(run: &Scenario, story: &Scenario) -> bool {
    // Links and stored runs may have the story's Indonesian too.
    let [run, story] = &[run, story].map(|it| it.clone().without_built_in_translation());
    let branch = |branch: &Branch| (branch.parent, branch.at, branch.name.clone());
    let by_hand = run.branches.iter().flat_map(|branch| &branch.by_hand).chain(&run.by_hand);
    by_hand.count() == 0
        && run.branches.iter().map(branch).eq(story.branches.iter().map(branch))
        && (run.seed, &run.first, &run.config) == (story.seed, &story.first, &story.config)
        && (run.notes(), &run.title) == (story.notes(), &story.title)
        && (&run.breakpoints, &run.beside) == (&story.breakpoints, &story.beside)
}

/// What the page shows, as far as Back leads from one to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// The first page.
    Welcome,
    /// The run as a story.
    Story,
    /// The run in the laboratory.
    Laboratory,
    /// The same on a phone, with the side panel pulled up.
    TimelineData,
    /// The labs with their topics.
    Questions,
    /// What a search has found.
    Search,
    /// The weeks of a course.
    Course,
    /// The list of exercises.
    Exercises,
    /// Practice questions.
    Practice,
    /// The marking of hand-ins.
    Marking,
    /// The comparison of protocols.
    Comparison,
    /// The logs of a real system.
    Logs,
    /// A list that was handed out.
    List,
    /// A dialog, over any other.
    Dialog,
}

impl View {
    /// The views by their names in an entry's state. The first page has no state.
    const NAMES: [(Self, &'static str); 13] = [
        (Self::Story, "story"),
        (Self::Laboratory, "laboratory"),
        (Self::TimelineData, "sheet"),
        (Self::Questions, "questions"),
        (Self::Search, "search"),
        (Self::Course, "course"),
        (Self::Exercises, "exercises"),
        (Self::Practice, "practice"),
        (Self::Marking, "marking"),
        (Self::Comparison, "comparison"),
        (Self::Logs, "logs"),
        (Self::List, "list"),
        (Self::Dialog, "dialog"),
    ];
}

/// What an entry of the browser's history holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Held {
    /// The run.
    pub place: Place,
    /// The view. Entries of earlier versions have none.
    pub view: Option<View>,
}

impl Held {
    /// The entry's state: the place, a space, the view.
    #[must_use]
    pub fn text(&self) -> Option<String> {
        let (_, name) = View::NAMES.iter().find(|(view, _)| Some(*view) == self.view)?;
        let prefix = if cfg!(development) && self.place.is_mere_story { FOLLOWS_FILE } else { "" };
        Some(format!("{prefix}{} {name}", self.place.text()))
    }

    /// Reads such a state.
    #[must_use]
    pub fn of_text(text: &str) -> Option<Self> {
        let text = text.strip_prefix(FOLLOWS_FILE).unwrap_or(text);
        let (place, last) = text.rsplit_once(' ')?;
        let view = View::NAMES.iter().find(|(_, name)| *name == last).map(|(view, _)| *view);
        Some(Self { place: Place::of_text(if view.is_some() { place } else { text })?, view })
    }
}

/// Replaces the unchanged story in an entry's state by the story's current file, at the same
/// moment. Returns `None` for any other state.
///
/// The state holds the whole run, so a reload after an edit would otherwise show the old story.
/// The story's lab must have loaded.
#[must_use]
pub fn with_edited_story(state: &str) -> Option<String> {
    let Held { place, view } = Held::of_text(state.strip_prefix(FOLLOWS_FILE)?)?;
    let Origin::Gallery(story) = place.origin else { return None };
    let edited = stories::scenario(story);
    let cursor = Scenario::decode(&place.link).ok()?.cursor;
    let cursor = cursor.filter(|cursor| cursor.branch <= edited.branches.len());
    Held { place: Place::of(&Scenario { cursor, digest: None, ..edited }, place.origin), view }
        .text()
}

/// One of the last runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Last {
    /// The run.
    pub place: Place,
    /// When it was left, by the person's clock: `2026-11-25 14:30:12.345`.
    pub date: String,
    /// Its lab.
    pub lab: Lab,
    /// Where its cursor is, in microseconds.
    pub time_us: u64,
    /// How many interventions there are in it, besides those of its story.
    pub choices: usize,
}

impl Last {
    /// What the browser's memory holds, if it can be read.
    #[must_use]
    pub fn of(text: &str, date: String) -> Option<Self> {
        let place = Place::of_text(text)?;
        let scenario = Scenario::decode(&place.link).ok()?;
        let scripted = match place.origin {
            Origin::Gallery(story) => Inside::of(&stories::scenario(story)).choices,
            _ => 0,
        };
        Some(Self {
            lab: scenario.config.lab(),
            time_us: scenario.cursor.map_or(0, |cursor| cursor.at.time_us),
            choices: Inside::of(&scenario).choices.saturating_sub(scripted),
            place,
            date,
        })
    }
}

/// What the browser has been told.
#[derive(Debug, Default)]
pub struct Trail {
    /// The run, as the browser holds it.
    pub here: Option<Place>,
    /// The view of the entry; `None` where the browser has only just gone there.
    pub view: Option<View>,
    /// The fragment of that view, if it is one in which a story is looked for.
    pub list: Option<String>,
    /// The entries of this run from which other views have led here, the nearest last.
    pub beneath: Vec<Held>,
    /// Whether the browser was asked to go back to the nearest, and is not there yet.
    pub is_returning: bool,
    /// Whether the person has come here with Back or Forward, so that there may be a way forward.
    pub has_come_back: bool,
    /// Whether the entry has to be written even if the run is the same.
    pub is_behind: bool,
    /// Another run was opened, and the browser does not know it yet.
    pub opened: Option<Opened>,
    /// Whether something was done since the browser was told where the run is.
    pub changed: bool,
    /// Whether the browser was told so a moment ago, and is left alone.
    pub rests: bool,
    /// The session's revision at that time.
    pub revision: u64,
    /// Whether the person knows that the browser keeps no runs.
    pub told: bool,
}

/// Another run was opened.
#[derive(Debug)]
pub struct Opened {
    /// How the run before was left, unless the browser has it as it was.
    pub left: Option<Place>,
    /// The other run.
    pub place: Place,
    /// Whether the browser went there by itself, through its history or to an address.
    pub by_browser: bool,
}

/// Something that the browser says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// It may be told again where the run is.
    Wake,
    /// It does not keep the last runs: its memory is full, or there is none.
    Refused,
}

/// What the browser is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// What becomes of the browser's history.
    pub entry: Entry,
    /// What the page shows.
    pub view: View,
    /// The fragment that the entry's address gets, if it changes.
    pub address: Option<String>,
    /// The run, as it is now.
    pub place: Place,
    /// How the browser's memory held it before.
    pub before: Option<Place>,
}

impl Step {
    /// What the entry holds afterwards.
    #[must_use]
    pub fn held(&self) -> Held {
        Held { place: self.place.clone(), view: Some(self.view) }
    }
}

/// What becomes of the browser's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entry {
    /// The entry holds the run as it is now.
    Stays,
    /// The run or the view gets an entry of its own.
    IsNew,
    /// Nothing: the browser has left the entry already.
    IsGone,
}

#[cfg(test)]
mod tests {
    use lockstep_core::scenario::Cursor;
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::sim::time::Moment;

    use super::*;

    #[test]
    fn a_story_is_recognised_with_its_indonesian_but_not_with_an_author_s() {
        let (story, mut both) = (Story::LeaderCrash, Story::LeaderCrash.scenario());
        let is_story = |run: &Scenario| Place::of(run, Origin::Gallery(story)).is_mere_story;
        assert!(is_story(&story.in_english()) && is_story(&both));
        both.captions[0].indonesian.push('!');
        assert!(!is_story(&both));
    }

    #[test]
    fn a_reload_shows_an_edited_story_at_the_same_moment_and_keeps_a_changed_run() {
        let story = Story::LeaderCrash;
        let cursor = Some(Cursor { branch: 0, at: Moment::before(1_442_000) });
        let mut before_edit = Scenario { cursor, ..story.scenario() };
        before_edit.captions.pop();
        let place = Place::of(&before_edit, Origin::Gallery(story));
        let changed = Held { place, view: Some(View::Story) }.text().unwrap();
        assert_eq!(with_edited_story(&changed), None);

        let unchanged = format!("{FOLLOWS_FILE}{changed}");
        assert_eq!(Held::of_text(&unchanged), Held::of_text(&changed));
        let reloaded = Held::of_text(&with_edited_story(&unchanged).unwrap()).unwrap();
        let run = Scenario::decode(&reloaded.place.link).unwrap();
        assert_eq!((run.captions, run.cursor), (story.in_english().captions, cursor));
        assert_eq!(reloaded.view, Some(View::Story));
    }
}
