//! The table that compares two branches: each metric, aggregated from the start of the run to the
//! cursor.

use lockstep_core::lab::Lab;
use lockstep_core::lab::metrics::{Kind, Metric, Record, Series, Split};
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::words::number::{grouped, real};
use crate::shared::words::{Language, text, tr};
use crate::tools::metrics::Metrics;
use crate::tools::metrics::readings::NO_VALUE;

/// The number of values that [`rank`] returns.
const RANKS: usize = 4;

/// A row of the result: a label, and the values of the current and the other branch.
pub(crate) type Row = (String, [String; 2]);

/// Returns the rows in which the two branches differ at the cursor, the most informative first.
/// Returns `None` until both are measured that far; during playback, it uses the part measured so
/// far.
pub(crate) fn differences(
    metrics: &Metrics,
    run: &Run,
    other: usize,
    language: Language,
) -> Option<Vec<Row>> {
    let measured = |branch| metrics.measured(&run.session, branch);
    let rows = differing(&[measured(run.scene.branch)?, measured(other)?], run, language)?;
    rows.into_iter().map(|(label, values)| Some((label, values.try_into().ok()?))).collect()
}

/// Works like [`differences`], for any runs of the same lab as `run`. `measured` has each run's
/// record, and the time up to which that is valid, in microseconds.
pub(crate) fn differing(
    measured: &[(&Record, u64)],
    run: &Run,
    language: Language,
) -> Option<Vec<(String, Vec<String>)>> {
    let (now_us, lab) = (run.scene.moment.time_us, run.session.config().lab());
    let until_us = measured.iter().map(|(_, end_us)| *end_us).fold(now_us, u64::min);
    if until_us < now_us && !run.player.is_playing() {
        return None;
    }
    let totals = |&(record, _): &(&Record, u64)| {
        let mut all = Vec::new();
        for series in record.series() {
            let rows = total(record, series, until_us, lab, language).into_iter().enumerate();
            all.extend(rows.map(|(line, row)| (rank(series.metric(), line), row)));
        }
        all
    };
    let all: Vec<Vec<_>> = measured.iter().map(totals).collect();
    let mut ranks: [Vec<_>; RANKS] = Default::default();
    for (index, (rank, (label, first))) in all.first()?.iter().enumerate() {
        let values: Vec<String> = all.iter().map(|rows| rows[index].1.1.clone()).collect();
        if values.iter().any(|value| value != first) {
            ranks[*rank].push((label.clone(), values));
        }
    }
    Some(ranks.into_iter().flatten().collect())
}

/// Ranks the row number `line` of a metric: the lab's outcomes come first, then its median times,
/// then its throughput and tail latencies, and last the traffic that every lab counts.
fn rank(metric: &Metric, line: usize) -> usize {
    match metric.kind {
        _ if metric.name.starts_with("messages_") || metric.name == "disk_writes" => 3,
        Kind::Count | Kind::Level | Kind::Age | Kind::Share => 0,
        Kind::Duration if line == 0 => 1,
        Kind::Duration | Kind::Rate => 2,
    }
}

/// Aggregates one metric up to `until_us`, as labelled values. All runs yield the same labels.
pub(super) fn total(
    record: &Record,
    series: &Series,
    until_us: u64,
    lab: Lab,
    language: Language,
) -> Vec<(String, String)> {
    let metric = series.metric();
    let name = language.metric(lab, metric.name);
    let at = |line| record.at(series, line, until_us);
    let sum: u64 = (0..series.lines()).map(at).sum();
    let known = |value: Option<u64>| {
        value.map_or(NO_VALUE.to_owned(), |value| language.metric_value(metric, real(value)))
    };
    match (metric.kind, metric.split) {
        (Kind::Duration, _) => {
            let end_us = (until_us / record.width_us() + 1) * record.width_us();
            let spread = record.spread(series, 0, end_us);
            let row = |(percentile, time_us)| {
                (
                    language.with_clause(&name, &percentile),
                    known((spread.count > 0).then_some(time_us)),
                )
            };
            [("p50", spread.p50_us), ("p99", spread.p99_us)].map(row).into()
        }
        (Kind::Rate | Kind::Level, Split::Label(_, labels)) => {
            let row = |(line, label): (usize, &&'static str)| {
                (language.with_clause(&name, &language.metric(lab, label)), grouped(at(line)))
            };
            labels.iter().enumerate().map(row).collect()
        }
        (Kind::Level, Split::Node) if !metric.is_additive => {
            let lines = (0..series.lines()).filter(|line| series.has_value(*line));
            let values: Vec<f64> = lines.map(at).map(real).collect();
            let range = language.metric_range(metric, &values);
            vec![(name.to_owned(), range.unwrap_or_else(|| NO_VALUE.to_owned()))]
        }
        (Kind::Share, _) => vec![(name.to_owned(), known((at(0) * 100).checked_div(sum)))],
        (Kind::Age, _) => {
            let lines = (0..series.lines()).filter(|it| record.is_known_at(series, *it, until_us));
            vec![(name.to_owned(), known(lines.map(at).max()))]
        }
        (Kind::Count | Kind::Rate | Kind::Level, _) => vec![(name.to_owned(), grouped(sum))],
    }
}

/// Draws a table with the failed checks and the first `max_rows` differences. `failed_checks` has
/// the counts of both branches, once known.
pub(crate) fn table(
    differences: Option<Vec<Row>>,
    max_rows: usize,
    failed_checks: Option<[usize; 2]>,
    [own_title, other_title]: [String; 2],
    language: Language,
) -> Html {
    let heading = if differences.is_some() {
        text!("Differences so far")
    } else {
        text!("Measuring the run …")
    };
    let unknown = [NO_VALUE; 2].map(str::to_owned);
    let failed = failed_checks.map_or(unknown, |counts| counts.map(|count| count.to_string()));
    let failed = (tr!(language, "Failed checks").to_owned(), failed);
    let rows = std::iter::once(failed).chain(differences.into_iter().flatten().take(max_rows));
    let row = |(label, [own, other]): Row| {
        html! {
            <tr key={label.clone()}>
                <th scope="row">{ label }</th>
                <td>{ own }</td>
                <td>{ other }</td>
            </tr>
        }
    };
    html! {
        <table>
            <thead>
                <tr>
                    <th scope="col">{ language.translate(heading) }</th>
                    <th scope="col">{ own_title }</th>
                    <th scope="col">{ other_title }</th>
                </tr>
            </thead>
            <tbody>{ for rows.map(row) }</tbody>
        </table>
    }
}
