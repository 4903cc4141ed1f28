//! The stories about logical clocks.
//!
//! They run in the cache lab, whose nodes send nothing unless they are asked to. Their captions
//! query the [clocks of its messages](crate::analysis::message_clocks).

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

    /// Returns the story's name, which is also the name of its file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lamport => "lamport-clocks",
            Self::Vector => "vector-clocks",
        }
    }

    /// Returns the contents of the story's scenario file.
    #[must_use]
    pub const fn json(self) -> &'static str {
        match self {
            Self::Lamport => include_str!("../../labs/cache/stories/lamport-clocks.json"),
            Self::Vector => include_str!("../../labs/cache/stories/vector-clocks.json"),
        }
    }
}
