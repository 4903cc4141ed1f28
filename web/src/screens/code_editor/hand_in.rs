//! The form that hands in a student's code, and the lecturer's button that opens marking.
//!
//! The saved file holds the link, so it includes the student number and the explanation.

use lockstep_core::exercise::student_key;
use lockstep_core::marking::code_hand_in;
use lockstep_core::scenario::exercise::{HandIn, MAX_REASON_CHARS, MAX_STUDENT_CHARS};
use yew::prelude::*;

use crate::screens::code_editor::{self, Request, Writing};
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::ui::text_area::TextArea;
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{sentences, tr};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Student(String),
    Reason(String),
    Copy,
    Save,
    Mark,
}

pub(super) fn update(writing: &mut Writing, action: Action) -> Option<Request> {
    let limited = |text: String, max_chars| text.chars().take(max_chars).collect();
    match action {
        Action::Student(text) => writing.hand_in.student = limited(text, MAX_STUDENT_CHARS),
        Action::Reason(text) => writing.hand_in.reason = limited(text, MAX_REASON_CHARS),
        Action::Copy => return link(writing).map(Request::CopyHandIn),
        Action::Save => {
            let (name, key) = (writing.challenge.name(), student_key(&writing.hand_in.student));
            return Some(Request::SaveHandIn(format!("{name}-{key}.txt"), link(writing)?));
        }
        Action::Mark => return Some(Request::Mark(writing.challenge)),
    }
    None
}

fn has_number(writing: &Writing) -> bool {
    !student_key(&writing.hand_in.student).is_empty()
}

/// Returns the hand-in's link, unless the number is missing or the code is too long.
fn link(writing: &Writing) -> Option<String> {
    let student = writing.hand_in.student.trim().to_owned();
    let own = HandIn { student, ..writing.hand_in.clone() };
    let program = writing.program().filter(|_| has_number(writing))?;
    Some(code_hand_in(writing.challenge, program, own).encode())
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
    let is_ready = has_number(writing) && writing.program().is_some();
    let button = |class: &'static str, label: &'static str, action: Action| {
        let disabled = !is_ready && action != Action::Mark;
        let onclick = page.on::<MouseEvent>(code_editor::Action::HandIn(action));
        html! { <button {class} {disabled} {onclick} data-closes="">{ label }</button> }
    };
    html! {
        <Dropdown class="code-hand-in upwards" label={Html::from(hand_in)} stays_open=true>
            <label>
                { number }
                <input
                    class="field"
                    autocomplete="off"
                    maxlength={MAX_STUDENT_CHARS.to_string()}
                    value={writing.hand_in.student.clone()}
                    oninput={on_number}
                />
            </label>
            <label>
                { reason }
                <TextArea
                    max_chars={MAX_REASON_CHARS}
                    value={writing.hand_in.reason.clone()}
                    on_type={dispatch.reform(Action::Reason)}
                />
            </label>
            <div>
                { button("primary", copy, Action::Copy) }{ button("button", save, Action::Save) }
            </div>
            <p>{ sentences([explains, page.language.not_into_pdf()]) }</p>
            { button("drawer-button", mark, Action::Mark) }
        </Dropdown>
    }
}
