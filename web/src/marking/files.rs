//! Reading of the files that a lecturer chooses or drops.

use js_sys::Uint8Array;
use lockstep_core::marking::read::MAX_FILE_BYTES;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, FileList};
use yew::Callback;

use crate::marking::Action;
use crate::ui::file::listed;
use crate::words::number::real;

/// Adds dropped files as hand-ins if marking is shown. Returns whether it is.
pub(crate) fn take_dropped(files: &FileList, dispatch: Callback<Action>) -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    let is_shown = document.is_some_and(|it| matches!(it.query_selector(".marking"), Ok(Some(_))));
    if is_shown {
        add(files, dispatch);
    }
    is_shown
}

/// Adds files one after the other, since their order can decide which hand-in counts.
pub(super) fn add(files: &FileList, dispatch: Callback<Action>) {
    let files = listed(files);
    spawn_local(async move {
        for file in files {
            dispatch.emit(Action::AddFile(file.name(), bytes(&file).await));
        }
    });
}

/// Reads as much of a file as decides whether it is too large.
async fn bytes(file: &File) -> Option<Vec<u8>> {
    let start = file.slice_with_f64_and_f64(0.0, real(MAX_FILE_BYTES as u64 + 1)).ok()?;
    let buffer = JsFuture::from(start.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&buffer).to_vec())
}
