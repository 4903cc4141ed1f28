//! Playing the run: how the cursor moves through time.

pub(crate) mod update;
pub(crate) mod view;
