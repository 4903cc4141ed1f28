//! The messages about the stored work.

use crate::screens::backup::restore::Outcome;
use crate::screens::backup::{FILE_NAME, MAX_ENTRIES, MAX_MB, Report};
use crate::shared::words::{Language, say, sentences, tr};

impl Language {
    pub(crate) fn backup_report(self, report: Report) -> String {
        let (name, size, entries) = (FILE_NAME, MAX_MB, MAX_ENTRIES);
        match report {
            Report::AtRisk => say!(
                self,
                "Your work is stored only in this browser, which may delete it after a week.",
            ),
            Report::NothingToSave => say!(self, "This browser has no work to back up."),
            Report::Saved => {
                say!(self, "Your work is in {name}. To restore it, drop that file on this page.")
            }
            Report::Restored(outcome) => self.restored(outcome),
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
            Report::NoStorage => say!(self, "This browser does not let the page store anything."),
        }
    }

    fn restored(self, outcome: Outcome) -> String {
        let Outcome { added, merged, refused } = outcome;
        if outcome == Outcome::default() {
            return tr!(self, "This browser already has everything in that backup.").to_owned();
        }
        let merged = (merged > 0).then(|| {
            say!(self, "Entries that differed, and are kept beside this browser’s own: {merged}.")
        });
        let refused = (refused > 0).then(|| {
            say!(self, "Entries left out, being unknown or without room: {refused}. Keep the file.")
        });
        let added = (added > 0).then(|| say!(self, "Entries restored: {added}."));
        sentences([added, merged, refused].map(Option::unwrap_or_default))
    }
}
