//! Installs the JavaScript engine for the tests, so that `cargo test` works in a fresh clone. Other
//! builds install nothing.
//!
//! An error in its place would come only after minutes, because Cargo runs this script late.

use std::env::var_os;
use std::path::Path;
use std::process::Command;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let root = Path::new("../..");
    let is_present = var_os("LOCKSTEP_ENGINE").is_some()
        || root.join("node_modules/quickjs-wasi/quickjs.wasm").is_file();
    if cfg!(feature = "install-engine") && !is_present {
        let npm = Command::new("npm").args(["ci", "--ignore-scripts"]).current_dir(root).status();
        if !npm.is_ok_and(|status| status.success()) {
            println!("cargo::error=The tests need the JavaScript engine, and `npm ci` failed.");
        }
    }
}
