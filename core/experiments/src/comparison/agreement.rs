//! Compares the commands that honest servers apply.

use std::collections::BTreeMap;

use lockstep_framework::lab::replica::Replica;
use lockstep_framework::raft::store::Operation;
use lockstep_kernel::process::NodeId;

/// Two different commands that honest servers have applied at the same position of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disagreement {
    /// The time at which the second command was applied.
    pub at_us: u64,
    /// The position, from 1: Raft's index, Paxos's slot or PBFT's sequence number.
    pub position: u64,
    /// The earlier and the later command.
    pub applied: [Applied; 2],
}

/// A command that a server has applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// The server.
    pub server: NodeId,
    /// The operation, or `None` for a no-op.
    pub operation: Option<Operation>,
}

/// The record of all that honest servers have applied.
#[derive(Clone, Debug, Default)]
pub(super) struct Agreement {
    /// The first command that was applied at each position.
    first: BTreeMap<u64, Applied>,
    /// The position up to which each server's commands have been compared.
    compared: BTreeMap<NodeId, u64>,
    pub(super) disagreement: Option<Disagreement>,
}

impl Agreement {
    /// Compares the commands that an honest server has applied since the last call.
    pub(super) fn observe(&mut self, server: NodeId, replica: &dyn Replica, now_us: u64) {
        let applied = replica.applied();
        // After a crash the count starts lower, and the server's commands are compared again.
        let compared = self.compared.insert(server, applied).unwrap_or(0);
        for position in compared + 1..=applied {
            let Some(command) = replica.command(position) else { continue };
            let own = Applied { server, operation: command.operation().cloned() };
            let first = self.first.entry(position).or_insert_with(|| own.clone());
            if first.operation != own.operation && self.disagreement.is_none() {
                let applied = [first.clone(), own];
                self.disagreement = Some(Disagreement { at_us: now_us, position, applied });
            }
        }
    }
}
