//! What the side panel's pages are called.

use crate::futures::words::FutureWord;
use crate::inspect::Tab;
use crate::words::{Language, Word};

impl Language {
    /// The name of a page of the side panel.
    #[must_use]
    pub const fn tab(self, tab: Tab) -> &'static str {
        self.word(match tab {
            Tab::Inspect => Word::Inspect,
            Tab::Logs => Word::Logs,
            Tab::Events => Word::Events,
            Tab::Checks => Word::Checks,
            Tab::Clients => Word::Clients,
            Tab::Rules => Word::Rules,
            Tab::Futures => return self.futures(FutureWord::Futures),
        })
    }
}
