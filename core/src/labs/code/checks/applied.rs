//! The check of the entries that a Raft in Go applies.

use std::collections::BTreeMap;

use super::Finding;
use crate::labs::code::node::shortened;
use crate::labs::code::{Activity, Trigger};
use crate::raft::store::Text;
use crate::sim::process::NodeId;
use crate::sim::shared::SharedList;

/// The most characters of a command that are compared.
const MAX_CHARS: usize = 200;

/// The most entries that are kept for comparison.
const MAX_ENTRIES: usize = 100_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Applied {
    /// The server that has applied each index first, and its command.
    entries: SharedList<(NodeId, Text)>,
    /// The highest index that each server has applied since its start.
    highest: BTreeMap<NodeId, usize>,
}

impl Applied {
    pub(super) fn observe(&mut self, node: NodeId, activity: &Activity) -> Option<Finding> {
        if activity.trigger == Trigger::Start {
            self.highest.remove(&node);
        }
        activity.applied.iter().find_map(|(index, command)| self.apply(node, *index, command))
    }

    fn apply(&mut self, node: NodeId, index: i64, command: &str) -> Option<Finding> {
        // The course's tests ignore a placeholder at index 0.
        if index == 0 && command == "null" {
            return None;
        }
        let highest = self.highest.entry(node).or_default();
        // Entries are applied in the order of the log (Raft §5.3). The course allows a repeat.
        let Some(index) = usize::try_from(index).ok().filter(|it| (1..=*highest + 1).contains(it))
        else {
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
