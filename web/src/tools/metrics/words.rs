//! The names of metrics, and the formatting of their values.

use lockstep_core::lab::Lab;
use lockstep_core::lab::metrics::{Kind, Metric};

use crate::shared::words::number::{grouped, microseconds, tenths};
use crate::shared::words::{Language, tr, words};

impl Language {
    /// Formats the range of `values`, or one number if its ends are equal.
    pub(super) fn metric_range(self, metric: &Metric, values: &[f64]) -> Option<String> {
        let [low, high] = [f64::min, f64::max].map(|pick| {
            values.iter().copied().reduce(pick).map(|value| self.metric_value(metric, value))
        });
        if low == high { low } else { Some(format!("{}–{}", low?, high?)) }
    }

    /// Returns the label of a metric or of one of its series, or else its Prometheus name.
    #[must_use]
    pub fn metric(self, lab: Lab, name: &'static str) -> &'static str {
        self.known_metric(lab, name).unwrap_or(name)
    }

    fn known_metric(self, lab: Lab, name: &str) -> Option<&'static str> {
        Some(match name {
            "messages_sent" => tr!(self, "Messages sent"),
            "messages_lost" => tr!(self, "Messages lost"),
            "disk_writes" => tr!(self, "Disk writes"),
            "crashes" => tr!(self, "Crashes", context = "metric"),
            "commit_latency" => tr!(self, "Commit latency"),
            "commit_index" => tr!(self, "Commit index"),
            "leaderless_time" => tr!(self, "Time without a leader"),
            "elections" => tr!(self, "Elections won"),
            "election_duration" => tr!(self, "Election time"),
            "term" => tr!(self, "Term", context = "Raft term"),
            "request_latency" => tr!(self, "Request latency"),
            "requests" => tr!(self, "Requests"),
            "answered" => tr!(self, "answered"),
            "unknown" => {
                tr!(self, "unknown", context = "outcome of a request")
            }
            // The reasons for losing a message.
            "chance" => tr!(self, "at random"),
            "cut" => tr!(self, "link cut"),
            "choice" => tr!(self, "by hand", context = "why a message was lost"),
            "down" => tr!(self, "node down"),
            "disconnected" => tr!(self, "disconnected"),
            _ => words(lab).metric(self, name)?,
        })
    }

    /// Formats a metric's value with its unit.
    #[must_use]
    pub fn metric_value(self, metric: &Metric, value: f64) -> String {
        let count = |value: f64| match value {
            ..10.0 => self.decimal(&tenths(value)),
            _ => grouped(microseconds(value)),
        };
        match metric.kind {
            Kind::Count | Kind::Level => count(value),
            Kind::Rate => format!("{}/s", count(value)),
            Kind::Share => format!("{} %", microseconds(value)),
            Kind::Age | Kind::Duration => self.duration(microseconds(value)),
        }
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::metrics::{Split, Survey};

    use super::*;
    use crate::labs::first_story;

    #[test]
    fn every_metric_of_every_lab_has_a_name_of_its_own_in_every_language() {
        for lab in Lab::with_protocol() {
            let survey = Survey::new(&first_story(lab).scenario().open());
            let series = survey.record().series();
            for language in Language::all() {
                let name = |name| {
                    let said = language.known_metric(lab, name).unwrap_or_default();
                    assert!(!said.is_empty(), "{name} has no words in {language:?}");
                    said
                };
                let mut names: Vec<_> = series.iter().map(|one| name(one.metric().name)).collect();
                names.sort_unstable();
                names.dedup();
                assert_eq!(names.len(), series.len(), "{lab:?}");
                // The labels of separately drawn lines are shown beside the chart.
                let drawn = series.iter().map(|series| series.metric());
                for metric in drawn.filter(|one| matches!(one.kind, Kind::Rate | Kind::Level)) {
                    if let Split::Label(_, values) = metric.split {
                        let said: Vec<_> = values.iter().map(|value| name(value)).collect();
                        assert_ne!(said.first(), said.last(), "{}", metric.name);
                    }
                }
            }
        }
    }
}
