//! The names of places, and the choices that name a place.

use lockstep_core::lab::NodeName;
use lockstep_core::sim::place::{Place, PlaceAction};

use crate::shared::words::{Language, capitalised, say, tr};

impl Language {
    /// Returns a place's name for display.
    #[must_use]
    pub fn place(self, place: Place) -> String {
        match place.name() {
            "singapore" => say!(self, "Singapore"),
            "jakarta" => say!(self, "Jakarta"),
            "tokyo" => say!(self, "Tokyo"),
            "sydney" => say!(self, "Sydney"),
            "amsterdam" => say!(self, "Amsterdam"),
            "virginia" => say!(self, "Virginia"),
            "sao_paulo" => say!(self, "São Paulo"),
            name => capitalised(name),
        }
    }

    /// Describes an action on a place in a sentence.
    pub(crate) fn at_place(self, place: Place, action: PlaceAction) -> String {
        let place = self.place(place);
        match action {
            PlaceAction::CutOff => say!(self, "{place} is cut off."),
            PlaceAction::Reconnect => say!(self, "{place} is reconnected."),
            PlaceAction::PowerOff => say!(self, "{place} loses power."),
            PlaceAction::PowerOn => say!(self, "{place} has power again."),
        }
    }

    /// Describes the move of a node in a sentence.
    pub(crate) fn located(self, node: NodeName, place: Place) -> String {
        let place = self.place(place);
        say!(self, "{node} moves to {place}.")
    }

    /// Returns the short label of an action on a place.
    pub(crate) fn place_action(self, action: PlaceAction) -> &'static str {
        match action {
            PlaceAction::CutOff => tr!(self, "cut off", context = "intervention"),
            PlaceAction::Reconnect => tr!(self, "reconnect", context = "intervention"),
            PlaceAction::PowerOff => tr!(self, "power off", context = "intervention"),
            PlaceAction::PowerOn => tr!(self, "power on", context = "intervention"),
        }
    }
}
