//! The PBFT lab against results from outside, and the rules that no check covers.

use lockstep_framework::lab::faults::{RandomOptions, draw, draw_with_liars};
use lockstep_framework::lab::view::message_kind_name;
use lockstep_framework::lab::{Event, EventKind, Lab, Session, TraceEvent};
use lockstep_kernel::process::Process;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_pbft::picture::{Board, Stage, Tag};
use lockstep_pbft::protocol::{Journal, Replica, records_from, records_written};
use lockstep_scenario::Scenario;
use lockstep_scenario::gallery::Story;
use lockstep_test_kit::sample;

/// The delay of every message in the runs of [`run`].
const DELAY_US: u64 = 10_000;
const PUT: &str = r#"{at: 0, client: "c1", put: ["x", "1"]}"#;
/// Two clients write at once.
const RIVALS: &str =
    r#"{at: "1ms", client: "c1", put: ["x", "1"]}, {at: "1ms", client: "c2", put: ["x", "2"]}"#;

/// Plays until `until_ms`, with fixed delays and disks that take no time.
fn run(config: &str, choices: &str, until_ms: u64) -> Session {
    let file = format!(
        r#"{{lockstep: 1, lab: "pbft", until: "10s", choices: [{choices}],
            config: {{network: {{delay: ["10ms", "10ms"]}}, disk: {{sync: [0, 0]}}, {config}}}}}"#
    );
    let mut session = Scenario::from_json(&file).expect("the file is valid").open();
    session.go(Goal::Moment(Moment::after(until_ms * 1_000)));
    session
}

fn events(session: &Session) -> Vec<Event> {
    session.events(0, session.steps())
}

/// Lists the kinds of all messages sent.
fn sent(session: &Session) -> Vec<&'static str> {
    let kind = |event: Event| match &event.what {
        EventKind::Sent { message, .. } => Some(message_kind_name(message)),
        _ => None,
    };
    events(session).into_iter().filter_map(kind).collect()
}

fn count(session: &Session, kind: &str) -> usize {
    sent(session).into_iter().filter(|sent| *sent == kind).count()
}

fn last_answered_us(session: &Session) -> u64 {
    let is_answer =
        |event: &Event| matches!(event.what, EventKind::Noted(TraceEvent::Completed { .. }));
    events(session).into_iter().rfind(is_answer).expect("a client is answered").time_us
}

/// Lists the checks that do not hold, each with its verdict or the assumption that voids it.
fn unmet(session: &Session) -> Vec<String> {
    let reports = session.verdicts(100_000);
    let unmet = reports.iter().filter(|it| it.verdict.name() != "holds").map(|it| {
        let verdict = it.verdict.assumption().map_or(it.verdict.name(), |broken| broken.name());
        format!("{} {verdict}", it.check.name())
    });
    unmet.collect()
}

fn answers<const N: usize>(session: &Session, queries: [&str; N]) -> [String; N] {
    queries.map(|query| session.answer(query))
}

#[test]
fn a_request_takes_five_delays_and_29_messages_with_four_replicas_or_92_with_seven() {
    for (servers, messages) in [(4, 29), (7, 92)] {
        let session = run(&format!("servers: {servers}"), PUT, 2_000);
        assert_eq!(sent(&session).len(), messages);
        assert_eq!(last_answered_us(&session), 5 * DELAY_US);
    }
    // ByzzFuzz's published log of a request has these counts.
    let session = run("", PUT, 2_000);
    let kinds = ["request", "pre_prepare", "prepare", "commit", "reply"];
    assert_eq!(kinds.map(|kind| count(&session, kind)), [1, 3, 9, 12, 4]);
}

