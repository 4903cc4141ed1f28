//! Leaders that have entries to commit, and commit none.

use lockstep_kernel::process::NodeId;

use crate::lab::{Event, EventKind, TraceEvent};
use crate::raft::log::Index;

/// A leader's wait for its next commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Wait {
    since_us: u64,
    last_proposed: Index,
}

/// The wait of each server that has uncommitted proposals.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Stalls(Vec<Option<Wait>>);

impl Stalls {
    /// Records a proposal, a commit, or the start of an election.
    pub(crate) fn see(&mut self, event: &Event) {
        let EventKind::Noted(note) = &event.what else { return };
        self.0.resize(self.0.len().max(event.node.index() + 1), None);
        let (wait, now_us) = (&mut self.0[event.node.index()], event.time_us);
        *wait = match *note {
            TraceEvent::Proposed { index } => {
                Some(Wait { since_us: wait.map_or(now_us, |it| it.since_us), last_proposed: index })
            }
            TraceEvent::Committed { index, .. } => {
                wait.filter(|it| it.last_proposed > index).map(|it| Wait { since_us: now_us, ..it })
            }
            TraceEvent::BecameCandidate { .. } => None,
            _ => return,
        };
    }

    /// Returns the time for which `leader` has waited for its next commit, in microseconds.
    pub(super) fn waited_us(&self, leader: NodeId, now_us: u64) -> u64 {
        let wait = self.0.get(leader.index()).copied().flatten();
        wait.map_or(0, |it| now_us.saturating_sub(it.since_us))
    }
}
