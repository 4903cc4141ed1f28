//! The checks that a Raft in Go saves its state in part C, and cuts its log in part D.

use std::collections::BTreeMap;

use lockstep_kernel::process::NodeId;

use super::{Finding, Part};
use crate::{Activity, Statement};

/// The index by which some snapshot must have shortened a saved state, and the fewest events in
/// which the server must have been given one. A Raft may cut its log later, or keep a few entries.
const CUT_BY_INDEX: i64 = 100;
const MIN_SNAPSHOTS: u32 = 8;

#[derive(Clone, Debug, Default)]
pub(super) struct Storage {
    /// The size of each server's saved state.
    state_bytes: BTreeMap<NodeId, u64>,
    /// The number of each server's events in which `Snapshot` was called.
    snapshots: BTreeMap<NodeId, u32>,
    has_saved_snapshot: bool,
    has_shrunk: bool,
}

impl Storage {
    pub(super) fn observe(
        &mut self,
        node: NodeId,
        activity: &Activity,
        part: Part,
    ) -> Option<Finding> {
        let mut snapshot = None;
        for (_, statement) in &activity.statements {
            match *statement {
                Statement::Saved { state_bytes, snapshot_bytes } => {
                    let old = self.state_bytes.insert(node, state_bytes);
                    self.has_shrunk |= old.is_some_and(|old| state_bytes < old);
                    self.has_saved_snapshot |= snapshot_bytes > 0;
                }
                Statement::Snapshot(index) => snapshot = Some(index),
                _ => {}
            }
        }
        // An entry is on a majority's disks before it commits (Raft, figure 2).
        if part >= Part::C && !activity.applied.is_empty() && self.state_bytes.is_empty() {
            return Some(Finding::NotBegun { part: Part::C, node });
        }
        // A server discards the entries that a snapshot covers (§7).
        let (index, count) = (snapshot?, self.snapshots.entry(node).or_default());
        *count += 1;
        if self.has_shrunk || index < CUT_BY_INDEX || *count < MIN_SNAPSHOTS {
            return None;
        }
        let bytes = self.state_bytes.get(&node).copied().unwrap_or(0);
        let uncut = Finding::LogNotCut { node, index, bytes };
        Some(if self.has_saved_snapshot {
            uncut
        } else {
            Finding::NotBegun { part: Part::D, node }
        })
    }
}
