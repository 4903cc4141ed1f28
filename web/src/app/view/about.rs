//! The side panel's description of the run, shown while nothing is selected.

use lockstep_core::lab::config::Field;
use yew::prelude::*;

use crate::app::action::{Action, Open, Page};
use crate::app::model::Model;
use crate::app::view::Context;
use crate::screens::backup;
use crate::shared::run::Origin;
use crate::shared::ui::file::read_first;
use crate::shared::ui::form::as_set;
use crate::shared::words::{Text, text, tr, words};
use crate::tools::film;
use crate::tools::quiz;

/// Draws the run's subject and the lab's settings.
pub(crate) fn run(model: &Model, page: &Context) -> Html {
    let config = model.run.session.config();
    let set = |field: Field| page.language.decimal(&as_set(field, config));
    let range = |low, high| format!("{} – {}", set(low), set(high));
    // Between places, the distance replaces this delay.
    let delay =
        if config.places.is_empty() { text!("message delay") } else { text!("local delay") };
    let facts = [
        (text!("election timeout"), range(Field::ElectionMin, Field::ElectionMax)),
        (text!("heartbeat interval"), set(Field::Heartbeat)),
        (delay, range(Field::DelayMin, Field::DelayMax)),
        (text!("messages lost"), set(Field::Loss)),
        (text!("seed"), model.run.session.seed().to_string()),
    ];
    // A lab without Raft has no election settings.
    let first = if config.lab().has_raft() { 0 } else { 2 };
    let fact = |(name, value): (Text, String)| {
        let name = page.language.translate(name);
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! {
        <div class="about">
            if let Some(quiz) = &model.per_run.quiz {
                { quiz::view::card(quiz, &page.of(Action::Quiz)) }
            } else {
                { story(page, model.run.origin) }
            }
            <p class="hint">
                { words(config.lab()).hint(page.language) }
            </p>
            <dl class="facts words">{ for facts.into_iter().skip(first).map(fact) }</dl>
        </div>
    }
}

fn story(page: &Context, origin: Origin) -> Html {
    let word = match origin {
        Origin::Gallery(story) => {
            return html! {
                <div class="story">
                    <h3 class="question">{ page.language.story_question(story) }</h3>
                    <p>{ page.language.story_guide(story) }</p>
                </div>
            };
        }
        Origin::Link => text!("From a link"),
        Origin::File => text!("From a file"),
        Origin::Own => text!("Your own run"),
    };
    html! { <div class="story"><h3 class="question">{ page.language.translate(word) }</h3></div> }
}

/// Draws the buttons that save and open a scenario file.
pub(crate) fn files(page: &Context) -> Html {
    html! {
        <>
            { save_file(page) }
            { open_file(page, tr!(page.language, "Open a file")) }
        </>
    }
}

/// Draws the button that saves the run as a scenario file.
pub(crate) fn save_file(page: &Context) -> Html {
    html! {
        <button type="button" class="button" onclick={page.on::<MouseEvent>(Action::Save)}>
            { tr!(page.language, "Save as a file") }
        </button>
    }
}

/// Draws the button that exports a video.
pub(crate) fn film(page: &Context) -> Html {
    let show = Action::Film(film::Action::Show);
    html! {
        <button type="button" class="button" onclick={page.on::<MouseEvent>(show)}>
            { tr!(page.language, "Export video…") }
        </button>
    }
}

/// Draws the button that saves a picture of the stage or of a comparison.
pub(crate) fn still(page: &Context) -> Html {
    let show = page.click(|| Action::Still(film::still::Action::Show));
    html! {
        <button type="button" class="button" onclick={show}>
            { film::still::label(page.language) }
        </button>
    }
}

/// Draws the button that saves all stored work as one file.
pub(crate) fn back_up(page: &Context) -> Html {
    let onclick = page.click(|| Action::Page(Page::Backup(backup::Action::Save)));
    let label = tr!(page.language, "Back up my work");
    html! { <button class="button back-up" {onclick}>{ label }</button> }
}

/// Draws the button that opens a scenario file, a backup or logs.
pub(crate) fn open_file(page: &Context, label: &'static str) -> Html {
    let open = page.dispatch.reform(|(files, start)| Action::Open(Open::Chosen(files, start)));
    let onchange = Callback::from(move |event: Event| {
        let input = event.target_dyn_into::<web_sys::HtmlInputElement>();
        if let Some(files) = input.and_then(|input| input.files()) {
            read_first(&files, open.clone());
        }
    });
    html! {
        <label class="button file-button">
            { label }
            <input type="file" multiple=true {onchange} />
        </label>
    }
}
