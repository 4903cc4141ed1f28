//! Adds a server to a Raft cluster or removes one, by the protocol's change of members.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::{Choice, LabConfig, NodeName};
use lockstep_core::raft::instruction::Instruction;
use lockstep_core::sim::process::NodeId;

use crate::app::effect::Effect;
use crate::app::features::{script, settings};
use crate::app::model::{Model, Notice};
use crate::app::update::say;
use crate::shared::geometry::stepper::Counted;
use crate::shared::run::{Reason, Run};
use crate::tools::settings::count;

/// Offers the first server that is no member, or else a new one, and the last member. Each comes
/// with whether it is a member.
pub(crate) fn offered(run: &Run) -> Vec<(NodeId, NodeName, bool)> {
    let (view, config) = (&run.scene.view, run.session.config());
    let has_members = config.lab().has_raft() && config.lab().has_store();
    let Some(voters) = voters(run).filter(|_| has_members) else { return Vec::new() };
    let spare =
        view.servers.iter().find(|it| !voters.contains(&it.name)).map(|it| (it.node, it.name));
    let new = Field::Servers.bounds().contains(u64::from(config.servers) + 1);
    let new = new.then_some((NodeId(config.servers), NodeName::Server(config.servers + 1)));
    let last = view.servers.iter().rfind(|it| voters.len() > 1 && voters.contains(&it.name));
    let added = spare.or(new).map(|(node, name)| (node, name, false));
    added.into_iter().chain(last.map(|it| (it.node, it.name, true))).collect()
}

/// Asks the leader to add a server to the voters, or to remove it. A server that the run lacks is
/// first made to have waited outside the cluster from the start.
pub(crate) fn toggle(model: &mut Model, node: NodeId) -> Vec<Effect> {
    if leader(&model.run).is_some() && node.0 >= model.run.session.config().servers {
        let Some(config) = with_spare(model.run.session.config()) else { return Vec::new() };
        let effects = settings::replay_with(model, config);
        model.per_run.joining = Some(node).filter(|it| it.0 < model.run.session.config().servers);
        return effects;
    }
    match change(&model.run, node) {
        Ok(choice) => script::make_move(model, vec![choice]),
        Err(reason) => say(model, Notice::CannotDo(reason)),
    }
}

/// Returns the choice that asks the leader to add one of the run's servers, or to remove it.
pub(crate) fn change(run: &Run, node: NodeId) -> Result<Choice, Reason> {
    let leader = leader(run).ok_or(Reason::NobodyLeads)?;
    let old = run.session.configuration(leader);
    let voters =
        if old.voters.contains(node) { old.voters.without(node) } else { old.voters.with(node) };
    let change = Instruction::Reconfigure { voters, learners: old.learners.without(node) };
    let (instruction, operand) = change.numbers();
    Ok(Choice::Instruct { node: leader, instruction, operand })
}

/// Adds such a server once the replay has reached the cursor, after every action.
pub(crate) fn keep_up(model: &mut Model) -> Vec<Effect> {
    let has_arrived = !model.run.session.is_travelling();
    let joining = model.per_run.joining.take_if(|_| has_arrived);
    joining.map(|node| toggle(model, node)).unwrap_or_default()
}

/// Lists the voters that the server with the newest log knows.
pub(crate) fn voters(run: &Run) -> Option<&[NodeName]> {
    let newest = run.scene.view.servers.iter().max_by_key(|it| (it.current_term, it.last_index));
    Some(&newest?.members.voters)
}

fn leader(run: &Run) -> Option<NodeId> {
    run.session.names().id(run.scene.view.situation.leader?)
}

/// Returns a configuration with one more server, which is no member.
fn with_spare(config: &LabConfig) -> Option<LabConfig> {
    let voters = if config.voters == 0 { config.servers } else { config.voters };
    let larger = count::stepped(config, Counted::Servers, u64::from(config.servers) + 1)?;
    Some(LabConfig { voters, ..larger })
}
