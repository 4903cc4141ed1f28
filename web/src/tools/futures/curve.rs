//! The curve of an outcome's share of futures, on the time axis of the lanes. It forks at the
//! deciding moment: the solid line is this run, and the dashed line is the other outcome.

use std::fmt::Write as _;

use lockstep_core::analysis::futures::Share;
use lockstep_core::sim::time::Window;
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, real, tenths};
use crate::tools::futures::{Action, Asked, Futures};

/// The size of the curve in SVG units. The page stretches it.
const WIDTH: f64 = 1_000.0;
const HEIGHT: f64 = 100.0;

/// Draws the curve under the laboratory's lanes, which show `window`. A click opens the side panel.
pub(crate) fn under_lanes(
    futures: &Futures,
    run: &Run,
    window: Window,
    page: &Page<Action>,
) -> Html {
    let asked = futures.asked.as_ref().filter(|asked| asked.course().is_some());
    let Some(asked) = asked else { return Html::default() };
    let is_elsewhere = asked.branch(&run.session) != Some(run.scene.branch);
    let is_stale = is_elsewhere && asked.visited(&run.session).is_none();
    html! {
        <div
            class={classes!("line", "futures-line", is_stale.then_some("stale"))}
            role="img"
            aria-label={page.language.finding_of_futures(&run.session, asked)}
            title={page.language.counted(&run.session, asked)}
            onclick={page.on::<MouseEvent>(Action::Open)}
        >
            { plot(asked, window) }
        </div>
    }
}

/// Draws the scale, and the curve over `window`.
pub(crate) fn plot(asked: &Asked, window: Window) -> Html {
    let x = |time_us: u64| {
        let share = (real(time_us) - real(window.from_us)) / real(window.length_us().max(1));
        tenths(share.clamp(-1.0, 2.0) * WIDTH)
    };
    let y = |Share { hits, of }| tenths((1.0 - fraction(0, of, hits)) * HEIGHT);
    let points = asked.course().map_or(&[][..], |course| &course.points);
    let end_us = points.last().map_or(0, |(last_us, _)| asked.at.time_us.max(*last_us));
    // Each share holds until the next point. The band is its confidence interval.
    let (mut line, mut band) = (String::new(), String::new());
    let ends = points.iter().skip(1).map(|(time_us, _)| *time_us).chain([end_us]);
    for ((from_us, share), to_us) in points.iter().zip(ends) {
        let (from, to, (low, high)) = (x(*from_us), x(to_us), share.limits());
        let [low, high] = [low, high].map(|hits| y(Share { hits, of: 1_000 }));
        let letter = if line.is_empty() { 'M' } else { 'L' };
        let _ = write!(line, "{letter}{from} {}H{to}", y(*share));
        let _ = write!(band, "M{from} {low}V{high}H{to}V{low}z");
    }
    let fork = asked.decision().map(|decision| {
        let other = decision.decider.map_or(decision.before, |decider| decider.other_side());
        format!("M{} {}V{}H{}", x(decision.time_us), y(decision.before), y(other), x(end_us))
    });
    html! {
        <>
            <div class="futures-scale" aria-hidden="true">
                <span>{ "100%" }</span>
                <span>{ "0" }</span>
            </div>
            // The margins leave room for the line's thickness at the top and the bottom.
            <svg
                class="futures-curve"
                viewBox="0 -4 1000 108"
                preserveAspectRatio="none"
                aria-hidden="true"
            >
                <path class="bounds" d="M0 0H1000M0 100H1000" />
                <path class="unsure" d={band} />
                <path class="other-end" d={fork} />
                <path class="own-end" d={line} />
            </svg>
        </>
    }
}
