//! The effect of each intervention at the cursor, or the reason why it does not apply.
//!
//! Buttons, keys and the page's API share this code, so they agree. It reads only the view and the
//! selection, and holds no protocol logic. The core would ignore a meaningless choice; the page
//! explains the problem beforehand.

use lockstep_core::lab::view::{AnyView, RoleView, ServerView};
use lockstep_core::lab::{Choice, LabView};
use lockstep_core::raft::participant::Timer;
use lockstep_core::raft::setting::Reads;
use lockstep_core::sim::process::{NodeId, TimerKind};

use crate::player::interventions::{Command, OperationForm, OperationKind, Tool, lie};
use crate::shared::run::{Reason, Run, Selection};
use crate::shared::ui::form::NumberForm;

/// The effect of an intervention.
#[derive(Clone, Debug, PartialEq)]
pub enum Deed {
    Make(Choice),
    /// Opens a tool that asks for more input.
    Ask(Tool),
    ShowSettings,
}

/// Returns the default effect of a command, which a lab may override. With `one_way`, links are cut
/// in one direction.
///
/// # Errors
/// Returns the reason why the command does not apply now.
pub fn deed(run: &Run, one_way: bool, command: Command) -> Result<Deed, Reason> {
    if run.session.is_travelling() {
        return Err(Reason::Travelling);
    }
    let view = &*run.scene.view;
    match command {
        Command::Crash | Command::Restart | Command::Pause => {
            on_node(view, selected_node(run)?, command).map(Deed::Make)
        }
        Command::TimeOut => time_out(view, selected_node(run)?).map(Deed::Make),
        Command::CutLink => {
            let from = selected_node(run)?;
            let alone = node_count(view) < 2;
            let tool = Tool::Cut { from, both_ways: !one_way, clogs: false };
            if alone { Err(Reason::NobodyElse) } else { Ok(Deed::Ask(tool)) }
        }
        Command::Partition if node_count(view) < 2 => Err(Reason::NobodyElse),
        Command::Partition => Ok(Deed::Ask(Tool::Partition { side: Vec::new() })),
        Command::Heal if view.cuts.is_empty() => Err(Reason::NothingCut),
        Command::Heal => Ok(Deed::Make(Choice::HealAll)),
        Command::Lose | Command::Duplicate | Command::Delay | Command::Hold | Command::Deliver => {
            on_message(run, command)
        }
        Command::Network => {
            Ok(Deed::Ask(Tool::Numbers(NumberForm::network(run.session.network()))))
        }
        Command::Luck => Ok(Deed::Make(Choice::Reseed(other_luck(run)))),
        Command::Clock => {
            let node = selected_node(run)?;
            let rate_ppm = run.session.clock_rate_ppm(node);
            Ok(Deed::Ask(Tool::Numbers(NumberForm::clock(node, rate_ppm))))
        }
        Command::Disk => {
            let node = selected_node(run)?;
            let form = NumberForm::disk(node, run.session.disk_speed(node));
            let has_disk = run.session.config().has_disk(node);
            if has_disk { Ok(Deed::Ask(Tool::Numbers(form))) } else { Err(Reason::NoDisk) }
        }
        Command::Operate => operate(run),
        Command::Lie => lie::toggle(run, selected_node(run)?).map(Deed::Make),
        Command::Settings => Ok(Deed::ShowSettings),
        Command::Transfer | Command::Members if view.servers.len() < 2 => Err(Reason::NobodyElse),
        Command::Transfer => Ok(Deed::Ask(Tool::Transfer { from: leader(run)? })),
        Command::Members => {
            let leader = leader(run)?;
            let configuration = run.session.configuration(leader);
            let (voters, learners) = (configuration.voters, configuration.learners);
            Ok(Deed::Ask(Tool::Members { leader, voters, learners }))
        }
    }
}

/// Returns a seed that has not been tried at this moment. Each try adds a branch or a reseed, so
/// their count is always new.
fn other_luck(run: &Run) -> u64 {
    let choices = run.session.choices().iter();
    let tried = choices.filter(|(_, choice)| matches!(choice, Choice::Reseed(_))).count();
    (run.scene.branches.len() + tried) as u64
}

/// Returns the selected node.
///
/// # Errors
/// Fails if no node is selected.
pub fn selected_node(run: &Run) -> Result<NodeId, Reason> {
    match run.selection {
        Some(Selection::Node(node)) => Ok(node),
        _ => Err(Reason::SelectNode),
    }
}

