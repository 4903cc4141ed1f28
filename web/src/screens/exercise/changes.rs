//! Finds the steps that change the picture, so that stepping passes over heartbeats and polls.

use lockstep_core::lab::view::{MessageKind, message_kind};
use lockstep_core::lab::{Event, EventKind, Lab};
use lockstep_core::sim::run::Goal;

use crate::shared::run::Run;
use crate::shared::run::narration::is_notable;
use crate::shared::ui::kinds::{Group, is_routine, look};

/// The most steps that are searched in each direction.
const MAX_STEPS: u64 = 600;

/// Returns the number of steps to the next change, or the negative number to the previous one.
/// Where there is none, that is a single step.
pub(super) fn distance(run: &Run, is_forward: bool) -> i64 {
    let (mut session, now) = (run.session.clone(), run.session.steps());
    if is_forward {
        session.go(Goal::Steps(now + MAX_STEPS));
    }
    let first = if is_forward { now } else { now.saturating_sub(MAX_STEPS) };
    let events = session.events(first + 1, session.steps());
    let mut changes: Vec<&Event> = Vec::new();
    for step in events.chunk_by(|one, other| one.id.step() == other.id.step()) {
        let cause = &step[0];
        if cause.time_us <= run.until_us && step.iter().any(|it| is_seen(run.scene.lab, it)) {
            // A disk sync completes its node's last step, and has the same sentence.
            changes.pop_if(|last| cause.what == EventKind::Synced && last.node == cause.node);
            changes.push(cause);
        }
    }
    let mut steps = changes.iter().map(|cause| cause.id.step().cast_signed() - now.cast_signed());
    if is_forward { steps.next().unwrap_or(1) } else { steps.rfind(|it| *it < 0).unwrap_or(-1) }
}

fn is_seen(lab: Lab, event: &Event) -> bool {
    match &event.what {
        EventKind::Sent { message, .. }
        | EventKind::Delivered { message, .. }
        | EventKind::Lost { message, .. } => {
            // A declared lab borrows these kinds for their shapes alone.
            lab.manifest().is_some() || !is_periodic(message_kind(message))
        }
        EventKind::Chosen(_) => true,
        _ => is_notable(lab, event),
    }
}

fn is_periodic(kind: MessageKind) -> bool {
    is_routine(kind)
        || look(kind).group == Group::Beats
        || matches!(kind, MessageKind::Want | MessageKind::Ring)
}
