//! The lock lab's texts.

pub(crate) mod bugs;
pub(crate) mod checks;
pub(crate) mod harm;
pub(crate) mod notes;
pub(crate) mod operation_outcome;
pub(crate) mod queries;
pub(crate) mod run;
pub(crate) mod scripts;
pub(crate) mod settings;
pub(crate) mod situation;
