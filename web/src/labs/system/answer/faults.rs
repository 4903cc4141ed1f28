//! The answers to faults and to their ends: what the shop can still do.

use lockstep_core::lab::{Choice, LabView, NodeName};

use crate::labs::play::{Answer, Claim, Moved};
use crate::labs::system::answer::trade;
use crate::labs::system::own;
use crate::shared::words::{Language, say};

/// Tells of the move's node. After a change of links, tells of the first node whose condition has
/// changed: a machine, or else a shop, before those that only serve them.
pub(super) fn answer(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let (before, now) = (&own(moved.before).shop.nodes, &own(moved.now).shop.nodes);
    let changed = || now.iter().zip(before).filter(|(is, was)| is != was).map(|(is, _)| is);
    let subject = match *moved.choices.last()? {
        Choice::Crash(id) | Choice::Restart(id) | Choice::Pause(id) | Choice::Resume(id) => {
            now.get(id.index())
        }
        _ if is_shop_parted(moved) => {
            let text = say!(
                language,
                "The shop is cut off from the majority of machines, so no order gets its lock."
            );
            return Some(Answer::result(text).claiming(Claim::Serves(false)));
        }
        _ => changed().min_by_key(|(_, how)| *how == "up"),
    };
    let Some(&(name, how)) = subject else { return links(language, moved) };
    let node = language.node_label(name);
    if how == "up" {
        return Some(back(language, moved, name).after(say!(language, "{node} is back.")));
    }
    let how = language.node_condition(how);
    // Translators: {how} is "down", "paused" or "cut off".
    Some(gone(language, moved, name).after(say!(language, "{node} is {how}.")))
}

/// Tells whether the shops have ended up on the side of a minority of machines.
fn is_shop_parted(moved: &Moved<'_>) -> bool {
    let nodes = &own(moved.now).shop.nodes;
    let shops = || nodes.iter().filter(|it| matches!(it.0, NodeName::Client(_)));
    let has_machine =
        |shop| moved.now.servers.iter().any(|it| !moved.now.cuts.contains(&(shop, it.name)));
    shops().all(|(shop, how)| *how == "cut off" && has_machine(*shop))
}

/// Answers a change of links that has changed no node's condition.
fn links(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let (before, now) = (&moved.before.cuts, &moved.now.cuts);
    Some(Answer::result(match now.iter().find(|it| !before.contains(it)) {
        Some((from, to)) => {
            say!(language, "The link from {from} to {to} is cut, but that alone cuts off neither.")
        }
        None if before == now => say!(language, "Those links were cut already."),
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
    Answer::result(match name {
        NodeName::Server(_) => {
            let service = machines(language, moved);
            return match trade::lost_price(language, moved) {
                Some(loss) => Answer::result(loss).once(service.is_result),
                None => service,
            };
        }
        NodeName::Worker(_) => without_worker(language, moved, name),
        NodeName::Store => say!(language, "Orders need it to record their sales."),
        NodeName::Post => say!(language, "Packed orders need it to ship."),
        _ => say!(language, "It cannot sell, but the orders in the queue do not need it."),
    })
}

/// Says what becomes of the orders of a worker that is gone.
fn without_worker(language: Language, moved: &Moved<'_>, name: NodeName) -> String {
    let has_broker = available(moved.now).any(|it| matches!(it, NodeName::Server(_)));
    let consumers = &own(moved.before).queue.consumers;
    let had_order = consumers.iter().any(|it| it.name == name && !it.pocket.is_empty());
    match available(moved.now).find(|it| matches!(it, NodeName::Worker(_))) {
        None => say!(language, "No worker is left, so orders wait in the queue."),
        Some(_) if !has_broker => say!(language, "No broker runs, so no worker gets an order."),
        Some(worker) if had_order => say!(language, "The queue can give its orders to {worker}."),
        Some(worker) => say!(language, "It held no order, and {worker} can take the next."),
    }
}

/// Says whether the machines can grant locks.
fn machines(language: Language, moved: &Moved<'_>) -> Answer {
    let some = available(moved.now).filter(|it| matches!(it, NodeName::Server(_))).count();
    let all = usize::from(moved.session.names().servers);
    let text = match leader(moved.now) {
        _ if 2 * some <= all => {
            let text = say!(
                language,
                "With {some} of {all} machines there is no majority to grant an order's lock."
            );
            return Answer::result(text).claiming(Claim::Serves(false));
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
        Some(leader) if moved.before.situation.leader.is_none() => {
            say!(language, "{leader} is elected, and grants the locks from now on.")
        }
        Some(leader) => {
            say!(
                language,
                "{leader} takes over the shop's locks: {some} of {all} machines are enough."
            )
        }
    };
    // A shop asks for no lock while an earlier order waits, or without the store.
    let has_shop = available(moved.now).any(|it| matches!(it, NodeName::Client(_)))
        && available(moved.now).any(|it| it == NodeName::Store)
        && own(moved.now).shop.orders.iter().all(|it| it.timing.stage.is_none());
    Answer {
        claims: Vec::from_iter(has_shop.then_some(Claim::Serves(true))),
        ..Answer::result(text)
    }
}

fn back(language: Language, moved: &Moved<'_>, name: NodeName) -> Answer {
    let is_late = |view: &LabView| {
        let mut orders = own(view).shop.orders.iter();
        orders.any(|it| it.began_us <= moved.before.time_us && it.timing.stage.is_some())
    };
    let Some(server) = moved.now.servers.iter().find(|it| it.name == name) else {
        return match [moved.before, moved.now].map(is_late) {
            [_, true] => moved.waiting(say!(language, "An order still waits.")),
            [true, _] => Answer::result(say!(language, "The orders that waited are finished.")),
            _ => Answer::result(say!(language, "No order was waiting for it.")),
        };
    };
    let Some(leader) = leader(moved.now).filter(|it| *it != name) else {
        return machines(language, moved);
    };
    if server.leader == Some(leader) && server.commit_index >= moved.before.situation.committed {
        Answer::result(say!(
            language,
            "It follows {leader}, and has caught up with the log of the shop's locks."
        ))
    } else {
        moved.waiting(say!(language, "It must catch up with the log of the shop's locks."))
    }
}
