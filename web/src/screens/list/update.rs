//! Applies actions to the lecturer's list and the followed list.

use lockstep_core::exercise::{plain_number, student_key};
use lockstep_core::scenario::exercise::MAX_STUDENT_CHARS;

use crate::screens::list::view::{HAND_IN, NAME, NUMBER};
use crate::screens::list::work::Gathering;
use crate::screens::list::{Action, Edit, Following, Lists, Request, Stored};

/// Applies an action, and stores "My list" if the action has changed it.
pub(crate) fn update(lists: &mut Lists, action: Action) -> Vec<Request> {
    let may_edit = matches!(action, Action::Edit(_) | Action::Adopt);
    let before = may_edit.then(|| lists.draft.list.clone());
    let may_replace = matches!(action, Action::Edit(Edit::Start(..)) | Action::Adopt)
        || lists.draft.is_unsaved && matches!(action, Action::Recalled(Stored::Draft, _));
    let replaced = may_replace.then(|| lists.draft.list.clone());
    let mut requests = apply(lists, action).unwrap_or_default();
    let replaced = replaced.filter(|list| !list.items.is_empty() && *list != lists.draft.list);
    requests.extend(replaced.map(Request::SetAside));
    if before.is_some_and(|before| before != lists.draft.list) {
        (lists.draft.copied, lists.draft.is_unsaved) = (None, false);
        requests.push(Request::Store(Stored::Draft, lists.draft.list.link()));
    }
    requests
}

fn apply(lists: &mut Lists, action: Action) -> Option<Vec<Request>> {
    let following = lists.following.as_deref_mut();
    match action {
        Action::Edit(edit) => return Some(vec![Request::Focus(lists.draft.apply(edit)?)]),
        Action::CopyLink => {
            let link = lists.draft.copied.insert(lists.draft.list.link());
            return Some(vec![Request::Copy(link.clone())]);
        }
        Action::Mark(link) => return Some(vec![Request::Mark(link)]),
        Action::Open(index) => return open(following?, index),
        Action::Next => {
            let following = following?;
            let next = following.playable(following.open? + 1).next();
            return match next {
                Some(next) => open(following, next),
                None => Some(vec![Request::GoTo(following.link.clone())]),
            };
        }
        Action::Leave => {
            lists.following = None;
            return Some(vec![Request::Store(Stored::Place, String::new())]);
        }
        Action::Adopt => {
            lists.draft.replace(lists.following.take()?.list);
            lists.draft.is_unfolded = true;
            let left = Request::Store(Stored::Place, String::new());
            return Some(vec![left, Request::Focus(NAME)]);
        }
        Action::TypeNumber(text) => {
            let before = lists.typed_number.replace(text.chars().take(MAX_STUDENT_CHARS).collect());
            // The field replaces the focused button that opened it.
            let is_opened = before.is_none() && !lists.student.is_empty();
            return is_opened.then(|| vec![Request::Focus(NUMBER)]);
        }
        Action::UseNumber => {
            let number = plain_number(lists.typed_number.as_deref().unwrap_or_default());
            let stored = use_number(lists, &number);
            let focus = Request::Focus(if stored.is_some() { HAND_IN } else { NUMBER });
            return Some(stored.into_iter().chain([focus]).collect());
        }
        Action::CopyHandIn => {
            let following = following?;
            following.shows_hand_in = true;
            return Some(vec![Request::Copy(following.gathering.link()?.to_owned())]);
        }
        Action::SaveHandIn => {
            let name = format!("hand-in-{}.txt", student_key(&lists.student));
            return Some(vec![Request::Save(name, following?.gathering.link()?.to_owned())]);
        }
        Action::Recalled(Stored::Draft, link) => lists.draft.recall(&link),
        Action::Recalled(Stored::Student, number) => _ = use_number(lists, &number),
        Action::Recalled(Stored::Place, text) => {
            let recalled = Following::recalled(&text)?;
            // A different list in the page's address takes precedence over the stored one.
            if following.is_none_or(|following| following.link == recalled.link) {
                lists.following = Some(Box::new(recalled));
            }
        }
        Action::RecalledWork(texts) => {
            let following = following.filter(|it| matches!(it.gathering, Gathering::Asked))?;
            following.gathering = Gathering::Read(texts);
        }
        Action::WorkChanged => following?.forget_work(),
        Action::Refused => lists.draft.is_unsaved = true,
    }
    None
}

/// Sets the student number for all lists. Ignores a number without a letter or digit.
pub(crate) fn use_number(lists: &mut Lists, number: &str) -> Option<Request> {
    if student_key(number).is_empty() {
        return None;
    }
    lists.student = number.trim().chars().take(MAX_STUDENT_CHARS).collect();
    lists.typed_number = None;
    lists.following.iter_mut().for_each(|following| following.forget_work());
    Some(Request::Store(Stored::Student, lists.student.clone()))
}

fn open(following: &mut Following, index: usize) -> Option<Vec<Request>> {
    let fragment = following.fragments.get(index)?.clone();
    following.place = Some(index);
    Some(vec![Request::Store(Stored::Place, following.stored()), Request::GoTo(fragment)])
}
