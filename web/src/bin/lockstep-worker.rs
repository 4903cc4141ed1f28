//! The web worker's program: waits for requests and answers each (see [`lockstep_web::worker`]).
//! Each message it sends is a list: a number from [`lockstep_web::worker::sent`], a text, and its
//! progress.

use lockstep_web::words::Language;
use lockstep_web::worker::{carry_out, sent};
use wasm_bindgen::prelude::{Closure, JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

fn main() {
    lockstep_core::lab::parts::install_all();
    let scope: DedicatedWorkerGlobalScope =
        js_sys::global().dyn_into().expect("this program runs in a web worker");
    let answering = scope.clone();
    let listener = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        answer(&js_sys::Array::from(&event.data()), &answering);
    });
    // It listens for as long as the worker lives.
    scope.set_onmessage(Some(listener.into_js_value().unchecked_ref()));
}

/// An errand is a list of texts, the language's tag first, and maybe a file's bytes.
fn answer(errand: &js_sys::Array, scope: &DedicatedWorkerGlobalScope) {
    let send = |kind: u8, text: &str, percent: u32| {
        let (kind, text, percent) = (kind.into(), JsValue::from_str(text), percent.into());
        // What cannot be sent cannot be said either.
        let _ = scope.post_message(&js_sys::Array::of3(&kind, &text, &percent));
    };
    let texts: Vec<String> = errand.iter().filter_map(|text| text.as_string()).collect();
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    let mut give = |(piece, percent): (String, u64)| {
        send(sent::PIECE, &piece, u32::try_from(percent).unwrap_or(100));
    };
    let file = errand.iter().find_map(|part| part.dyn_into::<js_sys::Uint8Array>().ok());
    let file = file.map(|bytes| bytes.to_vec()).unwrap_or_default();
    let answer = match texts.as_slice() {
        [tag, parts @ ..] => {
            carry_out(Language::of_tag(tag).unwrap_or_default(), parts, file, &mut give)
        }
        [] => Err(String::new()),
    };
    match answer {
        Ok(text) => send(sent::DONE, &text, 100),
        Err(text) => send(sent::FAILED, &text, 0),
    }
}
