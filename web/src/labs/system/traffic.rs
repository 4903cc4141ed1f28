//! Chooses the messages that fly in the whole picture: votes, and those of the followed order's
//! present stage. The others would hide the order.

use lockstep_core::lab::view::{MessageKind, MessageView};
use lockstep_core::lab::{Lab, LabView, NodeName};
use lockstep_core::labs::system::timing::Stage;

use crate::labs::system::plan::Shape;
use crate::labs::system::{geometry, journey, layers, own};
use crate::shared::geometry::Layout;
use crate::shared::ui::kinds::{Group, look};

/// The most messages that fly, apart from held ones.
const MAX_FLYING: usize = 10;

/// Tells whether a message is a heartbeat, a lease's renewal or an acknowledgement of them or of
/// entries. Rings, pulses and logs show their effects.
fn is_background(message: &MessageView) -> bool {
    look(message.kind).group == Group::Beats
        || layers::of(message) == Lab::Detectors
        || matches!(message.kind, MessageKind::Accepted | MessageKind::Want | MessageKind::Ring)
}

/// Tells whether a message is a vote or belongs to the followed order's stage. While no order is
/// under way, all messages do.
pub(super) fn is_current(view: &LabView, message: &MessageView) -> bool {
    let (system, layer) = (own(view), layers::of(message));
    if layer == Lab::Raft && look(message.kind).group == Group::Votes {
        return true;
    }
    let Some(order) = &system.shop.followed else { return true };
    let stage = journey::reach(system, order);
    let Some(stage) = stage.filter(|it| order.timing.stage.is_some() || *it == Stage::Worker)
    else {
        return system.shop.under_way.is_empty();
    };
    let ends = [message.from, message.to];
    match stage {
        Stage::Lock => layer == Lab::Raft || layer == Lab::Locks && ends.contains(&order.shop),
        Stage::Price => layer == Lab::Cache,
        Stage::Sale => ends.contains(&order.shop) && ends.contains(&NodeName::Store),
        Stage::Queue | Stage::Worker => layers::carried(message)
            .is_some_and(|it| layers::order_in(&system.queue, it) == order.name),
    }
}

/// Removes the background from a view, and in a crowd also all that is not current. Held messages
/// stay, because the user can act on them.
pub(super) fn thin_out(layout: &Layout, view: &mut LabView) {
    if view.manual {
        return;
    }
    let mut messages = std::mem::take(&mut view.messages);
    messages.retain(|message| message.held || !is_background(message));
    let is_miniature = geometry::plan(layout).is_some_and(|plan| plan.shape == Shape::Miniature);
    let (is_crowd, mut room) =
        (messages.len() > MAX_FLYING, if is_miniature { 0 } else { MAX_FLYING });
    messages.retain(|message| {
        let flies = room > 0 && (!is_crowd && !layout.told || is_current(view, message));
        room -= usize::from(flies);
        flies || message.held
    });
    view.messages = messages;
}
