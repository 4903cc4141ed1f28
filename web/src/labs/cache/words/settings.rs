//! The names, trade-offs and values of the cache's settings.

use lockstep_core::labs::cache::protocol::setting::Setting;

use crate::shared::words::{Language, plural, tr};

impl Language {
    pub(crate) fn cache_setting(self, setting: Setting) -> &'static str {
        match setting {
            Setting::Exclusive => tr!(self, "Protocol"),
            Setting::AnswerInvalidations => {
                tr!(self, "Inv while waiting for data")
            }
            Setting::Capacity => tr!(self, "Cache capacity"),
            Setting::Lease => tr!(self, "Lease"),
            Setting::WriteBackWithin => tr!(self, "Write back within"),
        }
    }

    pub(crate) fn cache_setting_effect(self, setting: Setting) -> &'static str {
        match setting {
            Setting::Exclusive => tr!(
                self,
                "MESI adds the E state: a cache with the only copy writes without a message, E → \
                 M. With MSI, the first write after a read always needs a request.",
            ),
            Setting::AnswerInvalidations => tr!(
                self,
                "Stalled: an Inv that overtakes the data waits for it, as in the textbook. \
                 Answered (IS_D_I): the writer continues sooner, and the data serves only one \
                 read.",
            ),
            Setting::Capacity => tr!(
                self,
                "How many lines fit in a cache. A full cache evicts the least recently used line \
                 (LRU), and the next access to that line misses.",
            ),
            Setting::Lease => tr!(
                self,
                "How long a cache may use its copies without a renewal. After that, the home may \
                 reclaim them. A shorter lease detects a crash sooner but costs more messages. 0: \
                 no leases, so a crashed cache blocks its lines.",
            ),
            Setting::WriteBackWithin => tr!(
                self,
                "A modified line is written back within this time after its first write, so a \
                 crash loses only the most recent writes. 0: write back only when necessary.",
            ),
        }
    }

    pub(crate) fn cache_setting_value(self, setting: Setting, value: u64) -> String {
        match (setting, value) {
            (Setting::Exclusive, 0) => "MSI".to_owned(),
            (Setting::Exclusive, _) => "MESI".to_owned(),
            (Setting::AnswerInvalidations, 0) => tr!(self, "stalled").to_owned(),
            (Setting::AnswerInvalidations, _) => tr!(self, "answered (IS_D_I)").to_owned(),
            (Setting::Capacity, _) => {
                plural!(self, value, "{value} line", "{value} lines", context = "cache lines")
            }
            (Setting::Lease, 0) => tr!(self, "none", context = "no lease").to_owned(),
            (Setting::WriteBackWithin, 0) => tr!(self, "no bound").to_owned(),
            (Setting::Lease | Setting::WriteBackWithin, _) => format!("{value} ms"),
        }
    }

    /// Says which check does not apply while a setting has this value.
    pub(crate) fn cache_voids(self, setting: Setting, value: u64) -> Option<&'static str> {
        Some(match (setting, value) {
            (Setting::WriteBackWithin, 0) => tr!(
                self,
                "Without a bound, “Losses are bounded” is not reached: nothing is promised.",
            ),
            _ => return None,
        })
    }
}
