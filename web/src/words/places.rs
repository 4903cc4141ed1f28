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
            "singapore" => choose!(self, "Singapore", "Singapura").to_owned(),
            "sao_paulo" => "São Paulo".to_owned(),
            name => capitalised(name),
        }
    }

    /// Describes an action on a place in a sentence.
    pub(crate) fn at_place(self, place: Place, action: PlaceAction) -> String {
        let what = match action {
            PlaceAction::CutOff => choose!(self, "is cut off", "diputus dari jaringan"),
            PlaceAction::Reconnect => choose!(self, "is reconnected", "tersambung lagi"),
            PlaceAction::PowerOff => choose!(self, "loses power", "mati listrik"),
            PlaceAction::PowerOn => choose!(self, "has power again", "mendapat listrik lagi"),
        };
        format!("{} {what}.", self.place(place))
    }

    /// Describes the move of a node in a sentence.
    pub(crate) fn located(self, node: NodeName, place: Place) -> String {
        let place = self.place(place);
        say!(self, "{node} moves to {place}.", "{node} pindah ke {place}.")
    }

    /// Returns the title, the question and the guide of a story about places.
    pub(crate) const fn place_story(self, story: PlaceStory) -> [&'static str; 3] {
        let [title, question] = match story {
            PlaceStory::FarLeader => choose!(
                self,
                ["A faraway leader", "How much does a faraway leader cost?"],
                ["Leader yang jauh", "Berapa harga leader yang jauh?"],
            ),
            PlaceStory::FarFollowerFails => choose!(
                self,
                ["The far follower fails", "Do writes slow down when the far follower fails?"],
                ["Follower jauh gagal", "Apakah penulisan melambat jika follower jauh gagal?"],
            ),
            PlaceStory::NearFollowerFails => choose!(
                self,
                ["The near follower fails", "Do writes slow down when the near follower fails?"],
                ["Follower dekat gagal", "Apakah penulisan melambat jika follower dekat gagal?"],
            ),
            PlaceStory::FiveContinents => choose!(
                self,
                ["Five continents", "Do one data centre's timeouts work on five continents?"],
                ["Lima benua", "Cocokkah timeout satu pusat data untuk lima benua?"],
            ),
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
            PlaceAction::CutOff => choose!(self, "cut off", "putus"),
            PlaceAction::Reconnect => choose!(self, "reconnect", "sambung"),
            PlaceAction::PowerOff => choose!(self, "power off", "listrik mati"),
            PlaceAction::PowerOn => choose!(self, "power on", "listrik hidup"),
        }
    }
}
