//! How silent a node is, by each rule: its φ as a share of the threshold, over the last heartbeats,
//! and below it when these came.

use std::iter::successors;

use lockstep_core::labs::detectors::checks::Trace;
use lockstep_core::labs::detectors::protocol::accrual::{Habit, phi};
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::labs::detectors::protocol::setting::SettingValues;
use lockstep_core::labs::detectors::view::{DetectorsView, NodeView, ThoughtView};
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::detectors::view::class;
use crate::shared::geometry::Area;
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, real, tenths, write_tenths};
use crate::shared::words::{say, tr};

const WIDTH: f64 = 300.0;
const HEIGHT: f64 = 74.0;
/// Where the curves are in the side panel's chart.
const CURVES: Area = Area::new(0.0, 4.0, WIDTH, 58.0);
/// How high a curve goes, as a multiple of its threshold.
pub(super) const TOP: f64 = 1.3;
/// Over how many heartbeats it goes back.
const BEATS: u64 = 30;
/// In how many places each curve is computed, besides those at which heartbeats came.
const PLACES: u64 = 240;

/// Returns the intervals that a detector had learned when a heartbeat arrived.
pub(super) fn habit(by: Detector, trace: &Trace) -> Habit {
    trace.habits[Detector::BY_HEARTBEATS.iter().position(|one| *one == by).unwrap_or(0)]
}

/// Returns the settings that a node really computes φ with, which a planted bug may change.
pub(super) const fn features_of(view: &DetectorsView, node: &NodeView) -> SettingValues {
    SettingValues { floor_us: node.floor_us, ..view.features }
}

/// How near a silence is to what a detector allows, in thousandths.
pub(super) fn share(by: Detector, silence_us: u64, trace: &Trace, features: &SettingValues) -> u64 {
    match phi(by, silence_us, habit(by, trace), features) {
        Some(phi) => phi / u64::from(features.threshold.max(1)),
        None => silence_us * 1_000 / features.timeout_us.max(1),
    }
}

/// What a node has heard of another one lately, drawn into an area: time runs to the right.
pub(super) struct Plot<'a> {
    pub(super) area: Area,
    pub(super) thought: &'a ThoughtView,
    /// What the listener's steady clock shows.
    pub(super) now_us: u64,
    /// The duration that the area's width stands for.
    pub(super) span_us: u64,
    pub(super) features: &'a SettingValues,
}

impl Plot<'_> {
    /// Returns the place of a time on the listener's clock.
    fn x(&self, at_us: u64) -> f64 {
        let ago = fraction(0, self.span_us, self.now_us.saturating_sub(at_us));
        self.area.left + self.area.width * (1.0 - ago)
    }

    /// Where the heartbeats are that came.
    fn beats(&self) -> impl Iterator<Item = f64> {
        let came = self.thought.trace.iter().map(|trace| trace.came_us);
        came.filter(|came_us| came_us + self.span_us >= self.now_us).map(|at_us| self.x(at_us))
    }

    /// A detector's curve, as a path. Each silence is followed to its very end, so that no peak is
    /// cut off.
    pub(super) fn curve(&self, by: Detector) -> String {
        let (from_us, traces) = (self.now_us.saturating_sub(self.span_us), &self.thought.trace);
        let ends = traces.iter().skip(1).map(|next| next.came_us).chain([self.now_us]);
        let mut path = String::new();
        for (trace, end_us) in traces.iter().zip(ends).filter(|(_, end_us)| *end_us >= from_us) {
            let step_us = (self.span_us / PLACES).max(1);
            let times = successors(Some(trace.came_us.max(from_us)), |at_us| Some(at_us + step_us));
            for at_us in times.take_while(|at_us| *at_us < end_us).chain([end_us]) {
                let silence_us = at_us.saturating_sub(trace.came_us);
                let share = real(share(by, silence_us, trace, self.features)) / 1_000.0;
                path.push(if path.is_empty() { 'M' } else { 'L' });
                write_tenths(&mut path, self.x(at_us), false);
                let y = self.area.bottom() - self.area.height * (share / TOP).min(1.0);
                write_tenths(&mut path, y, true);
            }
        }
        path
    }
}

/// The curves of one node, as another one sees it at `now_us` of its steady clock.
pub(super) fn chart(
    page: &Page<Action>,
    thought: &ThoughtView,
    now_us: u64,
    features: &SettingValues,
) -> Html {
    // A young run is shown on a larger scale.
    let span_us = now_us.clamp(BEATS * features.beat_us / 3, BEATS * features.beat_us);
    let plot = Plot { area: CURVES, thought, now_us, span_us, features };
    let line = |by: Detector| {
        let d = plot.curve(by);
        html! { <path key={by.name()} class={classes!("curve", class(by))} {d} /> }
    };
    let ticks: String = plot.beats().map(|x| format!("M{} 65v7", tenths(x))).collect();
    let limit = tenths(CURVES.bottom() - CURVES.height / TOP);
    let node = thought.about;
    let title = say!(page.language, "Suspicion level {node}");
    html! {
        <figure key={thought.about.to_string()} class="silence">
            <figcaption>{ thought.about.to_string() }</figcaption>
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} role="img" aria-label={title}>
                <path class="limit" d={format!("M0 {limit}h{WIDTH}")} />
                <g>{ for Detector::BY_HEARTBEATS.map(line) }</g>
                <path class="ticks" d={ticks} />
            </svg>
        </figure>
    }
}

/// Which curve is which.
pub(super) fn names(page: &Page<Action>) -> Html {
    let item = |by: Detector| {
        let name = page.language.detector_name(by);
        html! {
            <li key={name}>
                <svg class="mark" viewBox="0 0 22 10" aria-hidden="true">
                    <path class={classes!("curve", class(by))} d="M1 5h20" />
                </svg>
                { name }
            </li>
        }
    };
    html! { <ul class="legend silence-key">{ for Detector::BY_HEARTBEATS.map(item) }</ul> }
}

/// What the lines mean.
pub(super) fn key(page: &Page<Action>) -> Html {
    html! {
        <>
            { names(page) }
            <p class="remark">
                <svg class="mark" viewBox="0 0 22 10" aria-hidden="true">
                    <path class="limit" d="M1 5h20" />
                </svg>
                // Translators: follows a sample of the line that marks the threshold.
                { format!(" {}", tr!(
                    page.language,
                    "failure threshold. The ticks mark heartbeats received in the last 30 \
                     heartbeat intervals.",
                )) }
            </p>
        </>
    }
}
