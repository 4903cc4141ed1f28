//! Who takes part in a cluster besides the servers.
//!
//! A machine says who its parties are: for a key-value store they are clients; a lock table also
//! has a store that the locks protect. Raft gives them a node to live on and carries what they say.

use std::fmt::Debug;
use std::hash::Hash;

use super::message::Message;
use super::participant::Timer;
use super::server::ServerContext;
use super::state_machine::StateMachine;
use crate::sim::liar::Edit;
use crate::sim::process::NodeId;
#[cfg(doc)]
use crate::sim::process::Process;

/// What a party is doing, as far as others can see.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Activity {
    /// Nothing that has a name.
    #[default]
    Idle,
    /// It waits for a lock.
    Waiting,
    /// It holds a lock.
    Holding,
    /// It was aborted, and waits before it tries again.
    BackingOff,
    /// It is no client: others come to it.
    Serving,
}

/// An operation that is over for whoever began it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ended {
    /// When it was begun, in microseconds of true time.
    pub begun_us: u64,
    /// When it was over, in microseconds of true time.
    pub ended_us: u64,
    /// Whether it was answered; else nobody waits for the answer any more.
    pub is_answered: bool,
}

/// Somebody who takes part in a cluster that carries `S`.
pub trait Party<S: StateMachine>: Clone + Eq + Hash + Debug {
    /// What it has on disk: nothing, for most.
    type Durable: Clone + Eq + Hash + Debug;

    /// Its node comes up.
    fn start(&mut self, context: &mut ServerContext<'_, S>);

    /// A message arrives.
    fn receive(&mut self, from: NodeId, message: Message<S>, context: &mut ServerContext<'_, S>);

    /// A timer that it set has run out.
    fn timeout(&mut self, timer: Timer, context: &mut ServerContext<'_, S>);

    /// A connection with `peer` has opened anew; as [`Process::connected`].
    fn connected(&mut self, _peer: NodeId, _context: &mut ServerContext<'_, S>) {}

    /// The connection with `peer` is broken; as [`Process::disconnected`].
    fn disconnected(&mut self, _peer: NodeId, _context: &mut ServerContext<'_, S>) {}

    /// What it had persisted is on its disk; as [`Process::synced`].
    fn synced(&mut self, _durable: &Self::Durable, _context: &mut ServerContext<'_, S>) {}

    /// A person or a script asks it to do something. `false`: it does not do that.
    fn operate(&mut self, ask: S::Ask, context: &mut ServerContext<'_, S>) -> bool;

    /// Changes a setting: Raft's, or from [`OWN`](super::state_machine::OWN) on the machine's.
    fn set(&mut self, setting: u16, value: u64);

    /// Settings have changed; as [`Process::adjust`].
    fn adjust(&mut self, _slept: bool, _context: &mut ServerContext<'_, S>) {}

    /// Alters a message that the party sends as a liar; as [`Process::tamper`].
    fn tamper(&self, _edit: Edit, _message: &mut Message<S>) {}

    /// Returns the client whose request a message carries; as [`Process::requester`].
    fn requester(&self, _message: &Message<S>) -> Option<NodeId> {
        None
    }

    /// Plants or removes a bug. Bugs are numbered like settings.
    fn plant(&mut self, _bug: u16, _planted: bool) {}

    /// Returns the initial content of its disk, if that differs from an empty disk.
    fn initial_disk(&self) -> Option<Self::Durable> {
        None
    }

    /// The party as it comes back after a crash, with nothing on its disk.
    #[must_use]
    fn recovered(&self) -> Self;

    /// The server on its machine leads this term now, or leads no longer.
    fn server_leads(&mut self, _term: Option<u64>, _context: &mut ServerContext<'_, S>) {}

    /// The party as it comes back after a crash with this on its disk.
    #[must_use]
    fn recovered_from(&self, _durable: &Self::Durable) -> Self {
        self.recovered()
    }

    /// Its number for the operation that it began last; 0 before the first.
    fn begun(&self) -> u64;

    /// The last operation that is over, if it does one after the other and always waits for the
    /// answer.
    fn ended(&self) -> Option<Ended> {
        None
    }

    /// What it is doing.
    fn activity(&self) -> Activity;
}
