//! Runs that are led by hand: nothing happens unless asked, and no check raises a false alarm.

use lockstep_core::analysis::futures::{Kind, Odds, Outcome};
use lockstep_core::check::{Assumption, Check, Verdict};
use lockstep_core::exercise::{Attempt, Breach, BuiltIn};
use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::lab::{Choice, Lab, Session};
use lockstep_core::raft::participant::Timer;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::{NodeId, TimerKind};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, SECOND_US};
use lockstep_test_kit::sample::is_long_sample;

use crate::taps::{FIGURE_8, play};

pub(crate) fn opened(lab: &str, rest: &str) -> Session {
    let text = format!("{{ lockstep: 1, lab: '{lab}', {rest} }}");
    Scenario::from_json(&text).unwrap_or_else(|problem| panic!("{problem}")).open()
}

pub(crate) fn by_hand(lab: &str, rest: &str) -> Session {
    let mut session = opened(lab, rest);
    session.make_move(&[Choice::Manual(true)]);
    session
}

pub(crate) fn pass(session: &mut Session, time_us: u64) {
    session.go(Goal::Moment(Moment::after(session.moment().time_us + time_us)));
}

fn failed(session: &Session) -> Vec<&'static str> {
    let failed = session.checks().into_iter().filter(|it| matches!(it.verdict, Verdict::Fails(_)));
    failed.map(|report| report.check.name()).collect()
}

fn verdict(session: &Session, name: &str) -> Verdict {
    let check = Check::named(name).unwrap();
    session.checks().into_iter().find(|report| report.check == check).unwrap().verdict
}

const BUG: &str = "config: { bugs: ['commit_old_term'] }";

#[test]
fn figure_8_fails_its_check_within_25_taps_and_only_with_the_bug() {
    let mut session = by_hand("raft", BUG);
    assert_eq!(play(&mut session, FIGURE_8), 21);
    assert!(failed(&session).contains(&"leader_completeness"), "{:?}", failed(&session));
    let link = Scenario::capture(&session, SECOND_US).encode();
    let mut replayed = Scenario::decode(&link).unwrap().open();
    while !replayed.work(u64::MAX) {}
    assert_eq!((replayed.digest(), replayed.moves()), (session.digest(), session.moves()));

    let mut sound = by_hand("raft", "");
    play(&mut sound, FIGURE_8);
    play(&mut sound, "A A A");
    assert_eq!(failed(&sound), [""; 0]);
}

#[test]
fn figure_8_with_the_papers_crashes_fails_its_check_within_42_taps() {
    let mut session = by_hand("raft", BUG);
    let mut taps = play(&mut session, "T1 A A W1 1>2 1x3 1x4 K1  T5 A A W5 5x2 5x3 K5");
    taps += play(&mut session, "R1 T1 T1 A A A A A A K1  R5 T5 T5 A A");
    assert!(failed(&session).contains(&"leader_completeness"), "{:?}", failed(&session));
    assert!(taps <= 42, "{taps}");
}

#[test]
fn two_rounds_of_a_duel_take_13_taps() {
    let mut session = by_hand("paxos", "");
    assert_eq!(play(&mut session, "X1 A Y3 A T1 A T3 A T1 A A"), 13);
    let answers = ["proposals n1", "proposals n3", "chosen"].map(|query| session.answer(query));
    assert_eq!(answers, ["3", "2", "none"]);
    session.make_move(&[Choice::Manual(false)]);
    pass(&mut session, 5 * SECOND_US);
    assert_ne!(session.answer("chosen"), "none");
    assert_eq!(verdict(&session, "progress"), Verdict::Holds);
}

#[test]
fn in_every_lab_nothing_happens_until_the_run_is_switched_back() {
    for lab in Lab::ALL.into_iter().filter(|lab| *lab != Lab::Example) {
        let trial = draw(1, RandomOptions { lab, ..RandomOptions::default() }).trial;
        let mut session = Session::open(&trial.config, trial.seed, trial.choices);
        session.go(Goal::Steps(5));
        session.make_move(&[Choice::Manual(true)]);
        let (steps, waiting) = (session.steps(), session.waiting());
        pass(&mut session, 30 * SECOND_US);
        assert_eq!((session.steps(), session.waiting()), (steps, waiting), "{lab:?}");
        session.make_move(&[Choice::Manual(false)]);
        assert_eq!(session.waiting(), [], "{lab:?}");
        session.go(Goal::Steps(steps + 2_000));
        assert_eq!(failed(&session), [""; 0], "{lab:?}");
    }
}

