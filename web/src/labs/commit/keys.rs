//! The keys of the commit lab.

use std::cmp::Reverse;

use lockstep_core::lab::{Choice, LabView};
use lockstep_core::labs::commit::picture::Scene;

use crate::labs::Action;
use crate::labs::commit::verbs;
use crate::labs::declared::keys::last_server;
use crate::labs::declared::reach::reached;
use crate::labs::fault_keys::{crash_or_restart, partition_or_heal};
use crate::labs::plan::{LeadUp, Plan};
use crate::labs::play::Key;
use crate::player::interventions::{Call, Command};
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, tr};

/// Lists the keys. The richest participant within reach pays, so that the money never runs out.
pub(super) fn of(run: &Run, language: Language) -> Option<Vec<Key>> {
    let (view, scene) = (&run.scene.view, run.scene.view.picture::<Scene>()?);
    let accounts = scene.participants.iter();
    let payer = accounts.min_by_key(|it| Reverse((reached(view, it.node).len(), it.balance)))?;
    let mut calls = verbs::of(run, language, payer.node).into_iter().map(|verb| verb.call);
    let [transfer, read] = [calls.next(), calls.next()].map(|it| it.ok_or(Reason::ClientsBusy));
    let crash = crash(run, language, scene, transfer.clone().ok());
    Some(vec![
        Key::calling("transfer", tr!(language, "Transfer", context = "verb: move money"), transfer),
        Key::calling("read", tr!(language, "Read", context = "verb"), read).minor(true),
        crash,
        partition_or_heal(run, language, vec![last_server(run)]),
    ])
}

/// Returns the key that begins a transfer and crashes the coordinator before its decision. If not
/// all would vote yes, the coordinator crashes at once.
fn crash(run: &Run, language: Language, scene: &Scene, transfer: Option<Call>) -> Key {
    let (view, coordinator) = (&run.scene.view, scene.coordinator.node);
    if !view.declared_nodes()[coordinator.index()].up {
        return Key::making(
            "crash",
            language.command(Command::Restart),
            Ok(vec![Choice::Restart(coordinator)]),
        );
    }
    let is_whole = reached(view, coordinator).len() == u32::from(run.session.names().count());
    let is_free = scene.participants.iter().all(|it| it.doubt.is_none());
    let can_plan = !view.manual && run.window.embed.is_none();
    match transfer.filter(|_| is_whole && is_free && can_plan) {
        Some(Call { node, ask: operation, .. }) => {
            let lead_up = LeadUp::Move(Choice::Operate { node, operation });
            let plan = Plan { lead_up, fault: crash_after_votes };
            Key::new("crash", tr!(language, "Crash mid-vote"), Ok(Action::Plan(plan)))
        }
        None => {
            crash_or_restart(run, language, language.command(Command::Crash), Some(coordinator))
        }
    }
}

fn crash_after_votes(view: &LabView) -> Option<Choice> {
    let scene = view.picture::<Scene>()?;
    let focus = scene.focus?;
    let is_locked = scene.participants.iter().all(|it| it.doubt.is_some());
    (is_locked && focus.prepared == focus.transaction.participants())
        .then_some(Choice::Crash(scene.coordinator.node))
}
