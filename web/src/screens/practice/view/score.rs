//! The end of a round: the score, the buttons to continue, and each item with its run.

use yew::prelude::*;

use crate::screens::catalogue::progress::Progress;
use crate::screens::practice::round::{Item, Outcome, Round, Source};
use crate::screens::practice::view::{button, class_of};
use crate::screens::practice::{Action, HEADING, Selection};
use crate::shared::ui::Page;
use crate::shared::words::{say, text, tr};

pub(super) fn score(round: &Round, progress: &Progress, page: &Page<Action>) -> Html {
    let (all, wrong, language) = (round.items.len(), round.mistakes().len(), page.language);
    let start = |class, word, selection| button(page, class, word, Action::Start(selection));
    let another = if wrong > 0 { "button" } else { "primary" };
    let ways = match &round.source {
        Source::Homework(set, student) => {
            let tries = progress.work(set, student).tries();
            let text = say!(language, "Tries: {tries}. Hand your answers in from the list's page.");
            html! { <p>{ text }</p> }
        }
        _ => html! {
            <div class="practice-ways">
                if wrong > 0 {
                    { start("primary", text!("Repeat my mistakes"), Selection::RoundMistakes) }
                }
                { start(another, text!("Another round"), Selection::Again) }
            </div>
        },
    };
    html! {
        <div class="practice-score">
            <div class="practice-total">
                <h3 id={HEADING} tabindex="-1">{ language.round_score(all - wrong, all) }</h3>
                { ways }
            </div>
            <ol>{ for (0..all).map(|index| row(round, index, page)) }</ol>
        </div>
    }
}

fn row(round: &Round, index: usize, page: &Page<Action>) -> Html {
    let (language, result) = (page.language, &round.results[index]);
    let (origin, question) = match &round.items[index] {
        Item::Question(it) => (language.story(it.link.story).to_owned(), it.words(language)),
        Item::Problem(it) => (
            language.lab(it.kind.lab()).to_owned(),
            language.translate_marked(it.kind.title()).into(),
        ),
    };
    let verdict = match (&round.items[index], result) {
        (Item::Question(it), Outcome::Question(verdict)) => {
            language.verdict(it.link.story.section().lab(), verdict)
        }
        _ if result.is_right() => tr!(language, "Right.").to_owned(),
        _ => tr!(language, "Not quite.").to_owned(),
    };
    html! {
        <li key={index} class={class_of(result)}>
            <div>
                <small>{ format!("{}. {origin}", index + 1) }</small>
                <p>{ question }<b>{ verdict }</b></p>
            </div>
            { button(page, "button", text!("Watch the run"), Action::Watch(index)) }
        </li>
    }
}
