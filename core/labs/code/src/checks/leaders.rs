//! The checks of an election, on the fields `role` and `term`.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::SharedMap;

use super::Finding;
use crate::node::Server;
use crate::{State, Trigger};

#[derive(Clone, Debug)]
pub(super) struct Leaders {
    /// The leader of each term.
    leaders: SharedMap<u64, NodeId>,
    /// For each server, the servers that it has heard from in its term.
    heard: Vec<NodeSet>,
    /// For each server, each term that it has shown, after the step in which it began to.
    terms: Vec<SharedList<(u64, u64)>>,
}

impl Leaders {
    pub(super) fn new(servers: u8) -> Self {
        Self {
            leaders: SharedMap::default(),
            heard: vec![NodeSet::EMPTY; servers.into()],
            terms: vec![SharedList::default(); servers.into()],
        }
    }

    pub(super) fn observe(
        &mut self,
        node: NodeId,
        server: &Server,
        all: NodeSet,
        version: u8,
    ) -> Option<Finding> {
        let missing = |field| Some(Finding::FieldMissing { node, field });
        let Some(role) = server.shown.role else { return missing("role") };
        let Some(term) = server.shown.term else { return missing("term") };
        if self.terms[node.index()].last().is_none_or(|(_, known)| *known != term) {
            self.terms[node.index()].push((server.activity.step, term));
            self.heard[node.index()] = NodeSet::EMPTY;
        }
        if let Trigger::Message(Some(from), message) = &server.activity.trigger
            && all.contains(*from)
            && (version == 1 || !self.is_stale(*from, node, message.step))
        {
            self.heard[node.index()] = self.heard[node.index()].with(*from);
        }
        if role != State::Leader {
            return None;
        }
        match self.leaders.get(&term) {
            // Election safety: at most one leader per term (Raft, figure 3).
            Some(first) => {
                (*first != node).then_some(Finding::TwoLeaders { term, nodes: [*first, node] })
            }
            // A candidate wins with the votes of a majority (Raft §5.2).
            None => {
                self.leaders.insert(term, node);
                let heard = self.heard[node.index()].without(node);
                let is_minority = 2 * (heard.len() + 1) <= all.len();
                is_minority.then_some(Finding::MinorityLeader { node, term, heard })
            }
        }
    }

    /// Tells whether a message of `step` is from an earlier term: its receiver had not begun its
    /// present term then, and its sender showed a lower one.
    fn is_stale(&self, from: NodeId, to: NodeId, step: u64) -> bool {
        let Some(&(since, term)) = self.terms[to.index()].last() else { return false };
        let terms = &self.terms[from.index()];
        let mut latest_first = (0..terms.len()).rev().filter_map(|index| terms.get(index));
        step < since && latest_first.find(|it| it.0 <= step).is_some_and(|it| it.1 < term)
    }

    /// Returns the server that has led a term.
    pub(super) fn of_term(&self, term: u64) -> Option<NodeId> {
        self.leaders.get(&term).copied()
    }
}
