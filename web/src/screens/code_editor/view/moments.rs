//! Draws the moments that lead to a failure, each in a row beside the [`lanes`].

use lockstep_core::labs::code::moments::{Deed, KeyMoment};
use web_sys::Element;
use yew::prelude::*;

use crate::screens::code_editor::view::{button, lanes};
use crate::screens::code_editor::{Action, Writing, source_of};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::grouped;
use crate::shared::words::{say, tr};

/// The lines of code before and after a moment's own, which a narrow window shows with it.
const CONTEXT_LINES: [u32; 2] = [5, 3];

/// Writes a moment's time.
pub(super) fn time(time_us: u64) -> String {
    format!("{} ms", grouped(time_us / 1_000))
}

/// Draws the moments, and below them the buttons that step through them.
pub(super) fn list(
    writing: &Writing,
    moments: &[KeyMoment],
    selected: usize,
    run: &Run,
    page: &Page<Action>,
    is_narrow: bool,
) -> Html {
    let language = page.language;
    let step = |label: &'static str, to: Option<usize>| {
        let to = to.filter(|to| *to < moments.len());
        // A disabled button would lose the focus.
        let onclick = page.on::<MouseEvent>(Action::Moment(to.or(Some(selected))));
        let is_disabled = to.is_none().then_some("true");
        html! { <button class="button" aria-disabled={is_disabled} {onclick}>{ label }</button> }
    };
    let previous = tr!(language, "Previous", context = "moment of a failure");
    let next = tr!(language, "Next", context = "moment of a failure");
    let watch = tr!(language, "Watch from the start");
    let open = tr!(language, "Open the whole run");
    let row = |(index, moment)| row(writing, moment, index, index == selected, run, page);
    html! {
        <>
            <Frame {selected}>
                <ol aria-label={tr!(language, "Key moments")}>
                    { for moments.iter().enumerate().map(row) }
                </ol>
                { lanes::draw(moments, selected, run.session.names(), is_narrow) }
            </Frame>
            <div class="moments-foot">
                { step(previous, selected.checked_sub(1)) }
                { step(next, Some(selected + 1)) }
                { button(page, "drawer-button", watch, Action::Replay) }
                { button(page, "drawer-button", open, Action::GoTo(moments[selected].step)) }
            </div>
        </>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct FrameProps {
    selected: usize,
    children: Html,
}

/// Draws the frame of the moments, which scrolls to the selected one.
#[component]
fn Frame(props: &FrameProps) -> Html {
    let frame = use_node_ref();
    let scrolled = frame.clone();
    use_effect_with(props.selected, move |_| _ = scroll_to_selected(&scrolled));
    html! { <div class="moments" ref={frame}>{ props.children.clone() }</div> }
}

/// Scrolls as little as possible. Of a moment that is higher than the frame, the top is shown.
fn scroll_to_selected(frame: &NodeRef) -> Option<()> {
    let frame: Element = frame.cast()?;
    let row = frame.query_selector("li.selected").ok()??.get_bounding_client_rect();
    let room = frame.get_bounding_client_rect();
    let distance = (row.bottom() - room.bottom()).max(0.0).min(row.top() - room.top());
    frame.scroll_by_with_x_and_y(0.0, distance);
    Some(())
}

fn row(
    writing: &Writing,
    moment: &KeyMoment,
    index: usize,
    is_selected: bool,
    run: &Run,
    page: &Page<Action>,
) -> Html {
    let (language, names) = (page.language, run.session.names());
    let remark = moment.remark(language, names);
    // The title and the remark of a vote say all that its messages do.
    let is_told = matches!(moment.deed, Deed::Votes(_)) && !remark.is_empty();
    let is_folded = |(function, _): &&(&str, String)| is_told && matches!(*function, "on" | "send");
    let unchanged = ("show", moment.unchanged.clone());
    let (mut folded, shown): (Vec<_>, Vec<_>) = moment.details.iter().partition(is_folded);
    folded.extend(Some(&unchanged).filter(|(_, fields)| !fields.is_empty()));
    let line = moment.line.map(|line| match moment.file {
        Some(file) => format!("{file}:{line}"),
        None => say!(language, "line {line}", context = "line of code"),
    });
    let source = moment.file.map_or(source_of(run), |file| writing.go.source(file));
    let class = classes!(lanes::rows(index, index + 1), is_selected.then_some("selected"));
    html! {
        <li key={index} {class}>
            <button
                aria-current={is_selected.then_some("step")}
                onclick={page.on::<MouseEvent>(Action::Moment(Some(index)))}
            >
                <i>{ index + 1 }</i>
                <strong>
                    { moment.title(language, names) }
                    if moment.repeats > 1 {
                        { format!(" ×{}", moment.repeats) }
                    }
                </strong>
                <small>{ time(moment.time_us) }{ " " }<u>{ line.unwrap_or_default() }</u></small>
                if !remark.is_empty() {
                    <em>{ &remark }</em>
                }
                { details(&shown) }
            </button>
            if is_selected && !folded.is_empty() {
                <details>
                    <summary>{ tr!(language, "More details") }</summary>
                    { details(&folded) }
                </details>
            }
            if let Some(line) = moment.line.filter(|_| is_selected && !source.is_empty()) {
                { excerpt(source, line, moment.handler == Some(line)) }
            }
        </li>
    }
}

fn details(all: &[&(&'static str, String)]) -> Html {
    let line = |(function, text): &&(&'static str, String)| {
        let key = format!("{function} {text}");
        html! { <code {key}><b>{ *function }</b>{ " " }{ text }</code> }
    };
    html! { <span>{ for all.iter().map(line) }</span> }
}

/// Draws the code around a line. A handler's first line gets more of what follows it.
fn excerpt(source: &str, line: u32, is_first: bool) -> Html {
    let [before, after] = if is_first { [0, CONTEXT_LINES.iter().sum()] } else { CONTEXT_LINES };
    let shown = line.saturating_sub(before)..=line + after;
    let lines = (1..).zip(source.lines()).filter(|(number, _)| shown.contains(number));
    let draw = |(number, text): (u32, &str)| {
        let class = classes!((number == line).then_some("marked"));
        html! { <code key={number} {class}>{ format!("{number:>3} {text}") }</code> }
    };
    html! { <div class="excerpt">{ for lines.map(draw) }</div> }
}
