//! Writes the metrics of a run in the Prometheus text format:
//! <https://prometheus.io/docs/instrumenting/exposition_formats/#text-based-format>.
//!
//! Names follow its conventions: the program's name, the measured quantity, then the unit (always a
//! base unit), and `_total` for a counter.

use std::fmt::Write as _;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;

use super::{Kind, Record, Series, Split};
use crate::lab::{Names, Session};

/// Formats the metrics of a run as of the end of `record`.
#[must_use]
pub fn text(session: &Session, record: &Record) -> String {
    let (lab, seed) = (session.config().lab().name(), session.seed());
    let mut text = String::new();
    head(&mut text, "lockstep_run_info", "gauge", "The run: its lab and its seed.");
    // Writing into a string does not fail, here and below.
    let _ = writeln!(text, "lockstep_run_info{{lab=\"{lab}\",seed=\"{seed}\"}} 1");
    head(&mut text, "lockstep_run_time_seconds", "gauge", "How long the run has lasted.");
    let _ = writeln!(text, "lockstep_run_time_seconds {}", seconds(record.end_us()));
    for series in record.series() {
        write(&mut text, record, series, session.names());
    }
    text
}

fn write(text: &mut String, record: &Record, series: &Series, names: Names) {
    let metric = series.metric();
    // Omit a gauge that has no value, rather than report 0.
    let lines = || (0..series.lines()).filter(|line| series.has_value(*line));
    if metric.kind != Kind::Duration && lines().next().is_none() {
        return;
    }
    let (unit, sort) = match metric.kind {
        Kind::Count | Kind::Rate | Kind::Share => ("_total", "counter"),
        Kind::Level => ("", "gauge"),
        Kind::Age => ("_seconds", "gauge"),
        Kind::Duration => ("_seconds", "summary"),
    };
    let name = format!("lockstep_{}{unit}", metric.name);
    head(text, &name, sort, metric.help);
    if metric.kind == Kind::Duration {
        let spread = record.spread(series, 0, u64::MAX);
        for (quantile, time_us) in
            [("0.5", spread.p50_us), ("0.95", spread.p95_us), ("0.99", spread.p99_us)]
        {
            // The format uses `NaN` for a quantile of no samples.
            let value = if spread.count == 0 { "NaN".to_owned() } else { seconds(time_us) };
            let _ = writeln!(text, "{name}{{quantile=\"{quantile}\"}} {value}");
        }
        let (count, sum_us) = series.total();
        let _ = writeln!(text, "{name}_sum {}\n{name}_count {count}", seconds(sum_us));
        return;
    }
    for line in lines() {
        let label = match metric.split {
            Split::Whole => String::new(),
            Split::Node => {
                let node = u8::try_from(line).map(NodeId).expect("a world has at most 64 nodes");
                label("node", &names.name(node).to_string())
            }
            Split::Label(name, values) => label(name, values[line]),
        };
        let value = match metric.kind {
            Kind::Age => seconds(series.now(line)),
            _ => series.now(line).to_string(),
        };
        let _ = writeln!(text, "{name}{label} {value}");
    }
}

pub(crate) fn head(text: &mut String, name: &str, sort: &str, help: &str) {
    let help = help.replace('\\', r"\\").replace('\n', r"\n");
    let _ = writeln!(text, "# HELP {name} {help}\n# TYPE {name} {sort}");
}

pub(crate) fn label(name: &str, value: &str) -> String {
    let value = value.replace('\\', r"\\").replace('"', "\\\"").replace('\n', r"\n");
    format!("{{{name}=\"{value}\"}}")
}

/// Formats a time in seconds, without trailing zeros.
pub(crate) fn seconds(time_us: u64) -> String {
    let text = format!("{}.{:06}", time_us / SECOND_US, time_us % SECOND_US);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
