//! What the stories of the whole system are called.

use lockstep_core::labs::system::protocol::rules::Bug;
use lockstep_core::labs::system::stories::SystemStory;

use crate::shared::words::{Language, tr};

impl Language {
    /// A story: its title, what it asks, and what to look at.
    pub(crate) fn system_story(self, story: SystemStory) -> [&'static str; 3] {
        match story {
            SystemStory::Tour(part) => self.tour_story(part),
            SystemStory::MachineCrash => [
                tr!(self, "One crash hits every layer"),
                tr!(self, "What is lost when a machine crashes?"),
                tr!(
                    self,
                    "After the crash, read n3's card from top to bottom: each layer reacts at its \
                     own pace. Then try crashing a different machine.",
                ),
            ],
            SystemStory::Broken(bug) => {
                let [rule, lesson] = self.shop_bug(bug);
                // The names of these two bugs would answer their stories' questions.
                let title = match bug {
                    Bug::LimitIgnored => {
                        tr!(self, "A shop skips the stock check")
                    }
                    Bug::LastPieceRefused => {
                        tr!(self, "A shop miscounts its sales")
                    }
                    _ => rule,
                };
                [title, title, lesson]
            }
        }
    }
}
