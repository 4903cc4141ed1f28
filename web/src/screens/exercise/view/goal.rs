//! The card of the goal: its lines with their results, the moves so far, and handing in.

use lockstep_core::scenario::exercise::MAX_REASON_CHARS;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::{COPY, GOAL, LINK, REASON, attempts, button, submit};
use crate::screens::exercise::{Action, Checked, Solving, Stage, words};
use crate::shared::ui::Page;
use crate::shared::words::{Language, say, sentences, tr};

pub(super) fn card(solving: &Solving, page: &Page<Action>) -> Html {
    let language = page.language;
    let lines = (0..solving.assignment.goal().len()).map(|index| line(solving, index, language));
    let class = classes!("goal-result", solving.is_reached().then_some("reached"));
    let title = tr!(language, "The goal");
    html! {
        <section id={GOAL} class="card goal-card" aria-label={title} tabindex="-1">
            <div class="goal-body">
                <h3>{ title }</h3>
                <ul class="goal-lines">{ for lines }</ul>
                { attempts::moves(solving, page) }
                if solving.stage == Stage::Moves && !solving.own.reason.is_empty() {
                    <blockquote>{ &solving.own.reason }</blockquote>
                }
                { attempts::set_aside(solving, page) }
            </div>
            <div class="goal-foot">
                { named_setting(solving, page) }
                <p {class} role="status">{ result(solving, language) }</p>
                if solving.stage == Stage::Reason {
                    { hand_in(solving, page) }
                } else {
                    { buttons(solving, page) }
                }
            </div>
        </section>
    }
}

fn line(solving: &Solving, index: usize, language: Language) -> Html {
    let assignment = &solving.assignment;
    let (config, condition) = (assignment.config(), &assignment.goal()[index]);
    let finding = match &solving.checked {
        Some(Checked::Judged(verdict)) => verdict.lines.get(index),
        _ => None,
    };
    let state = finding.map(|finding| if finding.is_met { "met" } else { "unmet" });
    html! {
        <li key={index} class={classes!(state)}>
            if let Some(finding) = finding {
                if finding.is_met {
                    <span class="unseen">{ tr!(language, "Done:") }{ " " }</span>
                } else {
                    <em>{ tr!(language, "Still to do:") }{ " " }</em>
                }
            }
            <b>{ solving.goal_line(language, index) }</b>
            if let Some(finding) = finding.filter(|finding| !finding.is_met) {
                <small>{ words::finding(language, config, condition, finding) }</small>
            }
        </li>
    }
}

/// Draws the list from which the student names a setting, if the goal asks for one.
fn named_setting(solving: &Solving, page: &Page<Action>) -> Html {
    let (language, settings) = (page.language, solving.assignment.settings());
    if settings.is_empty() {
        return Html::default();
    }
    let named = solving.own.setting;
    let all: Vec<_> = [None].into_iter().chain(settings.into_iter().map(Some)).collect();
    let option = |(index, setting): (usize, &Option<_>)| {
        let none = || say!(language, "Choose…");
        let label = setting.map_or_else(none, |setting| words::setting(language, setting));
        html! { <option key={index} selected={*setting == named}>{ label }</option> }
    };
    let options: Html = all.iter().enumerate().map(option).collect();
    let onchange = page.dispatch.reform(move |event: Event| {
        let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        Action::Name(usize::try_from(index).ok().and_then(|index| *all.get(index)?))
    });
    html! {
        <label class="named-setting">
            { tr!(language, "Your setting") }
            <select class="field" {onchange}>{ options }</select>
        </label>
    }
}

