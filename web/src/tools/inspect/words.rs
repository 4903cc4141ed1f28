//! The texts of the side panel's tabs and of its lists of checks.

use crate::shared::words::{Language, plural, say, text, tr};
use crate::tools::inspect::Tab;

impl Language {
    #[must_use]
    pub fn tab(self, tab: Tab) -> &'static str {
        self.translate(match tab {
            Tab::Inspect => text!("Inspect"),
            Tab::Logs => text!("Replicated log"),
            Tab::Events => text!("Events"),
            Tab::Checks => text!("Checks"),
            Tab::Clients => text!("Clients"),
            Tab::Rules => text!("Rules"),
            Tab::Notes => return tr!(self, "Notes"),
            Tab::Futures => return tr!(self, "Futures"),
        })
    }

    /// Formats the numbers of checks that fail, hold, are not reached and are not applicable.
    pub(crate) fn tally(self, [fail, hold, not_reached, void]: [usize; 4]) -> String {
        let counted = [
            // Translators: The number of checks that fail.
            (fail, plural!(self, fail, "{fail} fails", "{fail} fail")),
            // Translators: The number of checks that hold.
            (hold, plural!(self, hold, "{hold} holds", "{hold} hold")),
            (not_reached, say!(self, "{not_reached} not reached")),
            (void, say!(self, "{void} not applicable")),
        ];
        let parts = counted.into_iter().filter(|(count, _)| *count > 0);
        parts.map(|(_, text)| text).collect::<Vec<_>>().join(" · ")
    }

    /// Returns the label of a follower's tuned timeout.
    pub(crate) fn tuned_timeout(self) -> &'static str {
        tr!(self, "tuned timeout")
    }

    /// Returns the label of the timer for a leader's timed heartbeats.
    pub(crate) fn timed_heartbeat(self) -> &'static str {
        tr!(self, "timed heartbeat")
    }

    /// Returns the label above the checks that do not fail.
    pub(crate) fn other_checks(self, count: usize) -> String {
        say!(self, "Checks without a failure ({count})")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tally_leaves_out_verdicts_that_no_check_has() {
        assert_eq!(Language::ENGLISH.tally([1, 12, 0, 2]), "1 fails · 12 hold · 2 not applicable");
        assert_eq!(Language::indonesian().tally([0, 1, 3, 0]), "1 terpenuhi · 3 belum tercapai");
    }
}
