//! The layout of the map: the dots of places, their nodes beside them, and the panel of bars.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::sim::place::Place;

use crate::player::map::packing::{Group, Spot, pack};
use crate::player::map::projection::Projection;
use crate::player::map::regions::coordinates;
use crate::player::map::routes;
use crate::shared::geometry::{
    Area, Body, Font, Form, LABEL_DROP, LOWEST, Layout, Point, RING_GAP, Room, Router,
};
use crate::shared::table::Own;
use crate::shared::words::Language;
use crate::shared::words::number::real;

/// The height of a line of the panel.
pub(super) const LINE_HEIGHT: f64 = 20.0;
/// The width of the panel where it stands beside the map.
const SIDE_WIDTH: f64 = 300.0;
/// The least width of a panel whose title and legend share a line.
pub(super) const BROAD_PANEL_WIDTH: f64 = 700.0;
/// The height that a map with the panel below it gets, if the room allows.
const MAP_HEIGHT: f64 = 264.0;
/// The least height of such a map. In a lower room, the panel moves beside it.
const MIN_MAP_HEIGHT: f64 = 215.0;
/// The height that a drawing gains when its nodes do not fit. The first step needs no scrolling.
const GROWTH: f64 = 15.0;
/// The type of a place's name.
pub(super) const TITLE: Font = Font::BOLD.sized(13.0);
/// The height of a place's name.
const TITLE_HEIGHT: f64 = 24.0;
/// The space that stays free round a dot.
const DOT_CLEARANCE: (f64, f64) = (11.0, 11.0);
/// The size of a dot for the pointer.
pub(super) const DOT_SIZE: (f64, f64) = (22.0, 22.0);

/// The sizes of nodes.
#[derive(Clone, Copy, Debug)]
struct Sizes {
    radius: f64,
    card: (f64, f64),
    /// The distance between the nodes of a group.
    padding: f64,
    /// The distance that groups keep where they can.
    gap: f64,
    /// The largest share of the map that nodes of these sizes may cover.
    max_cover: f64,
}

/// The sizes that are tried, from the roomiest.
const SIZES: [Sizes; 4] = [
    Sizes { radius: 28.0, card: (108.0, 42.0), padding: 14.0, gap: 64.0, max_cover: 0.16 },
    Sizes { radius: 22.0, card: (92.0, 38.0), padding: 10.0, gap: 44.0, max_cover: 0.26 },
    Sizes { radius: 21.0, card: (84.0, 36.0), padding: 4.0, gap: 20.0, max_cover: 0.45 },
    Sizes { radius: 21.0, card: (84.0, 36.0), padding: 4.0, gap: 0.0, max_cover: 1.0 },
];
/// The width of a server's role.
const ROLE_WIDTH: f64 = 66.0;
/// The room for the title of nodes without a place, which translations make longer.
const NO_PLACE_WIDTH: f64 = 98.0;

/// The inputs of a map's layout, besides its room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Contents {
    pub(super) names: Names,
    /// Whether the servers are Raft's, and so drawn as discs.
    pub(super) has_discs: bool,
    /// The place of each node.
    pub(super) places: Vec<Option<Place>>,
    /// The number of lines of the panel, without its legend.
    pub(super) lines: usize,
}

/// A group of nodes on the map: the servers of a place, or its other nodes.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Site {
    pub(super) place: Option<Place>,
    pub(super) nodes: Vec<usize>,
    /// The area of the nodes and the name.
    pub(super) area: Area,
    /// The area of the name. Only the first site of a place has one.
    pub(super) title: Option<Area>,
    /// The place's dot.
    pub(super) dot: Option<Point>,
}

/// The parts of a layout that only a map has.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Chart {
    pub(super) contents: Contents,
    /// The area of the map, without the panel.
    pub(super) area: Area,
    /// `None` unless every place has coordinates.
    pub(super) projection: Option<Projection>,
    pub(super) sites: Vec<Site>,
    pub(super) panel: Option<Area>,
    /// The areas that labels must leave free.
    pub(super) taken: Vec<Area>,
    /// The bend of each link: see [`routes`].
    pub(super) bends: Vec<f64>,
}

