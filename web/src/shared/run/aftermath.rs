//! The events after a move, from which its answer takes reasons.
//!
//! Each step is read once, and only if an answer asks. The look-ahead and the cursor share what has
//! been read, so every query names the last step that it may know of.

use lockstep_core::lab::session::EventReader;
use lockstep_core::lab::{Choice, Event, EventKind, NodeName, Session};
use lockstep_core::sim::event::{EventId, LossReason};
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

/// The most steps that are read after a move, and before it for its request.
pub(crate) const MAX_STEPS: u64 = 30_000;
/// The most steps whose events are in memory at once.
const SLICE_STEPS: u64 = 1_000;

/// The trace events since a move, and the messages that the last request has caused.
#[derive(Debug)]
pub(crate) struct Aftermath {
    reader: Option<EventReader>,
    /// The move's first step, and the next step to read.
    first: u64,
    next: u64,
    events: Vec<Event>,
    request: Option<Request>,
}

/// The last request up to the end of the move, or its forced timer, and all that follows from it.
#[derive(Debug)]
struct Request {
    node: NodeId,
    step: u64,
    /// Whether the node's timers belong to the request, as a client's retries do.
    has_timers: bool,
    /// The events that follow from it, in ascending order.
    chain: Vec<EventId>,
    hops: Vec<Hop>,
}

/// A message that follows from the request, with the steps of its sending and its arrival.
#[derive(Debug)]
struct Hop {
    id: MessageId,
    sent: u64,
    arrived: Option<u64>,
    lost: Option<(u64, LossReason)>,
}

impl Aftermath {
    /// Prepares to read after the move that begins in step `first`. `end` is its last moment.
    pub(crate) fn new(session: &Session, first: u64, end: Moment) -> Self {
        let asked = session.choices().iter().rev().find_map(|(at, choice)| match choice {
            Choice::Operate { node, .. } if *at <= end => Some((*node, *at, true)),
            Choice::Fire { node, .. } if *at == end => Some((*node, *at, false)),
            _ => None,
        });
        let request = asked.map(|(node, at, is_retried)| Request {
            node,
            step: session.steps_before(session.current_branch(), at) + 1,
            has_timers: is_retried && !matches!(session.names().name(node), NodeName::Server(_)),
            chain: Vec::new(),
            hops: Vec::new(),
        });
        let request = request.filter(|it| it.step + MAX_STEPS > first);
        let next = request.as_ref().map_or(first, |it| it.step.min(first));
        Self { reader: None, first, next, events: Vec::new(), request }
    }

    /// Lists the trace events from the move up to the session's cursor.
    pub(crate) fn events(&mut self, session: &Session) -> &[Event] {
        self.read(session);
        &self.events[..self.events.partition_point(|it| it.id.step() <= session.steps())]
    }

    /// Lists the messages that follow from the request of `node` and have not arrived at the
    /// session's cursor, newest first. Unless it has a reason for its loss, each is on its way.
    pub(crate) fn undelivered(
        &mut self,
        session: &Session,
        node: NodeId,
    ) -> impl Iterator<Item = (MessageId, Option<LossReason>)> {
        self.read(session);
        let steps = session.steps();
        let hops = self.request.iter().filter(move |it| it.node == node).flat_map(|it| &it.hops);
        let is_open = move |it: &&Hop| it.sent <= steps && it.arrived.is_none_or(|at| at > steps);
        let reason = move |it: &Hop| it.lost.filter(|(at, _)| *at <= steps).map(|(_, why)| why);
        hops.rev().filter(is_open).map(move |it| (it.id, reason(it)))
    }

    /// Lists the nodes that the request's own messages have reached at the session's cursor.
    pub(crate) fn reached(&mut self, session: &Session) -> NodeSet {
        self.read(session);
        let Some(request) = &self.request else { return NodeSet::EMPTY };
        let own = request.hops.iter().filter(|it| it.id.from == request.node);
        own.filter(|it| it.arrived.is_some_and(|at| at <= session.steps()))
            .map(|it| it.id.to)
            .collect()
    }

    fn read(&mut self, session: &Session) {
        let last = session.steps().min(self.first + MAX_STEPS);
        while self.next <= last {
            let next = self.next;
            let reader =
                self.reader.get_or_insert_with(|| session.reader(session.current_branch(), next));
            let events = session.read(reader, last, SLICE_STEPS);
            self.next = if reader.has_ended() { u64::MAX } else { next.max(reader.steps() + 1) };
            for event in events {
                self.add(event);
            }
        }
    }

    fn add(&mut self, event: Event) {
        if let Some(request) = &mut self.request {
            request.follow(&event);
        }
        if event.id.step() >= self.first && matches!(event.what, EventKind::Noted(_)) {
            self.events.push(event);
        }
    }
}

impl Request {
    /// Adds an event to the chain if the request has caused it. Other nodes' timers end the chain,
    /// or it would take in every later heartbeat.
    fn follow(&mut self, event: &Event) {
        let step = event.id.step();
        let is_caused = match event.what {
            EventKind::Noted(_) => false,
            _ if step == self.step => true,
            EventKind::Chosen(_) => false,
            EventKind::TimedOut(_) => {
                self.has_timers && event.node == self.node && step > self.step
            }
            _ => event.causes.iter().any(|cause| self.chain.binary_search(cause).is_ok()),
        };
        if !is_caused {
            return;
        }
        self.chain.push(event.id);
        let (EventKind::Sent { id, .. }
        | EventKind::Delivered { id, .. }
        | EventKind::Lost { id, .. }) = event.what
        else {
            return;
        };
        let arrived = matches!(event.what, EventKind::Delivered { .. }).then_some(step);
        let lost = if let EventKind::Lost { reason, .. } = event.what {
            Some((step, reason))
        } else {
            None
        };
        match self.hops.iter_mut().rfind(|hop| hop.id == id) {
            Some(hop) => (hop.arrived, hop.lost) = (arrived, lost),
            None => self.hops.push(Hop { id, sent: step, arrived, lost }),
        }
    }
}
