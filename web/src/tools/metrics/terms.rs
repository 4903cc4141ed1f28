//! A row above the lanes of a compared run: the highest term in the cluster, where it changes.

use lockstep_core::lab::metrics::Record;
use yew::prelude::*;

use crate::player::timeline::Frame;
use crate::shared::run::Run;
use crate::shared::words::Language;
use crate::tools::metrics::Metrics;

/// The metric that the row shows.
const METRIC: &str = "term";
/// The distance between two samples, in pixels.
const SAMPLE_PX: usize = 4;
/// The width of a digit, in pixels.
const DIGIT_PX: u32 = 8;
/// The minimum space between two numbers, in pixels.
const GAP_PX: u32 = 12;

/// Returns the position in pixels and the number of each term that has room in the frame, or `None`
/// if the lab has no terms. The run is measured until `end_us`.
pub(crate) fn changes(record: &Record, end_us: u64, frame: &Frame) -> Option<Vec<(u32, u64)>> {
    let series = record.series().iter().find(|series| series.metric().name == METRIC)?;
    let mut changes: Vec<(u32, u64)> = Vec::new();
    let (mut shown, mut free_from) = (0, 0);
    for x in (0..frame.width).step_by(SAMPLE_PX) {
        let time_us = frame.time_us(f64::from(x));
        if time_us > end_us {
            break;
        }
        let term = record.at(series, 0, time_us);
        if term != shown && x >= free_from {
            changes.push((x, term));
            shown = term;
            free_from = x + DIGIT_PX * (term.max(1).ilog10() + 1) + GAP_PX;
        }
    }
    Some(changes)
}

/// Draws the row for `branch`, once it has been measured.
pub(crate) fn row(
    metrics: &Metrics,
    run: &Run,
    branch: usize,
    frame: &Frame,
    language: Language,
) -> Html {
    let measured = metrics.measured(&run.session, branch);
    let changes = measured.and_then(|(record, end_us)| changes(record, end_us, frame));
    let Some(changes) = changes else { return Html::default() };
    let number = |(x, term): (u32, u64)| html! { <text key={x} x={x.to_string()}>{ term }</text> };
    html! {
        <g class="terms">
            <text class="row-name" x="-34">{ language.metric(run.scene.lab, METRIC) }</text>
            <g>{ for changes.into_iter().map(number) }</g>
        </g>
    }
}
