//! The result of `lockstep tune` as JSON.

use std::ops::Range;

use lockstep_core::scenario::Scenario;
use lockstep_core::tuning::{CRASHES, Metrics, Point, Report, Stage, Stall, Verdict};
use serde_json::{Value, json};

/// Returns the result of a finished search.
pub(super) fn result(scenario: &Scenario, report: &Report) -> Value {
    let Report { plan, points, .. } = report;
    let seeds = |seeds: &Range<u64>| json!({"from": seeds.start, "count": seeds.end - seeds.start});
    let point = |point: &Point| {
        let example = point.metrics().example;
        json!({
            "election_min_us": point.timeouts.election_min_us,
            "election_max_us": point.timeouts.election_max_us,
            "heartbeat_us": point.timeouts.heartbeat_us,
            "switches": point.switches,
            "etcd_flags": plan.etcd_flags(point.setting()),
            "objection": point.objection,
            "front": point.on_front,
            "has_margin": plan.has_margin(point.timeouts),
            "search": metrics(&point.searched),
            "fresh": point.fresh.as_ref().map(metrics),
            "run": {
                "seed": example.seed,
                "crash_us": example.crash.map(|crash| crash.at.time_us),
                "outage_us": example.crash.and_then(|crash| crash.outage_us),
                "link": super::link(scenario, plan, point),
            },
        })
    };
    let stall = |stall: Stall| json!({"kind": stall.kind, "length_us": stall.length_us});
    let recommended = report.recommended();
    let tuned = |index: usize| format!("#{}", points[index].setting().apply(scenario).encode());
    json!({
        "type": "result",
        "verdict": match report.stage {
            Stage::Done(Verdict::Recommended(_)) => "recommended",
            Stage::Done(Verdict::NoneElects) => "no_leader",
            _ => "keep",
        },
        "recommended": recommended,
        "link": recommended.map(tuned),
        "trade_off": report.trade_off,
        "keeps_leader": report.keeps_leader,
        "longest_stall": plan.longest_stall.map(stall),
        "survived_stall_us": plan.survived_stall_us,
        "seeds": seeds(&plan.seeds),
        "fresh_seeds": seeds(&plan.fresh_seeds),
        "crashes_per_seed": CRASHES,
        "watch_us": plan.watch_us,
        "round_trip_us": plan.round_trip_us,
        "min_heartbeat_us": plan.min_heartbeat_us,
        "margin": plan.margin,
        "steps": report.steps,
        "script": plan.script,
        "script_us": plan.script_us,
        "points": points.iter().map(point).collect::<Vec<_>>(),
    })
}

fn metrics(metrics: &Metrics) -> Value {
    json!({
        "runs": metrics.runs,
        "failed_runs": metrics.failed_runs,
        "outage_us": metrics.outage_us,
        "longest_outage_us": metrics.longest_outage_us,
        "needless_elections": metrics.needless,
        "heartbeats": metrics.heartbeats,
        "watched_us": metrics.watched_us,
        "majority_failed_runs": metrics.majority_failed_runs,
        "script": metrics.script,
        "kept_leader_runs": metrics.kept_leader_runs,
    })
}