#[test]
fn timers_still_wait_after_a_restart_and_a_resume() {
    let (mut session, node) = (by_hand("raft", ""), NodeId(0));
    for choice in [Choice::Crash, Choice::Restart, Choice::Pause, Choice::Resume] {
        session.make_move(&[choice(node)]);
    }
    assert_eq!(session.next_time_us(), None);
    assert!(!session.timers(node).is_empty());
}

#[test]
fn a_tap_waits_until_its_timer_is_due_so_that_pre_votes_are_granted() {
    let mut session =
        opened("raft", "config: { features: { pre_vote: true, check_quorum: true } }");
    pass(&mut session, SECOND_US);
    let leader = session.answer("leader");
    let other = if leader == "n1" { 2 } else { 1 };
    session.make_move(&[Choice::Manual(true)]);
    play(&mut session, &format!("K{} A A", &leader[1..]));
    let (_, countdown) = session.timers(NodeId(other - 1))[0];
    play(&mut session, &format!("T{other}"));
    assert!(session.moves().last().unwrap().at.time_us >= countdown.due_us);
    play(&mut session, "A A A A");
    assert_eq!(session.answer("leader"), format!("n{other}"));
    assert_eq!(verdict(&session, "leader_stickiness"), Verdict::Holds);
}

#[test]
fn overdue_timers_start_again_instead_of_expiring_at_once() {
    let mut session = by_hand("raft", "");
    pass(&mut session, 20 * SECOND_US);
    assert_eq!(verdict(&session, "liveness").assumption(), Some(Assumption::Manual));
    session.make_move(&[Choice::Manual(false)]);
    let wait_us = session.next_time_us().unwrap() - session.moment().time_us;
    assert!(wait_us >= session.config().election_min_us, "{wait_us}");
    pass(&mut session, 3 * SECOND_US);
    assert_eq!(verdict(&session, "liveness"), Verdict::Holds);
}

#[test]
fn overdue_work_is_put_down_to_the_manual_mode() {
    let mut session = by_hand("raft", "");
    play(&mut session, "T1 A A W1");
    pass(&mut session, 20 * SECOND_US);
    assert_eq!(verdict(&session, "requests_answered").assumption(), Some(Assumption::Manual));
}

#[test]
fn a_cut_loses_messages_but_chance_does_not() {
    let mut session = by_hand("raft", "config: { network: { loss: 1 } }");
    session.make_move(&[Choice::Cut { from: NodeId(0), to: NodeId(1), both_ways: true }]);
    play(&mut session, "T1");
    assert_eq!(session.waiting().len(), 3);
    play(&mut session, "A A");
    assert_eq!(session.answer("leader"), "n1");
}

#[test]
fn a_stream_offers_only_its_first_message_and_an_explicit_hold_outlasts_the_mode() {
    let mut session = by_hand("raft", "config: { servers: 2, network: { transport: 'streams' } }");
    play(&mut session, "T1 T1 T2");
    let waiting = session.waiting();
    assert_eq!(waiting.iter().map(|it| it.is_behind).collect::<Vec<_>>(), [false, true, false]);
    session.make_move(&[Choice::Delay { message: waiting[2].id, by_us: 5 }]);
    assert_eq!(session.waiting(), waiting);
    session.make_move(&[Choice::Hold(waiting[1].id)]);
    session.make_move(&[Choice::Manual(false)]);
    assert_eq!(session.waiting().iter().map(|it| it.id).collect::<Vec<_>>(), [waiting[1].id]);
}

