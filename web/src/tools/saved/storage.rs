//! Reads and writes the saved and the autosaved runs.
//!
//! A saved run's key is `run:` and its name; its text is the date, a space, and its link's
//! fragment. An autosaved run's key is `last:` and its [`Place`]; its text is the date when it was
//! left.

use crate::tools::saved::draft::Draft;
use crate::tools::saved::drafts::Drafts;
use crate::tools::saved::store::{Store, newest_first};
use crate::tools::saved::trail::{Last, MAX_LAST, Place, Step};
use crate::tools::saved::{Action, Kept, LAST, Memory, RUN};

/// Performs an operation at the date `now`, and returns its answers. A refusal loses nothing that
/// is stored.
pub(crate) fn perform(
    store: &mut dyn Store,
    drafts: &mut Drafts,
    memory: Memory,
    now: &str,
) -> Vec<Action> {
    let key = |name: &str| [RUN, name].concat();
    let mut is_done = true;
    match memory {
        Memory::List => {}
        Memory::Put { name, fragment } => {
            is_done = store.set(&key(&name), &format!("{now} {fragment}"))
        }
        Memory::Remove(name) => store.remove(&key(&name)),
        Memory::Rename { from, to } => {
            is_done = store.get(&key(&from)).is_none_or(|text| store.set(&key(&to), &text));
            if is_done {
                store.remove(&key(&from));
            }
        }
        Memory::PutDraft(draft, occasion) => {
            let is_done = drafts.keep(store, Draft { date: now.to_owned(), ..*draft }, occasion);
            return Vec::from_iter((!is_done).then_some(Action::Refused));
        }
        Memory::RemoveDraft(key) => drafts.delete(store, &key),
    }
    [list(store, drafts)].into_iter().chain((!is_done).then_some(Action::Refused)).collect()
}

fn list(store: &mut dyn Store, drafts: &mut Drafts) -> Action {
    let drafts = drafts.list(store);
    let kept = newest_first(store, RUN).into_iter().map(|(key, text)| {
        let (date, fragment) = text.rsplit_once(' ').unwrap_or_default();
        Kept {
            name: key[RUN.len()..].to_owned(),
            date: date.to_owned(),
            fragment: fragment.to_owned(),
        }
    });
    let last =
        autosaves(store).into_iter().filter_map(|(key, date)| Last::of(&key[LAST.len()..], date));
    Action::Listed(kept.collect(), last.collect(), drafts)
}

/// Lists the autosaved runs, newest first, without the drafts of earlier releases.
fn autosaves(store: &dyn Store) -> Vec<(String, String)> {
    let mut entries = newest_first(store, LAST);
    entries.retain(|(key, date)| Draft::of_autosave(key, date).is_none());
    entries
}

/// Autosaves a run, unless it is a draft or a built-in story. Returns `false` if that is refused.
///
/// The run replaces its previous entry, or else at most the oldest one, so a list that a restore
/// has lengthened is not cut back.
pub(crate) fn autosave(store: &mut dyn Store, step: &Step, now: &str) -> bool {
    if step.place.is_mere_story || step.place.is_draft {
        return true;
    }
    let key_of = |place: &Place| [LAST, &place.text()].concat();
    let key = key_of(&step.place);
    let is_new = store.get(&key).is_none();
    if !store.set(&key, now) {
        return false;
    }
    let before = step.before.as_ref().filter(|before| !before.is_draft).map(key_of);
    let before = before.filter(|before| *before != key && store.get(before).is_some());
    let oldest = || {
        let others = is_new.then(|| autosaves(store))?.into_iter().map(|(other, _)| other);
        others.filter(|other| *other != key).skip(MAX_LAST - 1).last()
    };
    if let Some(replaced) = before.or_else(oldest) {
        store.remove(&replaced);
    }
    true
}
