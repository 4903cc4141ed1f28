//! Tells `web/runtime/stopped.js` what a reload would lose. A program that has stopped cannot be
//! asked any more.

use wasm_bindgen::prelude::*;

use crate::app::features::backup::{never_stored, unsaved};
use crate::app::model::Model;
use crate::browser::{backup, memory};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = lockstepStopped, js_name = setLosses)]
    fn set_losses(names: &str, backup: JsValue);
}

/// Reports what is never stored, and hands over a backup of the work that the browser has refused.
pub(super) fn prepare(model: &Model) {
    let entries = [unsaved(model), memory::unsaved_drafts()].concat();
    let file = Some(entries).filter(|it| !it.is_empty()).and_then(|it| backup::file_of(it).ok());
    set_losses(&never_stored(model).join(" "), file.unwrap_or_default());
}
