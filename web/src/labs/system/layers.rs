//! Assigns the whole system's messages and lanes to its layers.

use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::view::kind::MessageKind;
use lockstep_core::lab::{Lab, LabView, NodeName};
use lockstep_core::labs::cache::messages::CoherenceView;
use lockstep_core::labs::detectors::messages::SpeechView;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::messages::PacketView;
use lockstep_core::labs::system::lanes;
use lockstep_core::registry::view::AnyMessageView;

use crate::labs::system::{own, traffic};
use crate::shared::geometry::{Layout, STAGES};
use crate::shared::ui::kinds::{Group, look};

/// The layers, from the lowest.
pub(super) const LAYERS: [Lab; 5] = [Lab::Raft, Lab::Locks, Lab::Cache, Lab::Queue, Lab::Detectors];

/// Returns the layer that a message belongs to.
pub(super) fn of(message: &MessageView) -> Lab {
    match (&message.own, message.from, message.to) {
        (Some(own), ..) if own.get::<CoherenceView>().is_some() => Lab::Cache,
        (Some(own), ..) if own.get::<PacketView>().is_some() => Lab::Queue,
        (Some(own), ..) if own.get::<SpeechView>().is_some() => Lab::Detectors,
        // Leases, and messages to the cache's store, belong to no transaction.
        _ if matches!(
            message.kind,
            MessageKind::Lease | MessageKind::LinePut | MessageKind::Recovery
        ) =>
        {
            Lab::Cache
        }
        (_, NodeName::Server(_), NodeName::Server(_)) => Lab::Raft,
        _ => Lab::Locks,
    }
}

/// Returns the name of the queue message that a network message is about.
pub(super) fn carried(message: &MessageView) -> Option<&str> {
    let packet = message.own.as_ref().and_then(AnyMessageView::get::<PacketView>)?;
    packet.message.as_deref()
}

/// Returns the order that a queue message carries, or else the message's own name.
pub(super) fn order_in<'a>(queue: &'a QueueView, name: &'a str) -> &'a str {
    let first = queue.message(name).and_then(|message| message.body.split(' ').next());
    first.filter(|word| word.contains('-')).unwrap_or(name)
}

/// Returns whether a message advances an order.
pub(super) fn is_of_order(message: &MessageView) -> bool {
    let is_of_shop =
        [message.from, message.to].iter().any(|end| matches!(end, NodeName::Client(_)));
    carried(message).is_some() || is_of_shop && look(message.kind).group != Group::Beats
}

/// Returns the aspect for the timeline's lanes: that of the layer shown alone, or Raft's.
pub(super) const fn aspect(layout: &Layout, line: u8) -> u8 {
    match layout.lab {
        Lab::Cache => lanes::LINES + line,
        Lab::Queue => lanes::QUEUE,
        Lab::Detectors => lanes::DETECTORS + line,
        _ => lanes::RAFT,
    }
}

/// Reduces a view to the parts that the layer on the stage has.
pub(super) fn stage(layout: &Layout, view: &mut LabView) {
    // A cache's messages to the home on its own machine never enter the network.
    view.messages.retain(|message| message.id.from != message.id.to);
    let lab = layout.lab;
    if lab == Lab::System {
        traffic::thin_out(layout, view);
        return;
    }
    let nodes = own(view).shop.nodes.iter().take(layout.bodies() - layout.colocated);
    let cast: Vec<NodeName> = nodes.map(|(name, _)| *name).collect();
    let is_there = |(from, to): &(NodeName, NodeName)| cast.contains(from) && cast.contains(to);
    let is_shown = |layer| layer == lab || layer == Lab::Raft && lab.has_raft();
    view.messages.retain(|message| is_shown(of(message)) && is_there(&(message.from, message.to)));
    for links in [&mut view.cuts, &mut view.clogged, &mut view.broken, &mut view.opening] {
        links.retain(is_there);
    }
    if !lab.has_raft() {
        view.servers.clear();
    }
    if matches!(lab, Lab::Locks | Lab::Cache | Lab::Detectors) {
        STAGES.of(lab).stage(layout, view);
    }
}
