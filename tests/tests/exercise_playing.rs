//! Solutions that are made move by move, at the moments to which the page takes a student.

use lockstep_core::analysis::condition::Fact;
use lockstep_core::analysis::futures::Outcome;
use lockstep_core::exercise::{Assignment, Attempt, BuiltIn};
use lockstep_core::lab::{Choice, Session, TimedChoice};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::goal::Replay;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};
use lockstep_test_kit::sample::is_long_sample;

use crate::exercise_class::{Case, Student};
use crate::exercise_solving::{self as rules, Attempts};

/// Returns the number of students who play each exercise.
pub(crate) fn class_size() -> usize {
    if is_long_sample() { 200 } else { 20 }
}

/// Makes moves one after another. `seek` gets each move's index, and may name a time to go to.
fn play(
    own: &Assignment,
    moves: &[TimedChoice],
    seek: impl Fn(usize) -> Option<u64>,
) -> Vec<TimedChoice> {
    let mut made = Vec::new();
    for (index, (_, choice)) in moves.iter().enumerate() {
        let cursor = seek(index).map_or_else(|| own.cursor_after(&made), Moment::after);
        made.push((at_moment(own, &made, cursor).moment(), choice.clone()));
    }
    made
}

fn at_moment(own: &Assignment, moves: &[TimedChoice], at: Moment) -> Session {
    let mut session = Session::open(own.config(), own.start().seed, own.replayed(moves, None));
    session.go(Goal::Moment(at));
    session
}

/// Returns the moves as a student makes them, who seeks only where they wait for something other
/// than their own request.
fn as_played(own: &Assignment, moves: &[TimedChoice]) -> Vec<TimedChoice> {
    if own.is_manual() {
        // The page chooses the time of a tap.
        return moves.to_vec();
    }
    play(own, moves, |index| {
        let time_us = moves[index].0.time_us;
        let follows = moves[..index].last().is_some_and(|(at, choice)| {
            at.time_us == time_us || matches!(choice, Choice::Operate { .. })
        });
        (!follows).then_some(time_us)
    })
}

/// Checks that a solution passes as a student makes it, and that Check shows its goal as met.
pub(crate) fn check_as_played(name: &str, student: &Student<'_>, right: &Attempt) {
    let (who, own) = (&student.number, &student.own);
    // This rule watches the run. On the page a move follows the steps of its microsecond, which
    // can give another run than the same move in a file.
    let watched = (name == "overwritten-majority").then(|| rules::figure_8(student, as_played));
    let right = watched.as_ref().map_or(right, |attempts| &attempts.right);
    let attempt = Attempt { moves: as_played(own, &right.moves), ..right.clone() };
    let verdict = student.verdict(&attempt);
    assert!(verdict.is_reached(), "{who}: as played, {attempt:?} gives {verdict:?}");
    let shown = own.decisive_moment(&attempt, &verdict).expect("a moment meets the goal");
    assert!(shown.time_us < own.start().until_us, "{who}: only the end is shown");
    let session = at_moment(own, &attempt.moves, shown);
    for (line, finding) in own.goal().iter().zip(&verdict.lines) {
        match &line.outcome {
            _ if line.replay != Replay::None => {}
            Outcome::Ends(Fact { query, relation, answer }) => {
                assert!(relation.holds(&session.answer(query), answer), "{who}: {query}");
            }
            _ => assert!(finding.seen_at <= Some(shown), "{who}: {line:?}"),
        }
    }
}

#[test]
fn requests_that_are_made_without_touching_the_timeline_get_one_verdict_for_all_students() {
    type Rule = fn(&Student<'_>) -> Attempts;
    let exercises: [(_, Rule); 4] = [
        ("reach-a-state", rules::reach_a_state),
        ("silent-write", rules::silent_write),
        ("cycle-of-three", rules::cycle_of_three),
        ("overruled-majority", rules::overruled_majority),
    ];
    for (name, rule) in exercises {
        let case = Case::named(name);
        for student in (0..class_size()).map(|index| case.student(index)) {
            let Attempts { right, wrong } = rule(&student);
            let passes = [right, wrong].map(|Attempt { moves, setting }| {
                student.passes(&Attempt { moves: play(&student.own, &moves, |_| None), setting })
            });
            assert_eq!(passes, [true, false], "{name}, {}", student.number);
        }
    }
}

#[test]
fn a_request_is_played_to_a_whole_millisecond_unless_the_run_ends_first() {
    let case = Case::named("reach-a-state");
    let student = case.student(0);
    let (_, write) = rules::reach_a_state(&student).right.moves.remove(0);
    let (start, until_us) = (student.own.cursor_after(&[]), student.own.start().until_us);
    let after = student.own.cursor_after(&[(start, write.clone())]).time_us;
    assert!(after > start.time_us && after.is_multiple_of(MILLISECOND_US), "{after}");
    let late = Moment::after(until_us - 1);
    assert_eq!(student.own.cursor_after(&[(late, write)]), late);
}

#[test]
fn hand_ins_whose_moves_share_a_moment_keep_their_marks() {
    let exercise = BuiltIn::named("reach-a-state").unwrap().assignment();
    let solution = "{ lockstep: 1, lab: 'cache', config: { caches: 3, lines: 1 }, choices: [
        { at: '0s', client: 'n1', write: ['x', 7] }, { at: '0s', client: 'n2', read: 'x' }] }";
    let solution = Scenario::from_json(solution).unwrap().choices;
    let fails = |number: &u32, at_once: bool| {
        let student = number.to_string();
        let (variant, own) = (exercise.variant(&student), exercise.for_student(&student));
        let moves: Vec<_> = solution.iter().map(|it| variant.choice(it, own.config())).collect();
        let moves = if at_once { moves } else { play(&own, &moves, |_| None) };
        !own.judge(&Attempt { moves, setting: None }).unwrap().is_reached()
    };
    let failing = |at_once| -> Vec<u32> {
        (99_230_417..=99_230_428).filter(|it| fails(it, at_once)).map(|it| it % 100).collect()
    };
    assert_eq!(failing(true), [17, 21, 22, 23, 25, 28]);
    assert_eq!(failing(false), [0; 0]);
}

#[test]
fn a_missed_goal_is_shown_where_a_never_line_is_broken() {
    let case = Case::named("silent-write");
    let student = case.student(0);
    let wrong = rules::silent_write(&student).wrong;
    let verdict = student.verdict(&wrong);
    let shown = student.own.decisive_moment(&wrong, &verdict).unwrap();
    let writer = student.own.config().names().name(student.node("n1"));
    let session = at_moment(&student.own, &wrong.moves, shown);
    assert_eq!(session.answer(&format!("state {writer} x")), "SM_AD");
    let idle = Attempt::default();
    assert_eq!(student.own.decisive_moment(&idle, &student.verdict(&idle)), None);
}
