//! A still picture of the stage or of a comparison, as a file for slides.
//!
//! The camera (`web/film/still.js`) redraws what the page shows as plain SVG shapes and texts.

use yew::prelude::*;

use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Language, tr};

/// The maximum length of a title, in characters.
const LONGEST_TITLE: usize = 500;

/// The state of the dialog that saves a picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Still {
    pub subject: Subject,
    /// The comparison that is shown, if there is one besides the stage.
    pub comparison: Option<Subject>,
    /// The text above the picture. It may be empty.
    pub title: String,
    pub has_failed: bool,
}

/// A part of the page that can be saved.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Subject {
    /// The run's picture.
    #[default]
    Stage,
    /// The pictures of runs side by side.
    Runs,
    /// The table and the timelines of two compared branches.
    Branches,
    /// The table of protocols and phases.
    Protocols,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Svg,
    Png,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Open the dialog for the run that is shown.
    Show,
    Choose(Subject),
    Title(String),
    Save(Format),
    /// The camera failed to make the file.
    Failed,
}

impl Subject {
    /// Returns the name that the camera's script uses for this subject.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Stage => "stage",
            Self::Runs => "runs",
            Self::Branches => "branches",
            Self::Protocols => "protocols",
        }
    }
}

impl Format {
    /// Returns the file extension.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Svg => "svg",
            Self::Png => "png",
        }
    }
}

/// Returns the text of the buttons that open the dialog.
pub(crate) fn label(language: Language) -> &'static str {
    tr!(language, "Save picture…")
}

pub(crate) fn dialog(still: &Still, page: &Page<Action>) -> Html {
    let language = page.language;
    let oninput = inputs::typed(page.dispatch.reform(Action::Title));
    let option = |subject: Subject, text: &'static str| {
        let (checked, onchange) = (still.subject == subject, page.on(Action::Choose(subject)));
        html! {
            <label class="tick">
                <input type="radio" name="subject" {checked} {onchange} />
                { text }
            </label>
        }
    };
    let save = |format: Format, text: &'static str| {
        let onclick = page.on::<MouseEvent>(Action::Save(format));
        html! { <button type="button" class="button" {onclick}>{ text }</button> }
    };
    let hint = tr!(
        language,
        "SVG stays sharp at any size, and its text can be edited. PNG opens in every program.",
    );
    let this_run = tr!(language, "This run only");
    let failure = tr!(language, "The picture could not be made.");
    html! {
        <section class="still-form">
            if let Some(comparison) = still.comparison {
                <div class="dialog-tools">
                    { option(comparison, tr!(language, "The comparison")) }
                    { option(Subject::Stage, this_run) }
                </div>
            }
            <label class="title">
                { tr!(language, "Title (optional)") }
                <input
                    class="field"
                    maxlength={LONGEST_TITLE.to_string()}
                    value={still.title.clone()}
                    {oninput}
                />
            </label>
            <div class="dialog-tools">
                { save(Format::Svg, tr!(language, "Save as SVG")) }
                { save(Format::Png, tr!(language, "Save as PNG")) }
            </div>
            <p class="hint">{ hint }</p>
            <p class="trouble" role="alert">{ for still.has_failed.then_some(failure) }</p>
        </section>
    }
}
