//! The user's drafts for each challenge, and their storage in the browser.
//!
//! A challenge has three keys, so that a keystroke writes only the draft. A replaced draft becomes
//! an earlier version. The earlier versions are written first, so a full storage never loses the
//! old draft.

use lockstep_core::labs::code::Challenge;

use crate::tools::saved::store::Store;

/// The prefix of all storage keys.
pub const PREFIX: &str = "code:";
/// The suffixes of a challenge's keys, in write order.
const PARTS: [&str; 3] = [":earlier", "", ":failures"];
/// The number of earlier versions that stay when the user deletes the older ones.
pub(super) const RECENT_VERSIONS: usize = 12;
/// The maximum number of failed runs that are kept per challenge. A test replays them first.
const MAX_FAILURES: usize = 5;

/// The user's work on one challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The code, or `None` if the starter code was never edited.
    pub(super) draft: Option<String>,
    /// The earlier versions, the newest first.
    pub(super) earlier: Vec<String>,
    /// The links of failed runs without their code, the newest first.
    pub(super) failures: Vec<String>,
    /// Whether the browser refused the last write.
    pub(super) is_unsaved: bool,
}

impl Record {
    /// Adds `text` to the earlier versions, unless it is blank.
    pub(super) fn keep(&mut self, text: String) {
        if !text.trim().is_empty() {
            put_first(&mut self.earlier, text);
        }
    }

    /// Replaces the draft, and keeps the old one as an earlier version.
    pub(super) fn replace(&mut self, text: String) {
        if let Some(old) = self.draft.take().filter(|old| *old != text) {
            self.keep(old);
        }
        self.draft = Some(text);
    }

    pub(super) fn add_failure(&mut self, link: String) {
        put_first(&mut self.failures, link);
        self.failures.truncate(MAX_FAILURES);
    }

    /// Adds the versions in `other` that this record lacks.
    pub(super) fn merge_versions(&mut self, other: Vec<String>) {
        for text in other.into_iter().rev() {
            if !self.earlier.contains(&text) {
                self.keep(text);
            }
        }
    }

    /// Lists the keys and texts of this record.
    pub(super) fn entries(&self, challenge: Challenge) -> impl Iterator<Item = (String, String)> {
        keys(challenge).into_iter().zip(self.parts()).filter_map(|(key, text)| Some((key, text?)))
    }

    fn of_parts([earlier, draft, failures]: Parts) -> Self {
        Self { draft, earlier: split(earlier), failures: split(failures), is_unsaved: false }
    }

    fn parts(&self) -> Parts {
        [joined(&self.earlier), self.draft.clone(), joined(&self.failures)]
    }
}

fn put_first(list: &mut Vec<String>, text: String) {
    list.retain(|other| *other != text);
    list.insert(0, text);
}

/// Joins texts, each after a line with its length in bytes.
fn joined(texts: &[String]) -> Option<String> {
    let parts = texts.iter().map(|text| format!("{}\n{text}", text.len()));
    (!texts.is_empty()).then(|| parts.collect())
}

/// Reverses [`joined`]. Stops at the first damaged entry.
fn split(stored: Option<String>) -> Vec<String> {
    let mut rest = stored.as_deref().unwrap_or_default();
    let next = || {
        let (length, after) = rest.split_once('\n')?;
        let (text, after) = after.split_at_checked(length.parse().ok()?)?;
        rest = after;
        Some(text.to_owned())
    };
    std::iter::from_fn(next).collect()
}

/// The stored texts of a record, in the order of [`PARTS`].
type Parts = [Option<String>; 3];

/// Returns the entry that keeps a backup's text for `key` beside the one in `store`. A draft
/// becomes the newest earlier version, and lists of versions or failures are appended.
pub(crate) fn kept_beside(key: &str, text: &str, store: &dyn Store) -> (String, String) {
    let is_list = [PARTS[0], PARTS[2]].iter().any(|part| key.ends_with(part));
    let key = if is_list { key.to_owned() } else { format!("{key}{}", PARTS[0]) };
    let mut list = split(store.get(&key));
    let others = if is_list { split(Some(text.to_owned())) } else { vec![text.to_owned()] };
    for other in others {
        if !list.contains(&other) {
            list.insert(if is_list { list.len() } else { 0 }, other);
        }
    }
    (key, joined(&list).unwrap_or_default())
}

/// One tab's access to the stored records, which detects writes by other tabs.
#[derive(Debug, Default)]
pub struct Shelf {
    /// The texts that this tab has last read or written.
    seen: [Parts; Challenge::ALL.len()],
}

fn keys(challenge: Challenge) -> [String; 3] {
    PARTS.map(|part| format!("{PREFIX}{}{part}", challenge.name()))
}

impl Shelf {
    /// Reads the record of each challenge.
    pub fn read(&mut self, store: &dyn Store) -> Vec<Record> {
        self.seen = Challenge::ALL.map(|challenge| keys(challenge).map(|key| store.get(&key)));
        self.seen.iter().cloned().map(Record::of_parts).collect()
    }

    /// Writes a record, and returns it merged with any versions that another tab has stored since.
    pub fn write(&mut self, store: &mut dyn Store, challenge: Challenge, own: Record) -> Record {
        let (keys, seen, mut record) = (keys(challenge), &mut self.seen[challenge as usize], own);
        let stored = [0, 1, 2].map(|part| store.get(&keys[part]));
        if stored != *seen {
            let other = Record::of_parts(stored.clone());
            record.merge_versions(other.earlier);
            let is_new = other.draft != seen[1] && other.draft != record.draft;
            other.draft.into_iter().filter(|_| is_new).for_each(|text| record.keep(text));
        }
        *seen = stored;
        record.is_unsaved = false;
        for ((key, seen), text) in keys.iter().zip(seen).zip(record.parts()) {
            let Some(text) = text.filter(|text| Some(text) != seen.as_ref()) else { continue };
            if !store.set(key, &text) {
                record.is_unsaved = true;
                break;
            }
            *seen = Some(text);
        }
        record
    }
}
