//! A Multi-Paxos server as the comparison of protocols sees it.

use lockstep_framework::lab::replica::{LogCommand, Replica};

use super::protocol::{Command, Role, Server};

impl Replica for Server {
    fn leads(&self) -> Option<u64> {
        let ballot = self.role.ballot().filter(|_| matches!(self.role, Role::Leading(_)))?;
        Some(ballot.round)
    }

    fn applied(&self) -> u64 {
        self.learner.applied()
    }

    fn command(&self, position: u64) -> Option<LogCommand<'_>> {
        Some(match self.learner.get(position)? {
            Command::Request(request) => LogCommand::Store(&request.operation),
            Command::NoOp | Command::Letter(_) => LogCommand::NoOp,
        })
    }
}
