//! A server and a non-server node on one machine. They share its disk, clock and connections.
//!
//! A simulated disk holds one value, and each write replaces it. So when the server writes, the
//! host adds the non-server node's last write to the value, and vice versa. Otherwise each would
//! erase the other's state.

use lockstep_kernel::process::{NodeId, Output, Process};

use super::log::Term;
use super::message::Message;
use super::note::TraceEvent;
use super::party::Actor;
use super::server::{Durable, Server, ServerContext};
use super::state_machine::StateMachine;
use super::stored::DurableState;
use super::timer::Timer;

/// A server and a non-server node on one machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Host<S: StateMachine> {
    server: Server<S>,
    party: S::Actor,
    written: Written<S>,
    /// The term that the server leads, as last reported to the non-server node.
    leads: Option<Term>,
}

/// A host's disk contents: the last write of the server, and that of the non-server node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Written<S: StateMachine> {
    pub(super) server: Durable<S>,
    pub(super) party: Option<<S::Actor as Actor<S>>::Durable>,
}

impl<S: StateMachine> Host<S> {
    /// Puts `server` and `party` on one machine.
    #[must_use]
    pub fn new(server: Server<S>, party: S::Actor) -> Self {
        let written = Written { server: server.durable().clone(), party: None };
        Self { server, party, written, leads: None }
    }

    /// Returns the server.
    #[must_use]
    pub const fn server(&self) -> &Server<S> {
        &self.server
    }

    /// Returns the non-server node.
    #[must_use]
    pub const fn actor(&self) -> &S::Actor {
        &self.party
    }

    /// Finishes an event. Tells the non-server node if the server has gained or lost leadership.
    /// Then extends each disk write to hold the state of both, so that neither erases the other's.
    #[inline(never)]
    fn finish_event(&mut self, context: &mut ServerContext<'_, S>) {
        let leads = self.server.is_leader().then(|| self.server.current_term());
        if std::mem::replace(&mut self.leads, leads) != leads {
            self.party.server_leads(leads, context);
        }
        for output in context.outputs() {
            let Output::Persist(stored) = output else { continue };
            match std::mem::take(stored) {
                DurableState::Server(durable) => self.written.server = durable,
                DurableState::Actor(durable) => self.written.party = Some(durable),
                DurableState::Nothing | DurableState::Host(_) => {
                    unreachable!("each writes what is its own")
                }
            }
            *stored = self.durable();
        }
    }
}

impl<S: StateMachine> Process for Host<S> {
    type Message = Message<S>;
    type Timer = Timer;
    type Durable = DurableState<S>;
    type Operation = S::Request;
    type TraceEvent = TraceEvent<S::TraceEvent>;

    fn start(&mut self, context: &mut ServerContext<'_, S>) {
        self.server.start(context);
        self.party.start(context);
        self.finish_event(context);
    }

    #[inline(never)]
    fn receive(&mut self, from: NodeId, message: Message<S>, context: &mut ServerContext<'_, S>) {
        match message {
            Message::Payload(_) => self.party.receive(from, message, context),
            _ => self.server.receive(from, message, context),
        }
        self.finish_event(context);
    }

    fn is_apart(message: &Message<S>) -> bool {
        Server::is_apart(message)
    }

    #[inline(never)]
    fn timeout(&mut self, timer: Timer, context: &mut ServerContext<'_, S>) {
        match timer {
            Timer::Lodged(_) => self.party.timeout(timer, context),
            _ => self.server.timeout(timer, context),
        }
        self.finish_event(context);
    }

    fn connected(&mut self, peer: NodeId, context: &mut ServerContext<'_, S>) {
        self.party.connected(peer, context);
        self.finish_event(context);
    }

    fn disconnected(&mut self, peer: NodeId, context: &mut ServerContext<'_, S>) {
        self.party.disconnected(peer, context);
        self.finish_event(context);
    }

    #[inline(never)]
    fn synced(&mut self, stored: &DurableState<S>, context: &mut ServerContext<'_, S>) {
        let DurableState::Host(written) = stored else { return };
        self.server.handle_sync(&written.server, context);
        if let Some(durable) = &written.party {
            self.party.synced(durable, context);
        }
        self.finish_event(context);
    }

    fn operate(&mut self, operation: S::Request, context: &mut ServerContext<'_, S>) -> bool {
        let is_taken = self.party.operate(operation, context);
        self.finish_event(context);
        is_taken
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        Process::plant(&mut self.server, bug, planted);
        self.party.plant(bug, planted);
    }

    fn set(&mut self, setting: u16, value: u64) {
        self.server.set(setting, value);
        self.party.set(setting, value);
    }

    fn adjust(&mut self, slept: bool, context: &mut ServerContext<'_, S>) {
        self.server.adjust(slept, context);
        self.party.adjust(slept, context);
        self.finish_event(context);
    }

    fn instruct(
        &mut self,
        instruction: u8,
        operand: u64,
        context: &mut ServerContext<'_, S>,
    ) -> bool {
        let is_taken = self.server.instruct(instruction, operand, context);
        self.finish_event(context);
        is_taken
    }

    fn requester(&self, message: &Message<S>) -> Option<NodeId> {
        self.party.requester(message)
    }

    fn durable(&self) -> DurableState<S> {
        DurableState::Host(Box::new(self.written.clone()))
    }

    fn is_host(&self) -> bool {
        true
    }

    fn recover(&self, stored: &DurableState<S>) -> Self {
        let server = self.server.recovered(stored.server().cloned().unwrap_or_default());
        let party = match stored.actor() {
            Some(durable) => self.party.recovered_from(durable),
            None => self.party.recovered(),
        };
        let mut host = Self::new(server, party);
        host.written.party = stored.actor().cloned();
        host
    }
}
