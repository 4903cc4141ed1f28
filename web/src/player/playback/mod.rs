//! Playback: moving the cursor through time.

pub(crate) mod update;
pub(crate) mod view;
