//! The tour: stories of the gallery that show the whole system, part by part.
//!
//! They are told like any other. This adds an address for each part, the part at which a person
//! was, and the ways from a part into the laboratory.
//!
//! - `view`: the way in, the ways to the laboratory, and the claims of the last part;
//! - `words`: what is said, in every language.

#[cfg(test)]
mod tests;
pub(crate) mod view;
mod words;

use lockstep_core::scenario::gallery::{Story, TourPart};

use crate::run::Origin;

/// What stands before a part's number in an address.
const PREFIX: &str = "tour=";

/// Matches the events in which a node is given up or trusted again. It has every language, so the
/// list stays the same when the language changes.
pub(crate) const FAILED_OR_RECOVERED: &str =
    "gives n. up:|trusts n. again|menganggap n. (gagal|hidup)";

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

/// The fragment of a run's address, with its `#`, if the run is a part of the tour.
pub(crate) fn fragment(origin: Origin) -> Option<String> {
    let Origin::Gallery(story) = origin else { return None };
    Some(format!("#{PREFIX}{}", story.tour_part()?.number()))
}

/// The story that such a fragment names, with or without `#`.
pub(crate) fn story_at(fragment: &str) -> Option<Story> {
    let number = fragment.trim_start_matches('#').strip_prefix(PREFIX)?;
    TourPart::of_number(number).map(Story::of_tour)
}
