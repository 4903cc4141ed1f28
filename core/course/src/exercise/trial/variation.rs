//! The ways in which an exercise could vary, from the widest to the narrowest.
//!
//! The trial takes the first variation in which the solution works for all its students.
//!
//! Row `roles` of `trial-variation`: Nodes of one kind are shuffled if the set-up or the goal names
//! one of them.
//! Row `delay` of `trial-variation`: Times vary by up to 1 s if there is set-up from the earliest
//! move on, except by hand.
//! Row `value` of `trial-variation`: A number varies if a request carries it and the goal expects
//! it after `is`.
//! Row `common_seed` of `trial-variation`: The seed is the first to stop varying if your solution
//! fails in a variant.

use std::mem::discriminant;

use lockstep_framework::analysis::condition::{Occasion, Relation};
use lockstep_framework::lab::renaming::named_nodes;
use lockstep_framework::lab::{Choice, TimedChoice};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;
use lockstep_scenario::exercise::{MAX_EXERCISE_US, Variation};
use lockstep_scenario::goal::GoalLine;

use crate::exercise::Assignment;

const ROLES: u8 = 1;
const DELAY: u8 = 2;
const VALUE: u8 = 4;
const SEED: u8 = 8;
/// The combinations in the order in which they are tried. The seed is given up first, because it
/// hinders copying least.
const COMBINATIONS: [u8; 13] = [
    ROLES | DELAY | VALUE | SEED,
    ROLES | DELAY | VALUE,
    ROLES | VALUE | SEED,
    ROLES | VALUE,
    DELAY | VALUE | SEED,
    DELAY | VALUE,
    VALUE | SEED,
    VALUE,
    ROLES | DELAY | SEED,
    ROLES | DELAY,
    ROLES,
    DELAY,
    SEED,
];

/// Returns the variation that gives every student the same exercise.
pub(super) fn none() -> Variation {
    Variation { has_common_seed: true, ..Variation::default() }
}

/// Lists the variations to try. Each changes something that the exercise has.
pub(super) fn candidates(assignment: &Assignment, moves: &[TimedChoice]) -> Vec<Variation> {
    let (roles, value) = (roles(assignment), value(assignment, moves));
    let (start, from_us) = (&assignment.start, assignment.exercise.allow.from_us);
    // Taps have no times that a delay could change.
    let has_script =
        !assignment.is_manual() && start.choices.iter().any(|(at, _)| at.time_us >= from_us);
    let max_delay_us = SECOND_US.min(start.until_us / 2).min(MAX_EXERCISE_US - start.until_us);
    let mut candidates = Vec::new();
    for combination in COMBINATIONS {
        let mut vary = Variation { has_common_seed: combination & SEED == 0, ..none() };
        if combination & ROLES != 0 {
            vary.roles.clone_from(&roles);
        }
        if combination & DELAY != 0 && has_script && max_delay_us > 0 {
            (vary.max_delay_us, vary.delay_from_us) = (max_delay_us, from_us);
        }
        vary.value = value.filter(|_| combination & VALUE != 0);
        if vary != none() && !candidates.contains(&vary) {
            candidates.push(vary);
        }
    }
    candidates
}

/// Groups the nodes by kind, and keeps the groups in which the exercise singles a node out.
fn roles(assignment: &Assignment) -> Vec<Vec<NodeId>> {
    let (config, names) = (assignment.config(), assignment.config().names());
    let scripted = assignment.start.choices.iter().flat_map(|(_, choice)| named_nodes(choice));
    let words = assignment.exercise.goal.iter().flat_map(|line| line.condition.split(' '));
    let in_goal = words.filter_map(|word| names.id(word.parse().ok()?));
    let preset = config.presets.iter().map(|(server, _)| *server);
    let named: Vec<NodeId> = scripted.chain(in_goal).chain(preset).collect();
    let nodes: Vec<_> = names.nodes().collect();
    let groups = nodes.chunk_by(|one, other| discriminant(&one.1) == discriminant(&other.1));
    let groups = groups.map(|group| group.iter().map(|(node, _)| *node).collect::<Vec<_>>());
    groups.filter(|group| group.len() > 1 && group.iter().any(|it| named.contains(it))).collect()
}

/// Finds a number that a request carries, and that the goal expects as an answer.
fn value(assignment: &Assignment, moves: &[TimedChoice]) -> Option<u32> {
    let is_requested = |answer: &String| {
        assignment.start.choices.iter().chain(moves).any(|(_, choice)| {
            matches!(choice, Choice::Operate { operation, .. }
                if operation.typed().1.split(' ').any(|word| word == answer))
        })
    };
    let expected = |line: &GoalLine| match line.outcome.condition().occasion {
        Occasion::Fact(fact) if fact.relation == Relation::Is => Some(fact.answer),
        _ => None,
    };
    let answers = assignment.goal.iter().filter_map(expected);
    answers.filter(is_requested).find_map(|answer| answer.parse().ok())
}
