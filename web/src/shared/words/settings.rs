//! The names, trade-offs and values of settings.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::raft::setting::Setting;

use crate::shared::words::{Language, plural, tr, words};

impl Language {
    #[must_use]
    pub fn setting(self, setting: AnySetting) -> &'static str {
        words(setting.lab()).setting(self, setting)[0]
    }

    /// Describes a setting's trade-off.
    #[must_use]
    pub fn setting_effect(self, setting: AnySetting) -> &'static str {
        words(setting.lab()).setting(self, setting)[1]
    }

    #[must_use]
    pub fn setting_value(self, setting: AnySetting, value: u64) -> String {
        words(setting.lab()).setting_value(self, setting, value)
    }

    /// Says which check does not apply while a setting has this value. The text is empty if all
    /// apply.
    #[must_use]
    pub fn voids(self, setting: AnySetting, value: u64) -> &'static str {
        words(setting.lab()).voids(self, setting, value).unwrap_or_default()
    }

    pub(crate) fn raft_setting(self, setting: Setting) -> &'static str {
        match setting {
            Setting::PreVote => tr!(self, "Pre-vote"),
            Setting::CheckQuorum => tr!(self, "Check quorum"),
            Setting::BlankEntry => tr!(self, "No-op on election"),
            Setting::JointConsensus => tr!(self, "Joint consensus"),
            Setting::CatchUp => tr!(self, "Catch up first"),
            Setting::SnapshotEvery => tr!(self, "Snapshot every"),
            Setting::Pipeline => tr!(self, "Batches in flight"),
            Setting::Reads => tr!(self, "Reads"),
            Setting::Sessions => tr!(self, "Client sessions"),
            Setting::TunedTimeouts => tr!(self, "Tuned timeouts"),
            Setting::Retries => tr!(self, "Client retries"),
        }
    }

    pub(crate) fn raft_setting_effect(self, setting: Setting) -> &'static str {
        match setting {
            Setting::PreVote => tr!(
                self,
                "A server that was cut off does not disrupt the cluster when it rejoins. Elections \
                 take one more round (diss. §9.6).",
            ),
            Setting::CheckQuorum => tr!(
                self,
                "An isolated leader steps down, and servers grant no votes while they hear from a \
                 leader. Slow replies can make a leader step down needlessly (diss. §6.2).",
            ),
            Setting::BlankEntry => tr!(
                self,
                "A new leader commits entries from earlier terms right away. Costs one entry per \
                 term (§8).",
            ),
            Setting::JointConsensus => tr!(
                self,
                "Changes any number of members at once, using both old and new majorities. Off: \
                 one server at a time (diss. §4.3, §4.1).",
            ),
            Setting::CatchUp => tr!(
                self,
                "A new server copies the log before it votes, so commits don't wait for it. Costs \
                 one more entry (diss. §4.2.1).",
            ),
            Setting::SnapshotEvery => tr!(
                self,
                "Takes a snapshot after this many entries to keep the log short. A lagging \
                 follower gets the whole state. 0: never (diss. §5.1).",
            ),
            Setting::Pipeline => tr!(
                self,
                "More batches in flight are faster over slow links, but more must be resent when \
                 one is lost (diss. §10.2.2).",
            ),
            Setting::Reads => tr!(
                self,
                "Each option is cheaper than the one before, but a lease relies on clocks (diss. \
                 §6.4), and a local read may be stale.",
            ),
            Setting::Sessions => tr!(
                self,
                "A duplicate command is applied only once. Costs a replicated session table (diss. \
                 §6.3).",
            ),
            Setting::TunedTimeouts => tr!(
                self,
                "Election timeouts follow the measured round trips, so a crash is noticed sooner. \
                 Costs more heartbeats, and needless elections when the network slows down. \
                 Includes PreVote (Dynatune).",
            ),
            Setting::Retries => tr!(
                self,
                "Fewer outcomes stay unknown, but without sessions a command may be applied twice.",
            ),
        }
    }

    pub(crate) fn raft_voids(self, setting: Setting, value: u64) -> Option<&'static str> {
        Some(match (setting, value) {
            (Setting::Sessions, 0) => {
                tr!(self, "∅ When off, session exactness is not applicable.")
            }
            (Setting::Reads, 3) => tr!(
                self,
                "∅ With local reads, read freshness and linearizability are not applicable.",
            ),
            (Setting::CheckQuorum, 0) => tr!(
                self,
                "∅ When off, leader stickiness (and, with a lease, read freshness) is not \
                 applicable.",
            ),
            (Setting::TunedTimeouts, 1) => {
                tr!(self, "∅ When on, read freshness is not applicable with a lease.")
            }
            _ => return None,
        })
    }

    pub(crate) fn raft_setting_value(self, setting: Setting, value: u64) -> String {
        match (setting, value) {
            (Setting::Reads, 0) => tr!(self, "through the log").to_owned(),
            (Setting::Reads, 1) => "ReadIndex".to_owned(),
            (Setting::Reads, 2) => tr!(self, "lease").to_owned(),
            (Setting::Reads, _) => tr!(self, "local", context = "value of a setting").to_owned(),
            (Setting::SnapshotEvery, 0) => {
                tr!(self, "never", context = "value of a setting").to_owned()
            }
            (Setting::SnapshotEvery, _) => {
                plural!(self, value, "{value} entry", "{value} entries")
            }
            (Setting::Pipeline, _) => value.to_string(),
            (_, 0) => tr!(self, "off", context = "value of a setting").to_owned(),
            _ => tr!(self, "on", context = "value of a setting").to_owned(),
        }
    }

    /// Returns the heading of the form's settings.
    #[must_use]
    pub fn beyond(self) -> &'static str {
        tr!(self, "Protocol options")
    }

    /// Labels the button that turns all settings on, or back to the paper's core.
    #[must_use]
    pub fn all_settings(self, on: bool) -> &'static str {
        if on { tr!(self, "Everything on") } else { tr!(self, "The paper's §5 only") }
    }

    /// Returns the label and the help text of the number of initial members.
    #[must_use]
    pub fn voters(self) -> [&'static str; 2] {
        [
            tr!(self, "initial members"),
            tr!(
                self,
                "The other servers run and wait to be added. Leave empty to make all of them \
                 members.",
            ),
        ]
    }
}
