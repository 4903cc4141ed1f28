//! The commit lab: the costs that Gray and Lamport give, and where each protocol blocks or splits.

use std::collections::BTreeSet;

use lockstep_commit::picture::Scene;
use lockstep_commit::protocol::TransactionId;
use lockstep_framework::lab::machine::AnyTraceEvent;
use lockstep_framework::lab::view::message_kind_name;
use lockstep_framework::lab::{EventKind, Node, Session, TraceEvent};
use lockstep_kernel::event::Event;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_scenario::Scenario;

const PROTOCOLS: [&str; 3] = ["two_phase", "three_phase", "replicated"];
const DELAY_US: u64 = 50_000;

/// Reads a run in which `c1` spreads 30 from `n1` at once. Messages take 50 ms and syncs 1 ms, so
/// the last votes leave at 153 ms and reach the coordinator at 203 ms.
fn read(protocol: &str, config: &str, choices: &str) -> Result<Scenario, String> {
    let file = format!(
        r#"{{lockstep: 1, lab: "commit", until: "20s",
            config: {{protocol: "{protocol}", network: {{delay: ["50ms", "50ms"]}},
                disk: {{sync: ["1ms", "1ms"]}}, {config}}},
            choices: [{{at: 0, client: "c1", spread: {{from: "n1", amount: 30}}}}, {choices}]}}"#
    );
    Scenario::from_json(&file).map_err(|problem| problem.to_string())
}

fn play(protocol: &str, config: &str, choices: &str) -> Session {
    played(&read(protocol, config, choices).expect("the file is valid"))
}

/// Plays a run to its end. No check may fail.
fn played(scenario: &Scenario) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(scenario.until_us)));
    let failed = session.checks().into_iter().find(|check| check.verdict.name() == "fails");
    assert!(failed.is_none(), "{failed:?} in #{}", scenario.encode());
    session
}

fn answers<const N: usize>(session: &Session, queries: [&str; N]) -> [String; N] {
    queries.map(|query| session.answer(query))
}

/// Returns the names of the assumptions that void some check.
fn excuses(session: &Session) -> Vec<&'static str> {
    let checks = session.checks();
    let names = checks.iter().filter_map(|check| Some(check.verdict.assumption()?.name()));
    names.collect::<BTreeSet<_>>().into_iter().collect()
}

/// Returns the events of a run without faults.
fn events(protocol: &str, participants: u64) -> Vec<Event<Node>> {
    let scenario = read(protocol, &format!("servers: {participants}"), "").expect("it is valid");
    let mut run = scenario.config.begin(scenario.seed, true);
    while run.step(&scenario.choices, Goal::Moment(Moment::after(scenario.until_us))).is_some() {}
    run.world.take_events()
}

fn noted<'a>(events: &'a [Event<Node>], name: &str) -> Vec<&'a Event<Node>> {
    let has_name = |event: &&Event<Node>| match &event.what {
        EventKind::Noted(TraceEvent::Own(AnyTraceEvent::Declared(note))) => note.name == name,
        _ => false,
    };
    events.iter().filter(has_name).collect()
}

/// Counts the messages, message delays and synced writes from the payer's vote to the decision's
/// arrival. Like the paper, it leaves out the client and the final acknowledgements.
fn cost(protocol: &str, participants: u64) -> [u64; 3] {
    let events = events(protocol, participants);
    let finished = noted(&events, "finished");
    assert_eq!(finished.len() as u64, participants);
    let span_us = noted(&events, "voted_yes")[0].time_us..finished[finished.len() - 1].time_us;
    let is_message = |event: &&Event<Node>| {
        matches!(&event.what, EventKind::Sent { message, .. }
            if !["transfer", "answer", "ack"].contains(&message_kind_name(message)))
    };
    let is_write =
        |event: &&Event<Node>| event.what == EventKind::Synced && span_us.contains(&event.time_us);
    [
        events.iter().filter(is_message).count() as u64,
        (span_us.end - span_us.start) / DELAY_US,
        events.iter().filter(is_write).count() as u64,
    ]
}

#[test]
fn a_commit_costs_what_the_paper_says() {
    for n in 2..=6 {
        assert_eq!(cost("two_phase", n), [3 * n - 1, 4, n + 1], "{n} participants");
        assert_eq!(cost("three_phase", n), [5 * n - 1, 6, 2 * n + 2], "{n} participants");
        assert_eq!(cost("replicated", n), [3 * n + 5, 6, n + 3], "{n} participants");
    }
}

