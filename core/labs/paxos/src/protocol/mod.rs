//! Paxos, after Lamport, *Paxos Made Simple* (2001). Section numbers refer to that paper.
//!
//! Every server is proposer, acceptor and learner. Without a log the servers choose one value, in
//! slot 1 (single decree). With a log they choose a command for each slot (Multi-Paxos).
//!
//! Read [`synod`] first: it has the rules that make Paxos safe. `acceptor`, `proposer` and
//! `learner` add messages, timers and the disk, and `leader` and `patience` add what only
//! Multi-Paxos needs.

mod acceptor;
mod command;
mod disk;
mod leader;
mod learner;
mod message;
mod old;
mod patience;
mod proposer;
pub mod synod;

use std::collections::{BTreeMap, VecDeque};

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::planted::Planted;
use lockstep_kernel::process::{NodeId, Process, RawContext};
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::exchange::Exchange;
use lockstep_raft::store::Store;

use super::{Bug, Setting, Timer};
pub use command::{Command, Letter, Request, Slot};
pub use disk::{Disk, Record};
pub use learner::Learner;
pub use message::{Event, Message, Report};
pub use proposer::Role;
use synod::{Ballot, Vote};

type Context<'a> = RawContext<'a, Message, Timer, Disk, Event>;

/// The number of acceptors that each phase needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Quorums {
    /// The number of promises that let a proposer propose.
    pub phase1: u32,
    /// The number of votes that choose a value.
    pub phase2: u32,
}

/// The configuration that all servers share. It is fixed for a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Cluster {
    /// The servers.
    pub servers: NodeSet,
    /// The quorum sizes.
    pub quorums: Quorums,
    /// Whether the servers run Multi-Paxos.
    pub has_log: bool,
    /// The shortest wait before a server begins a ballot by itself.
    pub timeout_us: u64,
    /// The interval between a leader's heartbeats.
    pub heartbeat_us: u64,
}

impl Cluster {
    /// Tells whether every quorum of phase 1 meets every quorum of phase 2. Safety needs no more
    /// (Howard, Malkhi and Spiegelman, *Flexible Paxos*, section 4.2).
    #[must_use]
    pub const fn quorums_intersect(&self) -> bool {
        self.quorums.phase1 + self.quorums.phase2 > self.servers.len()
    }
}

/// A server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    id: NodeId,
    pub(super) cluster: Cluster,
    /// Whether the waits before a new ballot are random.
    pub(super) has_backoff: bool,
    /// The number of slots that a leader may run ahead of its log: the paper's α.
    pub(super) window: u64,
    bugs: Planted<Bug>,

    /// The disk's content, including writes that are not yet synced.
    pub(super) disk: Disk,
    /// The acceptor's replies to its own proposer, each with the journal length that it waits for.
    own_replies: VecDeque<(usize, Message)>,

    /// The acceptor's promise. It covers all slots (section 3).
    pub(super) promised: Option<Ballot>,
    /// The acceptor's last vote in each slot.
    pub(super) votes: SharedMap<Slot, Vote<Command>>,

    /// The proposer's phase.
    pub(super) role: Role,
    /// The highest ballot that the server has heard of.
    highest: Option<Ballot>,
    /// The value that a user has asked it to propose, until it has the outcome.
    pub(super) wants: Option<Letter>,
    /// The last request and attempt of each client that it has taken on as leader.
    taken: BTreeMap<NodeId, (u64, u32)>,

    /// The values that it knows to be chosen, and the store.
    pub(super) learner: Learner,
}

impl Server {
    /// Creates a founding member of `cluster`.
    #[must_use]
    pub fn of(id: NodeId, cluster: Cluster) -> Self {
        Self {
            id,
            cluster,
            has_backoff: true,
            window: 1,
            bugs: Planted::default(),
            disk: Disk { is_original: true, ..Disk::default() },
            own_replies: VecDeque::new(),
            promised: None,
            votes: SharedMap::default(),
            role: Role::Idle,
            highest: None,
            wants: None,
            taken: BTreeMap::new(),
            learner: Learner::default(),
        }
    }

