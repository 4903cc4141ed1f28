//! Lab-specific landmarks: events to jump to or to stop at.

use super::Lab;
use super::messages::AnyTraceEvent;

/// A lab-specific landmark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AnyLandmark {
    /// The lab that it belongs to.
    pub lab: Lab,
    /// Its name in scenario files, where it follows the lab's name.
    pub name: &'static str,
    /// The number of its list in links, from 7 on, or `None` if a scenario cannot stop at it.
    /// Numbers are never reused.
    pub list: Option<u8>,
    /// Its number in its lab.
    pub number: u16,
}

impl AnyLandmark {
    /// Lists the landmarks that a scenario can stop at.
    pub fn all() -> impl Iterator<Item = Self> {
        Lab::schemas().flat_map(|schema| schema.table().landmarks).copied()
    }

    /// Returns the landmark's numbers in links, if a scenario can stop at it.
    #[must_use]
    pub fn numbers(self) -> Option<(u8, u16)> {
        Some((self.list?, self.number))
    }

    /// Tells whether a trace event matches the landmark.
    #[must_use]
    pub fn is_told_by(self, event: &AnyTraceEvent) -> bool {
        let AnyTraceEvent::Typed(event) = event else { return false };
        event.lab() == self.lab && event.is_landmark(self.number)
    }
}
