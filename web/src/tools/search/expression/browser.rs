//! The browser's regular expressions, which add nothing to the download.

use js_sys::{Error, RegExp};
use wasm_bindgen::prelude::*;

pub(crate) type Engine = RegExp;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = RegExp, catch)]
    fn regexp(text: &str, flags: &str) -> Result<RegExp, Error>;

    /// A string whose `replace` may throw.
    type Subject;

    #[wasm_bindgen(method, catch)]
    fn replace(this: &Subject, pattern: &RegExp, by: &str) -> Result<String, Error>;
}

/// Compiles an expression, and runs it. Chromium refuses one that is too large only then, and
/// separately for texts within and beyond Latin-1.
pub(crate) fn compile(text: &str) -> Result<Engine, String> {
    let run = |engine| ["a", "ā"].iter().try_for_each(|it| try_replace(engine, it, "").map(drop));
    let engine = regexp(text, "gi").map_err(|error| String::from(error.message()))?;
    run(&engine).map_err(|error| String::from(error.message()))?;
    Ok(engine)
}

/// Replaces the matches. A text on which the engine gives up has none.
pub(crate) fn replace(engine: &Engine, text: &str, by: &str) -> String {
    try_replace(engine, text, by).unwrap_or_default()
}

fn try_replace(engine: &Engine, text: &str, by: &str) -> Result<String, Error> {
    JsValue::from_str(text).unchecked_ref::<Subject>().replace(engine, by)
}
