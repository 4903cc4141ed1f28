//! The check of the entries and snapshots that a Raft in Go applies.

use std::collections::BTreeMap;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_raft::store::Text;

use super::Finding;
use crate::node::shortened;
use crate::{Activity, Statement, Trigger};

/// The most characters of a command that are compared.
const MAX_CHARS: usize = 200;

/// The most entries that are kept for comparison.
const MAX_ENTRIES: usize = 100_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Applied {
    /// Whether the service takes snapshots. It then cannot skip a repeated entry.
    has_snapshots: bool,
    /// The server that has applied each index first, and its command.
    entries: SharedList<(NodeId, Text)>,
    /// The highest index that each server has applied since its start or its last snapshot.
    highest: BTreeMap<NodeId, usize>,
}

impl Applied {
    pub(super) fn new(has_snapshots: bool) -> Self {
        Self { has_snapshots, ..Self::default() }
    }

    pub(super) fn highest(&self, node: NodeId) -> usize {
        self.highest.get(&node).copied().unwrap_or(0)
    }

    pub(super) fn observe(&mut self, node: NodeId, activity: &Activity) -> Option<Finding> {
        if activity.trigger == Trigger::Start {
            self.highest.remove(&node);
        }
        (0..=activity.applied.len()).find_map(|count| {
            let mut before = activity.statements.iter().filter(|(own, _)| *own == count);
            before.find_map(|(_, statement)| self.restore(node, statement)).or_else(|| {
                let (index, command) = activity.applied.get(count)?;
                self.apply(node, *index, command)
            })
        })
    }

    fn restore(&mut self, node: NodeId, statement: &Statement) -> Option<Finding> {
        let Statement::Restored { claimed, holds } = *statement else { return None };
        // A snapshot replaces the entries up to its last included index (Raft §7).
        let index = holds.filter(|holds| claimed.is_none_or(|claimed| claimed == *holds));
        let index = index.and_then(|index| usize::try_from(index).ok());
        let Some(index) = index.filter(|index| *index <= self.entries.len()) else {
            return Some(Finding::WrongSnapshot { node, claimed, holds });
        };
        // A server ignores a snapshot that holds only a prefix of what it has applied.
        let applied = self.highest.insert(node, index).filter(|applied| index < *applied);
        applied.map(|applied| Finding::StaleSnapshot { node, index, applied })
    }

    fn apply(&mut self, node: NodeId, index: i64, command: &str) -> Option<Finding> {
        // The course's tests ignore a placeholder at index 0.
        if index == 0 && command == "null" && !self.has_snapshots {
            return None;
        }
        let highest = self.highest.entry(node).or_default();
        // Entries are applied in the order of the log (Raft §5.3). The course allows a repeat until
        // there are snapshots.
        let allowed = if self.has_snapshots { *highest + 1 } else { 1 }..=*highest + 1;
        let Some(index) = usize::try_from(index).ok().filter(|it| allowed.contains(it)) else {
            return Some(Finding::AppliedOutOfOrder { node, index, expected: *highest + 1 });
        };
        *highest = index.max(*highest);
        let own = (node, shortened(command, MAX_CHARS));
        let Some(first) = self.entries.get(index - 1) else {
            if index <= MAX_ENTRIES {
                self.entries.push(own);
            }
            return None;
        };
        // State machine safety: no two servers apply different entries at an index (figure 3).
        (first.1 != own.1).then(|| Finding::AppliedDiffer { index, entries: [first.clone(), own] })
    }
}
