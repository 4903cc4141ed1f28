//! Widths in the reader's font, which a canvas measures. While the page holds a static picture,
//! they are the widths that it was drawn with: see `web/runtime/handover.js`.

#![expect(clippy::disallowed_types, reason = "the cache is never iterated, and no run reads it")]

use std::cell::RefCell;
use std::collections::HashMap;

use js_sys::Reflect;
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// The families of `--sans` in `page.css`.
const FAMILIES: &str = include_str!("families.txt");
/// The size at which texts are measured. It is large, so that hinting does not matter.
const SIZE_PX: u8 = 100;
/// The number of widths after which a ruler forgets them. Texts with a time never repeat.
const MAX_KNOWN: usize = 4_096;

#[wasm_bindgen]
extern "C" {
    /// Returns a stand-in for a canvas, if a static picture is held.
    #[wasm_bindgen(js_namespace = lockstepHandover, js_name = ruler)]
    fn held_ruler() -> Option<CanvasRenderingContext2d>;
}

thread_local!(static RULERS: RefCell<[Option<Ruler>; 2]> = RefCell::new(rulers()));

fn rulers() -> [Option<Ruler>; 2] {
    ["400", "650"].map(Ruler::new)
}

pub(super) fn forget() {
    RULERS.set(rulers());
}

/// A canvas with one font, and the widths that it has measured.
struct Ruler {
    canvas: CanvasRenderingContext2d,
    known_em: RefCell<HashMap<String, f64>>,
}

impl Ruler {
    fn new(weight: &str) -> Option<Self> {
        let element = web_sys::window()?.document()?.create_element("canvas").ok()?;
        let context = || element.unchecked_into::<HtmlCanvasElement>().get_context("2d").ok()?;
        let canvas = held_ruler().or_else(|| Some(context()?.unchecked_into()))?;
        canvas.set_font(&format!("{weight} {SIZE_PX}px {FAMILIES}"));
        // As in `stage.css`. By default, a canvas kerns a quotation mark in Chinese text otherwise.
        Reflect::set(&canvas, &"textRendering".into(), &"geometricPrecision".into()).ok()?;
        Some(Self { canvas, known_em: RefCell::default() })
    }

    fn width_em(&self, text: &str) -> Option<f64> {
        let mut known_em = self.known_em.borrow_mut();
        if let Some(width_em) = known_em.get(text) {
            return Some(*width_em);
        }
        if known_em.len() == MAX_KNOWN {
            known_em.clear();
        }
        let width_em = self.canvas.measure_text(text).ok()?.width() / f64::from(SIZE_PX);
        known_em.insert(text.to_owned(), width_em);
        Some(width_em)
    }
}

/// Measures a text. If the browser refuses a canvas, each character is taken to be a wide letter.
pub(super) fn width_em(text: &str, is_bold: bool) -> f64 {
    let measured =
        RULERS.with_borrow(|rulers| rulers[usize::from(is_bold)].as_ref()?.width_em(text));
    measured.unwrap_or_else(|| text.chars().map(|_| 0.6).sum())
}
