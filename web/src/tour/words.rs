//! The tour in words. The titles of its parts are with those of the lab's other stories.

use lockstep_core::scenario::gallery::TourPart;

use crate::quiz::QuizWord;
use crate::tour::Action;
use crate::words::{Language, choose, say};

impl Language {
    /// A part by its number.
    pub(super) fn tour_part(self, part: TourPart) -> String {
        let number = part.number().to_ascii_uppercase();
        say!(self, "part {number}", "bagian {number}")
    }

    /// The way into the tour, for somebody who was at this part last.
    pub(super) fn tour_entry(self, last: Option<TourPart>) -> String {
        match last.map(|part| self.tour_part(part)) {
            // Translators: {part} is a phrase such as "part 3".
            Some(part) => say!(self, "Continue the tour: {part}", "Lanjutkan tur: {part}"),
            None => choose!(self, "Take the tour", "Ikuti tur").to_owned(),
        }
    }

    /// The way from a part into the laboratory.
    pub(super) const fn tour_offer(self, action: Action) -> &'static str {
        match action {
            Action::Events => choose!(self, "Show the events", "Lihat peristiwa"),
            Action::Metrics => choose!(self, "Show the metrics", "Lihat metrik"),
            Action::Quiz => self.quiz(QuizWord::Title),
        }
    }

    /// The claim that a part puts to the test, and what its run shows.
    pub(super) const fn tour_claim(self, part: TourPart) -> Option<[&'static str; 2]> {
        Some(match part {
            TourPart::Introduction => [
                choose!(self, "It tolerates faults", "Tahan gangguan"),
                choose!(
                    self,
                    "Any one machine may crash, but not the store",
                    "Satu mesin boleh mati, tetapi store tidak"
                ),
            ],
            TourPart::StartUp => [
                choose!(self, "Up means working", "Hidup berarti berfungsi"),
                choose!(
                    self,
                    "Only if a majority can communicate",
                    "Hanya jika mayoritas saling terhubung"
                ),
            ],
            TourPart::Election => [
                choose!(self, "It elects a leader automatically", "Leader dipilih otomatis"),
                choose!(self, "Yes, sometimes needlessly", "Ya, kadang padahal tidak perlu"),
            ],
            TourPart::Communication => [
                choose!(self, "Heartbeats detect failures", "Heartbeat mendeteksi kegagalan"),
                choose!(
                    self,
                    "A pause or a cut link looks like a crash",
                    "Jeda atau jalur putus tampak seperti crash"
                ),
            ],
            TourPart::Client => [
                choose!(self, "A timeout means failure", "Timeout berarti gagal"),
                choose!(self, "The request may have succeeded", "Permintaannya mungkin berhasil"),
            ],
            TourPart::Deadlock => [
                choose!(self, "Deadlock is prevented", "Deadlock dicegah"),
                choose!(
                    self,
                    "It is detected, and a client is aborted",
                    "Deadlock dideteksi, lalu satu klien di-abort"
                ),
            ],
            TourPart::Delivery => [
                choose!(self, "Each message is delivered once", "Tiap pesan dikirim sekali"),
                choose!(
                    self,
                    "At least once, if it reached a disk",
                    "Setidaknya sekali, bila sudah sampai ke disk"
                ),
            ],
            TourPart::Coherence => [
                choose!(self, "The caches are coherent", "Cache selalu koheren"),
                choose!(
                    self,
                    "Yes: a write invalidates all other copies",
                    "Ya: penulisan menginvalidasi semua salinan lain"
                ),
            ],
            TourPart::Failure => [
                choose!(self, "No data is lost", "Tidak ada data hilang"),
                choose!(
                    self,
                    "A write held in only one cache can be lost",
                    "Data yang hanya ada di satu cache bisa hilang"
                ),
            ],
            TourPart::Figures => [
                choose!(self, "It is fast and available", "Cepat dan selalu tersedia"),
                choose!(
                    self,
                    "In a partition, the minority is not served",
                    "Saat partisi, sisi minoritas tidak dilayani"
                ),
            ],
            TourPart::Tests => [
                choose!(self, "All tests pass", "Semua tes lolos"),
                choose!(self, "There can still be a bug", "Tetap bisa ada bug"),
            ],
            TourPart::Conclusion => return None,
        })
    }
}
