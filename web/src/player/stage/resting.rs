//! Moves messages and the labels of faults off all text while the run stands still.
//!
//! Only the browser knows how wide a text is in the reader's font, so this measures the finished
//! drawing. It works for any lab's picture. The offsets are set on elements whose `transform` Yew
//! does not manage, and are removed before the next drawing.

use std::rc::Rc;

use lockstep_core::lab::view::MessageView;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::player::interventions::drag::in_drawing;
use crate::player::stage::message::{picture_box, translate, way};
use crate::shared::geometry::placement::{Obstacle, place};
use crate::shared::geometry::{Area, Lane, Layout, Point};
use crate::shared::run::Run;
use crate::shared::words::number::fraction;

/// The labels beside the icons of faulty links, partitions and disk writes.
const ICON_LABELS: &str = ":is(.links, .partition, .server) .beside-mark";
/// The shapes of the messages that have no label.
const BARE_SHAPES: &str = ".message [data-message] > g > .body";
/// The attribute of a message that is drawn without its label, which has found no free place.
const FOLDED: &str = "data-folded";
/// The buttons that float above the drawing.
const SWITCHES: &str = ".log-switch, .map-switch";
/// The small shapes that mean something.
const SIGNS: &str = ".ask-mark circle, :is(.entry, .log-row, .disk-tag) rect, .switch-track";
/// The icons on faulty links.
const ICONS: &str = ".links:not(.parted) .cut .stroke, .clog > [transform]";
/// The cards and discs of nodes. The whole system's messages fly across its cards.
const BODIES: &str = "[data-node]:not(.unit) :is(.body, .disc)";

/// The costs of covering these, as distances.
const TEXT_COST: f64 = 400.0;
const BODY_COST: f64 = 150.0;
const ICON_COST: f64 = 30.0;
/// The share of a text's box that is empty above its letters, and below them.
const LEADING: f64 = 0.14;
/// The depth to which an item may reach into a card or a disc.
const GRAZE: f64 = 2.0;

/// Returns the element that arranges the drawing around it. `divide` is the line of a partition.
pub(crate) fn arranger(run: &Run, divide: Option<Lane>) -> Html {
    let (view, layout) = (&run.scene.view, &run.scene.layout);
    let lane = |message: &MessageView| {
        let end_us = message.breaks_us.unwrap_or(message.due_us);
        let reach = fraction(message.sent_us, message.due_us, end_us);
        (message.name.to_string(), way(layout, divide, message).until(reach))
    };
    let lanes: Vec<_> = view.messages.iter().map(lane).collect();
    html! { <Arranger layout={Rc::clone(layout)} {lanes} /> }
}

#[derive(Clone, Debug, Properties)]
struct Props {
    layout: Rc<Layout>,
    /// The name of each message, and the part of its lane that it will fly.
    lanes: Vec<(String, Lane)>,
}

impl PartialEq for Props {
    /// Reports a change every time, because any part of the drawing may have changed.
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
fn Arranger(props: &Props) -> Html {
    let anchor = use_node_ref();
    use_effect({
        let (anchor, props) = (anchor.clone(), props.clone());
        move || {
            let stage = anchor.cast::<Element>().and_then(|it| it.closest("svg").ok()?);
            let changed = stage.map(|stage| arrange(&stage, &props)).unwrap_or_default();
            move || changed.iter().for_each(restore)
        }
    });
    html! { <g ref={anchor} /> }
}

fn all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = root.query_selector_all(selector) else { return Vec::new() };
    (0..list.length()).filter_map(|nth| Some(list.item(nth)?.unchecked_into())).collect()
}

/// A message or label that can be moved.
struct Item {
    element: Element,
    area: Area,
    lane: Option<Lane>,
}

/// Converts the browser's measurements to the units of the drawing.
struct Gauge<'a> {
    layout: &'a Layout,
    /// The stage's left, top, width and height in the window.
    frame: [f64; 4],
}

