//! Draws the comparison of two branches: the other branch's timeline, the table of differences, and
//! the first difference as a mark and as text.

use lockstep_core::analysis::compare::Finding;
use yew::prelude::*;

use crate::player::timeline::frame::AXIS;
use crate::player::timeline::{Frame, Input, Timeline, view as lanes};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::scale::{ems, view_box};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, text, tr};
use crate::tools::branches::figures::failed_checks;
use crate::tools::branches::titles::titles;
use crate::tools::branches::view::button;
use crate::tools::branches::{Action, Branches, Compared};
use crate::tools::metrics::{Metrics, terms, totals};

/// The number of metrics in the table above the timelines.
const SUMMARY_ROWS: usize = 5;

/// One of two compared runs.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Side {
    /// The branch that the cursor is on.
    Current,
    Other,
}

/// Returns the drawing input for the other branch, with the same window as the current one.
pub(crate) fn input<'a>(
    compared: &'a Compared,
    run: &'a Run,
    timeline: &'a Timeline,
    frame: Frame,
) -> Input<'a> {
    Input {
        branch: compared.other,
        timeline_data: compared.reading.timeline_data(),
        selected_at: None,
        ..timeline.input(run, frame, None)
    }
}

/// Draws the other branch's timeline, with the same window and cursor as the current one.
pub(crate) fn diagram(
    compared: &Compared,
    metrics: &Metrics,
    run: &Run,
    timeline: &Timeline,
    frame: Frame,
    page: &Page<Action>,
) -> Html {
    let input = input(compared, run, timeline, frame);
    let (now_us, height) = (run.scene.moment.time_us, frame.bottom() + AXIS);
    html! {
        <div class="line other">
            { lanes::names(run, page, &frame) }
            <svg
                class="lanes"
                height={ems(height)}
                viewBox={view_box(frame.width, height)}
                aria-hidden="true"
            >
                { lanes::drawing(&compared.kept, &input, page.language) }
                { overlay(compared, Side::Other, metrics, run, &frame, page.language) }
                <g>
                    if frame.shows(now_us) {
                        { lanes::cursor(&tenths(frame.x(now_us)), frame.bottom()) }
                    }
                </g>
            </svg>
        </div>
    }
}

/// Draws the title of one run, its terms, and the first difference over that run's lanes.
pub(crate) fn overlay(
    compared: &Compared,
    side: Side,
    metrics: &Metrics,
    run: &Run,
    frame: &Frame,
    language: Language,
) -> Html {
    let [own, other] = titles(run, compared.other, language);
    let (branch, title) = match side {
        Side::Current => (run.scene.branch, own),
        Side::Other => (compared.other, other),
    };
    html! {
        <>
            <text class="branch-name" x="-34">{ title }</text>
            <g>{ terms::row(metrics, run, branch, frame, language) }</g>
            <g>{ mark(compared.difference_us(), frame) }</g>
        </>
    }
}

/// Draws the main differences between the two runs, above their timelines.
pub(crate) fn summary(
    compared: &Compared,
    metrics: &Metrics,
    run: &Run,
    language: Language,
) -> Html {
    let table = result(compared, metrics, run, SUMMARY_ROWS, language);
    html! { <div class="comparison">{ table }</div> }
}

/// Draws all differences between the two runs, for the side panel.
pub(crate) fn details(
    compared: &Compared,
    metrics: &Metrics,
    run: &Run,
    language: Language,
) -> Html {
    html! { <div class="totals">{ result(compared, metrics, run, usize::MAX, language) }</div> }
}

/// Draws a table of the failed checks and of at most `max_rows` metrics that differ.
fn result(
    compared: &Compared,
    metrics: &Metrics,
    run: &Run,
    max_rows: usize,
    language: Language,
) -> Html {
    let differences = totals::differences(metrics, run, compared.other, language);
    let titles = titles(run, compared.other, language);
    totals::table(differences, max_rows, failed_checks(compared, run), titles, language)
}

/// Draws the mark at the time of the first difference, if that is in the frame.
fn mark(difference_us: Option<u64>, frame: &Frame) -> Html {
    let shown = difference_us.filter(|time_us| frame.shows(*time_us));
    let Some(time_us) = shown else { return Html::default() };
    html! {
        <g class="differs" transform={format!("translate({} 0)", tenths(frame.x(time_us)))}>
            <path d={format!("M0 12V{}", frame.bottom())} />
            <text x="5" y={(frame.bottom() - 4).to_string()}>{ "≠" }</text>
        </g>
    }
}

/// Draws the text that describes the first difference between the two branches.
pub(crate) fn words(branches: &Branches, run: &Run, page: &Page<Action>) -> Html {
    let Some(compared) = &branches.compared else { return Html::default() };
    let (language, names) = (page.language, run.branch_names(page.language));
    let sides = compared.comparison.sides();
    let time_us = match compared.comparison.finding() {
        None => return html! { <p>{ tr!(language, "Comparing…") }</p> },
        Some(Finding::Alike) => {
            return html! { <p>{ language.alike(compared.until_us) }</p> };
        }
        Some(Finding::Differ { time_us }) => time_us,
    };
    let told = language.difference(run.session.names(), sides, time_us);
    let lines = sides.iter().zip(told).map(|(side, told)| {
        let name = names[side.branch].to_owned();
        html! { <p key={side.branch}><strong>{ name }</strong>{ told }</p> }
    });
    html! {
        <div class="difference">
            <p>
                { language.first_difference(time_us) }
                { button(page, text!("Go there", context = "to an event"), Action::GoToDifference) }
            </p>
            <div>{ for lines }</div>
        </div>
    }
}
