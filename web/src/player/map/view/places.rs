//! The land, the dots and names of places, and the links between places.

use lockstep_core::lab::view::RoleView;
use lockstep_core::sim::place::Place;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::map::Action;
use crate::player::map::land::{PATH, UNITS_PER_DEGREE};
use crate::player::map::layout::{Chart, DOT_SIZE, Site, TITLE};
use crate::player::map::view::labels::Labels;
use crate::player::map::view::menu::TOUCHED_PLACE;
use crate::player::map::view::{Drawn, write};
use crate::shared::geometry::{Area, Body, Form, Lane, Point, RING_GAP};
use crate::shared::picture::{
    Font, Item, Role, disc, fitted, group, hit, left_out, line, list, path, raw, rect, svg, text,
    title,
};
use crate::shared::run::Selection;
use crate::shared::words::number::tenths;

/// The most places whose links are all drawn. With more, only those of one place are.
const MAX_MESHED: usize = 4;
/// The height of a name's target on a phone.
const TOUCH_HEIGHT: f64 = 44.0;

/// Draws the land, if every place has coordinates.
pub(super) fn land(chart: &Chart) -> Item {
    let Some(projection) = chart.projection else { return Item::default() };
    let numbers = |area: Area| [area.left, area.top, area.width, area.height];
    let [x, y, width, height] = numbers(projection.area).map(tenths);
    let shown = numbers(projection.window()).map(|it| tenths(it * UNITS_PER_DEGREE)).join(" ");
    raw(html! {
        <svg {x} {y} {width} {height} viewBox={shown} preserveAspectRatio="none">
            <path class="land" d={AttrValue::Static(PATH.as_str())} />
        </svg>
    })
}

/// Draws the links between places, each with its round trip where that has room.
pub(super) fn links(drawn: &Drawn<'_>, labels: &mut Labels) -> Item {
    let (run, language) = (drawn.run, drawn.page.language);
    let places: Vec<(Place, &Site)> = drawn.chart.places().collect();
    let hub = hub(drawn).filter(|_| places.len() > MAX_MESHED);
    let mut links = Vec::new();
    for (index, (one, from)) in places.iter().enumerate() {
        for (other, to) in &places[..index] {
            let is_shown = hub.is_none_or(|hub| [*one, *other].contains(&hub))
                && !write::connects(drawn, from, to);
            let time_us = run.session.config().places.round_trip_us(*one, *other);
            let Some(time_us) = time_us.filter(|_| is_shown) else { continue };
            let lane = run.scene.layout.link(from.nodes[0], to.nodes[0]);
            let time = language.duration(time_us);
            let offsets = [(0.0, 0.0), (0.0, -12.0), (0.0, 12.0), (-24.0, 0.0), (24.0, 0.0)];
            let at = labels.near(lane, 0.5, (Font::PLAIN.width(&time) + 2.0, 15.0), &offsets);
            let label = language.round_trip_between([*other, *one], time_us);
            let time =
                at.map_or_else(|| left_out(&time), |at| text("round-trip", at, Font::PLAIN, &time));
            let link = list([title(&label), line("place-link", lane), time]);
            links.push(link.key(format!("{one} {other}")).with("role", "img").named(label));
        }
    }
    list(links)
}

/// Returns the place whose links matter most: the one that the user looks at, else the leader's,
/// else the newest candidate's.
fn hub(drawn: &Drawn<'_>) -> Option<Place> {
    let Drawn { run, map, chart, .. } = drawn;
    let selected = match run.selection {
        Some(Selection::Node(node)) => Some(node),
        _ => None,
    };
    let leader = run.scene.view.situation.leader.and_then(|it| chart.contents.names.id(it));
    let servers = run.scene.view.servers.iter();
    let candidates = servers.filter(|it| it.up && it.role == RoleView::Candidate);
    let place_of = |node: NodeId| chart.contents.places[node.index()];
    (selected.and_then(place_of))
        .or(map.touched.filter(|_| map.is_menu_open))
        .or_else(|| leader.and_then(place_of))
        .or_else(|| place_of(candidates.max_by_key(|it| it.current_term)?.node))
        .or_else(|| Some(chart.places().next()?.0))
}

