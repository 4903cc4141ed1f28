//! Shares the versions that the browser has refused with its other tabs, which cannot find them in
//! the storage. Each tab then holds them as its own refused writes.
//!
//! Messages can cross, and Undo brings a removed key back. So each shared key has a *turn*, which
//! grows by one whenever a tab writes or drops it, and is odd while the version exists. The highest
//! turn wins: this is a causal-length set.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::shared::worker::futures::{pack, unpack};
use crate::store::Store;
use crate::store::backup::{is_backed_up, slot_prefix};
use crate::store::storage::Storage;

/// A tab's knowledge of the shared versions.
#[derive(Debug, Default)]
pub(super) struct Sharing {
    turns: BTreeMap<String, u64>,
    /// The keys that the other tabs are still to hear of.
    unsent: Vec<String>,
    /// Whether this tab has asked the others for all that they know.
    has_asked: bool,
}

/// A message to all other tabs. A change of its format needs another [channel](super::web).
#[derive(Debug, Serialize, Deserialize)]
struct Message {
    asks: bool,
    changes: Vec<Change>,
}

/// The state of one shared key.
#[derive(Debug, Serialize, Deserialize)]
struct Change {
    key: String,
    turn: u64,
    /// The version's text, unless it has been dropped.
    text: Option<String>,
    /// The stored keys that it replaces.
    replaced: Vec<String>,
}

impl Sharing {
    /// Begins to share a refused version, unless it is the tab's own.
    pub(super) fn add(&mut self, key: &str) {
        if is_backed_up(key) && !self.turns.contains_key(key) {
            self.turns.insert(key.to_owned(), 0);
            self.record(key, true);
        }
    }

    /// Records that this tab has written or dropped a version, if that is shared.
    pub(super) fn record(&mut self, key: &str, exists: bool) {
        if let Some(turn) = self.turns.get_mut(key).filter(|it| it.is_multiple_of(2) == exists) {
            *turn += 1;
            self.unsent.push(key.to_owned());
        }
    }

    /// Tells whether a shared version has been dropped. A tab may have stored it before it heard.
    pub(super) fn is_dropped(&self, key: &str) -> bool {
        self.turns.get(key).is_some_and(|turn| turn.is_multiple_of(2))
    }
}

impl Store {
    /// Sends the changes of shared versions to the other tabs. The first call asks for theirs.
    pub(super) fn share(&mut self, storage: &mut dyn Storage) {
        let asks = !std::mem::replace(&mut self.sharing.has_asked, true);
        let unsent = std::mem::take(&mut self.sharing.unsent);
        let changes = Vec::from_iter(unsent.into_iter().filter_map(|key| self.change(key)));
        if asks || !changes.is_empty() {
            storage.broadcast(&pack(&Message { asks, changes }));
        }
    }

    /// Takes in another tab's message. The next save tries to store its versions.
    pub(crate) fn receive(&mut self, message: &str) {
        let Some(Message { asks, mut changes }) = unpack(message) else { return };
        let turns = &self.sharing.turns;
        changes.retain(|it| is_backed_up(&it.key) && Some(&it.turn) > turns.get(&it.key));
        let dropped = Vec::from_iter(changes.iter().filter(|it| it.text.is_none()));
        for Change { key, text, replaced, .. } in &changes {
            let Some(text) = text.as_ref().filter(|_| !self.entries.contains_key(key)) else {
                continue;
            };
            // If this tab has stored a predecessor, that stays until its successor is stored.
            let is_continued = |other: &&String| {
                slot_prefix(other) == slot_prefix(key) && self.entries.contains_key(*other)
            };
            let continued = dropped.iter().map(|it| &it.key).filter(is_continued).chain(replaced);
            let write = self.write(key.clone(), text.clone(), continued.cloned().collect());
            // The sender and the predecessor name the same stored keys.
            write.replaced = BTreeSet::from_iter(write.replaced.drain(..)).into_iter().collect();
        }
        for Change { key, .. } in dropped {
            if self.entries.contains_key(key) {
                self.discard(key);
            }
        }
        let Sharing { turns, unsent, .. } = &mut self.sharing;
        unsent.retain(|key| changes.iter().all(|it| it.key != *key));
        for Change { key, turn, .. } in changes {
            turns.insert(key, turn);
        }
        if asks {
            *unsent = turns.keys().cloned().collect();
        }
    }

    /// Describes a shared key. Returns `None` if it was stored, and has left the storage since.
    fn change(&self, key: String) -> Option<Change> {
        let text = match self.sharing.is_dropped(&key) {
            true => None,
            false => Some(self.entries.get(&key)?.clone()),
        };
        let write = self.writes.iter().find(|write| write.key == key);
        let replaced = write.map(|write| write.replaced.clone()).unwrap_or_default();
        Some(Change { turn: self.sharing.turns[&key], key, text, replaced })
    }
}
