//! Advice for scripts that change the voters.

use lockstep_core::lab::Choice;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_core::tuning::{Experiment, Objection, Options, Plan, Timeouts};
use lockstep_experiments::test_support::{job, metrics};

use super::{advised, case, raft, search};

/// Timeouts that suit one data centre.
const HASTY: Timeouts =
    Timeouts { election_min_us: 150_000, election_max_us: 180_000, heartbeat_us: 50_000 };

/// Tells whether the others elect a leader on all of 20 seeds, if `n1` crashes after the script.
fn survives_a_crash(scenario: &Scenario) -> bool {
    (1_000..1_020).all(|seed| {
        let mut run = scenario.config.begin(seed, false);
        let end = Goal::Moment(Moment::after(scenario.until_us));
        while run.step(&scenario.choices, end).is_some() {}
        let mut world = run.world;
        world.apply(&Choice::Crash(NodeId(0)));
        let deadline_us = world.now_us() + 20 * scenario.config.election_max_us;
        while world.now_us() < deadline_us && world.step().is_some() {
            let mut others = world.nodes()[1..].iter().filter_map(|node| node.process.server());
            if others.any(|server| server.is_leader()) {
                return true;
            }
        }
        false
    })
}

#[test]
fn advice_lets_a_far_member_that_joins_help_to_elect() {
    let own = case("far-member-joins");
    assert!(survives_a_crash(&own) && !survives_a_crash(&HASTY.apply(&own)));
    let advised = advised(&own, &search(&own, 1)).expect("shorter timeouts are still better");
    assert!(advised.config.election_min_us > 338_000);
    assert!(survives_a_crash(&advised));
}

#[test]
fn timeouts_that_are_too_short_for_a_member_that_joins_are_reported_with_a_cure() {
    let own = HASTY.apply(&case("far-member-joins"));
    let report = search(&own, 1);
    assert_eq!(report.points[0].objection, Some(Objection::Majority));
    let cure = report.points[report.recommended().or(report.trade_off).unwrap()].setting();
    assert!(survives_a_crash(&cure.apply(&own)));
}

/// Returns the round trip that the plan allows for, and whether the slowest majority elects with
/// hasty timeouts. The servers are close to each other, except those in `far`.
fn judge(voters: u8, far: &[u8], choices: &str) -> (u64, bool) {
    let place = |n| format!("n{n}: '{}'", if far.contains(&n) { "sao_paulo" } else { "singapore" });
    let places = (1..=6).map(place).collect::<Vec<_>>().join(", ");
    let scenario = raft(&format!(
        "config: {{ servers: 6, voters: {voters}, clients: 0, places: {{ {places} }},
                    features: {{ blank_entry: true, joint_consensus: true }} }},
         choices: [{choices}]"
    ));
    let plan = Plan::new(&scenario, Options { steps: 1, ..Options::default() }).unwrap();
    let measured = Experiment::new(&scenario, &plan).measure(&job(HASTY.into(), 0..2));
    (plan.round_trip_us, metrics(&measured).majority_failed_runs == 0)
}

#[test]
fn every_configuration_of_the_script_counts_and_learners_do_not() {
    let change = |at: &str, voters: &str, learners: &str| {
        format!("{{ at: '{at}', reconfigure: 'n1', voters: [{voters}], learners: [{learners}] }}")
    };
    let (three, four) = ("'n1', 'n2', 'n3'", "'n1', 'n2', 'n3', 'n4'");
    let (learn, join) = (change("1s", three, "'n4'"), change("2s", four, ""));
    let (round_trip_us, elects) = judge(3, &[4], &learn);
    assert!(round_trip_us < 50_000 && elects, "a learner does not vote");

    let moves = "{ at: '300s', place: 'n4', in: 'sao_paulo' }";
    for (name, voters, far, choices) in [
        ("promotion", 3, &[4][..], format!("{learn}, {join}")),
        ("join and removal", 3, &[4], format!("{join}, {}", change("3s", three, ""))),
        ("removal", 4, &[4], change("1s", three, "")),
        ("late move", 3, &[], format!("{join}, {moves}")),
        // The old and the new voters are each close together. Only the joint majority is slow.
        ("joint change", 3, &[4, 5, 6], change("1s", "'n4', 'n5', 'n6'", "")),
    ] {
        let (round_trip_us, elects) = judge(voters, far, &choices);
        assert!(round_trip_us > 300_000 && !elects, "{name}: {round_trip_us}, {elects}");
    }
    let (_, elects) = judge(3, &[], &change("1s", "'n4', 'n5', 'n6'", ""));
    assert!(elects, "a joint majority of close servers elects");
}
