//! The verdicts of a recording's checks, the causes of a contradiction, and the history's model.

use lockstep_core::recording::read::Options;
use lockstep_core::recording::{Failure, Finding, Model, Operation, Report, Verdict, wording};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::screens::recording::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::words::{say, tr};

pub(super) fn card(shown: &Shown, page: &Page<Action>) -> Html {
    let (language, summary) = (page.language, &shown.excerpt.summary);
    let check = |Report { check, verdict }: &Report| {
        let causes = match verdict {
            Verdict::Fails(Failure { finding: Finding::History { operations, .. }, .. }) => {
                &operations[..]
            }
            _ => &[],
        };
        let cause = |(index, it): (usize, &Operation)| {
            let [from, to] = [it.period.from_us, it.period.to_us]
                .map(|it| language.recorded_moment(summary.scale, it));
            html! {
                <li key={index}>
                    <time>{ format!("{from} – {}", if it.has_ended { &to } else { "…" }) }</time>
                    { " " }
                    <b>{ &*it.client }</b>
                    { " " }{ language.recorded_operation(it) }{ " " }<code>{ &*it.text }</code>
                </li>
            }
        };
        let line = |(index, line)| html! { <li key={index}>{ super::quote(summary, line) }</li> };
        let lines = (causes.len()..).zip(summary.evidence_of(*check)).map(line);
        html! {
            <li key={*check as u8} data-verdict={verdict.name()}>
                <b>{ language.recorded_check(*check, summary.model) }</b>
                <span>{ language.recorded_verdict_name(verdict) }</span>
                <p>{ wording::verdict(language, summary, *check, verdict) }</p>
                <ul class="causing">{ for causes.iter().enumerate().map(cause).chain(lines) }</ul>
            </li>
        }
    };
    // Failures come first, and checks without evidence last.
    let mut reports: Vec<&Report> = summary.checks.iter().collect();
    reports.sort_by_key(|it| {
        (!matches!(it.verdict, Verdict::Fails(_)), it.verdict == Verdict::NoEvidence)
    });
    let content = html! {
        <>
            <ul class="verdicts">{ for reports.into_iter().map(check) }</ul>
            { summary.model.map(|it| model(shown, it, page)).unwrap_or_default() }
        </>
    };
    super::card("recorded-checks", tr!(language, "Checks", context = "of a recording"), content)
}

/// Draws the history's model, with controls for the options that the file does not determine.
fn model(shown: &Shown, model: Model, page: &Page<Action>) -> Html {
    let (language, options) = (page.language, shown.input.options.clone());
    let queue = |queue: Model| {
        let label = match queue {
            Model::Bag => {
                tr!(language, "Any order, at most once")
            }
            Model::TotalQueue => tr!(language, "At least once"),
            _ => tr!(language, "First in, first out"),
        };
        let onclick = page
            .on::<MouseEvent>(Action::Reread(Options { model: Some(queue), ..options.clone() }));
        html! {
            <button
                key={queue.name()}
                class="button"
                aria-pressed={(queue == model).to_string()}
                {onclick}
            >
                { label }
            </button>
        }
    };
    let queues: Vec<Html> =
        Model::QUEUES.into_iter().filter(|_| Model::QUEUES.contains(&model)).map(queue).collect();
    let onchange = page.dispatch.reform(move |event: Event| {
        let initial = event.target_dyn_into::<HtmlInputElement>().map(|input| input.value());
        Action::Reread(Options { initial, ..options.clone() })
    });
    let name = model.name();
    html! {
        <div class="recorded-options">
            <span>{ say!(language, "Model: {name}") }</span>
            <span>{ for queues }</span>
            if model.has_initial() {
                <label>
                    { tr!(language, "Initial value") }
                    <input
                        value={shown.excerpt.summary.initial.clone().unwrap_or_default()}
                        placeholder={tr!(language, "none")}
                        {onchange}
                    />
                </label>
            }
        </div>
    }
}
