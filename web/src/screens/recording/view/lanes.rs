//! The timeline of a recording, with its controls, its legend and the picked item.

use lockstep_core::recording::time::{HOUR_US, Scale, date};
use lockstep_core::recording::{Excerpt, Fate, Hour, Lane, Outcome};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::{LANES, button};
use crate::player::timeline::frame::AXIS;
use crate::player::timeline::view::{Gesture, path, pointer, texts, tick};
use crate::player::timeline::{self, Picture, strokes};
use crate::screens::recording::picture::{START, UNKNOWN, mark};
use crate::screens::recording::{Action, PITCHES, Shown, Viewer, axis};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::ui::scale::{ems, view_box};
use crate::shared::words::{Language, say, tr};

pub(super) fn card(viewer: &Viewer, shown: &Shown, page: &Page<Action>) -> Html {
    let Some((_, picture, _)) = &shown.drawn else { return Html::default() };
    html! {
        <section class="card recorded-timeline">
            <div class="recorded-controls">
                <b>{ page.language.axis_name(&shown.excerpt) }</b>
                { hours(&shown.excerpt, page) }
                { lens(viewer, page) }
            </div>
            { lanes(shown, picture, page) }
            { legend(shown, page) }
            <div class="recorded-pick" role="status">{ picked(shown, page) }</div>
        </section>
    }
}

/// Draws the controls that switch between the excerpts of a long recording.
fn hours(excerpt: &Excerpt, page: &Page<Action>) -> Html {
    if excerpt.hours.is_empty() {
        return Html::default();
    }
    let (language, scale) = (page.language, excerpt.summary.scale);
    let [from, to] = [excerpt.period.from_us, excerpt.period.to_us]
        .map(|it| language.recorded_moment(scale, it));
    let option = |&Hour { from_us, elections }: &Hour| {
        let start = match scale {
            Scale::Dates => format!("{} {}", date(from_us), &scale.number(from_us, 0)[..5]),
            _ => language.recorded_moment(scale, from_us),
        };
        let text =
            if elections == 0 { start } else { say!(language, "{start} (elections: {elections})") };
        html! {
            <option key={from_us / HOUR_US} value={from_us.to_string()} selected=false>
                { text }
            </option>
        }
    };
    let shown = html! {
        <option key="shown" value="" selected=true>
            { say!(language, "Shown: {from} to {to}") }
        </option>
    };
    let choose = page.dispatch.filter_reform(|event: Event| {
        Some(Action::ShowFrom(event.target_dyn_into::<HtmlSelectElement>()?.value().parse().ok()?))
    });
    let step = |label, time_us: Option<u64>| {
        let onclick = time_us.map(|time_us| page.on::<MouseEvent>(Action::ShowFrom(time_us)));
        html! {
            <button class="button" aria-disabled={time_us.is_none().to_string()} {onclick}>
                { label }
            </button>
        }
    };
    html! {
        <div class="recorded-hours">
            { step(tr!(
                language,
                "Earlier",
                context = "earlier hour",
            ), excerpt.earlier_us) }
            <select
                aria-label={tr!(language, "Hour to show")}
                onchange={move |event: Event| {
                    let select = event.target_dyn_into::<HtmlSelectElement>();
                    choose.emit(event);
                    select.inspect(|select| select.set_value(""));
                }}
            >
                { for [shown].into_iter().chain(excerpt.hours.iter().map(option)) }
            </select>
            { step(tr!(
                language,
                "Later",
                context = "later hour",
            ), excerpt.later_us) }
        </div>
    }
}

