//! Where a film is asked for, and how much of it there is.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::shared::ui::Page;
use crate::shared::words::Word;
use crate::tools::film::update::read;
use crate::tools::film::{Action, Film, FilmWord, Kind};

/// What is in the dialog.
pub(crate) fn dialog(film: &Film, page: &Page<Action>) -> Html {
    let word = |word| page.language.film(word);
    let has_times = read(film).is_some();
    html! {
        <section>
            <p>{ word(FilmWord::About) }</p>
            if let Some(taking) = &film.taking {
                <div class="dialog-tools">
                    <progress
                        max="100"
                        value={taking.percent().to_string()}
                        aria-label={page.word(Word::FilmTitle)}
                    />
                    { button(page, FilmWord::Stop, Action::Stop, true) }
                </div>
            } else {
                <div class="dialog-tools ends">
                    { end(film, page, 0, FilmWord::From) }
                    { end(film, page, 1, FilmWord::To) }
                </div>
                <div class="dialog-tools">
                    { button(page, FilmWord::Gif, Action::Begin(Kind::Gif), has_times) }
                    { button(page, FilmWord::Video, Action::Begin(Kind::Video), has_times) }
                </div>
                <p class="hint">{ word(FilmWord::Hint) }</p>
            }
            <p class="trouble" role="alert">
                if !has_times {
                    { word(FilmWord::NoTimes) }
                } else if let Some(kind) = film.failed {
                    { word(if kind == Kind::Video { FilmWord::NoVideo } else { FilmWord::NoGif }) }
                }
            </p>
        </section>
    }
}

fn button(page: &Page<Action>, word: FilmWord, action: Action, works: bool) -> Html {
    html! {
        <button
            type="button"
            class="button"
            aria-disabled={(!works).to_string()}
            onclick={page.on::<MouseEvent>(action)}
        >
            { page.language.film(word) }
        </button>
    }
}

/// A field for one of the two moments.
fn end(film: &Film, page: &Page<Action>, nth: usize, word: FilmWord) -> Html {
    let dispatch = page.dispatch.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            dispatch.emit(Action::Type(nth, input.value()));
        }
    });
    let value = page.language.decimal(&film.ends[nth]);
    html! {
        <label>
            { page.language.film(word) }
            <input class="field" inputmode="decimal" {value} {oninput} />
        </label>
    }
}
