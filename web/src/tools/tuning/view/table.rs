//! The table of the Pareto front, which replaces the plot for keyboards and screen readers.

use lockstep_core::tuning::{Objection, Report};
use yew::prelude::*;

use crate::shared::ui::Page;
use crate::shared::words::Text;
use crate::shared::words::number::grouped;
use crate::tools::tuning::{Action, words};

/// Draws the table, and the switch that adds all other settings to it.
pub(super) fn table(report: &Report, selected: usize, all: bool, page: &Page<Action>) -> Html {
    let language = page.language;
    let heading = |text: Text| html! { <th scope="col">{ language.translate(text) }</th> };
    let rows = report.rows(all).into_iter().map(|index| row(report, index, selected, page));
    let onchange = page.on::<Event>(Action::ToggleAll);
    html! {
        <div class="tuning-table">
            <div class="tuning-rows">
                <table>
                    <caption>{ words::caption(language, report) }</caption>
                    <thead>
                        <tr>
                            { for words::COLUMNS.map(heading) }
                            { for report.plan.script_us.map(|_| heading(words::SCRIPT_COLUMN)) }
                        </tr>
                    </thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            <label>
                <input type="checkbox" checked={all} {onchange} />
                { words::show_all(language, report.points.len()) }
            </label>
        </div>
    }
}

fn row(report: &Report, index: usize, selected: usize, page: &Page<Action>) -> Html {
    let (language, point) = (page.language, &report.points[index]);
    let metrics = point.metrics();
    let tags = [
        (index == 0, "present", words::YOURS),
        (report.recommended() == Some(index), "recommended", words::RECOMMENDED),
        (report.trade_off == Some(index), "recommended", words::TRADE_OFF),
        (report.keeps_leader == Some(index), "recommended", words::KEEPS_LEADER),
        (point.on_front, "front", words::FRONT),
        (!report.plan.has_margin(point.timeouts), "", words::THIN),
        (point.objection == Some(Objection::Majority), "", words::NO_MAJORITY),
        (point.objection == Some(Objection::Script), "", words::WORSE),
        (point.fresh.is_none() && report.points[0].fresh.is_some(), "", words::NOT_FRESH),
    ];
    let tags = tags.into_iter().filter(|tag| tag.0).map(|(_, class, text)| {
        html! { <small {class}>{ " " }{ language.translate(text) }</small> }
    });
    html! {
        <tr key={index} class={classes!((index == selected).then_some("selected"))}>
            <th scope="row">
                <button
                    aria-pressed={(index == selected).to_string()}
                    onclick={page.on::<MouseEvent>(Action::Select(index))}
                >
                    <span>{ words::label(language, point.setting()) }</span>
                    { for tags }
                </button>
            </th>
            if let Some(outage_us) = metrics.outage_us {
                <td>{ words::milliseconds(outage_us) }</td>
                <td>{ grouped(metrics.needless_per_hour()) }</td>
                <td>{ language.tenths(metrics.heartbeats_per_ten_seconds()) }</td>
            } else {
                <td colspan="3" class="no-leader">{ words::no_leader(language, metrics) }</td>
            }
            if let Some(script) = metrics.script {
                <td>{ language.tenths(script.tenths_per_run(script.elections)) }</td>
            }
        </tr>
    }
}
