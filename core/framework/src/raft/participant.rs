//! One process type for all nodes of a cluster, because the simulator runs a single type.
//!
//! A participant is a Raft server, a *actor* (a non-server node, such as a client), or a *host*
//! that runs one of each. It forwards every event to the process that it wraps.

pub use lockstep_raft::stored::DurableState;
pub use lockstep_raft::timer::Timer;

use lockstep_kernel::decision::Decision;
use lockstep_kernel::liar::Edit;
use lockstep_kernel::process::{Context, NodeId, Process};

use super::client::Client;
use super::host::Host;
use super::message::Message;
use super::note::TraceEvent;
use super::party::Actor;
use super::server::Server;
use super::state_machine::StateMachine;
use super::store::Store;

/// A node of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(clippy::large_enum_variant, reason = "most participants are servers")]
pub enum ClusterNode<S: StateMachine> {
    /// A server.
    Server(Server<S>),
    /// A non-server node, such as a client.
    Actor(S::Actor),
    /// A server and a non-server node on the same machine.
    Host(Box<Host<S>>),
}

impl<S: StateMachine> ClusterNode<S> {
    /// Returns the server, if this node runs one.
    #[must_use]
    pub const fn server(&self) -> Option<&Server<S>> {
        match self {
            Self::Server(server) => Some(server),
            Self::Actor(_) => None,
            Self::Host(host) => Some(host.server()),
        }
    }

    /// Returns the non-server process, if this node runs one.
    #[must_use]
    pub const fn actor(&self) -> Option<&S::Actor> {
        match self {
            Self::Server(_) => None,
            Self::Actor(party) => Some(party),
            Self::Host(host) => Some(host.actor()),
        }
    }
}

impl ClusterNode<Store> {
    /// Returns the client, if this node is one.
    #[must_use]
    pub const fn client(&self) -> Option<&Client<Store>> {
        self.actor()
    }
}

impl<S: StateMachine> Process for ClusterNode<S> {
    type Message = Message<S>;
    type Timer = Timer;
    type Durable = DurableState<S>;
    type Operation = S::Request;
    type TraceEvent = TraceEvent<S::TraceEvent>;

    fn start(&mut self, context: &mut Context<'_, Self>) {
        match self {
            Self::Server(server) => server.start(context),
            Self::Actor(party) => party.start(context),
            Self::Host(host) => host.start(context),
        }
    }

    fn receive(&mut self, from: NodeId, message: Message<S>, context: &mut Context<'_, Self>) {
        match self {
            Self::Server(server) => server.receive(from, message, context),
            Self::Actor(party) => party.receive(from, message, context),
            Self::Host(host) => host.receive(from, message, context),
        }
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match self {
            Self::Server(server) => server.timeout(timer, context),
            Self::Actor(party) => party.timeout(timer, context),
            Self::Host(host) => host.timeout(timer, context),
        }
    }

    fn connected(&mut self, peer: NodeId, context: &mut Context<'_, Self>) {
        match self {
            Self::Server(server) => server.connected(peer, context),
            Self::Actor(party) => party.connected(peer, context),
            Self::Host(host) => host.connected(peer, context),
        }
    }

    fn disconnected(&mut self, peer: NodeId, context: &mut Context<'_, Self>) {
        match self {
            Self::Server(server) => server.disconnected(peer, context),
            Self::Actor(party) => party.disconnected(peer, context),
            Self::Host(host) => host.disconnected(peer, context),
        }
    }

    fn is_apart(message: &Message<S>) -> bool {
        Server::is_apart(message)
    }

    fn synced(&mut self, stored: &DurableState<S>, context: &mut Context<'_, Self>) {
        match (self, stored) {
            (Self::Server(server), _) => server.synced(stored, context),
            (Self::Actor(party), DurableState::Actor(durable)) => party.synced(durable, context),
            (Self::Actor(_), _) => {}
            (Self::Host(host), _) => host.synced(stored, context),
        }
    }

    fn operate(&mut self, operation: S::Request, context: &mut Context<'_, Self>) -> bool {
        match self {
            Self::Server(server) => server.operate(operation, context),
            Self::Actor(party) => party.operate(operation, context),
            Self::Host(host) => host.operate(operation, context),
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        match self {
            Self::Server(server) => Process::plant(server, bug, planted),
            Self::Actor(party) => party.plant(bug, planted),
            Self::Host(host) => host.plant(bug, planted),
        }
    }

    fn instruct(&mut self, instruction: u8, operand: u64, context: &mut Context<'_, Self>) -> bool {
        match self {
            Self::Server(server) => server.instruct(instruction, operand, context),
            Self::Actor(_) => false,
            Self::Host(host) => host.instruct(instruction, operand, context),
        }
    }

    fn overrule(
        &mut self,
        decision: Decision,
        operand: u32,
        context: &mut Context<'_, Self>,
    ) -> bool {
        match self {
            Self::Server(server) => server.overrule(decision, operand, context),
            Self::Actor(party) => party.overrule(decision, operand, context),
            Self::Host(_) => false,
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        match self {
            Self::Server(server) => server.set(setting, value),
            Self::Actor(party) => party.set(setting, value),
            Self::Host(host) => host.set(setting, value),
        }
    }

    fn adjust(&mut self, slept: bool, context: &mut Context<'_, Self>) {
        match self {
            Self::Server(server) => server.adjust(slept, context),
            Self::Actor(party) => party.adjust(slept, context),
            Self::Host(host) => host.adjust(slept, context),
        }
    }

    fn tamper(&self, edit: Edit, message: &mut Message<S>) {
        if let Self::Actor(party) = self {
            party.tamper(edit, message);
        }
    }

    fn requester(&self, message: &Message<S>) -> Option<NodeId> {
        self.actor()?.requester(message)
    }

    fn durable(&self) -> Self::Durable {
        match self {
            Self::Server(server) => Process::durable(server),
            Self::Actor(party) => {
                party.initial_disk().map_or(DurableState::Nothing, DurableState::Actor)
            }
            Self::Host(host) => host.durable(),
        }
    }

    fn is_host(&self) -> bool {
        matches!(self, Self::Host(_))
    }

    fn recover(&self, stored: &DurableState<S>) -> Self {
        match (self, stored) {
            (Self::Server(server), _) => Self::Server(server.recover(stored)),
            (Self::Actor(party), DurableState::Actor(durable)) => {
                Self::Actor(party.recovered_from(durable))
            }
            (Self::Actor(party), _) => Self::Actor(party.recovered()),
            (Self::Host(host), _) => Self::Host(Box::new(host.recover(stored))),
        }
    }
}
