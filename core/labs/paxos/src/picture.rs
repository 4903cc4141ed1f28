//! The data for the lab's picture. It shows what is true, which may be more than any server knows.

use lockstep_framework::lab::declared::{Observed, ObservedNode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Operation;

use super::checks::{BallotRecord, Checks, Ledger, leader};
use super::protocol::synod::{Ballot, Vote};
use super::protocol::{Command, Learner, Letter, Quorums, Role, Server, Slot};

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
    /// The first ballot to choose each chosen value, even if it is left out of `ballots`.
    pub chosen: Vec<BallotRow>,
    /// The value that each server has learned.
    pub learned: Vec<Option<Command>>,
    /// The moments at which the decree was settled.
    pub milestones: Milestones,
}

/// The two moments that settle a single decree, each as a time in microseconds and a server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Milestones {
    /// The vote that first made a value chosen.
    pub chosen: Option<(u64, NodeId)>,
    /// The first step in which a server learned a value.
    pub learned: Option<(u64, NodeId)>,
    /// The servers whose votes made the first value chosen.
    voters: NodeSet,
}

impl Milestones {
    /// Records the milestones that the step of server `id` has reached.
    pub(super) fn observe(&mut self, now_us: u64, id: NodeId, server: &Server, ledger: &Ledger) {
        let here = |is_reached: bool| is_reached.then_some((now_us, id));
        if self.chosen.is_none() && ledger.max_values > 0 {
            self.chosen = here(true);
            let first = ledger.chosen(1).first();
            self.voters = first.map_or(NodeSet::EMPTY, |vote| ledger.voters(1, vote.ballot));
        }
        self.learned = self.learned.or_else(|| here(server.learner.applied() > 0));
    }
}

/// One ballot of a single decree.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BallotRow {
    /// The ballot, which names its proposer.
    pub ballot: Ballot,
    /// Whether its proposer is still working on it.
    pub is_under_way: bool,
    /// Whether its proposer is up.
    pub is_proposer_up: bool,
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
    /// The acceptors that have lost their vote in this ballot, or else their promise for it. Only a
    /// bug or a lost disk does that.
    pub forgotten: NodeSet,
    /// Whether a quorum has voted in this ballot.
    pub is_chosen: bool,
}

/// The picture of Multi-Paxos: the end of each server's log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log {
    /// The number of slots before the first in which nothing is chosen.
    pub prefix: Slot,
    /// The last slots with a proposal, in ascending order.
    pub slots: Vec<SlotColumn>,
    /// The leader's ballot.
    pub leader: Option<Ballot>,
    /// For each server in phase 1: how many promises it has, and how many it needs.
    pub promises: Vec<Option<(u32, u32)>>,
    /// Each running server's value of the first key, as `x=1`, if two servers have applied the same
    /// writes and disagree on it. Otherwise it is empty.
    pub diverged: Vec<Option<String>>,
}

/// One slot of the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SlotColumn {
    /// The slot.
    pub slot: Slot,
    /// The chosen values. There are several only if safety is violated.
    pub chosen: Vec<Command>,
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
}

impl Decree {
    /// Tells whether `value` is chosen.
    #[must_use]
    pub fn has_chosen(&self, value: &Command) -> bool {
        self.chosen.iter().any(|row| row.proposed.as_ref() == Some(value))
    }

    /// Returns the highest ballot that has finished phase 1, if it is above the first chosen one.
    #[must_use]
    pub fn last_answered(&self) -> Option<&BallotRow> {
        let row = self.ballots.iter().rfind(|row| !row.quorum.is_empty())?;
        self.chosen.first().is_none_or(|first| first.ballot < row.ballot).then_some(row)
    }

    /// Returns the servers that voted for the chosen value and then answered that ballot.
    #[must_use]
    pub fn overlap(&self) -> NodeSet {
        let both = self.chosen.first().zip(self.last_answered());
        both.map_or(NodeSet::EMPTY, |(first, last)| first.voted.intersection(last.quorum))
    }
}

