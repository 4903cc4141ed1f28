//! Draws the metrics in place of the stage: four figures, a small picture, and the groups.
//!
//! All charts share one time axis, and one vertical line marks the cursor or the pointer. The
//! values at that moment are also shown as text, so screen readers can skip the drawings.

use lockstep_core::lab::metrics::{Exact, Record, Series};
use lockstep_core::sim::time::Window;
use yew::prelude::*;

use crate::player::timeline::Frame;
use crate::player::timeline::frame::RULER;
use crate::shared::geometry::Form;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, Text, text, tr};
use crate::tools::metrics::cards::Card;
use crate::tools::metrics::faults::Faults;
use crate::tools::metrics::figure::{self, Figure, Measure, Reading};
use crate::tools::metrics::groups::{self, Grouping};
use crate::tools::metrics::recent::Recent;
use crate::tools::metrics::{Action, Metrics};

const LED_BY_HAND: Text =
    text!("This run was led by hand: latencies and rates include the waits for a tap.");

/// Draws the button that toggles the charts.
pub(crate) fn button(is_open: bool, page: &Page<Action>) -> Html {
    html! {
        <button
            class="button metrics-button"
            title={tr!(page.language, "Show charts of this run instead of the stage")}
            aria-pressed={is_open.to_string()}
            onclick={page.on::<MouseEvent>(Action::Toggle)}
        >
            { tr!(page.language, "Metrics") }
        </button>
    }
}

/// The contents of the metrics that the rest of the page decides.
#[derive(Debug)]
pub(crate) struct Contents {
    /// The figures that the lab puts first.
    pub(crate) figures: &'static [Figure],
    pub(crate) grouping: Grouping,
    /// The compared branch, if any.
    pub(crate) other: Option<usize>,
    pub(crate) axis: Window,
    /// The stage's drawing.
    pub(crate) picture: Html,
}

/// The data for one branch's charts.
#[derive(Debug)]
pub(super) struct Measured<'a> {
    pub(super) run: &'a Run,
    pub(super) page: &'a Page<Action>,
    /// The branch's name, if two branches are compared.
    pub(super) name: Option<&'a str>,
    pub(super) record: &'a Record,
    pub(super) exact: &'a Exact,
    pub(super) faults: Faults,
    pub(super) axis: Window,
    /// The time up to which the charts are drawn.
    pub(super) end_us: u64,
    /// The time under the pointer.
    pub(super) pointed_us: Option<u64>,
    /// The time of the numbers: that of the pointer or the cursor, as far as it is measured.
    pub(super) time_us: u64,
}

impl<'a> Measured<'a> {
    /// Returns the last seconds before the time of the numbers.
    pub(super) fn recent(&self) -> Recent<'a> {
        Recent::before(self.record, self.time_us)
    }

    /// Finds a metric by its name.
    pub(super) fn series(&self, name: &str) -> Option<&'a Series> {
        self.record.series().iter().find(|series| series.metric().name == name)
    }
}

