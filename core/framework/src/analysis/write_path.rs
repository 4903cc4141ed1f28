//! The path of a write: where the time between a client's request and its answer went.
//!
//! The path is found by following causes backwards from the answer, so it needs no knowledge of a
//! protocol's messages. It works wherever clients use the key-value store. The chain of causes can
//! miss the request: the entry may have left with a heartbeat or with another client's write. The
//! path then keeps the last round of replication, and counts the time before it as a wait.

use std::cmp::Ordering;

use lockstep_kernel::enums::variant_name;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Moment;

use crate::lab::machine::AnyStateMachine;
use crate::lab::view::{MessageKind, message_kind};
use crate::lab::{Event, EventKind, Names, NodeName, Session, TraceEvent};
use crate::raft::client::{HistoryEntry, Outcome};
use crate::raft::store::Operation;

/// The part that a leg plays in a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum LegKind {
    /// The client's request on its way to the leader.
    Request,
    /// A message from the leader to another server, such as the entry for a follower.
    Replicate,
    /// A later message between servers, such as the reply that completes the majority.
    Acknowledge,
    /// The answer on its way to the client.
    Answer,
    /// A message of an earlier attempt, such as a request to a follower and its redirect.
    Detour,
    /// A wait for a node's disk.
    Sync,
    /// Any other wait, such as for a timeout.
    Wait,
}

impl LegKind {
    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// One stretch of a write's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leg {
    /// The sender, or the node that waits.
    pub from: NodeName,
    /// The receiver, or the node that acts after the wait.
    pub to: NodeName,
    /// The leg's part in the write.
    pub kind: LegKind,
    /// The kind of the message; `None` for a wait.
    pub message: Option<MessageKind>,
    /// The time at which the leg began, in microseconds.
    pub begun_us: u64,
    /// The leg's duration, in microseconds.
    pub duration_us: u64,
}

/// A write's latency in three parts, which add up to it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Breakdown {
    /// The time from the client to the leader and back, in microseconds.
    pub client_to_leader_us: u64,
    /// The time from the leader to a majority and back, in microseconds.
    pub leader_to_majority_us: u64,
    /// The time of disk syncs, detours and waits, in microseconds.
    pub other_us: u64,
}

impl Breakdown {
    /// Returns the latency, in microseconds.
    #[must_use]
    pub const fn total_us(&self) -> u64 {
        self.client_to_leader_us + self.leader_to_majority_us + self.other_us
    }
}

/// The chain of messages and waits that led from a write's request to its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WritePath {
    /// The client.
    pub client: NodeName,
    /// The server that took the request which succeeded.
    pub leader: NodeName,
    /// The time at which the client began the write, in microseconds.
    pub begun_us: u64,
    /// The time at which the client got the answer, in microseconds.
    pub answered_us: u64,
    /// The legs in order. Each begins when the previous one ends.
    pub legs: Vec<Leg>,
}

impl WritePath {
    /// Returns the path of the last write that was answered up to the cursor, of `client` or of any
    /// client. Returns `None` if there is none, or the lab has no key-value store.
    ///
    /// This replays the steps of the write, so keep the result until another write is answered.
    #[must_use]
    pub fn latest(session: &Session, client: Option<NodeName>) -> Option<Self> {
        let names = session.names();
        let clients = names.nodes().filter(|(_, name)| client.is_none_or(|it| it == *name));
        let last = clients.filter_map(|(node, _)| Some((node, writes(session, node).next()?)));
        let (node, write) = last.max_by_key(|(_, write)| write.completed_us)?;
        Self::trace(session, node, write)
    }

    /// Returns the path of the write that `client` began at `begun_us`, if it was answered up to
    /// the cursor.
    #[must_use]
    pub fn of(session: &Session, client: NodeName, begun_us: u64) -> Option<Self> {
        let node = session.names().id(client)?;
        Self::trace(session, node, writes(session, node).find(|it| it.invoked_us == begun_us)?)
    }

    /// Sums the legs by their kinds.
    #[must_use]
    pub fn breakdown(&self) -> Breakdown {
        let mut parts = Breakdown::default();
        for leg in &self.legs {
            *match leg.kind {
                LegKind::Request | LegKind::Answer => &mut parts.client_to_leader_us,
                LegKind::Replicate | LegKind::Acknowledge => &mut parts.leader_to_majority_us,
                LegKind::Detour | LegKind::Sync | LegKind::Wait => &mut parts.other_us,
            } += leg.duration_us;
        }
        parts
    }

    fn trace(
        session: &Session,
        client: NodeId,
        write: &HistoryEntry<AnyStateMachine>,
    ) -> Option<Self> {
        let (begun_us, answered_us) = (write.invoked_us, write.completed_us?);
        let steps = |moment| session.steps_before(session.current_branch(), moment);
        let last = steps(Moment::after(answered_us)).min(session.steps());
        let events = session.events(steps(Moment::before(begun_us)), last);
        let trace = Trace { events: &events, names: session.names(), client, begun_us };
        let completion = events.iter().rfind(|event| {
            let EventKind::Noted(TraceEvent::Completed { request }) = event.what else {
                return false;
            };
            event.node == client && request == write.request
        })?;
        let (request, served) = trace.served(trace.cause(completion)?)?;
        let mut asked = trace.chain(request, |_| false);
        // Only the client's own attempts belong to the write.
        let is_foreign = |event: &&Event| match event.what {
            EventKind::Delivered { id, .. } => id.from != client && id.to != client,
            _ => false,
        };
        asked.drain(..asked.iter().rposition(is_foreign).map_or(0, |index| index + 1));
        asked.extend(served);
        let (client, leader) = (trace.names.name(client), trace.names.name(request.node));
        Some(Self { client, leader, begun_us, answered_us, legs: trace.legs(&asked, request) })
    }
}

