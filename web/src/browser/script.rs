//! Loads the scripts that are fetched on first use. They lie in the web worker's folder.

use std::sync::atomic::{AtomicU32, Ordering};

use js_sys::{Promise, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

use crate::browser::worker;

/// The number of scripts that failed to load.
static FAILURES: AtomicU32 = AtomicU32::new(0);

/// Loads and runs a module, which puts its exports on `window`.
pub(crate) async fn load(name: &str) -> Result<(), JsValue> {
    let document = web_sys::window().and_then(|window| window.document()).ok_or(JsValue::NULL)?;
    let script = document.create_element("script")?;
    script.set_attribute("type", "module")?;
    // A browser remembers that a module has failed, so each further attempt needs its own address.
    let failures = FAILURES.load(Ordering::Relaxed);
    let attempt = if failures == 0 { String::new() } else { format!("?{failures}") };
    script.set_attribute("src", &(worker::file(name) + &attempt))?;
    let loaded = Promise::new(&mut |resolve, reject| {
        for (event, call) in [("onload", resolve), ("onerror", reject)] {
            let _ = Reflect::set(&script, &event.into(), &call);
        }
    });
    document.head().ok_or(JsValue::NULL)?.append_child(&script)?;
    JsFuture::from(loaded).await.map(drop).inspect_err(|_| {
        FAILURES.fetch_add(1, Ordering::Relaxed);
        script.remove();
    })
}
