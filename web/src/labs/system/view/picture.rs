//! The picture of the whole system: shops, machines, the store, workers and the post, and the line
//! of one order through them.

use lockstep_core::lab::{LabView, NodeName};
use lockstep_core::labs::system::SystemView;
use lockstep_core::labs::system::view::OrderView;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::shared::picture::Font;
use crate::labs::figure;
use crate::labs::system::journey::Journey;
use crate::labs::system::plan::{Plan, Shape};
use crate::labs::system::{geometry, orders, own};
use crate::labs::{Action, Shown};
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::Page;
use crate::shared::words::Language;
use crate::shared::words::number::{fraction, real, tenths};

/// The time in which the ticket travels to its next station, in microseconds. A message takes about
/// as long.
const TRAVEL_US: u64 = 4_000;

/// The inputs of the picture's parts.
pub(super) struct Picture<'a> {
    pub(super) shown: &'a Shown<'a>,
    pub(super) page: &'a Page<Action>,
    pub(super) language: Language,
    pub(super) plan: &'a Plan,
    pub(super) view: &'a LabView,
    pub(super) system: &'a SystemView,
    /// The order whose line is drawn.
    pub(super) order: Option<&'a OrderView>,
    pub(super) journey: Option<Journey>,
    /// The index of that order's item, or else of the first item.
    pub(super) item: usize,
}

/// Draws the whole picture.
pub(crate) fn picture(shown: &Shown<'_>, page: &Page<Action>) -> Html {
    let scene = &shown.run.scene;
    let Some(plan) = geometry::plan(&scene.layout) else { return Html::default() };
    let (view, system, order) = (&*scene.view, own(&scene.view), orders::featured(shown));
    let journey = order.and_then(|order| {
        let since_us = order.timing.since_us;
        // At a story's step, the ticket does not rest between two stations.
        let has_arrived = shown.is_still && scene.layout.told && view.time_us > order.began_us;
        let progress = fraction(since_us, since_us + TRAVEL_US, view.time_us);
        let shop = shown.run.session.names().id(order.shop)?.index();
        Some(Journey::of(plan, (system, order), shop, if has_arrived { 1.0 } else { progress }))
    });
    let name = order.and_then(|order| order.item.as_ref());
    let item = system.shop.stock.iter().position(|item| Some(&item.name) == name).unwrap_or(0);
    let language = page.language;
    Picture { shown, page, language, plan, view, system, order, journey, item }.draw()
}

impl Picture<'_> {
    fn draw(&self) -> Html {
        let node = |(node, &(name, how)): (NodeId, &(NodeName, &'static str))| {
            let content = match self.plan.spot(node.index()) {
                Some(spot) => self.party(node, (name, how), spot),
                None => self.machine(node.index(), how),
            };
            let condition = match how {
                "down" => "is-down",
                "paused" => "is-paused",
                "cut off" => "is-cut-off",
                _ => "",
            };
            let place = (classes!("unit", condition), Point::new(0.0, 0.0));
            figure::node(self.shown, self.page, node, place, content)
        };
        let is_miniature = self.plan.shape == Shape::Miniature;
        html! {
            <g class={classes!("system", is_miniature.then_some("is-miniature"))}>
                <pattern id="system-hatch" width="9" height="9" patternUnits="userSpaceOnUse">
                    <path class="hatch" d="M-1 10L10-1" />
                </pattern>
                <g>{ for (!is_miniature).then(|| self.headings()) }</g>
                <g>{ for (0..).map(NodeId).zip(&self.system.shop.nodes).map(node) }</g>
                { self.band() }
                { self.line() }
            </g>
        }
    }

    pub(super) fn is_upright(&self) -> bool {
        self.plan.shape == Shape::Columns
    }

    /// Draws a text, unless the picture is a miniature or there is no room.
    pub(super) fn text(&self, class: &str, at: Point, said: &str, room: f64) -> Html {
        self.two_tones(class, at, (said, "", ""), room)
    }

    /// Draws a text like [`Self::text`]. Its second part has a class of its own.
    pub(super) fn two_tones(
        &self,
        class: &str,
        at: Point,
        said: (&str, &'static str, &str),
        room: f64,
    ) -> Html {
        let is_empty = said.0.is_empty() && said.2.is_empty();
        if self.plan.shape == Shape::Miniature || room <= 0.0 || is_empty {
            return Html::default();
        }
        text(class, at, said, room)
    }

    /// Draws the label below a machine's part, if there is room for labels.
    pub(super) fn label(&self, class: &str, part: Area, said: &str) -> Html {
        let room = if self.plan.has_labels { part.width } else { 0.0 };
        self.text(class, Point::new(part.middle(), part.bottom() + 13.0), said, room)
    }
}

/// Estimates the width of a text in the type of its class.
pub(super) fn width(class: &str, said: &str) -> f64 {
    let size = match class {
        _ if class.contains("is-large") => 1.3,
        _ if class.contains("is-bold") => 1.03,
        _ => 0.94,
    };
    size * (Font::BOLD.width(said) - 3.0 * real(said.matches('·').count() as u64))
}

/// Draws a text of two parts, of which the second has the class `tone`. A text that is wider than
/// `room` is squeezed. A trailing space keeps words apart for screen readers.
pub(super) fn text(
    class: &str,
    at: Point,
    (first, tone, second): (&str, &'static str, &str),
    room: f64,
) -> Html {
    let widths = [width(class, first), width(tone, second)];
    let squeeze = room / (widths[0] + widths[1]);
    let draw = |class: String, x: f64, width: f64, content: Html| {
        let length = (squeeze < 1.0).then(|| tenths(width * squeeze));
        let adjust = length.is_some().then_some("spacingAndGlyphs");
        html! {
            <text {class} x={tenths(x)} y={tenths(at.y)} lengthAdjust={adjust} textLength={length}>
                { content }
            </text>
        }
    };
    let rest = format!("{second} ");
    if second.is_empty() {
        draw(class.to_owned(), at.x, widths[0], format!("{first} ").into())
    } else if squeeze < 1.0 {
        // Browsers differ in how they squeeze a text with a `tspan`.
        let x = at.x + widths[0] * squeeze + 3.0;
        let second = draw(format!("at-start {tone}"), x, widths[1] - 3.0, rest.into());
        html! { <>{ draw(class.to_owned(), at.x, widths[0], first.into()) }{ second }</> }
    } else {
        draw(
            class.to_owned(),
            at.x,
            0.0,
            html! { <>{ first }<tspan class={tone}>{ rest }</tspan></> },
        )
    }
}

pub(super) fn disc(class: &'static str, at: Point, radius: f64) -> Html {
    html! { <circle {class} cx={tenths(at.x)} cy={tenths(at.y)} r={tenths(radius)} /> }
}

/// Draws a path whose coordinates are relative to `at`.
pub(super) fn shape(class: &'static str, at: Point, zoom: f64, path: &'static str) -> Html {
    // Two factors give the zoom two decimals.
    let transform = format!("{}scale(.1)scale({})", translate(at), tenths(10.0 * zoom));
    html! { <path {class} {transform} d={path} /> }
}

/// Returns the point on the baseline of a text that is centred on `middle`.
pub(super) fn baseline(middle: Point) -> Point {
    Point::new(middle.x, middle.y + 4.3)
}
