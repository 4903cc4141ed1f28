//! A server's state before and after a step, for the checks to compare.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;

use crate::raft::ClusterNode;
use crate::raft::log::{Index, Term};
use crate::raft::server::{Served, Server};
use crate::raft::state_machine::StateMachine;

/// The part of a server's state that the checks keep between steps. Most checks run only when it
/// changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Seen {
    pub up: bool,
    /// The server's term, if it is the leader.
    pub led: Option<Term>,
    pub term: Term,
    pub voted_for: Option<NodeId>,
    pub last_index: Index,
    /// The hash of the whole log, up to and including `last_index`.
    pub prefix_hash: u64,
    pub commit_index: Index,
    pub last_applied: Index,
    /// The number of commands that its state machine has executed.
    pub effects: u64,
    /// The last read that the server answered without appending a log entry.
    pub served: Option<Served>,
}

impl Seen {
    /// Captures the current state of `server`.
    pub(super) fn of<S: StateMachine>(server: &Server<S>, up: bool) -> Self {
        let log = server.log();
        Self {
            up,
            led: server.is_leader().then(|| server.current_term()),
            term: server.current_term(),
            voted_for: server.durable().voted_for,
            last_index: log.last_index(),
            prefix_hash: log.last_hash(),
            commit_index: server.commit_index(),
            last_applied: server.last_applied(),
            effects: server.effects(),
            served: server.served(),
        }
    }

    /// Tells whether `server` is unchanged. Most steps change nothing, so this is tested first.
    pub(super) fn is<S: StateMachine>(&self, server: &Server<S>, up: bool) -> bool {
        let log = server.log();
        self.last_index == log.last_index()
            && self.prefix_hash == log.last_hash()
            && self.commit_index == server.commit_index()
            && self.last_applied == server.last_applied()
            && self.term == server.current_term()
            && self.voted_for == server.durable().voted_for
            && self.led.is_some() == server.is_leader()
            && self.led.is_none_or(|term| term == self.term)
            && self.up == up
            && self.effects == server.effects()
            && self.served == server.served()
    }
}

/// A server after a step in which it changed.
#[derive(Debug)]
pub(super) struct Observation<'a, S: StateMachine> {
    pub server: &'a Server<S>,
    pub before: &'a Seen,
    pub now: &'a Seen,
    pub world: &'a World<ClusterNode<S>>,
}

impl<S: StateMachine> Observation<'_, S> {
    /// Returns the term whose leader the server became in this step, if any.
    pub(super) fn elected(&self) -> Option<Term> {
        self.now.led.filter(|_| self.now.led != self.before.led)
    }
}
