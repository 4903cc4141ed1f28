//! Checks that a client acts on the tables' answers and on the user's order to stop.

use lockstep_framework::check::Now;
use lockstep_kernel::process::NodeId;

use super::{Findings, LockCheck};
use crate::protocol::client::Client;
use crate::protocol::client::transaction::Phase;
use crate::protocol::command::{Answer, Refusal, TableRequest};
use crate::protocol::mode::Mode;
use crate::protocol::{Resource, Token};

/// A condition that must hold after the current step.
#[derive(Clone, Debug)]
enum Due {
    /// The client holds no lock of this table.
    Gone(usize),
    /// The client's token and mode for this resource are either the previous or the granted ones.
    Holds(Resource, [Option<(Token, Mode)>; 2]),
}

/// The grants and orders that one client has received.
#[derive(Clone, Debug, Default)]
struct Told {
    /// For each table, the number of the last granted request.
    granted: Vec<u64>,
    /// The transaction and attempt that the client was told to stop, until it has ended.
    stopped: Option<(u64, u64)>,
}

/// The checker of the clients' behaviour.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    /// The state of each client, by node.
    told: Vec<Told>,
    due: Option<Due>,
}

impl Clients {
    fn told(&mut self, node: NodeId) -> &mut Told {
        if self.told.len() <= node.index() {
            self.told.resize(node.index() + 1, Told::default());
        }
        &mut self.told[node.index()]
    }

    /// Observes a server's answer just before the client receives it.
    pub(super) fn before_answer(
        &mut self,
        (node, client): (NodeId, &Client),
        from: NodeId,
        (request, answer): (u64, &Answer),
    ) {
        let Some(table) = client.links().iter().position(|link| link.group().contains(from)) else {
            return;
        };
        let granted = &mut self.told(node).granted;
        granted.resize(client.links().len(), 0);
        let is_asked = client
            .asks()
            .is_some_and(|question| (question.group, question.number) == (Some(table), request));
        self.due = match *answer {
            Answer::Granted { token, mode } => {
                granted[table] = granted[table].max(request);
                client.awaits().map(|awaited| {
                    let before = held(client, awaited.resource);
                    Due::Holds(
                        awaited.resource.clone(),
                        [before, is_asked.then_some((token, mode))],
                    )
                })
            }
            // Request numbers grow, so unless a later request was granted, no grant belongs to a
            // newer session.
            Answer::Refused(Refusal::SessionOver) => {
                (request >= granted[table]).then_some(Due::Gone(table))
            }
            Answer::Aborted { transaction, attempt, .. } => {
                let is_current = client
                    .current()
                    .is_some_and(|it| (it.number(), it.attempt()) == (transaction, attempt));
                is_current.then_some(Due::Gone(table))
            }
            _ => None,
        };
    }

    /// Observes an order to stop just before the client receives it.
    pub(super) fn before_stop(&mut self, node: NodeId, client: &Client) {
        self.told(node).stopped =
            client.current().map(|current| (current.number(), current.attempt()));
    }

    /// Checks a client after its step.
    pub(super) fn observe(
        &mut self,
        (node, client): (NodeId, &Client),
        now: Now,
        findings: &mut Findings,
    ) {
        let mut is_right = match self.due.take() {
            None => true,
            Some(Due::Gone(table)) => {
                client.holds().all(|(resource, _)| client.link_of(resource) != table)
            }
            Some(Due::Holds(resource, allowed)) => {
                // The client may have started a downgrade in the same step.
                let is_within = |(token, mode), (granted, granted_mode): (Token, Mode)| {
                    token == granted && granted_mode.covers(mode)
                };
                held(client, &resource)
                    .is_none_or(|now| allowed.into_iter().flatten().any(|it| is_within(now, it)))
            }
        };
        if let Some(told) = self.told.get_mut(node.index())
            && let Some((transaction, attempt)) = told.stopped
        {
            match client.current().filter(|current| current.number() == transaction) {
                Some(current) => {
                    is_right &= current.attempt() == attempt && current.ending().is_some()
                }
                None => told.stopped = None,
            }
        }
        if !is_right || keeps_released_lock(client) {
            findings.fail(LockCheck::ClientHeeds, vec![node], (None, None), now);
        }
    }
}

/// Tells whether a client still believes that it holds a lock that it is releasing or downgrading.
/// The table may already have granted that lock to another client.
fn keeps_released_lock(client: &Client) -> bool {
    let Some(Phase::Calling(calling)) = client.current().map(|current| current.phase()) else {
        return false;
    };
    match &calling.ask {
        TableRequest::Release { resource } => held(client, resource).is_some(),
        TableRequest::Downgrade { resource } => {
            held(client, resource).is_some_and(|(_, mode)| mode != Mode::Shared)
        }
        _ => false,
    }
}

/// Returns the token and mode with which the client believes that it holds `resource`.
fn held(client: &Client, resource: &Resource) -> Option<(Token, Mode)> {
    client.holds().find(|(name, _)| *name == resource).map(|(_, held)| (held.token, held.mode))
}
