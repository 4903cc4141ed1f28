//! The world: processes, network, disks and clocks, advanced one step at a time.
//!
//! A *step* is one action of the kernel: a message arrives or is lost, a timer expires, a sync
//! completes, or a choice is applied. [`World::step`] takes the next step. This module does not
//! depend on any protocol. The nodes start before the first step, so a choice at `"0s"` finds them
//! running.
//!
//! Each step has the same three stages: the step is folded into the digest, the affected process is
//! called with a [`Context`](super::process::Context), and the process's outputs are executed in
//! order.
//!
//! One rule is enforced here for every protocol: *no message leaves a node before everything that
//! the node persisted earlier is on disk.* Messages wait in the node's outbox for the sync.

use std::collections::VecDeque;

use super::choice::Ignored;
use super::clock::Clock;
use super::connection::{Connection, Signal};
use super::digest::Digest;
use super::disk::Disk;
use super::event::{Event, EventId, EventKind, FIRST_NOTE, LossReason};
use super::geography::Geography;
use super::liar::Lie;
use super::manual::Manual;
use super::network::{Link, LinkSettings, MessageId, Transport};
use super::node_set::NodeSet;
use super::process::{NodeId, NodeLuck, OutputOf, Process, TimerKind};
use super::queue::{NEVER, Queue};
use super::random::{Probability, RandomStream};
use super::rules::EngineVersion;
use super::shared::SharedList;
use super::time::Moment;
use super::timers::{Slot, Timers};

/// The settings of the link between two protocols on one machine.
const LOOPBACK: LinkSettings = LinkSettings {
    delay_min_us: 20,
    delay_max_us: 50,
    loss: Probability::NEVER,
    duplicate: Probability::NEVER,
    reorder: Probability::NEVER,
};

/// A world's configuration, apart from its processes.
///
/// The default has the seed 0, datagrams with the default [`LinkSettings`], disks that sync in
/// 1 ms, and the current rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct WorldConfig {
    /// The seed from which all randomness derives.
    pub seed: u64,
    /// The transport that carries messages.
    pub transport: Transport,
    /// The initial settings of every link.
    pub network: LinkSettings,
    /// The minimum duration of a disk sync, in microseconds.
    pub sync_min_us: u64,
    /// The maximum duration of a disk sync, in microseconds.
    pub sync_max_us: u64,
    /// The version of the rules that the processes follow.
    pub rules: EngineVersion,
}

impl Default for WorldConfig {
    /// Returns datagrams on the default network, disks that sync in 1 ms, and the seed 0.
    fn default() -> Self {
        Self {
            seed: 0,
            transport: Transport::Datagrams,
            network: LinkSettings::default(),
            sync_min_us: 1_000,
            sync_max_us: 1_000,
            rules: EngineVersion::TODAY,
        }
    }
}

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Flight<M> {
    /// The message's identifier.
    pub id: MessageId,
    /// The send time, in microseconds.
    pub sent_us: u64,
    /// The arrival time, in microseconds, unless the message is lost.
    pub due_us: u64,
    /// The time and reason of the message's loss, if it will be lost.
    pub breaks: Option<(u64, LossReason)>,
    /// The payload.
    pub message: M,
    /// The send event.
    pub(super) cause: EventId,
    /// The last intervention (choice) that affected the message's delivery.
    pub(super) meddling: Option<EventId>,
    /// The number of copy IDs assigned for this message. An ID is never reused.
    pub(super) copies: u8,
    /// The time since which the message has been held, in microseconds, if it is held. A hold lasts
    /// until a choice releases or delivers the message. On a stream, later messages are held too.
    pub held_us: Option<u64>,
    /// The arrival time if no message were ahead of it on its stream, in microseconds.
    pub(super) alone_us: u64,
    /// Whether the message is on its connection's second stream instead of the main one.
    pub(super) apart: bool,
    /// Whether this message itself is held, as opposed to one ahead of it on its stream.
    pub(super) holds: bool,
}

