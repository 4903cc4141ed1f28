//! The nodes that are not servers: the clients, the vault (the fenced store) and the collector (the
//! deadlock detector across tables).

use lockstep_kernel::numbers::picked;
use lockstep_kernel::process::NodeId;
use lockstep_raft::message::Message;
use lockstep_raft::note::TraceEvent as RaftEvent;
use lockstep_raft::party::{self, Activity};
use lockstep_raft::server::ServerContext;
use lockstep_raft::state_machine::{OWN, StateMachine};
use lockstep_raft::timer::Timer;

use super::bug::Bug;
use super::client::Client;
use super::collector::Collector;
use super::command::{Answer, Command};
use super::note::TraceEvent;
use super::payload::{Payload, Request};
use super::setting::Setting;
use super::vault::Vault;

/// A state machine with the commands and answers of a lock table.
pub trait Locks:
    StateMachine<
        Command = Command,
        Answer = Answer,
        Request = Request,
        Payload = Payload,
        TraceEvent = TraceEvent,
    >
{
}

impl<S> Locks for S where
    S: StateMachine<
            Command = Command,
            Answer = Answer,
            Request = Request,
            Payload = Payload,
            TraceEvent = TraceEvent,
        >
{
}

/// The context in which a non-server node handles one event.
pub(super) type LockContext<'a, S> = ServerContext<'a, S>;

/// Wraps a trace event of the lock manager as one of Raft's.
pub(super) const fn wrap_event(note: TraceEvent) -> RaftEvent<TraceEvent> {
    RaftEvent::Own(note)
}

/// A node that is not a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum LockActor {
    /// A client, which requests locks.
    Client(Box<Client>),
    /// The store that the locks protect.
    Vault(Vault),
    /// The node that joins the wait-for graphs of several tables.
    Collector(Collector),
}

impl LockActor {
    /// Returns the client, if this node is one.
    #[must_use]
    pub const fn client(&self) -> Option<&Client> {
        match self {
            Self::Client(client) => Some(client),
            Self::Vault(_) | Self::Collector(_) => None,
        }
    }

    /// Returns the vault, if this node is the vault.
    #[must_use]
    pub const fn vault(&self) -> Option<&Vault> {
        match self {
            Self::Client(_) | Self::Collector(_) => None,
            Self::Vault(vault) => Some(vault),
        }
    }

    /// Returns the collector, if this node is the collector.
    #[must_use]
    pub const fn collector(&self) -> Option<&Collector> {
        match self {
            Self::Client(_) | Self::Vault(_) => None,
            Self::Collector(collector) => Some(collector),
        }
    }
}

impl<S: Locks> party::Actor<S> for LockActor {
    type Durable = ();

    fn start(&mut self, context: &mut LockContext<'_, S>) {
        match self {
            Self::Client(client) => client.start(context),
            Self::Vault(_) => {}
            Self::Collector(collector) => collector.collect(context),
        }
    }

    fn receive(&mut self, from: NodeId, message: Message<S>, context: &mut LockContext<'_, S>) {
        match (self, message) {
            (Self::Client(client), Message::Answer { request, attempt, reply }) => {
                client.answered(from, (request, attempt), reply, context);
            }
            (Self::Client(client), Message::Payload(Payload::Judged { number, verdict })) => {
                client.handle_verdict(number, verdict, context);
            }
            (Self::Vault(vault), Message::Payload(payload)) => {
                vault.receive(from, &payload, context)
            }
            (Self::Collector(collector), Message::Answer { request, attempt, reply }) => {
                collector.answered(from, (request, attempt), reply, context);
            }
            (Self::Client(_) | Self::Vault(_) | Self::Collector(_), _) => {}
        }
    }

    fn timeout(&mut self, timer: Timer, context: &mut LockContext<'_, S>) {
        match self {
            Self::Client(client) => client.timeout(timer, context),
            Self::Collector(collector) if timer == Timer::Work => collector.collect(context),
            Self::Vault(_) | Self::Collector(_) => {}
        }
    }

    fn operate(&mut self, order: Request, context: &mut LockContext<'_, S>) -> bool {
        match self {
            Self::Client(client) => client.order(order, context),
            Self::Vault(_) | Self::Collector(_) => false,
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        let own = setting.checked_sub(OWN);
        let Some(setting) = own.and_then(|own| picked(&Setting::ALL, own)) else { return };
        match self {
            Self::Client(client) => client.set(setting, value),
            Self::Vault(vault) if setting == Setting::Fencing => vault.fence(value != 0),
            Self::Vault(_) | Self::Collector(_) => {}
        }
    }

    fn adjust(&mut self, _: bool, context: &mut LockContext<'_, S>) {
        if let Self::Client(client) = self {
            client.adjust(context);
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        let own = bug.checked_sub(OWN);
        let Some(bug) = own.and_then(|own| picked(&Bug::ALL, own)) else { return };
        match self {
            Self::Client(client) => client.plant(bug, planted),
            Self::Collector(_) => {}
            Self::Vault(vault) => vault.plant(bug, planted),
        }
    }

    fn recovered(&self) -> Self {
        match self {
            Self::Client(client) => Self::Client(Box::new(client.recovered())),
            // All of the vault's state is durable.
            Self::Vault(vault) => Self::Vault(vault.clone()),
            Self::Collector(collector) => Self::Collector(collector.recovered()),
        }
    }

    fn begun(&self) -> u64 {
        match self {
            Self::Client(client) => client.record().len() as u64,
            Self::Vault(_) | Self::Collector(_) => 0,
        }
    }

    fn activity(&self) -> Activity {
        match self {
            Self::Client(client) => client.activity(),
            Self::Vault(_) | Self::Collector(_) => Activity::Serving,
        }
    }
}
