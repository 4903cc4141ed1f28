//! Streaming: how a world carries messages over connections.
//!
//! The [connection](super::connection) module defines connections and their failures; this module
//! executes them. Messages are queued in order, connections break and open, and each end is
//! notified in a step of its own. None of this code runs on the datagram transport.

use super::connection::{Connection, Ending, Journey, Phase, Signal, SignalKind};
use super::detour::DETOUR_AFTER_US;
use super::event::{EventId, EventKind, LossReason};
use super::handling::{CONNECT, DISCONNECT, QUEUE, UNANSWERED};
use super::network::{MessageId, Transport};
use super::order::arrange;
use super::process::{NodeId, Process};
use super::queue::{HELD, Key};
use super::world::{Flight, Item, World};

impl<P: Process> World<P> {
    /// Returns the connection between two nodes, or `None` on the datagram transport.
    ///
    /// # Panics
    /// If either node does not exist.
    #[must_use]
    pub fn connection(&self, one: NodeId, other: NodeId) -> Option<&Connection> {
        assert!(one.index().max(other.index()) < self.nodes.len(), "the nodes exist");
        self.connections.get(Connection::place(one, other))
    }

    /// Returns the time of the last pending notification that a connection broke or opened, in
    /// microseconds, or 0 if none is pending. A notification scheduled while the network was slow
    /// arrives late, even if the network is fast by then.
    #[must_use]
    pub fn connections_settle_us(&self) -> u64 {
        let signals = self.queue.iter().filter(|(_, item)| matches!(item, Item::Signal(_)));
        signals.map(|((due_us, _), _)| due_us).max().unwrap_or(0)
    }

    /// Tells whether a message is held on a stream. All later messages on that stream then wait, as
    /// if the link were cut. The manual mode counts too, on either transport.
    #[must_use]
    pub fn is_stream_held(&self) -> bool {
        self.is_manual() || self.has_streams() && self.is_held()
    }

    /// Tells whether messages travel over connections.
    pub(super) const fn has_streams(&self) -> bool {
        matches!(self.surroundings.transport, Transport::Streams)
    }

    /// Sends a message, behind the earlier messages on its stream. Without a connection the message
    /// is lost halfway, so that the user can see it in flight.
    pub(super) fn stream(
        &mut self,
        (from, to): (NodeId, NodeId),
        message: P::Message,
        causes: &[EventId],
    ) {
        let place = self.link_place(from, to);
        let (count, mut journey) = self.links[place].accept_on_stream(from == to);
        if let relay @ Some(_) = self.connections[Connection::place(from, to)].relay {
            journey = self.links[place].journey_over(&self.route(from, relay, to));
        }
        let id = MessageId { from, to, count, copy: 0 };
        let (sent_us, alone_us) = (self.now_us, self.now_us.saturating_add(journey.delay_us));
        let connection = &mut self.connections[Connection::place(from, to)];
        let carried = connection.carries(from);
        let meddling = if carried { None } else { connection.broken_by() };
        let apart = P::is_apart(&message);
        let stream = connection.end_mut(from).stream(apart);
        let held = carried && stream.held;
        let (due_us, breaks) = if carried {
            stream.last_us = stream.last_us.max(alone_us);
            (stream.last_us, journey.given_up.then_some((stream.last_us, LossReason::Chance)))
        } else {
            (alone_us, Some((sent_us + journey.delay_us / 2, LossReason::Disconnected)))
        };
        let cause =
            self.emit(from, causes, || EventKind::Sent { id, due_us, message: message.clone() });
        let sequence = self.next_sequence();
        let key = if held { HELD } else { (breaks.map_or(due_us, |(at_us, _)| at_us), sequence) };
        let held_us = held.then_some(sent_us);
        let (copies, holds) = (0, false);
        let flight = Flight {
            id,
            sent_us,
            due_us,
            breaks,
            message,
            cause,
            meddling,
            copies,
            held_us,
            alone_us,
            apart,
            holds,
        };
        self.queue.push(key, Item::Flight(flight));
        if self.manual.is_on {
            self.hold_flights(Some(id));
        }
    }

