//! Keeps a [`Store`] and the browser's storage in step.

use std::collections::BTreeSet;

use crate::store::kind::VERSIONS;
use crate::store::{Entries, Kind, Lifetime, Store, import};

/// The hours for which the table of a class is kept. Reopening a closed tab restores its storage.
const MARKING_HOURS: u32 = 12;

/// A browser's two storages, its channel between tabs, and its clock. Native tests have their own.
pub(crate) trait Storage {
    fn keys(&self, lifetime: Lifetime) -> Vec<String>;

    fn get(&self, lifetime: Lifetime, key: &str) -> Option<String>;

    /// Writes a text. Returns `false` if the storage is full or blocked.
    fn set(&mut self, lifetime: Lifetime, key: &str, text: &str) -> bool;

    fn remove(&mut self, lifetime: Lifetime, key: &str);

    /// Sends a message to the other tabs, for [`Store::receive`].
    fn broadcast(&mut self, message: &str);

    /// Returns the local time of so many hours ago, as a version's date.
    fn date(&self, hours_ago: u32) -> String;
}

/// An entry that the browser has not taken yet.
#[derive(Debug)]
pub(super) struct Write {
    pub(super) key: String,
    /// The keys to remove once it has.
    pub(super) replaced: Vec<String>,
    pub(super) is_refused: bool,
    /// Whether the work is also under an earlier release's key, so that a refusal loses nothing.
    pub(super) is_import: bool,
}

/// The result of saving.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Saving {
    /// Whether the browser has taken work that the user has [written](Kind::is_written).
    pub(crate) has_stored_work: bool,
    /// Whether it has taken what it had refused before.
    pub(crate) has_recovered: bool,
    /// The kind that it has refused for the first time. Of several, this is a written one.
    pub(crate) refused: Option<Kind>,
}

/// Returns the storage of a key. That of an unknown kind came with a backup.
pub(super) fn lifetime(key: &str) -> Lifetime {
    Kind::of_key(key).map_or(Lifetime::Browser, Kind::lifetime)
}

impl Store {
    /// Tells whether the storage has been read.
    pub(crate) const fn is_open(&self) -> bool {
        !self.now.is_empty()
    }

    /// Sets the time of the next action. The first call reads the storage.
    pub(crate) fn begin(&mut self, storage: &mut dyn Storage) {
        let was_open = self.is_open();
        self.now = storage.date(0);
        if !was_open {
            self.follow(storage);
            self.import_tab(storage);
            let oldest = storage.date(MARKING_HOURS);
            let expired = self.all(Kind::Marking).into_iter().filter(|it| *it.date < *oldest);
            super::keys(expired).iter().for_each(|key| self.discard(key));
        }
    }

    /// Takes in what other tabs have written and removed. A version never changes, so only new
    /// keys are read.
    pub(crate) fn follow(&mut self, storage: &mut dyn Storage) {
        let (mut entries, mut is_changed) = (Entries::new(), false);
        let replaced = self.writes.iter().flat_map(|write| &write.replaced);
        let gone = BTreeSet::from_iter(replaced.chain(&self.removals));
        for lifetime in [Lifetime::Browser, Lifetime::Tab] {
            for key in storage.keys(lifetime) {
                let is_own = key.starts_with(VERSIONS) || key.starts_with(import::RECEIPTS);
                if is_own && !gone.contains(&key) && !self.sharing.is_dropped(&key) {
                    let known = self.entries.remove(&key);
                    is_changed |= known.is_none();
                    let text = known.or_else(|| storage.get(lifetime, &key));
                    entries.extend(text.map(|text| (key, text)));
                }
            }
        }
        entries.extend(self.writes.iter().filter_map(|it| self.entries.remove_entry(&it.key)));
        self.revision += u64::from(is_changed || !self.entries.is_empty());
        self.entries = entries;
        self.import_browser(storage);
    }

