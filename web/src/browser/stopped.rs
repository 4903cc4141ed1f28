//! Tells `web/runtime/stopped.js` what a reload would lose. A program that has stopped cannot be
//! asked any more.

use wasm_bindgen::prelude::*;

use crate::app::features::work::never_stored;
use crate::app::model::Model;
use crate::browser::backup;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = lockstepStopped, js_name = setLosses)]
    fn set_losses(names: &str, backup: JsValue);
}

/// Reports what is never stored, and hands over a backup of the work that the browser has refused.
pub(super) fn prepare(model: &Model) {
    let store = Some(&model.store).filter(|store| store.has_unsaved_work());
    let file = store.and_then(|store| backup::file_of(store.unsaved()).ok());
    set_losses(&never_stored(model).join(" "), file.unwrap_or_default());
}