impl BallotRow {
    /// Returns [`Self::adopted_from`] if the proposer wanted another value.
    #[must_use]
    pub fn forced_by(&self) -> Option<(NodeId, Ballot)> {
        self.adopted_from.filter(|_| self.proposed != self.wanted.map(Command::Letter))
    }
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
    // A bug can reuse a ballot for another value, which then replaces the chosen one in the ledger.
    let chosen_row = |vote: &Vote<Command>| {
        let (row, proposed) = (row(&vote.ballot)?, Some(vote.value.clone()));
        let voted = if row.proposed == proposed { row.voted } else { checks.milestones.voters };
        Some(BallotRow { proposed, voted, is_chosen: true, ..row })
    };
    Decree {
        quorums: checks.cluster.quorums,
        ballots,
        milestones: checks.milestones,
        chosen: ledger.chosen(1).iter().filter_map(chosen_row).collect(),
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
    let running = |id: NodeId| Some(world.node(id)).filter(|it| it.up).map(|it| it.process());
    // A bug can leave an acceptor's promise below the ballot that it has voted in.
    let is_too_late = |id: &NodeId| {
        checks.floor(*id) > Some(ballot) && running(*id).is_none_or(|it| it.promised > Some(ballot))
    };
    let has_forgotten = |id: &NodeId| {
        running(*id).is_some_and(|it| match voted.contains(*id) {
            true => it.votes.get(&1).is_none_or(|vote| vote.ballot < ballot),
            false => record.promised.contains(*id) && it.promised < Some(ballot),
        })
    };
    BallotRow {
        ballot,
        is_under_way: world.node(ballot.server).process().role.ballot() == Some(ballot),
        is_proposer_up: world.node(ballot.server).up,
        wanted: record.wanted,
        proposed,
        adopted_from,
        promised: record.promised,
        quorum: record.quorum,
        voted,
        too_late: silent.filter(is_too_late).collect(),
        forgotten: record.overwritten.union(cluster.servers.iter().filter(has_forgotten).collect()),
        is_chosen: voted.len() >= cluster.quorums.phase2,
    }
}

fn log(checks: &Checks, world: &Observed<'_, Server>) -> Log {
    let ledger = &checks.ledger;
    let column = |slot| {
        let cell = |server: &Server| Cell {
            vote: server.votes.get(&slot).cloned(),
            learned: server.learner.get(slot).cloned(),
        };
        SlotColumn {
            slot,
            chosen: ledger.chosen(slot).iter().map(|vote| vote.value.clone()).collect(),
            cells: world.nodes().map(|node| cell(node.process())).collect(),
        }
    };
    let promises = |node: ObservedNode<'_, Server>| {
        let role = Some(&node.process().role).filter(|it| matches!(it, Role::Preparing(_)))?;
        let record = ledger.ballots.get(&role.ballot()?).filter(|_| node.up)?;
        Some((record.heard.len(), checks.cluster.quorums.phase1))
    };
    let last = ledger.last_proposed();
    Log {
        prefix: checks.oracle.prefix,
        slots: (last.saturating_sub(MAX_SLOTS) + 1..=last).map(column).collect(),
        leader: leader(world),
        promises: world.nodes().map(promises).collect(),
        diverged: diverged(world),
    }
}

fn diverged(world: &Observed<'_, Server>) -> Vec<Option<String>> {
    let learners = || world.nodes().map(|node| node.up.then(|| &node.process().learner));
    let keys = learners().flatten().filter_map(|learner| learner.store.iter().next());
    let Some((key, _)) = keys.min() else { return Vec::new() };
    let value = |learner: &Learner| {
        let first = learner.store.iter().next().filter(|(first, _)| *first == key);
        format!("{key}={}", first.map_or_else(|| "–".to_owned(), |(_, value)| value.to_string()))
    };
    // Reads change nothing, so a server that lags only by reads must have the same store.
    let last_write = |learner: &Learner| {
        let is_read = |slot: &Slot| {
            matches!(learner.get(*slot), Some(Command::Request(request))
                if matches!(request.operation, Operation::Get(_)))
        };
        (1..=learner.applied()).rev().find(|slot| !is_read(slot))
    };
    let states: Vec<_> = learners().flatten().map(|it| (last_write(it), value(it))).collect();
    let differs = |(slot, value): &(_, _)| states.iter().any(|it| it.0 == *slot && it.1 != *value);
    if !states.iter().any(differs) {
        return Vec::new();
    }
    learners().map(|learner| learner.map(value)).collect()
}
