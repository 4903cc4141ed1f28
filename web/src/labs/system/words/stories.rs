//! What the stories of the whole system are called.

use lockstep_core::labs::system::stories::SystemStory;

use crate::words::{Language, choose};

impl Language {
    /// A story: its title, what it asks, and what to look at.
    pub(crate) const fn system_story(self, story: SystemStory) -> [&'static str; 3] {
        match story {
            SystemStory::Tour(part) => self.tour_story(part),
            SystemStory::MachineCrash => [
                choose!(self, "One crash in every layer", "Satu crash di semua lapisan"),
                choose!(self, "What dies with a machine?", "Apa yang ikut mati bersama mesin?"),
                choose!(
                    self,
                    "Read down n3's card after the crash: each layer notices at its own pace. \
                     Then crash another machine instead.",
                    "Baca kartu n3 dari atas setelah crash: tiap lapisan menyadarinya pada waktu \
                     berbeda. Lalu coba matikan mesin lain.",
                ),
            ],
            SystemStory::Broken(bug) => {
                let [rule, lesson] = self.shop_bug(bug);
                [rule, rule, lesson]
            }
        }
    }
}