impl Chart {
    /// Returns the chart of a layout, if it is a map.
    pub(super) fn of(layout: &Layout) -> Option<&Self> {
        layout.own.as_ref()?.get()
    }

    /// Lists the first site of each place, with the place.
    pub(super) fn places(&self) -> impl Iterator<Item = (Place, &Site)> {
        self.sites.iter().filter_map(|site| site.title.and(Some((site.place?, site))))
    }
}

/// Lays the nodes of `plain` out on a map. If they do not fit, the drawing grows downwards.
pub(super) fn lay_out(plain: &Layout, contents: &Contents, room: Room) -> Layout {
    // On a phone, large nodes would push each other far from their cities.
    let sizes = &SIZES[if room.form == Form::Narrow { 2 } else { 0 }..];
    let mut extra_height = 0.0;
    loop {
        let frame = frame(room, contents.lines, extra_height);
        if let Some(layout) = sizes.iter().find_map(|it| attempt(plain, contents, frame, *it)) {
            return layout;
        }
        extra_height += GROWTH;
    }
}

/// Divides a room into the map and the panel. The panel is below the map, unless the room is low.
fn frame(room: Room, lines: usize, extra_height: f64) -> (Area, Option<Area>) {
    let panel_height = |legend: u64| match lines {
        0 => 0.0,
        _ => LINE_HEIGHT * real(lines as u64 + legend) + 8.0,
    };
    let [room_width, room_height] = room.size_px.map_or([1_248.0, 436.0], |it| it.map(f64::from));
    let below = panel_height(u64::from(room_width < BROAD_PANEL_WIDTH || room.form != Form::Wide));
    let is_low = room_height < MIN_MAP_HEIGHT + below + extra_height;
    let (width, height) = match room.form {
        Form::Narrow => {
            let (width, height) = room.upright();
            (width, height.max(MIN_MAP_HEIGHT + below) + extra_height)
        }
        Form::Wide if lines == 0 => room.filled(500.0, LOWEST + extra_height),
        Form::Wide if is_low && room_width >= BROAD_PANEL_WIDTH => {
            let least_height = (LOWEST + extra_height).max(panel_height(1));
            let (width, height) = room.filled(SIDE_WIDTH + 450.0, least_height);
            let panel = Area::new(width - SIDE_WIDTH, 0.0, SIDE_WIDTH, height);
            return (Area::new(0.0, 0.0, panel.left, height), Some(panel));
        }
        Form::Wide => {
            let map_height = (room_height - below).min(MAP_HEIGHT + extra_height);
            let least_height = map_height.max(MIN_MAP_HEIGHT + extra_height) + below;
            room.filled(room_width.clamp(500.0, BROAD_PANEL_WIDTH), least_height)
        }
    };
    let panel = Area::new(0.0, height - below, width, below);
    (Area::new(0.0, 0.0, width, panel.top), (lines > 0).then_some(panel))
}

