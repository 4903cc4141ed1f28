//! The student number with its form, and the buttons that hand a link in.

use lockstep_core::scenario::exercise::MAX_STUDENT_CHARS;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::screens::student::{Action, Student};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Language, say, sentences, tr};
use crate::tools::saved::link::LONGEST_LINK;

/// The ids of the elements that take the focus.
pub(super) const NUMBER: &str = "list-number";
pub(super) const CHANGE: &str = "change-number";

/// The student's controls, which a task's screen places.
#[derive(Clone, Debug)]
pub(crate) struct Controls<'a> {
    pub(crate) state: &'a Student,
    /// The number in use, which may be empty.
    pub(crate) number: &'a str,
    pub(crate) page: Page<Action>,
    /// The page's own address, without a fragment.
    pub(crate) address: &'a str,
}

impl Controls<'_> {
    /// Tells whether there is no number, or it is being changed.
    pub(crate) const fn asks(&self) -> bool {
        self.number.is_empty() || self.state.typed.is_some()
    }

    /// Draws the number in use with its button, or else the form that asks for one.
    pub(crate) fn number(&self) -> Html {
        if self.asks() {
            return self.form();
        }
        let (student, language) = (self.number, self.page.language);
        let onclick = self.page.on::<MouseEvent>(Action::Type(student.to_owned()));
        html! {
            <p class="student">
                <b>{ say!(language, "Student {student}") }</b>
                <button id={CHANGE} type="button" class="list-text-button" {onclick}>
                    { tr!(language, "Change", context = "verb") }
                </button>
            </p>
        }
    }

    fn form(&self) -> Html {
        let page = &self.page;
        let why = tr!(
            page.language,
            "It gives you your own variant of each exercise. This browser keeps it with your work."
        );
        let stays = tr!(page.language, "Work stays under its number, even a mistyped one.");
        html! {
            <form class="student" onsubmit={page.submit(Action::Use)}>
                <label for={NUMBER}>{ tr!(page.language, "Your student number") }</label>
                <input
                    id={NUMBER}
                    class="field"
                    required=true
                    autocomplete="off"
                    autocapitalize="characters"
                    spellcheck="false"
                    maxlength={MAX_STUDENT_CHARS.to_string()}
                    value={self.state.typed.clone().unwrap_or_default()}
                    oninput={inputs::typed(page.dispatch.reform(Action::Type))}
                />
                <button class="button strong">{ tr!(page.language, "Use this number") }</button>
                <small>{ sentences([why, stays]) }</small>
            </form>
        }
    }

    /// Draws the buttons that copy and save the `link` with the work of `student`.
    pub(crate) fn hand_in(&self, student: &str, link: &str) -> Html {
        let (page, language) = (&self.page, self.page.language);
        let copy = page.on::<MouseEvent>(Action::Copy(link.to_owned()));
        let save = Action::Save { student: student.to_owned(), link: link.to_owned() };
        let explains = tr!(
            language,
            "The link also holds your number, and how often you checked. Give it to your lecturer: \
             nothing is sent from here. After more work, copy it again.",
        );
        html! {
            <>
                <div class="list-buttons">
                    <button class="primary" onclick={copy}>
                        { tr!(language, "Copy my link") }
                    </button>
                    <button class="button" onclick={page.on::<MouseEvent>(save)}>
                        { tr!(language, "Save as a file") }
                    </button>
                </div>
                if self.state.copied.as_deref() == Some(link) {
                    { copied_link(language, self.address, link) }
                }
                <small>{ sentences([explains, language.not_into_pdf()]) }</small>
            </>
        }
    }
}

/// Draws a copied link in a field, in case the clipboard was not accessible.
pub(crate) fn copied_link(language: Language, address: &str, fragment: &str) -> Html {
    let link = format!("{address}#{fragment}");
    let (label, count) = (tr!(language, "Link", context = "web address"), link.len());
    let warning = (count > LONGEST_LINK).then(|| {
        say!(language, "The link has {count} characters. Some chats and forms cut such links.")
    });
    let onfocus = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    html! {
        <>
            <input class="field" readonly=true aria-label={label} value={link} {onfocus} />
            if let Some(warning) = warning {
                <small>{ warning }</small>
            }
        </>
    }
}
