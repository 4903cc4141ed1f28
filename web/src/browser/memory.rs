//! Local storage: the user's preferences, saved and autosaved runs, progress in the chapters and
//! the stories, and the cells seen of a lab's tables.
//!
//! Other pages of the same host share the storage, so each key begins with the project's name. Keys
//! from earlier versions lack that prefix. They are still read, and are left in place for those
//! versions.
//!
//! `web/runtime/start.js` reads the keys of the preferences before the first paint, and
//! `web/runtime/language.js` reads and writes that of the language.

use std::cell::RefCell;

use js_sys::Date;
use lockstep_core::lab::Lab;
use web_sys::Storage;

use crate::app::model::{Preferences, Theme};
use crate::browser::texts;
use crate::labs::page;
use crate::screens::catalogue::progress::Progress;
use crate::screens::chapters::read::{self, Read};
use crate::shared::run::speed::{Speed, Tempo};
use crate::tools::saved::drafts::Drafts;
use crate::tools::saved::store::Store;
use crate::tools::saved::trail::Step;
use crate::tools::saved::{self, LAST, Memory, RUN};

/// The current key prefix, and that of earlier versions.
const PREFIXES: [&str; 2] = ["lockstep/", ""];
const THEME: &str = "theme";
const VIEW: &str = "view";
const LABORATORY: &str = "laboratory";
const DETAILS: &str = "details";
const LANES: &str = "lanes";
const KEYS: &str = "single-keys";
const AUTOPLAY: &str = "autoplay";
const SPEED: &str = "speed";
const TEMPO: &str = "tempo";
const OFF: &str = "off";
const OPEN: &str = "open";
const CELLS: &str = "cells";
pub(super) const PROGRESS: &str = "progress";

thread_local! {
    static DRAFTS: RefCell<Drafts> = RefCell::default();
}

/// Returns the local storage, unless the browser denies it to this page.
pub(super) fn storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok()?
}

/// Returns the key under which a name is written.
pub(super) fn key(name: &str) -> String {
    format!("{}{name}", PREFIXES[0])
}

/// The browser's local storage, which may be missing.
pub(super) struct Local;

/// Lists the keys that may hold an entry. Of all work, earlier versions had only runs.
fn keys_of(name: &str) -> impl Iterator<Item = String> {
    let count = if is_run(name) { PREFIXES.len() } else { 1 };
    PREFIXES.into_iter().take(count).map(move |prefix| [prefix, name].concat())
}

fn is_run(name: &str) -> bool {
    name.starts_with(RUN) || name.starts_with(LAST)
}

impl Store for Local {
    fn get(&self, name: &str) -> Option<String> {
        // A run's text begins with its date, so the newer one wins.
        keys_of(name).filter_map(|key| storage()?.get_item(&key).ok()?).max()
    }

    fn set(&mut self, name: &str, text: &str) -> bool {
        storage().is_some_and(|storage| storage.set_item(&key(name), text).is_ok())
    }

    fn remove(&mut self, name: &str) {
        let Some(storage) = storage() else { return };
        keys_of(name).for_each(|key| _ = storage.remove_item(&key));
    }

    fn keys(&self) -> Vec<String> {
        let Some(storage) = storage() else { return Vec::new() };
        let is_only_old =
            |name: &str| is_run(name) && matches!(storage.get_item(&key(name)), Ok(None));
        let name = |stored: String| match stored.strip_prefix(PREFIXES[0]) {
            Some(name) => Some(name.to_owned()),
            None => is_only_old(&stored).then_some(stored),
        };
        (0..storage.length().unwrap_or(0)).filter_map(|nth| name(storage.key(nth).ok()??)).collect()
    }
}

/// Lists the values stored under a name, the current prefix first.
fn recalled(name: &str) -> impl Iterator<Item = String> {
    let storage = storage();
    let recall = move |prefix| storage.as_ref()?.get_item(&format!("{prefix}{name}")).ok()?;
    PREFIXES.into_iter().filter_map(recall)
}

/// Returns the stored preferences. `web/runtime/language.js` has chosen the language.
#[must_use]
pub fn recall() -> Preferences {
    let is_open = |part| recalled(part).next().is_some_and(|state| state == OPEN);
    let is_off = |switch| recalled(switch).next().is_some_and(|state| state == OFF);
    let number = |name| recalled(name).next()?.parse::<u8>().ok();
    Preferences {
        language: texts::first(),
        theme: recalled(THEME).next().and_then(|name| Theme::of_name(&name)),
        laboratory: recalled(VIEW).next().is_some_and(|view| view == LABORATORY),
        details: is_open(DETAILS),
        lanes: is_open(LANES),
        ignores_characters: is_off(KEYS),
        autoplay: !is_off(AUTOPLAY),
        speed: number(SPEED).map(Speed::new).unwrap_or_default(),
        tempo: (0..number(TEMPO).unwrap_or(0)).fold(Tempo::Usual, |tempo, _| tempo.slower()),
    }
}

