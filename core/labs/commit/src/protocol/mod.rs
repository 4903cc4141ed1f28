//! Atomic commit of transfers between accounts: two-phase commit, three-phase commit, and
//! two-phase commit with its decision replicated by Paxos.
//!
//! Section numbers refer to Gray and Lamport, *Consensus on Transaction Commit* (2006). "BHG" is
//! chapter 7 of Bernstein, Hadzilacos and Goodman, *Concurrency Control and Recovery in Database
//! Systems* (1987). Presumed abort is from Mohan, Lindsay and Obermarck's R* (1986).
//!
//! Read [`participant`] and [`coordinator`] first: they hold two-phase commit. [`termination`] has
//! what a participant does when the decision is overdue, in each of the three protocols.
//!
//! A message leaves only when its sender's earlier writes are on disk. So "persist, then send" is
//! a forced write.

pub mod acceptor;
pub mod client;
pub mod coordinator;
mod message;
mod note;
pub mod participant;
pub mod termination;
mod transaction;

pub use message::{Answer, Body, Message, Standing};
pub use note::{Event, TraceEvent};
pub use transaction::{Outcome, Request, Transaction, TransactionId};

pub use lockstep_paxos::protocol::synod::Ballot;

use lockstep_kernel::event::EventId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::planted::Planted;
use lockstep_kernel::process::{self, NodeId, Process};
use lockstep_paxos::protocol::synod;

use super::{Bug, Setting, Timer};
use acceptor::Acceptor;
use client::Client;
use coordinator::{Coordinator, Log};
use participant::{Account, Participant};

/// A decision that is proposed, or voted for, in a ballot.
pub type Vote = synod::Vote<Outcome>;

type Context<'a> = process::Context<'a, Node>;

/// The protocol that a run uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Variant {
    /// Two-phase commit: the decision is on the coordinator's disk.
    TwoPhase,
    /// Three-phase commit: the participants can decide among themselves.
    ThreePhase,
    /// Two-phase commit whose decision is chosen by Paxos.
    Replicated,
}

/// The configuration, which all nodes share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NodeConfig {
    /// The protocol.
    pub variant: Variant,
    /// The participants.
    pub participants: NodeSet,
    /// The clients.
    pub clients: NodeSet,
    /// The coordinator.
    pub coordinator: NodeId,
    /// The acceptors, if the decision is replicated.
    pub acceptors: NodeSet,
    /// The time that the coordinator waits for a round of replies.
    pub vote_timeout_us: u64,
    /// The time that a participant in doubt waits before it asks, and between its attempts.
    pub decision_timeout_us: u64,
    /// Whether a participant in doubt asks its peers too. In three-phase commit it always does.
    pub is_cooperative: bool,
    /// The planted bugs.
    pub bugs: Planted<Bug>,
}

impl NodeConfig {
    /// Tells whether these acceptors are a majority.
    #[must_use]
    pub const fn is_quorum(&self, acceptors: NodeSet) -> bool {
        2 * acceptors.len() > self.acceptors.len()
    }
}

/// The replies to one round of messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replies {
    /// The nodes that have replied.
    pub nodes: NodeSet,
    /// The arrival of each reply: the causes of the trace event that ends the round.
    events: Vec<EventId>,
}

impl Replies {
    /// Records the reply that is being handled. A node counts once.
    fn add(&mut self, from: NodeId, context: &Context<'_>) {
        if !self.nodes.contains(from) {
            self.nodes = self.nodes.with(from);
            self.events.push(context.event());
        }
    }

    /// Tells whether all of `nodes` have replied.
    const fn cover(&self, nodes: NodeSet) -> bool {
        nodes.minus(self.nodes).is_empty()
    }

    /// Records a trace event that the replies have caused.
    fn explain(&self, id: TransactionId, event: Event, context: &mut Context<'_>) {
        context.trace_because(|| TraceEvent(id, event), || self.events.clone());
    }
}

impl Transaction {
    /// Sends a message about this transaction.
    fn send(self, to: NodeId, body: Body, context: &mut Context<'_>) {
        context.send(to, Message { transaction: self, body });
    }

