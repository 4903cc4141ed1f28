//! Whether a client goes by what it is told: by a table, and by the person who runs it.

use super::{Findings, LockCheck};
use crate::check::Now;
use crate::labs::locks::protocol::client::Client;
use crate::labs::locks::protocol::client::transaction::Phase;
use crate::labs::locks::protocol::command::{Answer, Ask, Refusal};
use crate::labs::locks::protocol::mode::Mode;
use crate::labs::locks::protocol::{Resource, Token};
use crate::sim::process::NodeId;

/// What must be so after the step that is under way.
#[derive(Clone, Debug)]
enum Due {
    /// It holds nothing of this table any more.
    Gone(usize),
    /// What it holds of this resource is as before, or has this token and this mode.
    Holds(Resource, [Option<(Token, Mode)>; 2]),
}

/// What one client was told.
#[derive(Clone, Debug, Default)]
struct Told {
    /// By table: its number for the last request that was granted.
    granted: Vec<u64>,
    /// The transaction that it was told to stop, while that is under way, and its attempt.
    stopped: Option<(u64, u64)>,
}

/// The record.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    /// By node.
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

    /// A client is about to hear what a server answers to one of its requests.
    pub(super) fn foresee_answer(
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
            // Numbers grow: the session of this request is not older than any grant.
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

    /// A client is about to be told to stop.
    pub(super) fn foresee_stop(&mut self, node: NodeId, client: &Client) {
        self.told(node).stopped =
            client.current().map(|current| (current.number(), current.attempt()));
    }

    /// Looks at a client after a step of it.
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
                // It may have gone on at once to make the lock shared.
                let is_within = |(token, mode), (granted, most): (Token, Mode)| {
                    token == granted && most.covers(mode)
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
        if !is_right || clings(client) {
            findings.fail(LockCheck::ClientHeeds, vec![node], (None, None), now);
        }
    }
}

/// Whether a client still believes to hold what it has asked a table to take back: that may have
/// given it to somebody else already.
fn clings(client: &Client) -> bool {
    let Some(Phase::Calling(calling)) = client.current().map(|current| current.phase()) else {
        return false;
    };
    match &calling.ask {
        Ask::Release { resource } => held(client, resource).is_some(),
        Ask::Downgrade { resource } => {
            held(client, resource).is_some_and(|(_, mode)| mode != Mode::Shared)
        }
        _ => false,
    }
}

/// With which token and in which mode a client believes to hold a resource.
fn held(client: &Client, resource: &Resource) -> Option<(Token, Mode)> {
    client.holds().find(|(name, _)| *name == resource).map(|(_, held)| (held.token, held.mode))
}
