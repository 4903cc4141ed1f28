//! What is drawn of the whole system.

pub(super) mod footer;
pub(super) mod order;
pub(super) mod panel;
pub(super) mod table;

use lockstep_core::lab::Lab;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::system::layers::ROWS;
use crate::labs::system::update::Sight;
use crate::labs::system::words::SystemWord;
use crate::run::Run;
use crate::ui::Page;

/// The switch between the table and each layer alone.
pub(super) fn switch(run: &Run, page: &Page<Action>) -> Html {
    let button = |lab: Lab| {
        let (name, sight) = match lab {
            Lab::System => (page.language.system(SystemWord::All), Sight::Table(None)),
            _ => (page.language.lab(lab), Sight::Alone(lab)),
        };
        let pressed = (run.scene.layout.lab == lab).to_string();
        let onclick = page.on::<MouseEvent>(Action::System(sight));
        html! { <button class="lab" aria-pressed={pressed} {onclick}>{ name }</button> }
    };
    html! {
        <div class="layers" role="group" aria-label={page.language.system(SystemWord::Layers)}>
            { for [Lab::System].into_iter().chain(ROWS).map(button) }
        </div>
    }
}
