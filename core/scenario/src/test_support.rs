//! Private parts of links, exports and the gallery.

use crate::export::{self, mermaid};
use crate::{Date, InputError, Source, link};

pub use crate::gallery::short::steps;
pub use crate::log::text;
pub use crate::repair::{MAX_READ, repaired, sifted, unescaped};
pub use crate::source::LONGEST_ADDRESS;

/// The last line of a Mermaid diagram that was cut short.
pub const CUT_SHORT: &str = mermaid::CUT_SHORT;

/// Calls `mermaid::escape`.
pub fn escape(text: &str) -> String {
    mermaid::escape(text)
}

/// Calls `export::comment`.
pub fn comment(sign: &str, text: &str) -> String {
    export::comment(sign, text)
}

/// Calls `link::written`.
pub fn written(payload: &[u8]) -> String {
    link::written(payload)
}

/// Calls `Date::parse`.
pub fn parse_date(text: &str) -> Option<Date> {
    Date::parse(text)
}

/// Calls `Source::check`.
pub fn check_source(source: &Source) -> Result<(), InputError> {
    source.check()
}
