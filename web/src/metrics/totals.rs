//! The result of a comparison: each metric of two branches, summed up from the start of the run to
//! the cursor.

use lockstep_core::lab::Lab;
use lockstep_core::lab::metrics::{Kind, Record, Series, Split};
use yew::prelude::*;

use crate::metrics::Metrics;
use crate::metrics::words::MetricWord;
use crate::run::Run;
use crate::words::Language;
use crate::words::number::{grouped, real};

/// The text of a value that does not exist, such as the latency of no request.
const NO_VALUE: &str = "–";

/// A row of the result: a label, and the values of the current and the other branch.
pub(crate) type Row = (String, [String; 2]);

/// Returns the rows in which the two branches differ at the cursor, or `None` until both are
/// measured that far. While the run plays, the rows cover what is measured so far.
pub(crate) fn differences(
    metrics: &Metrics,
    run: &Run,
    other: usize,
    language: Language,
) -> Option<Vec<Row>> {
    let (now_us, lab) = (run.scene.moment.time_us, run.session.config().lab());
    let measured = |branch| {
        let (record, end_us) = metrics.measured(&run.session, branch)?;
        Some((record, end_us.min(now_us)))
    };
    let ((own, own_us), (other, other_us)) = (measured(run.scene.branch)?, measured(other)?);
    let until_us = own_us.min(other_us);
    if until_us < now_us && !run.player.playing {
        return None;
    }
    let [own, other] = [own, other].map(|record| {
        let all = record.series().iter();
        all.flat_map(move |series| total(record, series, until_us, lab, language))
    });
    let rows = own.zip(other).map(|((label, own), (_, other))| (label, [own, other]));
    Some(rows.filter(|(_, [own, other])| own != other).collect())
}

/// Sums up one metric until `until_us`, as labels with values. Each run has the same labels.
fn total(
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
                (format!("{name}, {percentile}"), known((spread.count > 0).then_some(time_us)))
            };
            [("p50", spread.p50_us), ("p99", spread.p99_us)].map(row).into()
        }
        (Kind::Rate | Kind::Level, Split::Label(_, labels)) => {
            let row = |(line, label): (usize, &&'static str)| {
                (format!("{name}, {}", language.metric(lab, label)), grouped(at(line)))
            };
            labels.iter().enumerate().map(row).collect()
        }
        (Kind::Share, _) => vec![(name.to_owned(), known((at(0) * 100).checked_div(sum)))],
        (Kind::Age, _) => {
            let lines = (0..series.lines()).filter(|it| record.is_known_at(series, *it, until_us));
            vec![(name.to_owned(), known(lines.map(at).max()))]
        }
        (Kind::Count | Kind::Rate | Kind::Level, _) => vec![(name.to_owned(), grouped(sum))],
    }
}

/// Draws the result as a table. `failed_checks` has the counts of both branches, once known.
pub(crate) fn table(
    metrics: &Metrics,
    run: &Run,
    other: usize,
    failed_checks: Option<[usize; 2]>,
    language: Language,
) -> Html {
    let Some(mut rows) = differences(metrics, run, other, language) else {
        return html! { <p class="hint">{ language.metrics(MetricWord::Measuring) }</p> };
    };
    let unknown = [NO_VALUE; 2].map(str::to_owned);
    let failed = failed_checks.map_or(unknown, |counts| counts.map(|count| count.to_string()));
    rows.insert(0, (language.metrics(MetricWord::FailedChecks).to_owned(), failed));
    let row = |(label, [own, other]): Row| {
        html! {
            <tr key={label.clone()}>
                <th scope="row">{ label }</th>
                <td>{ own }</td>
                <td>{ other }</td>
            </tr>
        }
    };
    let names = run.branch_names(language);
    html! {
        <table class="peers totals">
            <thead>
                <tr>
                    <th scope="col">{ language.metrics(MetricWord::DiffersSoFar) }</th>
                    <th scope="col">{ names[run.scene.branch].to_owned() }</th>
                    <th scope="col">{ names[other].to_owned() }</th>
                </tr>
            </thead>
            <tbody>{ for rows.into_iter().map(row) }</tbody>
        </table>
    }
}