    /// Sends a message about this transaction to each of `nodes`.
    fn broadcast(self, nodes: NodeSet, body: Body, context: &mut Context<'_>) {
        nodes.iter().for_each(|to| self.send(to, body, context));
    }

    /// Records a trace event about this transaction.
    fn trace(self, event: Event, context: &mut Context<'_>) {
        context.trace(|| TraceEvent(self.id, event));
    }
}

/// The role of a node, with its state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// A participant, which has one account.
    Participant(Participant),
    /// A client.
    Client(Client),
    /// The coordinator.
    Coordinator(Coordinator),
    /// An acceptor.
    Acceptor(Acceptor),
}

/// The contents of a node's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Disk {
    /// A disk that has replaced a destroyed one.
    #[default]
    Empty,
    /// A participant's account.
    Participant(Account),
    /// The number of transactions that a client has begun.
    Client(u32),
    /// The coordinator's log.
    Coordinator(Log),
    /// An acceptor's promises and votes.
    Acceptor(Acceptor),
}

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    /// The configuration.
    pub setup: NodeConfig,
    /// The role and its state.
    pub role: Role,
}

impl Process for Node {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Operation = Request;
    type TraceEvent = TraceEvent;

    fn start(&mut self, context: &mut Context<'_>) {
        match &mut self.role {
            Role::Participant(participant) => participant.start(&self.setup, context),
            Role::Coordinator(coordinator) => coordinator.start(&self.setup, context),
            Role::Client(_) | Role::Acceptor(_) => {}
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_>) {
        let setup = &self.setup;
        match &mut self.role {
            Role::Participant(participant) => participant.receive(from, message, setup, context),
            Role::Client(client) => client.receive(message, context),
            Role::Coordinator(coordinator) => coordinator.receive(from, message, setup, context),
            Role::Acceptor(acceptor) => acceptor.receive(from, message, context),
        }
    }

    fn timeout(&mut self, _: Timer, context: &mut Context<'_>) {
        match &mut self.role {
            Role::Participant(participant) => participant.timeout(&self.setup, context),
            Role::Coordinator(coordinator) => coordinator.timeout(&self.setup, context),
            Role::Client(_) | Role::Acceptor(_) => {}
        }
    }

    fn synced(&mut self, disk: &Disk, context: &mut Context<'_>) {
        if let (Role::Coordinator(coordinator), Disk::Coordinator(log)) = (&mut self.role, disk) {
            coordinator.synced(log, context);
        }
    }

    fn operate(&mut self, request: Request, context: &mut Context<'_>) -> bool {
        let Role::Client(client) = &mut self.role else { return false };
        client.begin(request, &self.setup, context);
        true
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = Bug::numbered(bug) {
            self.setup.bugs.set(bug, planted);
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        if Setting::numbered(setting) == Some(Setting::Cooperative) {
            self.setup.is_cooperative = value == 1;
        }
    }

    fn durable(&self) -> Disk {
        match &self.role {
            Role::Participant(participant) => Disk::Participant(participant.account.clone()),
            Role::Client(client) => Disk::Client(client.begun),
            Role::Coordinator(coordinator) => Disk::Coordinator(coordinator.log.clone()),
            Role::Acceptor(acceptor) => Disk::Acceptor(acceptor.clone()),
        }
    }

    fn recover(&self, disk: &Disk) -> Self {
        let setup = self.setup;
        let role = match (disk, &self.role) {
            (Disk::Participant(account), _) => {
                Role::Participant(Participant::recover(account.clone(), &setup))
            }
            (Disk::Client(begun), _) => Role::Client(Client::recover(*begun)),
            (Disk::Coordinator(log), _) => Role::Coordinator(Coordinator::recover(log.clone())),
            (Disk::Acceptor(acceptor), _) => Role::Acceptor(acceptor.clone()),
            (Disk::Empty, Role::Participant(_)) => Role::Participant(Participant::new(0)),
            (Disk::Empty, Role::Client(_)) => Role::Client(Client::default()),
            (Disk::Empty, Role::Coordinator(_)) => Role::Coordinator(Coordinator::default()),
            (Disk::Empty, Role::Acceptor(_)) => Role::Acceptor(Acceptor::default()),
        };
        Self { setup, role }
    }
}