/// Returns the selected server if it leads, and otherwise the cluster's current leader.
fn leader(run: &Run) -> Result<NodeId, Reason> {
    let view = &run.scene.view;
    let leads = |node: &NodeId| server(view, *node).is_some_and(leads);
    let selected = selected_node(run).ok().filter(leads);
    let of_scene = || view.situation.leader.and_then(|name| run.session.names().id(name));
    selected.or_else(of_scene).ok_or(Reason::NobodyLeads)
}

/// Returns whether a server is running and considers itself the leader.
#[must_use]
pub fn leads(server: &ServerView) -> bool {
    server.up && !server.paused && server.role == RoleView::Leader
}

fn node_count(view: &LabView) -> usize {
    let others = view.own.as_ref().map_or(0, |own| own.nodes().len());
    view.servers.len() + view.clients.len() + others
}

fn server(view: &LabView, node: NodeId) -> Option<&ServerView> {
    view.servers.get(node.index())
}

/// Returns whether a node is up, and whether it is paused.
#[must_use]
pub fn condition(view: &LabView, node: NodeId) -> (bool, bool) {
    if let Some(server) = server(view, node) {
        return (server.up, server.paused);
    }
    let clients = view.clients.iter().map(|client| (client.node, client.up, client.paused));
    let others = view.own.as_ref().map(AnyView::nodes).unwrap_or_default();
    let mut all = clients.chain(others);
    all.find(|(other, ..)| *other == node).map_or((false, false), |(_, up, paused)| (up, paused))
}

fn on_node(view: &LabView, node: NodeId, command: Command) -> Result<Choice, Reason> {
    let (up, paused) = condition(view, node);
    match command {
        Command::Restart if up => Err(Reason::IsUp),
        Command::Restart => Ok(Choice::Restart(node)),
        _ if !up => Err(Reason::IsDown),
        Command::Crash => Ok(Choice::Crash(node)),
        _ if paused => Ok(Choice::Resume(node)),
        _ => Ok(Choice::Pause(node)),
    }
}

/// Returns the choice that makes a timer expire.
///
/// # Errors
/// Fails during a seek, or if the node is down or paused.
pub fn fire(run: &Run, node: NodeId, timer: Timer) -> Result<Choice, Reason> {
    match condition(&run.scene.view, node) {
        _ if run.session.is_travelling() => Err(Reason::Travelling),
        (false, _) => Err(Reason::IsDown),
        (_, true) => Err(Reason::IsPaused),
        _ => Ok(Choice::Fire { node, timer: timer.number() }),
    }
}

/// Returns the choice that makes a server's timer expire.
pub(crate) fn time_out(view: &LabView, node: NodeId) -> Result<Choice, Reason> {
    let server = server(view, node).ok_or(Reason::SelectServer)?;
    let timer = match (server.election, server.heartbeat) {
        _ if !server.up => return Err(Reason::IsDown),
        _ if server.paused => return Err(Reason::IsPaused),
        (Some(_), _) => Timer::Election,
        (None, Some(_)) => Timer::Heartbeat,
        (None, None) => return Err(Reason::NoTimer),
    };
    Ok(Choice::Fire { node, timer: timer.number() })
}

fn on_message(run: &Run, command: Command) -> Result<Deed, Reason> {
    let Some(Selection::Message(id)) = run.selection else { return Err(Reason::SelectMessage) };
    let messages = &run.scene.view.messages;
    let message = messages.iter().find(|message| message.id == id).ok_or(Reason::MessageGone)?;
    Ok(Deed::Make(match command {
        Command::Duplicate => Choice::Duplicate(id),
        Command::Delay => return Ok(Deed::Ask(Tool::Numbers(NumberForm::delay(id)))),
        // A delay of zero releases a held message where it is.
        Command::Hold if message.held => Choice::Delay { message: id, by_us: 0 },
        Command::Hold => Choice::Hold(id),
        Command::Deliver => Choice::Deliver(id),
        _ => Choice::Lose(id),
    }))
}

fn operate(run: &Run) -> Result<Deed, Reason> {
    let clients = &run.scene.view.clients;
    let selected = selected_node(run).ok();
    let client = clients.iter().find(|client| selected == Some(client.node)).or(clients.first());
    let client = client.ok_or(Reason::NoClients)?;
    if !client.up {
        return Err(Reason::IsDown);
    }
    let is_local = run.session.features().reads == Reads::Local;
    Ok(Deed::Ask(Tool::Operate(OperationForm {
        client: client.node,
        server: run.session.endpoint(client.node).filter(|_| is_local),
        kind: OperationKind::default(),
        key: "x".to_owned(),
        old: "1".to_owned(),
        value: "1".to_owned(),
    })))
}
