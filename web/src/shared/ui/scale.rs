//! Drawings that grow with the reader's text size.
//!
//! The timeline is laid out in pixels at the default size, 16 to the em. It gets a height in ems
//! and a view box, so the browser scales all of it. Measurements of it, and of the stage's room,
//! are divided by [`text_scale`].

use js_sys::{Function, Reflect};
use wasm_bindgen::JsCast;

/// The browser's default font size.
const USUAL_PX: f64 = 16.0;

/// Returns the ratio of the reader's font size to the default.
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

/// Formats a length in ems, for a drawing whose font size is `1rem`.
#[must_use]
pub(crate) fn ems(usual_px: u32) -> String {
    let ten_thousandths = usual_px * 625;
    format!("{}.{:04}em", ten_thousandths / 10_000, ten_thousandths % 10_000)
}

#[must_use]
pub(crate) fn view_box(width: u32, height: u32) -> String {
    format!("0 0 {width} {height}")
}
