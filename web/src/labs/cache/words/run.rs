//! What is said in the form of a new run of the cache lab, and where a processor is asked for
//! something.

use lockstep_core::lab::config::Field;
use lockstep_core::labs::cache::protocol::table::Interconnect;
use lockstep_core::labs::cache::protocol::workload::Pattern;

use crate::labs::cache::form::{AccessKind, CacheBlank};
use crate::shared::words::{Language, tr};

impl Language {
    /// The title of what only cache labs have.
    #[must_use]
    pub fn cache_lab(self) -> &'static str {
        tr!(self, "Caches and memory")
    }

    /// The title of how coherence is kept.
    #[must_use]
    pub fn cache_protocol(self) -> &'static str {
        tr!(self, "Protocol")
    }

    /// The title of what processors do by themselves.
    #[must_use]
    pub fn cache_workload(self) -> &'static str {
        tr!(self, "Workload")
    }

    /// A number that only cache labs have: its name, and what it does.
    #[must_use]
    pub fn cache_number(self, blank: CacheBlank) -> [&'static str; 2] {
        match blank {
            CacheBlank::Caches => {
                [tr!(self, "caches"), tr!(self, "Nodes with a processor and a cache: n1, n2, …")]
            }
            CacheBlank::Homes => [
                tr!(self, "homes"),
                tr!(
                    self,
                    "Each home holds the directory and memory for the lines that hash to it.",
                ),
            ],
            CacheBlank::Lines => [
                tr!(self, "lines", context = "cache lines"),
                tr!(self, "Number of lines in memory: x, y, z, w, a, b, …"),
            ],
            CacheBlank::Words => [
                tr!(self, "words per line"),
                tr!(
                    self,
                    "With more than one, nodes that share no data can slow each other down: false \
                     sharing.",
                ),
            ],
            CacheBlank::Writes | CacheBlank::Think | CacheBlank::Zipf => {
                self.workload_number(blank)
            }
        }
    }

    fn workload_number(self, blank: CacheBlank) -> [&'static str; 2] {
        match blank {
            CacheBlank::Writes => [
                tr!(self, "writes", context = "number of writes"),
                tr!(self, "The share of accesses that are writes. The rest are reads."),
            ],
            CacheBlank::Think => [
                tr!(self, "an access every"),
                tr!(self, "Mean time between a processor's accesses."),
            ],
            _ => [
                tr!(self, "skew"),
                tr!(
                    self,
                    "The exponent s in Zipf's law: 0 is uniform; higher values favour the first \
                     lines.",
                ),
            ],
        }
    }

    /// What a number of the network does here, where that differs from other labs.
    #[must_use]
    pub fn cache_effect(self, field: Field) -> Option<&'static str> {
        match field {
            Field::DelayMax => {
                Some(tr!(self, "The longest delay. The node that is asked first may answer last."))
            }
            _ => None,
        }
    }

    /// The interconnect: what it is called, and a word of help.
    #[must_use]
    pub fn interconnect(self) -> [&'static str; 2] {
        [
            tr!(self, "interconnect"),
            tr!(
                self,
                "A directory tracks which caches hold a line and contacts only those. On a bus, \
                 every cache sees every request, one at a time.",
            ),
        ]
    }

    /// One of the interconnects.
    #[must_use]
    pub fn interconnect_kind(self, interconnect: Interconnect) -> &'static str {
        match interconnect {
            Interconnect::Directory => tr!(self, "directory"),
            Interconnect::Bus => tr!(self, "snooping bus"),
        }
    }

    /// Links that nodes keep reliable by themselves: the name, and what it does.
    #[must_use]
    pub fn reliable_links(self) -> [&'static str; 2] {
        [
            tr!(self, "reliable links"),
            tr!(
                self,
                "Nodes number, acknowledge and resend their messages. The protocol needs in-order, \
                 lossless delivery between two nodes: turn this off over datagrams, and the checks \
                 show what goes wrong.",
            ),
        ]
    }

    /// Who reads and writes what, as the name of where it is chosen.
    #[must_use]
    pub fn pattern_row(self) -> &'static str {
        tr!(self, "pattern")
    }

    /// A pattern of a workload.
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

    /// What a pattern does.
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

    /// What a processor can be asked for.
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

    /// A value that is typed is none.
    #[must_use]
    pub fn not_a_value(self) -> &'static str {
        tr!(self, "Enter a whole number below 2³².")
    }

    /// Which cache is asked.
    #[must_use]
    pub fn which_cache(self) -> &'static str {
        tr!(self, "Cache")
    }

    /// Which line.
    #[must_use]
    pub fn which_line(self) -> &'static str {
        tr!(self, "Line", context = "cache line")
    }

    /// Which word of the line.
    #[must_use]
    pub fn which_word(self) -> &'static str {
        tr!(self, "Word", context = "part of a cache line")
    }
}
