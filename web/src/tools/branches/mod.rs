//! Branches and notes: the tree of a run, what is said at some moments of it, and the comparison of
//! one branch with another. Notes are written elsewhere: here are the ways to them.
//!
//! - `update`: what an action does;
//! - `view`: below the lanes, the branches as a tree, and what can be done with the current
//!   one;
//! - `compare`: the other branch, and how the current one differs from it;
//! - `titles`: the names of two compared runs;
//! - `figures`: the figures of both, beside each other;
//! - `notes`: the buttons beside the clock, and the flags on the ruler;
//! - `words`: what is said, in every language.

pub(crate) mod compare;
pub mod figures;
pub(crate) mod notes;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod titles;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::analysis::compare::{Comparison, Finding};
use lockstep_core::check::Check;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::scenario::{Expected, Scenario};

use crate::player::timeline::Kept;
use crate::player::timeline::reading::Reading;
use crate::shared::geometry::Form;
use crate::shared::run::Reason;
use crate::tools::branches::figures::Follower;

/// What a person adds to a run, and does with it.
#[derive(Clone, Debug, Default)]
pub struct Branches {
    /// The verdicts that the scenario expects; the page only passes them on.
    pub expect: Vec<(Check, Expected)>,
    /// The branch that gets another name, and that name as it stands.
    pub entry: Option<(usize, String)>,
    /// The branch that is to be taken away, if that is confirmed.
    pub removing: Option<usize>,
    /// The branch that the current one is to be compared with: the run was opened so.
    pub to_compare: Option<usize>,
    /// What the current branch is compared with.
    pub compared: Option<Compared>,
    /// The branch that the tree was last scrolled to.
    pub revealed: usize,
}

/// A comparison of the current branch with another.
#[derive(Clone, Debug)]
pub struct Compared {
    /// The other branch.
    pub other: usize,
    /// How far it has come; its first side is the current branch.
    pub comparison: Comparison,
    /// Until when it looks, in microseconds.
    pub until_us: u64,
    /// Until when the other branch was seen, as far as it can be, in microseconds.
    pub seen_us: u64,
    /// The messages of the other branch that the window shows.
    pub reading: Reading,
    /// What has been drawn of it.
    pub kept: Kept,
    /// Where its figures come from, once they are looked at.
    pub follower: Option<Follower>,
    /// What it holds for: the session's revision, and the branch that was the current one.
    pub valid: (u64, usize),
}

impl Compared {
    /// When the first difference is, in microseconds, if it was found.
    #[must_use]
    pub fn difference_us(&self) -> Option<u64> {
        match self.comparison.finding()? {
            Finding::Differ { time_us } => Some(time_us),
            Finding::Alike => None,
        }
    }
}

/// Something that happens to branches and notes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The current branch is to get another name.
    Rename,
    /// The name, as it stands.
    Draft(String),
    /// The name is written.
    Enter,
    /// The name, or the question, is put away.
    Cancel,
    /// The current branch is to be taken away: is that meant?
    Remove,
    /// It is.
    ConfirmRemove,
    /// Something is to be said at this moment.
    Write,
    /// What a note says is to be changed.
    Edit(usize),
    /// A note is taken away.
    Drop(usize),
    /// The cursor goes to a note.
    GoTo(usize),
    /// The cursor goes to the next note.
    Next,
    /// The cursor goes to the one before.
    Previous,
    /// The current branch is compared with another, or with none any more.
    Compare(Option<usize>),
    /// The current branch is compared with one that differs in a setting from the beginning on.
    CompareWith(AnySetting, u64),
    /// The cursor goes to the first difference.
    GoToDifference,
}

/// What only the page can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// Put the cursor into `ENTRY_FIELD`.
    Focus,
    /// Let the person write at this moment.
    Write,
    /// Take a note away.
    Drop(usize),
    /// Say why something cannot be done.
    CannotDo(Reason),
    /// Go to a time, in microseconds.
    Seek(u64),
    /// Close the dialog in which the comparison was asked for.
    CloseDialog,
    /// Scroll the tree to so many pixels from its upper edge.
    Scroll(usize),
}

/// The id of the field in which a name is written.
pub(crate) const ENTRY_FIELD: &str = "entry";

/// How tall a branch is in the tree, in pixels: a target for a finger on a phone.
#[must_use]
pub const fn pitch(form: Form) -> usize {
    match form {
        Form::Narrow => 44,
        Form::Wide => 24,
    }
}

impl Branches {
    /// What the author of a scenario has added to it.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let (expect, to_compare) = (scenario.expect.clone(), scenario.compare);
        Self { expect, to_compare, ..Self::default() }
    }

    /// The branch that the current one is compared with.
    #[must_use]
    pub fn other(&self) -> Option<usize> {
        self.compared.as_ref().map(|compared| compared.other)
    }

    /// Whether a comparison is under way.
    #[must_use]
    pub fn is_comparing(&self) -> bool {
        self.compared.as_ref().is_some_and(|compared| compared.comparison.finding().is_none())
    }

    /// When the first difference between the branches that are compared is, in microseconds.
    #[must_use]
    pub fn difference_us(&self) -> Option<u64> {
        self.compared.as_ref()?.difference_us()
    }
}
