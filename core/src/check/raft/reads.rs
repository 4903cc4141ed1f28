//! Read freshness: a read that is answered outside the log sees every command that was committed
//! before the read was begun (dissertation §6.4).
//!
//! As a client begins an operation, the record notes what any server knew to be committed: the
//! *floor* that a read must not fall below. It is a little more than linearizability asks for,
//! which counts only what clients had been told; but a server that breaks it does not know that it
//! has been deposed, and will break the other too.
//!
//! A stale read takes a second leader. So it is also asked whether there could have been one: a
//! majority must have answered the leader since the read was begun or, with leases, have heard a
//! leader so lately that it votes for nobody (§6.4.1).
//!
//! Local reads promise neither. They make both checks not applicable, and the first stale one is
//! kept with the verdict.
//!
//! A client does one thing at a time, so one floor a client is enough. What is answered to a
//! request that the client has given up is of no interest to anybody.

use super::Findings;
use super::RaftCheck;
use super::circumstances::Circumstances;
use super::hearing::Hearing;
use super::seen::Look;
use crate::check::Assumption;
use crate::raft::log::Index;
use crate::raft::party::Party;
use crate::raft::setting::Reads as Way;
use crate::raft::state_machine::StateMachine;
use crate::sim::process::NodeId;

/// What a client's latest operation must see.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Floor {
    request: u64,
    index: Index,
    /// When it was begun, in microseconds of true time.
    begun_us: u64,
}

/// The floors, by the number of the client's node.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    floors: Vec<Floor>,
    /// When a leader began a change of members last, in microseconds.
    pub changed_us: Option<u64>,
}

impl Reads {
    /// Looks at somebody who may have begun an operation, when so much is known to be committed.
    pub(super) fn observe_party<S: StateMachine>(
        &mut self,
        node: NodeId,
        party: &S::Party,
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

    /// Looks at a server that has changed.
    pub(super) fn observe<S: StateMachine>(
        &self,
        look: &Look<'_, S>,
        (hearing, circumstances): (&Hearing, &Circumstances),
        findings: &mut Findings,
    ) {
        let Look { server, before, now, world } = *look;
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
        // Just after a change, the majority may be one of the members before.
        if !server.configuration().reached(behind) && self.changed_us < Some(lately_us) {
            fail(RaftCheck::ReadConfirmed);
        }
    }
}
