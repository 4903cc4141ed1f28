//! The card of a figure: its title, its number, its verdict and its chart.

use yew::prelude::*;

use crate::shared::ui::icons::icon;
use crate::shared::words::number::grouped;
use crate::shared::words::say;
use crate::tools::metrics::Action;
use crate::tools::metrics::figure::{
    Figure, Measure, Reading, Referral, Unit, Verdict, node_rates,
};
use crate::tools::metrics::marks::{Scale, drawing, marks};
use crate::tools::metrics::plot::plot;
use crate::tools::metrics::readings::NO_VALUE;
use crate::tools::metrics::view::Measured;

/// The icon of a target that is met: a disc, with a tick cut out of it.
const MET: &str = "M10 0a10 10 0 0 0 0 20A10 10 0 0 0 10 0zM4 10.5 5.7 8.8l2.8 2.8 5.8-5.8L16 7.5 \
                   8.5 15z";
const BELOW: &str = "M0 2h20L10 19z";
const ABOVE: &str = "M0 18h20L10 1z";

/// A figure, and the way that it is shown.
#[derive(Clone, Copy, Debug)]
pub(super) struct Card<'a> {
    /// The figure's place among the four.
    pub(super) index: usize,
    pub(super) figure: &'a Figure,
    pub(super) has_chart: bool,
    pub(super) is_highlighted: bool,
}

impl Card<'_> {
    /// Draws the card, with a column for each branch. `own` is the reading of the first. With
    /// `opens`, a tap on the card shows its chart.
    pub(super) fn draw(self, sides: &[Measured<'_>], own: Reading, opens: bool) -> Html {
        let Self { index, figure, has_chart, is_highlighted } = self;
        let Measured { run, page, .. } = sides[0];
        let Some(metric) = sides[0].series(figure.metric).map(|series| series.metric()) else {
            return Html::default();
        };
        let (title, unit) =
            (page.language.figure_title(run.scene.lab, figure, metric), figure.unit(metric));
        let marks_of = |side: &Measured<'_>| {
            let series = side.series(figure.metric).filter(|_| has_chart);
            series.map(|series| marks(figure, side, series)).unwrap_or_default()
        };
        let marks: Vec<_> = sides.iter().map(marks_of).collect();
        let scale = Scale::of(figure, &marks);
        let column = |(nth, side): (usize, &Measured<'_>)| {
            let reading = if nth == 0 { own } else { figure.read(side) };
            let chart = has_chart
                .then(|| plot(side, &title, drawing(figure, side, &marks[nth], (scale, unit))));
            html! {
                <div class="key-side">
                    { number(figure, side, unit, reading) }
                    { chart.unwrap_or_default() }
                </div>
            }
        };
        let class = classes!(
            "card",
            "key-figure",
            has_chart.then_some("has-chart"),
            is_highlighted.then_some("highlighted"),
        );
        html! {
            <li key={index} {class} aria-current={is_highlighted.then_some("true")}>
                <h3>{ &title }</h3>
                if opens {
                    <button
                        aria-label={title.clone()}
                        aria-expanded={has_chart.to_string()}
                        onclick={page.on::<MouseEvent>(Action::OpenFigure(index))}
                    />
                }
                <>{ for sides.iter().enumerate().map(column) }</>
            </li>
        }
    }
}

const fn is_missed(reading: Reading) -> bool {
    matches!(reading.verdict, Some(Verdict::Below | Verdict::Above))
}

/// Draws one branch's number, with its verdict and its target.
fn number(figure: &Figure, side: &Measured<'_>, unit: Unit, reading: Reading) -> Html {
    let language = side.page.language;
    let (number, name) = match reading.value {
        Some(value) => language.amount(unit, value, is_missed(reading)),
        None => (NO_VALUE.to_owned(), ""),
    };
    let verdict = reading.verdict.zip(figure.target).map(|(verdict, target)| {
        let (class, shape) = match verdict {
            Verdict::Unknown => ("key-verdict", None),
            Verdict::Met => ("key-verdict is-met", Some(MET)),
            Verdict::Below => ("key-verdict is-missed", Some(BELOW)),
            Verdict::Above | Verdict::Skips => ("key-verdict is-missed", Some(ABOVE)),
        };
        html! {
            <p {class}>
                <b>{ shape.map(icon).unwrap_or_default() }{ language.figure_verdict(verdict) }</b>
                { " " }
                { language.figure_target(unit, target) }
            </p>
        }
    });
    let judged = reading.judged.map(|value| {
        let value = language.short_amount(unit, value);
        say!(language, "In the last 2 s: {value}.")
    });
    let remark = judged.or_else(|| figure.remark?(language, side.recent()));
    html! {
        <div class="key-reading">
            if let Some(branch) = side.name {
                <b class="key-branch">{ branch }</b>
            }
            <p class="key-number"><b>{ number }</b>{ " " }{ name }</p>
            { verdict.unwrap_or_default() }
            { figure.referral.map(|it| referral(side, it)).unwrap_or_default() }
            if figure.measure == Measure::Slowest {
                { rates_of_nodes(figure, side) }
            }
            if let Some(remark) = remark {
                <p class="key-remark">{ remark }</p>
            }
        </div>
    }
}

/// Says where a target is measured. Outside a frame, a button opens that run.
fn referral(Measured { run, page, .. }: &Measured<'_>, referral: Referral) -> Html {
    html! {
        <p class="key-referral">
            { page.language.translate(referral.sentence) }
            if run.window.embed.is_none() {
                { " " }
                <button onclick={page.on::<MouseEvent>(Action::Refer)}>
                    { page.language.translate(referral.button) }
                </button>
            }
        </p>
    }
}

/// Lists each node's rate in the colour of its line.
fn rates_of_nodes(figure: &Figure, side: &Measured<'_>) -> Html {
    let series = side.series(figure.metric).into_iter();
    let rates = series.flat_map(|series| node_rates(side.record, series, side.time_us));
    let item = |(line, rate): (usize, u64)| {
        let name = side.run.session.names().nodes().nth(line)?.1.to_string();
        let (class, rate) = (format!("nth-{line}"), grouped(rate));
        Some(html! { <span key={line} {class}><small>{ name }</small>{ " " }{ rate }</span> })
    };
    html! { <p class="values key-nodes">{ for rates.filter_map(item) }</p> }
}
