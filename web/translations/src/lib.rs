//! Gettext catalogues, and the tables in which the page looks up their texts.
//!
//! A translator edits a `Catalogue` (feature `catalogue`). The build, or the web worker for a
//! dropped file, compiles it into [tables](table), which hold hashes in place of the English texts.
//! Both kinds of text can have [placeholders].

#[cfg(feature = "catalogue")]
pub mod catalogue;
#[cfg(feature = "catalogue")]
mod escapes;
pub mod placeholders;
#[cfg(feature = "catalogue")]
mod plural;
pub mod table;

/// The character between a context and its text in a key, as in gettext's own compiled files.
pub const END_OF_CONTEXT: char = '\u{4}';

/// The context of all texts of stories and exercises.
pub const STORY: &str = "story";

/// The key of a language's name for itself.
pub const LANGUAGE_NAME: &str = "the name of this language, in this language\u{4}English";
