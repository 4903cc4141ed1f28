//! The slots of each row. Requests wait in their receiver's row, next to the node. Replies wait in
//! their sender's row, at the other end, so that a leader's row does not overflow.

use lockstep_core::lab::view::{MessageKind, MessageView, ServerView};
use lockstep_core::sim::process::NodeId;

use crate::player::stage::log_table::rows::{TEXT_SIZE, speaker};
use crate::player::stage::server::votes;
use crate::shared::geometry::inbox::{Button, Direction, Inbox, Inboxes, Purpose};
use crate::shared::geometry::log_rows::LogRows;
use crate::shared::run::Run;

/// Tells whether a message of this kind is one server's reply to another.
pub(super) const fn is_reply(kind: MessageKind) -> bool {
    use MessageKind::{
        Accepted, PreVoteGranted, PreVoteRefused, Refused, VoteGranted, VoteRefused,
    };
    matches!(kind, VoteGranted | VoteRefused | PreVoteGranted | PreVoteRefused | Accepted | Refused)
}

/// Returns the node in whose row a message waits.
pub(super) const fn row_of(message: &MessageView) -> NodeId {
    if is_reply(message.kind) { message.id.from } else { message.id.to }
}

/// Lists the slots and buttons of all nodes, if the run's layout has rows.
pub(crate) fn of(run: &Run) -> Option<Inboxes> {
    let (rows, view) = (run.scene.layout.log_rows()?, &run.scene.view);
    let (mut inboxes, mut buttons) = (Vec::new(), Vec::new());
    for server in &view.servers {
        let node = server.node;
        inboxes.extend(of_row(run, rows, server));
        buttons.push(Button { node, area: rows.server(node.0).timer, purpose: Purpose::Timer });
    }
    for (nth, node) in (0..).zip(view.clients.iter().map(|client| client.node)) {
        let row = rows.client(nth);
        let inbox = Inbox::new(node, vec![row.slot], Direction::Right);
        inboxes.push(Inbox { names_sender: row.state.is_some(), ..inbox });
        buttons.push(Button { node, area: row.timer, purpose: Purpose::Timer });
        buttons.extend(row.verb.map(|area| Button { node, area, purpose: Purpose::Verb(0) }));
    }
    Some(Inboxes { text_size: TEXT_SIZE, inboxes, buttons, rest: rows.rest() })
}

/// Returns the width of the longest slot in a server's row.
pub(super) fn slot_width(run: &Run, rows: &LogRows, server: NodeId) -> Option<f64> {
    let inboxes = of_row(run, rows, run.scene.view.servers.get(server.index())?);
    inboxes.iter().flat_map(|inbox| &inbox.slots).map(|slot| slot.width).reduce(f64::max)
}

/// Divides the slots of a server's row between its replies to each receiver and its own inbox.
/// Replies that find no slot there wait in their receiver's inbox.
fn of_row(run: &Run, rows: &LogRows, server: &ServerView) -> Vec<Inbox> {
    let (view, node, speaker) = (&run.scene.view, server.node, speaker(run));
    let waiting = || view.messages.iter().filter(|it| it.held && row_of(it) == node);
    let requests = || waiting().filter(|it| !is_reply(it.kind));
    let receivers = view.servers.iter().map(|other| other.node).filter(|other| *other != node);
    let replies = |to, slots, points| Inbox {
        from: Some(node),
        takes: Some(is_reply),
        names_sender: false,
        ..Inbox::new(to, slots, points)
    };
    let names_sender = requests().next().is_none() || requests().any(|it| Some(it.from) != speaker);
    let own = |slots, points| Inbox { names_sender, ..Inbox::new(node, slots, points) };
    // A candidate's second timer needs a slot too.
    let incoming = requests().count() + usize::from(votes(server).is_some());
    let outgoing = waiting().filter(|it| is_reply(it.kind)).count();
    let mut slots = rows.slots(node.0, incoming + outgoing);
    // The few slots of a narrow row are shared, so a reply takes the place of its request.
    if rows.is_stacked {
        let replies = receivers.map(|to| replies(to, slots.clone(), Direction::Left));
        return [own(slots.clone(), Direction::Up)].into_iter().chain(replies).collect();
    }
    // The two long slots for a single message overlap, so only one is offered.
    if slots[0].overlaps(slots[1]) {
        slots.remove(incoming);
    }
    let reserved = incoming.min(slots.len().div_ceil(2));
    let mut inboxes = Vec::new();
    for to in receivers {
        let count = waiting().filter(|it| is_reply(it.kind) && it.id.to == to).count();
        let taken: Vec<_> =
            slots.drain(slots.len().saturating_sub(count).max(reserved)..).rev().collect();
        inboxes.extend((!taken.is_empty()).then(|| replies(to, taken, Direction::Left)));
    }
    inboxes.push(own(slots, Direction::Right));
    inboxes
}
