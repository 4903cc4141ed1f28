//! The time for which each client has been without an answer, or without the lock that it wants.

use lockstep_framework::check::Work;
use lockstep_kernel::process::NodeId;

use crate::protocol::client::record::{HistoryEntry, Outcome};
use crate::protocol::client::{Client, ClientStatus};

/// The wait of each client, by node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Waits(Vec<Wait>);

/// One client's wait.
#[derive(Clone, Copy, Debug, Default)]
struct Wait {
    /// The time since which no answer at all has arrived. It can span several attempts.
    silent_us: Option<u64>,
    /// The start of the pending call or access. Answers to renewals do not end this wait.
    asked_us: Option<u64>,
    /// The number of the transaction and the furthest step that it has reached in any attempt.
    furthest: (u64, u8),
    /// The time at which it first had to queue or to back off at that step.
    held_up_us: Option<u64>,
}

impl Waits {
    /// Records that an answer of a table or of the vault reaches a client.
    pub(crate) fn on_answer(&mut self, client: NodeId) {
        if let Some(wait) = self.0.get_mut(client.index()) {
            wait.silent_us = None;
        }
    }

    /// Observes a client after a step. Waiting in a lock's queue is not waiting for an answer.
    pub(crate) fn observe(&mut self, node: NodeId, client: Option<&Client>, now_us: u64) {
        if self.0.len() <= node.index() {
            self.0.resize(node.index() + 1, Wait::default());
        }
        let wait = &mut self.0[node.index()];
        let reached = client.and_then(Client::current).map(|it| (it.number(), it.place()));
        if reached.is_none_or(|reached| reached > wait.furthest) {
            (wait.furthest, wait.held_up_us) = (reached.unwrap_or_default(), None);
        }
        let doing = client.map(Client::doing);
        if matches!(doing, Some(ClientStatus::Waiting | ClientStatus::BackingOff)) {
            wait.held_up_us.get_or_insert(now_us);
        }
        match doing {
            Some(
                ClientStatus::Asking
                | ClientStatus::LettingGo
                | ClientStatus::Reading
                | ClientStatus::Writing,
            ) => {
                wait.silent_us.get_or_insert(now_us);
                let last = client.and_then(|client| client.record().last());
                let is_open =
                    |it: &&HistoryEntry| it.outcome == Outcome::Pending && it.queued_us.is_none();
                wait.asked_us = last.filter(is_open).map(|it| it.invoked_us);
            }
            // The client will try the same transaction again.
            Some(ClientStatus::BackingOff) => wait.asked_us = None,
            Some(ClientStatus::Waiting | ClientStatus::Working) => {
                (wait.silent_us, wait.asked_us) = (None, None)
            }
            _ => *wait = Wait::default(),
        }
    }

    /// Lists the running clients' waits for a lock, each with its start.
    pub(crate) fn for_locks(
        &self,
        runs: impl Fn(NodeId) -> bool,
    ) -> impl Iterator<Item = (Work, u64)> {
        let waits = (0..).map(NodeId).zip(&self.0).filter(move |(node, _)| runs(*node));
        waits.filter_map(|(node, wait)| Some((Work::Turn(node), wait.held_up_us?)))
    }

    /// Lists the running clients' waits for an answer, each with its start.
    pub(crate) fn for_answers(
        &self,
        runs: impl Fn(NodeId) -> bool,
    ) -> impl Iterator<Item = (Work, u64)> {
        let waits = (0..).map(NodeId).zip(&self.0).filter(move |(node, _)| runs(*node));
        waits.filter_map(|(node, wait)| {
            Some((Work::Request(node), wait.silent_us.into_iter().chain(wait.asked_us).min()?))
        })
    }
}
