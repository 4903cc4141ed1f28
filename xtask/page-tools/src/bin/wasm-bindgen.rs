//! Generates a program's JavaScript bindings, and adapts the program to them.

#![allow(clippy::print_stdout, reason = "Trunk asks for its version")]

use anyhow::{Context, Result};
use lockstep_page_tools::Arguments;
use wasm_bindgen_cli_support::Bindgen;

const FLAGS: [&str; 4] = ["keep-debug", "keep-lld-exports", "no-demangle", "no-typescript"];

fn main() -> Result<()> {
    if std::env::args().nth(1).is_some_and(|argument| argument == "--version") {
        println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
        return Ok(());
    }
    let arguments = Arguments::read(&FLAGS)?;
    let keeps_names = arguments.has("keep-debug");
    let mut bindgen = Bindgen::new();
    bindgen
        .web(true)?
        .input_path(arguments.path(0)?)
        .keep_lld_exports(arguments.has("keep-lld-exports"))
        .demangle(!arguments.has("no-demangle"))
        .typescript(!arguments.has("no-typescript"))
        // wasm-opt warns of unknown subsections in the section of names.
        .remove_name_section(!keeps_names)
        .remove_producers_section(!keeps_names);
    if let Some(name) = &arguments.out_name {
        bindgen.out_name(name);
    }
    bindgen.generate(arguments.out_dir.context("--out-dir is missing")?)
}
