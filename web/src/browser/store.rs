//! Connects the page's [store](crate::store) to the browser's storage, around each action.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::MessageEvent;
use yew::Callback;

use crate::app::action::{Action, Page};
use crate::app::model::Model;
use crate::browser::backup;
use crate::screens::backup::Action::{Changed, Received, Refused};
use crate::screens::backup::Task;
use crate::store::web::{self, Web};
use crate::tools::saved::trail;

/// Brings the store up to date for an action. Returns the listeners that it needs from the first
/// one on. An embedded page leaves the storage to its host.
pub(super) fn before(
    model: &mut Model,
    action: &Action,
    dispatch: &Callback<Action>,
) -> Vec<EventListener> {
    if model.run.window.embed.is_some() {
        return Vec::new();
    }
    let listeners = if model.store.is_open() { Vec::new() } else { listen(dispatch) };
    model.store.begin(&mut Web);
    if matches!(action, Action::Page(Page::Backup(Changed | Received(_)))) {
        model.store.follow(&mut Web);
    }
    listeners
}

/// Saves what an action has written.
pub(super) fn after(model: &mut Model, dispatch: &Callback<Action>) {
    if !model.store.is_open() {
        return;
    }
    let saving = model.store.save(&mut Web);
    if saving.has_stored_work {
        backup::perform(Task::Protect, dispatch);
    }
    if let Some(kind) = saving.refused {
        dispatch.emit(Action::Page(Page::Backup(Refused(kind))));
    } else if saving.has_recovered {
        dispatch.emit(Action::Page(Page::Backup(Changed)));
    }
}

/// Listens to other tabs, and to Back, which may return to this page as the browser has kept it.
/// Clearing the site's data sends no event, so it also looks whenever the user returns to the tab.
/// Before the tab is left, it ends the pause between two writes of the open run.
fn listen(dispatch: &Callback<Action>) -> Vec<EventListener> {
    let Some(window) = web_sys::window() else { return Vec::new() };
    let on = |event: &'static str, action: fn() -> Action| {
        let dispatch = dispatch.clone();
        EventListener::new(&window, event, move |_| dispatch.emit(action()))
    };
    let changed = || Action::Page(Page::Backup(Changed));
    let left = || Action::Trail(trail::Action::Wake);
    let changes = ["storage", "pageshow", "focus", "visibilitychange"];
    let mut listeners = Vec::from(changes.map(|event| on(event, changed)));
    listeners.push(on("beforeunload", left));
    listeners.extend(receive(dispatch.clone()));
    listeners
}

/// Listens to the messages with which other tabs share refused work.
fn receive(dispatch: Callback<Action>) -> Option<EventListener> {
    let channel = web::channel()?;
    Some(EventListener::new(&channel, "message", move |event| {
        if let Some(message) = event.unchecked_ref::<MessageEvent>().data().as_string() {
            dispatch.emit(Action::Page(Page::Backup(Received(message))));
        }
    }))
}
