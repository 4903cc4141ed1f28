//! The layouts of the whole system and of its layers, and the lanes of its messages and links.

use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Lab, Names, NodeName, Session};
use lockstep_core::labs::system::timing::Stage;

use crate::labs::queue::ring;
use crate::labs::system::layers;
use crate::labs::system::plan::Plan;
use crate::shared::geometry::{Area, Form, Lane, Layout, Point, Room, STAGES};
use crate::shared::table::Own;
use crate::shared::words::number::whole;

/// The distance from one line of text to the next.
pub(super) const LINE: f64 = 14.0;
/// The size of the pictures on a phone, relative to that in other labs. It gives a layer room
/// for the footer, and the whole picture the same scale. In 360 × 340 pixels, text has 10.
pub(super) const ENLARGED: f64 = 12.0 / 11.0;
/// The length of the line that stands for a link to the store.
const STORE_LINK: f64 = 44.0;

/// Returns the plan of the whole picture, or `None` while a layer is shown alone.
pub(super) fn plan(layout: &Layout) -> Option<&Plan> {
    layout.own.as_ref()?.get()
}

/// Lays out the whole picture.
pub(super) fn whole_system(names: Names, room: Room, told: bool) -> Layout {
    let plan = Plan::new(names, room, told);
    Layout {
        width: plan.size.0,
        height: plan.size.1,
        told,
        others: plan.cards().map(Area::card).collect(),
        speakers: Some(names.count().into()),
        lab: Lab::System,
        own: Some(Own::new(plan)),
        ..Layout::frame(names.servers, room.form)
    }
}

/// Returns the height of the footer below a layer, except on a phone.
const fn fixed_footer(form: Form) -> Option<f64> {
    match form {
        Form::Wide => Some(22.0),
        Form::Narrow => None,
    }
}

/// Returns the place of the footer, if a layer is shown alone.
pub(super) fn footer(layout: &Layout) -> Option<Area> {
    let height = fixed_footer(layout.form).unwrap_or(layout.height * (1.0 - 1.0 / ENLARGED));
    let area = Area::new(2.0, layout.height - height, layout.width - 4.0, height);
    (layout.lab != Lab::System).then_some(area)
}

/// Lays out a layer as in its own lab, with room for the footer. `shown` is the layer's present
/// layout, whose picture is kept.
pub(super) fn alone(
    session: &Session,
    room: Room,
    told: bool,
    lab: Lab,
    shown: Option<&Layout>,
) -> Layout {
    let names = session.names();
    let footer = fixed_footer(room.form);
    // A unit is about 5/4 of a pixel.
    let footer_px = u32::try_from(whole(footer.unwrap_or(0.0) * 1.25)).unwrap_or(0);
    let size_px = room.size_px.map(|[width, height]| [width, height.saturating_sub(footer_px)]);
    let (room, stage) = (Room { size_px, ..room }, STAGES.of(lab));
    let layout = match lab {
        Lab::Raft => Layout::of_raft_layer(names.servers, room, told),
        Lab::Queue if !shown.is_some_and(ring::is_shown) => Layout::of_queue(
            Names { clients: names.clients - names.producers, ..names },
            room,
            told,
        ),
        _ if let Some(shown) = shown => stage.resized(session, shown, room),
        _ if told => stage.told_layout(session, room),
        _ => stage.layout(session, room),
    };
    let homes = usize::from(names.homes).min(layout.bodies());
    let colocated = if lab == Lab::Cache { homes } else { layout.colocated };
    let height = footer.map_or(layout.height * ENLARGED, |footer| layout.height + footer);
    Layout { height, colocated, ..layout }
}

/// Returns the lane of a message, which joins the parts of its layer. Between two machines it is
/// an arc, on a side of its own for each direction.
pub(super) fn way(layout: &Layout, message: &MessageView) -> Option<Lane> {
    let plan = plan(layout)?;
    let is_sale = [message.from, message.to].contains(&NodeName::Store);
    let junction = match layers::of(message) {
        Lab::Locks => plan.junction(if is_sale { Stage::Sale } else { Stage::Lock }),
        Lab::Cache => plan.junction(Stage::Price),
        // The order goes on from the last junction.
        _ => plan.junction(Stage::Sale),
    };
    let end = |(node, name): (usize, NodeName)| match (plan.machines.get(node), layers::of(message))
    {
        // A shop's messages leave where its order is.
        _ if let (NodeName::Client(_), Some(junction)) = (name, junction) => junction,
        (Some(machine), Lab::Raft) if message.entries > 0 && machine.log.width > 0.0 => {
            machine.log.centre()
        }
        (Some(_), Lab::Raft) if message.entries > 0 => plan.station(Stage::Lock, node),
        (Some(machine), Lab::Raft | Lab::Detectors) => machine.ring.centre(),
        (_, Lab::Cache) => plan.station(Stage::Price, node),
        (_, Lab::Queue) => plan.station(Stage::Queue, node),
        _ => plan.station(Stage::Lock, node),
    };
    let nodes = [message.id.from.index(), message.id.to.index()];
    let [from, to] = [(nodes[0], message.from), (nodes[1], message.to)].map(end);
    let [start, goal] = [from, to].map(|point| plan.split(point));
    let via = match nodes.map(|node| node < plan.machines.len()) {
        [true, true] => {
            let side = if nodes[0] < nodes[1] { 40.0 } else { 75.0 };
            plan.point(start.0 - side, f64::midpoint(start.1, goal.1))
        }
        [true, false] => plan.point(goal.0, start.1),
        [false, true] => plan.point(start.0, goal.1),
        [false, false] => from.towards(to, 0.5),
    };
    Some(Lane { from, to, via: Some(via) })
}

/// Returns a link, which all layers share. It runs outside the cards, so that its marks can be seen
/// and tapped.
pub(super) fn link(layout: &Layout, from: usize, to: usize) -> Option<Lane> {
    let plan = plan(layout)?;
    let (low, high) = (from.min(to), from.max(to));
    let edges = |card: Area| {
        let corner = plan.split(Point::new(card.left, card.top)).0;
        let (middle, across) = plan.split(card.centre());
        [corner, 2.0 * middle - corner].map(|along| plan.point(along, across))
    };
    let lane = match (plan.machines.get(low), plan.spot(high)) {
        (Some(machine), None) => {
            let [from, to] = [machine, plan.machines.get(high)?].map(|it| edges(it.front)[0]);
            let (along, across) = plan.split(from.towards(to, 0.5));
            Lane {
                from,
                to,
                via: Some(plan.point(along - 18.0 - from.distance(to) / 12.0, across)),
            }
        }
        (Some(machine), Some(spot)) => {
            let [before, after] = edges(machine.front);
            let is_shop = plan.split(spot.port).0 < plan.split(before).0;
            let start = match (is_shop, spot == plan.store()) {
                (true, _) => before,
                (_, true) => after,
                _ => edges(machine.back)[1],
            };
            Lane::straight(start, spot.port)
        }
        // The whole way to the store would lie under the machines.
        (None, Some(spot)) if spot == plan.store() => {
            let end = Point::new(spot.card.left, spot.card.centre().y);
            Lane::straight(Point::new(end.x - STORE_LINK, end.y), end)
        }
        _ => return None,
    };
    Some(if from < to { lane } else { Lane { from: lane.to, to: lane.from, ..lane } })
}
