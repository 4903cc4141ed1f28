//! The map's additions to the stage.
//!
//! - `places`: the land, the dots and names of places, and their links;
//! - `nodes`: the cards of all nodes but Raft's servers;
//! - `write`: the arrows of the latest write;
//! - `bars`: the panel that compares latencies;
//! - `labels`: free spots for labels;
//! - `menu`: the menu of a place.

mod bars;
mod labels;
pub(crate) mod menu;
mod nodes;
mod places;
mod write;

use yew::prelude::*;

use crate::player::interventions::Interventions;
use crate::player::map::layout::Chart;
use crate::player::map::update::has_places;
use crate::player::map::view::labels::Labels;
use crate::player::map::{Action, Map};
use crate::player::stage::view::Details;
use crate::shared::picture::group;
use crate::shared::run::Run;
use crate::shared::ui::Page;

/// The inputs of the map's views.
struct Drawn<'a> {
    run: &'a Run,
    map: &'a Map,
    chart: &'a Chart,
    page: &'a Page<Action>,
}

/// Adds the map to the stage's details, if it is shown. `hides_costs` is true while a story has a
/// question ahead, which the leader costs might answer.
pub(crate) fn add_to(
    details: &mut Details,
    run: &Run,
    interventions: &Interventions,
    page: &Page<Action>,
    hides_costs: bool,
) {
    let Some(chart) = Chart::of(&run.scene.layout) else { return };
    let drawn = Drawn { run, map: &Map::of(run), chart, page };
    let mut labels = Labels::new(chart);
    nodes::shorten_roles(&drawn, &mut details.labels, &mut labels);
    if let Some(fences) = places::fences(&drawn, &mut labels) {
        (details.partition, details.border, details.divide) = (fences, Default::default(), None);
    }
    let write = write::path(&drawn, &mut labels);
    let parts = [
        places::land(chart),
        places::links(&drawn, &mut labels),
        places::sites(&drawn),
        write,
        places::names(&drawn),
        bars::panel(&drawn, hides_costs),
    ];
    details.backdrop = Some(group("map", parts));
    details.cast = nodes::cards(&drawn, interventions);
}

/// Draws the button that switches between the map and the lab's own picture, if the run has places.
pub(crate) fn switch(run: &Run, page: &Page<Action>) -> Option<Html> {
    let is_shown = run.scene.layout.is_map();
    has_places(run).then(|| {
        html! {
            <button
                class="button map-switch"
                aria-pressed={is_shown.to_string()}
                onclick={page.on::<MouseEvent>(Action::Show(!is_shown))}
            >
                { page.language.map() }
            </button>
        }
    })
}
