//! The names, trade-offs and values of the lock manager's settings.

use lockstep_core::labs::locks::protocol::policy::{Policy, Victim};
use lockstep_core::labs::locks::protocol::setting::Setting;

use crate::shared::words::{Language, say, tr};

impl Language {
    pub(crate) fn lock_setting(self, setting: Setting) -> &'static str {
        match setting {
            Setting::Policy => tr!(self, "Deadlock"),
            Setting::Victim => tr!(self, "Victim"),
            Setting::DetectEvery => tr!(self, "Detect cycles"),
            Setting::Overtaking => tr!(self, "Queue reordering"),
            Setting::Fencing => tr!(self, "Fencing"),
            Setting::Lease => tr!(self, "Session lease"),
            Setting::LongestWait => tr!(self, "Longest wait"),
        }
    }

    pub(crate) fn lock_setting_effect(self, setting: Setting) -> &'static str {
        match setting {
            Setting::Policy => tr!(
                self,
                "Detection lets clients wait and breaks any cycle. Prevention aborts early, often \
                 needlessly, so no cycle ever forms.",
            ),
            Setting::Victim => tr!(
                self,
                "The transaction to abort in a cycle. It loses its locks and retries. Applies only \
                 to detection.",
            ),
            Setting::DetectEvery => tr!(
                self,
                "A longer interval costs less, but deadlocks last longer. 0: whenever a client has \
                 to wait.",
            ),
            Setting::Overtaking => tr!(
                self,
                "Breaks a cycle caused by queue order without a victim: a shared request moves \
                 ahead of an exclusive one.",
            ),
            Setting::Fencing => tr!(
                self,
                "The store refuses a token older than one it has seen. With fencing off, a client \
                 paused past its lease can overwrite newer data.",
            ),
            Setting::Lease => tr!(
                self,
                "A session not renewed within this time expires and loses its locks. A short lease \
                 frees locks sooner, but mistakes slow clients for dead ones.",
            ),
            Setting::LongestWait => {
                tr!(self, "Under “timeout only”, a client that waits this long is aborted.")
            }
        }
    }

    pub(crate) fn lock_setting_value(self, setting: Setting, value: u64) -> String {
        let place = usize::try_from(value).unwrap_or(usize::MAX);
        match (setting, value) {
            (Setting::Policy, _) => {
                Policy::ALL.get(place).map_or("", |policy| self.policy(*policy)).to_owned()
            }
            (Setting::Victim, _) => {
                Victim::ALL.get(place).map_or("", |victim| self.victim(*victim)).to_owned()
            }
            (Setting::DetectEvery, 0) => tr!(self, "on every wait").to_owned(),
            (Setting::DetectEvery, _) => say!(self, "every {value} ms"),
            (Setting::Lease | Setting::LongestWait, _) => format!("{value} ms"),
            (Setting::Overtaking | Setting::Fencing, 0) => {
                tr!(self, "off", context = "value of a setting").to_owned()
            }
            (Setting::Overtaking | Setting::Fencing, _) => {
                tr!(self, "on", context = "value of a setting").to_owned()
            }
        }
    }

    fn policy(self, policy: Policy) -> &'static str {
        match policy {
            Policy::Detect => tr!(self, "detection"),
            Policy::WaitDie => "wait-die",
            Policy::WoundWait => "wound-wait",
            Policy::NoWait => tr!(self, "no-wait"),
            Policy::TimeOut => tr!(self, "timeout only"),
        }
    }

    fn victim(self, victim: Victim) -> &'static str {
        match victim {
            Victim::Youngest => tr!(self, "the youngest"),
            Victim::Oldest => tr!(self, "the oldest"),
            Victim::FewestLocks => tr!(self, "fewest locks"),
            Victim::LeastWork => tr!(self, "least work"),
        }
    }

    /// Says which check does not apply while a setting has this value.
    pub(crate) fn lock_voids(self, setting: Setting, value: u64) -> Option<&'static str> {
        Some(match (setting, value) {
            (Setting::Fencing, 0) => {
                tr!(self, "∅ With fencing off, “Mutual exclusion” is not applicable.")
            }
            (Setting::Policy, 1..) => {
                tr!(self, "∅ Without detection, “Deadlocks are broken” is not applicable.")
            }
            _ => return None,
        })
    }
}
