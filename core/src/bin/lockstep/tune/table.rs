//! The result of `lockstep tune` as a table for people.

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::text::{duration, unscaled};
use lockstep_core::sim::time::{MILLISECOND_US, SECOND_US};
use lockstep_core::tuning::{CRASHES, Metrics, Report, ScriptUse, Stage, Verdict};

const HEADINGS: [&str; 8] =
    ["", "election timeout", "heartbeat", "outage", "longest", "needless/h", "heartbeats/s", ""];

const CAVEAT: &str =
    "The search knows only your scenario: add your real servers' stalls and lost messages first.";

/// Returns the text for a finished search: its plan, the table, the links and the verdict.
pub(super) fn table(scenario: &Scenario, report: &Report) -> String {
    let Report { plan, points, .. } = report;
    let ([seeds, fresh], indices) = (plan.seed_counts(), report.rows(false));
    let ScriptUse { kept, faults, run_specific, too_late } = plan.script;
    let mut lines = vec![
        format!(
            "Tried {} settings on {seeds} seeds, with heartbeats at least {} apart; {} failed to \
             elect a leader.",
            points.len(),
            duration(plan.min_heartbeat_us),
            report.failed(),
        ),
        format!(
            "Scripted choices: {kept} kept. Left out: {faults} faults, {run_specific} that fit \
             only one run, {too_late} too late."
        ),
        String::new(),
        format!(
            "On {fresh} fresh seeds, each with {CRASHES} leader crashes and {} without any:",
            duration(plan.watch_us)
        ),
    ];
    let mut rows = vec![HEADINGS.map(str::to_owned)];
    rows.extend((1..).zip(&indices).map(|(number, index)| row(report, number, *index)));
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    for [cells @ .., notes] in &rows {
        let cells = cells.iter().enumerate().map(|(at, cell)| format!("{cell:>0$}  ", width(at)));
        lines.push((cells.collect::<String>() + notes).trim_end().to_owned());
    }
    if indices.iter().any(|index| !plan.has_margin(points[*index].timeouts)) {
        let margin = plan.margin;
        lines.push(format!("Thin margin: under {margin} heartbeats a timeout; never recommended."));
    }
    lines.extend([String::new(), "A run of each:".to_owned()]);
    for (number, index) in (1..).zip(&indices) {
        lines.push(format!(
            "{number:>0$}  {1}",
            width(0),
            super::link(scenario, plan, &points[*index])
        ));
    }
    lines.extend([String::new(), verdict(report), String::new()]);
    lines.join("\n")
}

fn row(report: &Report, number: usize, index: usize) -> [String; 8] {
    let point = &report.points[index];
    let (timeouts, metrics) = (point.timeouts, point.metrics());
    let failures = format!("no leader in {} of {} runs", metrics.failed_runs, metrics.runs);
    let notes = [
        (index == 0, "yours"),
        (report.recommended() == Some(index), "recommended"),
        (point.on_front, "front"),
        (!report.plan.has_margin(timeouts), "thin margin"),
        (metrics.failed_runs > 0, &failures),
    ];
    let notes: Vec<_> = notes.into_iter().filter(|note| note.0).map(|note| note.1).collect();
    let if_elected = |text: String| if metrics.failed_runs == 0 { text } else { "-".to_owned() };
    [
        number.to_string(),
        format!("{} to {}", duration(timeouts.election_min_us), duration(timeouts.election_max_us)),
        duration(timeouts.heartbeat_us),
        if_elected(rounded(metrics.outage_us)),
        if_elected(rounded(metrics.longest_outage_us)),
        if_elected(metrics.needless_per_hour().to_string()),
        if_elected(unscaled(metrics.heartbeats_per_ten_seconds(), 1)),
        notes.join(", "),
    ]
}

fn rounded(time_us: Option<u64>) -> String {
    format!("{}ms", (time_us.unwrap_or(0) + MILLISECOND_US / 2) / MILLISECOND_US)
}

fn verdict(report: &Report) -> String {
    let summary = |metrics: &Metrics| match metrics.outage_us {
        None => format!("no leader in {} of {} runs", metrics.failed_runs, metrics.runs),
        outage_us => format!(
            "outage {}; needless elections: {} in {}s",
            rounded(outage_us),
            metrics.needless,
            metrics.watched_us / SECOND_US
        ),
    };
    let present = summary(report.points[0].metrics());
    match report.stage {
        Stage::Done(Verdict::Recommended(index)) => {
            let point = &report.points[index];
            let (fields, metrics) = (point.timeouts.fields(), summary(point.metrics()));
            format!("Recommended: {fields}\n  with it: {metrics}\n  yours:   {present}\n{CAVEAT}")
        }
        Stage::Done(Verdict::NoneElects) => {
            format!("No recommendation: yours has {present}, and no setting is clearly better.")
        }
        _ => format!(
            "Keep yours: it is as good. No setting with a margin beats it beyond noise in one \
             metric\nwithout being worse in the other.\n  yours: {present}"
        ),
    }
}
