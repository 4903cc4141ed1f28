//! The fields of the lock manager's trace events and payloads.

use lockstep_framework::lab::Names;
use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_kernel::process::NodeId;

use crate::protocol::Owner;
use crate::protocol::command::{Action, Command};
use crate::protocol::note::TraceEvent;
use crate::protocol::payload::{Access, Payload, Verdict};

/// Returns the display name of `owner`.
#[must_use]
pub fn owner_name(owner: Owner, names: Names) -> String {
    owner.node().map_or_else(|| owner.0.to_string(), |node| names.name(node).to_string())
}

/// Returns the fields of a trace event.
#[must_use]
pub fn note_fields(note: &TraceEvent, names: Names) -> Vec<Field> {
    let whose = |owner: &Owner| ("client", owner_name(*owner, names));
    let text = |name, value: &dyn std::fmt::Display| (name, value.to_string());
    match note {
        TraceEvent::Granted { owner, resource, mode, token } => vec![
            whose(owner),
            text("resource", resource),
            text("mode", &mode.name()),
            text("token", token),
        ],
        TraceEvent::Queued { owner, resource, mode, ahead } => vec![
            whose(owner),
            text("resource", resource),
            text("mode", &mode.name()),
            text("ahead", ahead),
        ],
        TraceEvent::Released { owner, resource } | TraceEvent::Downgraded { owner, resource } => {
            vec![whose(owner), text("resource", resource)]
        }
        TraceEvent::Refused { owner, refusal } => {
            vec![whose(owner), text("reason", &refusal.name())]
        }
        TraceEvent::TimedOut { owner }
        | TraceEvent::Expired { owner }
        | TraceEvent::Void { owner } => {
            vec![whose(owner)]
        }
        TraceEvent::Aborted { owner, cause } => vec![whose(owner), text("reason", &cause.name())],
        TraceEvent::DeadlockFound { length, victim } => {
            let victim = victim.map(|victim| ("victim", owner_name(victim, names)));
            [text("length", length)].into_iter().chain(victim).collect()
        }
        TraceEvent::Overtook { owner, before } => {
            vec![whose(owner), ("before", owner_name(*before, names))]
        }
        TraceEvent::Began { transaction, attempt } => {
            vec![text("transaction", transaction), text("attempt", attempt)]
        }
        TraceEvent::Ended { transaction } | TraceEvent::GaveUp { transaction } => {
            vec![text("transaction", transaction)]
        }
        TraceEvent::BackedOff { transaction, delay_us } => {
            vec![text("transaction", transaction), text("delay_us", delay_us)]
        }
        TraceEvent::Holds { resource, token } => {
            vec![text("resource", resource), text("token", token)]
        }
        TraceEvent::LostSession => Vec::new(),
        TraceEvent::Wrote { owner, resource, token }
        | TraceEvent::Read { owner, resource, token }
        | TraceEvent::SharedOnly { owner, resource, token }
        | TraceEvent::Unheard { owner, resource, token } => {
            vec![whose(owner), text("resource", resource), text("token", token)]
        }
        TraceEvent::UnknownResource { owner, resource } => {
            let reason = Verdict::UnknownResource.name();
            vec![whose(owner), text("resource", resource), text("reason", &reason)]
        }
        TraceEvent::Stale { owner, resource, token, seen } => {
            vec![whose(owner), text("resource", resource), text("token", token), text("seen", seen)]
        }
        TraceEvent::CycleGathered { length, victim } => {
            vec![text("length", length), ("victim", owner_name(*victim, names))]
        }
    }
}

/// Returns the message kind of a payload.
#[must_use]
pub const fn payload_kind(payload: &Payload) -> MessageKind {
    match payload {
        Payload::Access { .. } => MessageKind::Access,
        Payload::Judged { verdict, .. } if verdict.is_accepted() => MessageKind::Allowed,
        Payload::Judged { .. } => MessageKind::Barred,
        Payload::Issued { .. } => MessageKind::Issued,
    }
}

/// Returns the fields of a payload.
#[must_use]
pub fn payload_fields(payload: &Payload) -> Vec<Field> {
    let text = |name, value: &dyn std::fmt::Display| (name, value.to_string());
    match payload {
        Payload::Access { number, access } => {
            let Access { resource, token, writes, .. } = access;
            let writes = writes.map(|value| ("writes", value.to_string()));
            let fields =
                [text("request", number), text("resource", resource), text("token", token)];
            fields
                .into_iter()
                .chain(writes)
                .chain(access.sale.map(|sale| text("order", &sale.order)))
                .collect()
        }
        Payload::Judged { number, verdict } => {
            let detail = match verdict {
                Verdict::Read { value } => Some(("value", value.to_string())),
                Verdict::Stale { seen } => Some(("seen", seen.to_string())),
                Verdict::Unheard { told } => Some(("told", told.to_string())),
                Verdict::Wrote | Verdict::SharedOnly | Verdict::UnknownResource => None,
            };
            let fields = [text("request", number), text("verdict", &verdict.name())];
            fields.into_iter().chain(detail).collect()
        }
        Payload::Issued { resource, token } => {
            vec![text("resource", resource), text("token", token)]
        }
    }
}

/// Describes a command of the log, with the client that sent it or that it concerns.
#[must_use]
pub fn command_words(command: &Command, client: Option<NodeId>, names: Names) -> String {
    let name = |owner: &Owner| owner_name(*owner, names);
    match (&command.action, client) {
        (Action::Call(call), Some(client)) => format!("{} {}", names.name(client), call.ask),
        (Action::Call(call), None) => call.ask.to_string(),
        (Action::Expire { owner, .. }, _) => format!("expire {}", name(owner)),
        (Action::TimeOut { owner, .. }, _) => format!("time out {}", name(owner)),
        (Action::Abort { owner, .. }, _) => format!("abort {}", name(owner)),
        (Action::Overtake { owner, before, .. }, _) => {
            format!("{} overtakes {}", name(owner), name(before))
        }
    }
}
