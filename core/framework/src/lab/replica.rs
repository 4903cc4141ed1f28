//! A uniform view of a server that replicates the key-value store, whatever its protocol.

use super::machine::AnyStateMachine;
use crate::raft::server::Server;
use crate::raft::store::Operation;

/// A server that applies a log of commands.
pub trait Replica {
    /// Returns the server's term, round or view, if it takes itself for the leader.
    fn leads(&self) -> Option<u64>;

    /// Returns the position of the last command that it has applied. Positions count from 1.
    fn applied(&self) -> u64;

    /// Returns an applied command, or `None` if the server does not hold it.
    fn command(&self, position: u64) -> Option<LogCommand<'_>>;
}

/// A command in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogCommand<'a> {
    /// A command without effect on the store.
    NoOp,
    /// A client's operation.
    Store(&'a Operation),
}

impl<'a> LogCommand<'a> {
    /// Returns the operation, or `None` for a no-op.
    pub const fn operation(self) -> Option<&'a Operation> {
        if let Self::Store(operation) = self { Some(operation) } else { None }
    }
}

impl Replica for Server<AnyStateMachine> {
    fn leads(&self) -> Option<u64> {
        self.is_leader().then(|| self.current_term())
    }

    fn applied(&self) -> u64 {
        self.last_applied()
    }

    fn command(&self, position: u64) -> Option<LogCommand<'_>> {
        let command = self.log().entry(position)?.proposal.command();
        Some(command.map_or(LogCommand::NoOp, |command| LogCommand::Store(command.operation())))
    }
}
