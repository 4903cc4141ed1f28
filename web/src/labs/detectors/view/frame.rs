//! The parts that both pictures have: the two halves with their titles, the nodes and the switch.

use lockstep_core::labs::detectors::view::NodeView;
use yew::prelude::*;

use crate::labs::detectors::geometry::{GUTTER, Places};
use crate::labs::detectors::own;
use crate::labs::detectors::update::Regard;
use crate::labs::detectors::view::{everyone, pair};
use crate::labs::figure::{self, Outage, Side, Switch, rounded};
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, width, word};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;

/// Draws everything that lies below the nodes and the messages.
pub(in crate::labs::detectors) fn backdrop(shown: &Shown<'_>, page: &Page<Action>) -> Option<Html> {
    let (places, language) = (Places::of(&shown.run.scene.layout)?, shown.language);
    let (subject, whole, line) = (&places.subject, places.whole, places.truth.bottom());
    let names = shown.run.session.names();
    let (contents, [truth, belief]) = match subject.is_pair {
        true => {
            let (observer, watched) = (names.name(subject.pair.0), names.name(subject.pair.1));
            let titles = language.pair_subtitles(observer, watched, subject.group().is_some());
            (pair::draw(shown, page, places)?, titles)
        }
        false => (everyone::grid(shown, page, places), language.grid_subtitles(&subject.by)),
    };
    let mut divider = String::new();
    strokes::level(&mut divider, 0.0, whole.width, line);
    // In the chart of probes, the observer stands on the line.
    let is_on_line = subject.is_pair && subject.group().is_some() && !places.has_gutter;
    let left = if is_on_line { places.belief.left } else { 8.0 };
    let [truth_title, belief_title] = language.half_titles();
    let room = if places.has_gutter { GUTTER } else { places.switch().left };
    let free =
        if subject.is_pair && !places.is_narrow { places.verdicts.left } else { whole.width };
    let ground = Area::new(0.0, line, whole.width, whole.height - line);
    Some(html! {
        <g class="detectors">
            { rounded("belief-ground", ground, 0.0) }
            <path class="divider" d={divider} />
            { title(places, Point::new(8.0, 21.0), [truth_title, &truth], room) }
            { title(places, Point::new(left, line + 21.0), [belief_title, &belief], free) }
            { contents }
        </g>
    })
}

/// Draws a half's title and subtitle: above each other in the gutter, or else in a line that ends
/// before `right`.
pub(super) fn title(places: &Places, at: Point, [title, subtitle]: [&str; 2], right: f64) -> Html {
    if places.has_gutter {
        let below = Point::new(at.x, at.y + 18.0);
        return html! {
            <g>{ word("title", at, title) }{ fitted("quiet", below, subtitle, GUTTER - 2.0) }</g>
        };
    }
    let has_room = at.x + width(title) * 1.5 + 8.0 + width(subtitle) * 0.92 <= right;
    html! {
        <text x={tenths(at.x)} y={tenths(at.y)}>
            <tspan class="title">{ format!("{title} ") }</tspan>
            if has_room {
                <tspan class="quiet" dx="3">{ format!("{subtitle} ") }</tspan>
            }
        </text>
    }
}

/// Draws the nodes and the switch.
pub(in crate::labs::detectors) fn cast(shown: &Shown<'_>, page: &Page<Action>) -> Option<Html> {
    let scene = &shown.run.scene;
    let places = Places::of(&scene.layout)?;
    let nodes = own(&scene.view).nodes.iter().filter(|it| scene.layout.shows(it.node.index()));
    Some(html! {
        <g class="detectors">
            <g>{ for nodes.map(|it| node(shown, page, places, it)) }</g>
            { switch(page, places) }
        </g>
    })
}

/// Draws a node as a disc with the sign of its fault. Above the grid, a word names its state.
fn node(shown: &Shown<'_>, page: &Page<Action>, places: &Places, node: &NodeView) -> Html {
    let layout = &shown.run.scene.layout;
    let card = layout.card(node.node.index());
    let radius = card.width / 2.0;
    let (class, outage) = match node {
        NodeView { up: false, .. } => ("down", Some(Outage::Down)),
        NodeView { paused: true, .. } => ("paused", Some(Outage::Paused)),
        NodeView { works: false, .. } => ("stuck", Some(Outage::Stuck)),
        _ => ("running", None),
    };
    let room = places.truth.column(0, shown.run.session.names().servers).width - 4.0;
    let state = shown.language.detector_state(node, room > 140.0);
    let has_word = !places.subject.is_pair && width(&state) <= room * 1.1;
    let corner = Point::new(radius * 0.8, -radius * 0.8);
    let content = html! {
        <>
            <circle class="hit" r={tenths(radius + 4.0)} />
            <circle class="body" r={tenths(radius)} />
            { word("name middle", Point::new(0.0, 5.0), &node.name.to_string()) }
            <g>{ for outage.map(|outage| outage.badge(corner, 8.0)) }</g>
            if has_word {
                { fitted("state middle", Point::new(0.0, radius + 15.0), &state, room) }
            }
        </>
    };
    figure::node(shown, page, node.node, (classes!("detector-node", class), card.centre()), content)
}

/// Draws the switch between the pair and everyone.
fn switch(page: &Page<Action>, places: &Places) -> Html {
    let area = places.switch();
    let side = |is_pair: bool, area: Area| Side {
        text: page.language.detector_picture(is_pair).to_owned(),
        label: None,
        area,
        is_pressed: is_pair == places.subject.is_pair,
        action: Regard::ShowPair(is_pair).into(),
    };
    let first = Area { width: 60.0, ..area };
    let second = Area { left: area.left + first.width, width: area.width - first.width, ..area };
    let target = Area::around(area.centre(), (area.width, 42.0));
    let switch = Switch { class: "detector-switch", label: None, area, target };
    switch.draw(page, &[side(true, first), side(false, second)])
}
