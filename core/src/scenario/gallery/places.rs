//! The stories about places: Raft clusters that span the world.

use crate::lab::story_files::story_files;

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

impl PlaceStory {}

story_files! {
    pub impl PlaceStory {
        Self::FarLeader => "far-leader",
        Self::FarFollowerFails => "far-follower-fails",
        Self::NearFollowerFails => "near-follower-fails",
        Self::FiveContinents => "five-continents",
    }
}
