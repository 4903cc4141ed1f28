//! All work as the entries of a backup, and their way back into a store.
//!
//! An entry's name is its key without the site's prefix. A tab's own work is in no backup.

use lockstep_core::exercise::student_key;

use crate::store::kind::{SITE, VERSIONS};
use crate::store::storage::lifetime;
use crate::store::{Entries, Kind, Lifetime, Store, Version, import};

/// The date of what was current in a backup of version 1: after its earlier versions, and before
/// all work that has a date.
const UNDATED: &str = "0";

/// The effect of restoring a backup.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Restored {
    /// The number of versions for which the browser had nothing.
    pub(crate) added: usize,
    /// The number of versions that have joined others.
    pub(crate) merged: usize,
    /// The kind and the subject of each of those, if this release can read it.
    pub(crate) differing: Vec<(Kind, String)>,
    /// The number of entries that are no work.
    pub(crate) unknown: usize,
    /// A student number with work in the backup, other than the one in use.
    pub(crate) other_student: Option<String>,
}

/// Tells whether a key is that of a version that all tabs have.
pub(super) fn is_backed_up(key: &str) -> bool {
    key.starts_with(VERSIONS) && lifetime(key) == Lifetime::Browser
}

/// Returns the beginning of the keys in the same slot as `key`.
pub(super) fn slot_prefix(key: &str) -> &str {
    &key[..key.rfind('/').map_or(0, |slash| slash + 1)]
}

impl Store {
    /// Lists the names and texts of all work, saved or not.
    pub(crate) fn backup(&self) -> impl Iterator<Item = (&str, &str)> {
        let entries = self.entries.iter().filter(|(key, _)| is_backed_up(key));
        entries.map(|(key, text)| (&key[SITE.len()..], text.as_str()))
    }

    /// Lists those of them that the browser has refused.
    pub(crate) fn unsaved(&self) -> impl Iterator<Item = (&str, &str)> {
        let keys = self.writes.iter().map(|write| &write.key).filter(|key| is_backed_up(key));
        keys.map(|key| (&key[SITE.len()..], self.entries[key].as_str()))
    }

    /// Adds the work of a backup, of any version. The student number in use stays.
    pub(crate) fn restore(&mut self, entries: &Entries) -> Restored {
        let (mut restored, mut versions) = (Restored::default(), Vec::new());
        for (name, text) in entries {
            let key = [SITE, name].concat();
            if is_backed_up(&key) {
                versions.push((key, text.clone()));
            } else if let Some(copies) = import::read(name, text, import::student_in(entries)) {
                let copies = copies.iter().enumerate();
                versions.extend(copies.map(|(index, it)| (it.key(), it.text(index, UNDATED))));
            } else {
                restored.unknown += 1;
            }
        }
        let (has_student, mut students) = (!self.student().is_empty(), Vec::new());
        let own = Self { entries: self.entries.clone(), ..Self::default() };
        for (key, text) in versions {
            let (prefix, version) = (slot_prefix(&key), Version::read(&key, &text));
            let is_student = version.is_some() && Kind::of_key(&key) == Some(Kind::Student);
            match version {
                // An owner's key lacks leading zeros, so the number as it was typed comes first.
                Some(number) if is_student => students.insert(0, number.body.to_owned()),
                _ => students.extend(version.map(|it| it.owner())),
            }
            let is_known = self.entries.contains_key(&key)
                || version.is_some_and(|version| own.has(prefix, version.body));
            if is_known || is_student && has_student {
                continue;
            }
            if own.under(prefix).is_empty() {
                restored.added += 1;
            } else {
                restored.merged += 1;
                restored.differing.extend(Kind::of_key(&key).zip(version.map(|it| it.subject())));
            }
            self.write(key, text, Vec::new());
        }
        let in_use = student_key(self.student());
        let is_other = |student: &String| !student.is_empty() && student_key(student) != in_use;
        Restored { other_student: students.into_iter().find(is_other), ..restored }
    }
}
