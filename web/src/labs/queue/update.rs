//! The queue lab's actions: following a message, and requests to nodes.

use lockstep_core::lab::{Choice, NodeName};
use lockstep_core::labs::queue::protocol::message;
use lockstep_core::raft::participant::Timer;
use lockstep_core::scenario::show::Picture;
use lockstep_core::sim::process::{NodeId, TimerKind};
use lockstep_core::sim::transaction::Transaction;

use crate::labs::queue::form::PutForm;
use crate::labs::queue::own;
use crate::labs::{Changed, Request};
use crate::player::interventions::{Deed, Tool, fire, selected_node};
use crate::shared::run::{Reason, Run};

/// An action in the queue lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deal {
    /// Follows a message, or stops following it.
    Follow(Transaction),
    /// Highlights the message under the pointer.
    Point(Option<Transaction>),
    /// Edits the form for a producer's put.
    Type(PutForm),
    /// Sends a request to a node.
    Ask(NodeId, message::Request),
    /// Destroys a broker's disk.
    Destroy(NodeId),
    /// Shows the ring, or the lines.
    ShowRing(bool),
}

pub(crate) fn deal(changed: &mut Changed<'_>, deal: Deal) -> Vec<Request> {
    let focus = &mut changed.run.focus;
    match deal {
        Deal::Follow(message) if focus.followed == Some(message) => focus.followed = None,
        Deal::Follow(message) => {
            focus.followed = Some(message);
            return vec![Request::Inspect];
        }
        Deal::Point(message) => focus.pointed = message,
        Deal::ShowRing(true) => focus.picture = Some(Picture::Ring),
        Deal::ShowRing(false) => focus.picture = Some(Picture::Lines),
        Deal::Type(form) => *changed.tool = Tool::of_lab(form.producer, form),
        Deal::Ask(node, order) => {
            return vec![Request::Make(Choice::Operate { node, operation: order.into() })];
        }
        Deal::Destroy(node) => return vec![Request::Make(Choice::DestroyDisk(node))],
    }
    Vec::new()
}

/// Submits the put. Does nothing while the form is invalid, which the form itself shows.
pub(crate) fn confirm(tool: &mut Tool) -> Option<Request> {
    let form = tool.own::<PutForm>()?;
    let (node, order) = (form.producer, form.order()?);
    *tool = Tool::None;
    Some(Request::Make(Choice::Operate { node, operation: order.into() }))
}

/// Makes the selected consumer leave or rejoin. Otherwise opens the put form for the selected
/// producer, or the first.
pub(crate) fn ask(run: &Run) -> Result<Deed, Reason> {
    let view = own(&run.scene.view);
    let selected = selected_node(run).ok();
    if let Some(consumer) = view.consumers.iter().find(|one| selected == Some(one.node)) {
        let operation =
            if consumer.there { message::Request::Leave } else { message::Request::Join };
        let choice = Choice::Operate { node: consumer.node, operation: operation.into() };
        return if consumer.up { Ok(Deed::Make(choice)) } else { Err(Reason::IsDown) };
    }
    let producers = || view.producers.iter();
    let chosen = producers().find(|one| selected == Some(one.node)).or(producers().next());
    let chosen = chosen.ok_or(Reason::NoClients)?;
    let form = PutForm::of(chosen.node);
    if chosen.up { Ok(Deed::Ask(Tool::of_lab(form.producer, form))) } else { Err(Reason::IsDown) }
}

/// Fires the selected node's main running timer: a consumer's work, a broker's duty or a producer's
/// next put.
pub(crate) fn time_out(run: &Run) -> Result<Deed, Reason> {
    let node = selected_node(run)?;
    let timers = match run.session.names().name(node) {
        NodeName::Client(_) => [Timer::Work, Timer::Retry],
        NodeName::Server(_) => [Timer::Duty, Timer::Heartbeat],
        _ => [Timer::Load, Timer::RequestTimeout],
    };
    let running = run.session.timers(node);
    let runs = |timer: &Timer| running.iter().any(|(other, _)| other == timer);
    let timer = timers.into_iter().find(runs);
    // Report a node that is down or paused before a missing timer.
    let choice = fire(run, node, timer.unwrap_or(Timer::ALL[0]))?;
    if timer.is_some() { Ok(Deed::Make(choice)) } else { Err(Reason::NoTimer) }
}