/// Lists the answered writes of a node, newest first.
fn writes(session: &Session, node: NodeId) -> impl Iterator<Item = &HistoryEntry<AnyStateMachine>> {
    let client = session.history().run().world.node(node).process.client();
    let record = client.filter(|_| session.config().asks_store()).map(|client| client.record());
    let all = record.into_iter().flat_map(|it| (0..it.len()).rev().filter_map(|nth| it.get(nth)));
    all.filter(|operated| {
        matches!(operated.outcome, Outcome::Ok(_))
            && !matches!(operated.command.operation(), Operation::Get(_))
    })
}

/// The events between the beginning of a write and its answer.
struct Trace<'a> {
    events: &'a [Event],
    names: Names,
    client: NodeId,
    begun_us: u64,
}

impl<'a> Trace<'a> {
    /// Returns the first cause of an event, unless it precedes the write.
    fn cause(&self, event: &Event) -> Option<&'a Event> {
        let id = *event.causes.first()?;
        let first = self.events.partition_point(|other| other.id.step() < id.step());
        let mut step = self.events[first..].iter().take_while(|it| it.id.step() == id.step());
        step.find(|it| it.id == id).filter(|cause| cause.time_us >= self.begun_us)
    }

    /// Returns the chain of causes that ends in `last`, oldest first. It goes back no further than
    /// an event for which `is_first` holds.
    fn chain(&self, last: &'a Event, is_first: impl Fn(&Event) -> bool) -> Vec<&'a Event> {
        let cause = |event: &&Event| self.cause(event).filter(|_| !is_first(event));
        let mut chain: Vec<&Event> = std::iter::successors(Some(last), cause).collect();
        chain.reverse();
        chain
    }

    /// Tells whether an event is the arrival of one of the write's requests.
    const fn is_request(&self, event: &Event) -> bool {
        matches!(event.what, EventKind::Delivered { id, sent_us, .. }
            if id.from.0 == self.client.0 && sent_us >= self.begun_us)
    }

    /// Returns the arrival of the request that was served, and the events that lead from there to
    /// the arrival of the `answer`.
    fn served(&self, answer: &'a Event) -> Option<(&'a Event, Vec<&'a Event>)> {
        let EventKind::Delivered { id, .. } = answer.what else { return None };
        let mut chain = self.chain(answer, |event| match event.what {
            EventKind::Delivered { id, .. } => id.from.0 >= self.names.servers,
            EventKind::TimedOut(_) => true,
            _ => false,
        });
        if self.is_request(chain[0]) {
            return Some((chain.remove(0), chain));
        }
        // The chain misses the request. Keep the answering server's last round, or else only its
        // answer.
        let is_sent =
            |event: &&Event| event.node == id.from && matches!(event.what, EventKind::Sent { .. });
        let sends = (0..chain.len()).rev().filter(|index| is_sent(&chain[*index])).take(2);
        let sends: Vec<usize> = sends.collect();
        sends.into_iter().rev().find_map(|first| {
            let before = self.events.iter().take_while(|it| it.id.step() < chain[first].id.step());
            let requests = before.filter(|event| self.is_request(event));
            let request = requests.max_by_key(|it| (it.node == id.from, it.id))?;
            Some((request, chain[first..].to_vec()))
        })
    }

    /// Turns a chain of events, one of which is the arrival of the served `request`, into legs.
    fn legs(&self, chain: &[&Event], request: &Event) -> Vec<Leg> {
        let (mut legs, mut before) = (Vec::new(), None::<&Event>);
        for &event in chain {
            let (mut from, begun_us) =
                before.map_or((self.client, self.begun_us), |before| (before.node, before.time_us));
            let is_caused = before.is_some_and(|before| event.causes.first() == Some(&before.id));
            let mut message = None;
            let kind = match &event.what {
                EventKind::Delivered { id, message: payload, .. } if is_caused => {
                    (from, message) = (id.from, Some(message_kind(payload)));
                    match event.id.cmp(&request.id) {
                        Ordering::Less => LegKind::Detour,
                        Ordering::Equal => LegKind::Request,
                        Ordering::Greater if id.to == self.client => LegKind::Answer,
                        Ordering::Greater if from == request.node => LegKind::Replicate,
                        Ordering::Greater => LegKind::Acknowledge,
                    }
                }
                // A message that leaves later than its cause has waited for the disk.
                EventKind::Sent { .. } | EventKind::Synced if is_caused => LegKind::Sync,
                _ => LegKind::Wait,
            };
            let (from, to) = (self.names.name(from), self.names.name(event.node));
            let duration_us = event.time_us - begun_us;
            if duration_us > 0 {
                legs.push(Leg { from, to, kind, message, begun_us, duration_us });
            }
            before = Some(event);
        }
        legs
    }
}
