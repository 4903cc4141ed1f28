//! Chooses the messages that fly in the whole picture: votes, and those of the followed order's
//! present stage. The others would hide the order.

use lockstep_core::lab::view::{MessageKind, MessageView};
use lockstep_core::lab::{Lab, LabView, NodeName};
use lockstep_core::labs::system::timing::Stage;

use crate::labs::system::plan::Shape;
use crate::labs::system::{geometry, journey, layers, own};
use crate::shared::geometry::Layout;
use crate::shared::ui::kinds::{Group, look};

/// The most current messages that fly, and the most others, which are dots.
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

/// Removes the background from a view, and bounds the rest. A story shows messages that are not
/// current only while several orders are under way. Held messages stay for the user to act on.
pub(super) fn thin_out(layout: &Layout, view: &mut LabView) {
    if view.manual {
        return;
    }
    // The picture draws no connections, so their labels would stand alone.
    view.broken.clear();
    view.opening.clear();
    let is_miniature = geometry::plan(layout).is_some_and(|plan| plan.shape == Shape::Miniature);
    let has_dots = !layout.told || own(view).shop.under_way.len() > 1;
    let mut room = [has_dots, true].map(|has| if has && !is_miniature { MAX_FLYING } else { 0 });
    let mut messages = std::mem::take(&mut view.messages);
    messages.retain(|message| {
        if message.held || is_background(message) {
            return message.held;
        }
        let left = &mut room[usize::from(is_current(view, message))];
        std::mem::replace(left, left.saturating_sub(1)) > 0
    });
    view.messages = messages;
}
