//! The texts of the cache lab's forms for a new run and for a processor's request.

use lockstep_core::lab::config::Field;
use lockstep_core::labs::cache::protocol::table::Interconnect;
use lockstep_core::labs::cache::protocol::workload::Pattern;

use crate::labs::cache::form::AccessKind;
use crate::shared::words::{Language, tr};

impl Language {
    /// Returns this lab's help text for a field of the network, if it has its own.
    #[must_use]
    pub fn cache_effect(self, field: Field) -> Option<&'static str> {
        match field {
            Field::DelayMax => {
                Some(tr!(self, "The longest delay. The node that is asked first may answer last."))
            }
            _ => None,
        }
    }

    #[must_use]
    pub fn interconnect_kind(self, interconnect: Interconnect) -> &'static str {
        match interconnect {
            Interconnect::Directory => tr!(self, "directory"),
            Interconnect::Bus => tr!(self, "snooping bus"),
        }
    }

    #[must_use]
    pub fn pattern(self, pattern: Pattern) -> &'static str {
        match pattern {
            Pattern::None => tr!(self, "none", context = "no workload"),
            Pattern::Uniform => tr!(self, "uniform"),
            Pattern::Zipf => "Zipf",
            Pattern::ReadMostly => {
                tr!(self, "read-mostly, Zipf")
            }
            Pattern::ProducerConsumer => {
                tr!(self, "producer and consumers")
            }
            Pattern::Migratory => tr!(self, "migratory"),
            Pattern::FalseSharing => tr!(self, "false sharing"),
            Pattern::Padded => {
                tr!(self, "the same, padded")
            }
        }
    }

    #[must_use]
    pub fn pattern_effect(self, pattern: Pattern) -> &'static str {
        match pattern {
            Pattern::None => {
                tr!(self, "Only the accesses that you request.")
            }
            Pattern::Uniform => {
                tr!(self, "All lines are equally likely.")
            }
            Pattern::Zipf => tr!(
                self,
                "A few lines are used often, most rarely: the k-th in proportion to 1/k^s.",
            ),
            Pattern::ReadMostly => {
                tr!(self, "Zipf's law, with at most 3 writes per 100 accesses.")
            }
            Pattern::ProducerConsumer => {
                tr!(self, "One node writes, and the others read what it wrote.")
            }
            Pattern::Migratory => tr!(self, "Each node in turn reads a line and then writes it."),
            Pattern::FalseSharing => {
                tr!(self, "Each node writes its own word, but the words share a line.")
            }
            Pattern::Padded => tr!(self, "Each node writes its own word, in a separate line."),
        }
    }

    /// Names a kind of request to a processor.
    #[must_use]
    pub fn access(self, kind: AccessKind) -> &'static str {
        match kind {
            AccessKind::Read => {
                tr!(self, "read", context = "operation of a processor")
            }
            AccessKind::Write => {
                tr!(self, "write", context = "operation of a processor")
            }
            AccessKind::CompareAndSwap => "cas",
            AccessKind::Own => tr!(self, "own (read for ownership)"),
            AccessKind::Evict => {
                tr!(self, "evict", context = "operation of a processor")
            }
            AccessKind::Flush => {
                tr!(self, "flush", context = "operation of a processor")
            }
            AccessKind::Invalidate => tr!(self, "invalidate", context = "operation of a processor"),
        }
    }

    /// Says that the typed text is no valid value.
    #[must_use]
    pub fn not_a_value(self) -> &'static str {
        tr!(self, "Enter a whole number below 2³².")
    }

    #[must_use]
    pub fn which_cache(self) -> &'static str {
        tr!(self, "Cache")
    }

    #[must_use]
    pub fn which_line(self) -> &'static str {
        tr!(self, "Line", context = "cache line")
    }

    #[must_use]
    pub fn which_word(self) -> &'static str {
        tr!(self, "Word", context = "part of a cache line")
    }
}
