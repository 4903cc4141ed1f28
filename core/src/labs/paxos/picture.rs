//! The data for the lab's picture. It shows what is true, which may be more than any server knows.

use super::checks::{BallotRecord, Checks, leader};
use super::protocol::synod::{Ballot, Vote};
use super::protocol::{Command, Letter, Quorums, Server, Slot};
use crate::lab::declared::Observed;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

/// The most ballots that the picture of a single decree has.
pub const MAX_BALLOTS: usize = 6;
/// The most slots that the picture of a log has.
pub const MAX_SLOTS: Slot = 12;

/// The picture of a run at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Board {
    /// Single decree.
    Decree(Decree),
    /// Multi-Paxos.
    Log(Log),
}

/// The picture of a single decree: a grid of ballots by acceptors.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Decree {
    /// The quorum sizes.
    pub quorums: Quorums,
    /// The highest ballots, in ascending order.
    pub ballots: Vec<BallotRow>,
    /// The number of lower ballots that are left out.
    pub omitted: usize,
    /// The first ballot to choose each chosen value, even if it is left out of `ballots`.
    pub chosen: Vec<BallotRow>,
    /// The value that each server has learned.
    pub learned: Vec<Option<Command>>,
}

/// One ballot of a single decree.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BallotRow {
    /// The ballot, which names its proposer.
    pub ballot: Ballot,
    /// Whether its proposer is still working on it.
    pub is_under_way: bool,
    /// The value that the proposer wanted.
    pub wanted: Option<Letter>,
    /// The value that it proposed, once in phase 2.
    pub proposed: Option<Command>,
    /// The acceptor that reported this value, and the ballot of its vote.
    pub adopted_from: Option<(NodeId, Ballot)>,
    /// The acceptors whose promise for this ballot is on disk.
    pub promised: NodeSet,
    /// The quorum of phase 1: the acceptors whose promises the proposer used. Empty before that.
    pub quorum: NodeSet,
    /// The acceptors whose vote in this ballot is on disk.
    pub voted: NodeSet,
    /// The acceptors that have not voted in this ballot, and have promised a higher one.
    pub too_late: NodeSet,
    /// Whether a quorum has voted in this ballot.
    pub is_chosen: bool,
}

/// The picture of Multi-Paxos: the end of each server's log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log {
    /// The quorum sizes.
    pub quorums: Quorums,
    /// The last slots with a proposal, in ascending order.
    pub slots: Vec<SlotColumn>,
    /// The leader's ballot, and the quorum whose promises made it leader.
    pub leader: Option<(Ballot, NodeSet)>,
}

/// One slot of the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SlotColumn {
    /// The slot.
    pub slot: Slot,
    /// The chosen values, each with the first ballot that chose it and that ballot's voters. There
    /// are several only if safety is violated.
    pub chosen: Vec<(Vote<Command>, NodeSet)>,
    /// The state of the slot on each server.
    pub cells: Vec<Cell>,
}

/// One slot on one server. It is a hole if it has neither a vote nor a learned value.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cell {
    /// The server's last vote.
    pub vote: Option<Vote<Command>>,
    /// The value that the server knows to be chosen.
    pub learned: Option<Command>,
    /// Whether the server has applied the slot.
    pub is_applied: bool,
}

impl Board {
    /// Builds the picture.
    pub(super) fn of(checks: &Checks, world: &Observed<'_, Server>) -> Self {
        if checks.cluster.has_log {
            Self::Log(log(checks, world))
        } else {
            Self::Decree(decree(checks, world))
        }
    }
}

fn decree(checks: &Checks, world: &Observed<'_, Server>) -> Decree {
    let ledger = &checks.ledger;
    let row = |ballot: &Ballot| Some(row(checks, world, *ballot, ledger.ballots.get(ballot)?));
    let highest = ledger.ballots.keys().rev().take(MAX_BALLOTS);
    let mut ballots: Vec<BallotRow> = highest.filter_map(row).collect();
    ballots.reverse();
    Decree {
        quorums: checks.cluster.quorums,
        omitted: ledger.ballots.len() - ballots.len(),
        ballots,
        chosen: ledger.chosen(1).iter().filter_map(|vote| row(&vote.ballot)).collect(),
        learned: world.nodes().map(|node| node.process().learner.get(1).cloned()).collect(),
    }
}

fn row(
    checks: &Checks,
    world: &Observed<'_, Server>,
    ballot: Ballot,
    record: &BallotRecord,
) -> BallotRow {
    let Checks { ledger, cluster, .. } = checks;
    let proposed = ledger.proposals.get(&(1, ballot)).map(|proposal| proposal.value.clone());
    let reports =
        record.quorum.iter().filter_map(|it| Some((it, ledger.vote_before(1, it, ballot)?)));
    let alike = reports.filter(|(_, vote)| Some(&vote.value) == proposed.as_ref());
    let adopted_from = alike.map(|(it, vote)| (it, vote.ballot)).max_by_key(|(_, ballot)| *ballot);
    let voted = ledger.voters(1, ballot);
    let silent = cluster.servers.minus(voted).iter();
    BallotRow {
        ballot,
        is_under_way: world.node(ballot.server).process().role.ballot() == Some(ballot),
        wanted: record.wanted,
        proposed,
        adopted_from,
        promised: record.promised,
        quorum: record.quorum,
        voted,
        too_late: silent.filter(|server| checks.floor(*server) > Some(ballot)).collect(),
        is_chosen: voted.len() >= cluster.quorums.phase2,
    }
}

fn log(checks: &Checks, world: &Observed<'_, Server>) -> Log {
    let ledger = &checks.ledger;
    let column = |slot| {
        let cell = |server: &Server| Cell {
            vote: server.votes.get(&slot).cloned(),
            learned: server.learner.get(slot).cloned(),
            is_applied: slot <= server.learner.applied(),
        };
        let chosen = ledger.chosen(slot).iter();
        SlotColumn {
            slot,
            chosen: chosen.map(|vote| (vote.clone(), ledger.voters(slot, vote.ballot))).collect(),
            cells: world.nodes().map(|node| cell(node.process())).collect(),
        }
    };
    let last = ledger.last_proposed();
    Log {
        quorums: checks.cluster.quorums,
        slots: (last.saturating_sub(MAX_SLOTS) + 1..=last).map(column).collect(),
        leader: leader(world).and_then(|it| Some((it, ledger.ballots.get(&it)?.quorum))),
    }
}
