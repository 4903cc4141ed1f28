//! One tab's access to the stored drafts.
//!
//! A tab stores each version of the open draft, and only then removes the version that it has
//! changed. Two tabs that change the same version therefore leave two drafts. A draft that the
//! browser refuses stays in the tab, where it is listed, backed up and tried again.

use crate::tools::saved::draft::Draft;
use crate::tools::saved::store::{Store, newest_first};
use crate::tools::saved::{DRAFT, LAST};

/// The reason to store a draft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion {
    /// It has been opened or begun.
    Opened,
    /// It is the open draft, and may have changed.
    Continued,
    /// It is not open, and something else takes its place.
    SetAside,
}

/// A tab's knowledge of the drafts.
#[derive(Debug, Default)]
pub(crate) struct Drafts {
    /// The key of the open draft's latest version.
    open: String,
    /// The key of the stored version that the next one replaces.
    replaced: Option<String>,
    /// The drafts that the browser has refused, the newest first.
    pub(crate) unsaved: Vec<Draft>,
}

impl Drafts {
    /// Stores a draft. Returns `false` if the browser refuses it, unless it has refused the version
    /// before, too.
    pub(crate) fn keep(&mut self, store: &mut dyn Store, draft: Draft, occasion: Occasion) -> bool {
        let mut was_refused = false;
        match occasion {
            Occasion::Opened => {
                migrate(store);
                (self.open, self.replaced) = (draft.key.clone(), Some(draft.key.clone()));
            }
            // Looking brings back no version that has been changed elsewhere, or deleted.
            Occasion::Continued if draft.key == self.open => return true,
            Occasion::Continued => {
                let before = std::mem::replace(&mut self.open, draft.key.clone());
                was_refused = self.unsaved.extract_if(.., |it| it.key == before).count() > 0;
            }
            Occasion::SetAside => {}
        }
        self.write(store, draft) || was_refused
    }

    fn write(&mut self, store: &mut dyn Store, draft: Draft) -> bool {
        let (key, text) = draft.entry();
        self.unsaved.retain(|other| other.key != key);
        let is_new = store.get(&key).is_none();
        if is_new && !store.set(&key, &text) {
            self.unsaved.insert(0, Draft { is_unsaved: true, ..draft });
            return false;
        }
        if key == self.open && self.replaced.as_ref() != Some(&key) {
            // A draft that equals another for a moment must not replace that one later.
            let before = std::mem::replace(&mut self.replaced, is_new.then_some(key));
            before.iter().for_each(|before| store.remove(before));
        }
        true
    }

    pub(super) fn delete(&mut self, store: &mut dyn Store, key: &str) {
        self.unsaved.retain(|draft| draft.key != key);
        store.remove(key);
    }

    /// Stores what has waited for room, and lists all drafts.
    pub(super) fn list(&mut self, store: &mut dyn Store) -> Vec<Draft> {
        for draft in std::mem::take(&mut self.unsaved).into_iter().rev() {
            self.write(store, draft);
        }
        migrate(store);
        let stored = [DRAFT, LAST].map(|prefix| newest_first(store, prefix)).concat();
        let stored = stored.iter().filter_map(|(key, text)| Draft::of_entry(key, text));
        self.unsaved.iter().cloned().chain(stored).collect()
    }
}

/// Moves the drafts of earlier releases out of the autosaved runs, as far as there is room.
fn migrate(store: &mut dyn Store) {
    for (old_key, date) in newest_first(store, LAST) {
        let Some(draft) = Draft::of_autosave(&old_key, &date) else { continue };
        let (key, text) = draft.entry();
        if store.get(&key).is_some() || store.set(&key, &text) {
            store.remove(&old_key);
        }
    }
}
