//! The texts of the whole system.

pub(crate) mod cell;
pub(crate) mod machine;
pub(crate) mod notes;
pub(crate) mod queries;
pub(crate) mod rules;
mod shop;
mod timing;
pub(crate) mod trade;
