//! Selects between the page's two builds.
//!
//! The published page is split after it is linked (see `build/split.mjs`). That needs relocations,
//! which the linker leaves out unless it is asked. The development build is not split, and has
//! `cfg(development)`.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(development)");
    if !env::var("TARGET").is_ok_and(|target| target.starts_with("wasm32")) {
        return;
    }
    // Cargo says `release` for every profile that inherits from it.
    if env::var("PROFILE").is_ok_and(|profile| profile == "release") {
        println!("cargo::rustc-link-arg-bin=lockstep-web=--emit-relocs");
    } else {
        println!("cargo::rustc-cfg=development");
    }
}
