//! Views of messages in flight.

use lockstep_kernel::network::MessageId;
use lockstep_kernel::world::Flight;
use serde::Serialize;

pub use super::kind::MessageKind;
use crate::lab::cluster::members::content;
use crate::lab::machine::{AnyStateMachine, Payload};
use crate::lab::{MessageName, Names, NodeName};
use crate::raft::log::Term;
use crate::raft::message::{AppendResult, Message, Reply};
use crate::registry::view::AnyMessageView;

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct MessageView {
    /// Its identifier in the kernel.
    #[serde(skip)]
    pub id: MessageId,
    /// Its name.
    pub name: MessageName,
    /// The sender.
    pub from: NodeName,
    /// The receiver.
    pub to: NodeName,
    /// Its kind.
    #[serde(skip)]
    pub kind: MessageKind,
    /// The name of that kind in the message's lab.
    #[serde(rename = "kind")]
    pub kind_name: &'static str,
    /// The number of log entries that it carries.
    pub entries: u64,
    /// Its term, if it carries one.
    pub term: Option<Term>,
    /// The send time, in microseconds.
    pub sent_us: u64,
    /// The arrival time, in microseconds, unless it is lost.
    pub due_us: u64,
    /// The time of its loss, in microseconds, if it will be lost.
    pub breaks_us: Option<u64>,
    /// Whether it is held.
    pub held: bool,
    /// The time since which it has been held, in microseconds.
    pub held_us: Option<u64>,
    /// The lab-specific details, if any.
    #[serde(flatten)]
    pub own: Option<AnyMessageView>,
}

/// Returns the kind of a message.
#[must_use]
pub fn message_kind(message: &Message<AnyStateMachine>) -> MessageKind {
    match message {
        Message::RequestVote { .. } => MessageKind::VoteRequest,
        Message::Vote { granted: true, .. } => MessageKind::VoteGranted,
        Message::Vote { granted: false, .. } => MessageKind::VoteRefused,
        Message::AppendEntries { entries, .. } if entries.is_empty() => MessageKind::Heartbeat,
        Message::AppendEntries { .. } => MessageKind::Entries,
        Message::Appended { result: AppendResult::Matched(_), .. } => MessageKind::Accepted,
        Message::Appended { .. } => MessageKind::Refused,
        Message::Request { .. } => MessageKind::Request,
        Message::Answer { reply: Reply::Applied(_), .. } => MessageKind::Answer,
        Message::Answer { reply: Reply::NotLeader(_), .. } => MessageKind::Redirect,
        Message::PreVote { .. } => MessageKind::PreVoteRequest,
        Message::PreVoteAnswer { granted: true, .. } => MessageKind::PreVoteGranted,
        Message::PreVoteAnswer { granted: false, .. } => MessageKind::PreVoteRefused,
        Message::InstallSnapshot { .. } => MessageKind::Snapshot,
        Message::TimeoutNow { .. } => MessageKind::TimeoutNow,
        Message::Payload(payload) => payload.kind(),
        Message::TimedHeartbeat { .. } => MessageKind::Heartbeat,
        Message::Echo { .. } => MessageKind::Accepted,
    }
}

/// Returns the name that the kind of a message has in its lab.
#[must_use]
pub fn message_kind_name(message: &Message<AnyStateMachine>) -> &'static str {
    match message {
        Message::Payload(Payload::Declared(packet)) => packet.kind().name,
        _ => message_kind(message).name(),
    }
}

impl MessageView {
    /// Describes a message that is neither held nor lost. `times_us` are those of its sending and
    /// its arrival.
    #[must_use]
    pub fn of(
        id: MessageId,
        message: &Message<AnyStateMachine>,
        times_us: (u64, u64),
        names: Names,
    ) -> Self {
        let name = names.message(id);
        let entries = match message {
            Message::AppendEntries { entries, .. } => entries.len() as u64,
            _ => 0,
        };
        Self {
            id,
            name,
            from: name.from,
            to: name.to,
            kind: message_kind(message),
            kind_name: message_kind_name(message),
            entries,
            term: message.term(),
            sent_us: times_us.0,
            due_us: times_us.1,
            breaks_us: None,
            held: false,
            held_us: None,
            own: match message {
                Message::Payload(payload) => payload.lab().runtime().message(payload, names),
                _ => None,
            },
        }
    }
}

pub(super) fn message_view(flight: &Flight<Message<AnyStateMachine>>, names: Names) -> MessageView {
    MessageView {
        breaks_us: flight.breaks.map(|(time_us, _)| time_us),
        held: flight.held_us.is_some(),
        held_us: flight.held_us,
        ..MessageView::of(flight.id, &flight.message, (flight.sent_us, flight.due_us), names)
    }
}

