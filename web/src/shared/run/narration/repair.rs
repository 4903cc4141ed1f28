//! The steps of Raft's log repair in words, with the terms and indexes that decide them.

use lockstep_core::lab::{Event, EventKind, TraceEvent};
use lockstep_core::raft::message::{AppendResult, Message};
use lockstep_core::raft::note::VoteRefusal;

use crate::shared::run::Run;
use crate::shared::words::{Language, say};

impl Run {
    /// Describes a follower's failed consistency check, its leader's reaction, or a vote that is
    /// refused for an old log. Returns `None` for other `events`, or if the view lacks the facts.
    pub(super) fn repair(
        &self,
        language: Language,
        event: &Event,
        events: &[Event],
    ) -> Option<String> {
        let is_refusal = matches!(
            event.what,
            EventKind::Noted(
                TraceEvent::RefusedEntries { .. }
                    | TraceEvent::RefusedVote { reason: VoteRefusal::StaleLog, .. }
            )
        );
        let mut step = events.iter().filter(|it| it.id.step() == event.id.step());
        let is_delivery = |it: &&Event| matches!(it.what, EventKind::Delivered { .. });
        let cause = if is_refusal { step.find(is_delivery)? } else { event };
        let EventKind::Delivered { id, message, .. } = &cause.what else { return None };
        let server = self.scene.view.servers.get(event.node.index())?;
        let (node, peer) = (server.name, self.session.names().name(id.from));
        match *message {
            Message::AppendEntries { previous_index: index, previous_term: term, .. }
                if is_refusal =>
            {
                if index > server.last_index {
                    return Some(say!(
                        language,
                        "{node} refuses: it has no entry {index}, where {peer}'s has term {term}."
                    ));
                }
                let own = server.log.iter().find(|entry| entry.index == index)?.term;
                Some(say!(
                    language,
                    "{node} refuses: its entry {index} has term {own}, and {peer}'s has term \
                     {term}.",
                ))
            }
            Message::RequestVote { last_log_index: 1.., last_log_term: term, .. } if is_refusal => {
                let own = server.last_term;
                Some(match own == term {
                    true => say!(
                        language,
                        "{node} refuses: both logs end in term {term}, and {peer}'s is shorter.",
                    ),
                    false => say!(
                        language,
                        "{node} refuses: {peer}'s last entry has term {term}; {node}'s has term \
                         {own}.",
                    ),
                })
            }
            Message::Appended { result: AppendResult::Conflict { previous_index, .. }, .. } => {
                let index = server.peers.iter().find(|it| it.name == peer)?.next_index;
                // The leader ignores a refusal that is out of date, and then sends nothing.
                let retries = step.any(|it| matches!(it.what, EventKind::Sent { .. }));
                (retries && index <= previous_index).then(|| {
                    say!(language, "{node} backs up: its nextIndex for {peer} is now {index}.")
                })
            }
            _ => None,
        }
    }
}
