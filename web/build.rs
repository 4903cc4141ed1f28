//! Generates the tables of the stories and the chapters, and selects between the page's two builds.
//!
//! The published page is split after it is linked (see `build/split.mjs`). That needs relocations,
//! which the linker leaves out unless it is asked. The development build is not split, and has
//! `cfg(development)`.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

use lockstep_learn::{Book, CARDS, CHAPTERS, GLOSSARY};
use lockstep_stories::{LABS, tables};

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(development)");
    // Watching the whole folder notices new files. A change in it rebuilds the core anyway.
    println!("cargo::rerun-if-changed=../{LABS}");
    println!("cargo::rerun-if-changed=../{CHAPTERS}");
    println!("cargo::rerun-if-changed=../{CARDS}");
    println!("cargo::rerun-if-changed=../{GLOSSARY}");
    if let Err(error) = write_tables() {
        println!("cargo::error={error}");
    }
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

fn write_tables() -> Result<(), Box<dyn Error>> {
    let (root, out) = (Path::new(".."), PathBuf::from(env::var("OUT_DIR")?));
    let labs = lockstep_stories::read(root)?;
    fs::write(out.join("story_words.rs"), tables::words(&labs))?;
    fs::write(out.join("story_code.rs"), tables::code(&labs))?;
    fs::write(out.join("story_listings.rs"), tables::listings(&labs))?;
    fs::write(out.join("story_practice.rs"), tables::practice(&labs))?;

    let book = Book::read(root)?;
    fs::write(out.join("term_forms.rs"), lockstep_learn::forms::table(&book)?)?;
    fs::write(out.join("chapter_titles.rs"), lockstep_learn::tables::titles(&book))?;
    fs::write(out.join("chapter_contents.rs"), lockstep_learn::tables::contents(&book))?;
    fs::write(out.join("cards.rs"), lockstep_learn::tables::cards(&book))?;
    let outlines = lockstep_learn::tables::outlines(&book, &tables::topics(&labs));
    Ok(fs::write(out.join("chapter_outlines.rs"), outlines)?)
}
