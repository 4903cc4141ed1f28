//! The encoding of a list's link.

pub use crate::list::link::{Kind, MARKER, VERSION, pack};
