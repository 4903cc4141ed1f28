//! The entries of a node's menu in an exercise: the allowed moves that start at that node.

use lockstep_core::lab::Choice;
use lockstep_core::scenario::exercise::{MoveKind, Permission};
use lockstep_core::sim::process::NodeId;

use crate::player::interventions::node_menu::{Entry, Rank};
use crate::player::interventions::update::cut_off;
use crate::player::interventions::{Verb, condition, verb};
use crate::screens::exercise::form::is_script;
use crate::screens::exercise::{Action, MoveForm, Solving, words};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// Lists the allowed verbs, and then the other allowed moves.
pub(crate) fn entries(
    solving: &Solving,
    run: &Run,
    page: &Page<Action>,
    node: NodeId,
    verbs: &[Verb],
) -> Vec<Entry> {
    let entry = |Offer { kind, action, verb }| match verb {
        Some((verb, form)) => {
            let open = page.on(Action::Form(Some(form)));
            let change = verb.change.as_ref().map(|(arguments, _)| (arguments.clone(), open));
            Entry::of_verb(page.language, &verb.label, page.on(action), change)
        }
        None if *kind == MoveKind::Partition => {
            let label = tr!(page.language, "Cut off", context = "button in a story");
            Entry::new(label, page.on(action)).at(Rank::CutOff)
        }
        None => Entry::new(&words::move_kind(page.language, run.scene.lab, kind), page.on(action))
            .at(rank(kind)),
    };
    offers(solving, run, node, verbs).into_iter().map(entry).collect()
}

/// Returns the place of a move in the menu. An exercise allows few, so none is behind More.
const fn rank(kind: &MoveKind) -> Rank {
    match kind {
        MoveKind::Crash | MoveKind::Restart => Rank::Crash,
        MoveKind::Timeout => Rank::TimeOut,
        MoveKind::Cut => Rank::CutOff,
        MoveKind::Pause | MoveKind::Resume => Rank::Pause,
        _ => Rank::Verb,
    }
}

/// An allowed move that starts at a node.
pub(super) struct Offer<'a> {
    pub(super) kind: &'a MoveKind,
    /// The action that makes the move, or that opens its form if it needs more than the node.
    pub(super) action: Action,
    /// The verb that it stands for, with the form that changes its arguments.
    verb: Option<(&'a Verb, MoveForm)>,
}

/// Lists the moves that can start at `node` now, the verbs first.
pub(super) fn offers<'a>(
    solving: &'a Solving,
    run: &Run,
    node: NodeId,
    verbs: &'a [Verb],
) -> Vec<Offer<'a>> {
    let (assignment, allow) = (&solving.assignment, &solving.assignment.exercise().allow);
    let is_open = (allow.from_us..run.until_us).contains(&run.scene.moment.time_us);
    if !is_open || !solving.can_move(run.scene.moment) || solving.form.is_some() {
        return Vec::new();
    }
    let form_at = |permission: &Permission, node| {
        let mut form = MoveForm::new(permission, assignment);
        form.picked.clear();
        let is_whole_network = matches!(permission.kind, MoveKind::Partition | MoveKind::Heal);
        let fits = !is_whole_network && form.nodes(assignment, &run.scene.view).contains(&node);
        form.pick(node, assignment.config());
        fits.then_some(form)
    };
    // Only an exercise by hand allows the `connect` that sends a request to one server.
    let is_allowed = |verb: &&Verb| verb.call.server.is_none() || assignment.is_manual();
    let verbs = verbs.iter().filter(is_allowed).filter_map(|verb| {
        let choice = Choice::Operate { node: verb.call.node, operation: verb.call.ask.clone() };
        let kind = MoveKind::of(&choice, assignment.config())?;
        let permission = allow.moves.iter().find(|permission| permission.kind == kind)?;
        let (_, text) = verb.call.ask.typed();
        let form = MoveForm { text, ..form_at(permission, verb.call.node)? };
        let action = match assignment.is_manual() {
            true => Action::Tap(verb::choices(run, verb.call.clone())),
            false => Action::Make(choice),
        };
        Some(Offer { kind: &permission.kind, action, verb: Some((verb, form)) })
    });
    let mut offers: Vec<Offer<'_>> = verbs.collect();
    for permission in &allow.moves {
        if permission.kind == MoveKind::Partition {
            let is_up = condition(&run.scene.view, node).0;
            let is_covered = |it: &Choice| it.nodes().into_iter().all(|it| permission.covers(it));
            let choice = cut_off(run, node).ok().filter(|it| is_up && is_covered(it));
            let offer = |it| Offer { kind: &permission.kind, action: Action::Make(it), verb: None };
            offers.extend(choice.map(offer));
        }
        // A verb's script is only one of many.
        let is_offered = !is_script(&permission.kind)
            && offers.iter().any(|offer| *offer.kind == permission.kind);
        let Some(form) = form_at(permission, node).filter(|_| !is_offered) else { continue };
        let choice = form.choice(assignment.config()).filter(|_| form.takes_one_pick());
        let action = choice.map_or(Action::Form(Some(form)), Action::Make);
        offers.push(Offer { kind: &permission.kind, action, verb: None });
    }
    offers
}
