//! The tour: stories that show the whole system in ten parts. Their files are in `stories`.

use strum::VariantArray;

use crate::lab::story_files::story_files;
use crate::sim::enums::variants;

/// A part of the tour. The sixth is told in three stories.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum TourPart {
    /// 1: Which node may crash?
    Introduction,
    /// 2: Does a system work once its processes are up?
    StartUp,
    /// 3: What do terms count?
    Election,
    /// 4: What does a missing heartbeat prove?
    Communication,
    /// 5: What does a timeout tell a client?
    Client,
    /// 6A: What do locks promise?
    Deadlock,
    /// 6B: What does the queue promise?
    Delivery,
    /// 6C: What does the cache promise?
    Coherence,
    /// 7: What survives the leader's crash?
    Failure,
    /// 8: How fast is it, and who is served in a partition?
    Figures,
    /// 9: Which rule is broken, although no check fails?
    Tests,
    /// 10: Which claims hold?
    Conclusion,
}

impl TourPart {
    /// Every part, in order.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the part's number as it appears in a URL, such as `6a`.
    #[must_use]
    pub fn number(self) -> &'static str {
        self.name().trim_start_matches("system-tour-")
    }

    /// Returns the part with this number, ignoring case.
    #[must_use]
    pub fn of_number(number: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|part| part.number().eq_ignore_ascii_case(number))
    }
}

story_files! {
    pub(super) impl TourPart {
        Self::Introduction => "system-tour-1",
        Self::StartUp => "system-tour-2",
        Self::Election => "system-tour-3",
        Self::Communication => "system-tour-4",
        Self::Client => "system-tour-5",
        Self::Deadlock => "system-tour-6a",
        Self::Delivery => "system-tour-6b",
        Self::Coherence => "system-tour-6c",
        Self::Failure => "system-tour-7",
        Self::Figures => "system-tour-8",
        Self::Tests => "system-tour-9",
        Self::Conclusion => "system-tour-10",
    }
}
