//! Turns a picture into SVG.

use std::rc::Rc;

use yew::prelude::*;
use yew::virtual_dom::{VChild, VNode};

use crate::shared::geometry::Point;
use crate::shared::geometry::font::Anchor;
use crate::shared::picture::item::{Handlers, Item, Role, Shape};
use crate::shared::words::number::tenths;

/// The distance from the middle of a line of text to its baseline.
const DROP_EM: f64 = 0.35;

/// Draws an item. A node or a message that has not changed since the last frame is skipped.
pub(crate) fn svg(mut item: Item) -> Html {
    match item.role {
        Role::Node(_) | Role::Message(_) => {
            let key = item.key.take();
            VChild::<Unchanged>::new(Props { item }, key).into()
        }
        Role::LeftOut => Html::default(),
        _ => element(item),
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    item: Item,
}

#[component]
fn Unchanged(props: &Props) -> Html {
    element(props.item.clone())
}

fn element(Item { shape, class, key, origin, attributes, handlers, .. }: Item) -> Html {
    let transform = origin.map(translate);
    let mut drawn = match shape {
        Shape::Nothing => Html::default(),
        Shape::Raw(markup) => html! { <g {class} {transform}>{ markup }</g> },
        Shape::Title(text) => html! { <title>{ text }</title> },
        Shape::Group(items) => match handlers.map(|it| *it) {
            None => html! { <g {class} {transform}>{ children(items) }</g> },
            Some(Handlers { click, key, menu, over, out, .. }) => html! {
                <g
                    {class}
                    {transform}
                    onclick={click}
                    onkeydown={key}
                    oncontextmenu={menu}
                    onpointerover={over}
                    onpointerout={out}
                >
                    { children(items) }
                </g>
            },
        },
        Shape::Rect(area, radius) => {
            let [x, y, width, height, rx] =
                [area.left, area.top, area.width, area.height, radius].map(tenths);
            html! { <rect {class} {transform} {x} {y} {width} {height} {rx} /> }
        }
        Shape::Disc(centre, radius) => {
            let [cx, cy, r] = [centre.x, centre.y, radius].map(tenths);
            html! { <circle {class} {transform} {cx} {cy} {r} /> }
        }
        Shape::Path(d, _) => html! { <path {class} {transform} {d} /> },
        Shape::Text(line, at, font) => html! {
            <text
                {class}
                {transform}
                x={tenths(at.x)}
                y={tenths(at.y + DROP_EM * font.size)}
                font-size={tenths(font.size)}
                font-weight={if font.is_bold { "650" } else { "400" }}
                text-anchor={match font.anchor {
                    Anchor::Start => "start",
                    Anchor::Middle => "middle",
                    Anchor::End => "end",
                }}
            >
                // The space keeps the words of two texts apart for screen readers.
                { line + " " }
            </text>
        },
    };
    if let VNode::VTag(tag) = &mut drawn {
        let tag = Rc::get_mut(tag).expect("the tag is new");
        tag.key = key;
        attributes.into_iter().for_each(|(name, value)| tag.add_attribute(name, value));
    }
    drawn
}

/// Draws the items of a group. Without keys, an empty item keeps the place of what may come. With
/// keys it is dropped, because Yew matches by keys only if every child has one.
fn children(mut items: Vec<Item>) -> Html {
    let is_empty = |item: &Item| matches!(item.shape, Shape::Nothing) || item.role == Role::LeftOut;
    if items.iter().all(|item| item.key.is_some() || is_empty(item)) {
        items.retain(|item| !is_empty(item));
    }
    items.into_iter().map(svg).collect()
}

/// Returns the SVG transform that moves the origin to `at`.
pub(crate) fn translate(at: Point) -> String {
    format!("translate({} {})", tenths(at.x), tenths(at.y))
}
