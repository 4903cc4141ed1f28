//! The user's way from run to run, as the browser's history records it.
//!
//! Each opened run gets a history entry, which holds the run as it was left, so Back, Forward and a
//! reload restore it. A run that differs from a built-in story is also stored as one of the *last
//! runs*, which outlast the tab.
//!
//! Each [`View`] gets an entry too, so Back goes back one view. When the page itself returns to the
//! previous view, for example by closing a dialog, the browser goes back as well, so entries do not
//! pile up. `follow` in `app/features/trail.rs` decides when to write.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::{Branch, Scenario};

use crate::shared::run::draft::DraftKind;
use crate::shared::run::{Origin, stories};
use crate::tools::saved::draft::without_shows;

/// The number of last runs that the browser keeps.
pub const MAX_LAST: usize = 12;

/// In the development build, the first character of an entry's state if its run is an unchanged
/// story. See [`with_edited_story`].
const FOLLOWS_FILE: &str = "*";

/// A run at a moment, as the browser holds it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    pub origin: Origin,
    /// The fragment of its link.
    pub link: String,
    /// Whether it is an unchanged built-in story.
    pub is_mere_story: bool,
    /// Whether it is stored as a draft, and therefore not autosaved.
    pub is_draft: bool,
}

impl Place {
    #[must_use]
    pub fn of(scenario: &Scenario, origin: Origin) -> Self {
        let is_mere_story = match origin {
            Origin::Gallery(story) => is_only_told(scenario, &stories::scenario(story)),
            _ => false,
        };
        Self {
            origin,
            link: scenario.encode(),
            is_mere_story,
            is_draft: DraftKind::of(scenario, origin).is_some(),
        }
    }

    /// Encodes the place as its origin's name, a space and its link.
    #[must_use]
    pub fn text(&self) -> String {
        format!("{} {}", self.origin.name(), self.link)
    }

    /// Decodes the result of [`Self::text`].
    #[must_use]
    pub fn of_text(text: &str) -> Option<Self> {
        let (origin, link) = text.split_once(' ')?;
        let origin = Origin::of_name(origin)?;
        Some(Self { origin, link: link.to_owned(), is_mere_story: false, is_draft: false })
    }
}

/// Tells whether a run is still the story that it began as. The cursor and the encoding of a
/// branch's choices do not count.
pub(crate) fn is_only_told(run: &Scenario, story: &Scenario) -> bool {
    // Links and stored runs may have the story's Indonesian too.
    let [run, story] = &[run, story].map(|it| it.clone().without_built_in_translation());
    let branch = |branch: &Branch| (branch.parent, branch.at, branch.name.clone());
    let by_hand = run.branches.iter().flat_map(|branch| &branch.by_hand).chain(&run.by_hand);
    let notes = run.notes_with_pictures();
    let has_notes_of = |other: &Scenario| notes == other.notes_with_pictures();
    by_hand.count() == 0
        && run.branches.iter().map(branch).eq(story.branches.iter().map(branch))
        && (run.seed, &run.first, &run.config) == (story.seed, &story.first, &story.config)
        && run.title == story.title
        && (has_notes_of(story) || has_notes_of(&without_shows(story)))
        && (&run.breakpoints, &run.beside) == (&story.breakpoints, &story.beside)
}

/// The kind of an entry in the browser's history. Back leads from one to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum View {
    /// The first page, whose entry has no state.
    Welcome,
    /// The run, told as a story.
    Story,
    /// The run, not told as a story.
    Laboratory,
    /// The laboratory on a phone, with the side panel pulled up.
    Sheet,
    /// A screen that covers the run, by its name.
    Cover(&'static str),
    /// A dialog, over any other view.
    Dialog,
}

impl View {
    const fn name(self) -> Option<&'static str> {
        Some(match self {
            Self::Welcome => return None,
            Self::Story => "story",
            Self::Laboratory => "laboratory",
            Self::Sheet => "sheet",
            Self::Cover(name) => name,
            Self::Dialog => "dialog",
        })
    }

    /// Reads a name. That of a covering screen is dropped, because the address names the screen.
    fn named(name: &str) -> Self {
        let mut views = [Self::Story, Self::Laboratory, Self::Sheet, Self::Dialog].into_iter();
        views.find(|view| view.name() == Some(name)).unwrap_or(Self::Cover("cover"))
    }
}

/// The contents of a history entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Held {
    pub place: Place,
    /// The view. Entries of earlier versions have none.
    pub view: Option<View>,
}

impl Held {
    /// Encodes the entry's state as the place, a space and the view.
    #[must_use]
    pub fn text(&self) -> Option<String> {
        let name = self.view?.name()?;
        let prefix = if cfg!(development) && self.place.is_mere_story { FOLLOWS_FILE } else { "" };
        Some(format!("{prefix}{} {name}", self.place.text()))
    }

