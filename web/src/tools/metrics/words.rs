//! The names of metrics, and the formatting of their values.

use lockstep_core::lab::Lab;
use lockstep_core::lab::metrics::{Kind, Metric, Split};
use lockstep_core::sim::time::SECOND_US;

use crate::shared::words::number::{grouped, microseconds, percent, tenths};
use crate::shared::words::{Language, plural, say, sentences, tr, words};
use crate::tools::metrics::figure::{Figure, Measure, Reading, Target, Unit, Verdict};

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
            "messages_local" => tr!(self, "Messages within a node"),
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

/// The texts of the four figures.
impl Language {
    /// Returns a figure's title, which says how its metric is summarized.
    pub(super) fn figure_title(self, lab: Lab, figure: &Figure, metric: &Metric) -> String {
        if let Some(title) = figure.title {
            return self.translate(title).to_owned();
        }
        let name = self.metric(lab, metric.name);
        match figure.measure {
            Measure::Leaderless => tr!(self, "Longest time without a leader").to_owned(),
            Measure::Median if figure.target.is_some() => say!(self, "{name}, median of 2 s"),
            Measure::Median => say!(self, "{name}, median"),
            Measure::Share | Measure::Total => say!(self, "{name}, so far"),
            Measure::Highest if metric.split != Split::Whole => say!(self, "{name}, highest"),
            Measure::Highest | Measure::Sum | Measure::Rate | Measure::Slowest => name.to_owned(),
        }
    }

    /// Formats a figure's value as a number and a unit. `is_precise` adds a decimal, so that a
    /// value just outside its target does not look like the target's bound.
    pub(super) fn amount(self, unit: Unit, value: u64, is_precise: bool) -> (String, &'static str) {
        match unit {
            Unit::Count => (grouped(value), ""),
            Unit::PerSecond => (grouped(value), tr!(self, "a second", context = "unit of a rate")),
            Unit::PerMille if is_precise => (self.tenths(value), "%"),
            Unit::PerMille => (grouped(percent(value, 1_000)), "%"),
            Unit::Time if value < 10_000 || is_precise && value < 100_000 => {
                (self.brief(value / 100 * 100_000), "ms")
            }
            Unit::Time if value < SECOND_US => (grouped((value + 500) / 1_000), "ms"),
            Unit::Time | Unit::Seconds => (self.brief(value / 10_000 * 10_000), "s"),
        }
    }

    /// Formats a value for an axis or a target. A rate has no unit there.
    pub(super) fn short_amount(self, unit: Unit, value: u64) -> String {
        match self.amount(unit, value, false) {
            (number, name) if value == 0 || name.is_empty() || unit == Unit::PerSecond => number,
            (number, name) => format!("{number} {name}"),
        }
    }

    /// Describes a target.
    pub(super) fn figure_target(self, unit: Unit, target: Target) -> String {
        let range = match target {
            Target::Below(limit) => {
                let limit = self.short_amount(unit, limit);
                return say!(self, "target: below {limit}");
            }
            Target::AtLeast(min) => {
                let limit = self.short_amount(unit, min);
                return say!(self, "target: at least {limit}");
            }
            Target::Between(min, max) | Target::Expected(min, max) => {
                format!("{}–{}", self.amount(unit, min, false).0, self.short_amount(unit, max))
            }
        };
        say!(self, "target: {range}")
    }

    /// Names a figure's verdict.
    pub(super) fn figure_verdict(self, verdict: Verdict) -> &'static str {
        match verdict {
            Verdict::Unknown => tr!(self, "Not judged"),
            Verdict::Met => tr!(self, "Met", context = "a target"),
            Verdict::Below => tr!(self, "Below", context = "a target"),
            Verdict::Above => tr!(self, "Above", context = "a target"),
            Verdict::Skips => tr!(self, "Not met", context = "a target"),
        }
    }

    /// Returns a headline that counts the targets that are met, and a remark on those without data
    /// and on the run's `crashes`. Returns `None` if no figure has a target.
    pub(super) fn targets_met(
        self,
        readings: &[Reading],
        crashes: u64,
        is_measuring: bool,
    ) -> Option<(String, String)> {
        let verdicts = || readings.iter().filter_map(|reading| reading.verdict);
        let count = |wanted| verdicts().filter(|verdict| *verdict == wanted).count();
        let (all, met, unknown) =
            (verdicts().count(), count(Verdict::Met), count(Verdict::Unknown));
        let headline = match met {
            _ if all == 0 => return None,
            _ if is_measuring => tr!(self, "Measuring the run …").to_owned(),
            _ if unknown == all => tr!(self, "No target can be judged now.").to_owned(),
            2 if all == 2 => tr!(self, "Both targets are met.").to_owned(),
            _ if met == all => say!(self, "All {all} targets are met."),
            _ => plural!(
                self,
                met,
                "{met} of {all} targets is met.",
                "{met} of {all} targets are met."
            ),
        };
        let remark = (unknown > 0 && unknown < all && !is_measuring).then(|| {
            plural!(
                self,
                unknown,
                "Too little work is done to judge {unknown} more.",
                "Too little work is done to judge {unknown} others."
            )
        });
        let crashes = (crashes > 0 && !is_measuring).then(|| {
            plural!(self, crashes, "{crashes} crash so far.", "{crashes} crashes so far.")
        });
        let [remark, crashes] = [remark, crashes].map(Option::unwrap_or_default);
        Some((headline, sentences([remark.as_str(), &crashes])))
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::metrics::Survey;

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
