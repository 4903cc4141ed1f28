//! Read freshness: a read that bypasses the log sees every command that was committed before the
//! read began (dissertation §6.4).
//!
//! When a client begins an operation, the check records the highest index that any server knows to
//! be committed. This index is the read's *floor*: the read must see every entry up to it. That is
//! slightly stricter than linearizability, which counts only acknowledged commands. But a server
//! that reads below the floor does not know that it was deposed, and will violate linearizability
//! too.
//!
//! A read can be stale only if a newer leader exists. So a second check tests that the reading
//! leader had ruled one out. A majority must have replied to it since the read began. With leases,
//! a server also counts if it heard from a leader so recently that it refuses to vote (§6.4.1).
//!
//! A *local* read is answered from a server's own state, and promises neither property. Local reads
//! make both checks not applicable. The verdict still records the first stale one.
//!
//! A client runs one operation at a time, so one floor per client is enough. Replies to abandoned
//! requests are ignored.

use lockstep_kernel::process::NodeId;

use super::circumstances::Circumstances;
use super::hearing::Hearing;
use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::check::Assumption;
use crate::raft::log::Index;
use crate::raft::party::Actor;
use crate::raft::setting::Reads as Way;
use crate::raft::state_machine::StateMachine;

/// The index that a client's latest operation must see.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Floor {
    request: u64,
    index: Index,
    /// The start of the operation, in microseconds of true time.
    begun_us: u64,
}

/// The floors, indexed by the client's node.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    floors: Vec<Floor>,
    /// The time at which a leader last began a membership change, in microseconds.
    pub changed_us: Option<u64>,
}

impl Reads {
    /// Records `committed` as the client's floor, if the client has begun a new operation.
    pub(super) fn observe_party<S: StateMachine>(
        &mut self,
        node: NodeId,
        party: &S::Actor,
        (committed, now_us): (Index, u64),
    ) {
        let begun = party.begun();
        if begun == 0 {
            return;
        }
        let place = node.index();
        if self.floors.len() <= place {
            self.floors.resize(place + 1, Floor::default());
        }
        if self.floors[place].request != begun {
            self.floors[place] = Floor { request: begun, index: committed, begun_us: now_us };
        }
    }

    /// Checks the read that a server has answered in this step, if any.
    pub(super) fn observe<S: StateMachine>(
        &self,
        look: &Observation<'_, S>,
        (hearing, circumstances): (&Hearing, &Circumstances),
        findings: &mut Findings,
    ) {
        let Observation { server, before, now, world } = *look;
        let Some(served) = now.served.filter(|_| now.served != before.served) else { return };
        let floor = self.floors.get(served.client.index());
        let Some(floor) = floor.filter(|floor| floor.request == served.request) else { return };
        let is_local =
            circumstances.features.reads == Way::Local && server.machine().allows_stale_reads();
        if is_local {
            findings.void(RaftCheck::ReadFreshness, Assumption::LocalReads);
            findings.void(RaftCheck::ReadConfirmed, Assumption::LocalReads);
        }
        let mut fail = |check| {
            let missing = match is_local {
                true => Some(Assumption::LocalReads),
                false => circumstances.missing_to_read(world.now_us()),
            };
            let (nodes, place) =
                (vec![server.id(), served.client], (Some(now.term), Some(floor.index)));
            findings.fail_unless(missing, check, nodes, place, world);
        };
        // Stale read: it misses a command committed before it began (dissertation §6.4).
        if served.index < floor.index {
            fail(RaftCheck::ReadFreshness);
        }
        if is_local {
            return;
        }
        let lately_us = world.now_us().saturating_sub(server.settings().election_min_us);
        let mut behind = hearing
            .with(server, |heard| heard.followed == now.term && heard.sent_us >= floor.begun_us);
        if circumstances.features.reads == Way::Lease {
            behind = behind.union(hearing.led_since(lately_us));
        }
        // A quorum must have confirmed the leader (dissertation §6.4). Just after a membership
        // change it may be a quorum of the old members, so the check is skipped.
        if !server.configuration().reached(behind) && self.changed_us < Some(lately_us) {
            fail(RaftCheck::ReadConfirmed);
        }
    }
}
