//! The headline after a move in the Raft lab.
//!
//! - `request`: the outcome of a write or a read;
//! - `fault`: the leader after a fault, or after its end;
//! - `logs`: the entries that a move has overwritten, copied or committed;
//! - `news`: refused votes, snapshots, and changes of members.

mod fault;
mod logs;
mod news;
mod request;

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::view::ServerView;
use lockstep_core::lab::{Choice, LabView, TraceEvent};

use crate::labs::fault_words;
use crate::labs::play::{Answer, Claim, Moved};
use crate::labs::raft::reach::{Reach, has_majority, majority_leader, minority_leader, running};
use crate::shared::words::{Language, say};

/// Says what has come of a move.
pub(super) fn answer(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    // The view has only one of a liar's two copies.
    if !moved.now.liars.is_empty() {
        return None;
    }
    match moved.choices.last()? {
        Choice::Operate { node, operation: AnyRequest::Store(_) } => {
            request::answer(language, moved, *node)
        }
        choice => fault_words::lone_client(language, moved)
            .or_else(|| fault::answer(language, moved, choice)),
    }
}

/// Tells whether a fault or its end has deposed a leader, and whether a snapshot was installed.
pub(super) fn facts(moved: &Moved<'_>) -> Vec<u64> {
    let [was, is] =
        [moved.before, moved.now].map(|it| majority_leader(it).map(|it| it.current_term));
    let is_request = matches!(moved.choices.last(), Some(Choice::Operate { .. }));
    let snapshot =
        moved.find(|_, note| matches!(note, TraceEvent::SnapshotInstalled { .. }).then_some(()));
    [!is_request && was.is_some() && was != is, snapshot.is_some()].map(u64::from).into()
}

/// Describes a cluster that has a leader and empty logs.
pub(super) fn opening(language: Language, view: &LabView) -> Option<String> {
    let leader = majority_leader(view).filter(|_| view.last_index == 0)?.name;
    Some(say!(language, "The servers have elected {leader}. Write a value, or crash the leader."))
}

/// Tells whether each election timer that ran at the move has expired or has been reset.
fn have_timers_run(moved: &Moved<'_>) -> bool {
    moved.elapsed_us() > moved.session.config().election_max_us
}

/// Says that a leader reaches no majority.
fn too_few(language: Language, view: &LabView, leader: &ServerView) -> String {
    let (Reach { some, all, majority }, leader) = (Reach::of(view, leader), leader.name);
    say!(language, "{leader} reaches only {some} of {all} servers, and a majority is {majority}.")
}

/// Says why the cluster is stuck. Returns `None` if any server reaches a majority.
fn standstill(language: Language, view: &LabView) -> Option<Answer> {
    if running(view).any(|server| has_majority(view, server)) {
        return None;
    }
    let text = match running(view).next().map(|server| Reach::of(view, server)) {
        _ if let Some(leader) = minority_leader(view) => too_few(language, view, leader),
        None => say!(language, "No server is running."),
        Some(Reach { some, all, majority }) if view.cuts.is_empty() => say!(
            language,
            "Nobody leads: a majority is {majority}, with only {some} of {all} servers running.",
        ),
        Some(Reach { all, majority, .. }) => {
            say!(language, "Nobody leads: no server reaches a majority, {majority} of {all}.")
        }
    };
    Some(Answer::result(text).claiming(Claim::Serves(false)))
}
