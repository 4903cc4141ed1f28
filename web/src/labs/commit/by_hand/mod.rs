//! The picture in the manual mode. Messages wait on the wires at their receivers, each card has the
//! node's buttons, and the servers that no request names share one line.
//!
//! `layout` places everything, and `card` draws the participants.

mod card;
mod layout;
#[cfg(test)]
mod tests;

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::view::{MessageView, message_kind, message_kind_name};
use lockstep_core::lab::{Choice, EventKind, Lab, NodeName, Session};
use lockstep_core::labs::commit::MessageKind;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

pub(super) use self::card::card;
pub(super) use self::layout::{Wiring, layout};

use crate::labs::Shown;
use crate::labs::commit::geometry::places;
use crate::labs::commit::verbs::SPREAD;
use crate::labs::declared::shapes::{centred, plate, write};
use crate::shared::geometry::Layout;
use crate::shared::geometry::inbox::{Inbox, Label};
use crate::shared::picture::{Font, Item, list};
use crate::shared::words::{say, tr};

/// Returns the parts of a layout for the manual mode.
pub(super) fn wiring(layout: &Layout) -> Option<&Wiring> {
    places(layout)?.wiring.as_ref()
}

/// Returns the servers that the branch's requests name, or all of them if there is no request.
pub(super) fn involved(session: &Session) -> NodeSet {
    let all = NodeSet::first(session.names().servers);
    let named = session.choices().iter().filter_map(|(_, choice)| {
        let Choice::Operate { operation: AnyRequest::Declared(request), .. } = choice else {
            return None;
        };
        // The accounts are the first arguments. Only a read has no amount after them.
        let accounts = request.arguments.iter().take(request.arguments.len().max(2) - 1);
        let is_named = |node: &NodeId| accounts.clone().any(|it| *it == u64::from(node.0));
        Some(if request.kind == SPREAD { all } else { all.iter().filter(is_named).collect() })
    });
    named.reduce(NodeSet::union).filter(|it| !it.is_empty()).unwrap_or(all)
}

/// Returns the inbox in which a message waits.
fn inbox(wiring: &Wiring, id: MessageId) -> Option<&Inbox> {
    let of = |from| wiring.inboxes.inboxes.iter().find(|it| (it.node, it.from) == (id.to, from));
    of(Some(id.from)).or_else(|| of(None))
}

/// Labels a message that says `text`. It names the sender only if the picture leaves that open.
pub(super) fn label(shown: &Shown<'_>, message: &MessageView, text: &str) -> Option<Label> {
    let inbox = inbox(wiring(&shown.run.scene.layout)?, message.id)?;
    let is_obvious = inbox.from.is_some()
        || matches!(message.from, NodeName::Coordinator | NodeName::Client(_))
        || matches!(message.to, NodeName::Client(_));
    let sender = if is_obvious { String::new() } else { format!("{}: ", message.from) };
    let fields = shown.run.session.message_fields(message.id)?;
    let ballot = fields.iter().find(|(name, _)| matches!(*name, "ballot" | "promised"));
    let bold = format!("{sender}{text}");
    Some(match ballot {
        Some((_, ballot)) => {
            // The icon stands for the kind, and the decision follows its colon.
            let decision = text.split_once([':', '：']).map_or("", |(_, it)| it.trim());
            let short = format!("{sender}{ballot} {decision}").trim_end().to_owned();
            Label { bold, plain: format!("({ballot})"), short }
        }
        None => Label { short: bold.clone(), bold, plain: String::new() },
    })
}

/// Draws the words beside the idle servers, and the messages that the last move has lost.
pub(super) fn backdrop(shown: &Shown<'_>, wiring: &Wiring) -> Item {
    let (language, run) = (shown.language, shown.run);
    let idle = wiring.idle.map(|area| {
        let words = tr!(language, "not involved", context = "servers, in a transfer");
        write("quiet", area, Font::PLAIN.start(), &[words])
    });
    let events = run.last_events();
    let mut taken = Vec::new();
    let lost = events.iter().rev().filter_map(|event| {
        let EventKind::Lost { id, message, .. } = &event.what else { return None };
        let own = inbox(wiring, *id)?;
        // A waiting message may have any of the slots.
        let is_free = run.scene.view.messages.iter().all(|it| inbox(wiring, it.id) != Some(own));
        let slot = *own.slots.first().filter(|slot| is_free && !taken.contains(*slot))?;
        taken.push(slot);
        let message = match message_kind_name(message) {
            name if name == MessageKind::Prepared.name() => tr!(language, "yes"),
            name if name == MessageKind::Refused.name() => tr!(language, "no"),
            _ => language.message_kind_in(Lab::Commit, message_kind(message)),
        };
        let words = format!("✕ {}", say!(language, "{message} lost"));
        let font = Font::PLAIN.sized(wiring.inboxes.text_size);
        Some(plate("lost-message", slot, 6.0, centred("bad", slot, font, &words)))
    });
    list([idle.into(), list(lost)])
}
