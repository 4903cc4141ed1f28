//! `lockstep run --latency`: breaks down the latency of each client's last write, and computes it
//! for each possible leader.

use lockstep_core::analysis::leader_costs::{LeaderCost, leader_costs};
use lockstep_core::analysis::write_path::{Leg, WritePath};
use lockstep_core::lab::{LabConfig, NodeName, Session};
use serde_json::{Value, json};

use crate::failure::Failure;

/// Checks that the configuration has clients whose writes can be measured.
pub(super) fn check(config: &LabConfig) -> Result<(), Failure> {
    if config.asks_store() && config.clients > 0 {
        return Ok(());
    }
    let why = "--latency: needs a client of the key-value store, in Raft, Multi-Paxos or PBFT";
    Err(Failure::Input(why.to_owned()))
}

/// Describes each client's last write and its leader costs, with the places at the cursor.
pub(super) fn json(session: &Session) -> Value {
    let config = LabConfig { places: session.places(), ..session.config().clone() };
    let of_client = |client: NodeName| {
        let costs = leader_costs(&config, session.seed(), client);
        json!({
            // Row `client` of `fields/latency`: The client.
            // Row `place` of `fields/latency`: The client's place.
            "client": client,
            "place": config.places.of(client),
            // Row `last_write` of `fields/latency`: The client's last answered write in this run,
            // or `null`: `leader`, `begun_us`, `legs` and the four times below.
            "last_write": WritePath::latest(session, Some(client)).as_ref().map(path),
            // Row `leader_costs` of `fields/latency`: For each voting server: `leader`, `place` and
            // the four times of a write under that leader. They are measured with the places at the
            // end of your run, and without loss or planted bugs.
            "leader_costs": costs.iter().map(cost).collect::<Value>(),
        })
    };
    (1..=config.clients).map(NodeName::Client).map(of_client).collect()
}

/// Describes a write's latency and its parts; all are `null` without a write.
fn parts(write: Option<&WritePath>) -> Value {
    let parts = write.map(WritePath::breakdown);
    json!({
        // Row `total_us` of `fields/latency`: The latency, which is the sum of the next three.
        "total_us": parts.map(|it| it.total_us()),
        // Row `client_to_leader_us` of `fields/latency`: The legs `request` and `answer`. In PBFT,
        // `answer` is the reply that the client waited for last, from any replica, so this can be
        // less than the round trip to the primary.
        "client_to_leader_us": parts.map(|it| it.client_to_leader_us),
        // Row `leader_to_majority_us` of `fields/latency`: The legs `replicate`, from the leader,
        // and `acknowledge`, from any other server. In PBFT, these are the pre-prepare, prepare and
        // commit phases.
        "leader_to_majority_us": parts.map(|it| it.leader_to_majority_us),
        // Row `other_us` of `fields/latency`: The legs `sync` (a disk), `detour` (an earlier
        // attempt, such as a redirect) and `wait` (anything else, such as a timeout).
        "other_us": parts.map(|it| it.other_us),
    })
}

fn path(write: &WritePath) -> Value {
    let leg = |leg: &Leg| {
        let Leg { from, to, kind, duration_us, .. } = leg;
        json!({ "from": from, "to": to, "kind": kind.name(), "duration_us": duration_us })
    };
    let mut value = parts(Some(write));
    value["leader"] = json!(write.leader);
    value["begun_us"] = write.begun_us.into();
    // Row `legs` of `fields/latency`: The chain of causes that ends in the answer. Each leg has
    // `from`, `to`, `kind` and `duration_us`.
    value["legs"] = write.legs.iter().map(leg).collect();
    value
}

fn cost(cost: &LeaderCost) -> Value {
    let mut value = parts(cost.write.as_ref());
    value["leader"] = json!(cost.leader);
    value["place"] = json!(cost.place);
    value
}
