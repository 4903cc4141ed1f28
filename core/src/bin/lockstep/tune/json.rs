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
            // Row `election_min_us` of `fields/tune-point`: The shortest election timeout.
            "election_min_us": point.timeouts.election_min_us,
            // Row `election_max_us` of `fields/tune-point`: The longest election timeout.
            "election_max_us": point.timeouts.election_max_us,
            // Row `heartbeat_us` of `fields/tune-point`: The heartbeat interval.
            "heartbeat_us": point.timeouts.heartbeat_us,
            // Row `switches` of `fields/tune-point`: Whether the setting turns on `pre_vote` and
            // `check_quorum`.
            "switches": point.switches,
            // Row `etcd_flags` of `fields/tune-point`: The setting as etcd's flags, or `null`.
            "etcd_flags": plan.etcd_flags(point.setting()),
            // Row `objection` of `fields/tune-point`: `majority` if some majority may not elect,
            // `script` if it does worse on your script, or `null`. Worse means by more than one
            // standard error in any total of `script`, or not outlasting `survived_stall_us`.
            "objection": point.objection,
            // Row `front` of `fields/tune-point`: Whether it is on the Pareto front: no other
            // setting is better in outage or in needless elections without being worse in the
            // other.
            "front": point.on_front,
            // Row `has_margin` of `fields/tune-point`: Whether its shortest timeout spans `margin`
            // heartbeats: at least three, or five for etcd. With message loss, it must span as many
            // as yours does, or enough that all are lost less than once in a million times (at most
            // ten), whichever is fewer.
            "has_margin": plan.has_margin(point.timeouts),
            // Row `search` of `fields/tune-point`: Its metrics on the seeds of the search, with the
            // fields from `runs` on.
            "search": metrics(&point.searched),
            // Row `fresh` of `fields/tune-point`: The same on the fresh seeds, or `null` if it was
            // not measured again.
            "fresh": point.fresh.as_ref().map(metrics),
            // Row `run` of `fields/tune-point`: An example: `seed`, `crash_us`, that crash's
            // `outage_us`, and a `link` that opens just before the crash.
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
        // Row `verdict` of `fields/tune`: `recommended`, `keep`, or `no_leader` if your setting
        // fails to elect and no other is clearly better.
        "verdict": match report.stage {
            Stage::Done(Verdict::Recommended(_)) => "recommended",
            Stage::Done(Verdict::NoneElects) => "no_leader",
            _ => "keep",
        },
        // Row `recommended` of `fields/tune`: The index of the recommended point, or `null`. Of
        // several better settings, it is the steadiest, and then the fastest. Steadiness compares
        // stuck runs, then needless elections, timed-out requests, and elections in your script.
        "recommended": recommended,
        // Row `link` of `fields/tune`: Your scenario with the recommended setting, or `null`. A
        // move on the leader hits that run's leader.
        "link": recommended.map(tuned),
        // Row `trade_off` of `fields/tune`: The index of a point that has a gain and a cost, or
        // `null`. It meets the conditions on stalls, margin and majorities, and its gain is over
        // the recommended point, or else over yours.
        "trade_off": report.trade_off,
        // Row `keeps_leader` of `fields/tune`: The index of a point that keeps the leader in the
        // longest stall if yours does not, or `null`.
        "keeps_leader": report.keeps_leader,
        // Row `longest_stall` of `fields/tune`: The script's longest stall, or `null`: its
        // `length_us` and its `kind`, which is `pause`, `hung_disk`, `slow_disk` or `cut_off`. A
        // slow disk stalls for one sync, and a cut counts while the server has no links to a
        // majority. A silence that never ends, or ends in a crash, is no stall.
        "longest_stall": plan.longest_stall.map(stall),
        // Row `survived_stall_us` of `fields/tune`: The longest stall that your timeouts outlast by
        // a heartbeat interval, or 0.
        "survived_stall_us": plan.survived_stall_us,
        // Row `seeds` of `fields/tune`: The search's seeds, as `from` and `count`. The rest of its
        // plan is in `fresh_seeds`, `crashes_per_seed`, `watch_us`, `script_us`, `round_trip_us`,
        // `min_heartbeat_us` and `margin`.
        "seeds": seeds(&plan.seeds),
        "fresh_seeds": seeds(&plan.fresh_seeds),
        "crashes_per_seed": CRASHES,
        "watch_us": plan.watch_us,
        "round_trip_us": plan.round_trip_us,
        "min_heartbeat_us": plan.min_heartbeat_us,
        "margin": plan.margin,
        // Row `steps` of `fields/tune`: The simulation steps that the search has taken.
        "steps": report.steps,
        // Row `script` of `fields/tune`: The numbers of scripted choices that the watched runs
        // `kept`, or left out as `faults`, `run_specific` or `too_late`. Faults include liars and
        // those of a whole place. Run-specific choices name a message or timer, reseed, transfer
        // leadership or change the members.
        "script": plan.script,
        "script_us": plan.script_us,
        // Row `points` of `fields/tune`: Every setting, yours first.
        "points": points.iter().map(point).collect::<Vec<_>>(),
    })
}

fn metrics(metrics: &Metrics) -> Value {
    json!({
        // Row `runs` of `fields/tune-point`: The number of watched runs.
        "runs": metrics.runs,
        // Row `failed_runs` of `fields/tune-point`: The runs that waited in vain for a leader for
        // 20 times the longest election timeout or round trip, or reached their limit of steps.
        // Such a setting is never on the front.
        "failed_runs": metrics.failed_runs,
        // Row `outage_us` of `fields/tune-point`: The mean outage, or `null` if a run failed.
        "outage_us": metrics.outage_us,
        // Row `longest_outage_us` of `fields/tune-point`: The longest outage, or `null` if a run
        // failed.
        "longest_outage_us": metrics.longest_outage_us,
        // Row `needless_elections` of `fields/tune-point`: The terms that began in the watched
        // time. A pre-vote that fails begins no term.
        "needless_elections": metrics.needless,
        // Row `heartbeats` of `fields/tune-point`: The rounds of heartbeats in the watched time,
        // timed ones included. A round has one message for each follower.
        "heartbeats": metrics.heartbeats,
        // Row `watched_us` of `fields/tune-point`: The watched time of all runs. With
        // `tuned_timeouts`, it begins once the leader has enough round trips to tune them.
        "watched_us": metrics.watched_us,
        // Row `majority_failed_runs` of `fields/tune-point`: The runs in which the slowest majority
        // elected nobody.
        "majority_failed_runs": metrics.majority_failed_runs,
        // Row `script` of `fields/tune-point`: The totals of the whole script, or `null` without
        // choices: `runs`, `elections` with the first, `leaderless_us`, the requests that
        // `timed_out`, and `stuck_runs`. A stuck run ends after no leader could commit for twice
        // your longest election timeout, and at least 1 s. Only the store's clients time out, which
        // the locks and system labs lack.
        "script": metrics.script,
        // Row `kept_leader_runs` of `fields/tune-point`: The runs in which the leader outlasted the
        // longest stall, or `null` if that was not measured. The leader is kept if it does not step
        // down and no term begins.
        "kept_leader_runs": metrics.kept_leader_runs,
    })
}
