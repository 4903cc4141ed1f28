//! The text of the form's section about places.

use crate::shared::words::{Language, say, tr};

impl Language {
    /// Returns the section's title and its hint.
    pub(super) fn places_section(self) -> [&'static str; 2] {
        [
            tr!(self, "Places"),
            tr!(
                self,
                "Choose your regions. Servers are spread over them in turn, and clients go to the \
                 first. The delays above then apply only within a place."
            ),
        ]
    }

    /// Returns the label of the field for a new place, that of its button, and the rule for names.
    pub(super) fn new_place(self) -> [&'static str; 3] {
        [
            tr!(self, "Another place"),
            tr!(self, "Add"),
            tr!(self, "Use only the letters a to z, digits, - and _."),
        ]
    }

    /// Describes the field of a round trip, with the published time if there is one.
    pub(super) fn published(self, time_us: Option<u64>) -> String {
        match time_us.map(|time_us| self.duration(time_us)) {
            Some(time) => say!(self, "Round trip. Azure: {time}"),
            None => say!(self, "Round trip, as ping shows it"),
        }
    }

    /// Asks for a round trip that is not built in.
    pub(super) fn round_trip_needed(self) -> &'static str {
        tr!(self, "Enter the round trip between these two places.")
    }

    /// Says that a timeout of the lab is too short for the longest round trip.
    pub(super) fn short_timeout(self, name: &str, round_trip_us: u64) -> String {
        let time = self.duration(round_trip_us);
        say!(
            self,
            "“{name}” is shorter than the longest round trip, {time}, so it can expire before a \
             reply arrives.",
        )
    }
}
