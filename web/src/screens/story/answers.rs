//! The buttons that answer a step's question.

use lockstep_core::lab::query::{Answers, NOBODY};
use lockstep_core::scenario::{Answer, Words};
use yew::prelude::*;

use crate::screens::story::{Action, Telling};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, text, tr};

/// Draws the row of answers for a question that the step's sentence itself asks.
pub(crate) fn row(telling: &Telling, run: &Run, page: &Page<Action>) -> Option<Html> {
    if telling.asked(run)?.words != Words::Sentence {
        return None;
    }
    let guess = tr!(page.language, "Your guess:");
    Some(html! {
        <div class="foot-row" role="group" aria-label={guess}>
            <span class="guess">{ guess }</span>
            { for buttons(page, options(telling, run, page.language)) }
        </div>
    })
}

/// Draws the answers beside a question that has a separate line. Nodes are chosen by tapping the
/// picture; they get buttons only if part of the picture is out of view.
pub(crate) fn beside(telling: &Telling, run: &Run, page: &Page<Action>) -> Html {
    let tap = match telling.answers(run) {
        // Translators: Buttons with the other answers follow.
        Some(Answers::Server) => Some(text!("Tap a server, or")),
        // Translators: Buttons with the other answers follow.
        Some(Answers::Client) => Some(text!("Tap a client, or")),
        _ => match telling.asked(run).map(|question| &question.answer) {
            Some(Answer::Decided(_)) => Some(text!("Tap the timeline.")),
            Some(Answer::Possible(_)) => Some(text!("Mark all that are possible.")),
            _ => None,
        },
    };
    let [is_hidden, _] = run.window.room().lacks(&run.scene.layout);
    let nodes = if is_hidden { nodes(telling, run) } else { Vec::new() };
    let tap = tap.filter(|_| nodes.is_empty());
    html! {
        <span class="answers" role="group" aria-label={tr!(page.language, "Your guess:")}>
            { for tap.map(|tap| html! { <b class="tap">{ page.language.translate(tap) }</b> }) }
            { for buttons(page, nodes) }
            { for buttons(page, others(telling, run, page.language)) }
        </span>
    }
}

/// Lists all answers, each with its text and the action that gives it.
pub(crate) fn options(telling: &Telling, run: &Run, language: Language) -> Vec<(String, Action)> {
    let mut all = nodes(telling, run);
    all.extend(others(telling, run, language));
    all
}

/// Lists the answers that are nodes in the picture.
fn nodes(telling: &Telling, run: &Run) -> Vec<(String, Action)> {
    let nodes = run.session.names().nodes();
    let nodes = nodes.filter_map(|(node, _)| telling.answered_by(run, node));
    nodes.map(|name| (name.clone(), Action::Guess(name))).collect()
}

/// Lists the answers that are not nodes.
fn others(telling: &Telling, run: &Run, language: Language) -> Vec<(String, Action)> {
    let of_run = |answer: &&'static str| {
        (language.told_option(run.scene.lab, answer), Action::Guess((*answer).to_owned()))
    };
    match telling.asked(run).map(|question| &question.answer) {
        Some(Answer::Written { all, .. }) => {
            let texts = all.iter().map(|answer| language.text(answer).to_owned());
            texts.enumerate().map(|(nth, text)| (text, Action::Choose(nth))).collect()
        }
        _ => match telling.answers(run) {
            Some(Answers::OneOf(words)) => words.iter().map(of_run).collect(),
            Some(Answers::Server | Answers::Client) => vec![of_run(&NOBODY)],
            Some(Answers::Open) | None => Vec::new(),
        },
    }
}

fn buttons(page: &Page<Action>, answers: Vec<(String, Action)>) -> Vec<Html> {
    let button = |(text, answer): (String, Action)| {
        let onclick = page.on::<MouseEvent>(answer);
        html! { <button key={text.clone()} class="button" {onclick}>{ text }</button> }
    };
    answers.into_iter().map(button).collect()
}
