//! The nodes in the ring's picture: a row for each broker, and a small card for every other node.

use lockstep_core::labs::queue::view::BrokerView;
use lockstep_core::sim::process::NodeId;
use yew::classes;

use super::Picture;
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, fitted, group, hit, list, text, title};

impl Picture<'_> {
    /// Draws all nodes, and the brokers' buttons.
    pub(super) fn rows(&self) -> Item {
        let others = self.view.nodes().skip(self.view.brokers.len());
        let others = others.filter(|other| self.shown.run.scene.layout.shows(other.0.index()));
        let brokers = list(self.view.brokers.iter().map(|broker| self.row(broker)));
        list([brokers, list(others.map(|other| self.card(other)))])
    }

    /// Draws a broker's disc, its number of messages, and its button.
    fn row(&self, broker: &BrokerView) -> Item {
        let (places, node) = (self.places, broker.node);
        let (at, shelves) = (places.disc(node.0), places.shelves());
        let has_gained = self.change.is_some_and(|change| change.balances[node.index()].0 > 0);
        let load = self.load(node.0);
        let state = self.page.language.ring_broker(broker);
        let is_empty = load == 0 && !self.has_bars();
        let content = [
            hit(Area::around(Point::ORIGIN, (42.0, places.pitch))),
            title(self.page.language.ring_broker_title(broker)),
            text("on-body", Point::ORIGIN, Font::BOLD, &broker.name.to_string()),
        ];
        let disc =
            Node::new(node, Outline::Disc(places.radius()), Outage::of(broker.up, broker.paused));
        let class = classes!("ring-disc", self.hue(node), (!broker.member).then_some("is-outside"));
        let tone = if broker.up { "state" } else { "state is-down" };
        let state = text(tone, Point::new(shelves.left, at.y), Font::PLAIN.start(), state);
        let count =
            text("load", Point::new(shelves.right() + 18.0, at.y), Font::BOLD, &load.to_string());
        let parts = [
            self.shown.node(self.page, disc, content).class(class).at(at),
            is_empty.then_some(state).into(),
            (load > 0 || broker.member && broker.up).then_some(count).into(),
            self.membership_button(broker).into(),
        ];
        group(classes!("ring-row", (has_gained && broker.member).then_some("is-moved")), parts)
    }

    /// Draws a node that is not a broker, with its role if there is room.
    fn card(&self, (node, up, paused): (NodeId, bool, bool)) -> Item {
        let run = self.shown.run;
        let (area, name) = (run.scene.layout.card(node.index()), run.session.names().name(node));
        let role = self.page.language.ring_role(self.view, node);
        let (name, outage) = (self.page.language.node_label(name), Outage::of(up, paused));
        // The badge of an outage takes the right end.
        let room = area.width - if outage.is_some() { 12.0 } else { 0.0 };
        let (at, long) = (Area { width: room, ..area }.centre(), format!("{name} {role}"));
        let words = fitted("", at, Font::PLAIN, &[&long, &name], room);
        self.shown
            .node(self.page, Node::new(node, Outline::Card(area), outage), [words])
            .class("ring-card")
    }
}
