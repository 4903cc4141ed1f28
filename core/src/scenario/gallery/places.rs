//! The stories about places: Raft clusters that span the world.

/// A story about places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PlaceStory {
    /// How much does a faraway leader cost?
    FarLeader,
    /// Do writes get slower when the faraway follower fails?
    FarFollowerFails,
    /// Do writes get slower when the nearby follower fails?
    NearFollowerFails,
    /// Who leads on five continents, with the timeouts of one data centre?
    FiveContinents,
}

impl PlaceStory {
    /// Returns the story's name, which is also the name of its file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::FarLeader => "far-leader",
            Self::FarFollowerFails => "far-follower-fails",
            Self::NearFollowerFails => "near-follower-fails",
            Self::FiveContinents => "five-continents",
        }
    }

    /// Returns the contents of the story's scenario file.
    #[must_use]
    pub const fn json(self) -> &'static str {
        match self {
            Self::FarLeader => include_str!("../../labs/raft/stories/far-leader.json"),
            Self::FarFollowerFails => {
                include_str!("../../labs/raft/stories/far-follower-fails.json")
            }
            Self::NearFollowerFails => {
                include_str!("../../labs/raft/stories/near-follower-fails.json")
            }
            Self::FiveContinents => include_str!("../../labs/raft/stories/five-continents.json"),
        }
    }
}
