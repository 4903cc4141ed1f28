//! Asks for persistent storage, and writes and reads the [backup](crate::screens::backup).

use std::cell::Cell;

use js_sys::{Array, Function, JSON, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::File;
use yew::Callback;

use crate::app::action::{self, Page};
use crate::browser::files;
use crate::screens::backup::{
    Action, FILE_NAME, MARKER, MAX_ENTRIES, MAX_MB, Report, Task, VERSION,
};
use crate::store::{Entries, web};

/// The name of the preference that records that the user has been warned.
const WARNED: &str = "warned-of-deletion";
const ENTRIES: &str = "entries";

/// The state of the request for persistent storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Persistence {
    NotAsked,
    /// The browser has granted it, or has not answered yet.
    Asked,
    Denied,
}

thread_local! {
    static PERSISTENCE: Cell<Persistence> = const { Cell::new(Persistence::NotAsked) };
}

pub(super) fn perform(task: Task, page: &Callback<action::Action>) {
    let dispatch = page.reform(|it| action::Action::Page(Page::Backup(it)));
    match task {
        Task::Protect => spawn_local(async move {
            if PERSISTENCE.get() == Persistence::NotAsked {
                PERSISTENCE.set(Persistence::Asked);
                if !persist().await.unwrap_or(false) {
                    PERSISTENCE.set(Persistence::Denied);
                }
            }
            // Without any storage, the refusal of a write says so.
            let is_due = web::is_allowed() && web::preference(WARNED).is_none();
            if is_due && PERSISTENCE.get() == Persistence::Denied {
                dispatch.emit(Action::AtRisk);
            }
        }),
        Task::RememberWarning => web::prefer(WARNED, Some("yes")),
        Task::Save(entries) if entries.is_empty() => {
            dispatch.emit(Action::Done(Report::NothingToSave));
        }
        // The browser reports a refused download itself.
        Task::Save(entries) => {
            _ = save(&entries).map(|()| dispatch.emit(Action::Done(Report::Saved)))
        }
        Task::Read(file) => spawn_local(async move {
            dispatch.emit(read(&file).await.map_or_else(Action::Done, Action::Restore));
        }),
    }
}

/// Asks the browser not to delete the page's storage. Returns `None` if it has no such API.
async fn persist() -> Option<bool> {
    let manager = Reflect::get(&web_sys::window()?.navigator(), &"storage".into()).ok()?;
    let persist: Function = Reflect::get(&manager, &"persist".into()).ok()?.dyn_into().ok()?;
    let answer: Promise = persist.call0(&manager).ok()?.dyn_into().ok()?;
    JsFuture::from(answer).await.ok()?.as_bool()
}

/// Offers a backup as a download.
fn save(entries: &Entries) -> Result<(), JsValue> {
    let file = file_of(entries.iter().map(|(name, text)| (name.as_str(), text.as_str())))?;
    let text = JSON::stringify_with_replacer_and_space(&file, &JsValue::NULL, &2.into())?;
    files::download(FILE_NAME, &Array::of1(&text))
}

/// Returns the JSON value of a backup with these keys and texts.
pub(super) fn file_of<'a>(
    texts: impl Iterator<Item = (&'a str, &'a str)>,
) -> Result<JsValue, JsValue> {
    let (file, entries) = (Object::new(), Object::new());
    for (key, text) in texts {
        Reflect::set(&entries, &key.into(), &text.into())?;
    }
    Reflect::set(&file, &MARKER.into(), &VERSION.into())?;
    Reflect::set(&file, &ENTRIES.into(), &entries)?;
    Ok(file.into())
}

/// Reads the entries of a backup.
async fn read(file: &File) -> Result<Entries, Report> {
    if file.size() > f64::from(MAX_MB) * 1e6 {
        return Err(Report::TooLarge);
    }
    let text = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string());
    let file = text.and_then(|text| JSON::parse(&text).ok()).ok_or(Report::Damaged)?;
    let field = |name: &str| Reflect::get(&file, &name.into()).unwrap_or_default();
    if field(MARKER).as_f64().ok_or(Report::Damaged)? > f64::from(VERSION) {
        return Err(Report::Newer);
    }
    let pairs = Object::entries(&field(ENTRIES).dyn_into().map_err(|_| Report::Damaged)?);
    if pairs.length() > MAX_ENTRIES {
        return Err(Report::TooLarge);
    }
    let mut entries = Entries::new();
    for pair in pairs.iter().map(|pair| Array::from(&pair)) {
        let entry = pair.get(0).as_string().zip(pair.get(1).as_string());
        entries.extend([entry.ok_or(Report::Damaged)?]);
    }
    Ok(entries)
}
