//! The stories about logical clocks.
//!
//! They run in the cache lab, whose nodes send nothing unless they are asked to. Their captions
//! query the [clocks of its messages](crate::analysis::message_clocks).

use crate::lab::story_files::story_files;

/// A story about logical clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClockStory {
    /// What does a Lamport clock say about the order of events?
    Lamport,
    /// How do vector clocks show that two events are concurrent?
    Vector,
}

impl ClockStory {
    /// Every story about logical clocks.
    pub const ALL: [Self; 2] = [Self::Lamport, Self::Vector];
}

story_files! {
    pub impl ClockStory {
        Self::Lamport => "lamport-clocks",
        Self::Vector => "vector-clocks",
    }
}
