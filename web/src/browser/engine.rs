//! The sandbox's host in a browser: `web/runtime/engine.js` runs the engine as WebAssembly.

use js_sys::{Promise, Reflect};
use lockstep_sandbox::{Counters, Export, Instance, REJECTION_IMPORT};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

use crate::app::parts::Coming;
use crate::browser::script;

#[wasm_bindgen]
extern "C" {
    #[derive(Clone)]
    pub(super) type Metered;

    #[wasm_bindgen(method)]
    pub(super) fn counter(this: &Metered, is_depth: bool) -> i32;

    #[wasm_bindgen(method, js_name = setCounters)]
    pub(super) fn set_counters(this: &Metered, fuel: i32, depth: i32);

    #[wasm_bindgen(method)]
    pub(super) fn reserve(this: &Metered, size_bytes: usize) -> usize;

    #[wasm_bindgen(method)]
    pub(super) fn read(this: &Metered, address: usize, into: &mut [u8]) -> bool;

    #[wasm_bindgen(method)]
    pub(super) fn write(this: &Metered, address: usize, bytes: &[u8]) -> bool;

    #[wasm_bindgen(extends = Metered)]
    type LockstepEngine;

    #[wasm_bindgen(static_method_of = LockstepEngine)]
    fn load() -> Promise;

    #[wasm_bindgen(constructor)]
    fn new(functions: &str, recorded: &str) -> LockstepEngine;

    #[wasm_bindgen(method)]
    fn call(this: &LockstepEngine, index: u8, a: i32, b: i32, c: i32, d: i32) -> Option<i32>;

    #[wasm_bindgen(method, js_name = takeRejection)]
    fn take_rejection(this: &LockstepEngine) -> Option<i32>;
}

/// Fetches the engine for the page, and installs the host.
pub fn fetch() -> Coming {
    let loaded = async {
        if !Reflect::has(&js_sys::global(), &"LockstepEngine".into())? {
            script::load("engine.js").await?;
        }
        JsFuture::from(LockstepEngine::load()).await
    };
    Box::pin(async { loaded.await.inspect(|_| install()).is_ok() })
}

/// Installs the host. A web worker needs no more: it fetches the engine when it first runs code,
/// and fails as a whole if the file does not come.
pub fn install() {
    lockstep_sandbox::install(|| {
        Box::new(Host(LockstepEngine::new(&Export::NAMES.join(" "), REJECTION_IMPORT)))
    });
}

struct Host(LockstepEngine);

impl Instance for Host {
    fn call(&mut self, export: Export, arguments: &[i32]) -> Option<i32> {
        assert!(arguments.len() <= 4, "no export has more arguments");
        let argument = |index: usize| arguments.get(index).copied().unwrap_or(0);
        self.0.call(export as u8, argument(0), argument(1), argument(2), argument(3))
    }

    fn counters(&self) -> Counters {
        Counters { fuel: self.0.counter(false), depth: self.0.counter(true) }
    }

    fn set_counters(&mut self, Counters { fuel, depth }: Counters) {
        self.0.set_counters(fuel, depth);
    }

    fn size_bytes(&self) -> usize {
        self.0.reserve(0)
    }

    fn grow_to(&mut self, size_bytes: usize) {
        self.0.reserve(size_bytes);
    }

    fn read(&self, address: usize, into: &mut [u8]) -> bool {
        self.0.read(address, into)
    }

    fn write(&mut self, address: usize, bytes: &[u8]) -> bool {
        self.0.write(address, bytes)
    }

    fn take_rejections(&mut self) -> Vec<i32> {
        std::iter::from_fn(|| self.0.take_rejection()).collect()
    }
}
