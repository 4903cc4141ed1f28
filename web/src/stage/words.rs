//! What is said on the stage.

use lockstep_core::lab::NodeName;

use crate::words::{Language, choose, say};

impl Language {
    /// Nothing passes between two parts of the cluster, or between a client and most servers.
    #[must_use]
    pub const fn cut_off(self) -> &'static str {
        choose!(self, "cut off", "terputus")
    }

    /// Returns the label beside the icon of a cut link.
    #[must_use]
    pub fn cut_link(self, from: NodeName, to: NodeName, both_ways: bool) -> String {
        match both_ways {
            true => choose!(self, "cut", "putus").to_owned(),
            false => say!(self, "cut: {from} → {to}", "putus: {from} → {to}"),
        }
    }

    /// Returns the label beside the icon of a link that is worse than the rest.
    #[must_use]
    pub const fn bad_link(self) -> &'static str {
        choose!(self, "bad link", "jalur buruk")
    }

    /// Returns the label beside the icon of a connection that carries nothing.
    #[must_use]
    pub const fn no_connection(self) -> &'static str {
        choose!(self, "not connected", "tak tersambung")
    }

    /// Returns the label beside the icon of a server that is waiting for its disk.
    #[must_use]
    pub const fn saving(self) -> &'static str {
        choose!(self, "saving", "menyimpan")
    }

    /// How many servers store what a client waits for.
    #[must_use]
    pub fn stored_by(self, copies: usize, servers: usize) -> String {
        say!(self, "stored on {copies} of {servers}", "tersimpan di {copies} dari {servers}")
    }

    /// How many votes a candidate has.
    #[must_use]
    pub fn votes(self, votes: u8) -> String {
        let plural = if votes == 1 { "" } else { "s" };
        say!(self, "{votes} vote{plural}", "{votes} suara")
    }

    /// How many reads wait at a leader.
    #[must_use]
    pub fn waiting_reads(self, reads: usize) -> String {
        let plural = if reads == 1 { "" } else { "s" };
        say!(self, "{reads} read{plural}", "{reads} baca")
    }

    /// What the value means that an entry was given in advance.
    #[must_use]
    pub fn preset_value(self, index: &str, term: &str) -> String {
        say!(
            self,
            "{index}@{term}: the value of entry {index}, written in term {term}",
            "{index}@{term}: nilai entri {index}, ditulis di term {term}",
        )
    }

    /// What the numbers in a long log mean.
    #[must_use]
    pub const fn entry_terms(self) -> &'static str {
        choose!(self, "Each number in a log is that entry's term", "Angka di log: term tiap entri")
    }

    /// A link behaves otherwise than the network at large.
    #[must_use]
    pub fn clogged_link(self, from: NodeName, to: NodeName, both_ways: bool) -> String {
        let arrow = if both_ways { "↔" } else { "→" };
        say!(
            self,
            "{from} {arrow} {to} is slower or less reliable than other links",
            "{from} {arrow} {to} lebih lambat atau kurang andal dibanding jalur lain",
        )
    }

    /// A connection that carries nothing.
    #[must_use]
    pub fn broken_connection(self, one: NodeName, other: NodeName, opens: bool) -> String {
        if opens {
            say!(
                self,
                "{one} and {other} are reconnecting",
                "{one} dan {other} sedang menyambung ulang",
            )
        } else {
            say!(
                self,
                "The connection between {one} and {other} is broken",
                "Koneksi antara {one} dan {other} putus",
            )
        }
    }

    /// Heals a link that is cut.
    #[must_use]
    pub fn heal_link(self, from: NodeName, to: NodeName, both_ways: bool) -> String {
        let arrow = if both_ways { "↔" } else { "→" };
        say!(self, "{from} {arrow} {to} is cut: heal it", "{from} {arrow} {to} terputus: pulihkan",)
    }
}
