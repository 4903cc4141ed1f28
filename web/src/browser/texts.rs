//! Translations: `web/runtime/language.js` chooses the language and fetches its tables.

use js_sys::{Array, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::File;
use yew::Callback;

use crate::app::action::{Action, Page};
use crate::app::languages::{self, Languages};
use crate::app::parts::Part;
use crate::shared::ui::file;
use crate::shared::words::Language;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(thread_local_v2, js_namespace = lockstepTexts, js_name = first)]
    static FIRST: JsValue;

    #[wasm_bindgen(thread_local_v2, js_namespace = lockstepTexts, js_name = languages)]
    static LANGUAGES: Array;

    #[wasm_bindgen(js_namespace = lockstepTexts)]
    fn load(names: Option<Array>) -> Promise;

    #[wasm_bindgen(js_namespace = lockstepTexts, js_name = loadLanguage)]
    fn load_language(tag: &str) -> Promise;

    /// Stores the user's choice of a published language, and keeps it for use without a network.
    #[wasm_bindgen(js_namespace = lockstepTexts)]
    pub(super) fn remember(tag: &str);
}

/// Returns the visitor's language, with the texts of the first chunk.
pub(crate) fn first() -> Language {
    Language::ENGLISH.with(FIRST.with(JsValue::as_string).unwrap_or_default())
}

/// Lists the published languages.
pub(crate) fn published() -> Languages {
    let texts: Vec<_> = LANGUAGES.with(|all| all.iter().filter_map(|it| it.as_string()).collect());
    Languages::of(texts.as_chunks().0.iter().map(|[tag, name]| (tag.as_str(), name.as_str())))
}

/// Starts to fetch the tables that belong to a part of the program.
pub(super) fn fetch(part: Part) -> JsFuture {
    let names = Array::new();
    match part {
        Part::Viewer | Part::Laboratory => _ = names.push(&"viewer".into()),
        Part::Lab(lab) => {
            for lab in lab.layers().iter().chain([&lab]) {
                names.push(&lab.name().into());
            }
        }
        Part::Outline | Part::Judge => {}
        // The lazy UI, and all that comes after it, has every text.
        _ => return load(None).into(),
    }
    load(Some(names)).into()
}

/// Fetches a whole language.
pub(super) fn fetch_language(tag: String, dispatch: Callback<Action>) {
    spawn_local(async move {
        let tables = JsFuture::from(load_language(&tag)).await.ok().and_then(|it| it.as_string());
        dispatch.emit(Action::Page(Page::Language(languages::Action::Fetched(tag, tables))));
    });
}

/// Reads dropped catalogues.
pub(super) fn read_catalogues(files: &[File], dispatch: &Callback<Action>) {
    for dropped in files {
        let name = dropped.name();
        let action = move |bytes| languages::Action::Dropped(name.clone(), bytes);
        file::read(dropped, dispatch.reform(move |it| Action::Page(Page::Language(action(it)))));
    }
}
