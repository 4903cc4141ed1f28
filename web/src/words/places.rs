//! The names of places, the choices that name a place, and the stories about places.

use lockstep_core::lab::NodeName;
use lockstep_core::scenario::gallery::PlaceStory;
use lockstep_core::sim::place::{Place, PlaceAction};

use crate::words::{Language, capitalised, choose, say};

impl Language {
    /// Returns a place's name for display.
    #[must_use]
    pub fn place(self, place: Place) -> String {
        match place.name() {
            "singapore" => say!(self, "Singapore", "Singapura"),
            "jakarta" => say!(self, "Jakarta", "Jakarta"),
            "tokyo" => say!(self, "Tokyo", "Tokyo"),
            "sydney" => say!(self, "Sydney", "Sydney"),
            "amsterdam" => say!(self, "Amsterdam", "Amsterdam"),
            "virginia" => say!(self, "Virginia", "Virginia"),
            "sao_paulo" => say!(self, "São Paulo", "São Paulo"),
            name => capitalised(name),
        }
    }

    /// Describes an action on a place in a sentence.
    pub(crate) fn at_place(self, place: Place, action: PlaceAction) -> String {
        let place = self.place(place);
        match action {
            PlaceAction::CutOff => {
                say!(self, "{place} is cut off.", "{place} diputus dari jaringan.")
            }
            PlaceAction::Reconnect => {
                say!(self, "{place} is reconnected.", "{place} tersambung lagi.")
            }
            PlaceAction::PowerOff => say!(self, "{place} loses power.", "{place} mati listrik."),
            PlaceAction::PowerOn => {
                say!(self, "{place} has power again.", "{place} mendapat listrik lagi.")
            }
        }
    }

    /// Describes the move of a node in a sentence.
    pub(crate) fn located(self, node: NodeName, place: Place) -> String {
        let place = self.place(place);
        say!(self, "{node} moves to {place}.", "{node} pindah ke {place}.")
    }

    /// Returns the title, the question and the guide of a story about places.
    pub(crate) const fn place_story(self, story: PlaceStory) -> [&'static str; 3] {
        let [title, question] = match story {
            PlaceStory::FarLeader => [
                choose!(self, "A faraway leader", "Leader yang jauh"),
                choose!(
                    self,
                    "How much does a faraway leader cost?",
                    "Berapa harga leader yang jauh?"
                ),
            ],
            PlaceStory::FarFollowerFails => [
                choose!(self, "The far follower fails", "Follower jauh gagal"),
                choose!(
                    self,
                    "Do writes slow down when the far follower fails?",
                    "Apakah penulisan melambat jika follower jauh gagal?"
                ),
            ],
            PlaceStory::NearFollowerFails => [
                choose!(self, "The near follower fails", "Follower dekat gagal"),
                choose!(
                    self,
                    "Do writes slow down when the near follower fails?",
                    "Apakah penulisan melambat jika follower dekat gagal?"
                ),
            ],
            PlaceStory::FiveContinents => [
                choose!(self, "Five continents", "Lima benua"),
                choose!(
                    self,
                    "Do one data centre's timeouts work on five continents?",
                    "Cocokkah timeout satu pusat data untuk lima benua?"
                ),
            ],
        };
        let guide = choose!(
            self,
            "Messages take half the round trip that Azure publishes for their two cities. Try \
             another leader, or let another city fail.",
            "Pesan butuh separuh waktu pulang-pergi yang diterbitkan Azure untuk kedua kotanya. \
             Coba leader lain, atau buat kota lain gagal.",
        );
        [title, question, guide]
    }

    /// Returns the short label of an action on a place.
    pub(crate) const fn place_action(self, action: PlaceAction) -> &'static str {
        match action {
            PlaceAction::CutOff => choose!(self, "cut off", "putus", context = "intervention"),
            PlaceAction::Reconnect => {
                choose!(self, "reconnect", "sambung", context = "intervention")
            }
            PlaceAction::PowerOff => {
                choose!(self, "power off", "listrik mati", context = "intervention")
            }
            PlaceAction::PowerOn => {
                choose!(self, "power on", "listrik hidup", context = "intervention")
            }
        }
    }
}