    /// Breaks the connection between two nodes, or aborts their handshake, if there is either.
    /// Messages in flight on it are lost now, and its ends are notified later.
    pub(super) fn break_connection(
        &mut self,
        one: NodeId,
        other: NodeId,
        ending: Ending,
        event: EventId,
    ) {
        let place = Connection::place(one, other);
        let (lower, higher) = self.connections[place].nodes();
        self.take_back(|signal| {
            let pair = (signal.node.min(signal.peer), signal.node.max(signal.peer));
            pair == (lower, higher) && signal.kind != SignalKind::Broken
        });
        if !self.connections[place].fall(event) {
            return;
        }
        self.lose_streams(lower, higher, event);
        for (node, peer) in [(lower, higher), (higher, lower)] {
            if self.nodes[node.index()].up && self.connections[place].warn(node) {
                let link = self.link(peer, node).settings;
                let after_us = self.connections[place].notice_us(node, ending, &link);
                self.announce(
                    Signal { node, peer, kind: SignalKind::Broken, cause: event },
                    after_us,
                );
            }
        }
    }

    /// Drops the messages in flight between two nodes now. Messages that are already lost continue
    /// to the point where they were due to be dropped.
    fn lose_streams(&mut self, lower: NodeId, higher: NodeId, event: EventId) {
        let Self { queue, sequence, now_us, .. } = self;
        queue.reschedule(|_, item| {
            let Item::Flight(flight) = item else { return None };
            let MessageId { from, to, .. } = flight.id;
            if (from.min(to), from.max(to)) != (lower, higher) || flight.is_lost() {
                return None;
            }
            (flight.held_us, flight.holds) = (None, false);
            flight.breaks = Some((*now_us, LossReason::Disconnected));
            flight.meddling = Some(event);
            *sequence += 1;
            Some((*now_us, *sequence))
        });
    }

    /// Schedules `signal` to reach its node after `after_us`.
    fn announce(&mut self, signal: Signal, after_us: u64) {
        let key = (self.now_us.saturating_add(after_us), self.next_sequence());
        self.queue.push(key, Item::Signal(Box::new(signal)));
    }

    /// Cancels the pending signals that `which` selects.
    fn take_back(&mut self, which: impl Fn(&Signal) -> bool) {
        let stays = |item: &Item<P::Message>| match item {
            Item::Signal(signal) => !which(signal),
            Item::Flight(_) | Item::Arrived(_) | Item::Sync { .. } => true,
        };
        self.queue.retain(stays);
        for node in &mut self.nodes {
            node.backlog.retain(stays);
        }
    }

    /// Moves the pending `Broken` and `Acknowledged` signals about `peer` forward, so that `node`
    /// receives them by `latest_us`, in that order.
    pub(super) fn hasten(&mut self, node: NodeId, peer: NodeId, latest_us: u64) {
        for kind in [SignalKind::Broken, SignalKind::Acknowledged] {
            let Self { queue, sequence, .. } = self;
            queue.reschedule(|(due_us, _), item| {
                let Item::Signal(signal) = item else { return None };
                let meant = (signal.node, signal.peer, signal.kind) == (node, peer, kind);
                (meant && due_us > latest_us).then(|| {
                    *sequence += 1;
                    (latest_us, *sequence)
                })
            });
        }
    }

    /// Breaks all connections of a node that has just lost its volatile state, without notifying
    /// that node. Messages that arrived while it was paused and are still unhandled are lost too.
    pub(super) fn disconnect_all(&mut self, node: NodeId, event: EventId) {
        self.take_back(|signal| signal.node == node);
        let Self { queue, sequence, now_us, .. } = self;
        queue.reschedule(|_, item| {
            let Item::Arrived(flight) = item else { return None };
            (flight.id.to == node && flight.breaks.is_none()).then(|| {
                flight.breaks = Some((*now_us, LossReason::Down));
                *sequence += 1;
                (*now_us, *sequence)
            })
        });
        for peer in 0..u8::try_from(self.nodes.len()).expect("at most 64 nodes") {
            let peer = NodeId(peer);
            self.break_connection(node, peer, Ending::Reset, event);
            self.connections[Connection::place(node, peer)].forget(node);
        }
    }

    /// Begins a handshake for every broken connection whose nodes are running and have a route.
    pub(super) fn reconnect(&mut self, event: EventId) {
        for place in 0..self.connections.len() {
            self.review_detour(place, event);
            self.dial(place, event);
        }
    }

