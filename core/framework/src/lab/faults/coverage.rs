//! Coverage: counts how often runs take the rare branches of the protocol and the kernel.
//!
//! Random runs prove little about code that they never reach. Line coverage says less than which
//! *case* occurred: a snapshot arrived late, a membership change was refused because another was in
//! progress, a message was lost on a cut link. A run's events identify these cases, so a run is
//! counted by replaying it with events enabled, and the hot path counts nothing.

use std::collections::BTreeMap;

use lockstep_kernel::run::Goal;

use super::Lab;
use super::own::FaultModel;
use super::trial::Trial;
use crate::lab::view::messages::message_kind;
use crate::lab::{Event, EventKind, TraceEvent};
use crate::raft::message::Message;

/// The number of times each branch was taken, by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coverage {
    lab: Lab,
    counts: BTreeMap<&'static str, u64>,
}

impl Default for Coverage {
    /// Returns zero counts for the Raft lab.
    fn default() -> Self {
        Self::of(Lab::Raft)
    }
}

impl Coverage {
    /// Returns zero counts for a lab's branches. The Raft lab counts those of Raft and the kernel;
    /// every other lab counts its own.
    #[must_use]
    pub fn of(lab: Lab) -> Self {
        let counts = lab.fault_model().branches().iter().map(|branch| (*branch, 0)).collect();
        Self { lab, counts }
    }

    /// Counts the branches that a run takes.
    pub fn count(&mut self, trial: &Trial) {
        let mut run = trial.config.begin(trial.seed, true);
        loop {
            for event in run.world.take_events() {
                self.count_event(&event);
            }
            if run.step(&trial.choices, Goal::Moment(trial.end)).is_none() {
                return;
            }
        }
    }

    fn count_event(&mut self, event: &Event) {
        if let Some(branch) = branch(event, self.lab.fault_model())
            && let Some(count) = self.counts.get_mut(branch)
        {
            *count += 1;
        }
    }

    /// Adds the counts of `other`.
    pub fn add(&mut self, other: &Self) {
        for (branch, count) in other.iter() {
            *self.counts.entry(branch).or_default() += count;
        }
    }

    /// Returns each branch with its count, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, u64)> {
        self.counts.iter().map(|(branch, count)| (*branch, *count))
    }

    /// Returns the branches that were never taken.
    pub fn missing(&self) -> impl Iterator<Item = &'static str> {
        self.iter().filter(|(_, count)| *count == 0).map(|(branch, _)| branch)
    }
}

/// The branches of Raft and the kernel that are counted.
pub const BRANCHES: [&str; 72] = [
    "became_candidate",
    "became_follower",
    "became_leader",
    "became_pre_candidate",
    "caught_up",
    "change_began",
    "change_committed",
    "committed",
    "copy_arrived",
    "did_not_count",
    "fell_behind",
    "gave_up",
    "ignored:down",
    "ignored:not_paused",
    "ignored:paused",
    "ignored:unwilling",
    "ignored:up",
    "left_cluster",
    "lost:chance",
    "lost:choice",
    "lost:cut",
    "lost:down",
    "lost_touch",
    "message:accepted",
    "message:answer",
    "message:entries",
    "message:heartbeat",
    "message:pre_vote_granted",
    "message:pre_vote_refused",
    "message:pre_vote_request",
    "message:redirect",
    "message:refused",
    "message:request",
    "message:snapshot",
    "message:timeout_now",
    "message:vote_granted",
    "message:vote_refused",
    "message:vote_request",
    "pre_voted",
    "queued",
    "read_held",
    "read_served:lease",
    "read_served:round",
    "redirected",
    "refused_entries",
    "refused_pre_vote:hears_leader",
    "refused_pre_vote:old_term",
    "refused_pre_vote:stale_log",
    "refused_vote:hears_leader",
    "refused_vote:old_term",
    "refused_vote:stale_log",
    "refused_vote:voted",
    "retried",
    "skipped",
    "snapshot_ignored",
    "snapshot_installed:kept",
    "snapshot_installed:whole",
    "snapshot_sent",
    "snapshot_taken",
    "stored",
    "stream_broken",
    "transfer_began",
    "transfer_given_up",
    "transfer_sent",
    "truncated",
    "unwilling:impossible",
    "unwilling:no_change",
    "unwilling:not_leader",
    "unwilling:nothing_committed",
    "unwilling:too_many",
    "unwilling:under_way",
    "voted",
];

/// Returns the branch that an event belongs to.
fn branch(event: &Event, own: &dyn FaultModel) -> Option<&'static str> {
    match &event.what {
        EventKind::Noted(TraceEvent::Own(note)) => own.note(note),
        EventKind::Noted(note) => note_branch(note, own),
        EventKind::Delivered { id, .. } if id.copy > 0 => Some("copy_arrived"),
        EventKind::Delivered { message, .. } => {
            let told =
                if let Message::Payload(payload) = message { own.message(payload) } else { None };
            told.or_else(|| own.branch("message", message_kind(message).name()))
        }
        EventKind::Lost { reason, .. } => own.branch("lost", reason.name()),
        EventKind::Queued => Some("queued"),
        EventKind::Ignored(_, refusal) => own.branch("ignored", refusal.name()),
        _ => None,
    }
}

/// Returns a trace event's branch: its name, followed by its case if it has several.
fn note_branch(note: &TraceEvent, own: &dyn FaultModel) -> Option<&'static str> {
    let case = match note {
        TraceEvent::RefusedVote { reason, .. } | TraceEvent::RefusedPreVote { reason, .. } => {
            reason.name()
        }
        TraceEvent::Unwilling { reason } => reason.name(),
        TraceEvent::SnapshotInstalled { kept, .. } => ["whole", "kept"][usize::from(*kept)],
        TraceEvent::ReadServed { lease, .. } => ["round", "lease"][usize::from(*lease)],
        // These occur constantly in nearly every run.
        TraceEvent::Proposed { .. } | TraceEvent::Applied { .. } => return None,
        TraceEvent::Invoked { .. } | TraceEvent::Completed { .. } => return None,
        _ => return Some(note.name()),
    };
    own.branch(note.name(), case)
}

/// Finds `group:name` in `branches`.
pub fn prefixed(branches: &[&'static str], group: &str, name: &str) -> Option<&'static str> {
    let mut all = branches.iter().copied();
    all.find(|branch| branch.split_once(':') == Some((group, name)))
}