impl<M> Flight<M> {
    /// Returns the send event.
    #[must_use]
    pub const fn sent_by(&self) -> EventId {
        self.cause
    }

    /// Returns the last intervention that affected the message's delivery, if any, such as cutting
    /// its link or holding it.
    #[must_use]
    pub const fn meddled_by(&self) -> Option<EventId> {
        self.meddling
    }

    /// Tells whether a choice has dropped, duplicated, held or expedited the message.
    #[must_use]
    pub const fn is_meddled_with(&self) -> bool {
        self.meddling.is_some() && !matches!(self.breaks, Some((_, LossReason::Cut)))
    }

    /// Tells whether the message is on the stream from `ends.0` to `ends.1` that `apart` selects.
    pub(super) fn is_on(&self, ends: (NodeId, NodeId), apart: bool) -> bool {
        (self.id.from, self.id.to) == ends && self.apart == apart
    }

    /// Tells whether the message is irrevocably lost, though it stays visible until it is dropped.
    /// Random loss does not count, because a choice may still deliver such a message.
    pub(super) const fn is_lost(&self) -> bool {
        use LossReason::{Choice, Cut, Disconnected};
        matches!(self.breaks, Some((_, Cut | Choice | Disconnected)))
    }
}

/// A scheduled item in the kernel's queue.
#[derive(Clone, Debug)]
pub(super) enum Item<M> {
    Flight(Flight<M>),
    /// A message that arrived while its receiver was paused. It is no longer in flight.
    Arrived(Flight<M>),
    Sync {
        node: NodeId,
        number: u64,
    },
    /// A notification for one end of a connection.
    Signal(Box<Signal>),
}

/// A message that waits for its sender's disk to sync.
#[derive(Clone, Debug)]
pub(super) struct Outgoing<M> {
    pub(super) to: NodeId,
    pub(super) message: M,
    /// The number of the write that must reach the disk first.
    pub(super) needs: u64,
    pub(super) cause: EventId,
}

/// One node.
#[derive(Clone, Debug)]
pub struct Node<P: Process> {
    /// The node's process. While the node is down, this is the state that it would recover from
    /// disk.
    pub process: P,
    /// Whether the node is up, as opposed to crashed.
    pub up: bool,
    /// Whether the node is paused.
    pub paused: bool,
    /// The node's own clock.
    pub clock: Clock,
    /// The node's disk.
    pub disk: Disk<P::Durable>,
    pub(super) luck: NodeLuck,
    pub(super) sync_luck: RandomStream,
    pub(super) outbox: VecDeque<Outgoing<P::Message>>,
    /// The items that arrived while the node was paused.
    pub(super) backlog: Vec<Item<P::Message>>,
    /// Whether settings changed while the node was paused.
    pub(super) is_set_anew: bool,
    pub(super) lie: Option<Box<Lie<P>>>,
}

impl<P: Process> Node<P> {
    /// Tells whether the node is running: up and not paused.
    #[must_use]
    pub const fn runs(&self) -> bool {
        self.up && !self.paused
    }
}

/// The time and kind of the next step.
#[derive(Clone, Copy, Debug)]
pub(super) struct Next {
    /// The step's time, in microseconds.
    pub(super) time_us: u64,
    /// Whether the step is a timer expiry, as opposed to an item of the queue.
    is_timer: bool,
}

/// A summary of what a step affected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stepped {
    /// The only node whose process may have changed, or `None` if any may have.
    pub node: Option<NodeId>,
    /// Whether the step was an intervention in the machines, the network or the rules. An operation
    /// given to a client does not count.
    pub meddled: bool,
}

