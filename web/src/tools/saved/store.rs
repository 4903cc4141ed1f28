//! The interface to the browser's storage, which native tests replace.

use std::collections::BTreeMap;

/// A key-value store that all tabs share.
pub trait Store {
    fn get(&self, key: &str) -> Option<String>;

    /// Writes a text. Returns `false` if the store is full or blocked.
    fn set(&mut self, key: &str, text: &str) -> bool;

    fn remove(&mut self, key: &str);

    /// Lists each key once, in any order.
    fn keys(&self) -> Vec<String>;
}

/// Texts by their keys, as a backup holds them.
pub type Entries = BTreeMap<String, String>;

/// A store in memory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct InMemory {
    pub(crate) texts: Entries,
    /// The size above which a text is refused, as by a full storage.
    pub(crate) room_bytes: Option<usize>,
}

impl Store for InMemory {
    fn get(&self, key: &str) -> Option<String> {
        self.texts.get(key).cloned()
    }

    fn set(&mut self, key: &str, text: &str) -> bool {
        let fits = self.room_bytes.is_none_or(|room| text.len() <= room);
        if fits {
            self.texts.insert(key.to_owned(), text.to_owned());
        }
        fits
    }

    fn remove(&mut self, key: &str) {
        self.texts.remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.texts.keys().cloned().collect()
    }
}

/// Lists the entries whose keys have a prefix. Their texts begin with a date, and the newest comes
/// first.
pub(super) fn newest_first(store: &dyn Store, prefix: &str) -> Vec<(String, String)> {
    let mut entries: Vec<(String, String)> = Vec::new();
    for key in store.keys().into_iter().filter(|key| key.starts_with(prefix)) {
        let text = store.get(&key).unwrap_or_default();
        entries.insert(entries.partition_point(|(_, other)| *other > text), (key, text));
    }
    entries
}
