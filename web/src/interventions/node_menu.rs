//! The menu at a node: the interventions that apply to it now.

use yew::prelude::*;

use crate::geometry::{Area, Form, Layout};
use crate::interventions::view::{Offer, offered};
use crate::interventions::{Action, Command, Interventions, Tool, condition, leads};
use crate::run::{Run, Selection};
use crate::ui::Page;
use crate::words::number::{real, tenths};

/// The width of a button with its gap, in units of the drawing.
const CELL_WIDTH: f64 = 86.0;
/// The menu's padding and border, both sides together.
const FRAME: f64 = 6.0;
/// The distance between the menu and its node.
const GAP: f64 = 8.0;

/// Draws the menu, if a node's is open.
pub(crate) fn menu(
    interventions: &Interventions,
    run: &Run,
    page: &Page<Action>,
    offer: impl Fn(Command) -> Offer,
) -> Option<Html> {
    let node = interventions.node_menu?;
    let (view, layout) = (&run.scene.view, &run.scene.layout);
    let is_shown = run.selection == Some(Selection::Node(node))
        && interventions.tool == Tool::None
        && node.index() < layout.bodies();
    if !is_shown {
        return None;
    }
    let is_leader = view.servers.get(node.index()).is_some_and(leads);
    let commands = Command::OF_NODES.iter().chain(Command::OF_LEADERS.iter().filter(|_| is_leader));
    let offers = commands.map(|command| offer(*command)).filter(|offer| offer.reason.is_none());
    let offers: Vec<Offer> = offers.collect();
    if offers.is_empty() {
        return None;
    }
    // A long label takes two cells.
    let is_long = |offer: &Offer| matches!(offer.command, Command::Transfer | Command::Lie);
    let cells = offers.iter().map(|offer| 1 + u64::from(is_long(offer))).sum();
    let area = place(layout, node.index(), size(layout.form, cells));
    let resumes = condition(view, node) == (true, true);
    Some(html! {
        <foreignObject
            key="node-menu"
            x={tenths(area.left)}
            y={tenths(area.top)}
            width={tenths(area.width)}
            height={tenths(area.height)}
        >
            <div
                xmlns="http://www.w3.org/1999/xhtml"
                class="menu node-menu"
                role="group"
                aria-label={run.session.names().name(node).to_string()}
            >
                { for offers.iter().map(|offer| offered(page, *offer, resumes)) }
            </div>
        </foreignObject>
    })
}

/// Returns the width and height of a menu with this many cells. A phone gets taller buttons.
fn size(form: Form, cells: u64) -> (f64, f64) {
    let (columns, cell_height) = match form {
        Form::Wide => (cells.div_ceil(2).max(3), 34.0),
        Form::Narrow => (3, 52.0),
    };
    let columns = columns.min(cells);
    (real(columns) * CELL_WIDTH + FRAME, real(cells.div_ceil(columns)) * cell_height + FRAME)
}

/// Places the menu inside the drawing, on the side of its node where it hides least.
fn place(layout: &Layout, node: usize, (width, height): (f64, f64)) -> Area {
    let (card, centre) = (layout.card(node), layout.place(node));
    let (left, right) = (card.left - GAP - width, card.left + card.width + GAP);
    let (above, below) = (card.top - GAP - height, card.bottom() + GAP);
    let (middle, level) = (centre.x - width / 2.0, centre.y - height / 2.0);
    let corners = [
        (middle, below),
        (middle, above),
        (right, level),
        (left, level),
        (card.left, below),
        (card.left + card.width - width, below),
        (card.left, above),
        (card.left + card.width - width, above),
    ];
    let areas = corners.map(|(left, top)| {
        let left = left.min(layout.width - width).max(0.0);
        Area::new(left, top.min(layout.height - height).max(0.0), width, height)
    });
    // Covering the node itself is worst: a second click there would press a button.
    let cost = |area: &Area| -> f64 {
        let weight = |other| if other == node { 20.0 } else { 1.0 };
        (0..layout.bodies()).map(|other| weight(other) * overlap(*area, layout.card(other))).sum()
    };
    let cheaper = |best: Area, other: Area| if cost(&other) < cost(&best) { other } else { best };
    areas.into_iter().fold(areas[0], cheaper)
}

/// Returns the surface that two areas share.
fn overlap(one: Area, other: Area) -> f64 {
    let right = (one.left + one.width).min(other.left + other.width);
    let across = right - one.left.max(other.left);
    let along = one.bottom().min(other.bottom()) - one.top.max(other.top);
    across.max(0.0) * along.max(0.0)
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use super::*;
    use crate::app::action::{Action, Open};
    use crate::app::update::tests::{act, page};

    #[test]
    fn a_menu_stays_in_the_drawing_and_off_the_centre_of_its_node() {
        for lab in Lab::ALL {
            let mut model = page();
            act(&mut model, [Action::Open(Open::Lab(lab))]);
            let layout = &model.run.scene.layout;
            for node in 0..layout.bodies() {
                let area =
                    place(layout, node, size(layout.form, if lab.can_lie() { 11 } else { 9 }));
                let drawing = Area::new(0.0, 0.0, layout.width, layout.height);
                assert!(overlap(area, drawing) > area.width * area.height - 0.1, "{lab:?} {node}");
                let centre = Area::around(layout.place(node), (20.0, 20.0));
                assert!(overlap(area, centre) < 0.1, "{lab:?} {node}");
            }
        }
    }
}
