//! The protocol's last step in one sentence, with the rule that it followed.
//!
//! The sentence comes from a trace event, which a protocol records in the branch that it takes. A
//! step without one is described by its cause, such as a delivery. A disk write is never described:
//! it belongs to the step before it.

mod repair;

use std::borrow::Cow;
use std::cmp::Reverse;

use lockstep_core::lab::{Choice, Event, EventKind, Lab, Session, TraceEvent};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

use crate::shared::run::Run;
use crate::shared::run::rule::Rule;
use crate::shared::words::{Language, sentences, words};

/// The most steps that are searched for the protocol step before a row of disk syncs.
const MAX_STEPS_BACK: u64 = 24;
/// The most steps of one tap that are searched.
const MAX_STEPS_OF_TAP: u64 = 200;

/// A step in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narrated {
    /// The move that caused the step, if there was one, and then what the node did.
    pub sentence: String,
    /// The rule that the node followed.
    pub rule: Option<&'static str>,
    pub node: NodeId,
    /// Whether it names only an arrival or a timeout, because the protocol has noted no effect.
    pub is_bare: bool,
}

/// The rank of an event as a description of its step, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Cause,
    MinorNote,
    Note,
    /// A trace event of the lab's own protocol, which outranks those of the Raft below it.
    LabNote,
}

impl Weight {
    /// Returns `None` for an event that never describes a step.
    fn of(lab: Lab, event: &Event) -> Option<Self> {
        Some(match &event.what {
            EventKind::Synced | EventKind::Persisted | EventKind::Sent { .. } => return None,
            EventKind::Chosen(_) | EventKind::Noted(TraceEvent::Invoked { .. }) => return None,
            EventKind::Noted(_) if Rule::cited(lab, event).is_some_and(Rule::is_minor) => {
                Self::MinorNote
            }
            EventKind::Noted(TraceEvent::Own(own)) if words(lab).is_minor(own) => Self::MinorNote,
            EventKind::Noted(TraceEvent::Own(_)) if lab.has_raft() => Self::LabNote,
            EventKind::Noted(_) => Self::Note,
            _ => Self::Cause,
        })
    }
}

/// Tells whether an event is a trace event that does not merely accompany others.
pub(crate) fn is_notable(lab: Lab, event: &Event) -> bool {
    Weight::of(lab, event) >= Some(Weight::Note)
}

impl Run {
    /// Tells whether the run rests right after a step or a move, and not just at some time.
    #[must_use]
    pub fn rests_at_step(&self) -> bool {
        let moment = self.scene.moment;
        // A step may happen at the very time that was sought.
        let is_sought = self.player.has_sought(moment.time_us, self.session.revision());
        !self.is_moving() && !is_sought && (1..u32::MAX).contains(&moment.taken)
    }

    /// Describes the last step of the protocol, and the disk syncs that have followed it.
    #[must_use]
    pub fn last_step(&self, language: Language) -> Option<Narrated> {
        self.narrate(language, &self.last_events())
    }

    /// Describes the most telling step of the tap that was made at this moment.
    #[must_use]
    pub fn step_of_tap(&self, language: Language, at: Moment) -> Option<Narrated> {
        self.narrate(language, &self.events_of_tap(at))
    }

    /// Lists the rules that have fired in the last step of the protocol, each with its node.
    #[must_use]
    pub fn fired_rules(&self) -> Vec<(Rule, NodeId)> {
        let mut fired = Vec::new();
        for event in &*self.last_events() {
            let rule = Rule::of(self.scene.lab, event).map(|rule| (rule, event.node));
            fired.extend(rule.filter(|rule| !fired.contains(rule)));
        }
        fired
    }

    /// Tells whether the run plays, or is on its way to another moment.
    const fn is_moving(&self) -> bool {
        self.player.is_moving() || self.session.is_travelling()
    }

