//! The backup of all stored work, and the notices about that work.
//!
//! A backup is a JSON file: `{ "lockstep_work": 2, "entries": { NAME: TEXT, … } }`. The
//! [store](crate::store::backup) makes and reads its entries.

mod words;

use crate::store::backup::Restored;
use crate::store::{Entries, Kind};

/// The name of a backup's file.
pub(crate) const FILE_NAME: &str = "lockstep-work.json";
/// The field that marks a backup. Its value is the format's version.
pub(crate) const MARKER: &str = "lockstep_work";
pub(crate) const VERSION: u32 = 2;
/// The largest file that is read. A browser stores at most 5 million characters.
pub(crate) const MAX_MB: u32 = 20;
/// The most entries of a file.
pub(crate) const MAX_ENTRIES: u32 = 20_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Saves all work as one file.
    Save,
    /// Adds the entries of a backup to the stored work.
    Restore(Entries),
    /// Brings back the work that has just been removed.
    Undo,
    /// The storage may have changed: another tab has written, or there is room again.
    Changed,
    /// Another tab has sent this message about work that the browser has refused.
    Received(String),
    /// The browser has refused to store work of this kind.
    Refused(Kind),
    /// The browser has not granted persistent storage.
    AtRisk,
    /// A task has ended.
    Done(Report),
}

/// A task for the browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Task {
    /// Ask for persistent storage.
    Protect,
    /// Record that the user has been warned.
    RememberWarning,
    /// Offer a backup with these entries as a download.
    Save(Entries),
    /// Read the entries of a backup.
    Read(web_sys::File),
}

/// A message about the stored work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Report {
    /// The browser may delete it.
    AtRisk,
    /// The browser has no room for some of it, or stores nothing for this page.
    Refused,
    /// The user has removed some, and can undo that.
    Removed,
    /// The user has cleared their progress, and can undo that.
    Cleared,
    NothingToSave,
    Saved,
    Restored(Restored),
    /// The file is no valid JSON, or lacks its entries.
    Damaged,
    /// The file has a later version of the format.
    Newer,
    TooLarge,
}

impl Report {
    pub(crate) const fn is_trouble(&self) -> bool {
        match self {
            Self::AtRisk | Self::Removed | Self::Cleared | Self::NothingToSave | Self::Saved => {
                false
            }
            Self::Restored(restored) => restored.unknown > 0,
            Self::Refused | Self::Damaged | Self::Newer | Self::TooLarge => true,
        }
    }
}

/// Tells whether a file is a backup, by its first bytes. A formatter may have sorted the marker to
/// the end, so a first field `entries` counts too.
pub(crate) fn is_backup(start: &[u8]) -> bool {
    // Without its zeros, the ASCII of UTF-16 is ASCII.
    let start = start.iter().take(400).filter(|byte| byte.is_ascii_graphic());
    let start: String = start.copied().map(char::from).collect();
    [MARKER, "entries\":{"].iter().any(|field| start.starts_with(&format!("{{\"{field}")))
}
