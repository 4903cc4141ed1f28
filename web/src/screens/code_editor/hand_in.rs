//! The form that hands in a student's code, and the lecturer's button that opens marking.
//!
//! The saved file holds the link, so it includes the student number and the explanation.

use lockstep_core::exercise::{plain_number, student_key};
use lockstep_core::marking::code_hand_in;
use lockstep_core::scenario::exercise::{HandIn, MAX_REASON_CHARS, MAX_STUDENT_CHARS};
use yew::prelude::*;

use crate::screens::code_editor::{self, Request, Writing, drafts};
use crate::screens::student;
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::ui::text_area::TextArea;
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Language, say, sentences, tr};
use crate::store::{Kind, Store};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Student(String),
    Reason(String),
    /// Goes on with another version of the explanation.
    UseReason(String),
    Copy,
    Save,
    Mark,
}

pub(super) fn update(writing: &mut Writing, store: &mut Store, action: Action) -> Option<Request> {
    let limited = |text: String, max_chars| text.chars().take(max_chars).collect::<String>();
    let slot = drafts::slot(store, Kind::Explanation, writing.challenge);
    match action {
        Action::Student(text) => writing.number = limited(text, MAX_STUDENT_CHARS),
        Action::Reason(text) => store.put(&slot, &limited(text, MAX_REASON_CHARS)),
        Action::UseReason(text) => store.add(&slot, &text),
        Action::Copy => return link(writing, store).map(Request::CopyHandIn),
        Action::Save => {
            let link = link(writing, store)?;
            let (name, key) = (writing.challenge.name(), student_key(store.student()));
            return Some(Request::SaveHandIn(format!("{name}-{key}.txt"), link));
        }
        Action::Mark => return Some(Request::Mark(writing.challenge)),
    }
    None
}

/// Returns the hand-in's link, unless the number is missing, or the code is too long or another
/// student's. Somebody who enters a number here has written the code, so that goes to their number.
fn link(writing: &Writing, store: &mut Store) -> Option<String> {
    let program = writing.program().filter(|_| writing.other_author().is_none())?;
    if store.student().is_empty() {
        student::use_number(store, &plain_number(&writing.number)).then_some(())?;
        drafts::claim(store, writing.challenge);
    }
    let (student, reason) = (store.student().to_owned(), writing.record.explanation().to_owned());
    let has_passed = drafts::passed(store, writing.challenge) == Some(&*program.source);
    let own = HandIn { student, reason, has_passed, ..HandIn::default() };
    Some(code_hand_in(writing.challenge, program, own).encode())
}

fn hands_in_as(language: Language, number: &str) -> String {
    say!(language, "You hand in as student {number}.")
}

/// Draws the button, and the form while it is open.
pub(crate) fn view(writing: &Writing, page: &Page<code_editor::Action>) -> Html {
    let hand_in = tr!(page.language, "Hand in");
    let number = tr!(page.language, "Student number (required)");
    let reason = tr!(page.language, "Explanation (optional)");
    let copy = tr!(page.language, "Copy my link");
    let save = tr!(page.language, "Save as a file");
    let explains = tr!(
        page.language,
        "Both hold your number and your code as it is now. Give one to your lecturer: nothing is \
         sent from here. The link can be too long for a form's field.",
    );
    let mark = tr!(page.language, "For lecturers: mark a class");
    let dispatch = page.dispatch.reform(code_editor::Action::HandIn);
    let on_number = inputs::typed(dispatch.reform(Action::Student));
    let (record, student) = (&writing.record, &writing.record.student);
    let has_number = !student.is_empty() || !student_key(&writing.number).is_empty();
    let is_ready = has_number && writing.program().is_some();
    let resume = tr!(page.language, "Continue this one");
    let rival = |text: &String| {
        let onclick = dispatch.reform({
            let text = text.clone();
            move |_| Action::UseReason(text.clone())
        });
        html! {
            <li key={text.clone()}>
                <blockquote><bdi>{ text }</bdi></blockquote>
                <button class="button" {onclick}>{ resume }</button>
            </li>
        }
    };
    let rivals = Vec::from_iter(record.explanations.iter().skip(1).filter(|it| !it.is_empty()));
    let button = |class: &'static str, label: &'static str, action: Action| {
        let disabled = !is_ready && action != Action::Mark;
        let onclick = page.on::<MouseEvent>(code_editor::Action::HandIn(action));
        html! { <button {class} {disabled} {onclick} data-closes="">{ label }</button> }
    };
    html! {
        <Dropdown class="code-hand-in upwards" label={Html::from(hand_in)} stays_open=true>
            if student.is_empty() {
                <label>
                    { number }
                    <input
                        class="field"
                        autocomplete="off"
                        maxlength={MAX_STUDENT_CHARS.to_string()}
                        value={writing.number.clone()}
                        oninput={on_number}
                    />
                </label>
            } else {
                <p><b>{ hands_in_as(page.language, student) }</b></p>
            }
            <label>
                { reason }
                <TextArea
                    max_chars={MAX_REASON_CHARS}
                    value={record.explanation().to_owned()}
                    on_type={dispatch.reform(Action::Reason)}
                />
            </label>
            if !rivals.is_empty() {
                <ul class="other-attempts">{ for rivals.into_iter().map(rival) }</ul>
            }
            <div>
                { button("primary", copy, Action::Copy) }{ button("button", save, Action::Save) }
            </div>
            <p>{ sentences([explains, page.language.not_into_pdf()]) }</p>
            { button("drawer-button", mark, Action::Mark) }
        </Dropdown>
    }
}
