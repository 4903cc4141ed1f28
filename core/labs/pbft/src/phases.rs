//! The moments at which the phases of the protocol begin. The timeline marks them.

use std::collections::VecDeque;

use lockstep_kernel::process::NodeId;

use super::MessageKind;
use super::protocol::{Cluster, Number, Record, View};

/// The most beginnings that are kept.
const MAX_KEPT: usize = 24;

/// The step in which the first honest replica enters a phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Beginning {
    /// The time, in microseconds.
    pub time_us: u64,
    /// The replica.
    pub node: NodeId,
    /// The kind of message that replicas send in the phase.
    pub kind: MessageKind,
}

/// The checker's record of the phases.
#[derive(Clone, Debug, Default)]
pub(super) struct Phases {
    /// The highest view and number for which the phase of each kind of message has begun.
    reached: [(View, Number); MessageKind::ALL.len()],
    /// The latest beginnings, oldest first.
    pub(super) latest: VecDeque<Beginning>,
}

impl Phases {
    /// Notes a record that an honest replica has just written.
    pub(super) fn observe(
        &mut self,
        time_us: u64,
        node: NodeId,
        record: &Record,
        cluster: &Cluster,
    ) {
        let (kind, place) = match record {
            Record::Accepted(vote) if node == cluster.primary(vote.view) => {
                (MessageKind::PrePrepare, (vote.view, vote.number))
            }
            Record::Accepted(vote) => (MessageKind::Prepare, (vote.view, vote.number)),
            Record::Prepared(vote) => (MessageKind::Commit, (vote.view, vote.number)),
            Record::Decided(vote) => (MessageKind::Reply, (vote.view, vote.number)),
            Record::Left(view_change) => (MessageKind::ViewChange, (view_change.view, 0)),
            Record::Entered(new_view) => (MessageKind::NewView, (new_view.view, 0)),
            Record::Stable(_) | Record::Snapshot(_) => return,
        };
        let reached = &mut self.reached[usize::from(kind)];
        if place <= *reached {
            return;
        }
        *reached = place;
        // A step that begins several phases is named after the first.
        if self.latest.back().is_none_or(|last| (last.time_us, last.node) != (time_us, node)) {
            if self.latest.len() == MAX_KEPT {
                self.latest.pop_front();
            }
            self.latest.push_back(Beginning { time_us, node, kind });
        }
    }
}