/// A simulated world.
#[derive(Clone, Debug)]
pub struct World<P: Process> {
    pub(super) now_us: u64,
    pub(super) taken: u32,
    pub(super) steps: u64,
    pub(super) sequence: u64,
    pub(super) ordinal: u32,
    pub(super) note_ordinal: u32,
    pub(super) digest: Digest,
    pub(super) surroundings: WorldConfig,
    /// The cached result of [`Self::max_sync_us`].
    pub(super) max_sync_us: u64,
    pub(super) nodes: Vec<Node<P>>,
    pub(super) liars: NodeSet,
    pub(super) links: Vec<Link>,
    network: LinkSettings,
    /// The places of the nodes; `None` in a world without places.
    pub(super) geography: Option<Box<Geography>>,
    /// The connections, indexed by [`Connection::place`]. Empty on the datagram transport.
    pub(super) connections: Vec<Connection>,
    /// The nodes that can forward a connection on a [detour](super::detour).
    pub(super) relays: NodeSet,
    pub(super) queue: Queue<Item<P::Message>>,
    pub(super) timers: Timers,
    pub(super) manual: Manual,
    /// A buffer for process outputs, reused across steps.
    pub(super) outputs: Vec<OutputOf<P>>,
    pub(super) events: Option<Vec<Event<P>>>,
    pub(super) ignored: SharedList<Ignored<P::Operation>>,
}

impl<P: Process> World<P> {
    /// Creates a world at time zero in which every process has just started. If `narrates` is true,
    /// events are recorded from the beginning; those of the starts belong to step 0.
    ///
    /// # Panics
    /// If there are more than 64 processes.
    #[must_use]
    pub fn new(processes: Vec<P>, surroundings: WorldConfig, narrates: bool) -> Self {
        Self::with_geography(processes, surroundings, None, narrates)
    }

    /// Creates a world like [`Self::new`], with its nodes in places. The first messages already
    /// travel the distances.
    ///
    /// # Panics
    /// If there are more than 64 processes.
    #[must_use]
    pub fn with_geography(
        processes: Vec<P>,
        surroundings: WorldConfig,
        geography: Option<Geography>,
        narrates: bool,
    ) -> Self {
        assert!(processes.len() <= 64, "a world has at most 64 nodes");
        let luck = RandomStream::new(surroundings.seed);
        // A link's random stream depends only on its ends, so adding a node changes no other
        // stream.
        let nodes = || 0..processes.len() as u64;
        let links = nodes()
            .flat_map(|from| nodes().map(move |to| luck.stream(1).stream(from << 8 | to)))
            .map(|luck| Link::new(surroundings.network, luck))
            .collect();
        let connections = match surroundings.transport {
            Transport::Datagrams => Vec::new(),
            Transport::Streams => connections(processes.len(), luck.stream(4)),
        };
        let has_host = processes.iter().any(P::is_host);
        let timers = if has_host { P::Timer::ALL.len() } else { P::Timer::PLAIN };
        let mut world = Self {
            now_us: 0,
            taken: 0,
            steps: 0,
            sequence: 0,
            ordinal: 0,
            note_ordinal: FIRST_NOTE,
            digest: Digest::new(),
            surroundings,
            max_sync_us: surroundings.sync_max_us,
            nodes: Vec::new(),
            liars: NodeSet::EMPTY,
            links,
            network: surroundings.network,
            geography: geography.map(Box::new),
            connections,
            relays: NodeSet::EMPTY,
            queue: Queue::default(),
            timers: Timers::new(processes.len(), timers),
            manual: Manual::default(),
            outputs: Vec::new(),
            events: narrates.then(Vec::new),
            ignored: SharedList::default(),
        };
        world.digest.word(surroundings.seed);
        for (number, process) in (0_u8..).zip(processes) {
            world.nodes.push(Node {
                disk: Disk::new(process.durable()),
                process,
                up: true,
                paused: false,
                clock: Clock::default(),
                luck: NodeLuck::new(luck.stream(2).stream(u64::from(number))),
                sync_luck: luck.stream(3).stream(u64::from(number)),
                outbox: VecDeque::new(),
                backlog: Vec::new(),
                is_set_anew: false,
                lie: None,
            });
        }
        world.set_network(surroundings.network);
        for number in 0..world.nodes.len() {
            world.start(NodeId(u8::try_from(number).expect("at most 64 nodes")), &[]);
        }
        world
    }

