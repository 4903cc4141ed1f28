//! The film dialog: the time range, the format and the progress.

use yew::prelude::*;

use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Text, text, tr};
use crate::tools::film::update::read;
use crate::tools::film::{Action, Film, Kind};

pub(crate) fn dialog(film: &Film, page: &Page<Action>) -> Html {
    let has_times = read(film).is_some();
    html! {
        <section>
            <p>
                { tr!(
                    page.language,
                    "Record the stage between two moments of the run, for chats and slides.",
                ) }
            </p>
            if let Some(taking) = &film.taking {
                <div class="dialog-tools">
                    <progress
                        max="100"
                        value={taking.percent().to_string()}
                        aria-label={tr!(page.language, "Export a five-second video")}
                    />
                    { button(page, text!("Stop"), Action::Stop, true) }
                </div>
            } else {
                <div class="dialog-tools ends">
                    { end(film, page, 0, text!("From second")) }
                    { end(film, page, 1, text!("to second")) }
                </div>
                <div class="dialog-tools">
                    { button(page, text!("Make a GIF"), Action::Begin(Kind::Gif), has_times) }
                    { button(page, text!("Make a video"), Action::Begin(Kind::Video), has_times) }
                </div>
                <p class="hint">
                    { tr!(
                        page.language,
                        "A GIF plays in any chat or slide. A video is smoother and smaller.",
                    ) }
                </p>
            }
            <p class="trouble" role="alert">
                if !has_times {
                    { tr!(page.language, "Enter two times in seconds, the earlier one first.") }
                } else if let Some(kind) = film.failed {
                    { page.language.translate(if kind == Kind::Video { text!(
                        "The video could not be made. It needs HTTPS and a browser with a video \
                         encoder. Try a GIF.",
                    ) } else { text!("The GIF could not be made.") }) }
                }
            </p>
        </section>
    }
}

fn button(page: &Page<Action>, word: Text, action: Action, works: bool) -> Html {
    html! {
        <button
            type="button"
            class="button"
            aria-disabled={(!works).to_string()}
            onclick={page.on::<MouseEvent>(action)}
        >
            { page.language.translate(word) }
        </button>
    }
}

/// Draws the field for the start or the end time.
fn end(film: &Film, page: &Page<Action>, nth: usize, word: Text) -> Html {
    let oninput = inputs::typed(page.dispatch.reform(move |text: String| Action::Type(nth, text)));
    let value = page.language.decimal(&film.ends[nth]);
    html! {
        <label>
            { page.language.translate(word) }
            <input class="field" inputmode="decimal" {value} {oninput} />
        </label>
    }
}
