//! Leader costs: the latency of a client's write with each server as the leader, measured by
//! running the protocol.
//!
//! Every protocol can start with n1 as its leader, so each run swaps the places of n1 and the
//! server in question. The runs are free of faults, load and planted bugs. Their clocks all but
//! stand still, so that no timeout deposes a leader, however far away it is.

use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::place::Place;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::run::Goal;

use super::write_path::WritePath;
use crate::lab::declared::TimerRole;
use crate::lab::machine::AnyRequest;
use crate::lab::{Choice, LabConfig, NodeName, Session};
use crate::raft::participant::Timer;
use crate::raft::store::Operation;

/// The number of writes that are measured under each leader.
const WRITES: usize = 5;
/// The most steps of the run under one leader.
const MAX_STEPS: u64 = 20_000;
const FIRST: NodeName = NodeName::Server(1);

/// The cost of a write under one leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderCost {
    /// The server that leads.
    pub leader: NodeName,
    /// Its place.
    pub place: Option<Place>,
    /// The write with the median latency, or `None` if no write was answered under this leader.
    pub write: Option<WritePath>,
}

/// Measures what a write of `client` costs with each voting server as the leader, in the order of
/// the servers. Returns nothing if the lab's leader costs cannot be measured or it has no such
/// client. The configuration must be valid. This takes a few hundred steps per server.
///
/// For the places at a session's cursor, pass a configuration with
/// [`Session::places`](crate::lab::Session::places).
#[must_use]
pub fn leader_costs(config: &LabConfig, seed: u64, client: NodeName) -> Vec<LeaderCost> {
    let is_client = matches!(client, NodeName::Client(_)) && config.asks_store();
    let Some(node) = config.names().id(client).filter(|_| is_client) else { return Vec::new() };
    let voters = if config.voters == 0 { config.servers } else { config.voters };
    let cost = |leader| {
        let write = median_write(&fault_free(config, leader), seed, node);
        let write = write.map(|write| with_names_swapped(write, leader));
        LeaderCost { leader, place: config.places.of(leader), write }
    };
    (1..=voters).map(NodeName::Server).map(cost).collect()
}

/// Returns the configuration without faults and load, and with n1 in the place of `leader`.
fn fault_free(config: &LabConfig, leader: NodeName) -> LabConfig {
    let LinkSettings { delay_min_us, delay_max_us, .. } = config.network;
    let network = LinkSettings { delay_min_us, delay_max_us, ..LinkSettings::default() };
    let mut swapped = LabConfig { network, load_us: None, presets: Vec::new(), ..config.clone() };
    swapped.places.put(FIRST, config.places.of(leader));
    swapped.places.put(leader, config.places.of(FIRST));
    swapped
}

/// Lets n1 lead, and returns the median of the client's writes.
fn median_write(config: &LabConfig, seed: u64, client: NodeId) -> Option<WritePath> {
    let (mut session, names, lab) =
        (Session::open(config, seed, Vec::new()), config.names(), config.lab());
    for bug in config.all_bugs() {
        session.act(Choice::Plant { bug: bug.number(), planted: false });
    }
    names.nodes().for_each(|(node, _)| session.act(Choice::ClockRate { node, rate_ppm: 1 }));
    if lab.manifest().is_none_or(|it| it.timers.contains(&TimerRole::Election)) {
        session.act(Choice::Fire { node: NodeId(0), timer: Timer::Election.number() });
    }
    settle(&mut session)?;
    let mut writes: Vec<WritePath> = Vec::new();
    for value in 0..WRITES {
        let begun_us = session.moment().time_us;
        let put = Operation::Put("x".into(), value.to_string().into());
        session.act(Choice::Operate { node: client, operation: AnyRequest::Store(put) });
        settle(&mut session)?;
        let write = WritePath::of(&session, names.name(client), begun_us)?;
        let latency_us = |write: &WritePath| write.breakdown().total_us();
        writes.insert(writes.partition_point(|it| latency_us(it) < latency_us(&write)), write);
    }
    writes.into_iter().nth(WRITES / 2).filter(|write| write.leader == FIRST)
}

/// Runs until no message or disk write is pending. Returns `None` if that takes too long.
fn settle(session: &mut Session) -> Option<()> {
    while !session.history().run().world.is_idle() {
        let steps = session.steps();
        session.go(Goal::Steps(steps + 1));
        if steps == session.steps() || steps >= MAX_STEPS {
            return None;
        }
    }
    Some(())
}

/// Swaps the names of n1 and `leader` in a path.
fn with_names_swapped(mut write: WritePath, leader: NodeName) -> WritePath {
    let ends = write.legs.iter_mut().flat_map(|leg| [&mut leg.from, &mut leg.to]);
    for name in ends.chain([&mut write.leader]) {
        if *name == FIRST {
            *name = leader;
        } else if *name == leader {
            *name = FIRST;
        }
    }
    write
}