/// Stores the preferences, but for the language, which follows the browser until the user chooses
/// one. If the browser refuses, the page works all the same.
pub fn remember(preferences: Preferences) {
    let Some(storage) = storage() else { return };
    let view = if preferences.laboratory { LABORATORY } else { "stories" };
    let _ = storage.set_item(&key(VIEW), view);
    for (part, is_open) in [(DETAILS, preferences.details), (LANES, preferences.lanes)] {
        let _ = storage.set_item(&key(part), if is_open { OPEN } else { "closed" });
    }
    for (switch, is_off) in
        [(KEYS, preferences.ignores_characters), (AUTOPLAY, !preferences.autoplay)]
    {
        let _ = match is_off {
            true => storage.set_item(&key(switch), OFF),
            false => storage.remove_item(&key(switch)),
        };
    }
    for (name, number) in [(SPEED, preferences.speed.stop()), (TEMPO, preferences.tempo as u8)] {
        let _ = storage.set_item(&key(name), &number.to_string());
    }
    if let Some(theme) = preferences.theme {
        let _ = storage.set_item(&key(THEME), theme.name());
    }
}

/// Returns the chapters whose pages have been read to the end.
pub(crate) fn recall_chapters() -> Read {
    Read::of(&[&Local.get(read::KEY).unwrap_or_default()])
}

/// Adds the stored progress to `progress`, whose own records are newer.
pub(crate) fn recall_progress(progress: &mut Progress) {
    let newer = progress.line();
    progress.add(&recalled(PROGRESS).next().unwrap_or_default());
    progress.add(&newer);
}

/// Adds `records` to the stored progress, which other windows also add to. An empty text removes
/// it, with the read chapters. If the browser refuses, the progress lasts until the page is closed.
pub(crate) fn remember_progress(records: &str) {
    let Some(storage) = storage() else { return };
    if records.is_empty() {
        Local.remove(PROGRESS);
        Local.remove(read::KEY);
        return;
    }
    let mut progress = Progress::default();
    progress.add(records);
    recall_progress(&mut progress);
    let _ = storage.set_item(&key(PROGRESS), &progress.line());
}

/// Returns the cells seen of a lab's tables, joining the texts of all key prefixes.
#[must_use]
pub fn recall_seen() -> String {
    recalled(CELLS).collect::<Vec<_>>().join(" ")
}

/// Merges the cells seen with those that other windows have stored. An empty text removes all. If
/// the browser refuses, they last until the page is closed.
pub fn remember_seen(lab: Lab, text: &str) {
    let Some(storage) = storage() else { return };
    if text.is_empty() {
        for prefix in PREFIXES {
            let _ = storage.remove_item(&format!("{prefix}{CELLS}"));
        }
        return;
    }
    let seen = page(lab).remembered(&format!("{} {text}", recall_seen()));
    let _ = storage.set_item(&key(CELLS), &seen);
}

/// Performs a storage request, and returns its answers.
pub(super) fn ask(memory: Memory) -> Vec<saved::Action> {
    let is_blocked = matches!(memory, Memory::List) && storage().is_none();
    let perform = |drafts: &mut _| saved::storage::perform(&mut Local, drafts, memory, &now());
    let mut answers = DRAFTS.with_borrow_mut(perform);
    answers.extend(is_blocked.then_some(saved::Action::Refused));
    answers
}

/// Autosaves a run. Returns `false` if the browser refuses.
pub(super) fn autosave(step: &Step) -> bool {
    saved::storage::autosave(&mut Local, step, &now())
}

/// Lists the keys and texts of the drafts that the browser has refused to store.
pub(super) fn unsaved_drafts() -> Vec<(String, String)> {
    DRAFTS.with_borrow(|drafts| drafts.unsaved.iter().map(|draft| draft.entry()).collect())
}

/// Returns the local date and time as a sortable text: `2026-11-25 14:30:12.345`.
fn now() -> String {
    let now = Date::new_0();
    // The ISO format is in UTC, so shift the time by the zone's offset first.
    let here_ms = now.get_time() - now.get_timezone_offset() * 60_000.0;
    let text = String::from(Date::new(&here_ms.into()).to_iso_string());
    text.trim_end_matches('Z').replace('T', " ")
}
