//! The picture of the whole system: shops, machines, the store, workers and the post, and the line
//! of one order through them.

use lockstep_core::lab::{LabView, NodeName};
use lockstep_core::labs::system::SystemView;
use lockstep_core::labs::system::view::OrderView;
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::NodeId;

use crate::labs::system::journey::Journey;
use crate::labs::system::plan::{Plan, Shape};
use crate::labs::system::{geometry, orders, own};
use crate::labs::{Action, Shown};
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::Point;
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Item, group, list, path, translate};
use crate::shared::ui::Page;
use crate::shared::words::Language;
use crate::shared::words::number::{fraction, tenths};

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
pub(crate) fn picture(shown: &Shown<'_>, page: &Page<Action>) -> Item {
    let scene = &shown.run.scene;
    let Some(plan) = geometry::plan(&scene.layout) else { return Item::default() };
    let (view, system, order) = (&*scene.view, own(&scene.view), orders::featured(shown));
    let journey = order.and_then(|order| {
        let since_us = order.timing.since_us;
        // At a story's step and at a move's result, the ticket does not rest between two stations.
        let is_result = shown.run.beats().is_some_and(|beats| !beats.go_on_at(scene.moment));
        let rests = shown.is_still && (scene.layout.told || is_result);
        let has_arrived = rests && view.time_us > order.began_us;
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
    fn draw(&self) -> Item {
        let node = |(node, &(name, how)): (NodeId, &(NodeName, &'static str))| {
            let (outline, content) = match self.plan.spot(node.index()) {
                Some(spot) => (Outline::Card(spot.card), vec![self.party(node, (name, how), spot)]),
                None => (
                    Outline::Board(self.plan.machines[node.index()].front),
                    self.machine(node.index(), how),
                ),
            };
            let class =
                if matches!(outline, Outline::Board(_)) { "unit is-machine" } else { "unit" };
            let outage = Outage::of(how != "down", how == "paused");
            self.shown.node(self.page, Node::new(node, outline, outage), content).class(class)
        };
        let headings = (self.plan.shape != Shape::Miniature).then(|| self.headings());
        let nodes = list((0..).map(NodeId).zip(&self.system.shop.nodes).map(node));
        let band = self.shown.run.draws(Element::Logs).then(|| self.band());
        group("system", [headings.into(), nodes, band.into(), self.line()])
    }

    pub(super) fn is_upright(&self) -> bool {
        self.plan.shape == Shape::Columns
    }
}

/// Draws a path whose coordinates are relative to `at`.
pub(super) fn shape(class: &'static str, at: Point, zoom: f64, data: &'static str) -> Item {
    // Two factors give the zoom two decimals.
    let scale = format!("scale(.1)scale({})", tenths(10.0 * zoom));
    path(class, data).with("transform", translate(at) + &scale)
}
