//! Private helpers for scenario files.

pub use crate::format::lazy::LazyJson;
pub use crate::format::word::{MAX_OFFERED, instead, meant, plain};
