//! The end of a round: the score, the buttons to continue, and each question with its run.

use yew::prelude::*;

use crate::screens::practice::view::{button, class_of};
use crate::screens::practice::{Action, HEADING, Round, Selection};
use crate::shared::ui::Page;
use crate::shared::words::text;

pub(super) fn score(round: &Round, page: &Page<Action>) -> Html {
    let (all, wrong) = (round.questions.len(), round.mistakes().len());
    let start = |class, word, selection| button(page, class, word, Action::Start(selection));
    let another = if wrong > 0 { "button" } else { "primary" };
    html! {
        <div class="practice-score">
            <div class="practice-total">
                <h3 id={HEADING} tabindex="-1">{ page.language.round_score(all - wrong, all) }</h3>
                <div class="practice-ways">
                    if wrong > 0 {
                        { start("primary", text!("Repeat my mistakes"), Selection::RoundMistakes) }
                    }
                    { start(another, text!("Another round"), Selection::Topic(round.topic)) }
                </div>
            </div>
            <ol>{ for (0..all).map(|index| row(round, index, page)) }</ol>
        </div>
    }
}

fn row(round: &Round, index: usize, page: &Page<Action>) -> Html {
    let (question, verdict) = (&round.questions[index], &round.verdicts[index]);
    let lab = question.link.story.section().lab();
    let language = page.language;
    html! {
        <li key={index} class={class_of(verdict)}>
            <div>
                <small>{ format!("{}. {}", index + 1, language.story(question.link.story)) }</small>
                <p>{ question.words(language) }<b>{ language.verdict(lab, verdict) }</b></p>
            </div>
            { button(page, "button", text!("Watch the run"), Action::Watch(index)) }
        </li>
    }
}
