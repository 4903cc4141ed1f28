//! Parties: the non-server nodes of a cluster.
//!
//! Each state machine defines its own actors. A key-value store has clients. A lock table has
//! clients, and also a store that the locks protect. Actors use the servers' message type, but
//! take no part in consensus.

use std::fmt::Debug;
use std::hash::Hash;

use lockstep_kernel::decision::Decision;
use lockstep_kernel::liar::Edit;
use lockstep_kernel::process::NodeId;
#[cfg(doc)]
use lockstep_kernel::process::Process;

use super::message::Message;
use super::server::ServerContext;
use super::state_machine::StateMachine;
use super::timer::Timer;

/// The visible activity of a non-server node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Activity {
    /// No particular activity.
    #[default]
    Idle,
    /// Waiting for a lock.
    Waiting,
    /// Holding a lock.
    Holding,
    /// Waiting to retry after an abort.
    BackingOff,
    /// Serving requests from other nodes, as the store behind a lock does.
    Serving,
}

/// A finished operation: its client received an answer or gave up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ended {
    /// The start time, in microseconds of true time (the simulator's clock, not the node's).
    pub begun_us: u64,
    /// The end time, in microseconds of true time.
    pub ended_us: u64,
    /// Whether the operation was answered. If not, the client gave up.
    pub is_answered: bool,
}

/// A non-server node, such as a client, in a cluster that replicates `S`.
pub trait Actor<S: StateMachine>: Clone + Eq + Hash + Debug {
    /// The state on disk. Most nodes have none.
    type Durable: Clone + Eq + Hash + Debug;

    /// Called when the node starts.
    fn start(&mut self, context: &mut ServerContext<'_, S>);

    /// Handles a message.
    fn receive(&mut self, from: NodeId, message: Message<S>, context: &mut ServerContext<'_, S>);

    /// Handles an expired timer.
    fn timeout(&mut self, timer: Timer, context: &mut ServerContext<'_, S>);

    /// Called when a connection to `peer` opens. See [`Process::connected`].
    fn connected(&mut self, _peer: NodeId, _context: &mut ServerContext<'_, S>) {}

    /// Called when the connection to `peer` breaks. See [`Process::disconnected`].
    fn disconnected(&mut self, _peer: NodeId, _context: &mut ServerContext<'_, S>) {}

    /// Called when persisted state has reached the disk. See [`Process::synced`].
    fn synced(&mut self, _durable: &Self::Durable, _context: &mut ServerContext<'_, S>) {}

    /// Handles an operation from a user or a script. Returns `false` if the node refuses it.
    fn operate(&mut self, ask: S::Request, context: &mut ServerContext<'_, S>) -> bool;

    /// Executes a reader's decision. See [`Process::overrule`].
    fn overrule(&mut self, _: Decision, _operand: u32, _: &mut ServerContext<'_, S>) -> bool {
        false
    }

    /// Changes a setting. Numbers from [`OWN`](super::state_machine::OWN) on belong to the state
    /// machine, lower ones to Raft.
    fn set(&mut self, setting: u16, value: u64);

    /// Called after a settings change. See [`Process::adjust`].
    fn adjust(&mut self, _slept: bool, _context: &mut ServerContext<'_, S>) {}

    /// Alters an outgoing message when the node is made to lie (a Byzantine fault). See
    /// [`Process::tamper`].
    fn tamper(&self, _edit: Edit, _message: &mut Message<S>) {}

    /// Returns the client whose request `message` carries. See [`Process::requester`].
    fn requester(&self, _message: &Message<S>) -> Option<NodeId> {
        None
    }

    /// Plants or removes a bug. Bugs are numbered like settings.
    fn plant(&mut self, _bug: u16, _planted: bool) {}

    /// Returns the contents of the node's disk at the start of a run, or `None` for an empty disk.
    fn initial_disk(&self) -> Option<Self::Durable> {
        None
    }

    /// Returns the node after a restart with an empty disk.
    #[must_use]
    fn recovered(&self) -> Self;

    /// Called when the server on the same machine gains or loses leadership. The argument is the
    /// term that it now leads, or `None` if it has stepped down.
    fn server_leads(&mut self, _term: Option<u64>, _context: &mut ServerContext<'_, S>) {}

    /// Returns the node after a restart with this state on disk.
    #[must_use]
    fn recovered_from(&self, _durable: &Self::Durable) -> Self {
        self.recovered()
    }

    /// Returns the number of the latest operation begun; 0 before the first.
    fn begun(&self) -> u64;

    /// Returns the last finished operation. Only a node that runs one operation at a time reports
    /// this.
    fn ended(&self) -> Option<Ended> {
        None
    }

    /// Returns the current activity.
    fn activity(&self) -> Activity;
}
