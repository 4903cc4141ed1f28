//! The short lines of a card. The most important come first, because the others may not fit.

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::RoleView;
use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::labs::system::SystemView;
use lockstep_core::sim::process::NodeId;

use crate::shared::words::Language;

/// A text after its class in the style sheet.
pub(crate) type Toned = (&'static str, String);

/// A line on a card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Line {
    /// A text after its class in the style sheet.
    Text(&'static str, String),
    /// The number of columns, and the tiles.
    Tiles(u8, Vec<Toned>),
}

/// Tiles in as many lines as they need.
pub(super) fn tiles(columns: u8, all: &[Toned]) -> impl Iterator<Item = Line> {
    all.chunks(columns.into()).map(move |row| Line::Tiles(columns, row.to_vec()))
}

/// Nodes in a row, each once.
pub(super) fn listed(names: impl Iterator<Item = NodeName>) -> String {
    let mut all = Vec::new();
    for name in names.map(|name| name.to_string()) {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    all.join(" ")
}

/// A node, with the data for its card.
#[derive(Clone, Copy)]
pub(crate) struct Card<'a> {
    pub(crate) language: Language,
    pub(crate) view: &'a LabView,
    pub(crate) system: &'a SystemView,
    pub(crate) node: NodeId,
    pub(crate) name: NodeName,
}

impl Card<'_> {
    /// Returns the class of the card's frame. `how` is the node's condition.
    pub(crate) fn frame(&self, how: &str) -> &'static str {
        match (how, self.view.servers.get(self.node.index()).map(|server| server.role)) {
            ("down", _) => "is-down",
            ("paused", _) => "is-paused",
            (_, None) => "",
            (_, Some(RoleView::Leader)) => "leads",
            (_, Some(RoleView::Follower)) => "follows",
            (_, Some(_)) => "campaigns",
        }
    }

    /// Returns the lines of a machine or a shop in the row of a layer.
    pub(crate) fn cell(&self, lab: Lab, is_open: bool) -> Vec<Line> {
        let lines = match (self.view.servers.get(self.node.index()), lab) {
            (Some(server), Lab::Raft) => Some(self.raft(server)),
            (Some(server), Lab::Locks) => self.locks(server, is_open),
            (Some(_), Lab::Cache) => self.cache(is_open),
            (Some(_), Lab::Brokers) => self.queue(),
            (Some(_), _) => self.detectors(is_open),
            (None, Lab::Cache) if is_open => self.cache(true),
            (None, _) => self.errand(lab),
        };
        lines.unwrap_or_default()
    }
}
