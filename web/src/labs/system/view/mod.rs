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
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// Draws the buttons that switch between the table and each layer's own picture.
pub(super) fn switch(run: &Run, page: &Page<Action>) -> Html {
    let (language, shown) = (page.language, run.scene.layout.lab);
    let name = |lab| match lab {
        Lab::System => tr!(language, "all", context = "all layers"),
        _ => language.lab(lab),
    };
    let button = |lab: Lab| {
        let sight = if lab == Lab::System { Sight::Table(None) } else { Sight::Alone(lab) };
        let pressed = (lab == shown).to_string();
        let onclick = page.on::<MouseEvent>(Action::System(sight));
        html! {
            <button key={lab.name()} class="button" aria-pressed={pressed} {onclick}>
                { name(lab) }
            </button>
        }
    };
    let label = tr!(language, "Layer");
    html! {
        <div class="layers" role="group" aria-label={label}>
            <h3 class="section">{ label }</h3>
            <>{ for [Lab::System].into_iter().chain(ROWS).map(button) }</>
        </div>
    }
}
