//! Reads the files and folders that a lecturer chooses or drops.

use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use lockstep_core::marking::read::{MAX_ENTRIES, MAX_FILE_BYTES};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, File, FileList};
use yew::Callback;

use crate::screens::marking::Action;
use crate::shared::ui::file::listed;
use crate::shared::words::number::real;

/// The files of a folder, with their relative paths.
type Listing = Vec<(String, File)>;

/// Adds dropped files and folders as hand-ins. Returns `false` if marking is not shown.
pub(crate) fn take_dropped(dropped: &DataTransfer, dispatch: Callback<Action>) -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    if !document.is_some_and(|it| matches!(it.query_selector(".marking"), Ok(Some(_)))) {
        return false;
    }
    // The entries are accessible only during the drop event, so collect them first.
    let items = Array::from(&field(dropped, "items"));
    let entries = items.iter().filter_map(|item| {
        let file: File = call(&item, "getAsFile", &Array::new())?.dyn_into().ok()?;
        Some((file, call(&item, "webkitGetAsEntry", &Array::new()).filter(is_folder)))
    });
    let entries = Vec::from_iter(entries);
    spawn_local(async move {
        let mut actions = Vec::new();
        for (file, folder) in entries {
            actions.push(match folder {
                Some(folder) => match list_folder(folder).await {
                    Some(listing) => read_folder(file.name(), listing).await,
                    None => Action::AddFile(file.name(), None),
                },
                None => Action::AddFile(file.name(), bytes(&file).await),
            });
        }
        actions.into_iter().for_each(|action| dispatch.emit(action));
    });
    true
}

/// Adds files in their order, which can decide which hand-in counts. They are added together, so
/// that the table is built once.
pub(super) fn add(files: &FileList, dispatch: Callback<Action>) {
    let files = listed(files);
    spawn_local(async move {
        let mut actions = Vec::new();
        for file in files {
            actions.push(Action::AddFile(file.name(), bytes(&file).await));
        }
        actions.into_iter().for_each(|action| dispatch.emit(action));
    });
}

/// Adds the files of a chosen folder. Their paths start with its name.
pub(super) fn add_folder(files: &FileList, dispatch: Callback<Action>) {
    let (mut name, mut listing) = (String::new(), Listing::new());
    for file in listed(files) {
        let path = field(&file, "webkitRelativePath").as_string().unwrap_or_default();
        let (folder, path) = path.split_once('/').unwrap_or_default();
        folder.clone_into(&mut name);
        listing.push((path.to_owned(), file));
    }
    if !listing.is_empty() {
        spawn_local(async move { dispatch.emit(read_folder(name, listing).await) });
    }
}

/// Reads a folder's files, unless they exceed the limits.
async fn read_folder(name: String, listing: Listing) -> Action {
    let size_bytes: f64 = listing.iter().map(|(_, file)| file.size()).sum();
    if listing.len() > MAX_ENTRIES || size_bytes > real(MAX_FILE_BYTES as u64) {
        return Action::RefuseFolder(name);
    }
    let (mut paths, mut all) = (Vec::new(), Vec::new());
    for (path, file) in listing {
        let Some(bytes) = bytes(&file).await else {
            return Action::AddFile(format!("{name}/{path}"), None);
        };
        paths.push((path, bytes.len()));
        all.extend(bytes);
    }
    Action::AddFolder(name, paths, all)
}

/// Lists a dropped folder recursively. Stops once the listing exceeds `MAX_ENTRIES`.
async fn list_folder(folder: JsValue) -> Option<Listing> {
    let (mut listing, mut pending) = (Listing::new(), vec![(String::new(), folder)]);
    while let Some((start, folder)) = pending.pop() {
        let reader = call(&folder, "createReader", &Array::new())?;
        // `readEntries` returns batches, and ends with an empty one.
        while listing.len() <= MAX_ENTRIES {
            let batch = Array::from(&wait(&reader, "readEntries").await?);
            if batch.length() == 0 {
                break;
            }
            for entry in batch {
                let path = format!("{start}{}", field(&entry, "name").as_string()?);
                if is_folder(&entry) {
                    pending.push((path + "/", entry));
                } else {
                    listing.push((path, wait(&entry, "file").await?.dyn_into().ok()?));
                }
            }
        }
    }
    Some(listing)
}

/// Reads a file, up to one byte beyond the size limit, which suffices to refuse it.
async fn bytes(file: &File) -> Option<Vec<u8>> {
    let start = file.slice_with_f64_and_f64(0.0, real(MAX_FILE_BYTES as u64 + 1)).ok()?;
    let buffer = JsFuture::from(start.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&buffer).to_vec())
}

fn is_folder(entry: &JsValue) -> bool {
    field(entry, "isDirectory").is_truthy()
}

fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

fn call(object: &JsValue, method: &str, arguments: &Array) -> Option<JsValue> {
    field(object, method).dyn_ref::<Function>()?.apply(object, arguments).ok()
}

/// Calls a method that takes success and error callbacks, and awaits its result.
async fn wait(object: &JsValue, method: &str) -> Option<JsValue> {
    let promise = Promise::new(&mut |done, fail| {
        if call(object, method, &Array::of2(&done, &fail)).is_none() {
            _ = fail.call0(&JsValue::NULL);
        }
    });
    JsFuture::from(promise).await.ok()
}
