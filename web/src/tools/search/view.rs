//! The step buttons, which jump to events such as the next commit, and the list of breakpoints.

use lockstep_core::analysis::condition::Condition;
use lockstep_core::check::{Check, Kind};
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{text, tr};
use crate::tools::search::compose;
use crate::tools::search::events::{chosen, option, toggle};
use crate::tools::search::target::{breakpoints, failure_of};
use crate::tools::search::{Action, Search, Target};

/// Draws the target's `select`, and the buttons for its previous and next occurrence.
pub(crate) fn steps(target: Target, run: &Run, page: &Page<Action>) -> Html {
    let name = page.language.target(target);
    let button = |word, picture, backwards| {
        let label = page.language.with_label(&page.language.translate(word), &name);
        html! {
            <button
                class="icon-button"
                aria-label={label.clone()}
                title={label}
                onclick={page.on::<MouseEvent>(Action::Step { backwards })}
            >
                { icon(picture) }
            </button>
        }
    };
    let item = |(place, other): (usize, Target)| {
        option(&place.to_string(), page.language.target(other), other == target)
    };
    let lab = run.session.config().lab();
    let is_here = |(_, other): &(usize, Target)| other.is_of(lab);
    let onchange = chosen(page, |value| {
        let target = value.parse::<usize>().ok().and_then(|place| Target::all().nth(place));
        target.map(Action::Target)
    });
    let label = tr!(page.language, "Step to");
    html! {
        <div class="step-to">
            <span>{ label }</span>
            { button(text!("Previous", context = "search result"), paths::BACK_TO, true) }
            { inputs::select(onchange, html! {
                <select class="field" aria-label={label}>
                    { for Target::all().enumerate().filter(is_here).map(item) }
                </select>
            }) }
            { button(text!("Next", context = "search result"), paths::FORWARD_TO, false) }
        </div>
    }
}

/// Draws the toggle for a breakpoint on a check's failure, if the check can fail.
pub(crate) fn stop_when_fails(search: &Search, page: &Page<Action>, check: Check) -> Html {
    if check.kind() == Kind::Sometimes {
        return Html::default();
    }
    let condition = Condition::from(failure_of(check));
    let pressed = search.breakpoints.contains(&condition);
    let text = tr!(page.language, "Stop when it fails");
    toggle(page, text, pressed, Action::Breakpoint(condition))
}

/// Draws the breakpoints, and the controls that add one.
pub(crate) fn list(search: &Search, run: &Run, page: &Page<Action>) -> Html {
    let (lab, names) = (run.session.config().lab(), run.session.names());
    let set = &search.breakpoints;
    let item = |condition: &Condition| {
        let text = page.language.condition(lab, names, condition);
        let remove = Action::Breakpoint(condition.clone());
        let label = page.language.with_label(&tr!(page.language, "Remove"), &text);
        html! {
            <li key={text.clone()}>
                <span>{ text }</span>
                <button
                    class="icon-button"
                    aria-label={label}
                    onclick={page.on::<MouseEvent>(remove)}
                >
                    { icon(paths::CLOSE) }
                </button>
            </li>
        }
    };
    let mut offered = breakpoints(lab, names);
    offered.retain(|landmark| !set.contains(&Condition::from(*landmark)));
    let options = (0..).zip(&offered).map(|(place, landmark): (usize, _)| {
        option(&place.to_string(), page.language.landmark(names, *landmark), false)
    });
    let add = tr!(page.language, "Stop at…");
    let options: Vec<Html> =
        std::iter::once(option("", add.to_owned(), true)).chain(options).collect();
    let onchange = chosen(page, move |value| {
        let place = value.parse::<usize>().ok();
        let landmark = place.and_then(|place| offered.get(place).copied());
        landmark.map(|landmark| Action::Breakpoint(landmark.into()))
    });
    html! {
        <div class="breakpoints">
            <h3 class="section">{ tr!(page.language, "Breakpoints") }</h3>
            <p class="nothing">{ tr!(page.language, "Playback stops at each breakpoint.") }</p>
            <ul>{ for set.iter().map(item) }</ul>
            { inputs::select(onchange, html! {
                <select key={set.len()} class="field" aria-label={add}>
                    { for options }
                </select>
            }) }
            { compose::form(search, run, page) }
        </div>
    }
}