/// Lays the nodes out in one size. Returns `None` if they do not fit.
fn attempt(
    plain: &Layout,
    contents: &Contents,
    (area, panel): (Area, Option<Area>),
    sizes: Sizes,
) -> Option<Layout> {
    let mut places: Vec<Place> = Vec::new();
    for place in contents.places.iter().flatten() {
        if !places.contains(place) {
            places.push(*place);
        }
    }
    let (projection, dots) = dots(&places, area);
    let groups = groups(contents, &places, &dots, area, sizes);
    let cover = groups.iter().map(|it| real(it.nodes.len() as u64) * it.cell.0 * it.cell.1);
    if cover.sum::<f64>() > sizes.max_cover * area.width * area.height {
        return None;
    }
    let width = panel.map_or(area.width, |panel| panel.left + panel.width);
    let mut taken: Vec<Area> = dots.iter().map(|dot| Area::around(*dot, DOT_CLEARANCE)).collect();
    let inside = Area::new(3.0, 3.0, area.width - 6.0, area.height - 6.0);
    let spots = pack(&groups, inside, &taken, sizes.gap)?;

    let mut layout = Layout {
        width,
        height: panel.map_or(area.height, Area::bottom),
        ..with_nodes(plain, contents, &groups, &spots, sizes)
    };
    let site = |(group, spot): (&Group, &Spot)| {
        let place = contents.places[group.nodes[0]];
        let (width, height) = group.title;
        let title = Area::new(spot.area.middle() - width / 2.0, spot.area.top, width, height);
        Site {
            place,
            nodes: group.nodes.clone(),
            area: spot.area,
            title: (height > 0.0).then_some(title),
            dot: place.map(|_| group.anchor),
        }
    };
    let sites: Vec<Site> = groups.iter().zip(&spots).map(site).collect();
    let bends = routes::bends(&layout, &sites, area);
    taken.extend(sites.iter().flat_map(|site| covered(&layout, site)));
    let chart = Chart { contents: contents.clone(), area, projection, sites, panel, taken, bends };
    (layout.own, layout.router) = (Some(Own::new(chart)), Some(Router(routes::route)));
    Some(layout)
}

/// Lists the areas that a site covers. Labels may stand close to the disc of a lone server.
fn covered(layout: &Layout, site: &Site) -> Vec<Area> {
    let ([_], Body::Disc { centre, radius }) = (&site.nodes[..], layout.body(site.nodes[0])) else {
        return vec![site.area];
    };
    let disc = layout.card(site.nodes[0]).inset(-RING_GAP, -RING_GAP);
    let role = Area::around(centre.shifted(0.0, radius + LABEL_DROP - 4.0), (ROLE_WIDTH, 14.0));
    [disc, role].into_iter().chain(site.title).collect()
}

/// Returns the projection and the dot of each place. If any place has no coordinates, no land is
/// shown and the dots stand in a zigzag.
fn dots(places: &[Place], area: Area) -> (Option<Projection>, Vec<Point>) {
    let known: Vec<_> = places.iter().map(coordinates).collect::<Option<_>>().unwrap_or_default();
    if let Some(projection) = Projection::fit(&known, area) {
        return (Some(projection), known.iter().map(|at| projection.position(*at)).collect());
    }
    let count = places.len() as u64;
    let dot = |index: u64| {
        let y = area.height * if index.is_multiple_of(2) { 0.75 } else { 0.25 };
        Point::new(area.width * (real(index) + 0.5) / real(count), y)
    };
    (None, (0..count).map(dot).collect())
}

/// Groups the nodes by place, with servers apart from the others.
fn groups(
    contents: &Contents,
    places: &[Place],
    dots: &[Point],
    area: Area,
    sizes: Sizes,
) -> Vec<Group> {
    let ring = 2.0 * (sizes.radius + RING_GAP + 2.0);
    let disc = (ring.max(ROLE_WIDTH) + sizes.padding, ring + LABEL_DROP - RING_GAP + 3.0);
    let card = (sizes.card.0 + sizes.padding, sizes.card.1 + sizes.padding);
    let anchors = places.iter().copied().map(Some).zip(dots.iter().copied());
    let anchors = anchors.chain([(None, Point::new(0.0, area.height))]);
    let mut groups: Vec<Group> = Vec::new();
    for (place, anchor) in anchors {
        for is_server in [true, false] {
            let nodes = contents.names.nodes().filter(|(node, name)| {
                contents.places[node.index()] == place
                    && matches!(name, NodeName::Server(_)) == is_server
            });
            let nodes: Vec<usize> = nodes.map(|(node, _)| node.index()).collect();
            if nodes.is_empty() {
                continue;
            }
            let is_named = place.is_some()
                && groups.iter().any(|group| contents.places[group.nodes[0]] == place);
            let title = if is_named { (0.0, 0.0) } else { (title_width(place), TITLE_HEIGHT) };
            let cell = if is_server && contents.has_discs { disc } else { card };
            let target = target(anchor, dots, area, is_server);
            groups.push(Group { nodes, anchor, target, cell, title });
        }
    }
    groups
}

