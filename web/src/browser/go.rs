//! The host of Go programs in a browser, which is `web/runtime/go.js`, and their files.

use js_sys::{Array, Promise, Reflect, Uint8Array};
use lockstep_sandbox::Counters;
use lockstep_sandbox::go::{self, Bytes, Call, FILE_BYTES, Machine, Memory, Wasi};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Worker;
use yew::Callback;

use crate::app::parts::Coming;
use crate::browser::engine::Metered;
use crate::browser::{files, script};
use crate::screens::code_editor::go::{Action, Task};
use crate::shared::ui::file::read_up_to;
use crate::shared::words::number::real;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = Metered)]
    #[derive(Clone)]
    type LockstepGo;

    #[wasm_bindgen(static_method_of = LockstepGo)]
    fn load(hash: &str, metered: &Uint8Array) -> Promise;

    #[wasm_bindgen(static_method_of = LockstepGo)]
    fn find(hash: &str) -> JsValue;

    #[wasm_bindgen(static_method_of = LockstepGo)]
    fn share(worker: &Worker);

    #[wasm_bindgen(constructor)]
    fn new(module: &JsValue, calls: &str) -> LockstepGo;

    #[wasm_bindgen(method, js_name = step)]
    fn run(
        this: &LockstepGo,
        answer: &mut dyn FnMut(usize, i32, i32, i32, i32, i32, i32) -> i32,
    ) -> bool;
}

/// Fetches the script for the page, and installs the host.
pub fn fetch() -> Coming {
    Box::pin(async { script::load("go.js").await.inspect(|()| install()).is_ok() })
}

/// Installs the host. A web worker gets the program from the page.
pub fn install() {
    go::install(|hash| {
        let module = Some(LockstepGo::find(hash)).filter(JsValue::is_truthy)?;
        let calls = Call::KNOWN.map(|(name, _)| name).join(" ");
        Some(go::heap(move || Box::new(LockstepGo::new(&module, &calls))))
    });
}

/// Gives a web worker the loaded program, if there is one.
pub(super) fn share_with(worker: &Worker) {
    if Reflect::has(&js_sys::global(), &"LockstepGo".into()).unwrap_or(false) {
        LockstepGo::share(worker);
    }
}

pub(super) fn perform(task: Task, dispatch: Callback<Action>) {
    match task {
        Task::Read(file) => {
            let name = file.name();
            let done = dispatch.reform(move |bytes| Action::Read(name.clone(), bytes));
            read_up_to(&file, real(FILE_BYTES as u64 + 1), done);
        }
        Task::Compile { hash, metered } => {
            let compiled = JsFuture::from(LockstepGo::load(&hash, &metered[..].into()));
            spawn_local(async move { dispatch.emit(Action::Compiled(compiled.await.is_ok())) });
        }
        Task::Download { name, bytes } => {
            // The browser reports a refused download itself.
            let _ = files::download(&name, &Array::of1(&Uint8Array::from(&bytes[..])));
        }
    }
}

impl Bytes for LockstepGo {
    fn copy_out(&self, address: usize, into: &mut [u8]) -> bool {
        self.read(address, into)
    }

    fn copy_in(&mut self, address: usize, bytes: &[u8]) -> bool {
        self.write(address, bytes)
    }
}

impl Memory for LockstepGo {
    fn length_bytes(&self) -> usize {
        self.reserve(0)
    }

    fn extend_to(&mut self, size_bytes: usize) {
        self.reserve(size_bytes);
    }
}

impl Machine for LockstepGo {
    fn step(&mut self, wasi: &mut Wasi) -> bool {
        let mut memory = self.clone();
        self.run(&mut |index, a, b, c, d, e, f| {
            let call = Call::KNOWN.get(index).map_or(Call::Unknown, |(_, call)| *call);
            wasi.answer_fully(call, [a, b, c, d, e, f], &mut memory).unwrap_or(-1)
        })
    }

    fn counters(&mut self) -> Counters {
        Counters { fuel: self.counter(false), depth: self.counter(true) }
    }
}
