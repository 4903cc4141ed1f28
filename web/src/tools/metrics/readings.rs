//! The numbers beside a chart: one for each line, or a summary over all nodes.

use lockstep_core::lab::Session;
use lockstep_core::lab::metrics::{Kind, Series, Split};

use crate::shared::words::{Language, text};
use crate::tools::metrics::chart::is_told_apart;

/// The maximum number of nodes whose lines get their own colours and numbers.
pub(super) const MAX_TOLD: usize = 3;
/// The text of a value that does not exist, such as the latency of no request.
pub(super) const NO_VALUE: &str = "–";

/// One number beside a chart.
#[derive(Debug)]
pub(super) struct Reading {
    pub(super) name: String,
    /// The CSS class that gives the number the colour of its line.
    pub(super) class: String,
    pub(super) text: String,
}

/// Lists which of a chart's `count` lines are shown: all but those of nodes that lack the gauge.
pub(super) fn shown_lines(series: &Series, count: usize) -> Vec<usize> {
    let is_shown = |line: &usize| !series.metric().is_gauge_of_nodes() || series.has_value(*line);
    (0..count).filter(is_shown).collect()
}

/// Formats the values of a chart's lines, or only that of the `picked` line.
pub(super) fn readings(
    language: Language,
    session: &Session,
    series: &Series,
    values: &[Option<f64>],
    picked: Option<usize>,
) -> Vec<Reading> {
    let (metric, lab, names) = (series.metric(), session.config().lab(), session.names());
    let reading = |name, class, text: Option<String>| Reading {
        name,
        class,
        text: text.unwrap_or_else(|| NO_VALUE.to_owned()),
    };
    let text = |line: usize| values[line].map(|value| language.metric_value(metric, value));
    let name = |line: usize| match (metric.kind, metric.split) {
        (Kind::Duration, _) => ["p50", "p95", "p99"].get(line).copied().unwrap_or_default().into(),
        (Kind::Share, _) | (Kind::Count, Split::Node) | (_, Split::Whole) => String::new(),
        (_, Split::Node) => {
            names.nodes().nth(line).map(|(_, name)| name.to_string()).unwrap_or_default()
        }
        (_, Split::Label(_, labels)) => language.metric(lab, labels[line]).to_owned(),
    };
    if let Some(picked) = picked.filter(|picked| *picked < values.len()) {
        return vec![reading(name(picked), "picked".to_owned(), text(picked))];
    }
    let (lines, known) = (shown_lines(series, values.len()), values.iter().flatten().copied());
    let (is_long, known) = (lines.len() > MAX_TOLD, known.collect::<Vec<f64>>());
    if lines.is_empty() && metric.is_gauge_of_nodes() {
        return vec![reading(String::new(), String::new(), None)];
    }
    if is_long && (known.iter().all(|value| *value == 0.0) || !is_told_apart(series)) {
        let (word, text) = match metric.is_gauge_of_nodes() && !metric.is_additive {
            true => (text!("each", context = "per node"), language.metric_range(metric, &known)),
            false => (
                text!("all", context = "sum over nodes"),
                Some(language.metric_value(metric, known.iter().sum())),
            ),
        };
        return vec![reading(language.translate(word).to_owned(), String::new(), text)];
    }
    // Omit the zeros from a long list.
    let told = lines.into_iter().enumerate();
    let told = told.filter(|(_, line)| !is_long || values[*line] != Some(0.0));
    told.map(|(nth, line)| reading(name(line), format!("nth-{nth}"), text(line))).collect()
}
