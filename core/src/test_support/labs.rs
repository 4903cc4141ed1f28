//! Private parts of single labs.

use crate::lab::Session;
use crate::labs::code::node::shown::Shown;
use crate::labs::detectors::sweep::TRIED;
use crate::labs::system::excuses;
use crate::sim::digest::Digest;
use crate::sim::process::NodeId;

pub use crate::labs::cache::history::{as_verdict, unexplained};
pub use crate::labs::code::names::{MAX_CHARS, Palette, UNNAMED, stored};
pub use crate::labs::code::node::shown::writes_in;

/// The number of parts of the failure detectors' sweep.
pub const SWEEP_PARTS: usize = TRIED.len();

/// Appends an entry to a program's empty log, and returns the digest by which logs are compared.
pub fn first_entry_digest(term: &str, json: &str) -> Option<Digest> {
    let mut shown = Shown::default();
    shown.append(term, json).ok()?;
    Some(shown.log.last()?.prefix)
}

/// Tells whether the whole system's excuses take a server for removed.
pub fn is_removed(session: &Session, server: NodeId) -> bool {
    excuses::is_removed(session.world(), server)
}
