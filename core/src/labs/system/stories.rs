//! Stories of the whole system. Their files are in `stories`.

use super::tour::TourPart;
use crate::lab::story_files::story_files;
use crate::labs::system::protocol::rules::Bug;

/// A story of this lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SystemStory {
    /// A part of the tour.
    Tour(TourPart),
    /// Each layer reacts to the crash of one machine.
    MachineCrash,
    /// A check detects this planted bug of the shop.
    Broken(Bug),
}

impl SystemStory {
    /// Every story, in display order: the tour first, planted bugs last.
    pub const ALL: [Self; 24] = [
        Self::Tour(TourPart::Introduction),
        Self::Tour(TourPart::StartUp),
        Self::Tour(TourPart::Election),
        Self::Tour(TourPart::Communication),
        Self::Tour(TourPart::Client),
        Self::Tour(TourPart::Deadlock),
        Self::Tour(TourPart::Delivery),
        Self::Tour(TourPart::Coherence),
        Self::Tour(TourPart::Failure),
        Self::Tour(TourPart::Figures),
        Self::Tour(TourPart::Tests),
        Self::Tour(TourPart::Conclusion),
        Self::MachineCrash,
        Self::Broken(Bug::LimitIgnored),
        Self::Broken(Bug::NumberPerAttempt),
        Self::Broken(Bug::SentFirst),
        Self::Broken(Bug::PostForgets),
        Self::Broken(Bug::OldPrice),
        Self::Broken(Bug::SendNotAwaited),
        Self::Broken(Bug::HomeNeverMoves),
        Self::Broken(Bug::LastPieceRefused),
        Self::Broken(Bug::TillNotRestarted),
        Self::Broken(Bug::RemovalsForgotten),
        Self::Broken(Bug::HomeMovesEarly),
    ];
}

story_files! {
    pub impl SystemStory {
        Self::MachineCrash => "system-machine-crash",
        Self::Broken(Bug::LimitIgnored) => "system-bug-limit-ignored",
        Self::Broken(Bug::NumberPerAttempt) => "system-bug-number-per-attempt",
        Self::Broken(Bug::SentFirst) => "system-bug-sent-first",
        Self::Broken(Bug::PostForgets) => "system-bug-post-forgets",
        Self::Broken(Bug::OldPrice) => "system-bug-old-price",
        Self::Broken(Bug::SendNotAwaited) => "system-bug-send-not-awaited",
        Self::Broken(Bug::HomeNeverMoves) => "system-bug-home-never-moves",
        Self::Broken(Bug::LastPieceRefused) => "system-bug-last-piece-refused",
        Self::Broken(Bug::TillNotRestarted) => "system-bug-till-not-restarted",
        Self::Broken(Bug::RemovalsForgotten) => "system-bug-removals-forgotten",
        Self::Broken(Bug::HomeMovesEarly) => "system-bug-home-moves-early",
    } else {
        Self::Tour(part) => part,
    }
}
