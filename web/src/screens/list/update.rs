//! Applies actions to the lecturer's list and the followed list.

use lockstep_core::list::List;

use crate::screens::code_editor::drafts;
use crate::screens::list::view::NAME;
use crate::screens::list::{Action, Edit, Following, Lists, Request};
use crate::screens::student;
use crate::store::{Kind, Store};

/// Applies an action, and stores "My list" if the action has changed it. A list that another has
/// replaced stays among the drafts.
pub(crate) fn update(lists: &mut Lists, store: &mut Store, action: Action) -> Option<Request> {
    let may_edit = matches!(action, Action::Edit(_) | Action::Adopt);
    let before = may_edit.then(|| lists.draft.list.clone());
    let replaces = matches!(action, Action::Edit(Edit::Start(..)) | Action::Adopt);
    let request = apply(lists, store, action);
    if let Some(before) = before.filter(|before| *before != lists.draft.list) {
        let (slot, link) = (Kind::List.slot(""), lists.draft.list.link());
        lists.draft.copied = None;
        match replaces && !before.items.is_empty() {
            true => store.add(&slot, &link),
            false => store.put(&slot, &link),
        }
    }
    request
}

/// Reads "My list" again if the store has changed. The first time, it also reads the followed list.
pub(crate) fn keep_up(lists: &mut Lists, store: &Store) {
    let before = lists.revision.replace(store.revision());
    if before.is_none() {
        let place = store.read(&Kind::Place.slot(""));
        lists.following = place.and_then(Following::recalled).map(Box::new);
    }
    if before != lists.revision {
        let slot = Kind::List.slot("");
        let stored = store.read(&slot).and_then(List::read).and_then(Result::ok);
        stored.into_iter().for_each(|list| lists.draft.recall(list));
        lists.draft.is_unsaved = store.has_unsaved(&slot);
    }
}

fn apply(lists: &mut Lists, store: &mut Store, action: Action) -> Option<Request> {
    let following = lists.following.as_deref_mut();
    match action {
        Action::Edit(edit) => lists.draft.apply(edit).map(Request::Focus),
        Action::CopyLink => {
            Some(Request::Copy(lists.draft.copied.insert(lists.draft.list.link()).clone()))
        }
        Action::Mark(link) => Some(Request::Mark(link)),
        Action::Open(index) => open(following?, store, index),
        Action::Next => {
            let following = following?;
            let next = following.playable(following.open? + 1).next();
            match next {
                Some(next) => open(following, store, next),
                None => Some(Request::GoTo(following.link.clone())),
            }
        }
        Action::Leave => {
            lists.following = None;
            store.clear(&Kind::Place.slot(""));
            None
        }
        Action::Adopt => {
            lists.draft.replace(lists.following.take()?.list);
            lists.draft.is_unfolded = true;
            store.clear(&Kind::Place.slot(""));
            Some(Request::Focus(NAME))
        }
        Action::Claim(challenge) => {
            drafts::claim(store, challenge);
            None
        }
        // The page merges a hand-in whose number is in use.
        Action::AddToMyWork => {
            student::use_number(store, following?.hand_in.as_ref()?.student());
            None
        }
    }
}

fn open(following: &mut Following, store: &mut Store, index: usize) -> Option<Request> {
    let fragment = following.fragments.get(index)?.clone();
    following.place = Some(index);
    following.store(store);
    Some(Request::GoTo(fragment))
}
