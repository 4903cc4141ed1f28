//! The text of the map.

use lockstep_core::analysis::write_path::{Leg, LegKind};
use lockstep_core::lab::Lab;
use lockstep_core::sim::place::{Place, PlaceAction};

use crate::shared::words::{Language, say, tr, words};

impl Language {
    /// Returns the name of a place, or says that there is none.
    pub(crate) fn place_title(self, place: Option<Place>) -> String {
        place.map_or_else(|| say!(self, "no place"), |place| self.place(place))
    }

    /// Returns the label of the switch between the map and the lab's own picture.
    pub(super) fn map(self) -> &'static str {
        tr!(self, "Map", context = "of the world")
    }

    /// Returns the label of an item in a place's menu.
    pub(super) fn place_item(self, action: PlaceAction) -> &'static str {
        match action {
            PlaceAction::CutOff => {
                tr!(self, "Cut off", context = "a place")
            }
            PlaceAction::Reconnect => tr!(self, "Reconnect"),
            PlaceAction::PowerOff => tr!(self, "Cut the power"),
            PlaceAction::PowerOn => tr!(self, "Restore the power"),
        }
    }

    /// Returns the label of the item that measures the leader costs from a place.
    pub(super) fn measure_from_here(self) -> &'static str {
        tr!(self, "Time writes from here")
    }

    /// Says how long a round trip between two places takes.
    pub(super) fn round_trip_between(self, [one, other]: [Place; 2], time_us: u64) -> String {
        let (one, other, time) = (self.place(one), self.place(other), self.duration(time_us));
        say!(self, "{one} to {other} and back: {time}")
    }

    /// Names a leg of a write that is drawn as an arrow. Returns `None` for any other leg. A lab
    /// without Raft names its own messages.
    pub(super) fn leg(self, lab: Lab, leg: &Leg) -> Option<&'static str> {
        let name = match leg.kind {
            LegKind::Request => tr!(self, "request", context = "step of a write"),
            LegKind::Replicate => tr!(self, "copy", context = "step of a write"),
            LegKind::Acknowledge => {
                tr!(self, "stored", context = "step of a write")
            }
            LegKind::Answer => tr!(self, "answer", context = "step of a write"),
            LegKind::Detour | LegKind::Sync | LegKind::Wait => return None,
        };
        Some(leg.message.and_then(|kind| words(lab).message_kind(self, kind)).unwrap_or(name))
    }

    /// Names the three parts of a write's latency, in full and for a narrow legend. The default is
    /// Raft's wording.
    fn parts(self, lab: Lab) -> [[&'static str; 2]; 3] {
        let own = |name| words(lab).own_term(self, name);
        [
            own("write by the client")
                .unwrap_or([tr!(self, "to the leader and back"), tr!(self, "to leader")]),
            own("write among servers")
                .unwrap_or([tr!(self, "to a majority and back"), tr!(self, "to majority")]),
            [tr!(self, "other delays"), tr!(self, "other", context = "other delays")],
        ]
    }

    /// Names the three parts of a write's latency.
    pub(super) fn write_parts(self, lab: Lab) -> [&'static str; 3] {
        self.parts(lab).map(|[full, _]| full)
    }

    /// Names the same parts in a narrow legend.
    pub(super) fn short_write_parts(self, lab: Lab) -> [&'static str; 3] {
        self.parts(lab).map(|[_, short]| short)
    }

    /// Returns the title of the bars of leader costs, in fewer words unless the panel is broad.
    pub(super) fn costs_title(self, lab: Lab, origin: Option<Place>, is_broad: bool) -> String {
        let own = words(lab).own_term(self, "leader of writes");
        let leader = own.map_or(tr!(self, "leader"), |[it, _]| it);
        if origin.is_none() {
            // Translators: {leader} is a role such as "leader". A list of places follows.
            return say!(self, "One write, with the {leader} in …");
        }
        let origin = self.place_title(origin);
        if !is_broad {
            return say!(self, "Write from {origin}, {leader} in …");
        }
        say!(self, "One write from {origin}, with the {leader} in …")
    }

    /// Returns the label of the latest write's bar.
    pub(super) fn latest_write(self) -> &'static str {
        tr!(self, "Latest write")
    }

    /// Says that no write has been answered yet.
    pub(super) fn no_write_yet(self) -> &'static str {
        tr!(self, "none answered yet")
    }

    /// Says that a leader in some place answered no write.
    pub(super) fn never_answered(self) -> &'static str {
        tr!(self, "no answer")
    }
}
