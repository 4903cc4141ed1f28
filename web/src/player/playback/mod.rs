//! Playback: moving the cursor through time.

pub(crate) mod controls;
pub(crate) mod speed;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
