//! What the side panel says where nothing is selected: what this run is about.

use lockstep_core::lab::config::Field;
use yew::prelude::*;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::view::Context;
use crate::shared::run::Origin;
use crate::shared::ui::file::read_first;
use crate::shared::ui::form::as_set;
use crate::shared::words::number::digest;
use crate::shared::words::{Word, words};
use crate::tools::film;
use crate::tools::film::FilmWord;
use crate::tools::quiz;

/// What the run is about, and how the lab is set up.
pub(crate) fn run(model: &Model, page: &Context) -> Html {
    let config = model.run.session.config();
    let set = |field: Field| page.language.decimal(&as_set(field, config));
    let range = |low, high| format!("{} – {}", set(low), set(high));
    // Between places, the distance replaces this delay.
    let delay = if config.places.is_empty() { Word::Delay } else { Word::LocalDelay };
    let facts = [
        (Word::ElectionTimeout, range(Field::ElectionMin, Field::ElectionMax)),
        (Word::HeartbeatInterval, set(Field::Heartbeat)),
        (delay, range(Field::DelayMin, Field::DelayMax)),
        (Word::Loss, set(Field::Loss)),
        (Word::Seed, model.run.session.seed().to_string()),
        (Word::Digest, digest(model.run.scene.digest)),
    ];
    // Without Raft, nobody is elected.
    let first = if config.lab().has_raft() { 0 } else { 2 };
    let fact = |(name, value): (Word, String)| {
        let name = page.word(name);
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! {
        <div class="about">
            if let Some(quiz) = &model.quiz {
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
        Origin::Link => Word::FromLink,
        Origin::File => Word::FromFile,
        Origin::Own => Word::OwnRun,
    };
    html! { <div class="story"><h3 class="question">{ page.word(word) }</h3></div> }
}

/// The run as a scenario file, and the way back.
pub(crate) fn files(page: &Context) -> Html {
    html! {
        <>
            { save_file(page) }
            { open_file(page, page.word(Word::OpenFile)) }
            { still(page) }
        </>
    }
}

/// Offers the run as a scenario file.
pub(crate) fn save_file(page: &Context) -> Html {
    html! {
        <button type="button" class="button" onclick={page.on::<MouseEvent>(Action::Save)}>
            { page.word(Word::SaveFile) }
        </button>
    }
}

/// Leads to a film of the run.
pub(crate) fn film(page: &Context) -> Html {
    let show = Action::Film(film::Action::Show);
    html! {
        <button type="button" class="button" onclick={page.on::<MouseEvent>(show)}>
            { page.language.film(FilmWord::Button) }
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

/// Opens a scenario file, or logs, from this machine.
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