    /// Begins a handshake if the connection is broken, both nodes are running, and both links are
    /// up or there is a detour.
    pub(super) fn dial(&mut self, place: usize, event: EventId) {
        let connection = &self.connections[place];
        let (lower, higher) = connection.nodes();
        let run = [lower, higher].into_iter().all(|node| self.node(node).runs());
        if connection.phase() != Phase::Broken || !run || !self.has_route(lower, higher) {
            return;
        }
        let relay = self.relay_for(lower, higher).filter(|_| !self.is_linked(lower, higher));
        let (there, back) = (self.route(lower, relay, higher), self.route(higher, relay, lower));
        self.connections[place].relay = relay;
        let Journey { delay_us, given_up } = self.connections[place].dial(&there, &back);
        let delay_us = delay_us + relay.map_or(0, |_| DETOUR_AFTER_US);
        if !given_up {
            self.hasten(lower, higher, self.now_us.saturating_add(delay_us));
        }
        let kind = if given_up { SignalKind::Unanswered } else { SignalKind::Answered };
        self.announce(Signal { node: lower, peer: higher, kind, cause: event }, delay_us);
    }

    /// Delivers a connection signal to its node, or adds it to the backlog if the node is paused.
    pub(super) fn learn(&mut self, signal: Box<Signal>) {
        let Signal { node, peer, kind, cause } = *signal;
        if self.nodes[node.index()].paused {
            self.record(QUEUE, node, 1 << 40 | (kind as u64) << 8 | u64::from(peer.0));
            self.emit(node, &[cause], || EventKind::Queued);
            return self.nodes[node.index()].backlog.push(Item::Signal(signal));
        }
        let place = Connection::place(node, peer);
        match kind {
            SignalKind::Broken => {
                let epoch = self.connections[place].tell_broken(node);
                self.record(DISCONNECT, node, u64::from(epoch) << 8 | u64::from(peer.0));
                let event = self.emit(node, &[cause], || EventKind::Disconnected { peer, epoch });
                self.call(node, event, |process, _, context| process.disconnected(peer, context));
                self.call_twin(node, event, &mut |twin, context| twin.disconnected(peer, context));
            }
            SignalKind::Unanswered => {
                self.record(UNANSWERED, node, u64::from(peer.0));
                let event = self.emit(node, &[cause], || EventKind::Unanswered { peer });
                self.connections[place].give_up_dialling();
                self.dial(place, event);
            }
            SignalKind::Answered => {
                let link = self.route(node, self.connections[place].relay, peer);
                let after_us = self.connections[place].establish(&link, self.now_us);
                self.connect(node, peer, cause, Some(after_us));
            }
            SignalKind::Acknowledged => self.connect(node, peer, cause, None),
        }
    }

    /// Notifies `node` that it is connected to `peer`. If `after_us` is given, `peer` is not
    /// connected yet and is notified after that delay.
    fn connect(&mut self, node: NodeId, peer: NodeId, cause: EventId, after_us: Option<u64>) {
        let connection = &mut self.connections[Connection::place(node, peer)];
        let (epoch, via) = (connection.tell_connected(node), connection.relay);
        self.record(CONNECT, node, u64::from(epoch) << 8 | u64::from(peer.0));
        let event = self.emit(node, &[cause], || EventKind::Connected { peer, epoch, via });
        if let Some(after_us) = after_us {
            self.hasten(peer, node, self.now_us.saturating_add(after_us));
            let kind = SignalKind::Acknowledged;
            self.announce(Signal { node: peer, peer: node, kind, cause: event }, after_us);
        }
        self.call(node, event, |process, _, context| process.connected(peer, context));
        self.call_twin(node, event, &mut |twin, context| twin.connected(peer, context));
    }

    /// Moves the messages and signals that are due for `node` now, with a sequence number below
    /// `until`, behind those that arrived while it was paused.
    pub(super) fn put_behind_backlog(&mut self, node: NodeId, until: u64) {
        let now_us = self.now_us;
        let is_due = |(due_us, sequence): Key, item: &Item<P::Message>| {
            let here = match item {
                Item::Flight(flight) => flight.id.to == node,
                Item::Signal(signal) => signal.node == node,
                Item::Arrived(_) | Item::Sync { .. } => false,
            };
            here && due_us <= now_us && sequence < until
        };
        let due = self.queue.iter().filter(|(key, item)| is_due(*key, item));
        let mut sequences: Vec<u64> = due.map(|((_, sequence), _)| sequence).collect();
        arrange(&mut sequences, |sequence| (*sequence, 0));
        let first = self.sequence + 1;
        self.sequence += sequences.len() as u64;
        self.queue.reschedule(|key, item| {
            is_due(key, item).then(|| {
                let rank = sequences.partition_point(|other| *other < key.1);
                (now_us, first + rank as u64)
            })
        });
    }
}
