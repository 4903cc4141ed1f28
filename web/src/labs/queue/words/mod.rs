//! The queue lab's texts.

pub(crate) mod bugs;
pub(crate) mod checks;
pub(crate) mod form;
pub(crate) mod harm;
pub(crate) mod load;
mod notes;
pub(crate) mod promises;
pub(crate) mod queries;
pub(crate) mod settings;
pub(crate) mod situation;
