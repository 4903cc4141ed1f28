//! The names and lessons of the cache's planted bugs.

use lockstep_core::labs::cache::protocol::bug::Bug;

use crate::shared::words::{Language, tr};

impl Language {
    /// Returns the heading of the list of bugs.
    #[must_use]
    pub fn cache_rules(self) -> &'static str {
        tr!(self, "Coherence")
    }

    /// Describes a bug.
    #[must_use]
    pub fn cache_bug_rule(self, bug: Bug) -> &'static str {
        match bug {
            Bug::InvalidationsNotAwaited => {
                tr!(self, "Write as soon as the data arrives, without waiting for Inv-Acks")
            }
            Bug::InvalidationIgnored => {
                tr!(self, "Acknowledge an Inv that overtook the data, but keep the data")
            }
            Bug::StaleWriteBack => {
                tr!(self, "Accept a write-back from a node that is no longer the owner")
            }
            Bug::AckCountShort => tr!(self, "Tell the writer to wait for one Inv-Ack too few"),
            Bug::OwnerKeepsExclusive => tr!(self, "Keep write permission after sharing a copy"),
            Bug::SharerForgotten => tr!(self, "The directory does not record new sharers"),
            Bug::SharedWritten => tr!(self, "Write to a shared copy without asking"),
            Bug::WriteBackWithoutData => {
                tr!(self, "Acknowledge a write-back without updating memory")
            }
            Bug::EvictionNotAwaited => {
                tr!(self, "Forget an evicted line before the Put-Ack arrives")
            }
            Bug::ForwardUnanswered => {
                tr!(self, "Ignore a forwarded request while evicting the line")
            }
            Bug::OwnerNotChanged => {
                tr!(self, "Forward a request to write, but keep the old owner in the directory")
            }
            Bug::AckSentHome => tr!(self, "Send the Inv-Ack to the home instead of to the writer"),
            Bug::MemoryReadWhileOwned => {
                tr!(self, "Answer a read from memory although a cache owns the line")
            }
            Bug::StalledForgotten => tr!(self, "A cache never resumes a stalled request"),
            Bug::SwapOnShared => {
                tr!(self, "In a compare-and-swap, compare before getting write permission")
            }
            Bug::LeaseIgnored => tr!(self, "Keep using copies after the lease has expired"),
            Bug::ReclaimTooEarly => tr!(self, "Reclaim a node's lines before its lease expires"),
            Bug::LossNotReported => {
                tr!(self, "The possible loss of a failed owner's writes is not reported")
            }
            Bug::WriteBackPostponed => tr!(self, "Restart the write-back timer on every write"),
            Bug::FlushNotAwaited => tr!(self, "Report a flush as done as soon as it is sent"),
            Bug::CapacityIgnored => {
                tr!(self, "Load a line into a full cache without evicting one")
            }
            Bug::LeaseNeverOver => tr!(self, "Wait forever for a silent cache"),
        }
    }

    /// Explains why the rule that a bug breaks is needed.
    #[must_use]
    pub fn cache_bug_lesson(self, bug: Bug) -> &'static str {
        match bug {
            Bug::InvalidationsNotAwaited => tr!(
                self,
                "Until the last Inv-Ack arrives, another cache may still read the old value.",
            ),
            Bug::InvalidationIgnored => {
                tr!(self, "The writer thinks the copy is gone, but it has not even arrived yet.")
            }
            Bug::StaleWriteBack => {
                tr!(self, "A late PutM restores a value that was already overwritten.")
            }
            Bug::AckCountShort => {
                tr!(self, "One copy is still valid when the writer starts writing.")
            }
            Bug::OwnerKeepsExclusive => {
                tr!(self, "A write in E or M sends no message, so the sharers keep the old value.")
            }
            Bug::SharerForgotten => {
                tr!(self, "The directory cannot invalidate a copy that it does not know about.")
            }
            Bug::SharedWritten => tr!(
                self,
                "S is read-only: other caches may hold the line too, and they keep the old value.",
            ),
            Bug::WriteBackWithoutData => tr!(
                self,
                "Put-Ack promises that memory has the value, so the cache drops the only copy.",
            ),
            Bug::EvictionNotAwaited => {
                tr!(self, "A forwarded request may be in flight, and only the owner has the data.")
            }
            Bug::ForwardUnanswered => tr!(
                self,
                "The home thinks the request was served, but the requester waits forever.",
            ),
            Bug::OwnerNotChanged => {
                tr!(self, "The next request goes to a cache that no longer has the line.")
            }
            Bug::AckSentHome => tr!(
                self,
                "The writer counts the acks, not the home, so it waits for one that never arrives.",
            ),
            Bug::MemoryReadWhileOwned => {
                tr!(self, "While a cache owns a line, memory may be stale.")
            }
            Bug::StalledForgotten => tr!(
                self,
                "A stalled request must be answered later, or the requester waits forever.",
            ),
            Bug::SwapOnShared => {
                tr!(self, "Another cache may write between the compare and the swap.")
            }
            Bug::LeaseIgnored => tr!(
                self,
                "After the lease expires, the home sends no more invalidations, so the copies go \
                 stale.",
            ),
            Bug::ReclaimTooEarly => tr!(
                self,
                "Until its lease expires, a silent node may still read and write its copies.",
            ),
            Bug::LossNotReported => tr!(self, "Losing data is bad; losing it silently is worse."),
            Bug::WriteBackPostponed => tr!(
                self,
                "A cache that keeps writing never writes back, so a crash can lose any amount of \
                 data.",
            ),
            Bug::FlushNotAwaited => tr!(
                self,
                "The processor assumes that the data is in memory while it is still in flight.",
            ),
            Bug::CapacityIgnored => {
                tr!(self, "Nothing is ever evicted, so the hit rate is that of an infinite cache.")
            }
            Bug::LeaseNeverOver => tr!(self, "One dead cache blocks all access to its lines."),
        }
    }
}
