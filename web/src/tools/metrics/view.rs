//! Draws a chart for each metric, in place of the stage's drawing.
//!
//! All charts share the timeline's window, and one vertical line marks the cursor or the pointer.
//! The values at that moment are also shown as text, so screen readers can skip the drawings.

use lockstep_core::lab::metrics::{Record, Series, Split};
use lockstep_core::sim::time::Window;
use web_sys::Element;
use yew::prelude::*;

use crate::player::timeline::Frame;
use crate::player::timeline::frame::RULER;
use crate::shared::run::{Run, Selection};
use crate::shared::ui::Page;
use crate::shared::words::Language;
use crate::shared::words::number::{fraction, tenths};
use crate::shared::words::tr;
use crate::tools::metrics::chart::{Chart, HEIGHT, WIDTH, at, chart, is_told_apart};
use crate::tools::metrics::readings::{MAX_TOLD, Reading, readings, shown_lines};
use crate::tools::metrics::{Action, Metrics};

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

/// The data for one branch's charts.
#[derive(Clone, Copy, Debug)]
struct Measured<'a> {
    run: &'a Run,
    /// The branch's name, if two branches are compared.
    name: Option<&'a str>,
    record: &'a Record,
    /// The time up to which the branch has been measured.
    end_us: u64,
    window: Window,
    /// The time under the pointer.
    pointed_us: Option<u64>,
}

/// Draws all charts over `window`. `other` is the compared branch, if any.
pub(crate) fn charts(
    metrics: &Metrics,
    run: &Run,
    other: Option<usize>,
    window: Window,
    page: &Page<Action>,
) -> Html {
    let names = run.branch_names(page.language);
    let of_branch = |branch: usize| {
        let (record, end_us) = metrics.measured(&run.session, branch)?;
        let name = other.map(|_| names[branch]);
        Some(Measured { run, name, record, end_us, window, pointed_us: metrics.pointed_us })
    };
    let Some(own) = of_branch(run.session.current_branch()) else {
        return html! {
            <p class="charts nothing">{ tr!(page.language, "Measuring the run …") }</p>
        };
    };
    let other = other.and_then(of_branch);
    let figure = |nth: usize| figure(own, other, page, nth);
    html! {
        <ul
            class={classes!("charts", other.map(|_| "pairs"))}
            tabindex="0"
            aria-label={tr!(page.language, "Metrics")}
        >
            if run.session.was_manual() {
                <li class="led-by-hand">{ tr!(
                    page.language,
                    "This run was led by hand: latencies and rates include the waits for a tap.",
                ) }</li>
            }
            <>{ for (0..own.record.series().len()).map(figure) }</>
        </ul>
    }
}