    /// Returns the acceptor's state in one slot.
    #[must_use]
    pub fn acceptor(&self, slot: Slot) -> synod::Acceptor<Command> {
        synod::Acceptor { promised: self.promised, vote: self.votes.get(&slot).cloned() }
    }

    /// Returns the other servers.
    const fn peers(&self) -> NodeSet {
        self.cluster.servers.without(self.id)
    }

    /// Sends a message to every other server.
    fn broadcast(&self, message: &Message, context: &mut Context<'_>) {
        self.peers().iter().for_each(|peer| context.send(peer, message.clone()));
    }
}

impl Process for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Operation = Letter;
    type TraceEvent = Event;

    fn start(&mut self, context: &mut Context<'_>) {
        self.wait_for_turn(context);
    }

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_>) {
        match message {
            // A server that has lost its disk takes no part in phase 1.
            Message::Prepare { .. } | Message::Nack { .. } if !self.may_vote() => {}
            Message::Prepare { ballot, first } => {
                self.on_prepare(ballot, first, context);
                self.hear_of(ballot, context);
            }
            Message::Promise { ballot, votes } => self.on_promise(from, ballot, votes, context),
            Message::Accept { ballot, slot, value, prefix } => {
                self.learn_prefix(ballot, prefix, context);
                self.on_accept(ballot, slot, value, context);
                self.hear_of(ballot, context);
            }
            Message::Accepted { ballot, slot } => self.on_accepted(from, ballot, slot, context),
            Message::Nack { promised } if Some(promised) < self.highest => {
                self.on_late_answer(context);
            }
            Message::Nack { promised } => self.hear_of(promised, context),
            Message::Chosen { first, values } => self.on_chosen(from, first, &values, context),
            Message::Heartbeat { ballot, prefix } => self.on_heartbeat(ballot, prefix, context),
            Message::Fetch { first } => self.on_fetch(from, first, context),
            Message::Client(Exchange::Request { request, attempt, operation }) => {
                let request = Request { client: from, number: request, operation };
                self.on_request(request, attempt, context);
            }
            Message::Client(Exchange::Answer { .. }) => {}
        }
        self.propose_queued(context);
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>) {
        match timer {
            Timer::Election if self.waits_for_disk(context) => self.wait_for_turn(context),
            Timer::Election => self.begin_ballot(context),
            Timer::Heartbeat => self.send_heartbeat(context),
        }
    }

    fn synced(&mut self, disk: &Disk, context: &mut Context<'_>) {
        // Its own promise or vote counts like any other: once it is on disk (section 2.5).
        while self.own_replies.front().is_some_and(|(length, _)| *length <= disk.journal.len())
            && let Some((_, reply)) = self.own_replies.pop_front()
        {
            self.receive(self.id, reply, context);
        }
    }

    fn operate(&mut self, value: Letter, context: &mut Context<'_>) -> bool {
        let may_propose = self.may_vote() && !self.cluster.has_log;
        if may_propose {
            self.wants = Some(value);
            self.begin_ballot(context);
        }
        may_propose
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = Bug::numbered(bug) {
            self.bugs.set(bug, planted);
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        match Setting::numbered(setting) {
            Some(Setting::Backoff) => self.has_backoff = value == 1,
            Some(Setting::Window) => self.window = value,
            None => {}
        }
    }

    fn adjust(&mut self, _slept: bool, context: &mut Context<'_>) {
        self.propose_queued(context);
    }

    fn durable(&self) -> Disk {
        self.disk.clone()
    }

    fn recover(&self, disk: &Disk) -> Self {
        let Self { id, cluster, has_backoff, window, bugs, .. } = *self;
        let mut server =
            Self { has_backoff, window, bugs, disk: disk.clone(), ..Self::of(id, cluster) };
        // A restart: take the promise and the votes from the disk. A ballot that was under way is
        // lost (Paxos Made Simple §2.5).
        // Rule: restart, with may_vote
        disk.journal.iter().for_each(|record| server.replay(record));
        if bugs.has(Bug::StoreNotRebuilt) {
            server.learner.store = Store::default();
        }
        // A server promises each of its own ballots, so its next one must be higher (section 2.5).
        if !bugs.has(Bug::BallotReused) {
            server.highest = server.promised;
        }
        server
    }
}
