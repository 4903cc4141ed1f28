//! A story, an exercise or a list that the user has written. It is stored until they delete it.
//!
//! The key is `draft:` and a digest of the contents, so two versions never overwrite each other,
//! whether they come from two tabs or from a backup. The text is the date, the origin and the link,
//! with spaces between. Earlier releases stored drafts among the autosaved runs.

use lockstep_core::lab::session::usual_name;
use lockstep_core::list::List;
use lockstep_core::scenario::{Scenario, Wording};
use lockstep_core::sim::digest::Digest;

use crate::shared::run::Origin;
use crate::tools::saved::trail::Place;
use crate::tools::saved::{DRAFT, LAST};

/// The text that stands for a missing task or goal in the draft of an exercise, because a link
/// needs both. As the name of the first branch, it stands for a missing solution.
pub(crate) const UNWRITTEN: &str = "…";

/// A kind of draft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A run with the user's own title or notes.
    Story,
    Exercise,
    /// An earlier "My list".
    List,
}

impl Kind {
    /// Returns the kind of draft that a run is, or `None` if the user has written nothing in it.
    pub(crate) fn of(run: &Scenario, origin: Origin) -> Option<Self> {
        if run.exercise.is_some() {
            return is_authors_exercise(run).then_some(Self::Exercise);
        }
        // The page itself gives a future its title, and names its branch.
        let has_title = !run.title.is_empty() && run.first == usual_name(0);
        let has_notes = !run.captions.is_empty() || !run.bookmarks.is_empty();
        (origin == Origin::Own && (has_title || has_notes)).then_some(Self::Story)
    }
}

/// Tells whether an exercise is its author's draft, and neither a handout nor a hand-in.
pub(crate) fn is_authors_exercise(run: &Scenario) -> bool {
    (!run.by_hand.is_empty() || run.first == UNWRITTEN) && run.hand_in.is_none()
}

/// Returns a run as the releases without `show` stored it.
pub(super) fn without_shows(run: &Scenario) -> Scenario {
    let mut bare = run.clone();
    for step in &mut bare.captions {
        step.show = None;
    }
    bare
}

/// One version of a draft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    /// Its key in the storage.
    pub key: String,
    pub kind: Kind,
    /// Its title, or else its task or first sentence.
    pub title: Wording,
    pub origin: Origin,
    /// The fragment of its link.
    pub link: String,
    /// The local time of its last change. It is empty if that is unknown.
    pub date: String,
    /// Whether the browser has refused to store it.
    pub is_unsaved: bool,
}

impl Draft {
    fn new(kind: Kind, title: Wording, origin: Origin, link: String, contents: &str) -> Self {
        let mut digest = Digest::new();
        digest.text(origin.name());
        digest.text(contents);
        let key = format!("{DRAFT}{}", digest.value());
        Self { key, kind, title, origin, link, date: String::new(), is_unsaved: false }
    }

    /// Returns the draft that a run is, if it is one. Its key ignores the cursor and the view.
    pub(crate) fn of_run(run: &Scenario, origin: Origin) -> Option<Self> {
        let kind = Kind::of(run, origin)?;
        // Opening a released draft adds its default pictures, which must not change its key.
        let bare = without_shows(run);
        let written = if bare.notes_with_pictures() == run.notes() { bare } else { run.clone() };
        let contents = Scenario {
            cursor: None,
            digest: None,
            compare: None,
            metrics: false,
            layer: None,
            screen: None,
            expect: Vec::new(),
            ..written
        };
        let task = run.exercise.iter().map(|exercise| exercise.task.clone());
        let notes = run
            .notes()
            .into_iter()
            .map(|note| Wording { english: note.english, indonesian: note.indonesian });
        let mut texts = [run.title.clone()].into_iter().chain(task).chain(notes);
        let title = texts.find(|text| !["", UNWRITTEN].contains(&text.english.trim()));
        Some(Self::new(kind, title.unwrap_or_default(), origin, run.encode(), &contents.encode()))
    }

    pub(crate) fn of_list(list: &List) -> Self {
        let link = list.link();
        Self::new(Kind::List, Wording::one(&list.name), Origin::Own, link.clone(), &link)
    }

    /// Reads an autosaved run of an earlier release, if it is a draft. The result has its new key.
    pub(crate) fn of_autosave(key: &str, date: &str) -> Option<Self> {
        let Place { origin, link, .. } = Place::of_text(key.strip_prefix(LAST)?)?;
        let draft = Self::of_run(&Scenario::decode(&link).ok()?, origin)?;
        Some(Self { date: date.to_owned(), ..draft })
    }

    /// Reads a stored draft in either format. Returns `None` for any other entry.
    pub(crate) fn of_entry(key: &str, text: &str) -> Option<Self> {
        if !key.starts_with(DRAFT) {
            return Some(Self { key: key.to_owned(), ..Self::of_autosave(key, text)? });
        }
        let (rest, link) = text.rsplit_once(' ')?;
        let (date, origin) = rest.rsplit_once(' ')?;
        let draft = match List::read(link) {
            Some(list) => Self::of_list(&list.ok()?),
            None => Self::of_run(&Scenario::decode(link).ok()?, Origin::of_name(origin)?)?,
        };
        Some(Self { key: key.to_owned(), date: date.to_owned(), ..draft })
    }

    /// Returns the key and the text to store.
    pub(crate) fn entry(&self) -> (String, String) {
        (self.key.clone(), format!("{} {} {}", self.date, self.origin.name(), self.link))
    }
}
