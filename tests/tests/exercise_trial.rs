//! The trial of a new exercise, and the rules and goal lines that are proposed for it.

use lockstep_core::exercise::proposal::{NO_FAILURE, propose_goal, propose_rules};
use lockstep_core::exercise::recipe::{Count, Recipe};
use lockstep_core::exercise::trial::{Flaw, MAX_TRIAL_STEPS, Trial};
use lockstep_core::exercise::{Assignment, Attempt};
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Choice, TimedChoice};
use lockstep_core::scenario::exercise::{Exercise, MoveKind, Requirement};
use lockstep_core::scenario::{Scenario, Wording};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

/// n1 leads, is cut off with c1's entry, and loses it.
const VANISHING: &str = r#"{ lockstep: 1, lab: "raft", seed: 5, until: "1800ms",
    config: { servers: 3, features: { blank_entry: true } },
    choices: [{ at: "20ms", timeout: "n1" },
        { at: "490ms", partition: [["n1", "c1"], ["n2", "n3"]], by_hand: true },
        { at: "500ms", client: "c1", put: ["x", "7"] },
        { at: "1200ms", heal: "all", by_hand: true }] }"#;
const SHARED_LINE: &str = r#"{ lockstep: 1, lab: "cache", until: "400ms",
    config: { caches: 3, lines: 1 },
    choices: [{ at: "50ms", client: "n1", write: ["x", 7], by_hand: true },
        { at: "100ms", client: "n1", read: "x", by_hand: true },
        { at: "150ms", client: "n2", read: "x", by_hand: true }] }"#;
/// The consumer crashes between its work and its acknowledgement.
const WORKED_TWICE: &str = r#"{ lockstep: 1, lab: "queue", seed: 1, until: "1500ms",
    config: { brokers: 1, ledger: true, work: ["50ms", "250ms"] },
    choices: [{ at: "100ms", client: "p1", put: "pay 10" },
        { at: "214.284ms", crash: "c2", by_hand: true }] }"#;
/// The coordinator crashes after the votes, and before its decision is sent.
const IN_DOUBT: &str = r#"{ lockstep: 1, lab: "commit", until: "1500ms",
    config: { network: { delay: ["40ms", "60ms"] } },
    choices: [{ at: "100ms", client: "c1", spread: { from: "n1", amount: 30 } },
        { at: "240ms", crash: "coordinator", by_hand: true }] }"#;
const SHARED_GOAL: [&str; 3] = ["state n1 x is S", "state n2 x is S", "memory x is 7"];

fn scenario(file: &str) -> Scenario {
    Scenario::from_json(file).unwrap()
}

