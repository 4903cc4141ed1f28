//! Converts a metric over a time window to SVG paths.
//!
//! Time is divided into columns of equal width. They start at fixed times, so that nothing flickers
//! when the window moves. A line is flat within a column, and has a gap where there is no value.

use lockstep_core::lab::metrics::{Kind, Record, Series, Split, Spread};
use lockstep_core::sim::time::{SECOND_US, Window};

use crate::player::timeline::strokes;
use crate::shared::words::number::real;

/// The width of a chart in SVG units. The chart is stretched to fit, but its lines keep their
/// thickness.
pub const WIDTH: f64 = 300.0;
/// The height of a chart in SVG units.
pub const HEIGHT: f64 = 60.0;

/// The drawing of one metric.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    /// The SVG path of each line.
    pub lines: Vec<String>,
    /// The value at the upper edge: a round number. The lower edge is zero.
    pub top: f64,
}

/// Returns the minimum number of columns per window. Rates and percentiles get fewer, because a
/// column must hold several samples to be meaningful.
const fn columns(kind: Kind) -> u64 {
    match kind {
        Kind::Count | Kind::Level | Kind::Age => 100,
        Kind::Rate | Kind::Share => 40,
        Kind::Duration => 30,
    }
}

/// Returns the width of a column, such that the window has at least `columns` of them. It is a
/// power of two of the record's buckets, so that it rarely changes while the window grows.
pub(super) fn column_us(record: &Record, columns: u64, window: Window) -> u64 {
    let width_us = record.width_us();
    width_us << (window.length_us() / columns / width_us).max(1).ilog2()
}

/// Tells whether too little of a column has elapsed for its rate or percentile to be meaningful.
const fn is_short(length_us: u64, stretch_us: u64) -> bool {
    length_us < stretch_us / 3
}

/// Tells whether a metric's lines are split by label, such as `answered` and `unknown`.
#[must_use]
pub const fn is_told_apart(series: &Series) -> bool {
    matches!(series.metric().split, Split::Label(..))
}

/// Returns each line's value between two times: a rate per second, a percentage, the final level,
/// or microseconds. A value is `None` if it is unknown.
fn values(record: &Record, series: &Series, from_us: u64, to_us: u64) -> Vec<Option<f64>> {
    let lines = 0..series.lines();
    let grown = |line| real(record.growth(series, line, from_us, to_us));
    let last = |line| real(record.at(series, line, to_us.saturating_sub(1)));
    match series.metric().kind {
        Kind::Rate => {
            let seconds = real(to_us - from_us) / real(SECOND_US);
            lines.map(|line| Some(grown(line) / seconds)).collect()
        }
        Kind::Share => {
            let all: f64 = lines.map(grown).sum();
            vec![(all > 0.0).then(|| grown(0) * 100.0 / all)]
        }
        // Counts per node are summed into one line.
        Kind::Count if !is_told_apart(series) => vec![Some(lines.map(last).sum())],
        Kind::Count => lines.map(|line| Some(last(line))).collect(),
        Kind::Level => lines.map(|line| series.has_value(line).then(|| last(line))).collect(),
        Kind::Age => {
            let is_known = |line| record.is_known_at(series, line, to_us.saturating_sub(1));
            lines.map(|line| is_known(line).then(|| last(line))).collect()
        }
        Kind::Duration => {
            let Spread { count, p50_us, p95_us, p99_us } = record.spread(series, from_us, to_us);
            [p50_us, p95_us, p99_us].map(|time_us| (count > 0).then(|| real(time_us))).into()
        }
    }
}

/// Returns the values that the chart shows at `time_us`. Shares and durations fall back to the last
/// column that has samples.
#[must_use]
pub fn at(record: &Record, series: &Series, window: Window, time_us: u64) -> Vec<Option<f64>> {
    let kind = series.metric().kind;
    let stretch_us = column_us(record, columns(kind), window);
    let column = |nth: u64| {
        let from_us = nth * stretch_us;
        let to_us = (from_us + stretch_us).min(record.end_us()).max(from_us + 1);
        values(record, series, from_us, to_us)
    };
    // Use the previous column if the last one is too short to be drawn.
    let is_short =
        |nth: u64| is_short(record.end_us().saturating_sub(nth * stretch_us), stretch_us);
    let nth = time_us / stretch_us;
    let nth = nth - u64::from(nth > 0 && is_short(nth));
    match kind {
        Kind::Count | Kind::Level | Kind::Age => values(record, series, 0, time_us + 1),
        Kind::Rate => column(nth),
        Kind::Share | Kind::Duration => {
            let before = (0..=nth).rev().map(column);
            let mut known = before.filter(|values| values.iter().any(Option::is_some));
            known.next().unwrap_or_default()
        }
    }
}

