//! The time for which each client has been asking without an answer.

use crate::labs::locks::protocol::client::{Client, Doing};
use crate::sim::process::NodeId;

/// The start of each client's wait, by node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Waits(Vec<Option<u64>>);

impl Waits {
    /// Records that an answer of a table or of the vault reaches a client.
    pub(crate) fn on_answer(&mut self, client: NodeId) {
        if let Some(since_us) = self.0.get_mut(client.index()) {
            *since_us = None;
        }
    }

    /// Observes a client after a step. Waiting in a lock's queue is not waiting for an answer.
    pub(crate) fn observe(&mut self, node: NodeId, client: Option<&Client>, now_us: u64) {
        match client.map(Client::doing) {
            Some(Doing::Asking | Doing::LettingGo | Doing::Reading | Doing::Writing) => {
                if self.0.len() <= node.index() {
                    self.0.resize(node.index() + 1, None);
                }
                self.0[node.index()].get_or_insert(now_us);
            }
            // The client will try the same transaction again.
            Some(Doing::BackingOff) => {}
            _ => self.on_answer(node),
        }
    }

    /// Returns the start of the longest wait.
    #[must_use]
    pub(crate) fn oldest_us(&self) -> Option<u64> {
        self.0.iter().flatten().copied().min()
    }
}