    /// Returns the events since the last step that was no disk sync. A run that plays does not look
    /// back, because that could take a replay in every frame.
    pub(crate) fn last_events(&self) -> Cow<'_, [Event]> {
        let is_sync = |event: &Event| event.what == EventKind::Synced;
        let is_moving = self.is_moving();
        // By hand, one tap can take many steps.
        let tap = (self.scene.view.manual && !is_moving).then(|| self.session.moves());
        if let Some(tap) = tap.into_iter().flatten().rfind(|it| it.at < self.scene.moment) {
            return Cow::Owned(self.events_of_tap(tap.at));
        }
        if is_moving || !self.scene.events.first().is_some_and(is_sync) {
            return Cow::Borrowed(&self.scene.events);
        }
        let last = self.scene.steps();
        let mut events = self.session.events(last.saturating_sub(MAX_STEPS_BACK).max(1), last);
        let is_start = |event: &Event| event.id.ordinal() == 0 && !is_sync(event);
        Cow::Owned(events.split_off(events.iter().rposition(is_start).unwrap_or(0)))
    }

    /// Returns the events from a tap up to the cursor.
    fn events_of_tap(&self, at: Moment) -> Vec<Event> {
        let (before, last) = (self.session.steps_before(self.scene.branch, at), self.scene.steps());
        self.session.events(before.max(last.saturating_sub(MAX_STEPS_OF_TAP)) + 1, last)
    }

    /// Describes the weightiest event. Among equals, that is the first one of the latest step.
    fn narrate(&self, language: Language, events: &[Event]) -> Option<Narrated> {
        let lab = self.scene.lab;
        let weighed = events.iter().enumerate().filter_map(|(index, event)| {
            let rank = (Weight::of(lab, event)?, event.id.step(), Reverse(index));
            let repair = self.repair(language, event, events);
            Some((rank, event, repair.or_else(|| self.sentence(language, event))?))
        });
        let best = weighed.max_by_key(|(rank, ..)| *rank);
        let has_note = best.as_ref().is_some_and(|((weight, ..), ..)| *weight > Weight::Cause);
        // The effect of a delivery, or of a timer that was fired, says more than the move does.
        let chosen = events.iter().rev().find_map(|event| match &event.what {
            EventKind::Chosen(Choice::Deliver(_) | Choice::Fire { .. }) if best.is_some() => None,
            EventKind::Chosen(choice) => Some((event.node, self.attributed(language, choice))),
            _ => None,
        });
        let Some((_, event, effect)) = best.filter(|_| has_note || chosen.is_none()) else {
            return chosen.map(|(node, sentence)| Narrated {
                sentence,
                rule: None,
                node,
                is_bare: false,
            });
        };
        let rule = if has_note {
            Rule::cited(lab, event)
        } else {
            let step = events.iter().filter(|other| other.id.step() == event.id.step());
            step.filter_map(|other| Rule::cited(lab, other)).find(|rule| !rule.is_disk_write())
        };
        let rule = rule.filter(|rule| matches!(rule, Rule::Raft(_)) || !has_bug(&self.session));
        Some(Narrated {
            is_bare: !has_note,
            sentence: match chosen {
                Some((_, chosen)) => sentences([chosen, effect]),
                None => effect,
            },
            rule: rule.map(|rule| rule.text(language)),
            node: event.node,
        })
    }

    /// Describes an event. An answer to a client is named, while it is that client's last one.
    fn sentence(&self, language: Language, event: &Event) -> Option<String> {
        if let EventKind::Noted(TraceEvent::Completed { request }) = event.what
            && let Some(client) = self.scene.view.clients.iter().find(|it| it.node == event.node)
            && let Some(operation) = client.last.as_ref().filter(|last| last.request == request)
        {
            return Some(language.answer_received(operation));
        }
        language.event(self.session.names(), event).filter(|sentence| !sentence.is_empty())
    }
}

/// Tells whether a run plants a bug. Raft's trace events say whether they kept their rule, but
/// those of other labs do not, so none of their rules is given as a reason then.
pub(crate) fn has_bug(session: &Session) -> bool {
    session.config().all_bugs().next().is_some()
        || session.choices().iter().any(|(_, choice)| matches!(choice, Choice::Plant { .. }))
}

#[cfg(test)]
mod tests;