/// Draws the zoom and pan buttons, with their keyboard shortcuts.
fn lens(viewer: &Viewer, page: &Page<Action>) -> Html {
    use timeline::Action::{Pan, Whole, Zoom};
    let (language, page) = (page.language, page.of(Action::Timeline));
    let (can_enlarge, is_zoomed) = (viewer.can_zoom(0.5), viewer.can_zoom(2.0));
    let tool = |label: &'static str,
                keys: &'static str,
                content: Option<&'static str>,
                action,
                is_on: bool| {
        html! {
            <button
                class={if content.is_some() { "icon-button" } else { "button" }}
                aria-label={label}
                title={label}
                aria-keyshortcuts={keys}
                aria-disabled={(!is_on).to_string()}
                onclick={page.on::<MouseEvent>(action)}
            >
                { content.map_or_else(|| label.into(), icon) }
            </button>
        }
    };
    html! {
        <div class="recorded-lens">
            { tool(
                tr!(language, "Move left"),
                "ArrowLeft",
                Some(paths::PREVIOUS),
                Pan(-0.3),
                is_zoomed,
            ) }
            { tool(
                tr!(language, "Move right"),
                "ArrowRight",
                Some(paths::NEXT),
                Pan(0.3),
                is_zoomed,
            ) }
            { tool(
                tr!(language, "Zoom out"),
                "-",
                Some(paths::MINUS),
                Zoom(2.0, None),
                is_zoomed,
            ) }
            { tool(
                tr!(language, "Zoom in"),
                "+ =",
                Some(paths::PLUS),
                Zoom(0.5, None),
                can_enlarge,
            ) }
            { tool(tr!(language, "Show all"), "0", None, Whole, is_zoomed) }
        </div>
    }
}

fn lanes(shown: &Shown, picture: &Picture, page: &Page<Action>) -> Html {
    let (language, summary, frame) = (page.language, &shown.excerpt.summary, &picture.frame);
    let name = |(index, lane): (usize, &Lane)| {
        html! {
            <li key={index} title={lane.name.to_string()}>
                <b>{ &*lane.name }</b>
                <small>{ language.lane_note(lane).unwrap_or_default() }</small>
            </li>
        }
    };
    let ticks = axis::ticks(frame, summary.scale, language);
    let ticks = ticks
        .into_iter()
        .map(|(time_us, label)| tick(frame, time_us, Some(label).filter(|it| !it.is_empty())));
    let [press, turn, release] = [Gesture::Press, Gesture::Move, Gesture::Release]
        .map(|it| pointer(&page.of(Action::Timeline), it));
    let height = frame.bottom() + AXIS;
    html! {
        <div class={classes!("recorded-line", (frame.pitch < PITCHES[0]).then_some("low"))}>
            <ul>{ for summary.lanes.iter().enumerate().map(name) }</ul>
            <div
                id={LANES}
                class="scrubber"
                role="img"
                tabindex="-1"
                aria-label={tr!(
                    language,
                    "Timeline. The lists below have the same in words.",
                )}
                onpointerdown={press}
                onpointermove={turn}
                onpointerup={release.clone()}
                onpointercancel={release}
            >
                <svg class="lanes" height={ems(height)} viewBox={view_box(frame.width, height)}>
                    <g class="grid">{ for ticks }</g>
                    <svg width={frame.width.to_string()} height={frame.bottom().to_string()}>
                        <g>{ for picture.strokes.iter().cloned().map(path) }</g>
                        { texts(picture.labels.iter()) }
                    </svg>
                </svg>
            </div>
        </div>
    }
}

/// Draws a legend's sample of one path style.
fn sample(class: String, shape: &str) -> Html {
    html! {
        <svg class="lanes" viewBox="-9 -9 18 18" aria-hidden="true">
            <path {class} d={["M0 0", shape].concat()} />
        </svg>
    }
}

