//! Stores the picture that the author sees in the story's notes, and offers the lab's pictures.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::show::{Element, Show};
use lockstep_core::scenario::{Caption, Scenario};
use yew::prelude::*;

use crate::labs::picture_choice;
use crate::screens::story_editor::Action;
use crate::shared::run::Run;
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{say, tr};

/// Completes `notes`, which an edit has made of the run's captions. New notes, and the note at the
/// cursor, get the picture on the stage.
pub(super) fn store(run: &mut Run, notes: &mut [Caption]) {
    let (seen, is_changed) = (picture_choice::seen(run), picture_choice::is_changed(run));
    let stored = |show: Show| (show != Show::default()).then(|| Box::new(show));
    let here = (super::notes::branch(run, run.scene.moment), run.scene.moment);
    // Without a further note, one at a new place has only moved.
    let has_grown = notes.len() > run.captions.len();
    for note in &mut *notes {
        let is_new = run.captions.iter().all(|old| old.place() != note.place());
        if is_new && note.show.is_none() && (has_grown || !note.says_something()) {
            note.show = stored(Show { log: Vec::new(), ..seen.clone() });
        } else if !is_new && is_changed && note.place() == here {
            note.show = stored(seen.clone());
        }
    }
    if notes.iter().any(|note| note.place() == here) {
        picture_choice::forget(run);
    }
    // Without any `show`, the link would get the pictures of a released story with such notes.
    let config = run.session.config().clone();
    let opened = Scenario { config, captions: notes.to_vec(), ..Scenario::default() };
    if opened.notes_with_pictures() != notes {
        notes[0].show.get_or_insert_default();
    }
}

/// Draws the menu of the lab's pictures, if it has several.
pub(super) fn menu(run: &Run, page: &Page<Action>) -> Option<Html> {
    let all = Some(run.scene.layout.lab.pictures()).filter(|all| !all.is_empty())?;
    let chosen = picture_choice::seen(run).picture;
    let choose = page.dispatch.reform(move |name: String| {
        Action::Picture(all.iter().copied().find(|picture| picture.name() == name))
    });
    // New keys replace the options, which would otherwise keep the user's last choice.
    let key = chosen.map_or("", |picture| picture.name());
    let list = html! {
        <select class="button" aria-label={tr!(page.language, "Picture of this step")}>
            { for [None].into_iter().chain(all.iter().copied().map(Some)).map(|picture| {
                let value = picture.map_or("", |picture| picture.name());
                html! {
                    <option key={format!("{key} {value}")} {value} selected={picture == chosen}>
                        { page.language.picture_name(picture) }
                    </option>
                }
            }) }
        </select>
    };
    Some(inputs::select(choose, list))
}

/// Leaves a part out of all notes of a run of `lab` whose pictures have it, or draws it again.
pub(super) fn leave_out(notes: &mut [Caption], lab: Lab, part: Element, is_left_out: bool) {
    for note in notes {
        let layer = note.show.as_ref().and_then(|show| show.layer).unwrap_or(lab);
        if layer.parts().contains(&part) {
            let without = &mut note.show.get_or_insert_default().without;
            let others = without.members().filter(|other| *other != part);
            *without = others.chain(is_left_out.then_some(part)).collect();
        }
    }
}

/// Draws the menu that hides and shows the picture's parts, if it has any and there is a note.
pub(super) fn parts(run: &Run, page: &Page<Action>) -> Option<Html> {
    let (all, language) = (run.scene.layout.lab.parts(), page.language);
    let first = all.first().filter(|_| !run.captions.is_empty()).copied()?;
    let choose = page.dispatch.reform(move |name: String| {
        Action::Toggle(all.iter().copied().find(|part| part.name() == name).unwrap_or(first))
    });
    // New keys replace the options, so that the title is selected again.
    let state: String = run.window.without.members().map(Element::name).collect();
    let option = |part: &Element| {
        let (value, name) = (part.name(), language.part_name(*part));
        let label = match run.draws(*part) {
            true => say!(language, "Hide: {name}"),
            false => say!(language, "Show: {name}"),
        };
        html! { <option key={format!("{state} {value}")} {value}>{ label }</option> }
    };
    let title = tr!(language, "Parts", context = "of a picture");
    let head = html! {
        <option key={state.clone()} value="" disabled=true selected=true>{ title }</option>
    };
    let list = html! {
        <select class="button picture-parts" aria-label={title}>
            { for [head].into_iter().chain(all.iter().map(option)) }
        </select>
    };
    Some(inputs::select(choose, list))
}
