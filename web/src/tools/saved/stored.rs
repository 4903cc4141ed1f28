//! The saved and the autosaved runs in the store.
//!
//! A saved run's subject is its name, and its body is its link's fragment. An autosaved run's body
//! is its [`Place`].

use crate::store::{self, Kind, Store};
use crate::tools::saved::draft::Draft;
use crate::tools::saved::trail::{Last, MAX_LAST, Place, Step};
use crate::tools::saved::{Kept, Saved};

impl Saved {
    /// Lists the stored runs and drafts again if the store has changed. `here` is the open run's
    /// autosave, which is left out.
    pub(crate) fn list(&mut self, store: &Store, here: Option<&Place>) {
        let source = Some((store.revision(), here.map(Place::text)));
        if self.source == source {
            return;
        }
        let own = source.as_ref().and_then(|(_, here)| here.as_deref());
        let autosaves = store.all(Kind::Autosave).into_iter().filter(|it| Some(it.body) != own);
        self.last = autosaves.filter_map(|it| Last::of(it.body, it.minute())).collect();
        let kept = store.all(Kind::Run).into_iter().map(|version| Kept {
            key: version.key.to_owned(),
            name: version.subject(),
            date: version.minute(),
            fragment: version.body.to_owned(),
            is_unsaved: store.is_unsaved(version.key),
        });
        (self.kept, self.drafts, self.source) = (kept.collect(), Draft::all(store), source);
    }
}

/// Autosaves a run, unless it is a draft or a built-in story.
///
/// The run replaces its previous entry, or else at most the oldest one, so a list that a restore
/// has lengthened is not cut back.
pub(crate) fn autosave(store: &mut Store, step: &Step) {
    if step.place.is_mere_story || step.place.is_draft {
        return;
    }
    let (slot, body) = (Kind::Autosave.slot(""), step.place.text());
    let (all, before) = (store.versions(&slot), step.before.as_ref().map(Place::text));
    let own = all.iter().filter(|it| it.body == body || Some(it.body) == before.as_deref());
    let mut replaced = Vec::from_iter(own.copied());
    if replaced.is_empty() && all.len() >= MAX_LAST {
        replaced.extend(all.last());
    }
    store.put_over(&slot, &body, store::keys(replaced));
}
