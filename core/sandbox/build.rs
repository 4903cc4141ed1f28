//! Stops a build of the tests early if the JavaScript engine is missing. They would otherwise fail
//! only after many minutes of compiling.

use std::env::var_os;
use std::path::Path;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is_present = var_os("LOCKSTEP_ENGINE").is_some()
        || Path::new("../../node_modules/quickjs-wasi/quickjs.wasm").is_file();
    if cfg!(feature = "require-engine") && !is_present {
        println!("cargo::error=The tests need the JavaScript engine. Run `npm ci` first.");
    }
}
