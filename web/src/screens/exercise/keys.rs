//! The keys of an exercise. Each allowed kind of move has free play's keys, or else one that opens
//! its form.

use lockstep_core::lab::Choice;
use lockstep_core::scenario::exercise::{MoveKind, Permission};

use crate::labs::{self, play};
use crate::player::interventions::Action::{Call, Make};
use crate::screens::exercise::{Action, MoveForm, Solving, words};
use crate::shared::run::Run;
use crate::shared::words::{Language, say};

/// A key, or an entry in the menu of the other moves.
#[derive(Clone, Debug)]
pub(crate) struct Key {
    pub(crate) name: String,
    pub(crate) label: String,
    pub(crate) action: Action,
}

/// Lists the keys, in the order of the exercise's permissions, so that none changes its place.
pub(crate) fn of(solving: &Solving, run: &Run, language: Language) -> Vec<Key> {
    let usual = usual(solving, run, language);
    let of_kind = |permission: &Permission| {
        let own = usual.iter().filter(|(kind, _)| *kind == permission.kind);
        let own = Vec::from_iter(own.map(|(_, key)| key.clone()));
        if own.is_empty() { vec![form(solving, permission, language)] } else { own }
    };
    listed(solving).flat_map(of_kind).collect()
}

/// Lists the forms that are not among the keys `shown`. A form chooses other nodes or values.
pub(crate) fn others(solving: &Solving, shown: &[Key], language: Language) -> Vec<Key> {
    let has_heal = shown.iter().any(|key| key.action == Action::Make(Choice::HealAll));
    let entry = |permission: &Permission| match form(solving, permission, language) {
        form if has_heal && permission.kind == MoveKind::Heal => {
            Key { label: say!(language, "Heal one link…"), ..form }
        }
        form => form,
    };
    listed(solving)
        .map(entry)
        .filter(|form| shown.iter().all(|key| key.name != form.name))
        .collect()
}

/// Lists the kinds of moves that need a key. By hand, the picture offers most of them: at a
/// message, or in a node's menu.
pub(super) fn listed(solving: &Solving) -> impl Iterator<Item = &Permission> {
    use MoveKind::{AtPlace, Delay, Duplicate, Heal, Partition, Set};
    solving.assignment.exercise().allow.moves.iter().filter(|it| {
        !solving.is_by_hand()
            || matches!(it.kind, AtPlace(_) | Delay | Duplicate | Heal | Partition | Set(_))
    })
}

/// Returns the key that opens a permission's form.
fn form(solving: &Solving, permission: &Permission, language: Language) -> Key {
    let (kind, assignment) = (&permission.kind, &solving.assignment);
    Key {
        name: format!("form-{}", kind.name()),
        label: words::move_kind(language, assignment.config().lab(), kind) + "…",
        action: Action::Form(Some(MoveForm::new(permission, assignment))),
    }
}

/// Lists those of free play's keys that apply, and whose moves the exercise allows.
fn usual(solving: &Solving, run: &Run, language: Language) -> Vec<(MoveKind, Key)> {
    let allowed = |key: play::Key| {
        let choice = match key.action.ok()? {
            labs::Action::Interventions(Make(choices)) => {
                let [choice] = <[Choice; 1]>::try_from(choices).ok()?;
                choice
            }
            labs::Action::Interventions(Call(call)) => {
                Choice::Operate { node: call.node, operation: call.ask }
            }
            _ => return None,
        };
        let kind = MoveKind::of(&choice, solving.assignment.config())?;
        let (name, label) = (key.name.to_owned(), key.label);
        let is_allowed = solving.allows(&choice);
        is_allowed.then_some((kind, Key { name, label, action: Action::Make(choice) }))
    };
    let keys = if solving.is_by_hand() { Vec::new() } else { play::keys(run, language) };
    keys.into_iter().filter_map(allowed).collect()
}
