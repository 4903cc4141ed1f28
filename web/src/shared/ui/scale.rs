//! Drawings that grow with the reader's own text size.
//!
//! The timeline is laid out in pixels of the usual size, where an em is 16 of them. It is
//! given a height in ems and a view box, and the browser enlarges all of it. What the browser
//! measures on it is divided by [`text_scale`], and so is the room of the stage.

use js_sys::{Function, Reflect};
use wasm_bindgen::JsCast;

/// The size of text where the reader has chosen no other, in pixels.
const USUAL_PX: f64 = 16.0;

/// How many times larger than usual the reader wants text.
#[must_use]
pub(crate) fn text_scale() -> f64 {
    root_font_px().map_or(1.0, |size_px| size_px / USUAL_PX)
}

fn root_font_px() -> Option<f64> {
    let window = web_sys::window()?;
    let root = window.document()?.document_element()?;
    let compute: Function =
        Reflect::get(&window, &"getComputedStyle".into()).ok()?.unchecked_into();
    let size = Reflect::get(&compute.call1(&window, &root).ok()?, &"fontSize".into()).ok()?;
    Some(js_sys::parse_float(&size.as_string()?))
}

/// A length in ems, for a drawing whose style sheet gives it a font size of `1rem`.
#[must_use]
pub(crate) fn ems(usual_px: u32) -> String {
    let ten_thousandths = usual_px * 625;
    format!("{}.{:04}em", ten_thousandths / 10_000, ten_thousandths % 10_000)
}

/// The view box of a drawing of a size.
#[must_use]
pub(crate) fn view_box(width: u32, height: u32) -> String {
    format!("0 0 {width} {height}")
}
