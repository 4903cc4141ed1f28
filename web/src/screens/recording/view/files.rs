//! The files of a recording: the caveats about their contents, and the lines that were left out.

use lockstep_core::recording::read::Options;
use lockstep_core::recording::time::parse_zone;
use lockstep_core::recording::{Remark, Source, wording};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{LEFT_OUT, button};
use crate::screens::recording::{Action, LeftOut, Shown};
use crate::shared::ui::Page;
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, plural, say, tr};

const MAX_REMARKS: usize = 12;

pub(super) fn no_link(language: Language) -> &'static str {
    tr!(
        language,
        "A recording is shared as a file: no link carries it, and this page forgets it on \
         reload. The file has the text of the lines that were used, and opens when it is dropped \
         on this page.",
    )
}

/// Draws the caveats about the files, and a field for the time zone if their times lack one.
pub(super) fn remarks(shown: &Shown, page: &Page<Action>) -> Html {
    let (language, summary, options) =
        (page.language, &shown.excerpt.summary, shown.input.options.clone());
    let remark = |(index, it): (usize, &Remark)| {
        html! {
            <li key={index}>{ wording::remark(language, summary, *it) }</li>
        }
    };
    let needs_zone = options.zone_us.is_some()
        || summary.remarks.iter().any(|it| matches!(it, Remark::Lacks(_)));
    let reread = page.dispatch.filter_reform(move |event: Event| {
        let input: HtmlInputElement = event.target_dyn_into()?;
        let zone_us = parse_zone(input.value().trim());
        let is_valid = zone_us.is_some() || input.value().trim().is_empty();
        let hint = tr!(language, "Type an offset from UTC, such as +07:00.");
        input.set_custom_validity(if is_valid { "" } else { hint });
        input.report_validity().then(|| Action::Reread(Options { zone_us, ..options.clone() }))
    });
    html! {
        <div class="recorded-remarks">
            <ul>{ for summary.remarks.iter().take(MAX_REMARKS).enumerate().map(remark) }</ul>
            if needs_zone {
                <label class="recorded-options">
                    { tr!(
                        language,
                        "Time zone of lines without one",
                    ) }
                    <input placeholder="+00:00" onchange={move |event| _ = reread.emit(event)} />
                </label>
            }
        </div>
    }
}

pub(super) fn card(shown: &Shown, page: &Page<Action>) -> Html {
    let language = page.language;
    let source = |(index, source): (usize, &Source)| {
        let [lines, left_out] = [source.lines, source.left_out].map(|count| grouped(count as u64));
        let about = match (&source.format, &source.skipped) {
            (Some(format), None) => plural!(
                language,
                source.lines,
                "{format}, {lines} line, {left_out} left out",
                "{format}, {lines} lines, {left_out} left out",
            ),
            _ => wording::remark(language, &shown.excerpt.summary, Remark::Skipped(index)),
        };
        let label = tr!(language, "Show left-out lines");
        html! {
            <li key={index}>
                <b>{ &source.name }</b>
                <span>{ about }</span>
                if source.left_out > 0 {
                    { button(page, label, Action::ListLeftOut(index, 0)) }
                }
            </li>
        }
    };
    let content = html! {
        <>
            <ul>{ for shown.excerpt.summary.sources.iter().enumerate().map(source) }</ul>
            { shown.left_out.as_ref().map(|it| left_out(shown, it, page)).unwrap_or_default() }
            <p class="recorded-note">{ no_link(language) }</p>
        </>
    };
    super::card("recorded-files", tr!(language, "Files"), content)
}

fn left_out(
    shown: &Shown,
    LeftOut { file, lines, has_more }: &LeftOut,
    page: &Page<Action>,
) -> Html {
    let (language, name) = (page.language, &shown.excerpt.summary.sources[*file].name);
    let text: Vec<String> =
        lines.iter().map(|(number, text)| format!("{number:>6}  {text}")).collect();
    let title = say!(language, "Left-out lines of {name}");
    let next =
        lines.last().filter(|_| *has_more).map(|(line, _)| Action::ListLeftOut(*file, *line));
    html! {
        <div class="left-out">
            <div class="recorded-options">
                <b>{ &title }</b>
                if let Some(next) = next {
                    { button(page, tr!(
                        language,
                        "Next",
                        context = "next page",
                    ), next) }
                }
                { button(page, tr!(language, "Close"), Action::CloseLeftOut) }
            </div>
            <pre id={LEFT_OUT} tabindex="0" role="group" aria-label={title.clone()}>
                { text.join("\n") }
            </pre>
        </div>
    }
}
