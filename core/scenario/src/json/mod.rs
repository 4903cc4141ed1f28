//! Scenario files: JSON for people to write.
//!
//! Every field but `lockstep` and `lab` has a default; fields that do not exist are refused, so a
//! typing error is never silently ignored. Document each new field in `docs/scenario-files.md`,
//! or in its lab's page in `docs/labs/`.
//!
//! Reading goes from the text to a tree (`syntax`), through readers to a scenario (`read`), which
//! is then checked as a whole. Whatever is wrong on the way has its path, by which `place` finds
//! its line. Files are read generously and written in one canonical form.

mod choice;
mod exercise;
mod names;
mod place;
pub(super) mod places;
mod read;
mod settings;
mod show;
mod syntax;
mod write;

use jsonc_parser::ast::Value;

use super::{ErrorKind, InputError, Scenario, Unit};
pub(super) use names::names_in;
pub use read::{in_languages, wording};
pub use write::choice_value as write_choice;

/// The version of the format.
const VERSION: u64 = 1;
/// The longest file, in bytes.
pub const LONGEST_FILE: usize = 4 << 20;

impl Scenario {
    /// Reads a scenario file as it is on disk: see [`lockstep_text`].
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn from_bytes(bytes: Vec<u8>) -> Result<Self, InputError> {
        Self::from_json(&file_text(bytes)?)
    }

    /// Reads the text of a scenario file.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn from_json(text: &str) -> Result<Self, InputError> {
        read_text(text, |tree| {
            let scenario = read::scenario(tree)?;
            scenario.check()?;
            if scenario.exercise.is_some() {
                scenario.goal()?;
            }
            Ok(scenario)
        })
    }

    /// Writes a scenario file, in its one canonical form.
    #[must_use]
    pub fn to_json(&self) -> String {
        let mut text = format!("{:#}", write::scenario(self));
        text.push('\n');
        text
    }
}

/// Decodes a file as it is on disk.
pub fn file_text(bytes: Vec<u8>) -> Result<String, InputError> {
    check_size(bytes.len())?;
    let decoded =
        lockstep_text::decode(&bytes).map_err(|_| InputError::new("file", ErrorKind::NotText))?;
    Ok(decoded.text)
}

/// Parses a file's text and passes its tree to `read`. Adds the line and column to any problem.
pub fn read_text<T>(
    text: &str,
    read: impl FnOnce(&Value<'_>) -> Result<T, InputError>,
) -> Result<T, InputError> {
    check_size(text.len())?;
    let text = syntax::without_fence(text);
    let text = &*syntax::with_escaped_tabs(&text);
    let tree = syntax::parse(text)?;
    read(&tree).map_err(|problem| place::located(problem, &tree, text))
}

fn check_size(bytes: usize) -> Result<(), InputError> {
    let wrong = ErrorKind::TooLong(LONGEST_FILE as u64, Unit::Bytes);
    if bytes > LONGEST_FILE { Err(InputError::new("file", wrong)) } else { Ok(()) }
}
