//! Fetches the index by which a search finds the manual's sections.

use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::app::action::Action;
use crate::browser::excerpts::read_json;
use crate::screens::catalogue::{self, manual};
use crate::shared::ui::site;

/// Fetches the file, and reports the result. The page keeps the index for as long as it is open.
pub(super) fn fetch(dispatch: Callback<Action>) {
    spawn_local(async move {
        let json = read_json(&site::address_of(manual::INDEX_PATH)).await;
        let index = json.and_then(|json| serde_wasm_bindgen::from_value(json).ok());
        let kept = index.map(|index: manual::Index| &*Box::leak(Box::new(index)));
        dispatch.emit(Action::Find(catalogue::Action::Fetched(kept)));
    });
}
