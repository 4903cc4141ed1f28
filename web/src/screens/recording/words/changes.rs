//! The texts about leader changes: their causes, the relevant settings and the remedies. The
//! English matches the command line's, in [`lockstep_core::recording::english`].

use lockstep_core::recording::{Change, Reason, Summary};

use crate::shared::words::{Language, say, tr};

impl Language {
    pub(in crate::screens::recording) fn change_reason(
        self,
        summary: &Summary,
        change: &Change,
    ) -> String {
        let leader = summary.name(change.leadership.node);
        let sentence = match change.reason {
            Reason::HandedOver(to) => {
                let successor = summary.name(to);
                say!(self, "{leader} handed its leadership over to {successor}.")
            }
            Reason::Removed => say!(self, "{leader} was removed from the cluster."),
            Reason::Fatal => say!(self, "{leader} ended with a fatal error."),
            Reason::Killed => say!(self, "{leader} was killed by a signal."),
            Reason::Stopped => say!(self, "{leader} stopped, and no line tells of a hand-over."),
            Reason::QuorumLost => {
                say!(self, "{leader} lost its quorum: it heard from no majority, and stepped down.")
            }
            Reason::Deposed(by) => {
                let rival = summary.name(by);
                say!(
                    self,
                    "{leader} was deposed by {rival}, which came with a higher term, as a member \
                     does that returns after campaigning alone.",
                )
            }
            Reason::Crashed => {
                say!(self, "{leader} was killed or crashed; it logged no stop, and started again.")
            }
            Reason::Silent => say!(
                self,
                "{leader} was killed, or its machine or network failed; its log ends without a \
                 stop, and the others lost it.",
            ),
            Reason::SlowDisk => say!(
                self,
                "a slow disk held up the heartbeats of {leader}; it logged a slow sync then.",
            ),
            Reason::Overloaded => say!(
                self,
                "{leader} was overloaded, paused or held up by its disk; it logged late heartbeats \
                 then.",
            ),
            Reason::Unheard => say!(
                self,
                "{leader} was paused or cut off; the others elected a leader before it noticed."
            ),
            Reason::Unknown => say!(self, "No line tells why the leadership of {leader} ended."),
        };
        if change.reason.is_inferred() { say!(self, "Inferred: {sentence}") } else { sentence }
    }

    pub(in crate::screens::recording) fn change_settings(
        self,
        summary: &Summary,
        it: &Change,
    ) -> String {
        let Some((node, settings)) = it.settings else {
            return say!(self, "No line states the timeouts or pre-vote.");
        };
        let (name, unknown) = (summary.name(node), tr!(self, "not logged"));
        let duration = |length_us| self.recorded_duration(length_us);
        let [election, heartbeat] = [settings.election_us, settings.heartbeat_us]
            .map(|length_us| length_us.map_or_else(|| unknown.to_owned(), duration));
        let pre_vote = match settings.has_pre_vote {
            Some(true) => tr!(self, "on", context = "state of pre-vote"),
            Some(false) => tr!(self, "off", context = "state of pre-vote"),
            None => unknown,
        };
        say!(
            self,
            "Settings of {name}: election timeout {election}, heartbeat {heartbeat}, pre-vote \
             {pre_vote}.",
        )
    }

    pub(in crate::screens::recording) fn change_cure(self, reason: Reason) -> Option<&'static str> {
        Some(match reason {
            Reason::HandedOver(_) | Reason::Removed | Reason::Stopped => {
                tr!(
                    self,
                    "A hand-over before a planned stop spares the wait for an election timeout.",
                )
            }
            Reason::Fatal | Reason::Killed | Reason::Crashed | Reason::Silent => {
                tr!(self, "A shorter election timeout replaces a dead leader sooner.")
            }
            Reason::QuorumLost | Reason::Unheard => {
                tr!(
                    self,
                    "No setting keeps a leader that reaches no majority: the majority must go on \
                     without it.",
                )
            }
            Reason::Deposed(_) => {
                tr!(self, "Pre-vote on all members keeps a returning one from raising the term.")
            }
            Reason::SlowDisk => {
                tr!(
                    self,
                    "The others replace a leader whose disk hangs. A faster disk avoids the \
                     election.",
                )
            }
            Reason::Overloaded => tr!(self, "A longer election timeout outlasts short delays."),
            Reason::Unknown => return None,
        })
    }
}