#[test]
fn each_copy_of_a_liar_has_its_own_timers() {
    let (mut session, node) = (by_hand("raft", "config: { servers: 3 }"), NodeId(0));
    session.make_move(&[Choice::Twin { node, sides: [vec![NodeId(1)], vec![NodeId(2)]] }]);
    assert_eq!(session.next_time_us(), None);
    session.make_move(&[Choice::FireTwin { node, timer: Timer::Election.number() }]);
    assert_eq!(session.waiting().iter().map(|it| it.id.to).collect::<Vec<_>>(), [NodeId(2)]);
    let scenario = Scenario::capture(&session, SECOND_US);
    assert_eq!(Scenario::from_json(&scenario.to_json()), Ok(scenario));
}

#[test]
fn an_overdue_timer_of_a_detector_takes_one_tap() {
    let mut session = opened("detectors", "");
    pass(&mut session, SECOND_US);
    session.make_move(&[Choice::Manual(true)]);
    pass(&mut session, 20 * SECOND_US);
    for (timer, _) in session.timers(NodeId(0)) {
        session.make_move(&[Choice::Fire { node: NodeId(0), timer: timer.number() }]);
    }
    let now_us = session.moment().time_us;
    assert!(session.timers(NodeId(0)).iter().all(|(_, it)| it.due_us > now_us));
}

#[test]
fn a_late_timer_raises_no_alarm_about_a_sync_a_write_back_or_a_heartbeat() {
    for (lab, seed) in [(Lab::Queue, 7), (Lab::Cache, 487), (Lab::Detectors, 607)] {
        assert_eq!(
            draw(seed, RandomOptions { lab, ..RandomOptions::default() }).violation(),
            None,
            "{lab:?}"
        );
    }
}

#[test]
fn futures_switch_back_first() {
    let mut session = by_hand("raft", "");
    let step = session.steps();
    pass(&mut session, 2 * SECOND_US);
    play(&mut session, "K5");
    let outcome = Outcome::read("leader is nobody", Lab::Raft, session.names()).unwrap();
    let point = Odds::new(&session, &outcome, Kind::Luck).count(Some(step), 0..4);
    assert!(point.futures.iter().all(|(_, is_seen)| !is_seen), "{point:?}");
}

#[test]
fn an_exercise_counts_taps_whatever_a_hand_in_claims_and_refuses_an_early_timeout() {
    let exercise = BuiltIn::named("figure-8-by-hand").unwrap().assignment();
    let fire = Choice::Fire { node: NodeId(0), timer: Timer::Election.number() };
    let attempt = |moves: &[_]| Attempt { moves: moves.to_vec(), setting: None };
    let early = [(Moment::before(5), fire.clone())];
    assert_eq!(exercise.check(&attempt(&early)), Err(Breach::TooEarly(0)));
    let mut moves = Vec::new();
    for count in 1..=46 {
        moves.extend(exercise.tap(&moves, std::slice::from_ref(&fire)));
        assert_eq!(exercise.check(&attempt(&moves)).err(), (count > 45).then_some(Breach::TooMany));
    }
    let back = [(Moment::before(5), Choice::Manual(false))];
    assert_eq!(exercise.check(&attempt(&back)), Err(Breach::Kind(0)));
}

#[test]
fn a_released_exercise_does_not_gain_the_manual_mode() {
    let exercise = BuiltIn::named("split-vote").unwrap().assignment();
    let moves = vec![(Moment::before(300_000), Choice::Manual(true))];
    assert_eq!(exercise.check(&Attempt { moves, setting: None }), Err(Breach::Kind(0)));
}

mod long {
    use super::*;

    #[test]
    fn random_runs_are_led_by_hand_without_a_false_alarm() {
        let wanted = if is_long_sample() { 200 } else { 1 };
        for lab in Lab::ALL {
            let runs = (0..8_000)
                .map(|seed| draw(seed, RandomOptions { lab, ..RandomOptions::default() }));
            let is_led = |choice: &Choice| *choice == Choice::Manual(true);
            let led = runs.filter(|it| it.trial.choices.iter().any(|(_, choice)| is_led(choice)));
            let led: Vec<_> = led.take(wanted).collect();
            assert!(!led.is_empty(), "{lab:?}");
            for drawn in led {
                assert_eq!(drawn.violation(), None, "{lab:?} {}", drawn.trial.seed);
            }
        }
    }
}
