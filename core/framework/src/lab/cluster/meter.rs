//! Metrics of Raft clusters, whatever their state machine, and of the key-value store's clients.

use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;

use super::stalls::Stalls;
use crate::lab::metrics::{Ended, Meter, Metric, Record, Run};
use crate::lab::{Choice, Event, EventKind, TraceEvent};
use crate::raft::client::Outcome;
use crate::raft::log::Index;

static ELECTED: Metric = Metric::count("elections", "Elections that were won.");
static ELECTION: Metric =
    Metric::duration("election_duration", "Time from becoming a candidate to leading.");
static TERM: Metric = Metric::level("term", "The highest term that a server is in.");
static COMMIT_INDEX: Metric =
    Metric::level("commit_index", "The highest index that any server has committed.");
static LEADERLESS: Metric =
    Metric::age("leaderless_time", "Total time in which no leader could commit.");
static COMMIT: Metric = Metric::duration(
    "commit_latency",
    "Time from an entry's being in the leader's log to its being committed.",
);
static REQUEST: Metric = Metric::duration(
    "request_latency",
    "Time from a client's request to its answer, with its wait behind earlier ones.",
);
static REQUESTS: Metric = Metric::rate("requests", "Requests that a client has done with.")
    .by("outcome", &["answered", "unknown"]);

/// The start times of a server's unfinished election and commits.
#[derive(Clone, Debug, Default)]
struct Server {
    /// The time, in microseconds, since which the server has been a candidate. A split vote does
    /// not reset it.
    candidate_us: Option<u64>,
    /// The index and append time of each entry that it has appended as leader and not yet
    /// committed.
    proposed: Vec<(Index, u64)>,
}

/// The meter for Raft clusters.
#[derive(Debug, Default)]
pub struct ClusterMeter {
    servers: Vec<Server>,
    stalls: Stalls,
    /// The highest commit index so far. A restarted server's own index starts again at zero.
    commit_index: Index,
    /// The end of the last closed bucket, in microseconds.
    sampled_us: u64,
    /// The time without a leader until then, in microseconds.
    leaderless_us: u64,
}

impl ClusterMeter {
    fn server(&mut self, node: NodeId) -> &mut Server {
        if self.servers.len() <= node.index() {
            self.servers.resize(node.index() + 1, Server::default());
        }
        &mut self.servers[node.index()]
    }
}

impl Meter for ClusterMeter {
    fn metrics(&self) -> Vec<&'static Metric> {
        vec![&COMMIT, &COMMIT_INDEX, &ELECTED, &ELECTION, &LEADERLESS, &TERM]
    }

    fn see(&mut self, event: &Event, record: &mut Record) {
        self.stalls.see(event);
        let now_us = event.time_us;
        match &event.what {
            EventKind::Noted(TraceEvent::BecameCandidate { .. }) => {
                self.server(event.node).candidate_us.get_or_insert(now_us);
            }
            EventKind::Noted(TraceEvent::BecameLeader { .. }) => {
                record.count(&ELECTED, 0);
                if let Some(since_us) = self.server(event.node).candidate_us.take() {
                    record.took(&ELECTION, now_us - since_us);
                }
            }
            EventKind::Noted(TraceEvent::Proposed { index }) => {
                self.server(event.node).proposed.push((*index, now_us));
            }
            EventKind::Noted(TraceEvent::Committed { index, .. }) => {
                self.commit_index = self.commit_index.max(*index);
                record.set(&COMMIT_INDEX, 0, self.commit_index);
                let proposed = &mut self.server(event.node).proposed;
                let done = proposed.partition_point(|(proposed, _)| proposed <= index);
                for (_, since_us) in proposed.drain(..done) {
                    record.took(&COMMIT, now_us - since_us);
                }
            }
            EventKind::Noted(TraceEvent::BecameFollower { .. })
            | EventKind::Chosen(Choice::Crash(_) | Choice::DestroyDisk(_)) => {
                *self.server(event.node) = Server::default();
            }
            _ => {}
        }
    }

    fn look(&mut self, now_us: u64, run: &Run, record: &mut Record) {
        let servers = run.world.nodes().iter().filter_map(|node| node.process.server());
        let term = servers.map(|server| server.current_term()).max();
        record.set(&TERM, 0, term.unwrap_or(0));
        let is_led = has_leader(run, &self.stalls, now_us);
        let since_us = if is_led { 0 } else { now_us.saturating_sub(self.sampled_us) };
        record.set(&LEADERLESS, 0, self.leaderless_us + since_us);
        // Only whole buckets accumulate, so the total does not depend on where a survey paused.
        if now_us.is_multiple_of(record.width_us()) {
            (self.sampled_us, self.leaderless_us) = (now_us, self.leaderless_us + since_us);
        }
    }
}

/// Tells whether each cluster has a leader that could commit: it and a majority that follows it
/// run, have disks that do not hang, and reach each other. A leader that has waited for a commit
/// for longer than an election timeout does not count, whatever the cause.
pub(crate) fn has_leader(Run { world, monitor, .. }: &Run, stalls: &Stalls, now_us: u64) -> bool {
    let working = world.nodes().iter().filter(|it| it.runs() && it.disk.speed() != DiskSpeed::Hung);
    let servers = working.filter_map(|node| node.process.server());
    let reaches = |from, to| match world.link(from, to) {
        link if link.up => link.settings.loss != Probability::ALWAYS,
        _ => world.has_route(from, to),
    };
    let leaders = servers.clone().filter(|server| server.is_leader()).filter(|leader| {
        let followers = servers.clone().filter(|server| {
            server.current_term() == leader.current_term() && server.leader() == Some(leader.id())
        });
        let is_linked = |id: &NodeId| reaches(leader.id(), *id) && reaches(*id, leader.id());
        let followers: NodeSet = followers.map(|server| server.id()).filter(is_linked).collect();
        leader.configuration().reached(followers.with(leader.id()))
            && stalls.waited_us(leader.id(), now_us) <= leader.settings().election_max_us
    });
    leaders.count() >= monitor.commits().len()
}

/// The meter for the key-value store's clients.
#[derive(Debug, Default)]
pub struct ClientMeter {
    /// The progress through each client's operations.
    done: Ended,
}

impl Meter for ClientMeter {
    fn metrics(&self) -> Vec<&'static Metric> {
        vec![&REQUEST, &REQUESTS]
    }

    fn see(&mut self, event: &Event, record: &mut Record) {
        match &event.what {
            EventKind::Noted(TraceEvent::Completed { .. }) => record.count(&REQUESTS, 0),
            EventKind::Noted(TraceEvent::GaveUp { .. }) => record.count(&REQUESTS, 1),
            _ => {}
        }
    }

    fn look(&mut self, _: u64, run: &Run, record: &mut Record) {
        let clients = run.world.nodes().iter().filter_map(|node| node.process.client());
        for (nth, client) in clients.enumerate() {
            for one in self.done.of(nth, client.record(), |one| one.outcome != Outcome::Pending) {
                if let (Outcome::Ok(_), Some(completed_us)) = (&one.outcome, one.completed_us) {
                    record.took(&REQUEST, completed_us - one.invoked_us + one.held_back_us);
                }
            }
        }
    }
}
