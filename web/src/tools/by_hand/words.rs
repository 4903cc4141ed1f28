//! The texts of the inboxes.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::MessageView;
use lockstep_core::raft::participant::Timer;

use crate::shared::words::{Language, say, tr, words};
use crate::tools::by_hand::timers::Alarm;

/// Says what a tap on a message does.
#[must_use]
pub fn hint(language: Language) -> &'static str {
    tr!(language, "Tap a message to deliver it, or × to drop it.")
}

/// Returns the text on a timer's button.
pub(super) fn alarm(language: Language, alarm: Alarm) -> String {
    if let Some(name) = alarm.name {
        return name.to_owned();
    }
    let (layer, timer) = alarm.timer.split();
    let text = match timer {
        Timer::Election | Timer::RequestTimeout | Timer::Silence => {
            tr!(language, "Time out", context = "fire a timer")
        }
        Timer::Heartbeat if alarm.is_candidate && layer == 0 => {
            tr!(language, "Ask again", context = "for votes")
        }
        // A lab without heartbeats may use this timer for other periodic work.
        Timer::Heartbeat => {
            words(alarm.lab).timer(language, timer).unwrap_or(tr!(language, "Heartbeat"))
        }
        Timer::Retry => tr!(language, "Retry", context = "fire a timer"),
        Timer::Load => tr!(language, "Next request"),
        Timer::Duty => tr!(language, "Leader task"),
        Timer::Work => tr!(language, "Go on", context = "fire a timer"),
        Timer::Renewal => tr!(language, "Renew", context = "a lease"),
        Timer::Retransmission => tr!(language, "Send again"),
        Timer::Probe | Timer::Lodged(_) => tr!(language, "Probe"),
        Timer::OtherProbe => "Lifeguard",
    };
    match alarm.timer.name().split_once('_').filter(|_| layer > 0) {
        Some((layer, _)) => language.with_aside(&text, &layer),
        None if alarm.is_twin => say!(language, "{text} (copy 2)"),
        None => text.to_owned(),
    }
}

/// Returns the accessible name of a timer's button, which begins with its visible text.
pub(super) fn alarm_name(language: Language, node: NodeName, it: Alarm) -> String {
    let (text, timer) =
        (alarm(language, it), it.name.map_or(language.timer(it.timer), |_| tr!(language, "timer")));
    // Translators: {text} is a button's label. {timer} is such as "election timer".
    say!(language, "{text}: {node}'s {timer}")
}

/// Returns the accessible names of the buttons that deliver and drop a message labelled `text`.
pub(super) fn message_names(language: Language, text: &str, message: &MessageView) -> [String; 2] {
    let MessageView { from, to, .. } = message;
    [
        say!(language, "Deliver {text} from {from} to {to}"),
        say!(language, "Drop {text} from {from} to {to}"),
    ]
}

/// Returns the accessible name of the button that unfolds `hidden` messages and timers.
pub(super) fn more_name(language: Language, hidden: usize, node: Option<NodeName>) -> String {
    match node {
        Some(name) => say!(language, "+{hidden} at {name}"),
        None => say!(language, "+{hidden} at other nodes"),
    }
}
