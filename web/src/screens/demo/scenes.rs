//! The demo's scenes. Each covers a stretch of the run, and has the steps that lie in it.

use lockstep_core::scenario::Caption;
use lockstep_core::scenario::gallery::TourPart;
use lockstep_core::sim::time::MILLISECOND_US;

/// A scene of the demo.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Scene {
    Election,
    Order,
    Deadlock,
    Coherence,
    Redelivery,
    Crash,
    Figures,
    Survived,
}

/// The steps that are about one of the four figures: the step's time in milliseconds, and the
/// figure's index in the metrics.
const FIGURES: [(u64, usize); 4] = [(7_500, 2), (8_000, 1), (8_500, 3), (9_000, 0)];

/// Returns the index of the figure that a step is about, if any.
pub(crate) fn figure(step: &Caption) -> Option<usize> {
    let mut figures = FIGURES.into_iter();
    figures.find(|(time_ms, _)| time_ms * MILLISECOND_US == step.at.time_us).map(|(_, nth)| nth)
}

impl Scene {
    /// Every scene, in order.
    pub(crate) const ALL: [Self; 8] = [
        Self::Election,
        Self::Order,
        Self::Deadlock,
        Self::Coherence,
        Self::Redelivery,
        Self::Crash,
        Self::Figures,
        Self::Survived,
    ];

    /// Returns the time at which the scene begins, in microseconds.
    pub(super) const fn start_us(self) -> u64 {
        MILLISECOND_US
            * match self {
                Self::Election => 0,
                Self::Order => 500,
                Self::Deadlock => 1_000,
                Self::Coherence => 1_600,
                Self::Redelivery => 2_050,
                Self::Crash => 3_500,
                Self::Figures => 6_000,
                Self::Survived => 9_100,
            }
    }

    /// Returns the scene that a step belongs to.
    pub(crate) fn of(step: &Caption) -> Self {
        let has_begun = |scene: &Self| scene.start_us() <= step.at.time_us;
        Self::ALL.into_iter().rfind(has_begun).unwrap_or(Self::Election)
    }

    /// Returns the indices of the scene's steps.
    pub(crate) fn steps(self, all: &[&Caption]) -> std::ops::Range<usize> {
        let before = all.partition_point(|step| Self::of(step) < self);
        before..all.partition_point(|step| Self::of(step) <= self)
    }

    /// Returns the part of the tour that says more about the scene.
    pub(crate) const fn part(self) -> TourPart {
        match self {
            Self::Election => TourPart::Election,
            Self::Order => TourPart::Introduction,
            Self::Deadlock => TourPart::Deadlock,
            Self::Coherence => TourPart::Coherence,
            Self::Redelivery => TourPart::Delivery,
            Self::Crash => TourPart::Failure,
            Self::Figures => TourPart::Figures,
            Self::Survived => TourPart::Conclusion,
        }
    }
}
