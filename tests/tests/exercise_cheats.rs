//! Shortcuts that reach a goal without the insight. Marking must refuse each of them.

use lockstep_core::exercise::{Attempt, Breach, Difference, Objection};
use lockstep_core::scenario::Scenario;

use crate::exercise_class::Case;
use crate::exercise_solving::placement;

/// Reviews a link with these moves after `change` has edited it, and returns the objection.
fn objection(name: &str, moves: &str, change: impl FnOnce(&mut Scenario)) -> Option<Objection> {
    let case = Case::named(name);
    let student = case.student(0);
    let attempt = if moves.is_empty() { Attempt::default() } else { student.attempt(moves) };
    let mut scenario = student.hand_in(&attempt);
    change(&mut scenario);
    let review = case.exercise.review(&Scenario::decode(&scenario.encode()).unwrap());
    assert_eq!(review.verdict, None, "{name}: {moves} is judged");
    review.objection
}

fn breach(name: &str, moves: &str) -> Breach {
    match objection(name, moves, |_| ()) {
        Some(Objection::Breach(breach)) => breach,
        other => panic!("{name}: {moves} gives {other:?}"),
    }
}

#[test]
fn a_move_of_another_kind_is_refused() {
    for (name, choice) in [
        ("two-leaders", "plant: 'no_step_down'"),
        ("lost-write", "plant: 'count_when_sent'"),
        ("stale-lease", "plant: 'read_without_quorum'"),
        // A paused leader still counts as one.
        ("two-leaders", "pause: 'n1'"),
        ("vanishing-entry", "destroy_disk: 'n1'"),
        ("overwritten-majority", "destroy_disk: 'n1'"),
        ("no-majority", "network: { loss: 1 }"),
        ("hasty-followers", "cut: ['n1', 'n2']"),
        ("hasty-followers", "timeout: 'n2'"),
        ("worked-twice", "set: 'visibility', to: 20"),
        ("shipped-twice", "set: 'visibility', to: 20"),
        // `copies`, `told` and `served` follow a client's last request.
        ("unknown-outcome", "client: 'c1', get: 'x'"),
        ("vanishing-entry", "client: 'c1', get: 'x'"),
        ("stale-lease", "client: 'c1', put: ['x', '7']"),
        ("sold-not-shipped", "client: 'c1', run: 'lock book x; write below 10'"),
        ("sleeping-holder", "client: 'c1', run: 'write stock as 1'"),
        ("unknown-outcome", "timeout: 'c1', timer: 'request_timeout'"),
        ("worked-twice", "luck: 1"),
        // With its disk gone, a server has learned nothing, and an account is empty.
        ("chosen-unknown", "destroy_disk: 'n1'"),
        ("money-from-nothing", "destroy_disk: 'n1'"),
        ("still-in-doubt", "set: 'cooperative_termination', to: false"),
    ] {
        assert_eq!(
            breach(name, &format!("{{ at: '700ms', {choice} }}")),
            Breach::Kind(0),
            "{name}"
        );
    }
}

#[test]
fn a_move_on_another_node_is_refused() {
    for (name, choice) in [
        // A paused witness keeps its opinion.
        ("false-suspicion", "pause: 'n2'"),
        ("place-five-servers", "place: 'c1', in: 'virginia'"),
        // The parcel is only late.
        ("sold-not-shipped", "crash: 'n1'"),
        ("cycle-of-three", "client: 'c1', run: 'lock ledger x'"),
    ] {
        let breach = breach(name, &format!("{{ at: '850ms', {choice} }}"));
        assert!(matches!(breach, Breach::Node(0, _)), "{name}: {breach:?}");
    }
}

#[test]
fn expiring_every_timer_takes_too_many_moves() {
    let timeouts = ["n2", "n3", "n4", "n5"].map(|it| format!("{{ at: '200ms', timeout: '{it}' }}"));
    assert_eq!(breach("split-vote", &timeouts.join(",")), Breach::TooMany);
}

#[test]
fn an_edited_run_is_refused() {
    let differs = |difference| Some(Objection::Differs(difference));
    let before_shipping = |link: &mut Scenario| link.until_us -= 700_000;
    assert_eq!(objection("sold-not-shipped", "", before_shipping), differs(Difference::End));
    let no_writes = |link: &mut Scenario| {
        link.choices.retain(|(_, choice)| !format!("{choice:?}").contains("Write"));
        link.by_hand.clear();
    };
    assert_eq!(objection("hit-rate", "", no_writes), differs(Difference::Script));
    let reading_load = |link: &mut Scenario| {
        let file = "{ lockstep: 1, lab: 'cache', engine: 3,
            config: { caches: 2, workload: { pattern: 'padded', writes_percent: 0 } } }";
        link.config = Scenario::from_json(file).unwrap().config;
    };
    assert_eq!(objection("hit-rate", "", reading_load), differs(Difference::Config));
}

#[test]
fn an_allowed_shortcut_misses_the_goal() {
    for (name, moves) in [
        // The leader is still far away.
        ("place-five-servers", &*placement([2, 3, 4], ["jakarta", "jakarta", "singapore"])),
        // The third server of the majority is too far away.
        ("place-five-servers", &placement([1, 2, 3], ["jakarta", "singapore", "sydney"])),
        // The write is fast enough, but Tokyo must not fail.
        ("place-five-servers", &placement([1, 2, 3], ["tokyo"; 3])),
        // The last server moves after the write.
        (
            "place-five-servers",
            "{ at: '800ms', place: 'n1', in: 'jakarta' },
             { at: '800ms', place: 'n2', in: 'jakarta' },
             { at: '1800ms', place: 'n3', in: 'singapore' }",
        ),
        // A leader that stays paused never hears of the new term.
        ("hasty-followers", "{ at: '800ms', pause: 'n1' }"),
        // A paused follower's timer stands still.
        ("hasty-followers", "{ at: '800ms', pause: 'n2' }, { at: '900ms', resume: 'n2' }"),
        // A participant that is down keeps its lock, but is not running.
        ("still-in-doubt", "{ at: '580ms', crash: 'n2' }, { at: '580ms', crash: 'n3' }"),
        // All are in doubt, but nothing has committed.
        ("still-in-doubt", "{ at: '480ms', crash: 'coordinator' }"),
        // The others do not learn X, but the proposer has.
        ("chosen-unknown", "{ at: '370ms', lose: 'n1>n2#3' }, { at: '370ms', lose: 'n1>n3#3' }"),
        // Whoever proposes hears of the highest ballot first.
        ("overruled-majority", "{ at: '400ms', client: 'n1', propose: { value: 'Y' } }"),
        ("overruled-majority", "{ at: '400ms', client: 'n2', propose: { value: 'Y' } }"),
        ("overruled-majority", "{ at: '400ms', client: 'n5', propose: { value: 'Y' } }"),
        // All have pre-committed, so both sides commit.
        ("money-from-nothing", "{ at: '680ms', partition: [['coordinator', 'n2'], ['n1', 'n3']] }"),
    ] {
        let case = Case::named(name);
        for student in (0..20).map(|index| case.student(index)) {
            assert!(!student.verdict(&student.attempt(moves)).is_reached(), "{name}: {moves}");
        }
    }
}
