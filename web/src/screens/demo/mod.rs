//! The demo: one story of the whole system that plays by itself, in eight scenes.
//!
//! It differs from other stories in two ways. A step's sentence is shown while the run plays
//! towards that step, so the reader sees what the sentence says as it happens. And the steps of its
//! bottom bar are its scenes.
//!
//! - `scenes`: the division of the story's steps into scenes;
//! - `update`: playing, pausing and stepping;
//! - `pace`: the time that each step takes;
//! - `view`: the strip with the sentence, and its parts of the bottom bar;
//! - `words`: the texts.

mod pace;
pub(crate) mod scenes;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
mod words;

use crate::shared::run::Run;

/// The demo's playback state, besides that of its story.
#[derive(Clone, Copy, Debug, Default)]
pub struct Show {
    pub mode: Mode,
    /// The step to play once the run has reached the step before it.
    pub(crate) next_step: Option<usize>,
    /// The revision of the run's history at the reader's last intervention.
    revision: u64,
    /// The time of that intervention, in microseconds.
    broken_us: u64,
}

impl Show {
    /// Tells whether the run moves, or is about to.
    pub(crate) fn is_playing(&self, run: &Run) -> bool {
        self.mode == Mode::Plays || run.player.is_moving() && !run.player.is_playing()
    }
}

/// The way in which the demo advances.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mode {
    /// The run has been opened, and has not been shown as the demo yet.
    #[default]
    Unstarted,
    /// Each step follows the one before by itself.
    Plays,
    /// The demo waits for the reader after each step.
    Waits,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Command {
    Play,
    Pause,
    /// Plays the next step, and then waits.
    Next,
    /// Shows the previous step, or returns from the reader's own branch.
    Back,
    /// Plays the step at this index, and then waits.
    To(usize),
}
