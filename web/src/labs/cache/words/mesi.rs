//! The texts of the diagram of the four stable states.

use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};

use crate::labs::cache::transitions::{Cause, Transition};
use crate::words::{Language, choose, plural, say};

/// Returns the name of a stable state.
pub(crate) const fn state_name(language: Language, state: CacheState) -> &'static str {
    match state {
        M => choose!(language, "Modified", "Modified", context = "MESI state"),
        E => choose!(language, "Exclusive", "Exclusive", context = "MESI state"),
        S => choose!(language, "Shared", "Shared", context = "MESI state"),
        _ => choose!(language, "Invalid", "Invalid", context = "MESI state"),
    }
}

impl Language {
    /// Explains a stable state.
    pub(crate) const fn state_meaning(self, state: CacheState) -> &'static str {
        match state {
            M => choose!(self, "only copy, changed", "tunggal, diubah"),
            E => choose!(self, "only copy, clean", "tunggal, bersih"),
            S => choose!(self, "read-only copy", "salinan baca-saja"),
            _ => choose!(self, "no copy", "tanpa salinan"),
        }
    }

    /// Labels an arrow, in up to two lines. `has_exclusive` is false under MSI.
    pub(crate) const fn arrow_label(
        self,
        (from, to): (CacheState, CacheState),
        has_exclusive: bool,
    ) -> &'static str {
        match (from, to) {
            (E, M) => choose!(
                self,
                "write, with\nno message",
                "tulis, tanpa\npesan",
                context = "MESI arrow, up to two lines"
            ),
            (_, M) => choose!(self, "write", "tulis", context = "MESI arrow, up to two lines"),
            (I, E) => choose!(
                self,
                "read, no\nother copy",
                "baca, belum\nada salinan",
                context = "MESI arrow, up to two lines"
            ),
            (I, _) if has_exclusive => choose!(
                self,
                "read, others\nhave it",
                "baca, sudah\nada salinan",
                context = "MESI arrow, up to two lines"
            ),
            (I, _) => choose!(self, "read", "baca", context = "MESI arrow, up to two lines"),
            (_, S) => choose!(
                self,
                "another\nreads",
                "yang lain\nmembaca",
                context = "MESI arrow, up to two lines"
            ),
            _ => choose!(
                self,
                "another\nwrites",
                "yang lain\nmenulis",
                context = "MESI arrow, up to two lines"
            ),
        }
    }

    /// Says in two lines that `count` caches take a transition. A short label fits beside an outer
    /// arrow.
    pub(crate) fn transition_label(
        self,
        transition: Transition,
        names: &str,
        count: usize,
        is_short: bool,
    ) -> String {
        match (transition.cause, transition.to) {
            (Cause::Read, _) => {
                plural!(self, count, "{names}\nreads", "{names}\nread", "{names}\nmembaca")
            }
            (Cause::Write, _) => {
                plural!(self, count, "{names}\nwrites", "{names}\nwrite", "{names}\nmenulis")
            }
            (Cause::Eviction, _) => {
                plural!(self, count, "{names}\nevicts", "{names}\nevict", "{names}\nmelepas")
            }
            (Cause::Lease, _) => {
                plural!(self, count, "{names}\nexpires", "{names}\nexpire", "{names}\nhabis")
            }
            (Cause::Other, S) => {
                plural!(self, count, "{names}\nshares", "{names}\nshare", "{names}\nberbagi")
            }
            (Cause::Other, _) if is_short => say!(self, "{names}\ninvalid", "{names}\ninvalid"),
            (Cause::Other, _) => plural!(
                self,
                count,
                "{names}\nis invalidated",
                "{names}\nare invalidated",
                "{names}\ndiinvalidasi"
            ),
        }
    }

    /// Counts and lists the messages of an operation. Equal ones are named once.
    pub(crate) fn messages_taken(self, messages: &[&str]) -> String {
        let counted = |name: &str| match messages.iter().filter(|it| **it == name).count() {
            1 => name.to_owned(),
            count => format!("{count} × {name}"),
        };
        let firsts = messages.iter().enumerate().filter(|(at, it)| !messages[..*at].contains(it));
        let list: Vec<_> = firsts.map(|(_, name)| counted(name)).collect();
        let (count, list) = (messages.len(), list.join(", "));
        match count {
            0 => say!(self, "No messages", "Tanpa pesan"),
            _ => plural!(
                self,
                count,
                "{count} message: {list}",
                "{count} messages: {list}",
                "{count} pesan: {list}"
            ),
        }
    }

    /// Returns the label of the switch that chooses a line.
    pub(crate) const fn line_switch(self) -> &'static str {
        choose!(self, "Line", "Baris", context = "cache line")
    }

    /// Returns the label of the switch that shows the transient states.
    pub(crate) const fn transient_switch(self) -> &'static str {
        choose!(self, "Transient states", "Status peralihan")
    }

    /// Explains the solid and the dashed arrows.
    pub(crate) const fn arrow_kinds(self) -> [&'static str; 2] {
        [
            choose!(self, "this cache acts", "aksi cache ini"),
            choose!(self, "another cache acts", "aksi cache lain"),
        ]
    }
}