    /// Has the browser store all that it lacks, also what it has refused before. The other tabs
    /// get what it refuses.
    pub(crate) fn save(&mut self, storage: &mut dyn Storage) -> Saving {
        for key in self.removals.drain(..) {
            storage.remove(lifetime(&key), &key);
        }
        let (mut saving, mut is_import_refused) = (Saving::default(), false);
        for mut write in std::mem::take(&mut self.writes) {
            // An import's receipt must not be stored without all that came before it.
            let is_held = write.is_import && is_import_refused;
            let kind = Kind::of_key(&write.key).filter(|_| !write.is_import);
            let (place, text) = (lifetime(&write.key), &self.entries[&write.key]);
            let mut is_taken = !is_held && storage.set(place, &write.key, text);
            // Other tabs must not go on with the number before. Its room may do for the new one.
            if !is_taken && kind == Some(Kind::Student) {
                write.replaced.drain(..).for_each(|key| storage.remove(place, &key));
                is_taken = storage.set(place, &write.key, text);
            }
            // The successor of a refused version is shared too, so no tab is ever without both.
            if write.is_refused || !is_taken && !write.is_import {
                self.sharing.add(&write.key);
            }
            if is_taken {
                write.replaced.iter().for_each(|key| storage.remove(lifetime(key), key));
                saving.has_stored_work |= kind.is_some_and(Kind::is_written);
                saving.has_recovered |= write.is_refused;
                self.revision += u64::from(write.is_refused);
                continue;
            }
            is_import_refused |= write.is_import;
            if !write.is_import && !std::mem::replace(&mut write.is_refused, true) {
                saving.refused = saving.refused.filter(|it| it.is_written()).or(kind);
                self.revision += 1;
            }
            self.writes.push(write);
        }
        self.share(storage);
        saving
    }

    /// Tells whether closing the tab would lose work that the user has written.
    pub(crate) fn has_unsaved_work(&self) -> bool {
        let is_written = |key| Kind::of_key(key).is_some_and(Kind::is_written);
        self.writes.iter().any(|write| write.is_refused && is_written(&write.key))
    }
}

/// A browser's storages in memory, for tests.
#[cfg(test)]
#[derive(Clone, Debug, Default)]
pub(crate) struct InMemory {
    pub(crate) browser: Entries,
    pub(crate) tab: Entries,
    /// Whether every write is refused.
    pub(crate) is_full: bool,
    /// The messages that have been sent to other tabs.
    pub(crate) sent: Vec<String>,
    /// The clock, in seconds.
    pub(crate) seconds: u64,
}

#[cfg(test)]
impl InMemory {
    const fn of(&self, lifetime: Lifetime) -> &Entries {
        match lifetime {
            Lifetime::Browser => &self.browser,
            Lifetime::Tab => &self.tab,
        }
    }

    const fn of_mut(&mut self, lifetime: Lifetime) -> &mut Entries {
        match lifetime {
            Lifetime::Browser => &mut self.browser,
            Lifetime::Tab => &mut self.tab,
        }
    }
}

#[cfg(test)]
impl Storage for InMemory {
    fn keys(&self, lifetime: Lifetime) -> Vec<String> {
        self.of(lifetime).keys().cloned().collect()
    }

    fn get(&self, lifetime: Lifetime, key: &str) -> Option<String> {
        self.of(lifetime).get(key).cloned()
    }

    fn set(&mut self, lifetime: Lifetime, key: &str, text: &str) -> bool {
        if !self.is_full {
            self.of_mut(lifetime).insert(key.to_owned(), text.to_owned());
        }
        !self.is_full
    }

    fn remove(&mut self, lifetime: Lifetime, key: &str) {
        self.of_mut(lifetime).remove(key);
    }

    fn broadcast(&mut self, message: &str) {
        self.sent.push(message.to_owned());
    }

    fn date(&self, hours_ago: u32) -> String {
        format!("2027T{:011}", 10_000_000 + self.seconds - u64::from(hours_ago) * 3_600)
    }
}