impl Gauge<'_> {
    /// Returns the area of an element, if it is displayed.
    fn area(&self, element: &Element) -> Option<Area> {
        let rect = element.get_bounding_client_rect();
        let [start, end] = [(rect.left(), rect.top()), (rect.right(), rect.bottom())]
            .map(|(x, y)| in_drawing(self.layout, self.frame, x, y));
        let area = Area::new(start.x, start.y, end.x - start.x, end.y - start.y);
        (area.width + area.height > 0.0).then_some(area)
    }

    /// Lists the elements below `root` that match a selector, as obstacles.
    fn obstacles(&self, root: &Element, selector: &str, cost: f64) -> Vec<Obstacle> {
        let obstacle = |element: &Element| {
            let (area, tag) = (self.area(element)?, element.tag_name());
            let (across, down) = match tag.as_str() {
                "text" => (0.0, LEADING * area.height),
                _ if area.width.min(area.height) > 10.0 * GRAZE => (GRAZE, GRAZE),
                _ => (0.0, 0.0),
            };
            let size = (area.width - 2.0 * across, area.height - 2.0 * down);
            let area = Area::around(area.centre(), size);
            Some(Obstacle { area, is_round: tag == "circle", cost })
        };
        all(root, selector).iter().filter_map(obstacle).collect()
    }

    /// Measures a message by its `outline`: the pill of its label, or else its shape.
    fn message(&self, outline: &Element, lanes: &[(String, Lane)]) -> Option<Item> {
        let shape = outline.closest("[data-message]").ok()??;
        let name = shape.get_attribute("data-message")?;
        let lane = lanes.iter().find(|(other, _)| *other == name).map(|(_, lane)| *lane);
        let badge = shape.query_selector(".badge").ok()?.and_then(|it| self.area(&it));
        let area = self.area(outline)?;
        let area = badge.map_or(area, |badge| area.union(badge));
        Some(Item { element: shape.parent_element()?, area, lane })
    }
}

impl Item {
    fn move_to(&self, placed: Area) {
        let offset = Point::new(placed.left - self.area.left, placed.top - self.area.top);
        // Setting an attribute fails only for an invalid name.
        let _ = self.element.set_attribute("transform", &translate(offset));
    }
}

/// Moves the items that cover something. Returns the elements that it has changed.
fn arrange(stage: &Element, Props { layout, lanes }: &Props) -> Vec<Element> {
    let (labels, pills) = (all(stage, ICON_LABELS), all(stage, ".pill-body"));
    let mut shapes = all(stage, BARE_SHAPES);
    if labels.is_empty() && pills.is_empty() && shapes.is_empty() {
        return Vec::new();
    }
    let gauge = Gauge { layout, frame: picture_box(stage) };
    let room = stage.closest(".room").ok().flatten();
    let texts = format!("text:not({ICON_LABELS}, .message *), {SWITCHES}");
    let mut obstacles = gauge.obstacles(stage, BODIES, BODY_COST);
    let bodies = obstacles.len();
    obstacles.extend(gauge.obstacles(room.as_ref().unwrap_or(stage), &texts, TEXT_COST));
    obstacles.extend(gauge.obstacles(stage, SIGNS, BODY_COST));
    obstacles.extend(gauge.obstacles(stage, ICONS, ICON_COST));

    // Nothing is moved until all has been measured, or the browser would lay out again each time.
    let bounds = Area::new(0.0, 0.0, layout.width, layout.height);
    let (mut places, mut changed) = (Vec::new(), Vec::new());
    let label = |element: Element| Some(Item { area: gauge.area(&element)?, element, lane: None });
    let pills = pills.iter().filter_map(|pill| gauge.message(pill, lanes));
    for item in labels.into_iter().filter_map(label).chain(pills) {
        let area = place(item.area, item.lane, &obstacles, bounds);
        let is_harmful = obstacles.iter().any(|it| it.cost >= BODY_COST && it.is_covered_by(area));
        if is_harmful && item.lane.is_some() {
            let _ = item.element.set_attribute(FOLDED, "");
            shapes.extend(all(&item.element, ".body"));
            changed.push(item.element);
        } else {
            obstacles.push(Obstacle { area, is_round: false, cost: TEXT_COST });
            places.push((item, area));
        }
    }
    // A message without a label hides nothing on an empty part of a card.
    obstacles[..bodies].iter_mut().for_each(|body| body.cost = ICON_COST);
    for item in shapes.iter().filter_map(|shape| gauge.message(shape, lanes)) {
        let area = place(item.area, item.lane, &obstacles, bounds);
        places.push((item, area));
    }
    for (item, area) in places.into_iter().filter(|(item, area)| item.area != *area) {
        item.move_to(area);
        changed.push(item.element);
    }
    changed
}

/// Undoes the changes to an element.
fn restore(element: &Element) {
    for name in ["transform", FOLDED] {
        let _ = element.remove_attribute(name);
    }
}
