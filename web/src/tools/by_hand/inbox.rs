//! The inbox of each node: its waiting messages and its running timers.

use lockstep_core::lab::view::{Countdown, MessageView, RoleView};
use lockstep_core::lab::{Choice, Lab, NodeName};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::network::Transport;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::{NodeId, TimerKind};

use crate::player::interventions::condition;
use crate::shared::run::Run;

/// The number of rows in a folded inbox, below its header.
pub(super) const ROWS: usize = 3;
/// The number of rows on a projector, where large type leaves less room for the picture.
const PROJECTOR_ROWS: usize = 2;
/// The node count up to which all nodes but clients always have an inbox, so that the layout is
/// stable.
const FEW_NODES: u8 = 6;

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Alarm {
    pub(super) node: NodeId,
    pub(super) timer: Timer,
    /// Whether it belongs to the second copy of a liar.
    pub(super) is_twin: bool,
    /// Whether its node is a candidate, whose heartbeat timer repeats the vote requests.
    pub(super) is_candidate: bool,
    pub(super) lab: Lab,
    /// The node's own name for the timer, if any.
    pub(super) name: Option<&'static str>,
    due_us: u64,
}

impl Alarm {
    /// Returns the choice that fires the timer.
    pub(super) fn choice(self) -> Choice {
        let (node, timer) = (self.node, self.timer.number());
        if self.is_twin { Choice::FireTwin { node, timer } } else { Choice::Fire { node, timer } }
    }
}

/// One row of an inbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Item<'a> {
    /// A message that can be delivered.
    Message(&'a MessageView),
    /// A message that waits behind another on its stream.
    Behind(&'a MessageView),
    Timer(Alarm),
}

/// The messages and timers that wait at one node.
#[derive(Debug)]
pub(super) struct Inbox<'a> {
    pub(super) node: NodeId,
    pub(super) name: NodeName,
    pub(super) is_up: bool,
    /// The most important timer: the first timeout that waits for other nodes, or else the next
    /// timer due.
    pub(super) alarm: Option<Alarm>,
    /// The messages, newest first, and then the other timers.
    pub(super) items: Vec<Item<'a>>,
    /// The number of items that a folded inbox shows.
    pub(super) shown: usize,
}

impl Inbox<'_> {
    /// Tells whether neither a message nor a timer waits.
    pub(super) const fn is_idle(&self) -> bool {
        self.alarm.is_none() && self.items.is_empty()
    }
}

/// Lists the inboxes of all servers, and of the other nodes that have a message or a timer.
/// [`FEW_NODES`] keeps idle ones in a small run.
pub(super) fn inboxes(run: &Run) -> Vec<Inbox<'_>> {
    let (session, view) = (&run.session, &*run.scene.view);
    let waiting = session.waiting();
    let rows = if run.window.projector { PROJECTOR_ROWS } else { ROWS };
    let inbox = |(node, name): (NodeId, NodeName)| {
        let messages = |is_behind: bool| {
            let own = waiting.iter().rev().filter(move |it| it.id.to == node);
            let own = own.filter(move |it| it.is_behind == is_behind);
            own.filter_map(|it| view.messages.iter().find(|message| message.id == it.id))
        };
        let (is_up, is_paused) = condition(view, node);
        let mut alarms = if is_paused { Vec::new() } else { alarms(run, node) }.into_iter();
        let alarm = alarms.next();
        let mut items: Vec<_> = messages(false).map(Item::Message).collect();
        let offered = items.len();
        items.extend(alarms.map(Item::Timer));
        // Only the first message of each stream can be delivered, so never fold those away.
        let has_streams = session.config().transport == Transport::Streams;
        let shown = items.len().min(if has_streams { offered.max(rows) } else { rows });
        items.extend(messages(true).map(Item::Behind));
        Inbox { node, name, is_up, alarm, items, shown }
    };
    let names = session.names();
    let is_listed = |it: &Inbox<'_>| match it.name {
        _ if !it.is_idle() || it.node.0 < names.servers => true,
        NodeName::Client(_) => false,
        _ => names.count() <= FEW_NODES,
    };
    names.nodes().map(inbox).filter(is_listed).collect()
}

/// Lists the timers of a node, the most important first.
fn alarms(run: &Run, node: NodeId) -> Vec<Alarm> {
    let role = run.scene.view.servers.iter().find(|it| it.node == node).map(|it| it.role);
    let is_candidate = matches!(role, Some(RoleView::Candidate | RoleView::PreCandidate));
    let of = |is_twin| {
        move |(timer, Countdown { due_us, .. }): (Timer, _)| Alarm {
            node,
            timer,
            is_twin,
            is_candidate,
            lab: run.scene.lab,
            name: run.session.timer_name(node, timer),
            due_us,
        }
    };
    let own = run.session.timers(node).into_iter().map(of(false));
    let mut all: Vec<_> =
        own.chain(run.session.twin_timers(node).into_iter().map(of(true))).collect();
    arrange(&mut all, |it| {
        let is_timeout = it.name.is_none() && it.timer.awaits_others();
        (u64::from(it.is_twin) * 2 + u64::from(!is_timeout), it.due_us)
    });
    all
}