/// Returns the point near which a group of the place at `dot` stands. Servers move sideways from a
/// close dot, or else outwards. Clients move inwards, so that their arrows pass no server.
fn target(dot: Point, dots: &[Point], area: Area, is_server: bool) -> Point {
    let moved = |from: Point, to: Point, by: f64| from.towards(to, by / from.distance(to).max(1.0));
    let (centre, reach) = (area.card().centre(), (area.width / 10.0).min(90.0));
    let others = dots.iter().filter(|other| (0.1..reach).contains(&other.distance(dot)));
    let nearest = others.min_by(|one, other| one.distance(dot).total_cmp(&other.distance(dot)));
    if !is_server {
        let beyond = if nearest.is_some() { 135.0 } else { 0.0 };
        return moved(dot, Point::new(centre.x, dot.y), 1.2 * reach + beyond).shifted(0.0, 25.0);
    }
    let aside = |other: &Point| dot.shifted(60.0_f64.copysign(dot.x - other.x), dot.y - other.y);
    nearest.map_or_else(|| moved(dot, centre, -0.6 * reach), aside)
}

/// Returns the width of a place's name and its menu's icon. The layout is the same in every
/// language: a translated name is about as wide as the English one.
fn title_width(place: Option<Place>) -> f64 {
    let name = place.map_or(NO_PLACE_WIDTH, |place| TITLE.width(&Language::ENGLISH.place(place)));
    name + 28.0
}

