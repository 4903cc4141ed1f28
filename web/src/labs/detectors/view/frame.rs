//! The parts that both pictures have: the two halves with their titles, the nodes and the switch.

use lockstep_core::labs::detectors::view::NodeView;
use lockstep_core::scenario::show::Element;

use crate::labs::detectors::geometry::{GUTTER, Places};
use crate::labs::detectors::own;
use crate::labs::detectors::update::Regard;
use crate::labs::detectors::view::{STRONG, everyone, pair};
use crate::labs::switch::{Side, Switch};
use crate::labs::{Action, Shown};
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, disc, group, left_out, line, list, rect, text};
use crate::shared::ui::Page;

/// Draws everything that lies below the nodes and the messages.
pub(in crate::labs::detectors) fn backdrop(shown: &Shown<'_>, page: &Page<Action>) -> Option<Item> {
    let (places, language) = (Places::of(&shown.run.scene.layout)?, shown.language);
    let (subject, whole, y) = (&places.subject, places.whole, places.truth.bottom());
    let names = shown.run.session.names();
    let [truth, belief] = match subject.is_pair {
        true => {
            let (observer, watched) = (names.name(subject.pair.0), names.name(subject.pair.1));
            language.pair_subtitles(observer, watched, subject.group().is_some())
        }
        false => language.grid_subtitles(&subject.by),
    };
    // In the chart of probes, the observer stands on the line.
    let is_on_line = subject.is_pair && subject.group().is_some() && !places.has_gutter;
    let left = if is_on_line { places.belief.left } else { 8.0 };
    let [truth_title, belief_title] = language.half_titles();
    let room = if places.has_gutter { GUTTER } else { places.switch().left };
    let free =
        if subject.is_pair && !places.is_narrow { places.verdicts.left } else { whole.width };
    let titles = list([
        title(places, Point::new(8.0, 16.0), [truth_title, &truth], room),
        title(places, Point::new(left, y + 16.0), [belief_title, &belief], free),
    ]);
    let contents = match subject.is_pair {
        true => pair::draw(shown, page, places, &titles)?,
        false => everyone::grid(shown, page, places),
    };
    let ground = rect("belief-ground", Area::new(0.0, y, whole.width, whole.height - y), 0.0);
    let divider = line("divider", Lane::straight(Point::new(0.0, y), Point::new(whole.width, y)));
    Some(group("detectors", [ground, divider, contents, titles.class("half-titles")]))
}

/// Draws a half's title and subtitle: above each other in the gutter, or else in a line that ends
/// before `right`.
pub(super) fn title(places: &Places, at: Point, [title, subtitle]: [&str; 2], right: f64) -> Item {
    let (large, plain) = (Font::BOLD.sized(15.0).start(), Font::PLAIN.start());
    let beside = at.shifted(large.width(title) + 8.0, 1.0);
    let (first, lines) = match places.has_gutter {
        true => (at.shifted(0.0, 19.0), plain.fit(&[subtitle], GUTTER - 2.0, 2)),
        false => (beside, plain.fit(&[subtitle], right - beside.x - 4.0, 2)),
    };
    let first = first.shifted(0.0, if lines.len() > 1 && !places.has_gutter { -7.0 } else { 0.0 });
    let row = |(nth, said): (u8, &String)| {
        text("quiet", first.shifted(0.0, 13.0 * f64::from(nth)), plain, said)
    };
    list([text("title", at, large, title), list((0..).zip(&lines).map(row))])
}

/// Draws the nodes and the switch.
pub(in crate::labs::detectors) fn cast(shown: &Shown<'_>, page: &Page<Action>) -> Option<Item> {
    let scene = &shown.run.scene;
    let places = Places::of(&scene.layout)?;
    let nodes = own(&scene.view).nodes.iter().filter(|it| scene.layout.shows(it.node.index()));
    let nodes = list(nodes.map(|it| node(shown, page, places, it)));
    let switch = shown.run.draws(Element::Switches).then(|| switch(page, places));
    Some(group("detectors", [nodes, switch.into()]))
}

/// Draws a node as a disc with the sign of its fault. Above the grid, a word names its state.
fn node(shown: &Shown<'_>, page: &Page<Action>, places: &Places, node: &NodeView) -> Item {
    let layout = &shown.run.scene.layout;
    let card = layout.card(node.node.index());
    let radius = card.width / 2.0;
    let outage = Outage::of(node.up, node.paused).or((!node.works).then_some(Outage::Stuck));
    let room = places.truth.column(0, shown.run.session.names().servers).width - 4.0;
    let font = if outage.is_some() { Font::BOLD } else { Font::PLAIN };
    let state = (!places.subject.is_pair).then(|| {
        let forms = [true, false].map(|is_long| shown.language.detector_state(node, is_long));
        match forms.iter().find(|it| font.fits(it, room)) {
            Some(state) => text("state", Point::new(0.0, radius + 11.0), font, state),
            None => left_out(&forms[1]),
        }
    });
    let content = [
        disc("hit", Point::ORIGIN, radius + 4.0).role(Role::Hollow),
        text("name on-body", Point::ORIGIN, STRONG, &node.name.to_string()),
        state.into(),
    ];
    let figure = Node::new(node.node, Outline::Disc(radius), outage);
    shown.node(page, figure, content).class("detector-node").at(card.centre())
}

/// Draws the switch between the pair and everyone.
fn switch(page: &Page<Action>, places: &Places) -> Item {
    let area = places.switch();
    let side = |is_pair: bool, area: Area| Side {
        text: page.language.detector_picture(is_pair).to_owned(),
        label: None,
        area,
        is_pressed: is_pair == places.subject.is_pair,
        action: Regard::ShowPair(is_pair).into(),
    };
    let first = Area { width: 66.0, ..area };
    let second = Area { left: area.left + first.width, width: area.width - first.width, ..area };
    let target = Area::around(area.centre(), (area.width, 42.0));
    let switch = Switch { class: "detector-switch", label: None, area, target };
    switch.item(page, &[side(true, first), side(false, second)])
}