fn round_field(round: u64) -> Option<(&'static str, String)> {
    (round > 0).then(|| ("round", round.to_string()))
}

/// Returns the fields of a message, named as in figures 2 and 13 of the Raft paper.
#[must_use]
pub fn message_fields(
    message: &Message<AnyStateMachine>,
    names: Names,
) -> Vec<(&'static str, String)> {
    let text = |value: &dyn std::fmt::Display| value.to_string();
    match message {
        Message::RequestVote { term, last_log_index, last_log_term, transfer } => {
            let mut fields = vec![
                ("term", text(term)),
                ("lastLogIndex", text(last_log_index)),
                ("lastLogTerm", text(last_log_term)),
            ];
            fields.extend(transfer.then(|| ("leadershipTransfer", text(transfer))));
            fields
        }
        Message::PreVote { term, last_log_index, last_log_term } => vec![
            ("term", text(term)),
            ("lastLogIndex", text(last_log_index)),
            ("lastLogTerm", text(last_log_term)),
        ],
        Message::PreVoteAnswer { term, request_term, granted } => vec![
            ("term", text(term)),
            ("requestTerm", text(request_term)),
            ("voteGranted", text(granted)),
        ],
        Message::InstallSnapshot { term, snapshot, round } => {
            let mut fields = vec![
                ("term", text(term)),
                ("lastIncludedIndex", text(&snapshot.base.index)),
                ("lastIncludedTerm", text(&snapshot.base.term)),
                ("configuration", text(&snapshot.base.configuration)),
                ("sessions", text(&snapshot.sessions.iter().count())),
            ];
            fields.extend(round_field(*round));
            fields
        }
        Message::TimeoutNow { term } => vec![("term", text(term))],
        Message::TimedHeartbeat { term, number, sent_us, .. }
        | Message::Echo { term, number, sent_us } => {
            let mut fields =
                vec![("term", text(term)), ("number", text(number)), ("sentMicros", text(sent_us))];
            if let Message::TimedHeartbeat { timeout_us: timeout_us @ 1.., .. } = message {
                fields.push(("timeoutMicros", text(timeout_us)));
            }
            fields
        }
        Message::Payload(payload) => payload.lab().runtime().fields(payload, names),
        Message::Vote { term, granted, .. } => {
            vec![("term", text(term)), ("voteGranted", text(granted))]
        }
        Message::AppendEntries { .. } => entries_fields(message, names),
        Message::Appended { term, result, round } => appended_fields(*term, result, *round),
        Message::Request { request, attempt, command } => {
            vec![("request", text(request)), ("attempt", text(attempt)), ("command", text(command))]
        }
        Message::Answer { request, reply, .. } => {
            let mut fields = vec![("request", text(request))];
            match reply {
                Reply::Applied(answer) => fields.push(("answer", text(answer))),
                Reply::NotLeader(leader) => {
                    let leader = leader.map_or("—".into(), |leader| text(&names.name(leader)));
                    fields.push(("leader", leader));
                }
            }
            fields
        }
    }
}

fn entries_fields(message: &Message<AnyStateMachine>, names: Names) -> Vec<(&'static str, String)> {
    let Message::AppendEntries {
        term,
        previous_index,
        previous_term,
        entries,
        leader_commit,
        round,
    } = message
    else {
        return Vec::new();
    };
    let text = |value: &dyn std::fmt::Display| value.to_string();
    let entries: Vec<String> =
        entries.iter().map(|entry| format!("{}@{}", content(entry, names), entry.term)).collect();
    let mut fields = vec![
        ("term", text(term)),
        ("prevLogIndex", text(previous_index)),
        ("prevLogTerm", text(previous_term)),
        ("entries", if entries.is_empty() { "—".into() } else { entries.join(", ") }),
        ("leaderCommit", text(leader_commit)),
    ];
    fields.extend(round_field(*round));
    fields
}

fn appended_fields(term: Term, result: &AppendResult, round: u64) -> Vec<(&'static str, String)> {
    let text = |value: &dyn std::fmt::Display| value.to_string();
    let mut fields = vec![("term", text(&term))];
    match result {
        AppendResult::Matched(index) => {
            fields.extend([("success", "true".into()), ("matchIndex", text(index))]);
        }
        AppendResult::Stale => fields.push(("success", "false".into())),
        AppendResult::Conflict { previous_index, term, index } => {
            fields.extend([("success", "false".into()), ("prevLogIndex", text(previous_index))]);
            fields.extend(term.map(|term| ("conflictTerm", text(&term))));
            fields.push(("conflictIndex", text(index)));
        }
    }
    fields.extend(round_field(round));
    fields
}