/// Draws each site's dot, the line to its nodes, and a frame round them if they are several.
pub(super) fn sites(drawn: &Drawn<'_>) -> Item {
    let layout = &drawn.run.scene.layout;
    let site = |site: &Site| {
        let is_framed = site.nodes.len() > 1;
        let body = match layout.body(site.nodes[0]) {
            _ if is_framed => site.area.card(),
            Body::Disc { centre, radius } => Body::Disc { centre, radius: radius + RING_GAP },
            card @ Body::Card { .. } => card,
        };
        let class = classes!("place-dot", drawn.chart.projection.is_none().then_some("hollow"));
        // A drag from a dot looks like moving the place, so it must not draw a partition.
        let onpointerdown = |event: PointerEvent| event.stop_propagation();
        let dot = site.dot.map(|dot| {
            let guard = svg(rect("dot-guard", Area::around(dot, DOT_SIZE), 11.0));
            list([
                line("to-dot", Lane::straight(body.edge(dot), dot)),
                disc(class, dot, 4.0).role(Role::Icon),
                raw(html! { <g {onpointerdown}>{ guard }</g> }),
            ])
        });
        list([is_framed.then(|| rect("site", site.area, 12.0)).into(), dot.into()])
            .key(site.nodes[0])
    };
    list(drawn.chart.sites.iter().map(site))
}

/// Draws a fence round the sites of each place that is cut off. Returns `None` if no place is.
pub(super) fn fences(drawn: &Drawn<'_>, labels: &mut Labels) -> Option<Item> {
    let is_cut_off = |site: &&Site| site.place.is_some_and(|it| drawn.run.session.is_cut_off(it));
    let said = drawn.page.language.cut_off();
    let fence = |site: &Site| {
        let (area, size) = (site.area, (TITLE.width(said), 16.0));
        let beside = f64::midpoint(area.width, size.0) + 3.0;
        let spots = [
            Point::new(area.middle(), area.top - 9.0),
            Point::new(area.middle(), area.bottom() + 9.0),
            Point::new(area.middle() + beside, area.top + 12.0),
            Point::new(area.middle() - beside, area.top + 12.0),
        ];
        let label = site.title.map(|_| {
            let at = spots.into_iter().find(|at| labels.take(Area::around(*at, size), None));
            at.map_or_else(|| left_out(said), |at| text("beside-mark bad", at, TITLE, said))
        });
        list([rect("divide-line", area, 12.0).role(Role::Hollow), label.into()]).key(site.nodes[0])
    };
    let fences: Vec<Item> = drawn.chart.sites.iter().filter(is_cut_off).map(fence).collect();
    (!fences.is_empty()).then(|| list(fences))
}

/// Draws the name of each place, as the button of its menu if it has one.
pub(super) fn names(drawn: &Drawn<'_>) -> Item {
    let Drawn { run, map, page, chart } = drawn;
    let name = |site: &Site| {
        let (area, text) = (site.title?, page.language.place_title(site.place));
        let is_cut_off = site.place.is_some_and(|place| run.session.is_cut_off(place));
        let class = classes!("place", is_cut_off.then_some("cut-off"));
        let name = |room: Area| {
            fitted(
                "place-name",
                room.centre(),
                TITLE.shrunk(&text, room.width),
                &[&text],
                room.width,
            )
        };
        let Some(place) = site.place.filter(|_| map.has_menus && !run.window.prints) else {
            return Some(group(class, [name(area)]).key(site.nodes[0]));
        };
        let is_touched = map.touched == Some(place);
        let height = if run.scene.layout.form == Form::Narrow { TOUCH_HEIGHT } else { 26.0 };
        let target = Area { top: area.bottom() - height, height, ..area };
        let parts = [
            hit(target),
            rect("plate", area.inset(0.0, 1.0), 11.0).role(Role::Sign),
            name(area.inset(9.0, 0.0).shifted(-6.0, 0.0)),
            path("chevron", "M0 0l4 4 4-4").at(Point::new(area.right() - 15.0, area.top + 10.0)),
        ];
        let button = group(class, parts)
            .button(page, Action::OpenMenu(place))
            .with_some("id", is_touched.then_some(TOUCHED_PLACE))
            .with("aria-expanded", (is_touched && map.is_menu_open).to_string())
            .with("data-place", place.to_string());
        Some(button.key(site.nodes[0]))
    };
    list(chart.sites.iter().filter_map(name))
}
