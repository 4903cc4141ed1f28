//! Dropped files, downloads and the clipboard.

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, BlobPropertyBag, DragEvent, HtmlAnchorElement, Url};
use yew::Callback;

use crate::app::action::{Action, Open};
use crate::browser::chores;
use crate::shared::ui::file::read_first;
use crate::tools::saved;

/// Listens for files that are dropped anywhere on the page.
pub(crate) fn dropped(dispatch: &Callback<Action>, opens: bool) -> Vec<EventListener> {
    let Some(window) = web_sys::window() else { return Vec::new() };
    let options = EventListenerOptions::enable_prevent_default;
    // Without this the browser would open the file itself.
    let over = EventListener::new_with_options(&window, "dragover", options(), |event| {
        event.prevent_default();
    });
    let dispatch = dispatch.clone();
    let drop = EventListener::new_with_options(&window, "drop", options(), move |event| {
        event.prevent_default();
        let dropped = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
        let is_taken = |dropped: &_| chores().is_some_and(|it| it.takes_files(dropped, &dispatch));
        if opens && let Some(files) = dropped.filter(|it| !is_taken(it)).and_then(|it| it.files()) {
            read_first(
                &files,
                dispatch.reform(|(files, start)| Action::Open(Open::Chosen(files, start))),
            );
        }
    });
    vec![over, drop]
}

/// Offers pieces as a download. The name's extension gives the format.
pub(crate) fn download(name: &str, pieces: &Array) -> Result<(), JsValue> {
    let options = BlobPropertyBag::new();
    let is_program = name.ends_with(".wasm");
    options.set_type(if is_program { "application/wasm" } else { "text/plain;charset=utf-8" });
    let blob = Blob::new_with_str_sequence_and_options(pieces, &options)?;
    let address = Url::create_object_url_with_blob(&blob)?;
    let document = web_sys::window().and_then(|window| window.document());
    let anchor = document.ok_or(JsValue::NULL)?.create_element("a")?;
    let anchor: HtmlAnchorElement = anchor.dyn_into()?;
    anchor.set_href(&address);
    anchor.set_download(name);
    anchor.click();
    Url::revoke_object_url(&address)
}

/// Copies a text to the clipboard. If that fails, it downloads `file` instead, if there is one.
pub(crate) fn copy(text: String, file: Option<(String, Array)>, dispatch: Callback<Action>) {
    spawn_local(async move {
        let copied = to_clipboard(&text).await.is_ok();
        match file {
            Some((name, pieces)) if !copied => {
                let _ = download(&name, &pieces);
            }
            _ => dispatch.emit(Action::Saved(saved::Action::Copied(copied))),
        }
    });
}

pub(crate) async fn to_clipboard(text: &str) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    // The clipboard API exists only on https and localhost.
    let navigator = window.navigator();
    if !js_sys::Reflect::has(&navigator, &JsValue::from_str("clipboard"))? {
        return Err(JsValue::NULL);
    }
    JsFuture::from(navigator.clipboard().write_text(text)).await.map(|_| ())
}
