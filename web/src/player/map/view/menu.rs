//! The menu of a place: the interventions that apply to all of its nodes at once.

use lockstep_core::sim::place::{Place, PlaceAction};
use yew::prelude::*;

use crate::player::interventions::condition;
use crate::player::map::layout::Chart;
use crate::player::map::{Action, Map};
use crate::shared::geometry::Form;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::{real, tenths};

/// The id of the menu's first button.
pub(in crate::player::map) const FIRST_ITEM: &str = "place-menu-item";
/// The id of the place whose menu was opened last.
pub(in crate::player::map) const TOUCHED_PLACE: &str = "touched-place";

const WIDTH: f64 = 170.0;
/// The menu's padding and border, both sides together.
const FRAME: f64 = 6.0;

/// Lists the interventions that would change something in a place now.
pub(in crate::player::map) fn offered(run: &Run, place: Place) -> Vec<PlaceAction> {
    let has_node = |is_up: bool| {
        run.session.names().nodes().any(|(node, _)| {
            run.session.place_of(node) == Some(place) && condition(&run.scene.view, node).0 == is_up
        })
    };
    let applies = |action: &PlaceAction| match action {
        PlaceAction::CutOff => !run.session.is_cut_off(place),
        PlaceAction::Reconnect => run.session.is_cut_off(place),
        PlaceAction::PowerOff => has_node(true),
        PlaceAction::PowerOn => has_node(false),
    };
    PlaceAction::ALL.into_iter().filter(applies).collect()
}

/// Draws the menu below its place's name, or above it, if one is open.
pub(crate) fn menu(run: &Run, page: &Page<Action>) -> Option<Html> {
    let (map, layout, language) = (Map::of(run), &run.scene.layout, page.language);
    let place = map.touched.filter(|_| map.is_menu_open && map.has_menus && !run.window.prints)?;
    let title = Chart::of(layout)?.places().find(|(other, _)| *other == place)?.1.title?;
    let item = |action| (language.place_item(action), Action::Intervene(place, action));
    let mut items: Vec<_> = offered(run, place).into_iter().map(item).collect();
    if map.costs.is_some_and(|costs| !costs.rows.is_empty() && costs.origin() != Some(place)) {
        items.push((language.measure_from_here(), Action::MeasureFrom(place)));
    }
    let item_height = if layout.form == Form::Narrow { 52.0 } else { 34.0 };
    let height = item_height * real(items.len() as u64) + FRAME;
    let fits_below = title.bottom() + height <= layout.height;
    let top = if fits_below { title.bottom() } else { (title.top - height).max(0.0) };
    let left = (title.middle() - WIDTH / 2.0).clamp(0.0, layout.width - WIDTH);
    let [x, y, width, height] = [left, top, WIDTH, height].map(tenths);
    let button = |(index, (label, action)): (usize, (&'static str, Action))| {
        let (id, onclick) = ((index == 0).then_some(FIRST_ITEM), page.on::<MouseEvent>(action));
        html! { <button key={label} {id} class="button" {onclick}>{ label }</button> }
    };
    Some(html! {
        <foreignObject key="place-menu" {x} {y} {width} {height}>
            <div
                xmlns="http://www.w3.org/1999/xhtml"
                class="menu place-menu"
                role="group"
                aria-label={language.place(place)}
            >
                { for items.into_iter().enumerate().map(button) }
            </div>
        </foreignObject>
    })
}
