//! The result of `lockstep tune` as a table for people.

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::text::{duration, unscaled};
use lockstep_core::sim::time::{MILLISECOND_US, SECOND_US};
use lockstep_core::tuning::{
    Aspect, CRASHES, Metrics, Objection, Point, Report, Stage, Stall, StallKind, Verdict,
};

const HEADINGS: [&str; 7] =
    ["", "election timeout", "heartbeat", "outage", "longest", "needless/h", "heartbeats/s"];
/// The headings of the means over the runs of the whole script.
const SCRIPT_HEADINGS: [&str; 3] = ["| elections", "no leader", "timed out"];

const CAVEAT: &str =
    "The search knows only your scenario: add your real servers' stalls and lost messages first.";

/// Returns the text for a finished search: its plan, the table, the links and the verdict.
pub(super) fn table(scenario: &Scenario, report: &Report) -> String {
    let Report { plan, points, .. } = report;
    let ([seeds, fresh], indices) = (plan.seed_counts(), report.rows(false));
    let mut lines = vec![format!(
        "Tried {} settings on {seeds} seeds, with heartbeats at least {} apart; {} failed to \
             elect a leader.",
        points.len(),
        duration(plan.min_heartbeat_us),
        report.failed(),
    )];
    if plan.is_etcd {
        lines.push("The scenario is like etcd: only settings that etcd accepts were tried.".into());
    }
    let mut headings = HEADINGS.to_vec();
    if let Some(script_us) = plan.script_us {
        headings.extend(SCRIPT_HEADINGS);
        lines.push(format!(
            "Each also ran your whole script for {}; the last three columns are its means.",
            duration(script_us)
        ));
    }
    lines.push(format!(
        "\nOn {fresh} fresh seeds, each with {CRASHES} leader crashes and {} without any:",
        duration(plan.watch_us)
    ));
    let mut rows = vec![(headings.into_iter().map(str::to_owned).collect(), String::new())];
    let numbered = (1..).zip(&indices);
    rows.extend(numbered.map(|(number, at)| (cells(number, &points[*at]), notes(report, *at))));
    let width = |column: usize| rows.iter().map(|row| row.0[column].len()).max().unwrap_or(0);
    for (cells, notes) in &rows {
        let cells = cells.iter().enumerate().map(|(at, cell)| format!("{cell:>0$}  ", width(at)));
        lines.push((cells.collect::<String>() + notes).trim_end().to_owned());
    }
    if indices.iter().any(|index| !plan.has_margin(points[*index].timeouts)) {
        let margin = plan.margin;
        lines.push(format!("Thin margin: under {margin} heartbeats a timeout; never recommended."));
    }
    if indices.iter().any(|index| plan.gives_up_stall(points[*index].timeouts)) {
        let stall = duration(plan.survived_stall_us);
        lines.push(format!(
            "Your timeouts outlast a stall of {stall} in your script; a recommendation must too."
        ));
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

fn cells(number: usize, point: &Point) -> Vec<String> {
    let (timeouts, metrics) = (point.timeouts, point.metrics());
    let if_elected = |text: String| if metrics.failed_runs == 0 { text } else { "-".to_owned() };
    let mut cells = vec![
        number.to_string(),
        format!("{} to {}", duration(timeouts.election_min_us), duration(timeouts.election_max_us)),
        duration(timeouts.heartbeat_us),
        if_elected(rounded(metrics.outage_us)),
        if_elected(rounded(metrics.longest_outage_us)),
        if_elected(metrics.needless_per_hour().to_string()),
        if_elected(unscaled(metrics.heartbeats_per_ten_seconds(), 1)),
    ];
    cells.extend(script_means(metrics).into_iter().flatten());
    cells
}

/// Writes the elections, the time without a leader and the timed-out requests of a mean run.
fn script_means(metrics: &Metrics) -> Option<[String; 3]> {
    let script = metrics.script?;
    let mean = |total| unscaled(script.tenths_per_run(total), 1);
    let leaderless = rounded(Some(script.leaderless_us / script.runs));
    Some([mean(script.elections), leaderless, mean(script.timed_out)])
}

fn notes(report: &Report, index: usize) -> String {
    let (point, metrics) = (&report.points[index], report.points[index].metrics());
    let failures = format!("no leader in {} of {} runs", metrics.failed_runs, metrics.runs);
    let notes = [
        (point.switches.pre_vote, "with pre_vote"),
        (point.switches.check_quorum, "with check_quorum"),
        (index == 0, "yours"),
        (report.recommended() == Some(index), "recommended"),
        (report.trade_off == Some(index), "trade-off"),
        (report.keeps_leader == Some(index), "keeps a stalled leader"),
        (point.on_front, "front"),
        (!report.plan.has_margin(point.timeouts), "thin margin"),
        (point.objection == Some(Objection::Majority), "a majority may not elect"),
        (point.objection == Some(Objection::Script), "worse on your script"),
        (metrics.failed_runs > 0, &failures),
    ];
    let notes: Vec<_> = notes.into_iter().filter(|note| note.0).map(|note| note.1).collect();
    notes.join(", ")
}

fn rounded(time_us: Option<u64>) -> String {
    format!("{}ms", (time_us.unwrap_or(0) + MILLISECOND_US / 2) / MILLISECOND_US)
}

/// Sums up a setting's metrics, with a line for each kind of run.
fn summary(point: &Point) -> String {
    let metrics @ Metrics { runs, majority_failed_runs, .. } = point.metrics();
    let mut lines = vec![match metrics.outage_us {
        None => format!("no leader in {} of {runs} runs", metrics.failed_runs),
        outage_us => format!(
            "outage {}; needless elections: {} in {}s",
            rounded(outage_us),
            metrics.needless,
            metrics.watched_us / SECOND_US
        ),
    }];
    lines.extend(script_means(metrics).map(|[elections, leaderless, timed_out]| {
        format!(
            "a run of your script: elections: {elections}; no leader for {leaderless}; \
             timed-out requests: {timed_out}"
        )
    }));
    if *majority_failed_runs > 0 {
        lines.push(format!(
            "the slowest majority elects nobody in {majority_failed_runs} of {runs} runs"
        ));
    }
    lines.join("\n           ")
}

/// Writes a setting under a label, with its flags and metrics.
fn proposal(label: &str, report: &Report, index: usize) -> String {
    let point = &report.points[index];
    let flags = report.plan.etcd_flags(point.setting());
    let flags = flags.map(|flags| format!("\n  etcd:    {flags}")).unwrap_or_default();
    format!("{label}: {}{flags}\n  with it: {}", point.setting().fields(), summary(point))
}

/// Says how the present setting fares when a stall hits its leader, which setting keeps the leader,
/// and what that costs after a crash.
fn stall_advice(report: &Report, stall: Stall) -> String {
    let length = duration(stall.length_us);
    let cause = match stall.kind {
        StallKind::SlowDisk => format!("the leader's disk takes {length} for a sync"),
        StallKind::HungDisk => format!("the leader's disk hangs for {length}"),
        StallKind::CutOff => format!("the leader is cut off for {length}"),
        StallKind::Pause => format!("the leader pauses for {length}"),
    };
    let kept = |it: &Metrics| format!("{} of {} runs", it.kept_leader_runs.unwrap_or(0), it.runs);
    let yours = report.points[0].metrics();
    let risk =
        format!("Your longest stall: if {cause}, yours keeps the leader in {}.", kept(yours));
    let Some(index) = report.keeps_leader else {
        return format!("{risk}\nNo safe setting that was tried always keeps it.");
    };
    let own = report.points[index].metrics();
    let instead = yours.outage_us.map(|it| format!(" instead of {}", rounded(Some(it))));
    format!(
        "{risk}\n{}\n  cost:    after a crash, the outage is {}{}",
        proposal(&format!("Keeps it in {}", kept(own)), report, index),
        rounded(own.outage_us),
        instead.unwrap_or_default(),
    )
}

fn verdict(report: &Report) -> String {
    let headline = match report.stage {
        Stage::Done(Verdict::Recommended(index)) => proposal("Recommended", report, index),
        Stage::Done(Verdict::NoneElects) => {
            "No recommendation: yours fails to elect, and no setting is better at no cost.".into()
        }
        _ => "Found nothing better: no safe setting that ran on fresh seeds beats yours beyond \
              noise at no cost. More --steps may find one."
            .into(),
    };
    let mut lines = vec![headline, format!("  yours:   {}", summary(&report.points[0]))];
    lines.extend(report.trade_off.map(|index| {
        let [gains, costs] =
            [&report.gains, &report.costs].map(|it| Aspect::list(lockstep_words::English, it));
        proposal(&format!("Trade-off (better: {gains}; worse: {costs})"), report, index)
    }));
    lines.extend(report.deposing_stall().map(|stall| stall_advice(report, stall)));
    if report.recommended().or(report.trade_off).or(report.keeps_leader).is_some() {
        lines.push(CAVEAT.to_owned());
    }
    lines.join("\n")
}
