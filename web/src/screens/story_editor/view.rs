//! The story editor's form, and its tools below the picture.

use lockstep_core::scenario::{
    Caption, LONGEST_ANSWER, LONGEST_CAPTION, LONGEST_QUESTION, LONGEST_TITLE, Wording,
};
use yew::prelude::*;

use crate::screens::story_editor::notes::{at, worded};
use crate::screens::story_editor::{Action, Author, Field, SENTENCE_FIELD, panel, pictures};
use crate::shared::run::{Origin, Run};
use crate::shared::ui::icons::{icon, paths};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Language, Text, text, tr};

/// Returns the story's title. A built-in story's title is its question.
pub(crate) fn title(run: &Run, language: Language) -> Wording {
    match run.origin {
        Origin::Gallery(story) if run.title.is_empty() => {
            worded(language, |language| language.story_question(story))
        }
        _ => run.title.clone(),
    }
}

/// Draws the fields for the title and for the sentence at the cursor.
pub(crate) fn strip(author: &Author, run: &Run, page: &Page<Action>) -> Html {
    let here = run.scene.moment;
    let note = at(run, here).map(|nth| &run.captions[nth]);
    let said = note.map(|Caption { english, indonesian, .. }| Wording {
        english: english.clone(),
        indonesian: indonesian.clone(),
    });
    let title = title(run, page.language);
    let form = html! {
        <>
            { field(author, run, page, Field::Title, &title, text!("Title").into()) }
            { field(
                author,
                run,
                page,
                Field::Sentence,
                &said.unwrap_or_default(),
                page.language.say_at(here.time_us).into(),
            ) }
        </>
    };
    let (word, next) = match author.asking {
        Some(_) => (text!("Done", context = "close the form"), Action::Ask(false)),
        None => (text!("Preview"), Action::Preview),
    };
    let label = tr!(page.language, "Write", context = "write a story");
    html! {
        <section class="strip form" aria-label={label}>
            <div class="saying">
                { author.asking.as_ref().map_or(form, |asking| panel::head(asking, run, page)) }
            </div>
            <button class="primary next" onclick={page.on::<MouseEvent>(next)}>
                { page.language.translate(word) }
            </button>
        </section>
    }
}

/// The label of a field.
pub(crate) enum Label {
    Word(Text),
    Text(String),
}

impl From<Text> for Label {
    fn from(word: Text) -> Self {
        Self::Word(word)
    }
}

impl From<String> for Label {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

/// Draws a text field. A text that exists only in the other language is its placeholder.
pub(crate) fn field(
    author: &Author,
    run: &Run,
    page: &Page<Action>,
    field: Field,
    text: &Wording,
    label: Label,
) -> Html {
    let label = match label {
        Label::Word(word) => page.language.translate(word).to_owned(),
        Label::Text(text) => text,
    };
    let (value, other) = author.shown(run, field, text, page.language);
    let placeholder = if other.is_empty() { label.clone() } else { other.to_owned() };
    let (value, dispatch) = (value.to_owned(), page.dispatch.clone());
    if field == Field::Sentence {
        // A sentence has no line breaks.
        let write = move |text: String| Action::Type(field, text.replace('\n', " "));
        let oninput = inputs::typed(dispatch.reform(write));
        return html! {
            <textarea
                id={SENTENCE_FIELD}
                class="field"
                rows="1"
                aria-label={label}
                {placeholder}
                maxlength={LONGEST_CAPTION.to_string()}
                {value}
                {oninput}
            />
        };
    }
    let (class, longest) = match field {
        Field::Title => ("field title", LONGEST_TITLE),
        Field::Question => ("field", LONGEST_QUESTION),
        Field::Sentence | Field::Answer(_) => ("field", LONGEST_ANSWER),
    };
    let oninput = inputs::typed(dispatch.reform(move |text: String| Action::Type(field, text)));
    html! {
        <input
            {class}
            aria-label={label}
            {placeholder}
            maxlength={longest.to_string()}
            {value}
            {oninput}
        />
    }
}

/// Returns the question at the cursor, in words.
fn asked(run: &Run, language: Language) -> Option<String> {
    let question = run.captions[at(run, run.scene.moment)?].ask.as_ref()?;
    let written = question.written().map(|words| language.text(words).to_owned());
    written.or_else(|| Some(language.question(run.session.config().lab(), question.query()?)))
}

/// Draws the tools below the picture. `faults`: the buttons for what is selected, if anything is.
pub(crate) fn foot(author: &Author, run: &Run, page: &Page<Action>, faults: Option<Html>) -> Html {
    let hint = || {
        let fault =
            || tr!(page.language, "Tap a node to crash it, pause it or cut it off.").to_owned();
        asked(run, page.language).unwrap_or_else(fault)
    };
    let has_selection = faults.is_some();
    let tools = match faults {
        _ if author.asking.is_some() => Html::default(),
        Some(faults) => faults,
        None => html! {
            <>
                { button(page, "button strong", text!("Ask the class"), Action::Ask(true)) }
                if author.hides_answers() {
                    { button(page, "button", text!("Show the answers"), Action::ShowAnswers) }
                } else {
                    { button(page, "button", text!("Write my own question"), Action::AskOwn) }
                }
                { for pictures::menu(run, page) }
                { for pictures::parts(run, page) }
                <span class="hint">{ hint() }</span>
            </>
        },
    };
    html! {
        <div class="foot">
            <div class="foot-row author-tools">
                { tools }
                <button
                    class="button undo"
                    aria-disabled={(!author.history.can_undo()).to_string()}
                    onclick={page.on::<MouseEvent>(Action::Undo)}
                >
                    { icon(paths::UNDO) }
                    { tr!(page.language, "Undo") }
                </button>
                if !has_selection {
                    { button(page, "button", text!("New story"), Action::New) }
                    { button(page, "button", text!("Make an exercise"), Action::MakeExercise) }
                }
            </div>
        </div>
    }
}

/// Draws a button with a fixed label.
pub(crate) fn button(page: &Page<Action>, class: &'static str, word: Text, action: Action) -> Html {
    let onclick = page.on::<MouseEvent>(action);
    html! { <button {class} {onclick}>{ page.language.translate(word) }</button> }
}
