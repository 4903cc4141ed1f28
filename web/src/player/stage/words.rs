//! The texts on the stage.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::EntryView;

use crate::shared::words::{Language, plural, say, tr};

impl Language {
    /// Returns the label of a partition, or of a client that cannot reach most servers.
    #[must_use]
    pub fn cut_off(self) -> &'static str {
        tr!(self, "cut off")
    }

    /// Returns the label of several outlined nodes that reach only each other.
    #[must_use]
    pub fn cut_off_together(self) -> &'static str {
        tr!(self, "cut off together")
    }

    /// Returns the label of a partition between servers that clients can still cross.
    #[must_use]
    pub fn servers_cut_off(self) -> &'static str {
        tr!(self, "servers cut off")
    }

    /// Returns the label of a leader that has been replaced and does not know it.
    #[must_use]
    pub fn stale_leader(self) -> &'static str {
        tr!(self, "stale leader")
    }

    /// Returns the note on a leader that reaches no majority.
    #[must_use]
    pub fn no_majority(self) -> &'static str {
        tr!(self, "no majority")
    }

    /// Returns the note on a server that has just refused an administrator's request.
    #[must_use]
    pub fn refuses(self) -> &'static str {
        tr!(self, "refuses")
    }

    /// Returns the label of the log that a question asks about.
    #[must_use]
    pub fn asked_log(self) -> &'static str {
        tr!(self, "the log in question")
    }

    /// Returns the note on a server whose clock runs fast or slow.
    #[must_use]
    pub fn clock_rate(self, rate_ppm: u64) -> String {
        let rate = self.tenths((rate_ppm + 50_000) / 100_000);
        let rate = rate.trim_end_matches('0').trim_end_matches(['.', ',']);
        say!(self, "clock ×{rate}")
    }

    /// Returns the note on a server's vote in its current term.
    #[must_use]
    pub fn voted_for(self, candidate: Option<NodeName>) -> String {
        match candidate {
            Some(candidate) => say!(self, "voted {candidate}"),
            None => tr!(self, "no vote").to_owned(),
        }
    }

    /// Returns the name of the log table.
    #[must_use]
    pub fn log_table(self) -> &'static str {
        tr!(self, "Log table")
    }

    /// Returns the key to an entry that its server does not know to be committed.
    #[must_use]
    pub fn only_stored(self) -> &'static str {
        tr!(self, "stored")
    }

    /// Returns the note on a log that ends before the table's first column.
    #[must_use]
    pub fn log_ends_at(self, index: u64) -> String {
        say!(self, "← ends at index {index}")
    }

    /// Describes an entry for a screen reader.
    #[must_use]
    pub fn log_entry(self, entry: &EntryView) -> String {
        let EntryView { index, term, .. } = entry;
        if entry.committed {
            say!(self, "index {index}, term {term}, committed")
        } else {
            say!(self, "index {index}, term {term}, not committed")
        }
    }

    /// Returns the label beside the icon of a cut link.
    #[must_use]
    pub fn cut_link(self, from: NodeName, to: NodeName, both_ways: bool) -> String {
        match both_ways {
            true => tr!(self, "cut", context = "state of a link").to_owned(),
            false => say!(self, "cut: {from} → {to}"),
        }
    }

    /// Returns the label beside the icon of a link that is worse than the rest.
    #[must_use]
    pub fn bad_link(self, is_only_slow: bool) -> &'static str {
        if is_only_slow { tr!(self, "slow link") } else { tr!(self, "bad link") }
    }

    /// Returns the label beside the icon of a connection that carries nothing.
    #[must_use]
    pub fn no_connection(self) -> &'static str {
        tr!(self, "not connected")
    }

    /// Returns the label beside the icon of a server that is waiting for its disk.
    #[must_use]
    pub fn saving(self) -> &'static str {
        tr!(self, "saving")
    }

    #[must_use]
    pub fn votes(self, votes: u8) -> String {
        plural!(self, votes, "{votes} vote", "{votes} votes")
    }

    /// Says how many reads wait at a leader.
    #[must_use]
    pub fn waiting_reads(self, reads: usize) -> String {
        plural!(self, reads, "{reads} read", "{reads} reads")
    }

    /// Explains the value of a preset entry.
    #[must_use]
    pub fn preset_value(self, index: &str, term: &str) -> String {
        say!(self, "{index}@{term}: the value of entry {index}, written in term {term}")
    }

    /// Explains the numbers in a long log.
    #[must_use]
    pub fn entry_terms(self) -> &'static str {
        tr!(self, "Each number in a log is that entry's term")
    }

    /// Describes a slow or lossy link.
    #[must_use]
    pub fn clogged_link(self, from: NodeName, to: NodeName, both_ways: bool) -> String {
        let arrow = if both_ways { "↔" } else { "→" };
        say!(self, "{from} {arrow} {to} is slower or less reliable than other links")
    }

    /// Describes a connection that is broken or reconnecting.
    #[must_use]
    pub fn broken_connection(self, one: NodeName, other: NodeName, opens: bool) -> String {
        if opens {
            say!(self, "{one} and {other} are reconnecting")
        } else {
            say!(self, "The connection between {one} and {other} is broken")
        }
    }

    /// Returns the label of the icon that heals a cut link.
    #[must_use]
    pub fn heal_link(self, from: NodeName, to: NodeName, both_ways: bool) -> String {
        let arrow = if both_ways { "↔" } else { "→" };
        say!(self, "{from} {arrow} {to} is cut: heal it")
    }
}
