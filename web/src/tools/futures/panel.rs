//! The side panel for futures: the form of a question, which its answer then replaces.

use lockstep_core::analysis::futures::{Found, Kind, Outcome};
use lockstep_core::lab::TimedChoice;
use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{text, tr};
use crate::shared::worker::futures::Finding;
use crate::tools::futures::form::{button, form};
use crate::tools::futures::words::NOT_A_PROOF;
use crate::tools::futures::{Action, Asked, Futures, Mode, Progress, shares};
use crate::tools::search::events::toggle;

pub(crate) fn page(futures: &Futures, run: &Run, page: &Page<Action>) -> Html {
    let Some(draft) = &futures.form else { return Html::default() };
    let language = page.language;
    let is_failure = draft.mode == Mode::FromWhen && matches!(draft.outcome(), Outcome::Fails(_));
    let mode = |mode| {
        toggle(page, language.future_mode(mode, is_failure), mode == draft.mode, Action::Mode(mode))
    };
    html! {
        <div class="futures-panel">
            <div class="modes">
                { for [Mode::FromWhen, Mode::CanHappen, Mode::GoWrong].map(mode) }
            </div>
            if let Some(asked) = &futures.asked {
                { answer(asked, futures.left.is_some(), run, page) }
                <p class="nothing">
                    { language.translate(NOT_A_PROOF) }
                </p>
                { button("button", text!("Change the question"), Action::Mode(draft.mode), page) }
            } else {
                { form(draft, run, page) }
            }
        </div>
    }
}

/// Draws the answer so far. `is_away` is true while a future with another seed replaces the run.
fn answer(asked: &Asked, is_away: bool, run: &Run, page: &Page<Action>) -> Html {
    let (language, session) = (page.language, &run.session);
    if asked.branch(session).is_none() && !is_away {
        return html! {
            <>
                <p class="decided" role="status">
                    { tr!(language, "The run has changed since you asked.") }
                </p>
                { button("primary", text!("Ask again"), Action::Ask, page) }
            </>
        };
    }
    let details = match &asked.finding {
        Some(Finding::Curve(course)) => decided(asked, course.kind, page),
        Some(Finding::Tally(..)) => shares::list(asked, run, page),
        Some(Finding::Search(_, Some(found))) => feared(found, run, page),
        Some(Finding::Search(..)) if asked.progress == Progress::Over => {
            button("primary", text!("Keep looking"), Action::GoOn, page)
        }
        _ => Html::default(),
    };
    let is_busy = matches!(asked.progress, Progress::Counting(_));
    html! {
        <>
            <p class="nothing">{ language.counted(session, asked) }</p>
            <p class="decided" role="status" aria-busy={is_busy.to_string()}>
                { language.finding_of_futures(session, asked) }
            </p>
            { progress(asked, page) }
            if is_away || asked.visited(session).is_some() && !asked.is_here(run) {
                { button("button strong", text!("Back to your run"), Action::Return, page) }
            }
            { details }
        </>
    }
}

/// Draws the progress bar and Stop, while futures are being sampled.
pub(crate) fn progress(asked: &Asked, page: &Page<Action>) -> Html {
    let Progress::Counting(percent) = asked.progress else { return Html::default() };
    let label = tr!(page.language, "Playing futures…");
    html! {
        <span class="counting">
            <progress max="100" value={percent.to_string()} aria-label={label} />
            { button("button small", text!("Stop"), Action::Stop, page) }
        </span>
    }
}

/// Draws a curve's buttons, and the confidence of its jump.
fn decided(asked: &Asked, shown: Kind, page: &Page<Action>) -> Html {
    let language = page.language;
    let kind = |kind| toggle(page, language.future_kind(kind), kind == shown, Action::Kind(kind));
    let go = text!("Go there", context = "to a moment");
    html! {
        <>
            if let Some(decision) = asked.decision() {
                <div class="compose-row">
                    { button("primary", text!("Show the other outcome"), Action::Show(0), page) }
                    { button("button", go, Action::Go, page) }
                </div>
                <p>{ language.sureness(decision) }</p>
            }
            <div class="modes">{ for Kind::ALL.map(kind) }</div>
        </>
    }
}

/// Draws the interventions that reproduce a found failure.
fn feared(found: &Found, run: &Run, page: &Page<Action>) -> Html {
    let needed = |(nth, (at, choice)): (usize, &TimedChoice)| {
        html! {
            <li key={nth}>
                <span class="when">{ page.language.seconds(at.time_us) }</span>
                { page.language.choice(run.session.names(), choice) }
            </li>
        }
    };
    html! {
        <>
            <ol class="needed">{ for found.needed.iter().enumerate().map(needed) }</ol>
            <div class="compose-row">
                { button("primary", text!("Show me"), Action::Show(0), page) }
                { button("button", text!("Copy link"), Action::Share, page) }
                if !found.needed.is_empty() {
                    { button("button", text!("Find another"), Action::GoOn, page) }
                }
            </div>
        </>
    }
}
