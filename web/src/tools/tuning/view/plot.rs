//! The plot of outage against needless elections, on the search's seeds.
//!
//! Both axes are logarithmic, and settings without any needless election lie on a separate line.
//! Positions are percentages, so marks and text keep their size on any screen.

use lockstep_core::tuning::Report;
use yew::prelude::*;

use crate::shared::ui::Page;
use crate::shared::words::number::{grouped, real, tenths};
use crate::tools::tuning::{Action, words};

/// The vertical positions of zero, the lowest rate and the highest rate, in percent from the top.
const HEIGHTS: (f64, f64, f64) = (95.0, 80.0, 4.0);
/// The maximum number of labels on an axis.
const MAX_TICKS: usize = 5;

/// A logarithmic scale.
#[derive(Clone, Copy)]
struct Scale {
    low: u64,
    high: u64,
}

impl Scale {
    /// Returns a scale around `values`, or around `default` if there are none.
    fn around(values: impl Iterator<Item = u64> + Clone, default: u64) -> Self {
        let (low, high) =
            (values.clone().min().unwrap_or(default), values.max().unwrap_or(default));
        let low = (low * 5 / 6).max(1);
        Self { low, high: (high * 6 / 5).max(3 * low) }
    }

    /// Returns the position of a value, from 0 to 1.
    fn share(self, value: u64) -> f64 {
        (real(value) / real(self.low)).ln() / (real(self.high) / real(self.low)).ln()
    }

    /// Returns as many round values within the scale as fit.
    fn ticks(self) -> Vec<u64> {
        let of = |factors: &[u64]| -> Vec<u64> {
            let values =
                (0..12).flat_map(|power| factors.iter().map(move |it| it * 10_u64.pow(power)));
            values.filter(|value| (self.low..=self.high).contains(value)).collect()
        };
        let mut finer = [&[10, 15, 20, 30, 50, 70][..], &[1, 2, 5], &[1, 3]].into_iter().map(of);
        finer.find(|ticks| (2..=MAX_TICKS).contains(&ticks.len())).unwrap_or_else(|| of(&[1]))
    }
}

fn percent(position: f64) -> String {
    tenths(position) + "%"
}

/// Draws the plot and its legend. A click on a mark selects its setting.
pub(super) fn plot(report: &Report, selected: usize, page: &Page<Action>) -> Html {
    let (language, points) = (page.language, &report.points);
    let costs = |index: usize| {
        let (point, metrics) = (&points[index], &points[index].searched);
        let outage_us = metrics.outage_us.filter(|_| point.metrics().failed_runs == 0)?;
        Some((outage_us, metrics.needless_per_hour()))
    };
    let all = (0..points.len()).filter_map(costs);
    let outages = Scale::around(all.clone().map(|it| it.0), report.plan.present.election_min_us);
    let rates = Scale::around(all.map(|it| it.1).filter(|rate| *rate > 0), 100);
    let x = |outage_us| percent(100.0 * outages.share(outage_us));
    let y = |rate| match (rate, HEIGHTS) {
        (0, (zero, ..)) => percent(zero),
        (_, (_, low, high)) => percent(low + (high - low) * rates.share(rate)),
    };
    let vertical = |outage_us| {
        html! {
            <>
                <line class="grid" x1={x(outage_us)} x2={x(outage_us)} y1="0" y2="100%" />
                <text x={x(outage_us)} y="100%" dy="1.2em" text-anchor="middle">
                    { words::milliseconds(outage_us) }
                </text>
            </>
        }
    };
    let horizontal = |rate| {
        html! {
            <>
                <line class="grid" x1="0" x2="100%" y1={y(rate)} y2={y(rate)} />
                <text x="-6" y={y(rate)} dy="0.35em" text-anchor="end">{ grouped(rate) }</text>
            </>
        }
    };
    // Join each point of the front to the one with the next longer outage.
    let front = (0..points.len()).filter(|index| points[*index].on_front).filter_map(costs);
    let edges = front.clone().filter_map(|from| {
        let to = front.clone().filter(|to| to.0 > from.0).min()?;
        Some(
            html! { <line class="edge" x1={x(from.0)} y1={y(from.1)} x2={x(to.0)} y2={y(to.1)} /> },
        )
    });
    let mark = |index: usize| {
        let (outage_us, rate) = costs(index)?;
        let onclick = page.on::<MouseEvent>(Action::Select(index));
        Some(html! {
            <svg x={x(outage_us)} y={y(rate)} class="tuning-mark" {onclick}>
                <title>{ words::label(language, points[index].setting()) }</title>
                <circle r="9" class={if index == selected { "ring" } else { "reach" }} />
                { shape(kind(report, index)) }
            </svg>
        })
    };
    // Draw the important marks last, so that they are on top.
    let marks = Kind::ALL.into_iter().flat_map(|wanted| {
        (0..points.len()).filter(move |index| kind(report, *index) == wanted).filter_map(&mark)
    });
    html! {
        <div class="tuning-plot">
            <p class="axis-name">
                { language.translate(words::Y_AXIS) }
                <span>{ " " }{ words::plotted_seeds(language, report) }</span>
            </p>
            <svg class="tuning-area" role="img" aria-label={language.translate(words::PLOT)}>
                { for outages.ticks().into_iter().map(vertical) }
                { for rates.ticks().into_iter().chain([0]).map(horizontal) }
                <g>{ for edges }</g>
                <g>{ for marks }</g>
            </svg>
            <p class="axis-name across">{ language.translate(words::X_AXIS) }</p>
            { legend(report, page) }
        </div>
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Other,
    Front,
    Present,
    Recommended,
}

impl Kind {
    const ALL: [Self; 4] = [Self::Other, Self::Front, Self::Present, Self::Recommended];
}

fn kind(report: &Report, index: usize) -> Kind {
    match index {
        0 => Kind::Present,
        _ if report.recommended() == Some(index) => Kind::Recommended,
        _ if report.points[index].on_front => Kind::Front,
        _ => Kind::Other,
    }
}

/// Draws a mark around the origin. The kinds differ in shape, not only in colour.
fn shape(kind: Kind) -> Html {
    let (class, outline) = match kind {
        Kind::Other => ("other", "M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0"),
        Kind::Front => ("front", "M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0"),
        Kind::Present => ("present", "M-5.5-5.5h11v11h-11z"),
        Kind::Recommended => ("recommended", "M0-8 8 0 0 8-8 0z"),
    };
    html! { <path {class} d={outline} /> }
}

fn legend(report: &Report, page: &Page<Action>) -> Html {
    let names = [words::OTHERS, words::FRONT, words::YOURS, words::RECOMMENDED];
    let is_drawn = |kind: Kind| kind != Kind::Recommended || report.recommended().is_some();
    let kinds = Kind::ALL.into_iter().zip(names).rev().filter(|(kind, _)| is_drawn(*kind));
    let keys = kinds.map(|(kind, name)| {
        html! {
            <li>
                <svg viewBox="-9 -9 18 18" aria-hidden="true">{ shape(kind) }</svg>
                { page.language.translate(name) }
            </li>
        }
    });
    html! {
        <ul class="tuning-legend">
            { for keys }
            if report.failed() > 0 {
                <li class="no-leader">{ words::failed(page.language, report.failed()) }</li>
            }
        </ul>
    }
}
