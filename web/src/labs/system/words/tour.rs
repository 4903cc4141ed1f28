//! What the parts of the tour are called.

use lockstep_core::labs::system::tour::TourPart;

use crate::words::{Language, choose};

impl Language {
    /// A part: its title, what it asks, and what to look at.
    pub(super) const fn tour_story(self, part: TourPart) -> [&'static str; 3] {
        match part {
            TourPart::Introduction => [
                choose!(self, "Tour 1: Introduction", "Tur 1: Pengantar"),
                choose!(
                    self,
                    "Part 1: Which crashes can the system survive?",
                    "Bagian 1: Crash apa yang bisa diatasi sistem?"
                ),
                choose!(
                    self,
                    "Crash each node in turn, and have c1 order a book.",
                    "Matikan tiap node bergantian, lalu minta c1 memesan buku."
                ),
            ],
            TourPart::StartUp => [
                choose!(self, "Tour 2: Start-up", "Tur 2: Menyalakan sistem"),
                choose!(
                    self,
                    "Part 2: Does “up” mean working?",
                    "Bagian 2: Apakah hidup berarti berfungsi?"
                ),
                choose!(
                    self,
                    "Heal only one link, and see whether a leader is elected.",
                    "Pulihkan satu jalur saja, lalu lihat apakah ada leader yang terpilih."
                ),
            ],
            TourPart::Election => [
                choose!(self, "Tour 3: Election", "Tur 3: Pemilihan"),
                choose!(
                    self,
                    "Part 3: What does a rising term mean?",
                    "Bagian 3: Apa artinya term yang terus naik?"
                ),
                choose!(
                    self,
                    "Compare the terms of the two branches.",
                    "Bandingkan term di kedua cabang."
                ),
            ],
            TourPart::Communication => [
                choose!(self, "Tour 4: Communication", "Tur 4: Komunikasi"),
                choose!(
                    self,
                    "Part 4: Crashed, paused or cut off?",
                    "Bagian 4: Crash, dijeda, atau terputus?"
                ),
                choose!(
                    self,
                    "Compare when n3 declares n1 failed in each of the three branches.",
                    "Bandingkan kapan n3 menganggap n1 gagal di ketiga cabang."
                ),
            ],
            TourPart::Client => [
                choose!(self, "Tour 5: The client", "Tur 5: Klien"),
                choose!(self, "Part 5: What does a timeout mean?", "Bagian 5: Apa arti timeout?"),
                choose!(
                    self,
                    "Compare the stock in the two branches while c1 waits.",
                    "Bandingkan stok di kedua cabang selagi c1 menunggu."
                ),
            ],
            TourPart::Deadlock => [
                choose!(self, "Tour 6A: Locks", "Tur 6A: Lock"),
                choose!(
                    self,
                    "Part 6A: What does a lock guarantee?",
                    "Bagian 6A: Apa yang dijamin lock?"
                ),
                choose!(
                    self,
                    "Watch who waits for whom, then compare the clients' fencing tokens.",
                    "Amati siapa menunggu siapa, lalu bandingkan fencing token kedua klien."
                ),
            ],
            TourPart::Delivery => [
                choose!(self, "Tour 6B: Queue", "Tur 6B: Antrean"),
                choose!(
                    self,
                    "Part 6B: How many times is a message delivered?",
                    "Bagian 6B: Berapa kali pesan dikirim?"
                ),
                choose!(
                    self,
                    "Count the parcels in the two branches.",
                    "Hitung paket di kedua cabang."
                ),
            ],
            TourPart::Coherence => [
                choose!(self, "Tour 6C: Cache", "Tur 6C: Cache"),
                choose!(
                    self,
                    "Part 6C: Which cache has the latest price?",
                    "Bagian 6C: Di cache mana harga terbaru?"
                ),
                choose!(
                    self,
                    "Follow the state of the book's price (line x) in n1's cache.",
                    "Ikuti status harga buku (baris x) di cache n1."
                ),
            ],
            TourPart::Failure => [
                choose!(self, "Tour 7: Failure", "Tur 7: Kegagalan"),
                choose!(
                    self,
                    "Part 7: What survives when n3 crashes?",
                    "Bagian 7: Apa yang selamat saat n3 mati?"
                ),
                choose!(
                    self,
                    "Watch how long each layer takes to recover without n3.",
                    "Amati berapa lama tiap lapisan pulih tanpa n3."
                ),
            ],
            TourPart::Figures => [
                choose!(self, "Tour 8: Metrics", "Tur 8: Metrik"),
                choose!(self, "Part 8: How fast is it?", "Bagian 8: Seberapa cepat sistem ini?"),
                choose!(
                    self,
                    "Open the metrics, and compare before and after the partition.",
                    "Buka metrik, lalu bandingkan sebelum dan sesudah partisi."
                ),
            ],
            TourPart::Tests => [
                choose!(self, "Tour 9: Tests", "Tur 9: Pengujian"),
                choose!(
                    self,
                    "Part 9: Can you find the planted bug?",
                    "Bagian 9: Bug apa yang ditanam?"
                ),
                choose!(
                    self,
                    "Make a check fail, then name the bug.",
                    "Buat satu uji dilanggar, lalu sebutkan bug-nya."
                ),
            ],
            TourPart::Conclusion => [
                choose!(self, "Tour 10: Conclusion", "Tur 10: Kesimpulan"),
                choose!(
                    self,
                    "Part 10: Which claims hold?",
                    "Bagian 10: Klaim mana yang terbukti?"
                ),
                choose!(
                    self,
                    "In the story view, this part ends with the list of claims.",
                    "Di tampilan cerita, bagian ini diakhiri dengan daftar klaim."
                ),
            ],
        }
    }
}
