//! The queue lab: which message is followed, and what nodes are asked.

use lockstep_core::lab::{Choice, NodeName};
use lockstep_core::labs::brokers::protocol::message::Order;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::{NodeId, TimerKind};
use lockstep_core::sim::transaction::Transaction;

use crate::labs::brokers::form::PutForm;
use crate::labs::brokers::own;
use crate::labs::{Changed, Request};
use crate::player::interventions::{Deed, Tool, fire, selected_node};
use crate::shared::run::{Reason, Run};

/// Something that a person does in the queue lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deal {
    /// A message is followed; once more, and it is no longer.
    Follow(Transaction),
    /// A message is pointed at, or none.
    Point(Option<Transaction>),
    /// What a producer is to put is typed.
    Type(PutForm),
    /// A node is asked for something.
    Ask(NodeId, Order),
    /// A broker's disk is destroyed.
    Destroy(NodeId),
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
        Deal::Type(form) => *changed.tool = Tool::of_lab(form.producer, form),
        Deal::Ask(node, order) => {
            return vec![Request::Make(Choice::Operate { node, operation: order.into() })];
        }
        Deal::Destroy(node) => return vec![Request::Make(Choice::DestroyDisk(node))],
    }
    Vec::new()
}

/// The producer is asked. While something is wrong with it, nothing happens: that is said where it
/// is typed.
pub(crate) fn confirm(tool: &mut Tool) -> Option<Request> {
    let form = tool.own::<PutForm>()?;
    let (node, order) = (form.producer, form.order()?);
    *tool = Tool::None;
    Some(Request::Make(Choice::Operate { node, operation: order.into() }))
}

/// What is to be asked: of the selected producer, or the first, what it is to put; a consumer
/// leaves, or comes back.
pub(crate) fn ask(run: &Run) -> Result<Deed, Reason> {
    let view = own(&run.scene.view);
    let selected = selected_node(run).ok();
    if let Some(consumer) = view.consumers.iter().find(|one| selected == Some(one.node)) {
        let operation = if consumer.there { Order::Leave } else { Order::Join };
        let choice = Choice::Operate { node: consumer.node, operation: operation.into() };
        return if consumer.up { Ok(Deed::Make(choice)) } else { Err(Reason::IsDown) };
    }
    let producers = || view.producers.iter();
    let chosen = producers().find(|one| selected == Some(one.node)).or(producers().next());
    let chosen = chosen.ok_or(Reason::NoClients)?;
    let form = PutForm::of(chosen.node);
    if chosen.up { Ok(Deed::Ask(Tool::of_lab(form.producer, form))) } else { Err(Reason::IsDown) }
}

/// The timer that says most runs out: work is done, a timeout is over, a producer puts its next.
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
    // Whether the node runs at all is said before that none of its timers does.
    let choice = fire(run, node, timer.unwrap_or(Timer::ALL[0]))?;
    if timer.is_some() { Ok(Deed::Make(choice)) } else { Err(Reason::NoTimer) }
}
