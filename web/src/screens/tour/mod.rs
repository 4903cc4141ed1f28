//! The tour: stories of the gallery that show the whole system, part by part.
//!
//! They are told like any other. This adds the part at which a person was, and the ways from a part
//! into the laboratory.
//!
//! - `view`: the way in, the ways to the laboratory, and the claims of the last part;
//! - `words`: what is said, in every language.

#[cfg(test)]
mod tests;
pub(crate) mod view;
mod words;

use lockstep_core::scenario::gallery::TourPart;

/// Matches the events in which a node is declared failed or trusted again. It has every language,
/// so the list stays the same when the language changes.
pub(crate) const FAILED_OR_RECOVERED: &str =
    "declares n. failed:|trusts n. again|menganggap n. (gagal|hidup)";

/// Where a person is in the tour.
#[derive(Clone, Debug, Default)]
pub struct Tour {
    /// The number of the part that was told last, as the browser keeps it; empty if none was.
    pub last: String,
}

/// What a part opens in the laboratory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// The list of events, filtered for failures and recoveries.
    Events,
    /// The metrics of the run.
    Metrics,
    /// The search for the planted bug.
    Quiz,
}

impl Action {
    /// The one that a part offers, if any.
    const fn of(part: TourPart) -> Option<Self> {
        match part {
            TourPart::Communication => Some(Self::Events),
            TourPart::Figures => Some(Self::Metrics),
            TourPart::Tests => Some(Self::Quiz),
            _ => None,
        }
    }
}