/// Returns the result of the last check, and the fewest moves known.
fn result(solving: &Solving, language: Language) -> String {
    let used = words::moves(language, solving.taps.len());
    let result = match solving.checked {
        None => String::new(),
        Some(Checked::Judged(_)) if solving.is_reached() => {
            // Translators: {used} is a phrase such as "2 moves".
            say!(language, "Goal reached with {used}.")
        }
        Some(Checked::Judged(_)) => say!(language, "Not reached yet."),
        Some(Checked::NotAllowed) => say!(language, "The exercise does not allow these moves."),
        Some(Checked::TooLarge) => say!(language, "This run has too many steps to be checked."),
    };
    let Some(fewest) = solving.assignment.exercise().fewest_moves else { return result };
    let fewest = words::moves(language, fewest.into());
    // Translators: {fewest} is a phrase such as "2 moves".
    let fewest = say!(language, "Fewest known: {fewest}.");
    sentences([result, fewest])
}

fn buttons(solving: &Solving, page: &Page<Action>) -> Html {
    let check = tr!(page.language, "Check my moves");
    let hand_in = tr!(page.language, "Hand in");
    let as_it_is = tr!(page.language, "Hand in as it is");
    let [hand_in, as_it_is] = if solving.goes_with_list() {
        [words::go_on(page.language), tr!(page.language, "Go on as it is")]
    } else {
        [hand_in, as_it_is]
    };
    let (handing_in, tries) = (Action::HandingIn(true), solving.own.tries);
    let counted = say!(page.language, "Checks: {tries} (stated in your link)");
    html! {
        <div class="exercise-buttons">
            if solving.is_reached() {
                { button(page, "primary", hand_in, handing_in) }
            } else {
                { button(page, "primary", check, Action::Check) }
                { button(page, "button", as_it_is, handing_in) }
                if !solving.own.student.is_empty() {
                    <small>{ counted }</small>
                }
            }
        </div>
    }
}

fn hand_in(solving: &Solving, page: &Page<Action>) -> Html {
    let why = tr!(page.language, "Explain your moves in your own words.");
    let copy = tr!(page.language, "Copy my link");
    let back = tr!(page.language, "Back");
    let explains = tr!(
        page.language,
        "The link holds your number, moves, explanation and number of checks. Give it to your \
         lecturer: nothing is sent from here."
    );
    let needs_number = tr!(
        page.language,
        "A hand-in needs your student number, which gives you your own variant to solve."
    );
    let enter = tr!(page.language, "Enter my number");
    let copied = tr!(page.language, "Copied. Paste it where your lecturer collects it.");
    let not_copied = tr!(page.language, "Copy this link by hand:");
    let go_on = tr!(page.language, "Next in the list");
    let with_list =
        tr!(page.language, "This browser keeps your work. Hand it all in from the list's page.");
    let to_list = tr!(page.language, "Back to the list");
    let (action, copy, explains) = if solving.goes_with_list() {
        (Action::Next, if solving.is_last_item { to_list } else { go_on }, with_list)
    } else {
        (Action::CopyLink, copy, explains)
    };
    let back = button(page, "button", back, Action::HandingIn(false));
    let oninput = page.dispatch.reform(|event: InputEvent| {
        Action::Reason(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    html! {
        <form class="hand-in" onsubmit={submit(page, action)}>
            if solving.own.student.is_empty() {
                <p id={REASON} tabindex="-1">{ needs_number }</p>
                <div class="exercise-buttons">
                    { button(page, "primary", enter, Action::ChangeNumber) }
                    { back }
                </div>
            } else {
                <label for={REASON}>{ why }</label>
                <textarea
                    id={REASON}
                    class="field"
                    rows="3"
                    required=true
                    maxlength={MAX_REASON_CHARS.to_string()}
                    value={solving.own.reason.clone()}
                    {oninput}
                />
                <div class="exercise-buttons">
                    <button id={COPY} class="primary" type="submit">{ copy }</button>
                    { back }
                </div>
                if let Some((link, is_copied)) = &solving.link {
                    <label for={LINK} class="goal-result reached">
                        { if *is_copied { copied } else { not_copied } }
                    </label>
                    <input id={LINK} class="field" readonly=true value={link.clone()} />
                } else {
                    <small>{ explains }</small>
                }
            }
        </form>
    }
}
