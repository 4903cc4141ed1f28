//! The causes of changes of leader, and the settings at that time.

use lockstep_words::{Translator, say};

use super::duration;
use crate::change::{Change, Reason};
use crate::summary::Summary;

/// Says in one sentence why a leadership has ended.
#[must_use]
pub fn reason(language: impl Translator, summary: &Summary, change: &Change) -> String {
    let leader = summary.name(change.leadership.node);
    let sentence = match change.reason {
        Reason::HandedOver(to) => {
            let successor = summary.name(to);
            say!(language, "{leader} handed its leadership over to {successor}.", leader, successor)
        }
        Reason::Removed => say!(language, "{leader} was removed from the cluster.", leader),
        Reason::Fatal => say!(language, "{leader} ended with a fatal error.", leader),
        Reason::Killed => say!(language, "{leader} was killed by a signal.", leader),
        Reason::Stopped => {
            say!(language, "{leader} stopped, and no line tells of a hand-over.", leader)
        }
        Reason::QuorumLost => say!(
            language,
            "{leader} lost its quorum: it heard from no majority, and stepped down.",
            leader
        ),
        Reason::Deposed(by) => {
            let rival = summary.name(by);
            say!(
                language,
                "{leader} was deposed by {rival}, which came with a higher term, as a member \
                 does that returns after campaigning alone.",
                leader,
                rival
            )
        }
        Reason::Crashed => say!(
            language,
            "{leader} was killed or crashed; it logged no stop, and started again.",
            leader
        ),
        Reason::Silent => say!(
            language,
            "{leader} was killed, or its machine or network failed; its log ends without a \
             stop, and the others lost it.",
            leader
        ),
        Reason::SlowDisk => say!(
            language,
            "a slow disk held up the heartbeats of {leader}; it logged a slow sync then.",
            leader
        ),
        Reason::Overloaded => say!(
            language,
            "{leader} was overloaded, paused or held up by its disk; it logged late heartbeats \
             then.",
            leader
        ),
        Reason::Unheard => say!(
            language,
            "{leader} was paused or cut off; the others elected a leader before it noticed.",
            leader
        ),
        Reason::Unknown => {
            say!(language, "No line tells why the leadership of {leader} ended.", leader)
        }
    };
    if change.reason.is_inferred() {
        say!(language, "Inferred: {sentence}", sentence)
    } else {
        sentence
    }
}

/// Names the timeouts and the pre-vote setting at the time of a change.
#[must_use]
pub fn settings(language: impl Translator, summary: &Summary, change: &Change) -> String {
    let Some((node, settings)) = change.settings else {
        return say!(language, "No line states the timeouts or pre-vote.");
    };
    let (name, unknown) = (summary.name(node), say!(language, "not logged"));
    let [election, heartbeat] = [settings.election_us, settings.heartbeat_us]
        .map(|length_us| length_us.map_or_else(|| unknown.clone(), |it| duration(language, it)));
    let pre_vote = match settings.has_pre_vote {
        Some(true) => say!(language, "on", context = "state of pre-vote"),
        Some(false) => say!(language, "off", context = "state of pre-vote"),
        None => unknown,
    };
    say!(
        language,
        "Settings of {name}: election timeout {election}, heartbeat {heartbeat}, pre-vote \
         {pre_vote}.",
        name,
        election,
        heartbeat,
        pre_vote
    )
}