/// Returns a layout with each node in its cell. The lab still decides which nodes talk.
fn with_nodes(
    plain: &Layout,
    contents: &Contents,
    groups: &[Group],
    spots: &[Spot],
    sizes: Sizes,
) -> Layout {
    let Names { servers, clients, .. } = contents.names;
    let (discs, clients) = if contents.has_discs { (servers, clients) } else { (0, 0) };
    let mut centres = vec![Point::new(0.0, 0.0); contents.places.len()];
    for (group, spot) in groups.iter().zip(spots) {
        for (index, node) in group.nodes.iter().enumerate() {
            let cell = group.cell_at(*spot, index);
            let is_disc = *node < usize::from(discs);
            let drop = if is_disc { sizes.radius + RING_GAP + 4.0 } else { cell.height / 2.0 };
            centres[*node] = Point::new(cell.middle(), cell.top + drop);
        }
    }
    let (servers, cards) = centres.split_at(discs.into());
    let (clients, others) = cards.split_at(clients.into());
    let card = |centre: &Point| -> Body { Area::around(*centre, sizes.card).card() };
    Layout {
        radius: sizes.radius,
        entries: 0,
        entry_height: 0.0,
        card_width: sizes.card.0,
        card_height: sizes.card.1,
        servers: servers.to_vec(),
        clients: clients.to_vec(),
        others: others.iter().map(card).collect(),
        colocated: 0,
        has_own_clients: true,
        ..plain.clone()
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::sim::place::CITIES;

    use super::*;
    use crate::shared::geometry::area::assert_apart;

    /// Deals the nodes out over `places`, in turn.
    fn dealt(names: Names, has_discs: bool, places: &[Option<Place>], lines: usize) -> Contents {
        let places = places.iter().copied().cycle().take(names.count().into()).collect();
        Contents { names, has_discs, places, lines }
    }

    fn assert_laid_out(contents: &Contents, room: Room) -> Layout {
        let layout = lay_out(&Layout::new(1, 0, room), contents, room);
        let (chart, what) = (Chart::of(&layout).expect("a map"), format!("{contents:?} {room:?}"));
        assert_eq!(layout.bodies(), contents.places.len(), "{what}");
        let mut areas = layout.drawn();
        areas.extend(chart.sites.iter().filter_map(|site| site.title).chain(chart.panel));
        assert_apart(&areas, (layout.width, layout.height), &what);
        for dot in chart.sites.iter().filter_map(|site| site.dot) {
            let dot = Area::around(dot, (8.0, 8.0));
            assert!(chart.area.overlaps(dot) && !areas.iter().any(|it| it.overlaps(dot)), "{what}");
        }
        layout
    }

    #[test]
    fn regions_stand_where_they_are_and_an_unknown_place_has_no_land_under_it() {
        let chart = |places: [&str; 3]| {
            let names = Names { servers: 3, ..Names::default() };
            let room = Room::of(Form::Wide, [1_248, 436]);
            let layout = assert_laid_out(&dealt(names, true, &places.map(Place::named), 0), room);
            Chart::of(&layout).expect("it is a map").clone()
        };
        let known = chart(["frankfurt", "singapore", "oregon"]);
        let [frankfurt, singapore, oregon] =
            [0, 1, 2].map(|it| known.sites[it].dot.expect("a dot"));
        assert!(known.projection.is_some() && frankfurt.y < oregon.y && oregon.y < singapore.y);
        assert_eq!(chart(["frankfurt", "singapore", "my_rack"]).projection, None);
    }

    #[test]
    fn on_a_phone_a_server_stands_near_its_city() {
        let names = Names { servers: 3, clients: 1, ..Names::default() };
        let contents =
            dealt(names, true, &["jakarta", "singapore", "virginia"].map(Place::named), 5);
        for size_px in [[360, 340], [390, 426], [390, 600]] {
            let room = Room::of(Form::Narrow, size_px);
            let layout =
                lay_out(&Layout { told: true, ..Layout::new(1, 0, room) }, &contents, room);
            assert_eq!((layout.width, layout.height), room.upright());
            for (place, site) in Chart::of(&layout).expect("it is a map").places() {
                let (server, dot) = (layout.place(site.nodes[0]), site.dot.expect("it has one"));
                assert!(server.distance(dot) < 80.0, "{size_px:?}: {place} at {server:?}, {dot:?}");
                assert!(
                    site.nodes != [1] || (server.y - dot.y).abs() < 25.0,
                    "Singapore's latitude"
                );
            }
        }
    }

    #[test]
    fn nine_servers_in_seven_cities_need_no_scrolling_on_a_projector() {
        let names = Names { servers: 9, clients: 1, ..Names::default() };
        for size_px in [[857, 240], [1_248, 436]] {
            let room = Room::of(Form::Wide, size_px);
            let layout = assert_laid_out(&dealt(names, true, &CITIES.map(Some), 9), room);
            assert_eq!(room.lacks(&layout), [false; 2], "{size_px:?}");
        }
    }

    mod long {
        use super::*;

        #[test]
        fn nothing_overlaps_and_no_node_is_dropped() {
            let cities = CITIES.map(Some);
            let named = ["eu-west-1", "a-name-of-twenty-four-ch", "home"].map(Place::named);
            let mixed = [cities[0], named[0], None, cities[6], named[1]];
            let queue = Names { producers: 4, keeper: true, ledger: true, ..Names::default() };
            let casts = [(3, 1, Names::default()), (9, 4, Names::default()), (9, 8, queue)];
            // A short sample has every third list of places, and other ones in the next room.
            let stride = if lockstep_test_kit::sample::is_long_sample() { 1 } else { 3 };
            for (index, room) in Room::samples().enumerate() {
                let zones = ["us-east-1a", "us-east-1b", "frankfurt", "paris"].map(Place::named);
                let few = [&cities[..1], &cities[..2], &cities[3..]];
                let all = few.into_iter().chain([&cities[..], &named, &mixed, &zones]);
                for places in all.skip(index % stride).step_by(stride) {
                    for (servers, clients, others) in casts {
                        let lines = if others.keeper { 0 } else { places.len() + 2 };
                        let names = Names { servers, clients, ..others };
                        assert_laid_out(&dealt(names, !others.keeper, places, lines), room);
                    }
                }
            }
        }
    }
}