/// Draws a metric in `window`, up to `end_us`. The upper edge is at least `least_top`, which lets
/// two charts share a scale.
#[must_use]
pub fn chart(
    record: &Record,
    series: &Series,
    window: Window,
    end_us: u64,
    least_top: f64,
) -> Chart {
    let kind = series.metric().kind;
    let stretch_us = column_us(record, columns(kind), window);
    let first_us = window.from_us / stretch_us * stretch_us;
    let starts = (0..).map(|nth| first_us + nth * stretch_us);
    let starts = starts.take_while(|from_us| *from_us < end_us.min(window.to_us));
    let column = |from_us: u64| {
        let to_us = (from_us + stretch_us).min(end_us);
        let counts = matches!(kind, Kind::Rate | Kind::Share | Kind::Duration);
        let is_known = !counts || from_us == 0 || !is_short(to_us - from_us, stretch_us);
        ([from_us, to_us], if is_known { values(record, series, from_us, to_us) } else { vec![] })
    };
    let columns: Vec<_> = starts.map(column).collect();
    let highest = columns.iter().flat_map(|(_, values)| values).flatten();
    let top =
        if kind == Kind::Share { 100.0 } else { round(highest.fold(least_top, |a, b| a.max(*b))) };
    let x = |time_us: u64| {
        let share = (real(time_us) - real(window.from_us)) / real(window.length_us().max(1));
        share.clamp(0.0, 1.0) * WIDTH
    };
    let count = columns.iter().map(|(_, values)| values.len()).max().unwrap_or(0);
    let line = |line: usize| {
        let mut path = String::new();
        let mut is_open = false;
        for ([from_us, to_us], values) in &columns {
            let value = values.get(line).copied().flatten();
            if let Some(value) = value {
                let y = HEIGHT - value / top * HEIGHT;
                strokes::step(&mut path, [x(*from_us), x(*to_us)], y, is_open);
            }
            is_open = value.is_some();
        }
        path
    };
    Chart { lines: (0..count).map(line).collect(), top }
}

/// Rounds up to 1, 2 or 5 times a power of ten.
pub(super) fn round(highest: f64) -> f64 {
    let mut decade = 1.0;
    loop {
        for step in [decade, 2.0 * decade, 5.0 * decade] {
            if highest <= step {
                return step;
            }
        }
        decade *= 10.0;
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Session;
    use lockstep_core::lab::metrics::Survey;
    use lockstep_core::scenario::story;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    use super::*;

    /// Returns a run whose first leader crashes, and its metrics.
    fn measured() -> (Session, Survey) {
        let mut session = story!("leader-crash").scenario().open();
        session.go(Goal::Moment(Moment::after(4_000_000)));
        let mut survey = Survey::new(&session);
        while !survey.work(&session, u64::MAX) {}
        (session, survey)
    }

    fn series<'a>(survey: &'a Survey, name: &str) -> &'a Series {
        let mut all = survey.record().series().iter();
        all.find(|series| series.metric().name == name).expect("it is measured")
    }

    #[test]
    fn a_count_is_a_stair_and_its_edge_is_a_round_number() {
        let (_, survey) = measured();
        let (record, elections) = (survey.record(), series(&survey, "elections"));
        let Chart { lines, top } =
            chart(record, elections, Window::new(0, 4_000_000), 4_000_000, 0.0);
        assert_eq!((lines.len(), top), (1, 2.0), "two were won");
        assert!(lines[0].starts_with("M 0 60"), "it begins with nothing: {}", lines[0]);
        assert!(lines[0].ends_with("V 0H 300"), "and ends at the upper edge: {}", lines[0]);
        let halfway = chart(record, elections, Window::new(0, 4_000_000), 2_000_000, 0.0);
        assert!(halfway.lines[0].ends_with("H 150"), "what is ahead is not drawn");
    }

    #[test]
    fn every_chart_has_numbers_that_it_draws() {
        let (_, survey) = measured();
        let window = Window::new(1_000_000, 3_000_000);
        for series in survey.record().series() {
            let name = series.metric().name;
            let Chart { lines, top } = chart(survey.record(), series, window, 4_000_000, 0.0);
            let values = at(survey.record(), series, window, 2_000_000);
            assert_eq!(lines.len(), values.len(), "{name}");
            assert!(values.iter().flatten().all(|value| *value <= top), "{name}: {values:?} {top}");
        }
    }

    #[test]
    fn a_rate_is_what_was_sent_in_a_second() {
        let (session, survey) = measured();
        let sent = series(&survey, "messages_sent");
        let rates = at(survey.record(), sent, Window::new(0, 4_000_000), 3_500_000);
        let all: f64 = rates.iter().flatten().sum();
        let events = session.events(0, session.steps()).into_iter();
        let late = events.filter(|event| event.time_us >= 3_000_000);
        let late =
            late.filter(|event| matches!(event.what, lockstep_core::lab::EventKind::Sent { .. }));
        let expected = real(late.count() as u64);
        assert!(
            (expected * 0.5..expected * 2.0).contains(&all),
            "{all} where there were {expected}"
        );
    }

    #[test]
    fn round_numbers_are_no_smaller() {
        assert_eq!(
            [0.0, 1.0, 1.1, 2.5, 5.1, 4_200.0].map(round),
            [1.0, 1.0, 2.0, 5.0, 10.0, 5_000.0]
        );
    }
}