    /// Applies `settings` to all links, except the loopback links of hosts. Links between places
    /// keep their distance.
    pub(super) fn set_network(&mut self, settings: LinkSettings) {
        self.links.iter_mut().for_each(|link| link.settings = settings);
        let to_themselves = self.links.iter_mut().step_by(self.nodes.len() + 1);
        for (link, node) in to_themselves.zip(&self.nodes) {
            if node.process.is_host() {
                link.settings = LOOPBACK;
            }
        }
        self.network = settings;
        if self.geography.is_some() {
            (0..).map(NodeId).take(self.nodes.len()).for_each(|node| self.reset_links_of(node));
        }
    }

    /// Returns the current settings of links that have no individual override.
    #[must_use]
    pub const fn network(&self) -> LinkSettings {
        self.network
    }

    /// Reseeds all random streams. Later draws use the same addresses as with the run's own seed.
    pub(super) fn draw_from(&mut self, seed: u64) {
        let (luck, nodes) = (RandomStream::new(seed), self.nodes.len());
        for (place, link) in self.links.iter_mut().enumerate() {
            let (from, to) = ((place / nodes) as u64, (place % nodes) as u64);
            link.draw_from(luck.stream(1).stream(from << 8 | to));
        }
        for (number, node) in (0..).zip(&mut self.nodes) {
            node.luck.draw_from(luck.stream(2).stream(number));
            node.sync_luck = luck.stream(3).stream(number);
        }
        for connection in &mut self.connections {
            connection.draw_from(luck.stream(4));
        }
    }

    /// Returns true time, in microseconds.
    #[must_use]
    pub const fn now_us(&self) -> u64 {
        self.now_us
    }

    /// Returns the number of steps taken since the beginning.
    #[must_use]
    pub const fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns the current moment.
    #[must_use]
    pub const fn moment(&self) -> Moment {
        Moment { time_us: self.now_us, taken: self.taken }
    }

    /// Returns the digest of all steps so far.
    #[must_use]
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// Returns all nodes, in order.
    #[must_use]
    pub fn nodes(&self) -> &[Node<P>] {
        &self.nodes
    }

    /// Returns one node.
    ///
    /// # Panics
    /// If there is no such node.
    #[must_use]
    pub fn node(&self, node: NodeId) -> &Node<P> {
        &self.nodes[node.index()]
    }

    /// Returns a node's timer, if it is running.
    #[must_use]
    pub fn timer(&self, node: NodeId, timer: P::Timer) -> Option<&Slot> {
        self.timers.get(node, timer.number())
    }

    /// Returns the world's initial configuration. Link settings may have changed since.
    #[must_use]
    pub const fn surroundings(&self) -> &WorldConfig {
        &self.surroundings
    }

    /// Returns the longest that a sync can take from now on, on any node that is up, in
    /// microseconds. A hung disk counts as taking the longest possible run.
    #[must_use]
    pub const fn max_sync_us(&self) -> u64 {
        self.max_sync_us
    }

    /// Returns the choices so far that had no effect.
    #[must_use]
    pub const fn ignored(&self) -> &SharedList<Ignored<P::Operation>> {
        &self.ignored
    }

    /// Returns the link from one node to another.
    #[must_use]
    pub fn link(&self, from: NodeId, to: NodeId) -> &Link {
        &self.links[self.link_place(from, to)]
    }

    pub(super) const fn link_place(&self, from: NodeId, to: NodeId) -> usize {
        from.index() * self.nodes.len() + to.index()
    }

    /// Returns all messages in flight, in a deterministic order.
    pub fn flights(&self) -> impl Iterator<Item = &Flight<P::Message>> {
        self.queue.iter().filter_map(|(_, item)| match item {
            Item::Flight(flight) => Some(flight),
            Item::Arrived(_) | Item::Sync { .. } | Item::Signal(_) => None,
        })
    }

