//! The rule that all progress checks share: a verdict describes the end of the run.
//!
//! A check judges the periods in which its assumptions hold. On its own it would go on holding
//! through a fault that never ends, on the strength of an earlier period. So each monitor also
//! names what is [overdue](Overdue) at the moment of a verdict: work that has waited for long, or
//! a long [outage](crate::check::outage::Outage), in which nobody needs to wait. The verdict then
//! names the [fault that explains it](super::excuse). This rule never makes a check fail.
//!
//! Some properties show only in a check's own inspections, which faults, overload or frequent
//! interventions can prevent. Such a check does not hold after a long time without one. Nor
//! does a check of the clients' requests hold over [losses](super::losses) that it has not judged.
//!
//! # Overdue work and outages
//!
//! Outside the detectors, work is overdue after 15 s at the latest.
//!
//! Row `raft` of `overdue-work`: A client has had no answer for ten election timeouts. In an
//! outage, no leader exchanges messages with a majority that follows it.
//!
//! Row `paxos`, `pbft`, `quorums`, `commit`, `broadcast`, `code` of `overdue-work`: For ten of the
//! lab's longest timeouts, a client has had no answer, a proposer has learned no value, a
//! participant has been in doubt, or a running replica has lacked a copy or a post. In an outage of
//! the key-value store, a fault lasts that the checks do not judge, and no client has been answered
//! under it.
//!
//! Row `locks` of `overdue-work`: A client's call or access has had no answer for ten request
//! timeouts. The outage is Raft's.
//!
//! Row `locks` of `overdue-work`: A client has waited 15 s for a lock, which a correct protocol
//! allows, so this affects only `clients_agree`. A deadlock that has stood for 15 s keeps
//! `deadlock_broken` from holding.
//!
//! Row `cache` of `overdue-work`: An operation has waited for the deadline of `answered`, or for
//! 10 s. In an outage, no miss is served under a lasting fault that the checks do not judge, or on
//! a lossy or very slow network.
//!
//! Row `queue` of `overdue-work`: For twice the time between two inspections, a put or an
//! acknowledgement has had no answer, a message has not been delivered under a fault or to idle
//! consumers, or a fault has kept one of the first 64 waiting messages from its brokers. In an
//! outage, a fault or a hung disk lasts, and no put is answered.
//!
//! Row `queue` of `overdue-work`: A message has not been delivered for 15 s, which a correct
//! protocol allows, so this affects only `delivered_again`. A message that is delivered again and
//! again is reported, but changes no verdict.
//!
//! Row `detectors` of `overdue-work`: An opinion is wrong, and faults have kept it from being
//! checked for the length of a fault-free period.
//!
//! Row `system` of `overdue-work`: For twice the deadline of `shipped_in_time`, an order has been
//! sold and not shipped, or has waited at a running shop. In an outage, a hung disk or more faults
//! than the shop survives last, and no parcel leaves.
//!
//! # Inspections
//!
//! A check stops holding after 15 s without an inspection, or later if the run's timeouts make
//! inspections rarer. That affects no other check.
//!
//! Row `leader_stays`, `change_finished`, `all_apply` of `inspections`: A settled Raft cluster, on
//! a network that is fast enough and loses and reorders nothing.
//!
//! Row `clients_agree`, `dead_freed`, `session_kept` of `inspections`: A fault-free period, and a
//! leader that has applied what its log held at the previous inspection.
//!
//! Row `in_place` of `inspections`: A fault-free period without a ring change, in which overload
//! excuses no message.
//!
//! Row `commits_unhindered` of `inspections`: A transaction that begins when all nodes are up, and
//! when lost or late messages, cuts and pauses are 15 s past. Nor does the check hold for 15 s
//! after an abort that only pauses can explain.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;

use super::{Lab, Node};
use crate::check::outage::MAX_WAIT_US;
use crate::check::{Check, Kind, Overdue, Work};
use crate::raft::client::Outcome;

/// Tells whether overdue work of the check `other` keeps `check` from holding in a run of `lab`.
///
/// A protocol's progress checks hold only together. None holds while the lab's own protocol or its
/// Raft cluster is out of service. Other layers do not affect each other: a detector's wrong
/// opinion says nothing about the shop's orders.
pub(super) fn depends_on(check: Check, other: Check, lab: Lab) -> bool {
    other.kind() == Kind::Within
        && (matches!(other, Check::Raft(_)) || other.lab() == lab || other.lab() == check.lab())
}

/// Finds a client of the store that has waited for longer than `bound_us` without an answer. The
/// wait can span several requests that the client has given up. A client that has stopped asking
/// waits on if the servers are `without_quorum`, unless the world has changed since (`changed_us`).
pub(super) fn unserved_client(
    world: &World<Node>,
    bound_us: u64,
    changed_us: u64,
    without_quorum: bool,
) -> Option<Overdue> {
    let mut running = (0..).map(NodeId).zip(world.nodes()).filter(|(_, node)| node.runs());
    running.find_map(|(id, node)| {
        let record = node.process.client()?.record();
        if record.last()?.completed_us.is_some_and(|ended_us| ended_us < changed_us) {
            return None;
        }
        let (mut waited_us, mut given_up, mut overdue) = (0, 0, None);
        for operated in (0..record.len()).rev().filter_map(|index| record.get(index)) {
            let ended_us = match operated.outcome {
                Outcome::Ok(_) => break,
                Outcome::Pending => world.now_us(),
                Outcome::Unknown if without_quorum && waited_us == 0 => world.now_us(),
                // A request that a crash of the client has ended has no time of completion.
                Outcome::Unknown => match operated.completed_us {
                    Some(ended_us) => ended_us,
                    None => break,
                },
            };
            waited_us += ended_us - operated.invoked_us;
            // An impatient client waits little for each request, and may still never be served.
            let tried_us = record.last()?.invoked_us - operated.invoked_us;
            given_up += u32::from(matches!(operated.outcome, Outcome::Unknown));
            if waited_us > bound_us || given_up > 2 && tried_us > MAX_WAIT_US {
                overdue = Some(operated.invoked_us);
            }
        }
        Some(Overdue { since_us: overdue?, cause: None, work: Work::Request(id) })
    })
}

/// Returns the time of the last answer to a client of the store, if there was one after `since_us`.
pub(super) fn last_answer_us(world: &World<Node>, since_us: u64) -> Option<u64> {
    let clients = world.nodes().iter().filter_map(|node| node.process.client());
    let answers = clients.filter_map(|client| {
        let record = client.record();
        let backwards = (0..record.len()).rev().filter_map(|index| record.get(index));
        let mut recent = backwards.take_while(|it| it.completed_us.is_none_or(|us| us > since_us));
        recent.find(|it| matches!(it.outcome, Outcome::Ok(_)))?.completed_us
    });
    answers.max()
}
