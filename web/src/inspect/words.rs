//! The texts of the side panel's tabs and of its lists of checks.

use crate::futures::words::FutureWord;
use crate::inspect::Tab;
use crate::words::{Language, Word, choose, plural, say};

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
            Tab::Notes => return choose!(self, "Notes", "Catatan"),
            Tab::Futures => return self.futures(FutureWord::Futures),
        })
    }

    /// Returns the numbers of checks that fail, hold, are not reached and are not applicable.
    pub(crate) fn tally(self, [fail, hold, not_reached, void]: [usize; 4]) -> String {
        let counted = [
            // Translators: The number of checks that fail.
            (fail, plural!(self, fail, "{fail} fails", "{fail} fail", "{fail} dilanggar")),
            // Translators: The number of checks that hold.
            (hold, plural!(self, hold, "{hold} holds", "{hold} hold", "{hold} terpenuhi")),
            (not_reached, say!(self, "{not_reached} not reached", "{not_reached} belum tercapai")),
            (void, say!(self, "{void} not applicable", "{void} tidak berlaku")),
        ];
        let parts = counted.into_iter().filter(|(count, _)| *count > 0);
        parts.map(|(_, text)| text).collect::<Vec<_>>().join(" · ")
    }

    /// Returns the label of a follower's tuned timeout.
    pub(crate) const fn tuned_timeout(self) -> &'static str {
        choose!(self, "tuned timeout", "timeout adaptif")
    }

    /// Returns the label of the timer for a leader's timed heartbeats.
    pub(crate) const fn timed_heartbeat(self) -> &'static str {
        choose!(self, "timed heartbeat", "heartbeat pengukur")
    }

    /// Returns the label above the checks that do not fail.
    pub(crate) fn other_checks(self, count: usize) -> String {
        say!(self, "Checks without a failure ({count})", "Uji yang tidak dilanggar ({count})")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tally_leaves_out_verdicts_that_no_check_has() {
        assert_eq!(Language::English.tally([1, 12, 0, 2]), "1 fails · 12 hold · 2 not applicable");
        assert_eq!(Language::Indonesian.tally([0, 1, 3, 0]), "1 terpenuhi · 3 belum tercapai");
    }
}