    /// Returns the messages that have arrived at `node` but are not yet handled, because the node
    /// is paused or has just resumed.
    pub fn unhandled(&self, node: NodeId) -> impl Iterator<Item = &Flight<P::Message>> {
        let queued = self.queue.iter().map(|(_, item)| item);
        queued.chain(&self.nodes[node.index()].backlog).filter_map(move |item| match item {
            Item::Arrived(flight) if flight.id.to == node => Some(flight),
            _ => None,
        })
    }

    /// Returns the send events of the messages that are in flight or have arrived at a paused node.
    pub fn sendings(&self) -> impl Iterator<Item = EventId> {
        let backlogs = self.nodes.iter().flat_map(|node| &node.backlog);
        self.queue.iter().map(|(_, item)| item).chain(backlogs).filter_map(|item| match item {
            Item::Flight(flight) | Item::Arrived(flight) => Some(flight.cause),
            Item::Sync { .. } | Item::Signal(_) => None,
        })
    }

    /// Returns the number of items that are queued, wait for a disk, or wait for a paused node.
    /// Most are messages. This approximates the world's size, apart from its processes.
    #[must_use]
    pub fn under_way(&self) -> usize {
        let waiting = self.nodes.iter().map(|node| node.outbox.len() + node.backlog.len());
        self.queue.len() + waiting.sum::<usize>()
    }