#[test]
fn a_fast_read_takes_two_delays_and_no_number() {
    let choices = format!(r#"{PUT}, {{at: "1s", client: "c1", get: "x"}}"#);
    let session = run("features: {fast_reads: true}", &choices, 2_000);
    assert_eq!(last_answered_us(&session), 1_000_000 + 2 * DELAY_US);
    assert_eq!(answers(&session, ["told c1", "log_length"]), ["1", "1"]);
}

#[test]
fn four_to_seven_replicas_need_quorums_of_3_4_4_and_5() {
    for (servers, quorum) in [(4, 3), (5, 4), (6, 4), (7, 5)] {
        for (up, is_answered) in [(quorum, "yes"), (quorum - 1, "no")] {
            let crashes =
                (up + 1..=servers).map(|number| format!(r#"{{at: 0, crash: "n{number}"}}"#));
            let choices = crashes.chain([PUT.to_owned()]).collect::<Vec<_>>().join(", ");
            let session = run(&format!("servers: {servers}"), &choices, 900);
            assert_eq!(session.answer("answered c1"), is_answered, "{up} of {servers}");
        }
    }
}

#[test]
fn a_twin_primary_splits_three_backups_in_none_of_64_ways_unless_the_quorum_is_two() {
    let mut forks = 0;
    for case in 0..64 {
        let side = |copy: u32| {
            let hears = |backup: &u32| case >> (2 * backup + copy) & 1 == 1;
            let backups = (0..3).filter(hears).map(|backup| format!(r#", "n{}""#, backup + 2));
            format!(r#"["c{}"{}]"#, copy + 1, backups.collect::<String>())
        };
        let choices =
            format!(r#"{{at: 0, twin: "n1", sides: [{}, {}]}}, {RIVALS}"#, side(0), side(1));
        let session = run("clients: 2", &choices, 1_000);
        assert_eq!(unmet(&session), [""; 0], "case {case}");
        let outcome = answers(&session, ["agreed", "answered c1", "answered c2"]);
        assert_eq!(outcome, ["yes"; 3], "case {case}");
        forks += u32::from(run("clients: 2, quorum: 2", &choices, 100).answer("agreed") == "no");
    }
    assert!(forks > 0);
}

/// In the schedule that `ByzzFuzz` publishes, the primary raises the number of its first
/// pre-prepare to one backup. That backup then executed the first request in place of the second.
#[test]
fn byzzfuzzs_schedule_does_harm_only_if_votes_match_any_request() {
    let choices = format!(
        r#"{{at: 0, tamper: "n1", edit: "off_by_one", towards: ["n4"]}}, {PUT},
           {{at: "15ms", stop_lying: "n1"}}, {{at: "60ms", client: "c1", put: ["x", "2"]}}"#
    );
    let session = run("", &choices, 2_000);
    assert_eq!(unmet(&session), [""; 0]);
    assert_eq!(answers(&session, ["number 2", "last_executed n4"]), ["B", "B"]);
    let broken = run(r#"bugs: ["votes_match_any_request"]"#, &choices, 2_000);
    assert_eq!(answers(&broken, ["number 2", "last_executed n4"]), ["several", "A"]);
}

#[test]
fn with_three_replicas_a_liar_forks_a_quorum_of_two_and_stalls_one_of_three() {
    let choices =
        format!(r#"{{at: 0, twin: "n1", sides: [["n2", "c1"], ["n3", "c2"]]}}, {RIVALS}"#);
    for (quorum, agreed, length) in [(2, "no", "1"), (3, "yes", "0")] {
        let session = run(&format!("servers: 3, clients: 2, quorum: {quorum}"), &choices, 900);
        assert_eq!(answers(&session, ["agreed", "log_length"]), [agreed, length]);
        assert!(unmet(&session).contains(&"agreement too_many_liars".to_owned()));
    }
}

#[test]
fn a_disagreement_names_both_honest_replicas() {
    let story = Story::named("pbft-two-liars");
    let scenario = story.expect("the story exists").scenario();
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    assert_eq!(answers(&session, ["liars", "misled"]), ["n1 n2", "n3 n4"]);
}

#[test]
fn two_liars_among_four_cause_a_disagreement_within_1000_random_runs() {
    let disagrees = |seed| {
        let drawn = draw_with_liars(
            seed,
            RandomOptions { lab: Lab::Pbft, ..RandomOptions::default() },
            Some(2),
        );
        assert_eq!(drawn.violation(), None, "seed {seed}");
        drawn.trial.config.servers == 4 && drawn.disagreement().is_some()
    };
    assert!((0..1_000).any(disagrees));
}

#[test]
fn a_replica_that_was_down_gets_the_stable_checkpoint_and_the_decisions_after_it() {
    let writes = [r#"{at: 0, client: "c1", add: ["x", 1]}"#; 5].join(", ");
    let choices = format!(r#"{{at: 0, crash: "n4"}}, {writes}, {{at: "1s", restart: "n4"}}"#);
    let session = run("checkpoint_interval: 2", &choices, 2_000);
    assert_eq!(answers(&session, ["stable n4", "executed n4", "value x"]), ["4", "5", "5"]);
    assert_eq!([count(&session, "state_transfer"), count(&session, "decision")], [3, 3]);
    assert_eq!(unmet(&session), [""; 0]);
}

#[test]
fn a_primary_that_forges_requests_is_replaced() {
    let choices = r#"{at: 0, tamper: "n1", edit: "other_request", towards: ["n2", "n3", "n4"]},
        {at: "1ms", client: "c1", put: ["x", "1"]}"#;
    let session = run("", choices, 2_000);
    assert_eq!(answers(&session, ["primary", "value x", "told c1"]), ["n2", "1", "ok"]);
    assert_eq!(unmet(&session), [""; 0]);
}

/// The write is accepted from n1 and the liar n4. The second copy of n4 has not heard of it, and n2
/// and n3 are only prepared: together they would be a quorum for the old value.
#[test]
fn a_fast_read_sees_a_write_that_was_answered_before_fast_reads_were_switched_on() {
    let choices = format!(
        r#"{{at: 0, twin: "n4", sides: [["n1", "n2", "n3", "c1"], ["c2"]]}}, {PUT},
           {{at: "35ms", cut: ["n2", "n3"]}}, {{at: "35ms", cut: ["n1", "n2"], one_way: true}},
           {{at: "35ms", cut: ["n1", "n3"], one_way: true}},
           {{at: "60ms", set: "fast_reads", to: true}}, {{at: "60ms", client: "c2", get: "x"}},
           {{at: "100ms", heal: "all"}}"#
    );
    let at_switch = run("clients: 2", &choices, 60);
    assert_eq!(answers(&at_switch, ["told c1", "executed_by c1"]), ["ok", "n1"]);
    let session = run("clients: 2", &choices, 2_000);
    assert_eq!(session.answer("told c2"), "1");
    assert_eq!(unmet(&session), [""; 0]);
}

#[test]
fn the_picture_shows_each_seat_and_both_copies_of_a_twin() {
    let twin = r#"{at: 0, twin: "n1", sides: [["n2", "n3", "c1"], ["n4", "c2"]]}"#;
    let view = run("clients: 2", &format!("{twin}, {RIVALS}"), 60).view(0);
    let board: &Board = view.picture().expect("the lab has a picture");
    let letters = |seats: &[Option<Tag>]| -> String {
        seats.iter().map(|seat| seat.as_ref().and_then(Tag::letter).unwrap_or('-')).collect()
    };
    let [n2, n4] = [1, 3].map(|index| &board.replicas[index].own.rounds[0]);
    assert_eq!([&n2.prepares, &n2.commits].map(|it| letters(it)), ["AAAB", "AAA-"]);
    assert_eq!([&n4.prepares, &n4.commits].map(|it| letters(it)), ["BAAB", "-AA-"]);
    assert!(matches!((&n2.stage, &n4.stage), (Stage::Executed(_), Stage::Open)));
    let twin = board.replicas[0].twin.as_ref().expect("n1 is split");
    assert_eq!(letters(&twin.rounds[0].prepares), "B--B");
    assert_eq!(board.clients.iter().map(|it| it.matching).collect::<Vec<_>>(), [3, 0]);
}

/// Plays a run in which `crashed` goes down for a moment, at `at_ms`, while view 1 begins with one
/// carried-over request. n1 stays down, so every vote is needed.
fn crash_while_entering(head: &str, crashed: &str, at_ms: u64) -> Session {
    let file = format!(
        r#"{{lockstep: 1, lab: "pbft", {head} until: "4s",
            config: {{request_timeout: "60s", view_timeout: "1s",
                network: {{delay: ["10ms", "10ms"]}}, disk: {{sync: ["20ms", "20ms"]}}}},
            choices: [{{at: "10ms", client: "c1", put: ["x", "1"]}}, {{at: "55ms", crash: "n1"}},
                {{at: "95ms", partition: [["n2"], ["n3"], ["n4"]]}}, {{at: "1150ms", heal: "all"}},
                {{at: "{at_ms}ms", crash: "{crashed}"}},
                {{at: "{}ms", restart: "{crashed}"}}]}}"#,
        at_ms + 5
    );
    let scenario = Scenario::from_json(&file).expect("the file is valid");
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

#[test]
fn a_replica_that_crashes_while_it_enters_a_view_goes_on_in_it() {
    for crashed in ["n2", "n3"] {
        for at_ms in (1_175..1_300).step_by(10) {
            let session = crash_while_entering("", crashed, at_ms);
            assert_eq!(session.answer("view n4"), "1", "{crashed} at {at_ms}");
            assert!(last_answered_us(&session) < 1_700_000, "{crashed} at {at_ms}");
            assert_eq!(unmet(&session), [""; 0]);
        }
    }
    assert!(last_answered_us(&crash_while_entering("", "n3", 1_245)) < 1_450_000);
    assert_eq!(crash_while_entering("engine: 3,", "n3", 1_245).answer("view n4"), "2");
}

#[test]
fn journals_stay_short_in_a_long_run() {
    let file = r#"{lockstep: 1, lab: "pbft", config: {clients: 3, load: {every: "20ms"}}}"#;
    let mut run = Scenario::from_json(file).expect("the file is valid").config.begin(1, false);
    while run.step(&[], Goal::Moment(Moment::after(20_000_000))).is_some() {}
    for replica in run.world.nodes().iter().filter_map(|node| node.process.own::<Replica>()) {
        let journal = replica.durable();
        assert!(records_written(&journal) > 2_000 && journal.len() < 128, "{}", journal.len());
    }
}

#[test]
fn a_primary_that_censors_one_client_is_replaced_although_it_serves_another() {
    let censor = r#"{at: 0, tamper: "n1", edit: "censor", towards: ["c2"]}"#;
    let config = r#"clients: 2, load: {every: "20ms"}, request_timeout: "60s""#;
    let early = run(config, censor, 400);
    assert_eq!(answers(&early, ["primary", "answered c2"]), ["n1", "no"]);
    assert!(early.answer("log_length").parse::<u64>().is_ok_and(|length| length >= 4));
    let session = run(config, censor, 9_000);
    assert_eq!((session.answer("primary"), unmet(&session)), ("n2".to_owned(), vec![]));
    let broken = run(&format!(r#"{config}, bugs: ["any_request_resets_timer"]"#), censor, 9_000);
    assert_eq!(unmet(&broken), ["requests_served fails"]);
}

#[test]
fn a_replayed_request_gets_a_second_number_but_takes_effect_once() {
    let choices = r#"{at: 0, client: "c1", add: ["x", 1]},
        {at: "99ms", tamper: "n1", edit: "replay", towards: ["n2", "n3", "n4"]},
        {at: "100ms", client: "c1", add: ["x", 10]}"#;
    let session = run("", choices, 2_000);
    assert_eq!(answers(&session, ["number 1", "number 2", "value x"]), ["A", "A", "11"]);
    assert_eq!(unmet(&session), [""; 0]);
}

#[test]
fn a_new_view_with_replayed_view_changes_is_refused() {
    let story = Story::named("pbft-bug-old-view-changes-count");
    let mut scenario = story.expect("the story exists").scenario();
    scenario.config.declared_mut().expect("the lab is declared").bugs.clear();
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    assert_eq!(answers(&session, ["state n4", "check new_view_right"]), ["changing_view", "holds"]);
}

mod long {
    use super::*;

    #[test]
    fn a_shortened_journal_restores_the_same_state_as_the_whole_one() {
        let mut shortened = 0;
        for seed in 0..sample::runs(150) {
            let trial =
                draw(seed, RandomOptions { lab: Lab::Pbft, ..RandomOptions::default() }).trial;
            let mut run = trial.config.begin(seed, false);
            let mut wholes = vec![Journal::default(); trial.config.servers.into()];
            while run.step(&trial.choices, Goal::Moment(trial.end)).is_some() {
                for (node, whole) in run.world.nodes().iter().zip(&mut wholes) {
                    let disk = node.disk.synced().actor().and_then(|kept| kept.get::<Journal>());
                    let Some(disk) = disk.filter(|_| node.disk.destroyed() == 0) else { continue };
                    let before = whole.len();
                    records_from(disk, before).for_each(|record| whole.push(record.clone()));
                    if whole.len() > before && disk.len() < whole.len() {
                        let replica: &Replica = node.process.own().expect("it is a replica");
                        let [short, long] = [disk, whole].map(|it| replica.recover(it).snapshot());
                        assert_eq!(short, long, "seed {seed}");
                        shortened += 1;
                    }
                }
            }
        }
        assert!(shortened > sample::runs(100), "only {shortened} journals were shortened");
    }
}
