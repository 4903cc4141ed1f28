//! A replica as the comparison of protocols sees it.

use lockstep_framework::lab::replica::{LogCommand, Replica};

use super::protocol::{self, Command};

impl Replica for protocol::Replica {
    fn leads(&self) -> Option<u64> {
        self.is_primary().then_some(self.view)
    }

    fn applied(&self) -> u64 {
        self.state.executed
    }

    fn command(&self, position: u64) -> Option<LogCommand<'_>> {
        Some(match &self.log.get(&position)?.decided.as_ref()?.command {
            Command::Request(request) => LogCommand::Store(&request.operation),
            Command::Null => LogCommand::NoOp,
        })
    }
}