/// Returns a run in which the elected leader, whichever it is, crashes.
fn leader_crash() -> Scenario {
    let file = |crash: &str| format!(r#"{{ lockstep: 1, lab: "raft", until: "1500ms", {crash} }}"#);
    let mut session = scenario(&file("")).open();
    let at = Moment::before(700_000);
    session.go(Goal::Moment(at));
    let leader = session.answer("leader");
    scenario(&file(&format!(r#"choices: [{{ at: "700ms", crash: "{leader}", by_hand: true }}]"#)))
}

fn exercise(solved: &Scenario, goal: &[&str]) -> (Assignment, Vec<TimedChoice>) {
    let line = |text: &&str| Requirement { condition: (*text).into(), ..Requirement::default() };
    let exercise = Exercise {
        task: Wording::one("Task"),
        allow: propose_rules(solved),
        goal: goal.iter().map(line).collect(),
        ..Exercise::default()
    };
    let draft = Scenario { exercise: Some(Box::new(exercise)), ..solved.clone() };
    (Assignment::new(&draft).unwrap(), Attempt::claimed(&draft).moves)
}

fn trial(solved: &Scenario, goal: &[&str]) -> Result<Trial, Flaw> {
    let (assignment, moves) = exercise(solved, goal);
    assignment.trial(&moves, MAX_TRIAL_STEPS, &mut |_| {})
}

#[test]
fn an_exercise_of_a_declared_lab_varies_the_servers_in_its_requests() {
    let solved = scenario(
        "{ lockstep: 1, lab: 'commit', until: '300ms', choices: [
            { at: '10ms', client: 'c1', pay: { from: 'n1', to: 'n2', amount: 10 } },
            { at: '100ms', client: 'c1', pay: { from: 'n2', to: 'n1', amount: 999 },
                by_hand: true }] }",
    );
    let Trial { assignment, .. } = trial(&solved, &["told 2 is aborted"]).unwrap();
    assert_eq!(assignment.exercise().vary.roles, [[NodeId(0), NodeId(1), NodeId(2)]]);
}

#[test]
fn proposed_rules_allow_the_solution_and_hide_it() {
    let rules = propose_rules(&scenario(WORKED_TWICE));
    let kinds: Vec<_> = rules.moves.iter().map(|it| it.kind.clone()).collect();
    assert_eq!(kinds, [MoveKind::Crash, MoveKind::Restart]);
    assert!(rules.moves[0].nodes.len() > 1, "more consumers than the one that crashes");
    assert_eq!((rules.max_moves, rules.from_us), (2, 0));
    assert_eq!(propose_rules(&scenario(VANISHING)).from_us, 21_000, "after the first timeout");
}

#[test]
fn each_proposed_line_is_met_by_the_solution_and_not_by_doing_nothing() {
    for (solved, telling) in [
        (leader_crash(), "leader 2 times"),
        (scenario(VANISHING), "copies c1 is 0"),
        (scenario(SHARED_LINE), "memory x is 7"),
        (scenario(WORKED_TWICE), "works p1-1 at least 2"),
    ] {
        let lines = propose_goal(&solved).unwrap();
        assert!(lines.iter().any(|line| line == telling), "{lines:?}");
        assert_eq!(lines.last().unwrap(), NO_FAILURE);
        for line in &lines {
            let (assignment, moves) = exercise(&solved, &[line]);
            let reaches = |moves| assignment.judge(&Attempt { moves, setting: None }).unwrap();
            assert!(reaches(moves).is_reached(), "{line}");
            assert_eq!(reaches(Vec::new()).is_reached(), line == NO_FAILURE, "{line}");
        }
    }
}

#[test]
fn an_unmet_goal_and_a_goal_that_needs_no_move_are_flaws() {
    let solved = scenario(SHARED_LINE);
    assert_eq!(trial(&solved, &["memory x is 7", "state n3 x is M"]), Err(Flaw::Unmet(vec![1])));
    assert_eq!(trial(&solved, &["state n3 x is I"]), Err(Flaw::NeedsNoMove));
}

#[test]
fn roles_and_the_value_vary_and_a_needless_move_is_found() {
    let Trial { assignment, report } = trial(&scenario(SHARED_LINE), &SHARED_GOAL).unwrap();
    let vary = &assignment.exercise().vary;
    assert_eq!(vary.roles, [[NodeId(0), NodeId(1), NodeId(2)]]);
    assert_eq!((vary.value, vary.has_common_seed), (Some(7), false));
    assert_eq!((report.students, report.random.of, report.is_cut_short), (40, 200, false));
    assert!(report.copied.hits < 4 && report.recipes.hits < 4, "{report:?}");
    assert_eq!((assignment.exercise().fewest_moves, report.shortest.len()), (Some(2), 2));
    let shortest = Attempt { moves: report.shortest, setting: None };
    assert!(assignment.judge(&shortest).unwrap().is_reached());
}

#[test]
fn the_solution_follows_each_variants_leader_and_guessing_is_noticed() {
    let Trial { assignment, report } = trial(&leader_crash(), &["leader 2 times"]).unwrap();
    assert!(!assignment.exercise().vary.has_common_seed, "{report:?}");
    assert!(report.adapted > report.students / 2, "{report:?}");
    assert!((1..report.copied.of / 2).contains(&report.copied.hits), "{report:?}");
    assert!((1..report.random.of / 2).contains(&report.random.hits), "{report:?}");
}

#[test]
fn a_recipe_passes_where_only_the_delay_stops_a_copy() {
    let Trial { report, .. } = trial(&scenario(IN_DOUBT), &["doubters at least 3"]).unwrap();
    assert!(report.copied.hits * 4 < report.copied.of, "{report:?}");
    assert!(report.recipes.of == 40 && report.recipes.hits > 36, "{report:?}");
}

#[test]
fn a_recipe_counts_steps_or_time_from_each_students_earliest_move() {
    let Trial { assignment, .. } = trial(&scenario(IN_DOUBT), &["doubters at least 3"]).unwrap();
    let stepped = |own: &Assignment| {
        let mut session = own.handout().open();
        session.go(Goal::Moment(own.cursor_after(&[])));
        session.go(Goal::Steps(session.steps() + 8));
        let coordinator = own.config().names().id("coordinator".parse().unwrap()).unwrap();
        vec![(session.moment(), Choice::Crash(coordinator))]
    };
    let waited_us =
        |own: &Assignment, moves: &[TimedChoice]| moves[0].0.time_us - own.exercise().allow.from_us;
    let [giver, own] = ["1", "2"].map(|student| assignment.for_student(student));
    let recipe = Recipe::new(&giver, &stepped(&giver), &mut 0);
    assert_eq!(recipe.follow(&own, Count::Steps, &mut 0), stepped(&own));
    let timed = recipe.follow(&own, Count::Time, &mut 0);
    assert_eq!(waited_us(&own, &timed), waited_us(&giver, &stepped(&giver)));
}

#[test]
fn a_count_is_not_proposed_again_as_the_size_of_a_list() {
    let lines = propose_goal(&scenario(IN_DOUBT)).unwrap();
    let of_doubt: Vec<_> = lines.iter().filter(|line| line.contains("doubt")).collect();
    assert!(of_doubt.contains(&&"doubters at least 3".to_owned()), "{lines:?}");
    assert!(!of_doubt.iter().any(|line| line.starts_with("in_doubt at least")), "{lines:?}");
}

#[test]
fn a_goal_that_another_seed_meets_by_itself_gets_a_common_seed() {
    let solved = leader_crash();
    let mut session = solved.open();
    session.go(Goal::Moment(solved.end()));
    let goal = format!("leader is {}", session.answer("leader"));
    let Trial { assignment, .. } = trial(&solved, &[&goal]).unwrap();
    assert!(assignment.exercise().vary.has_common_seed);
}

#[test]
fn a_setting_is_found_for_a_goal_that_asks_for_one() {
    let solved = scenario(
        r#"{ lockstep: 1, lab: "raft", until: "1500ms",
        config: { servers: 3, request_timeout: "200ms", features: { retries: true } },
        choices: [{ at: "20ms", timeout: "n1" },
            { at: "490ms", cut: ["n1", "c1"], one_way: true, by_hand: true },
            { at: "500ms", client: "c1", append: ["x", "7"] },
            { at: "600ms", heal: "all", by_hand: true }] }"#,
    );
    let goal =
        ["value x is 77", "with your setting: value x is 7", "with your setting: told c1 is ok"];
    let Trial { report, .. } = trial(&solved, &goal).unwrap();
    assert_eq!(report.setting, Some((AnySetting::named("sessions").unwrap().number(), 1)));
}

#[test]
fn a_trial_repeats_exactly_and_shrinks_to_its_steps() {
    let (assignment, moves) = exercise(&scenario(WORKED_TWICE), &["works p1-1 at least 2"]);
    let mut percents = Vec::new();
    let small = assignment.trial(&moves, 5_000, &mut |percent| percents.push(percent)).unwrap();
    assert!(percents.is_sorted() && percents.last() == Some(&100), "{percents:?}");
    assert!(small.report.is_cut_short && small.report.random.of < 200, "{:?}", small.report);
    assert_eq!(assignment.trial(&moves, 5_000, &mut |_| {}), Ok(small));
}
