//! The player: the picture of a run, its timeline, playback, and the faults that a user injects.

pub mod interventions;
pub mod map;
pub mod playback;
pub mod stage;
pub mod timeline;
