//! The whole system's actions: choosing a view, and delegating commands to layers.

use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::transaction::Transaction;

use crate::labs::locks::form::ScriptForm;
use crate::labs::system::{geometry, own};
use crate::labs::{Request, page};
use crate::player::interventions::{Command, Deed, Tool, fire, selected_node};
use crate::shared::run::focus::Focus;
use crate::shared::run::{Reason, Run, Selection};

/// A view of the whole system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sight {
    /// The whole picture.
    Whole,
    /// One layer, as in its own lab.
    Alone(Lab),
    /// The picture with this order followed. Choosing it again stops following it.
    Order(Transaction),
}

/// Switches to another view of the same moment.
pub(crate) fn look(run: &mut Run, sight: Sight) -> Option<Request> {
    let (room, told) = (run.window.room(), run.is_told());
    let layout = match sight {
        Sight::Whole => geometry::whole_system(run.session.names(), room, told),
        Sight::Alone(lab) => geometry::alone(&run.session, room, told, lab, None),
        Sight::Order(order) => {
            run.focus.traced = Some(order).filter(|order| run.focus.traced != Some(*order));
            return run.focus.traced.map(|_| Request::Inspect);
        }
    };
    let cast = layout.bodies() - layout.colocated;
    run.selection.take_if(|one| matches!(one, Selection::Node(node) if node.index() >= cast));
    // Lines and transactions mean something else in each layer.
    if layout.lab != run.scene.layout.lab {
        run.focus = Focus { step: run.focus.step, without: run.focus.without, ..Focus::default() };
    }
    run.scene.layout = layout.into();
    run.refresh();
    None
}

/// Returns a command's effect on the layer that is shown.
pub(super) fn deed(run: &Run, command: Command) -> Option<Result<Deed, Reason>> {
    let lab = run.scene.layout.lab;
    match (command, lab) {
        (Command::Operate, _) if lab.has_raft() => Some(give_script(run)),
        (Command::Operate, _) => page(lab).deed(run, command),
        (Command::TimeOut, Lab::Queue) => Some(time_out(run, 1)),
        (Command::TimeOut, Lab::Cache) => Some(time_out(run, 2)),
        (Command::TimeOut, Lab::Detectors) => Some(time_out(run, 4)),
        _ => None,
    }
}

/// Opens the script form for the selected shop or worker, or else the first shop.
fn give_script(run: &Run) -> Result<Deed, Reason> {
    let clients = || own(&run.scene.view).locks.clients.iter();
    let selected = clients().find(|client| selected_node(run) == Ok(client.node));
    let first = || clients().find(|client| client.name == NodeName::Client(1));
    let chosen = selected.or_else(first).ok_or(Reason::NoClients)?;
    let form = ScriptForm::of(&run.session, chosen);
    if chosen.up { Ok(Deed::Ask(Tool::of_lab(form.client, form))) } else { Err(Reason::IsDown) }
}

/// Fires the next timer of a co-located [layer](Timer::split) on the selected node.
fn time_out(run: &Run, layer: usize) -> Result<Deed, Reason> {
    let node = selected_node(run)?;
    let own = run.session.timers(node).into_iter().filter(|(timer, _)| timer.split().0 == layer);
    let next = own.min_by_key(|(_, countdown)| countdown.due_us).map(|(timer, _)| timer);
    let choice = fire(run, node, next.unwrap_or(Timer::Work))?;
    next.map(|_| Deed::Make(choice)).ok_or(Reason::NoTimer)
}
