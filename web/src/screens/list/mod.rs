//! Lists: a lecturer collects items in "My list" and hands out one link, which a student follows.
//!
//! The catalogue draws its part with a `view::Picker`, which `app` makes with
//! `features::list::picker(model, page)` and passes to it:
//!
//! ```text
//! picker.tick(Target::Story(story))    a box that adds or removes one item
//! picker.add_all(targets)              a button that appends several items
//! picker.start(name, targets)          a button that replaces the list, as for a course's week
//! picker.panel()                       the list, as `aside.my-list`; nothing before the first tick
//! ```
//!
//! The panel fills the width of its column. In a window of at most 60 em it is fixed to the bottom
//! as a bar of 56 px, for which the catalogue leaves room.
//!
//! - `draft`: the lecturer's list, and the changes to it;
//! - `following`: the list that a student follows, and the position in it;
//! - `work`: a student's stored work, and the link that hands it in;
//! - `update`, `view`, `words`: as in every feature.

mod draft;
mod following;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;
pub mod work;

use lockstep_core::labs::code::Challenge;
use lockstep_core::list::List;
pub use lockstep_core::list::Target;
use lockstep_core::scenario::{ErrorKind, InputError, LONGEST_NAME};

use crate::screens::chapters::Chapter;
use crate::screens::list::draft::Draft;
pub use crate::screens::list::draft::Edit;
pub(crate) use crate::screens::list::following::Following;
pub(crate) use crate::screens::list::words::title;

/// The state of the lecturer's list and of the followed list.
#[derive(Debug, Default)]
pub struct Lists {
    draft: Draft,
    /// The list that this tab follows.
    pub(crate) following: Option<Box<Following>>,
    /// The store's revision from which "My list" was read. It is `None` until then.
    revision: Option<u64>,
}

/// An input from the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Edit(Edit),
    /// Copies the link of "My list".
    CopyLink,
    /// Opens marking for the list with this link.
    Mark(String),
    /// Opens the followed list's item with this index.
    Open(usize),
    /// Opens the item after the open one, or the list's page after the last.
    Next,
    /// Stops following the list.
    Leave,
    /// Copies the followed list to "My list", and stops following it.
    Adopt,
    /// Makes a challenge's code without a number the student's own.
    Claim(Challenge),
    /// Adds the opened hand-in to the stored work, and uses its number.
    AddToMyWork,
}

/// A request to the rest of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// Copy the address with this fragment.
    Copy(String),
    /// Go to the address with this fragment.
    GoTo(String),
    /// Open marking for the list with this link.
    Mark(String),
    Focus(&'static str),
}

/// Tells whether this version can open an item.
fn is_known(target: &Target) -> bool {
    match target {
        Target::Chapter(slug) => Chapter::of_slug(slug).is_some(),
        other => !matches!(other, Target::Unknown(..)),
    }
}

/// Returns the problem of an address that names no chapter of this version.
pub(crate) fn no_chapter(slug: &str) -> InputError {
    InputError::new("chapter", ErrorKind::NoSuchName(slug.chars().take(LONGEST_NAME).collect()))
}

impl Lists {
    /// Returns the action that closes the link field of "My list", or else its panel if that
    /// `covers` the catalogue.
    pub(crate) fn closing(&self, covers: bool) -> Option<Action> {
        let fold = (covers && self.draft.is_unfolded).then_some(Edit::ToggleFold);
        self.draft.typed_link.as_ref().map(|_| Edit::TypeLink(None)).or(fold).map(Action::Edit)
    }

    /// Returns "My list".
    pub(crate) const fn own(&self) -> &List {
        &self.draft.list
    }

    /// Returns the followed list's item that is open.
    pub(crate) fn open_target(&self) -> Option<&Target> {
        let following = self.following.as_ref()?;
        Some(&following.list.items[following.open?].target)
    }
}
