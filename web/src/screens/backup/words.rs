//! The messages about the stored work.

use crate::screens::backup::{FILE_NAME, MAX_ENTRIES, MAX_MB, Report};
use crate::shared::words::{Language, say, sentences};
use crate::store::backup::Restored;

impl Language {
    pub(crate) fn backup_report(self, report: &Report) -> String {
        let (name, size, entries) = (FILE_NAME, MAX_MB, MAX_ENTRIES);
        match report {
            Report::AtRisk => say!(
                self,
                "Your work is stored only in this browser, which may delete it after a week.",
            ),
            Report::Refused => say!(
                self,
                "Browser storage is full or blocked. Back up your work before you close this tab.",
            ),
            Report::Removed => say!(self, "Removed from this browser."),
            Report::NothingToSave => say!(self, "This browser has no work to back up."),
            Report::Saved => {
                say!(self, "Your work is in {name}. To restore it, drop that file on this page.")
            }
            Report::Restored(restored) => self.restored(restored),
            Report::Damaged => say!(
                self,
                "This backup is damaged: it is not JSON in UTF-8 with a text for each entry. \
                 Nothing was changed.",
            ),
            Report::Newer => {
                say!(self, "This backup is from a newer version of Lockstep. Nothing was changed.")
            }
            Report::TooLarge => say!(
                self,
                "A backup has at most {size} MB and {entries} entries. Nothing was changed.",
            ),
        }
    }

    fn restored(self, restored: &Restored) -> String {
        let Restored { added, merged, unknown, ref other_student } = *restored;
        let nothing = (added + merged + unknown == 0)
            .then(|| say!(self, "This browser already has everything in that backup."));
        let merged = (merged > 0).then(|| {
            say!(self, "Entries that differed, and are kept beside this browser’s own: {merged}.")
        });
        let unknown = (unknown > 0)
            .then(|| say!(self, "Entries left out, being unknown: {unknown}. Keep the file."));
        let added = (added > 0).then(|| say!(self, "Entries restored: {added}."));
        let owner = other_student.as_ref().map(|student| {
            say!(self, "The homework of student {student} appears when a task has that number.")
        });
        sentences([nothing, added, merged, unknown, owner].map(Option::unwrap_or_default))
    }
}