/// Draws the metrics. If the figures have targets, it also returns a headline and a remark on them.
pub(crate) fn charts(
    metrics: &Metrics,
    run: &Run,
    contents: Contents,
    page: &Page<Action>,
) -> (Html, Option<(String, String)>) {
    let Contents { figures, grouping, other, axis, picture } = contents;
    let (language, now_us, is_told) = (page.language, run.scene.moment.time_us, run.is_told());
    let names = run.branch_names(language);
    let pointed_us = metrics.pointed_us.filter(|_| !run.player.is_playing() && !is_told);
    let of_branch = |branch: usize| {
        let (survey, end_us) = metrics.survey(&run.session, branch)?;
        let end_us = if is_told { end_us.min(now_us) } else { end_us };
        Some(Measured {
            run,
            page,
            name: other.map(|_| names[branch]),
            record: survey.record(),
            exact: survey.exact(),
            faults: Faults::of(&run.session, branch, axis, end_us, language),
            axis,
            end_us,
            pointed_us,
            time_us: pointed_us.unwrap_or(now_us).min(end_us),
        })
    };
    let Some(own) = of_branch(run.session.current_branch()) else {
        let text = tr!(language, "Measuring the run …");
        return (html! { <p class="charts nothing">{ text }</p> }, None);
    };
    let mut sides = vec![own];
    sides.extend(other.and_then(of_branch));
    let figures = figure::chosen(figures, sides[0].record);
    let readings: Vec<Reading> = figures.iter().map(|figure| figure.read(&sides[0])).collect();
    let is_measuring = sides[0].end_us < now_us && !run.player.is_playing();
    let crashes = Figure::new(Measure::Total, "crashes").read(&sides[0]).value.unwrap_or(0);
    let headline = language.targets_met(&readings, crashes, is_measuring);

    let is_list = run.window.form == Form::Narrow;
    let highlighted = metrics.in_story.filter(|_| is_told).and_then(|it| it.highlighted);
    let open_group = metrics.open_group.filter(|_| !is_told);
    let card = |(index, (figure, reading)): (usize, (&Figure, &Reading))| {
        let has_chart = match is_list {
            true => index == highlighted.unwrap_or(metrics.open_figure),
            false => open_group.is_none(),
        };
        let card = Card { index, figure, has_chart, is_highlighted: highlighted == Some(index) };
        card.draw(&sides, *reading, is_list && !is_told)
    };
    // A phone unfolds a group below its line. Elsewhere, it takes the room of the four charts.
    let unfolded = open_group.map(|index| groups::charts(&sides, grouping, index));
    let (in_list, in_place) = if is_list { (unfolded, None) } else { (None, unfolded) };
    let class = classes!(
        "charts",
        other.map(|_| "pairs"),
        is_list.then_some("as-list"),
        in_place.is_some().then_some("has-group"),
    );
    let html = html! {
        <div {class} role="group" tabindex="0" aria-label={tr!(language, "Metrics")}>
            <div class="key-area">
                if run.session.was_manual() {
                    <p class="led-by-hand">{ language.translate(LED_BY_HAND) }</p>
                }
                <ul class="key-figures">
                    { for figures.iter().zip(&readings).enumerate().map(card) }
                </ul>
                { in_place.unwrap_or_default() }
            </div>
            <div class="key-aside">
                { thumbnail(run, picture, page) }
                if !is_told {
                    { groups::list(&sides[0], grouping, open_group, &in_list.unwrap_or_default()) }
                }
            </div>
        </div>
    };
    (html, headline)
}

/// Draws the small picture. The stage is laid out for its `room`, and takes no input here.
fn thumbnail(run: &Run, picture: Html, page: &Page<Action>) -> Html {
    html! {
        <div class="card thumbnail">
            if !run.is_told() {
                <h3>{ page.language.lab(run.scene.layout.lab) }</h3>
                <button onclick={page.on::<MouseEvent>(Action::Toggle)}>
                    { tr!(page.language, "Enlarge") }
                </button>
            }
            <div class="room" inert=true>{ picture }</div>
        </div>
    }
}

/// Marks the time under a chart's pointer on the timeline's lanes.
pub(crate) fn pointed(pointed_us: Option<u64>, frame: &Frame, language: Language) -> Html {
    let time_us = pointed_us.filter(|time_us| frame.shows(*time_us));
    let mark = |time_us: u64| {
        let x = tenths(frame.x(time_us));
        html! {
            <>
                <path d={format!("M{x} {RULER}V{}", frame.bottom())} />
                <text {x} y={(frame.bottom() + 12).to_string()} text-anchor="middle">
                    { format!("{} s", language.seconds(time_us)) }
                </text>
            </>
        }
    };
    html! { <g class="pointed">{ for time_us.map(mark) }</g> }
}
