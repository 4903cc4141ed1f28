//! The tour: stories that show the whole system in ten parts.

use lockstep_kernel::enums::variants;
use strum::VariantArray;

use super::Story;
use crate::story;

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
        Story::of_tour(self).name().trim_start_matches("system-tour-")
    }

    /// Returns the part with this number, ignoring case.
    #[must_use]
    pub fn of_number(number: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|part| part.number().eq_ignore_ascii_case(number))
    }
}

impl Story {
    /// Returns the story for a part of the tour.
    #[must_use]
    pub const fn of_tour(part: TourPart) -> Self {
        match part {
            TourPart::Introduction => story!("system-tour-1"),
            TourPart::StartUp => story!("system-tour-2"),
            TourPart::Election => story!("system-tour-3"),
            TourPart::Communication => story!("system-tour-4"),
            TourPart::Client => story!("system-tour-5"),
            TourPart::Deadlock => story!("system-tour-6a"),
            TourPart::Delivery => story!("system-tour-6b"),
            TourPart::Coherence => story!("system-tour-6c"),
            TourPart::Failure => story!("system-tour-7"),
            TourPart::Figures => story!("system-tour-8"),
            TourPart::Tests => story!("system-tour-9"),
            TourPart::Conclusion => story!("system-tour-10"),
        }
    }

    /// Returns the part of the tour that this story covers, if any.
    #[must_use]
    pub fn tour_part(self) -> Option<TourPart> {
        TourPart::ALL.into_iter().find(|part| Self::of_tour(*part) == self)
    }
}
