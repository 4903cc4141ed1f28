//! All metrics, folded into one line for each group. Only an unfolded group's charts are drawn.

use lockstep_core::lab::Lab;
use lockstep_core::lab::metrics::{Series, Split};
use yew::prelude::*;

use crate::shared::run::Selection;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::{Language, plural, say, tr};
use crate::tools::metrics::Action;
use crate::tools::metrics::chart::{Chart, at, chart, is_told_apart};
use crate::tools::metrics::figure::{Figure, Measure, Unit};
use crate::tools::metrics::plot::{Drawing, plot};
use crate::tools::metrics::readings::{MAX_TOLD, NO_VALUE, Reading, readings, shown_lines};
use crate::tools::metrics::view::Measured;

/// The division of metrics into groups.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Grouping {
    /// Returns the title of the group that a lab's metric is in.
    pub(crate) title: fn(Language, Lab, &str) -> &'static str,
    /// Says a metric's total in words, if that sums up its group.
    pub(crate) total: fn(Language, &str, u64) -> Option<String>,
}

/// Lists the groups in the order of their first metrics: the title, and the metrics' indices.
fn groups(own: &Measured<'_>, grouping: Grouping) -> Vec<(&'static str, Vec<usize>)> {
    let mut groups: Vec<(&str, Vec<usize>)> = Vec::new();
    for (index, series) in own.record.series().iter().enumerate() {
        let title = (grouping.title)(own.page.language, own.run.scene.lab, series.metric().name);
        match groups.last_mut() {
            Some(last) if last.0 == title => last.1.push(index),
            _ => groups.push((title, vec![index])),
        }
    }
    groups
}

/// Sums up a group by its main total, or else by its first median, or else by its size.
fn summary(own: &Measured<'_>, grouping: Grouping, members: &[usize]) -> String {
    let language = own.page.language;
    let of_measure = |measure: Measure| {
        let figures = members.iter().map(|index| Figure::of(own.record.series()[*index].metric()));
        figures.filter(move |figure| figure.measure == measure)
    };
    let total = of_measure(Measure::Total)
        .find_map(|figure| (grouping.total)(language, figure.metric, figure.read(own).value?));
    let median = || {
        let time_us = of_measure(Measure::Median).next()?.read(own).value;
        let time = time_us.map_or(NO_VALUE.into(), |it| language.short_amount(Unit::Time, it));
        Some(say!(language, "median {time}"))
    };
    let count = members.len();
    total
        .or_else(median)
        .unwrap_or_else(|| plural!(language, count, "{count} chart", "{count} charts"))
}

/// Draws a line for each group, and `unfolded` below that of the `open` one.
pub(super) fn list(
    own: &Measured<'_>,
    grouping: Grouping,
    open: Option<usize>,
    unfolded: &Html,
) -> Html {
    let line = |(index, (title, members)): (usize, (&'static str, Vec<usize>))| {
        let is_open = open == Some(index);
        html! {
            <li key={index}>
                <button
                    aria-expanded={is_open.to_string()}
                    onclick={own.page.on::<MouseEvent>(Action::ToggleGroup(index))}
                >
                    { icon(if is_open { paths::DOWN } else { paths::NEXT }) }
                    <b>{ title }</b>
                    { " " }
                    { summary(own, grouping, &members) }
                </button>
                if is_open {
                    { unfolded.clone() }
                }
            </li>
        }
    };
    html! {
        <div class="card metric-groups">
            <h3>{ tr!(own.page.language, "All metrics") }</h3>
            <ul>{ for groups(own, grouping).into_iter().enumerate().map(line) }</ul>
        </div>
    }
}

/// Draws the charts of the group with this `index`.
pub(super) fn charts(sides: &[Measured<'_>], grouping: Grouping, index: usize) -> Html {
    let members = groups(&sides[0], grouping).into_iter().nth(index).unwrap_or_default().1;
    html! { <ul class="group-charts">{ for members.into_iter().map(|it| metric(sides, it)) }</ul> }
}

/// Draws one metric: its name, and the chart of each branch on the same scale.
fn metric(sides: &[Measured<'_>], index: usize) -> Html {
    let draw = |side: &Measured<'_>, least_top| {
        chart(side.record, &side.record.series()[index], side.axis, side.end_us, least_top)
    };
    let mut drawn: Vec<Chart> = sides.iter().map(|side| draw(side, 0.0)).collect();
    let top = drawn.iter().fold(0.0, |top, chart| chart.top.max(top));
    for (chart, side) in drawn.iter_mut().zip(sides).filter(|(chart, _)| chart.top < top) {
        *chart = draw(side, top);
    }
    let name = sides[0].record.series()[index].metric().name;
    let title = sides[0].page.language.metric(sides[0].run.scene.lab, name);
    let column = |(side, drawn): (&Measured<'_>, Chart)| {
        column(side, &side.record.series()[index], title, drawn)
    };
    html! {
        <li key={name} class="card chart">
            <h3>{ title }</h3>
            <>{ for sides.iter().zip(drawn).map(column) }</>
        </li>
    }
}

/// Draws one branch's chart of a metric, and its values at the cursor or the pointer.
fn column(side: &Measured<'_>, series: &Series, title: &str, mut drawn: Chart) -> Html {
    let Measured { run, page, record, axis, time_us, .. } = *side;
    let picked = match (series.metric().split, run.selection) {
        (Split::Node, Some(Selection::Node(node))) => Some(node.index()),
        _ => None,
    };
    let shown = shown_lines(series, drawn.lines.len());
    let is_crowd = shown.len() > MAX_TOLD && !is_told_apart(series);
    let path = |(nth, line): (usize, usize)| {
        let class = match picked {
            Some(picked) if picked == line => "plotted picked".to_owned(),
            _ if is_crowd || picked.is_some() => "plotted one-of-many".to_owned(),
            _ => format!("plotted nth-{nth}"),
        };
        (class, std::mem::take(&mut drawn.lines[line]))
    };
    let drawing = Drawing {
        paths: shown.into_iter().enumerate().map(path).collect(),
        ticks: vec![(0.0, page.language.metric_value(series.metric(), drawn.top))],
        ..Drawing::default()
    };
    let values = at(record, series, axis, time_us);
    let reading = |Reading { name, class, text }| {
        html! { <span key={name.clone()} {class}><small>{ name }</small>{ " " }{ text }</span> }
    };
    let readings = readings(page.language, &run.session, series, &values, picked);
    html! {
        <div class="key-side">
            <p class="values">
                if let Some(name) = side.name {
                    <b class="key-branch">{ name }</b>
                }
                <>{ for readings.into_iter().map(reading) }</>
            </p>
            { plot(side, title, drawing) }
        </div>
    }
}
