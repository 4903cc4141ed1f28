//! A question beside its picture, and after the answer the verdict and the explanation.

use yew::prelude::*;

use crate::screens::practice::question::Question;
use crate::screens::practice::round::{Outcome, Round};
use crate::screens::practice::view::{class_of, loading, ways};
use crate::screens::practice::{Action, HEADING, Stage};
use crate::screens::story::answers::options;
use crate::shared::ui::Page;
use crate::shared::words::stories::shows_bug;
use crate::shared::words::{Language, tr};

pub(super) fn question(
    round: &Round,
    question: &Question,
    stage: Option<&Stage>,
    page: &Page<Action>,
    picture: Option<Html>,
) -> Html {
    let is_answered = round.result().is_some();
    html! {
        <div class="practice-question">
            <div class="practice-picture">
                if is_answered || question.practised.shows_picture {
                    <div class="room" inert=true>{ picture.unwrap_or_else(|| loading(page)) }</div>
                } else {
                    <p class="practice-note">
                        { tr!(
                            page.language,
                            "The picture would give the answer away. It appears once you have \
                             answered.",
                        ) }
                    </p>
                }
            </div>
            <div key={round.position} class="practice-card">
                { texts(question, round.result(), page.language) }
                if is_answered {
                    { ways(round, tr!(page.language, "Watch the run"), page) }
                } else {
                    { answers(stage, page) }
                }
            </div>
        </div>
    }
}

/// Draws the setting and the question. The story's title may give the answer away, so it is left
/// out.
fn texts(question: &Question, result: Option<&Outcome>, language: Language) -> Html {
    html! {
        <section
            class="practice-texts"
            tabindex="0"
            aria-label={tr!(language, "Situation and question")}
        >
            <div>
                if shows_bug(question.link.story) {
                    <p class="practice-bug">{ tr!(language, "This run has a planted bug.") }</p>
                }
                <p class="practice-setting">{ question.setting(language) }</p>
                <h3 id={HEADING} tabindex="-1">{ question.words(language) }</h3>
                <div role="status">
                    if let Some(result @ Outcome::Question(verdict)) = result {
                        <p class={classes!("practice-verdict", class_of(result))}>
                            <b>
                                { language.verdict_before_caption(
                                    question.link.story.section().lab(),
                                    verdict,
                                    question.explanation(language),
                                    question.explanation(Language::ENGLISH),
                                ) }
                            </b>
                            { format!(" {}", question.explanation(language)) }
                        </p>
                    }
                </div>
            </div>
        </section>
    }
}

fn answers(stage: Option<&Stage>, page: &Page<Action>) -> Html {
    let options = stage.map(|stage| options(&stage.telling, &stage.run, page.language));
    let option = |(text, choice): (String, _)| {
        let onclick = page.once(Action::Answer(choice));
        html! { <button key={text.clone()} class="button strong" {onclick}>{ text }</button> }
    };
    let label = tr!(page.language, "Your answer");
    html! {
        <div class="practice-ways practice-answers" role="group" aria-label={label}>
            { for options.into_iter().flatten().map(option) }
        </div>
    }
}
