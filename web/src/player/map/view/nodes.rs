//! The nodes on the map. The stage draws Raft's servers; every other node is a small card.

use lockstep_core::check::LaneState;
use lockstep_core::lab::session::Lane;
use lockstep_core::lab::{NodeName, Session};
use lockstep_core::sim::process::NodeId;

use crate::player::interventions::{Interventions, condition};
use crate::player::map::view::Drawn;
use crate::player::map::view::labels::Labels;
use crate::player::stage::client;
use crate::player::stage::node::{Node, Outline};
use crate::player::stage::server::{self, Label};
use crate::shared::geometry::{Area, LABEL_DROP, Point};
use crate::shared::picture::signs::{Lead, Outage};
use crate::shared::picture::{Font, Item, fitted, list};
use crate::shared::ui::icons::state_class;
use crate::shared::words::words;

/// Reduces each server's label to its role, if its details would cover something.
pub(super) fn shorten_roles(drawn: &Drawn<'_>, roles: &mut [Label], labels: &mut Labels) {
    let (scene, language) = (&drawn.run.scene, drawn.page.language);
    for (role, server) in roles.iter_mut().zip(&scene.view.servers) {
        let node = server.node.index();
        let at = scene.layout.place(node);
        let middle = Point::new(at.x, at.y + scene.layout.radius + LABEL_DROP - 4.0);
        let alone = drawn.chart.sites.iter().find(|site| site.nodes == [node]);
        let area = Area::around(middle, (Font::BOLD.width(&role.text), 14.0));
        if !labels.take(area, alone.map(|site| site.area)) {
            language.lane_state(server::state(server)).clone_into(&mut role.text);
        }
    }
}

/// Draws the cards.
pub(super) fn cards(drawn: &Drawn<'_>, interventions: &Interventions) -> Item {
    let Drawn { run, page, .. } = drawn;
    let (layout, lanes) = (&run.scene.layout, run.session.lanes(run.aspect()));
    let size = (layout.card_width, layout.card_height);
    let card = |(node, name): (NodeId, NodeName)| {
        let (state, status) = status(drawn, node, &lanes[node.index()]);
        let outage = Outage::of(state != LaneState::Down, state == LaneState::Paused);
        let outline = Outline::Card(Area::around(Point::ORIGIN, size));
        let lead = (state == LaneState::Leader).then_some(Lead::Current);
        let line = |class, y, font, forms: &[&str]| {
            fitted(class, Point::new(0.0, y), font, forms, size.0 - 4.0)
        };
        // A card that stands apart from its place's name repeats that name.
        let site = drawn.chart.sites.iter().find(|site| site.nodes.contains(&node.index()));
        let place = site.filter(|site| site.title.is_none()).and_then(|site| site.place);
        let placed =
            format!("{name} {}", place.map(|it| page.language.place(it)).unwrap_or_default());
        let lines = [
            line("name", -8.0, Font::BOLD, &[&placed, &name.to_string()]),
            line("state", 8.0, Font::PLAIN, &[&status]),
        ];
        Node { id: node, outline, outage, lead }
            .draw(run, interventions, page, lines)
            .class("map-card")
            .class((state != LaneState::Client).then(|| state_class(state)))
            .at(layout.place(node.index()))
    };
    list(run.session.names().nodes().skip(layout.server_count()).map(card))
}

/// Returns a node's state, and a few words about it.
fn status(drawn: &Drawn<'_>, node: NodeId, lane: &Lane<'_>) -> (LaneState, String) {
    let (scene, language) = (&drawn.run.scene, drawn.page.language);
    let declared = scene.view.declared().and_then(|it| it.nodes.iter().find(|it| it.node == node));
    let client = scene.view.clients.iter().find(|client| client.node == node);
    let state = match (condition(&scene.view, node), declared, client) {
        ((false, _), ..) => LaneState::Down,
        ((_, true), ..) => LaneState::Paused,
        (_, _, Some(client)) => {
            let [operation, answer] = client::lines(language, client);
            let short = client.last.as_ref().map(|last| server::short_operation(&last.operation));
            let text = format!("{} {answer}", short.unwrap_or(operation));
            let fits = Font::PLAIN.fits(&text, scene.layout.card_width - 4.0);
            return (LaneState::Client, if fits { text } else { answer });
        }
        (_, Some(declared), _) => {
            let text = words(scene.lab).term(language, declared.state.name);
            return (declared.state.look.lane_state(), text.to_owned());
        }
        _ => state_at_cursor(&drawn.run.session, lane),
    };
    (state, language.lane_state(state).to_owned())
}

/// Returns the state that a node's lane on the timeline has at the cursor.
fn state_at_cursor(session: &Session, lane: &Lane<'_>) -> LaneState {
    let begun = lane.bands.partition_point(|band| band.step <= session.steps());
    lane.bands[..begun].last().map_or(LaneState::Idle, Lane::state)
}
