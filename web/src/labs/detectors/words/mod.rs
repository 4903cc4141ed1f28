//! The texts of the lab of failure detectors.

pub(crate) mod bugs;
pub(crate) mod checks;
pub(crate) mod harm;
pub(crate) mod notes;
pub(crate) mod promises;
pub(crate) mod queries;
pub(crate) mod settings;
pub(crate) mod situation;
pub(crate) mod stage;