    /// Decodes an entry's state.
    #[must_use]
    pub fn of_text(text: &str) -> Option<Self> {
        let text = text.strip_prefix(FOLLOWS_FILE).unwrap_or(text);
        let (place, last) = text.rsplit_once(' ')?;
        let view = place.contains(' ').then(|| View::named(last));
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
    pub place: Place,
    /// The local time at which it was left: `2026-11-25 14:30`.
    pub date: String,
    pub lab: Lab,
    /// The cursor's time, in microseconds.
    pub time_us: u64,
    /// The number of interventions, not counting those of its story.
    pub choices: usize,
}

impl Last {
    /// Decodes a stored run. Returns `None` if it is invalid.
    #[must_use]
    pub fn of(text: &str, date: String) -> Option<Self> {
        let place = Place::of_text(text)?;
        let scenario = Scenario::decode(&place.link).ok()?;
        let count = |run: &Scenario| {
            run.choices.len() + run.branches.iter().map(|it| it.choices.len()).sum::<usize>()
        };
        let scripted = match place.origin {
            Origin::Gallery(story) => count(&stories::scenario(story)),
            _ => 0,
        };
        Some(Self {
            lab: scenario.config.lab(),
            time_us: scenario.cursor.map_or(0, |cursor| cursor.at.time_us),
            choices: count(&scenario).saturating_sub(scripted),
            place,
            date,
        })
    }
}

/// The page's record of the browser's history.
#[derive(Debug, Default)]
pub struct Trail {
    /// The run, as the browser holds it.
    pub here: Option<Place>,
    /// The entry's view, or `None` if the browser has only just gone there.
    pub view: Option<View>,
    /// The fragment of the screen that covers the run, if there is one.
    pub list: Option<String>,
    /// The earlier entries of this run, with the nearest last.
    pub beneath: Vec<Held>,
    /// Whether the page has asked the browser to go back, and it has not arrived yet.
    pub is_returning: bool,
    /// Whether the user came here with Back or Forward, so that later entries may exist.
    pub has_come_back: bool,
    /// Whether the entry has to be written even if the run is the same.
    pub is_behind: bool,
    /// A new run that has no entry yet.
    pub opened: Option<Opened>,
    /// Whether anything has happened since the last write.
    pub changed: bool,
    /// Whether the last write was too recent for another.
    pub rests: bool,
    /// The session's revision at the last write.
    pub revision: u64,
    /// Whether the user has been warned that the run is not being stored.
    pub told: bool,
    /// Whether the run has outgrown a link, so that its entry is out of date.
    pub is_outgrown: bool,
}

/// A change from one run to another.
#[derive(Debug)]
pub struct Opened {
    /// The previous run as it was left, unless its entry is up to date.
    pub left: Option<Place>,
    pub place: Place,
    /// Whether the browser's own navigation has opened it.
    pub by_browser: bool,
}

/// A report from the browser.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// The pause between two writes is over.
    Wake,
}

/// One write to the browser's history and its last runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub entry: Entry,
    pub view: View,
    /// The entry's new fragment, if it changes.
    pub address: Option<String>,
    /// The run, as it is now.
    pub place: Place,
    /// The stored run that this one replaces.
    pub before: Option<Place>,
}

impl Step {
    /// Returns the entry's contents after the write.
    #[must_use]
    pub fn held(&self) -> Held {
        Held { place: self.place.clone(), view: Some(self.view) }
    }
}

/// The effect of a step on the browser's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entry {
    /// The current entry is updated.
    Stays,
    /// The run or the view gets an entry of its own.
    IsNew,
    /// The history stays as it is, because the browser has already left the entry.
    IsGone,
}

#[cfg(test)]
mod tests {
    use lockstep_core::scenario::Cursor;
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::scenario::story;
    use lockstep_core::sim::time::Moment;

    use super::*;
    use crate::tools::saved::draft::Draft;

    #[test]
    fn a_story_is_recognised_with_its_indonesian_but_not_with_an_author_s() {
        let (story, mut both) = (story!("leader-crash"), story!("leader-crash").scenario());
        let is_story = |run: &Scenario| Place::of(run, Origin::Gallery(story)).is_mere_story;
        assert!(is_story(&story.in_english()) && is_story(&both));
        both.captions[0].indonesian.push('!');
        assert!(!is_story(&both));
    }

    #[test]
    fn a_reload_shows_an_edited_story_at_the_same_moment_and_keeps_a_changed_run() {
        let story = story!("leader-crash");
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

    #[test]
    fn opening_a_released_run_changes_neither_its_story_nor_its_drafts_digest() {
        for story in Story::ALL {
            let current = story.in_english();
            let released = without_shows(&current);
            let opened = Scenario { captions: released.notes_with_pictures(), ..released.clone() };
            assert!(is_only_told(&opened, &current), "{story:?}");
            let key = |run: &Scenario| Draft::of_run(run, Origin::Own).map(|draft| draft.contents);
            assert_eq!(key(&opened), key(&released), "{story:?}");
        }
    }
}
