//! The buttons below a story's picture: other branches, and the actions for a selected message.

use lockstep_core::lab::session::default_name;
use yew::prelude::*;

use crate::player::interventions::Command;
use crate::screens::story::strip::branch_name;
use crate::screens::story::{Action, Telling};
use crate::shared::run;
use crate::shared::run::{Run, Selection};
use crate::shared::ui::{Page, sending};
use crate::shared::words::tr;

/// Draws the button that heals all links, if any is cut.
pub(crate) fn heal(run: &Run, page: &Page<Action>, command: &Callback<Command>) -> Option<Html> {
    let is_cut = !run.scene.view.cuts.is_empty();
    is_cut.then(|| button(tr!(page.language, "Heal"), sending(command, Command::Heal)))
}

/// Draws the actions for the selected message, if there is one. A node has its menu instead.
pub(crate) fn selected(
    run: &Run,
    page: &Page<Action>,
    command: &Callback<Command>,
) -> Option<Html> {
    let Selection::Message(id) = run.selection? else { return None };
    let look = tr!(page.language, "Look inside");
    Some(html! {
        <>
            <b class="chosen-name">{ run.session.names().message(id).to_string() }</b>
            { button(tr!(page.language, "Lose"), sending(command, Command::Lose)) }
            { for heal(run, page, command) }
            { button(look, page.on(Action::LookInside)) }
            { button(tr!(page.language, "Clear selection"), page.act(run::Action::Select(None))) }
        </>
    })
}

/// Draws buttons for the story's alternative branches, at its last step.
pub(crate) fn others(telling: &Telling, run: &Run, page: &Page<Action>) -> Vec<Html> {
    if !telling.is_at_end(run) || telling.is_left(run) || telling.came_from.is_some() {
        return Vec::new();
    }
    let button = |branch: usize| {
        html! {
            <button
                key={branch}
                class="button"
                onclick={page.on::<MouseEvent>(Action::Branch(branch))}
            >
                { branch_name(run, page, branch) }
            </button>
        }
    };
    // Offer only the branches that the author has named or captioned.
    let is_told = |branch: &usize| {
        // A reader's branch gets the first usual name that is free.
        let is_named =
            (0..=*branch).all(|it| run.session.branch_names()[*branch] != default_name(it));
        let speaks = || run.captions.iter().any(|caption| caption.branch == *branch);
        is_named || *branch > 0 && speaks()
    };
    let others = (0..run.scene.branches.len()).filter(|branch| *branch != run.scene.branch);
    others.filter(is_told).map(button).collect()
}

fn button(label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={label} class="button" {onclick}>{ label }</button> }
}