/// Draws the legend. A click on a message kind toggles its visibility.
fn legend(shown: &Shown, page: &Page<Action>) -> Html {
    const LINE: &str = "m-9 0h18";
    const BOX: &str = "m-8-5h16v10h-16z";
    let (language, excerpt) = (page.language, &shown.excerpt);
    let entry = |class: String, shape, text: &str| {
        html! {
            <li key={format!("{class}/{text}")}>{ sample(class.clone(), shape) }{ text }</li>
        }
    };
    let states = shown
        .looks
        .states
        .iter()
        .map(|it| entry(format!("stretch {}", it.class), LINE, language.role_named(&it.name)));
    let spans = || excerpt.summary.lanes.iter().flat_map(|lane| &lane.spans);
    let has_mark =
        |class| excerpt.events.iter().any(|it| mark(&it.what).is_some_and(|it| it.1 == class));
    let has_outcome = |outcome| excerpt.operations.iter().any(|it| it.outcome == outcome);
    let has_fate = |fates: &[Fate]| excerpt.messages.iter().any(|it| fates.contains(&it.fate));
    let signs = [
        (
            spans().any(|it| it.is_inferred),
            "stretch leader presumed inferred",
            LINE,
            tr!(language, "inferred from a later line"),
        ),
        (
            spans().any(|it| it.is_presumed && !it.is_inferred),
            "stretch leader presumed",
            LINE,
            tr!(language, "presumed: its log is silent"),
        ),
        (spans().next().is_some(), "ahead", LINE, tr!(language, "state not logged")),
        (
            has_mark("dot start"),
            "dot start",
            START,
            tr!(language, "start", context = "start of a process"),
        ),
        (has_mark("dot parted"), "dot parted", strokes::PARTED, tr!(language, "connection lost")),
        (has_mark("dot joined"), "dot joined", strokes::JOINED, tr!(language, "connected")),
        (has_outcome(Outcome::Ok), "bar ok", BOX, tr!(language, "operation")),
        (
            has_outcome(Outcome::Failed),
            "bar failed",
            BOX,
            tr!(language, "failed", context = "outcome of an operation"),
        ),
        (has_outcome(Outcome::Unknown), "bar unknown", BOX, tr!(language, "outcome unknown")),
        (
            excerpt.operations.iter().any(|it| it.is_cause),
            "bar cause",
            BOX,
            tr!(language, "contradiction"),
        ),
        (has_fate(&[Fate::Lost]), "broken", strokes::CROSS, tr!(language, "lost")),
        (
            has_fate(&[Fate::NotLogged, Fate::NotNeeded]),
            "not-logged",
            UNKNOWN,
            tr!(language, "arrival not logged"),
        ),
    ];
    let signs = signs
        .into_iter()
        .filter(|it| it.0)
        .map(|(_, class, shape, text)| entry(class.to_owned(), shape, text));
    let kinds = shown.looks.kinds.iter().enumerate().map(|(index, kind)| {
        html! {
            <li key={index}>
                <button
                    class="chip"
                    aria-pressed={(!kind.is_hidden).to_string()}
                    onclick={page.on::<MouseEvent>(Action::ToggleKind(index))}
                >
                    { sample(format!("tip {}", kind.class), kind.tip) }{ &*kind.name }
                </button>
            </li>
        }
    });
    html! { <ul class="recorded-legend">{ for states.chain(signs).chain(kinds) }</ul> }
}

fn picked(shown: &Shown, page: &Page<Action>) -> Html {
    let (language, scale) = (page.language, shown.excerpt.summary.scale);
    let Some(item) = shown.picked else {
        return html! { <p class="recorded-note">{ no_faults(language) }</p> };
    };
    let row = language.row(&shown.excerpt, item);
    let [from, to] =
        [row.period.from_us, row.period.to_us].map(|it| language.recorded_moment(scale, it));
    html! {
        <>
            <p>
                <time>{ if from == to { from } else { format!("{from} – {to}") } }</time>{ " " }
                <b>{ row.who }</b>{ " " }{ row.what }
                <code>{ [row.place, row.text].join(" ").trim().to_owned() }</code>
            </p>
            { button(
                page,
                tr!(language, "Zoom to it"),
                Action::ZoomTo(row.period),
            ) }
        </>
    }
}

fn no_faults(language: Language) -> &'static str {
    tr!(
        language,
        "Pick anything to see its line and its causes. Faults cannot be injected here: a \
         recording has no running code that could react to them.",
    )
}
