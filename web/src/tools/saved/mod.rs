//! Runs that are saved: in the browser, as a link, as a file.
//!
//! A run is kept as the fragment of its link, so what is kept is as small and as lasting as a link
//! is. The browser's memory holds it under its name ([`browser::memory`](crate::browser::memory));
//! the state here holds the list, read anew whenever it is shown, because another window may change
//! it. What a person did and did not keep is kept by the page itself: see
//! [`crate::tools::saved::trail`].
//!
//! - `update`: what an action does, and what the page is asked for;
//! - `view`: what is in the dialogs;
//! - `export`: the run as a file for other programs;
//! - `received`: what the sender of a link did by hand;
//! - `words`: what is said, in every language.

pub(crate) mod export;
pub mod link;
#[cfg(test)]
mod link_tests;
pub(crate) mod received;
#[cfg(test)]
pub(crate) mod tests;
pub mod trail;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::scenario::export::Format;

use crate::shared::run::Origin;
use crate::tools::saved::link::Inside;
use crate::tools::saved::trail::Last;

/// The longest name of a run, in characters.
pub const LONGEST_NAME: usize = 60;

/// What the page knows of runs that are saved.
#[derive(Debug, Default)]
pub struct Saved {
    /// The runs in the browser's memory, the newest first.
    pub kept: Vec<Kept>,
    /// The runs that the browser keeps by itself, the newest first.
    pub last: Vec<Last>,
    /// The name under which the run is to be kept.
    pub name: String,
    /// The kept run of this name is being renamed or deleted.
    pub editing: Option<(String, Edit)>,
    /// The web worker's progress in writing a file, in percent.
    pub writing: Option<u64>,
    /// The page's address as others can open it, without a fragment.
    pub address: String,
    /// What is in the link that was made last.
    pub inside: Inside,
    /// Whether the share dialog is wanted, even where the link is short and in the clipboard.
    pub wants_details: bool,
}

/// A run in the browser's memory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kept {
    /// Its name.
    pub name: String,
    /// When it was kept, by the person's clock: `2026-11-25 14:30:12.345`. Earlier versions of the
    /// page left out what follows the minute.
    pub date: String,
    /// Its link's fragment.
    pub fragment: String,
}

/// What is being done to a kept run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// It gets another name: as far as it is typed.
    Rename(String),
    /// It goes, if the person is sure.
    Delete,
}

/// Something that happens to saved runs.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// The dialog is to be shown.
    Show,
    /// These runs are in the browser's memory: those that were kept, and the last ones.
    Listed(Vec<Kept>, Vec<Last>),
    /// The browser's memory is full, or there is none.
    Refused,
    /// One of the last runs is to be opened.
    Resume(Last),
    /// The run is to be kept under another name.
    Name(String),
    /// The run is to be kept.
    Save,
    /// A kept run is to be opened: its name and fragment.
    Open(Kept),
    /// A kept run is to be renamed or deleted, or not any longer.
    Edit(Option<(String, Edit)>),
    /// What was begun with [`Action::Edit`] is to be done.
    Confirm,
    /// The run is to be written to a file.
    Write(Format),
    /// What the timeline shows is to be written to a file, as a picture.
    Draw,
    /// So much of it is written, in percent.
    Progress(u64),
    /// It is written, or cannot be.
    Written,
    /// It is not to be written after all.
    StopWriting,
    /// A text is to be copied.
    Copy(String),
    /// A text is in the clipboard, or is not.
    Copied(bool),
    /// The share dialog is wanted.
    Details,
    /// This moment is wanted in a window of its own.
    OpenAlone,
}

/// What only the page can do. It makes the links: what is in one is of all features.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Show the dialog.
    Show,
    /// Say something.
    Say(Said),
    /// Ask the browser's memory.
    Ask(Memory),
    /// Keep the run under this name.
    Keep(String),
    /// Open a link. If it can be opened, the run has this name.
    Open {
        /// The link's fragment.
        link: String,
        /// Where the run comes from.
        origin: Origin,
        /// Its name, if it was kept under one.
        name: Option<String>,
    },
    /// Write the run down.
    Write(Format),
    /// Draw what the timeline shows.
    Draw,
    /// Write no further.
    StopWriting,
    /// Copy a text.
    Copy(String),
    /// Make a link, and copy it.
    Share,
    /// Open this moment in a window of its own.
    OpenAlone,
}

/// What the browser's memory is asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Memory {
    /// The list of runs, which is given after all others too.
    List,
    /// A run is kept under a name, in place of one that had it.
    Put {
        /// The name.
        name: String,
        /// The fragment.
        fragment: String,
    },
    /// A run is forgotten.
    Remove(String),
    /// A run gets another name.
    Rename {
        /// The name that it has.
        from: String,
        /// The name that it gets.
        to: String,
    },
}

/// What there is to say of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Said {
    /// The run is kept.
    Kept,
    /// The browser's memory is full, or there is none.
    Refused,
    /// Another run has this name.
    NameTaken,
    /// A text was copied.
    Copied,
    /// A text could not be copied.
    NotCopied,
}

impl Said {
    /// Whether it says that something went wrong.
    #[must_use]
    pub const fn is_trouble(self) -> bool {
        matches!(self, Self::Refused | Self::NotCopied)
    }
}

/// A name as it is kept: without space around it, and not too long.
#[must_use]
pub fn clean_name(typed: &str) -> String {
    typed.trim().chars().take(LONGEST_NAME).collect::<String>().trim_end().to_owned()
}

impl Saved {
    /// Whether a kept run has this name.
    #[must_use]
    pub fn has(&self, name: &str) -> bool {
        self.kept.iter().any(|kept| kept.name == name)
    }
}

/// A date as it is shown: to the minute.
#[must_use]
pub fn to_the_minute(date: &str) -> &str {
    date.get(..16).unwrap_or(date)
}
