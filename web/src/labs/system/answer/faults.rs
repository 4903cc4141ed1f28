//! The answers to faults and to their ends: what the shop can still do.

use lockstep_core::lab::{LabView, NodeName};

use crate::labs::play::{Answer, Moved};
use crate::labs::system::own;
use crate::shared::words::{Language, say};

/// Tells of the last node whose condition has changed. Machines come first, and matter least,
/// because they replace each other.
pub(super) fn answer(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let mut both = own(moved.now).shop.nodes.iter().zip(&own(moved.before).shop.nodes);
    let Some((&(name, how), _)) = both.rfind(|(now, before)| now != before) else {
        return links(language, moved);
    };
    let node = language.node_label(name);
    if how == "up" {
        return Some(back(language, moved, name).after(say!(language, "{node} is back.")));
    }
    let how = language.node_condition(how);
    // Translators: {how} is "down", "paused" or "cut off".
    Some(gone(language, moved, name).after(say!(language, "{node} is {how}.")))
}

/// Answers a change of links that has changed no node's condition.
fn links(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let (before, now) = (&moved.before.cuts, &moved.now.cuts);
    Some(Answer::Result(match now.iter().find(|it| !before.contains(it)) {
        Some((from, to)) => {
            say!(language, "The link from {from} to {to} is cut, but that alone cuts off neither.")
        }
        None if before == now => return None,
        None if now.is_empty() => say!(language, "The network is healed."),
        None => say!(language, "The link is healed."),
    }))
}

fn available(view: &LabView) -> impl Iterator<Item = NodeName> {
    own(view).shop.nodes.iter().filter(|(_, how)| *how == "up").map(|(name, _)| *name)
}

fn leader(view: &LabView) -> Option<NodeName> {
    available(view).find(|it| view.situation.leader == Some(*it))
}

fn gone(language: Language, moved: &Moved<'_>, name: NodeName) -> Answer {
    Answer::Result(match name {
        NodeName::Server(_) => return machines(language, moved),
        NodeName::Worker(_) => {
            match available(moved.now).find(|it| matches!(it, NodeName::Worker(_))) {
                Some(worker) => say!(language, "The queue can give its orders to {worker}."),
                None => say!(language, "No worker is left, so orders wait in the queue."),
            }
        }
        NodeName::Store => say!(language, "Orders need it to record their sales."),
        NodeName::Post => say!(language, "Packed orders need it to ship."),
        _ => say!(language, "It cannot sell, but the orders in the queue do not need it."),
    })
}

/// Says whether the machines can grant locks.
fn machines(language: Language, moved: &Moved<'_>) -> Answer {
    let some = available(moved.now).filter(|it| matches!(it, NodeName::Server(_))).count();
    let all = usize::from(moved.session.names().servers);
    Answer::Result(match leader(moved.now) {
        _ if 2 * some <= all => {
            say!(
                language,
                "With {some} of {all} machines there is no majority to grant an order's lock."
            )
        }
        None => {
            return moved.waiting(say!(language, "No order gets its lock until a machine leads."));
        }
        Some(leader) if moved.before.situation.leader == Some(leader) => {
            say!(
                language,
                "{leader} still grants the shop's locks: {some} of {all} machines are enough."
            )
        }
        Some(leader) => {
            say!(
                language,
                "{leader} takes over the shop's locks: {some} of {all} machines are enough."
            )
        }
    })
}

fn back(language: Language, moved: &Moved<'_>, name: NodeName) -> Answer {
    let is_late = |view: &LabView| {
        let mut orders = own(view).shop.orders.iter();
        orders.any(|it| it.began_us <= moved.before.time_us && it.timing.stage.is_some())
    };
    let Some(server) = moved.now.servers.iter().find(|it| it.name == name) else {
        return match [moved.before, moved.now].map(is_late) {
            [_, true] => moved.waiting(say!(language, "An order still waits.")),
            [true, _] => Answer::Result(say!(language, "The orders that waited are finished.")),
            _ => Answer::Result(say!(language, "No order was waiting for it.")),
        };
    };
    let Some(leader) = leader(moved.now).filter(|it| *it != name) else {
        return machines(language, moved);
    };
    if server.leader == Some(leader) && server.commit_index >= moved.before.situation.committed {
        Answer::Result(say!(
            language,
            "It follows {leader}, and has caught up with the log of the shop's locks."
        ))
    } else {
        moved.waiting(say!(language, "It must catch up with the log of the shop's locks."))
    }
}
