//! The text of the map.

use lockstep_core::analysis::write_path::{Leg, LegKind};
use lockstep_core::lab::Lab;
use lockstep_core::sim::place::{Place, PlaceAction};

use crate::words::{Language, choose, say, words};

impl Language {
    /// Returns the name of a place, or says that there is none.
    pub(crate) fn place_title(self, place: Option<Place>) -> String {
        place.map_or_else(|| say!(self, "no place", "tanpa tempat"), |place| self.place(place))
    }

    /// Returns the label of the switch between the map and the lab's own picture.
    pub(super) const fn map(self) -> &'static str {
        choose!(self, "Map", "Peta", context = "of the world")
    }

    /// Returns the label of an item in a place's menu.
    pub(super) const fn place_item(self, action: PlaceAction) -> &'static str {
        match action {
            PlaceAction::CutOff => {
                choose!(self, "Cut off", "Putuskan jaringan", context = "a place")
            }
            PlaceAction::Reconnect => choose!(self, "Reconnect", "Sambungkan lagi"),
            PlaceAction::PowerOff => choose!(self, "Cut the power", "Matikan listrik"),
            PlaceAction::PowerOn => choose!(self, "Restore the power", "Hidupkan listrik"),
        }
    }

    /// Returns the label of the item that measures the leader costs from a place.
    pub(super) const fn measure_from_here(self) -> &'static str {
        choose!(self, "Time writes from here", "Ukur write dari sini")
    }

    /// Says how long a round trip between two places takes.
    pub(super) fn round_trip_between(self, [one, other]: [Place; 2], time_us: u64) -> String {
        let (one, other, time) = (self.place(one), self.place(other), self.duration(time_us));
        say!(self, "{one} to {other} and back: {time}", "{one} ke {other} dan kembali: {time}")
    }

    /// Names a leg of a write that is drawn as an arrow. Returns `None` for any other leg. A lab
    /// without Raft names its own messages.
    pub(super) fn leg(self, lab: Lab, leg: &Leg) -> Option<&'static str> {
        let name = match leg.kind {
            LegKind::Request => choose!(self, "request", "permintaan", context = "step of a write"),
            LegKind::Replicate => choose!(self, "copy", "salin", context = "step of a write"),
            LegKind::Acknowledge => {
                choose!(self, "stored", "tersimpan", context = "step of a write")
            }
            LegKind::Answer => choose!(self, "answer", "jawaban", context = "step of a write"),
            LegKind::Detour | LegKind::Sync | LegKind::Wait => return None,
        };
        Some(leg.message.and_then(|kind| words(lab).message_kind(self, kind)).unwrap_or(name))
    }

    /// Names the three parts of a write's latency, in full and for a narrow legend. The default is
    /// Raft's wording.
    fn parts(self, lab: Lab) -> [[&'static str; 2]; 3] {
        let own = |name| words(lab).own_term(self, name);
        [
            own("write by the client").unwrap_or([
                choose!(self, "to the leader and back", "ke leader dan kembali"),
                choose!(self, "to leader", "ke leader"),
            ]),
            own("write among servers").unwrap_or([
                choose!(self, "to a majority and back", "ke mayoritas dan kembali"),
                choose!(self, "to majority", "ke mayoritas"),
            ]),
            [
                choose!(self, "other delays", "jeda lain"),
                choose!(self, "other", "lain", context = "other delays"),
            ],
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
        let leader = own.map_or(choose!(self, "leader", "leader"), |[it, _]| it);
        if origin.is_none() {
            // Translators: {leader} is a role such as "leader". A list of places follows.
            return say!(self, "One write, with the {leader} in …", "Satu write, {leader} di …");
        }
        let origin = self.place_title(origin);
        if !is_broad {
            return say!(
                self,
                "Write from {origin}, {leader} in …",
                "Write dari {origin}, {leader} di …"
            );
        }
        say!(
            self,
            "One write from {origin}, with the {leader} in …",
            "Satu write dari {origin}, dengan {leader} di …",
        )
    }

    /// Returns the label of the latest write's bar.
    pub(super) const fn latest_write(self) -> &'static str {
        choose!(self, "Latest write", "Write terakhir")
    }

    /// Says that no write has been answered yet.
    pub(super) const fn no_write_yet(self) -> &'static str {
        choose!(self, "none answered yet", "belum ada yang dijawab")
    }

    /// Says that a leader in some place answered no write.
    pub(super) const fn never_answered(self) -> &'static str {
        choose!(self, "no answer", "tidak dijawab")
    }
}
