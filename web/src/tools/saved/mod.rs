//! Saving and sharing runs: in the browser, as a link, or as a file.
//!
//! A run is stored as the fragment of its link, so it is as small and as durable as a link.
//! `stored` keeps it under its name. A run in which the user has written is stored as a [`draft`],
//! and any other is autosaved at each step of the [`trail`].
//!
//! `export` writes files for other programs, and `received` describes the changes that a link's
//! sender made.

pub mod draft;
pub mod embedding;
pub(crate) mod export;
pub mod link;
#[cfg(test)]
mod link_tests;
pub(crate) mod received;
pub(crate) mod stored;
#[cfg(test)]
pub(crate) mod tests;
pub mod trail;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use lockstep_core::scenario::export::Format;

use crate::shared::run::Origin;
use crate::tools::saved::draft::Draft;
use crate::tools::saved::embedding::{Embedding, Switch};
use crate::tools::saved::trail::Last;

/// The maximum length of a run's name, in characters.
pub const LONGEST_NAME: usize = 60;

/// The state of the save and share dialogs.
#[derive(Debug, Default)]
pub struct Saved {
    /// The runs that the user has saved, newest first.
    pub kept: Vec<Kept>,
    /// The autosaved runs, newest first.
    pub last: Vec<Last>,
    /// The drafts, newest first.
    pub drafts: Vec<Draft>,
    /// The store's revision and the open run for which these three were listed.
    source: Option<(u64, Option<String>)>,
    /// The digest of the draft whose deletion awaits confirmation.
    pub deleting: Option<u64>,
    /// The name under which the current run will be saved.
    pub name: String,
    /// The key of the saved run that is being renamed or deleted, and that edit.
    pub editing: Option<(String, Edit)>,
    /// The web worker's progress in writing a file, in percent.
    pub writing: Option<u64>,
    /// The page's public address, without a fragment.
    pub address: String,
    /// Whether stories have pages of their own there. The development build makes none.
    pub has_story_pages: bool,
    /// The options of a new embed code.
    pub embedding: Embedding,
    /// Whether to open the share dialog even if the link is short and was copied.
    pub wants_details: bool,
}

/// A run that is saved in the browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kept {
    /// Its key in the store. Runs from two tabs or from a backup may have one name.
    pub key: String,
    pub name: String,
    /// The local time of saving, such as `2026-11-25 14:30`.
    pub date: String,
    /// The fragment of the run's link.
    pub fragment: String,
    /// Whether the browser has refused to store it.
    pub is_unsaved: bool,
}

/// A pending change to a saved run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// A renaming, with the name typed so far.
    Rename(String),
    /// A deletion that awaits confirmation.
    Delete,
}

/// An input from the dialogs or from the browser.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Show,
    /// Opens the list of drafts.
    ShowDrafts,
    OpenDraft(Box<Draft>),
    /// Asks whether to delete the draft with this digest. `None` cancels that.
    AskToDelete(Option<u64>),
    /// Deletes the versions with these keys.
    DeleteDraft(Vec<String>),
    /// Opens an autosaved run.
    Resume(Last),
    /// Sets the text of the name field.
    Name(String),
    Save,
    /// Opens a saved run.
    Open(Kept),
    /// Starts or updates a renaming or a deletion. `None` cancels it.
    Edit(Option<(String, Edit)>),
    /// Carries out the change that [`Action::Edit`] started.
    Confirm,
    /// Exports the run in this format.
    Write(Format),
    /// Exports the timeline as a picture.
    Draw,
    /// Reports the export's progress, in percent.
    Progress(u64),
    /// The export has finished or failed.
    Written,
    StopWriting,
    Copy(String),
    /// Reports whether a text was copied to the clipboard.
    Copied(bool),
    /// Opens the share dialog.
    Details,
    /// Turns an option of the embed code on or off.
    Embed(Switch),
    /// Opens the current moment in a new window.
    OpenAlone,
}

/// A request to the rest of the page. The page makes the links, because they hold state from all
/// features.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    Show,
    ShowDrafts,
    /// Open a draft for editing.
    OpenDraft(Box<Draft>),
    /// Show a notice.
    Say(Said),
    /// Save the run under this name.
    Keep(String),
    /// Open the run with the fragment `link`.
    Open {
        link: String,
        origin: Origin,
        /// The name under which the run was saved, if any. It is adopted if the link opens.
        name: Option<String>,
    },
    /// Export the run in this format.
    Write(Format),
    /// Export the timeline as a picture.
    Draw,
    StopWriting,
    Copy(String),
    /// Make a link, and copy it.
    Share,
    /// Open the current moment in a new window.
    OpenAlone,
}

/// A notice about saving or copying.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Said {
    Kept,
    /// Another saved run already has the name.
    NameTaken,
    Copied,
    NotCopied,
}

impl Said {
    /// Tells whether the notice is shown as an error.
    #[must_use]
    pub const fn is_trouble(self) -> bool {
        matches!(self, Self::NotCopied)
    }
}

/// Trims a typed name, and truncates it to [`LONGEST_NAME`].
#[must_use]
pub fn clean_name(typed: &str) -> String {
    typed.trim().chars().take(LONGEST_NAME).collect::<String>().trim_end().to_owned()
}

impl Saved {
    #[must_use]
    pub fn has(&self, name: &str) -> bool {
        self.kept.iter().any(|kept| kept.name == name)
    }
}
