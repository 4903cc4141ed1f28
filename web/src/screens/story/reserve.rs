//! Invisible copies of all steps, which give a phone's sheet the height of the longest.
//!
//! The style sheet stacks them in one cell. Their texts are attributes, so neither a search of the
//! page nor a screen reader finds an answer in them.
//!
//! On a phone, all pictures of a story therefore have one size.

use lockstep_core::scenario::{Answer, Caption, Question};
use yew::prelude::*;

use crate::screens::story::answers;
use crate::shared::run::Run;
use crate::shared::words::{Language, say};

/// Draws the copies, for the steps of all branches. `worded` returns a question's own line, if it
/// has one.
pub(crate) fn copies(
    run: &Run,
    language: Language,
    worded: impl Fn(&Question) -> Option<String>,
) -> Html {
    let part = |class: &'static str, text: String| html! { <p {class} data-words={text} /> };
    let mut verdict = String::new();
    let step = |caption: &Caption| {
        let ask = caption.ask.as_ref();
        let labels = ask.map(|ask| answers::labels(ask, run, language)).unwrap_or_default();
        let sentence = language.caption(&caption.english, &caption.indonesian);
        let judged = part("as-sentence", format!("{verdict} {sentence}"));
        let longest = labels.iter().max_by_key(|label| label.len());
        let wrong = longest.map(|said| say!(language, "✕ You said {said}. The answer:"));
        verdict = wrong.unwrap_or_default();

        // A step without a question has the keys in the row of the answers.
        let row = match ask.map(|ask| &ask.answer) {
            Some(Answer::Decided(_) | Answer::Possible(_)) => "as-futures",
            _ => "as-answers",
        };
        let buttons = labels.into_iter().map(|label| part("as-button", label));
        let row = html! { <div class={row}>{ for buttons }</div> };
        // A question in a line of its own waits until the last verdict has been read.
        match ask.and_then(&worded) {
            Some(question) => {
                let setting = part("as-setting", sentence.to_owned());
                let question = part("as-sentence", question);
                html! { <>{ judged }<div>{ setting }{ question }{ row }</div></> }
            }
            None if ask.is_some() => html! { <div>{ judged }{ row }</div> },
            None => html! { <div>{ judged }<div class="as-beats" />{ row }</div> },
        }
    };
    run.captions.iter().map(step).collect()
}
