//! A student's work in the browser's storage: attempts at exercises, and the round of practice.
//!
//! Attempts are shared by all tabs, under the key `attempt:` and their record's name. A round is in
//! the tab's own storage, which outlasts a reload, so two tabs can practise different topics.

use gloo_events::EventListener;
use js_sys::Reflect;
use web_sys::Storage;
use yew::Callback;

use crate::app::action::Action;
use crate::app::effect::Slot;
use crate::browser::memory;
use crate::exercise;
use crate::practice;

const ATTEMPT: &str = "attempt:";
const ROUND: &str = "round";

/// Returns the storage and the key of a slot, unless the browser has no storage for this page.
fn locate(slot: &Slot) -> Option<(Storage, String)> {
    Some(match slot {
        Slot::Attempts(name) => (memory::storage()?, memory::key(ATTEMPT) + name),
        Slot::Round => (web_sys::window()?.session_storage().ok()??, memory::key(ROUND)),
    })
}

/// Reads a slot, and returns the action that delivers its text. A missing text is empty.
pub(super) fn recall(slot: Slot) -> Action {
    let text = locate(&slot).and_then(|(storage, key)| storage.get_item(&key).ok()?);
    let text = text.unwrap_or_default();
    match slot {
        Slot::Attempts(name) => Action::Exercise(exercise::Action::Recalled(name, text)),
        Slot::Round => Action::Practice(practice::Action::Recalled(text)),
    }
}

/// Writes a slot. Returns the action that reports a refusal, if the student needs to know of it.
pub(super) fn store(slot: &Slot, text: &str) -> Option<Action> {
    let stored = locate(slot).and_then(|(storage, key)| storage.set_item(&key, text).ok());
    (stored.is_none() && *slot != Slot::Round)
        .then_some(Action::Exercise(exercise::Action::Refused))
}

/// Reports when another tab writes an attempt.
pub(super) fn listen(dispatch: Callback<Action>) -> Option<EventListener> {
    Some(EventListener::new(web_sys::window()?.as_ref(), "storage", move |event| {
        let key = Reflect::get(event, &"key".into()).ok().and_then(|key| key.as_string());
        if key.is_some_and(|key| key.starts_with(&memory::key(ATTEMPT))) {
            dispatch.emit(Action::Exercise(exercise::Action::ChangedElsewhere));
        }
    }))
}
