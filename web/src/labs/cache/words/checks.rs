//! The names and meanings of the cache's checks.

use lockstep_core::labs::cache::checks::CacheCheck;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns a check's name and its meaning.
    pub(crate) fn cache_check(self, check: CacheCheck) -> [&'static str; 2] {
        match check {
            CacheCheck::SingleWriter => [
                tr!(self, "Single writer or many readers"),
                tr!(self, "While one cache may write a line, no other cache may read or write it."),
            ],
            CacheCheck::DataValue => [
                tr!(self, "Data value"),
                tr!(
                    self,
                    "A read returns the last value written, and every readable copy holds that \
                     value.",
                ),
            ],
            CacheCheck::DirectoryAgrees => [
                tr!(self, "The directory agrees"),
                tr!(
                    self,
                    "When a line has no transaction in progress, the directory knows which caches \
                     hold it.",
                ),
            ],
            CacheCheck::Answered => [
                tr!(self, "Every request is answered"),
                tr!(
                    self,
                    "Every processor request is answered in bounded time, once all nodes are up \
                     and connected.",
                ),
            ],
            CacheCheck::NoUnexpected => [
                tr!(self, "No unexpected message"),
                tr!(self, "Every message that arrives has an entry in the transition tables."),
            ],
            CacheCheck::LeaseRespected => [
                tr!(self, "Leases respected", context = "check of caches"),
                tr!(
                    self,
                    "A cache uses its copies only while its lease is valid, and the home does not \
                     reclaim them earlier.",
                ),
            ],
            CacheCheck::LossReported => [
                tr!(self, "Losses are reported"),
                tr!(self, "If a failed node's writes may have been lost, the home reports it."),
            ],
            CacheCheck::LossBounded => [
                tr!(self, "Losses are bounded"),
                tr!(
                    self,
                    "Every write reaches memory within the write-back limit. Not reached until \
                     there is something to write back.",
                ),
            ],
            CacheCheck::CacheHistory => [
                tr!(self, "Coherent history", context = "check of caches"),
                tr!(
                    self,
                    "For each address, all reads and writes fit one order that agrees with every \
                     processor's own order.",
                ),
            ],
            CacheCheck::DoneAsAsked => [
                tr!(self, "Done means done"),
                tr!(
                    self,
                    "A processor is told that an eviction or write-back is done only after the \
                     home has acknowledged it.",
                ),
            ],
            CacheCheck::CapacityKept => [
                tr!(self, "Capacity respected"),
                tr!(self, "No cache holds more lines than its capacity."),
            ],
            CacheCheck::DeadGivenUp => [
                tr!(self, "Dead caches don't block"),
                tr!(
                    self,
                    "With leases, every processor request is answered in bounded time, even if \
                     other caches stay down.",
                ),
            ],
        }
    }
}
