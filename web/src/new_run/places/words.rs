//! The text of the form's section about places.

use crate::words::{Language, choose, say};

impl Language {
    /// Returns the section's title and its hint.
    pub(super) const fn places_section(self) -> [&'static str; 2] {
        [
            choose!(self, "Places", "Tempat"),
            choose!(
                self,
                "Choose your regions. Servers are spread over them in turn, and clients go to the \
                 first. The delays above then apply only within a place.",
                "Pilih region Anda. Server disebar bergiliran, dan klien ditempatkan di region \
                 pertama. Jeda di atas lalu hanya berlaku di dalam satu tempat."
            ),
        ]
    }

    /// Returns the label of the field for a new place, that of its button, and the rule for names.
    pub(super) const fn new_place(self) -> [&'static str; 3] {
        [
            choose!(self, "Another place", "Tempat lain"),
            choose!(self, "Add", "Tambah"),
            choose!(
                self,
                "Use only the letters a to z, digits, - and _.",
                "Gunakan hanya huruf a sampai z, angka, - dan _."
            ),
        ]
    }

    /// Describes the field of a round trip, with the published time if there is one.
    pub(super) fn published(self, time_us: Option<u64>) -> String {
        match time_us.map(|time_us| self.duration(time_us)) {
            Some(time) => say!(self, "Round trip. Azure: {time}", "Round trip. Azure: {time}"),
            None => say!(self, "Round trip, as ping shows it", "Round trip, seperti hasil ping"),
        }
    }

    /// Asks for a round trip that is not built in.
    pub(super) const fn round_trip_needed(self) -> &'static str {
        choose!(
            self,
            "Enter the round trip between these two places.",
            "Isi waktu round trip antara kedua tempat ini.",
        )
    }

    /// Says that a timeout of the lab is too short for the longest round trip.
    pub(super) fn short_timeout(self, name: &str, round_trip_us: u64) -> String {
        let time = self.duration(round_trip_us);
        say!(
            self,
            "“{name}” is shorter than the longest round trip, {time}, so it can expire before a \
             reply arrives.",
            "“{name}” lebih singkat daripada round trip terpanjang, {time}, jadi bisa habis \
             sebelum balasan tiba.",
        )
    }
}
