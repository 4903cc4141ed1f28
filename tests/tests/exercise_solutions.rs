//! The built-in exercises can be solved by every student, and only with the intended insight.
//!
//! - `exercise_class`: the students, and the marking of their attempts.
//! - `exercise_solving`: a solution and a plausible wrong attempt for each exercise.
//! - `exercise_playing`: the solutions, made move by move as on the page.
//! - `exercise_cheats`: shortcuts that must not pass.
//!
//! `LOCKSTEP_STUDENTS` changes the size of the class, and `--nocapture` shows how often a copied
//! solution passes; with `LOCKSTEP_ALL`, also how often it passes as a recipe.
//!
//! The figures of docs/figures.md are for 200 student numbers. A recipe is the same moves, counted
//! in steps or milliseconds.

#![allow(clippy::print_stdout, reason = "the share of copies that pass is a documented figure")]

use std::collections::BTreeSet;

use lockstep_core::exercise::recipe::{Count, Recipe};
use lockstep_core::exercise::{Attempt, BuiltIn};
use lockstep_test_kit::sample::is_long_sample;

use crate::exercise_class::{Case, Student};
use crate::exercise_playing::{check_as_played, class_size};
use crate::exercise_solving::{self as rules, Attempts};

/// The number of students after whom a short sample ends, unless too many copies have passed.
const SHORT_CLASS: usize = 50;

/// Checks one exercise for a whole class. The previous student's moves may pass for at most
/// `max_copied_percent` of the students.
fn check(name: &str, rule: fn(&Student<'_>) -> Attempts, max_copied_percent: usize) {
    let case = Case::named(name);
    let fewest_moves = case.exercise.exercise().fewest_moves.map(usize::from);
    let (mut previous, mut copied) = (None::<Attempt>, 0);
    let (mut recipe, mut retold) = (None::<Recipe>, 0);
    let chosen = std::env::var("LOCKSTEP_STUDENTS").ok().map(|it| it.parse::<usize>().unwrap());
    let is_short = chosen.is_none() && !is_long_sample();
    let mut size = 0;
    for (index, student) in (0..chosen.unwrap_or(200)).map(|index| (index, case.student(index))) {
        let (who, Attempts { right, wrong }) = (&student.number, rule(&student));
        assert_eq!(
            Some(student.own.count(&right.moves)),
            fewest_moves,
            "{who}: the number of moves"
        );
        let verdict = student.verdict(&right);
        assert!(verdict.is_reached(), "{who}: {right:?} gives {verdict:?}");
        if index < class_size() {
            let idle = Attempt::default();
            assert!(!student.verdict(&idle).is_reached(), "{who}: doing nothing passes");
            assert!(!student.verdict(&wrong).is_reached(), "{who}: the wrong attempt passes");
            check_as_played(name, &student, &right);
        }
        if is_long_sample() {
            let given = recipe.replace(Recipe::new(&student.own, &right.moves, &mut 0));
            retold += usize::from(given.is_some_and(|recipe| {
                let follow = |count| recipe.follow(&student.own, count, &mut 0);
                let passes = |moves| student.passes(&Attempt { moves, setting: right.setting });
                Count::ALL.into_iter().map(follow).any(passes)
            }));
        }
        copied += usize::from(previous.replace(right).is_some_and(|it| student.passes(&it)));
        size = index + 1;
        if is_short && size == SHORT_CLASS && copied * 100 <= max_copied_percent * (size - 1) {
            break;
        }
    }
    println!("{name}: {copied} of {} copied solutions pass", size - 1);
    if is_long_sample() {
        println!("{name}: {retold} of {} recipes pass", size - 1);
    }
    assert!(copied * 100 <= max_copied_percent * (size - 1), "{copied} copied solutions pass");
}

/// Defines a test for each rule, with the greatest percentage of copies that may pass.
macro_rules! exercises {
    ($($rule:ident: $max_copied_percent:literal,)*) => {
        const RULES: &[&str] = &[$(stringify!($rule)),*];

        mod long {
            use super::*;

            $(#[test]
            fn $rule() {
                check(&stringify!($rule).replace('_', "-"), rules::$rule, $max_copied_percent);
            })*
        }
    };
}

exercises! {
    two_leaders: 10,
    no_majority: 15,
    unknown_outcome: 5,
    split_vote: 10,
    vanishing_entry: 10,
    disruptive_follower: 5,
    applied_twice: 5,
    lost_write: 15,
    stale_lease: 5,
    overwritten_majority: 5,
    place_five_servers: 15,
    hasty_followers: 10,
    sleeping_holder: 10,
    cycle_of_three: 15,
    reach_a_state: 5,
    silent_write: 5,
    hit_rate: 15,
    lost_word: 15,
    worked_twice: 10,
    false_suspicion: 10,
    lone_general: 10,
    sold_not_shipped: 15,
    shipped_twice: 10,
    chosen_unknown: 5,
    overruled_majority: 15,
    new_then_old: 20,
    acknowledged_and_gone: 50,
    still_in_doubt: 5,
    money_from_nothing: 15,
    outvoted_backup: 5,
    six_replicas: 5,
    last_to_stand: 10,
    figure_8_by_hand: 5,
    duelling_proposers: 10,
    blocked_by_hand: 10,
}

#[test]
fn every_built_in_exercise_has_a_rule_and_a_seed_of_its_own() {
    let built_in: BTreeSet<_> = BuiltIn::all().map(|it| it.name.replace('-', "_")).collect();
    assert_eq!(built_in, RULES.iter().map(|rule| (*rule).to_owned()).collect());
    let seeds: BTreeSet<_> = BuiltIn::all().map(|it| it.scenario().seed).collect();
    assert_eq!(seeds.len(), RULES.len(), "equal seeds give a student equal roles and delays");
}
