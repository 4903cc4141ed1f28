//! The text of the manual, for tests that compare it with the code.
//!
//! Such a test stands in a module named `docs`. The suite runs those in a step of their own, which
//! alone is repeated after a change to the manual. Pages are read at run time, so that such a
//! change compiles nothing.

use std::fs;
use std::path::Path;

use lockstep_core::lab::Lab;

/// Reads a page, given its path in the repository.
///
/// # Panics
///
/// If there is no such page.
#[must_use]
pub fn page(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)).expect(path)
}

/// Reads the page on the file format and those of the labs as one text, with the tables that the
/// site adds to them.
#[must_use]
pub fn reference() -> String {
    let labs = Lab::with_protocol().map(Lab::name).filter(|it| *it != "example");
    let pages =
        labs.map(|it| format!("labs/{it}")).chain(["scenario-files".into(), "own-code".into()]);
    String::from_iter(pages.map(|name| page(&format!("docs/{name}.md"))))
        + &page("core/tables.json").replace('\\', "")
}
