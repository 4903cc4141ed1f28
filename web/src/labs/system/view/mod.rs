//! The views of the whole system.

pub(super) mod footer;
mod headings;
mod line;
mod log;
mod machine;
pub(super) mod order;
pub(super) mod panel;
mod parties;
pub(super) mod picture;
mod prices;
mod queue;
mod shelves;
mod texts;

use lockstep_core::lab::Lab;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::system::layers::LAYERS;
use crate::labs::system::update::Sight;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// Draws the buttons that switch between the whole picture and each layer's own picture.
pub(super) fn switch(run: &Run, page: &Page<Action>) -> Html {
    let (language, shown) = (page.language, run.scene.layout.lab);
    let name = |lab| match lab {
        Lab::System => tr!(language, "all", context = "all layers"),
        _ => language.lab(lab),
    };
    let button = |lab: Lab| {
        let sight = if lab == Lab::System { Sight::Whole } else { Sight::Alone(lab) };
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
            <>{ for [Lab::System].into_iter().chain(LAYERS).map(button) }</>
        </div>
    }
}
