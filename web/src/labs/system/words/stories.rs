//! What the stories of the whole system are called.

use lockstep_core::labs::system::protocol::rules::Bug;
use lockstep_core::labs::system::stories::SystemStory;

use crate::words::{Language, choose};

impl Language {
    /// A story: its title, what it asks, and what to look at.
    pub(crate) const fn system_story(self, story: SystemStory) -> [&'static str; 3] {
        match story {
            SystemStory::Tour(part) => self.tour_story(part),
            SystemStory::MachineCrash => [
                choose!(self, "One crash hits every layer", "Satu crash, semua lapisan"),
                choose!(
                    self,
                    "What is lost when a machine crashes?",
                    "Apa yang hilang saat mesin crash?"
                ),
                choose!(
                    self,
                    "After the crash, read n3's card from top to bottom: each layer reacts at its \
                     own pace. Then try crashing a different machine.",
                    "Setelah crash, baca kartu n3 dari atas ke bawah: tiap lapisan bereaksi pada \
                     waktu yang berbeda. Lalu coba matikan mesin lain.",
                ),
            ],
            SystemStory::Broken(bug) => {
                let [rule, lesson] = self.shop_bug(bug);
                // The names of these two bugs would answer their stories' questions.
                let title = match bug {
                    Bug::LimitIgnored => {
                        choose!(self, "A shop skips the stock check", "Toko tidak memeriksa stok")
                    }
                    Bug::LastPieceRefused => {
                        choose!(
                            self,
                            "A shop miscounts its sales",
                            "Toko salah menghitung penjualan"
                        )
                    }
                    _ => rule,
                };
                [title, title, lesson]
            }
        }
    }
}
