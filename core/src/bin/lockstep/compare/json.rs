//! The result of `lockstep compare --json`.

use lockstep_core::comparison::{
    Applied, CONDITIONS, Comparison, Figures, Machine, Phase, Power, Replay, Run, Summary, Verdict,
    Write,
};
use lockstep_core::lab::Names;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::time::Window;
use serde_json::{Value, json};

pub(super) fn result(comparison: &Comparison, figures: &Figures, replay: Option<Replay>) -> Value {
    let script = &comparison.script;
    let run = |(index, it)| run(it, script.names(), |phase| figures.summary(index, phase));
    json!({
        "machines": script.machines,
        "duration_us": script.duration_us,
        "seed": script.seed,
        "seeds": figures.seeds(),
        "conditions": conditions(),
        "link": format!("#{}", comparison.link()),
        "replay": replay.map(|replay| match replay {
            Replay::Verified => "verified",
            Replay::OtherEngine => "other engine",
            Replay::Differs => "differs",
        }),
        "runs": comparison.runs.iter().enumerate().map(run).collect::<Value>(),
    })
}

fn conditions() -> Value {
    json!({
        "clients": CONDITIONS.clients,
        "write_interval_us": CONDITIONS.write_interval_us,
        "delay_us": [CONDITIONS.delay_us.low, CONDITIONS.delay_us.high],
        "sync_us": CONDITIONS.sync_us,
        "leader_timeout_us": CONDITIONS.leader_timeout_us,
        "heartbeat_us": CONDITIONS.heartbeat_us,
        "request_timeout_us": CONDITIONS.request_timeout_us,
        "resend_us": CONDITIONS.resend_us,
        "patience_us": CONDITIONS.patience_us,
    })
}

fn run(run: &Run, names: Names, summary: impl Fn(usize) -> Summary) -> Value {
    let of_client = |(number, writes): (u8, &Vec<Write>)| {
        (format!("c{number}"), writes.iter().map(write).collect::<Value>())
    };
    let applied = |Applied { server, operation }: &Applied| {
        let command = operation.as_ref().map_or_else(|| "no-op".to_owned(), ToString::to_string);
        json!({ "server": names.name(*server), "command": command })
    };
    let phase = |(index, it)| phase(it, names, &summary(index));
    json!({
        // Row `lab` of `fields/compare`: The protocol.
        "lab": run.contender.lab.name(),
        // Row `quorum` of `fields/compare`: The size of its quorum.
        "quorum": (run.contender.quorum)(names.servers),
        // Row `digest` of `fields/compare`: The run's digest.
        "digest": format!("{:016x}", run.digest),
        // Row `link` of `fields/compare`: The run as a scenario for `lockstep run`.
        "link": format!("#{}", run.scenario.encode()),
        // Row `hits` of `fields/compare`: The nodes that each fault has hit.
        "hits": run.hits.iter().map(|hit| named(*hit, names)).collect::<Value>(),
        // Row `phases` of `fields/compare`: For each phase: `from_us`, `to_us`, `machines`,
        // `verdict`, `service` (the verdict apart from disagreement), `gap_us`, `new_leader_us`,
        // `only_answered`, `cost`, and the `figures` over all seeds. A figure that only some seeds
        // have says in `seeds` how many. `gap_us` is the part of the longest gap that lies in the
        // phase.
        "phases": run.phases.iter().enumerate().map(phase).collect::<Value>(),
        // Row `disagreement` of `fields/compare`: `at_us`, `position`, and the two servers with
        // their commands; or `null`.
        "disagreement": run.disagreement.as_ref().map(|it| json!({
            "at_us": it.at_us,
            "position": it.position,
            "applied": it.applied.each_ref().map(applied),
        })),
        // Row `writes` of `fields/compare`: For each client, its writes: `value`, `begun_us` and
        // `answered_us`.
        "writes": (1..).zip(&run.writes).map(of_client).collect::<Value>(),
    })
}

fn write(&Write { value, begun_us, answered_us }: &Write) -> Value {
    json!({ "value": value, "begun_us": begun_us, "answered_us": answered_us })
}

fn phase(phase: &Phase, names: Names, summary: &Summary) -> Value {
    let machine = |machine: &Machine| {
        json!({
            "state": match machine.power {
                Power::Up => "up",
                Power::Paused => "paused",
                Power::Down => "down",
            },
            "leader": machine.is_leader,
            "sides": machine.sides.map(|sides| sides.map(|side| named(side, names))),
            "cut_from": named(machine.cut_from, names),
            "slow_to": named(machine.slow_to, names),
        })
    };
    let answered = match phase.service {
        Verdict::OnlySome { answered } => named(answered, names),
        _ => Value::Null,
    };
    let verdicts = summary.verdicts.iter().map(|(kind, seeds)| (kind.name(), *seeds));
    json!({
        "from_us": phase.window.from_us,
        "to_us": phase.window.to_us,
        "machines": phase.machines.iter().map(machine).collect::<Value>(),
        "verdict": phase.verdict.kind().name(),
        "service": phase.service.kind().name(),
        "gap_us": phase.service.gap().map(Window::length_us),
        "new_leader_us": phase.new_leader_us,
        "only_answered": answered,
        "cost": phase.cost,
        "figures": {
            "verdicts": verdicts.collect::<Value>(),
            "gap_us": summary.gap_us,
            "new_leader_us": summary.new_leader_us,
            "messages": summary.messages,
            "delays": summary.delays,
            "latency_us": summary.latency_us,
        },
    })
}

fn named(nodes: NodeSet, names: Names) -> Value {
    nodes.iter().map(|node| names.name(node).to_string()).collect()
}