/// Draws one metric: its name, its chart, and the other branch's chart on the same scale.
fn figure(own: Measured<'_>, other: Option<Measured<'_>>, page: &Page<Action>, nth: usize) -> Html {
    let draw = |Measured { record, window, end_us, .. }, least_top| {
        chart(record, &record.series()[nth], window, end_us, least_top)
    };
    let mut drawn = draw(own, 0.0);
    let beside = other.map(|other| {
        let beside = draw(other, drawn.top);
        if beside.top > drawn.top {
            drawn = draw(own, beside.top);
        }
        one(&other, page, nth, &beside)
    });
    let name = own.record.series()[nth].metric().name;
    html! {
        <li key={name} class="chart">
            <h3>{ page.language.metric(own.run.session.config().lab(), name) }</h3>
            { one(&own, page, nth, &drawn) }
            { beside.unwrap_or_default() }
        </li>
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

/// Draws one branch's chart of a metric, and its values at the cursor or the pointer.
fn one(measured: &Measured<'_>, page: &Page<Action>, nth: usize, drawn: &Chart) -> Html {
    let Measured { run, name, record, end_us, window, pointed_us } = *measured;
    let series = &record.series()[nth];
    let metric = series.metric();
    let now_us = run.session.moment().time_us;
    let time_us = pointed_us.unwrap_or(now_us);
    let picked = match (metric.split, run.selection) {
        (Split::Node, Some(Selection::Node(node))) => Some(node.index()),
        _ => None,
    };
    let shown = shown_lines(series, drawn.lines.len());
    let many = shown.len() > MAX_TOLD;
    let is_named = is_told_apart(series);
    let line = |(nth, line): (usize, &usize)| {
        let class = match picked {
            Some(picked) if picked == *line => "plotted picked".to_owned(),
            _ if (many && !is_named) || picked.is_some() => "plotted one-of-many".to_owned(),
            _ => format!("plotted nth-{nth}"),
        };
        html! { <path key={nth} {class} d={drawn.lines[*line].clone()} /> }
    };
    let upright = |class: &'static str, time_us: u64| {
        let is_seen = window.from_us <= time_us && time_us <= window.to_us;
        let x = tenths(fraction(window.from_us, window.to_us, time_us) * WIDTH);
        let path = if is_seen { format!("M{x} 0V{HEIGHT}") } else { String::new() };
        html! { <path {class} d={path} /> }
    };
    let [press, turn, leave] =
        [Gesture::Press, Gesture::Move, Gesture::Leave].map(|gesture| pointer(page, gesture));
    html! {
        <>
            <p class={classes!("values", (many && is_named).then_some("many"))}>
                if let Some(name) = name {
                    <b>{ name.to_owned() }</b>
                }
                if time_us <= end_us {
                    { for values(measured, page, series, time_us, picked) }
                }
            </p>
            <div
                class="plot"
                onpointerdown={press}
                onpointermove={turn}
                onpointerleave={leave}
            >
                <svg
                    viewBox={format!("0 0 {WIDTH} {HEIGHT}")}
                    preserveAspectRatio="none"
                    aria-hidden="true"
                >
                    <g>{ for shown.iter().enumerate().map(line) }</g>
                    { upright("now", now_us) }
                    { upright("pointed", pointed_us.unwrap_or(u64::MAX)) }
                </svg>
                <span class="top" aria-hidden="true">
                    { page.language.metric_value(metric, drawn.top) }
                </span>
            </div>
        </>
    }
}

/// Draws a metric's values at a time.
fn values(
    measured: &Measured<'_>,
    page: &Page<Action>,
    series: &Series,
    time_us: u64,
    picked: Option<usize>,
) -> Vec<Html> {
    let Measured { run, record, window, .. } = *measured;
    let values = at(record, series, window, time_us);
    let reading = |Reading { name, class, text }| {
        html! { <span key={name.clone()} {class}><small>{ name }</small>{ " " }{ text }</span> }
    };
    let readings = readings(page.language, &run.session, series, &values, picked);
    readings.into_iter().map(reading).collect()
}

/// A pointer event on a chart.
#[derive(Clone, Copy, Debug)]
enum Gesture {
    Press,
    Move,
    Leave,
}

/// Returns a chart's pointer callback. A press or a drag moves the cursor, and hovering shows the
/// values.
fn pointer(page: &Page<Action>, gesture: Gesture) -> Callback<PointerEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        let target = event.target_dyn_into::<Element>();
        let Some(plot) = target.and_then(|target| target.closest(".plot").ok().flatten()) else {
            return;
        };
        let area = plot.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
        let share = share.clamp(0.0, 1.0);
        let is_held = event.buttons() & 1 == 1;
        let action = match gesture {
            Gesture::Press => {
                // Capture the pointer, so that a drag continues outside the chart.
                let _ = plot.set_pointer_capture(event.pointer_id());
                Action::Go(share)
            }
            Gesture::Move if is_held => Action::Go(share),
            Gesture::Move => Action::Point(Some(share)),
            Gesture::Leave => Action::Point(None),
        };
        dispatch.emit(action);
    })
}
