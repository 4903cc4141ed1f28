//! Fetches the excerpts of the protocols' code. Their file lies in the web worker's folder.

use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::Callback;

use crate::app::action::Action;
use crate::browser::worker;
use crate::tools::code::excerpt::Excerpt;
use crate::tools::code::{self, Excerpts};

#[wasm_bindgen]
extern "C" {
    type Response;

    #[wasm_bindgen(js_name = fetch)]
    fn request(address: &str) -> Promise;

    #[wasm_bindgen(method)]
    fn json(this: &Response) -> Promise;
}

/// Fetches the file, and reports the result.
pub(super) fn fetch(dispatch: Callback<Action>) {
    spawn_local(async move {
        let excerpts = read().await.map_or(Excerpts::Absent, |all| Excerpts::Loaded(all.into()));
        dispatch.emit(Action::Code(code::Action::Fetched(excerpts)));
    });
}

async fn read() -> Option<Vec<Excerpt>> {
    serde_wasm_bindgen::from_value(read_json(&worker::file("excerpts.json")).await?).ok()
}

/// Fetches and parses a file. Returns `None` if it does not come, or is not JSON.
pub(super) async fn read_json(address: &str) -> Option<JsValue> {
    let response = JsFuture::from(request(address)).await.ok()?;
    JsFuture::from(response.unchecked_into::<Response>().json()).await.ok()
}