    /// Tells whether nothing is queued, waits for a disk, or waits for a paused node. This is
    /// called after every step, and checking the queue alone nearly always decides it.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        let waits = |node: &Node<P>| !node.outbox.is_empty() || !node.backlog.is_empty();
        self.queue.is_empty() && !self.nodes.iter().any(waits)
    }

    /// Returns the number of messages sent so far, excluding duplicates.
    #[must_use]
    pub fn sent(&self) -> u64 {
        self.links.iter().map(|link| u64::from(link.sent())).sum()
    }

    /// Turns event recording on or off, and discards any recorded events.
    pub fn narrate(&mut self, narrates: bool) {
        self.events = narrates.then(Vec::new);
    }

    /// Removes and returns the events recorded since the last call.
    pub fn take_events(&mut self) -> Vec<Event<P>> {
        self.events.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Returns the time of the next step, in microseconds, or `None` if nothing is scheduled.
    pub fn next_time_us(&mut self) -> Option<u64> {
        self.next().map(|next| next.time_us)
    }

    /// Returns the number of steps taken at exactly `time_us`, which must not be in the past.
    #[must_use]
    pub const fn taken_at(&self, time_us: u64) -> u32 {
        if time_us == self.now_us { self.taken } else { 0 }
    }

    /// Advances time to `time_us` without taking a step.
    ///
    /// # Panics
    /// If `time_us` is in the past or a step is due before it, which is a bug in the caller.
    pub fn idle_until(&mut self, time_us: u64) {
        assert!(time_us >= self.now_us, "time does not run backwards");
        assert!(self.next_time_us().is_none_or(|next_us| next_us >= time_us));
        if time_us > self.now_us {
            self.now_us = time_us;
            self.taken = 0;
        }
    }

    /// Raises the count of steps taken at the current time to at least `taken`. A choice may name a
    /// moment that never occurs, such as the one after 1,000 steps in a microsecond that has fewer.
    /// The choice is applied once no more steps are due at that time, and later moments must still
    /// sort after its own.
    pub const fn skip_to(&mut self, taken: u32) {
        if self.taken < taken {
            self.taken = taken;
        }
    }

    /// Advances time to the next step and takes it. If nothing is scheduled, returns `None` and
    /// leaves the time unchanged. To stop at a given time, use [`Self::next_time_us`] and
    /// [`Self::idle_until`].
    pub fn step(&mut self) -> Option<Stepped> {
        self.next().map(|next| self.take(next))
    }

    /// Returns the time and kind of the next step, if one is scheduled.
    #[inline]
    pub(super) fn next(&mut self) -> Option<Next> {
        let (due_us, order) = self.timers.next_key();
        let timer = (due_us.max(self.now_us), order);
        let item = self.queue.next_key().unwrap_or(NEVER);
        let is_timer = timer < item;
        let (time_us, _) = if is_timer { timer } else { item };
        (time_us != NEVER.0).then_some(Next { time_us, is_timer })
    }

    /// Advances time to the step `next`, without taking it.
    pub(super) const fn approach(&mut self, next: Next) {
        self.taken = self.taken_at(next.time_us);
        self.now_us = next.time_us;
    }

    /// Returns the message that the step `next` delivers, if any.
    #[inline]
    pub(super) fn arriving(&self, next: Next) -> Option<&Flight<P::Message>> {
        match self.queue.peek().filter(|_| !next.is_timer)? {
            Item::Flight(flight) | Item::Arrived(flight) => {
                self.gets_through(flight).then_some(flight)
            }
            Item::Sync { .. } | Item::Signal(_) => None,
        }
    }

    /// Takes the step `next`. The world must not have been modified since `next` was computed.
    pub(super) fn take(&mut self, next: Next) -> Stepped {
        let Next { time_us, is_timer } = next;
        if is_timer {
            return self.time_out(time_us);
        }
        self.begin_step(time_us);
        Stepped { node: Some(self.take_item()), meddled: false }
    }

    fn take_item(&mut self) -> NodeId {
        // Most items are messages that arrive.
        let is_delivery = matches!(
            self.queue.peek(),
            Some(Item::Flight(flight) | Item::Arrived(flight)) if self.gets_through(flight)
        );
        let item = self.queue.pop().expect("an item was next");
        match item {
            Item::Flight(flight) | Item::Arrived(flight) => {
                let node = flight.id.to;
                if is_delivery {
                    self.deliver(flight)
                } else {
                    self.miss(flight)
                }
                node
            }
            Item::Sync { node, number } => {
                self.complete_sync(node, number);
                node
            }
            Item::Signal(signal) => {
                let node = signal.node;
                self.learn(signal);
                node
            }
        }
    }

    /// Begins a step at `time_us`.
    pub(super) fn begin_step(&mut self, time_us: u64) {
        assert!(time_us >= self.now_us, "time does not run backwards");
        self.taken = self.taken_at(time_us).saturating_add(1);
        self.now_us = time_us;
        self.steps += 1;
        self.ordinal = 0;
        self.note_ordinal = FIRST_NOTE;
    }

    /// Folds the fixed part of a step into the digest.
    pub(super) const fn record(&mut self, kind: u64, node: NodeId, number: u64) {
        self.digest.word(self.now_us);
        self.digest.word(kind << 56 | (node.0 as u64) << 48 | number);
    }

    pub(super) fn next_sequence(&mut self) -> u64 {
        self.sequence += 1;
        self.sequence
    }

    /// Assigns the next event ID, and records the event if recording is on.
    #[inline]
    pub(super) fn emit(
        &mut self,
        node: NodeId,
        causes: &[EventId],
        what: impl FnOnce() -> EventKind<P>,
    ) -> EventId {
        let id = EventId::new(self.steps, self.ordinal);
        self.ordinal += 1;
        if self.events.is_some() {
            self.keep(id, node, causes, what);
        }
        id
    }

    #[inline(never)]
    pub(super) fn keep(
        &mut self,
        id: EventId,
        node: NodeId,
        causes: &[EventId],
        what: impl FnOnce() -> EventKind<P>,
    ) {
        if let Some(events) = &mut self.events {
            let causes = causes.to_vec();
            events.push(Event { id, time_us: self.now_us, node, what: what(), causes });
        }
    }
}

/// Creates the connections between `nodes` nodes, all open. A connection's random stream depends
/// only on its ends.
fn connections(nodes: usize, luck: RandomStream) -> Vec<Connection> {
    let nodes = u8::try_from(nodes).expect("at most 64 nodes");
    let of = |higher: u8| {
        (0..=higher).map(move |lower| {
            let luck = luck.stream(u64::from(lower) << 8 | u64::from(higher));
            Connection::new(NodeId(lower), NodeId(higher), luck)
        })
    };
    (0..nodes).flat_map(of).collect()
}
