//! Private items, for the lab's tests.

use lockstep_kernel::digest::Digest;

pub use crate::names::{MAX_CHARS, Palette, UNNAMED, stored};
use crate::node::shown::Shown;
pub use crate::node::shown::writes_in;

/// Appends an entry to a program's empty log, and returns the digest by which logs are compared.
pub fn first_entry_digest(term: &str, json: &str) -> Option<Digest> {
    let mut shown = Shown::default();
    shown.append(term, json).ok()?;
    Some(shown.log.last()?.prefix)
}