#[test]
fn a_decision_names_every_vote_as_its_cause_and_has_one_commit_point() {
    let events = events("two_phase", 4);
    let causes = &noted(&events, "decided")[0].causes;
    let votes = events.iter().filter(|event| causes.contains(&event.id));
    let voters = votes.filter_map(|event| match &event.what {
        EventKind::Delivered { id, message, .. } => Some((id.from.0, message_kind_name(message))),
        _ => None,
    });
    assert_eq!(voters.collect::<Vec<_>>(), [0, 1, 2, 3].map(|node| (node, "prepared")));
    let times_us: Vec<u64> = noted(&events, "commit_point").iter().map(|it| it.time_us).collect();
    assert_eq!(times_us, [204_000]);
}

#[test]
fn only_two_phase_commit_blocks_whenever_the_coordinator_crashes() {
    for protocol in PROTOCOLS {
        let mut outcomes = Vec::new();
        for at_ms in (25..400).step_by(25) {
            let session =
                play(protocol, "", &format!(r#"{{at: "{at_ms}ms", crash: "coordinator"}}"#));
            let [outcome, in_doubt, total] = answers(&session, ["outcome 1", "in_doubt", "total"]);
            let is_blocked = outcome == "undecided";
            assert_eq!(in_doubt, if is_blocked { "n1 n2 n3" } else { "nobody" });
            assert_eq!(excuses(&session), ["coordinator_down"][..usize::from(is_blocked)]);
            assert_eq!(total, "230");
            outcomes.push(outcome);
        }
        outcomes.dedup();
        let blocked = (protocol == "two_phase").then_some("undecided");
        let expected = [Some("aborted"), blocked, Some("committed")].into_iter().flatten();
        assert_eq!(outcomes, expected.collect::<Vec<_>>(), "{protocol}");
    }
}

#[test]
fn a_majority_of_yes_votes_is_not_enough() {
    for protocol in PROTOCOLS {
        let session = play(protocol, "", r#"{at: "1ms", crash: "n3"}"#);
        assert_eq!(answers(&session, ["told 1", "in_doubt"]), ["aborted", "nobody"], "{protocol}");
    }
}

/// Only `n1` gets the coordinator's next message after the votes.
const ONLY_N1_HEARS: &str = r#"{at: "210ms", lose: "coordinator>n2#2"},
    {at: "210ms", lose: "coordinator>n3#2"}, {at: "260ms", crash: "coordinator"},"#;
const N1_CUT_OFF: &str = r#"{at: "270ms", partition: [["n1"], ["n2", "n3"]]},"#;

#[test]
fn a_peer_that_knows_the_decision_helps_only_with_cooperative_termination() {
    for (is_on, in_doubt) in [(true, "nobody"), (false, "n2 n3")] {
        let config = format!("features: {{cooperative_termination: {is_on}}}");
        let session = play("two_phase", &config, ONLY_N1_HEARS);
        assert_eq!(answers(&session, ["outcome 1", "in_doubt"]), ["committed", in_doubt]);
    }
}

#[test]
fn a_coordinator_that_has_lost_its_disk_presumes_wrongly() {
    let choices = format!(
        r#"{ONLY_N1_HEARS} {N1_CUT_OFF}
        {{at: "280ms", destroy_disk: "coordinator"}}, {{at: "300ms", restart: "coordinator"}}"#
    );
    let session = play("two_phase", "", &choices);
    assert_eq!(answers(&session, ["outcome 1", "total", "adds_up"]), ["split", "200", "no"]);
    assert_eq!(excuses(&session), ["disks_destroyed"]);
}

#[test]
fn a_partition_splits_three_phase_commit() {
    let session = play("three_phase", "", ONLY_N1_HEARS);
    assert_eq!(answers(&session, ["outcome 1", "in_doubt"]), ["committed", "nobody"]);
    let session = play("three_phase", "", &format!("{ONLY_N1_HEARS} {N1_CUT_OFF}"));
    assert_eq!(answers(&session, ["state n1", "state n2"]), ["committed", "aborted"]);
    assert_eq!(excuses(&session), ["wrong_suspicion"]);
}

#[test]
fn after_a_total_failure_three_phase_commit_waits_for_every_participant() {
    let crashes = r#"{at: "200ms", crash: "coordinator"}, {at: "200ms", crash: "n1"},
        {at: "200ms", crash: "n2"}, {at: "200ms", crash: "n3"},
        {at: "1s", restart: "n1"}, {at: "1s", restart: "n2"},"#;
    assert_eq!(play("three_phase", "", crashes).answer("in_doubt"), "n1 n2 n3");
    let session = play("three_phase", "", &format!(r#"{crashes} {{at: "9s", restart: "n3"}}"#));
    assert_eq!(answers(&session, ["outcome 1", "in_doubt"]), ["aborted", "nobody"]);
}

#[test]
fn a_replicated_decision_reaches_the_side_with_two_acceptors_and_the_rest_after_healing() {
    let split = r#"{at: "260ms", crash: "coordinator"},
        {at: "270ms", partition: [["n1", "a1"], ["n2", "n3", "a2", "a3"]]},"#;
    let session = play("replicated", "", split);
    assert_eq!(answers(&session, ["outcome 1", "in_doubt"]), ["committed", "n1"]);
    let session = play("replicated", "", &format!(r#"{split} {{at: "5s", heal: "all"}}"#));
    assert_eq!(answers(&session, ["told 1", "in_doubt", "total"]), ["committed", "nobody", "230"]);
}

#[test]
fn a_late_vote_cannot_revive_a_transaction_that_was_presumed_aborted() {
    let choices = r#"{at: "60ms", hold: "n1>coordinator#1"}, {at: "900ms", crash: "coordinator"},
        {at: "950ms", restart: "coordinator"}, {at: "1s", deliver: "n1>coordinator#1"}"#;
    let session = play("two_phase", "features: {cooperative_termination: false}", choices);
    assert_eq!(answers(&session, ["outcome 1", "state n2"]), ["aborted", "idle"]);
}

#[test]
fn refusals_pile_up_behind_a_lock_and_the_doubt_outlasts_a_restart() {
    let choices = r#"{at: "180ms", crash: "coordinator"},
        {at: "1s", client: "c2", pay: {from: "n2", to: "n3"}},
        {at: "2s", crash: "n2"}, {at: "3s", restart: "n2"},
        {at: "4s", client: "c1", read: {account: "n2"}}"#;
    let session = play("two_phase", "clients: 2", choices);
    assert_eq!(answers(&session, ["told 2", "told 3", "refused n2"]), ["aborted", "locked", "2"]);
    let view = session.view(0);
    let n2 = &view.picture::<Scene>().expect("the lab has a picture").participants[1];
    let doubt = n2.doubt.as_ref().expect("n2 is in doubt");
    assert_eq!((n2.transfer, doubt.since_us), (Some((TransactionId(1), 20)), 152_000));
    assert_eq!(doubt.refused.last, [TransactionId(2), TransactionId(3)]);
}

#[test]
fn a_read_that_passes_a_lock_is_not_a_refusal() {
    let choices = r#"{at: "180ms", crash: "coordinator"},
        {at: "1s", client: "c1", read: {account: "n2"}}, {at: "2s", client: "c1", pay: {}}"#;
    let session = play("two_phase", r#"bugs: ["read_passes_prepared"]"#, choices);
    assert_eq!(answers(&session, ["told 2", "refused n2", "refusals"]), ["balance", "0", "1"]);
}

#[test]
fn a_duel_that_ends_late_stays_excused_while_the_decision_is_on_its_way() {
    // A ballot takes longer than the decision timeout, so the participants preempt each other.
    let file = r#"{lockstep: 1, lab: "commit", until: "6s",
        config: {protocol: "replicated", decision_timeout: "52ms",
            network: {delay: ["5ms", "7ms"]}, disk: {sync: ["13ms", "27ms"]}},
        choices: [{at: 0, client: "c1", spread: {}}]}"#;
    let scenario = Scenario::from_json(file).expect("the file is valid");
    let ends_late = |seed: &u64| {
        let session = played(&Scenario { seed: *seed, ..scenario.clone() });
        excuses(&session) == ["disks_slow"] && session.answer("in_doubt") == "nobody"
    };
    assert_ne!((0..200).filter(ends_late).count(), 0);
}

#[test]
fn a_payer_cannot_overdraw() {
    let pay = |amount| format!(r#"{{at: "1s", client: "c1", pay: {{amount: {amount}}}}}"#);
    for (amount, expected) in [(70, ["committed", "0"]), (71, ["aborted", "70"])] {
        assert_eq!(
            answers(&play("two_phase", "", &pay(amount)), ["told 2", "balance n1"]),
            expected
        );
    }
}

#[test]
fn a_request_cannot_name_an_account_that_the_run_lacks() {
    let pay = r#"{at: "1s", client: "c1", pay: {to: "n4"}}"#;
    let problem = read("two_phase", "", pay).expect_err("there are three accounts");
    assert!(problem.contains("choices[1].pay.to") && problem.ends_with("n1, n2, n3"), "{problem}");
    assert_eq!(play("two_phase", "servers: 4", pay).answer("told 2"), "committed");
}
