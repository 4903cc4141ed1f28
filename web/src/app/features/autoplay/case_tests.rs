//! Answers off the happy path: with two faults standing, under other settings, and in figures.

use std::ops::RangeInclusive;

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::paxos::picture::Board as Paxos;
use lockstep_core::labs::quorums::picture::{Board, Cell};
use lockstep_core::raft::instruction::Instruction;
use lockstep_core::raft::participant::Timer;
use lockstep_core::raft::store::Operation;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::{NodeId, TimerKind};

use crate::app::action::{Action, Open};
use crate::app::features::interventions::verbs;
use crate::app::model::Model;
use crate::app::update::playground::{headline, idle, keys, opened, play, press, visited};
use crate::app::update::tests::{act, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::player::interventions::Action::{Call, CutOff, Make};
use crate::player::interventions::sides::move_across;
use crate::shared::geometry::stepper::Counted;
use crate::shared::run::embed::Embed;
use crate::shared::words::Language;
use crate::tools::quiz::Quiz;
use crate::tools::settings::Action::{Plant, Step};

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

pub(super) fn make(model: &mut Model, choice: Choice) -> String {
    play(model, Action::Interventions(Make(vec![choice])));
    headline(model)
}

fn tap(model: &mut Model, key: &str) -> String {
    press(model, key);
    headline(model)
}

pub(super) fn node(model: &Model, name: &str) -> NodeId {
    model.run.session.names().nodes().find(|it| it.1.to_string() == name).expect("it exists").0
}

/// Makes a choice about the node with this name.
fn at(model: &mut Model, name: &str, choice: fn(NodeId) -> Choice) -> String {
    make(model, choice(node(model, name)))
}

fn cut_off(model: &mut Model, name: &str) -> String {
    play(model, Action::Interventions(CutOff(node(model, name))));
    headline(model)
}

/// Opens a lab with the fields of a file's `config`, after its first second.
fn configured(lab: &str, config: &str) -> Model {
    let file = format!(r#"{{ "lockstep": 1, "lab": "{lab}", "config": {{ {config} }} }}"#);
    let config = Scenario::from_json(&file).expect("the file is valid").config;
    let mut model = visited(&Scenario { config, ..Scenario::default() }.encode());
    seek(&mut model, 1_000_000);
    model
}

pub(super) fn cache_with_leases() -> Model {
    configured("cache", r#""features": { "cache_lease": 100 }"#)
}

pub(super) fn three_phase() -> Model {
    configured("commit", r#""protocol": "three_phase""#)
}

/// Opens a chapter's figure at a step.
pub(super) fn figure(story: &str, step: usize, steps: RangeInclusive<usize>) -> Model {
    let mut model = page();
    model.preferences.autoplay = true;
    model.run.window.embed = Embed::of_query("?embed&figure&controls=play,step,branch,act");
    model.run.window.reduced_motion = true;
    let fragment = format!("story={story}&step={step}&figure={}-{}", steps.start(), steps.end());
    act(&mut model, [Action::Open(Open::Visit(None, fragment))]);
    settle(&mut model);
    model
}

fn leader(model: &Model) -> String {
    model.run.scene.view.situation.leader.expect("somebody leads").to_string()
}

/// Names the last server that does not lead.
fn follower(model: &Model) -> String {
    let mut names = model.run.scene.view.servers.iter().map(|it| it.name.to_string());
    names.rfind(|it| *it != leader(model)).unwrap()
}

#[track_caller]
fn assert_says(headline: &str, expected: &str) {
    assert!(headline.contains(expected), "{headline}");
}

#[test]
fn a_paused_cache_loses_its_write_with_its_lease() {
    let model = &mut cache_with_leases();
    press(model, "write");
    make(model, Choice::Pause(N1));
    assert_eq!(tap(model, "read"), "n2 reads x=0. h1 gave up on n1, so its write of x is lost.");
    assert_says(&at(model, "h1", Choice::Crash), "renews no lease");
}

#[test]
fn a_cache_waits_for_its_home_and_not_for_a_bystander() {
    let model = &mut opened(Lab::Cache);
    make(model, Choice::Pause(N3));
    at(model, "h1", Choice::Crash);
    assert_eq!(tap(model, "read"), "n1 waits for x while h1 is down.");
}

#[test]
fn a_request_waits_for_the_fault_that_it_has_met() {
    let model = &mut opened(Lab::Cache);
    at(model, "h1", Choice::Pause);
    press(model, "read");
    assert!(!cut_off(model, "h1").contains("while a link is cut"));

    let model = &mut cache_with_leases();
    cut_off(model, "n1");
    press(model, "read");
    press(model, "write");
    assert!(!make(model, Choice::Crash(N2)).contains("while n2 is down"));
}

#[test]
fn a_client_that_retries_waits_for_its_link_to_the_leader() {
    // n1 and c1 are cut off, and n2 leads.
    let model = &mut figure("careful-answers", 5, 3..=6);
    at(model, "n1", Choice::Crash);
    let (node, operation) = (node(model, "c1"), Operation::Get("x".into()).into());
    assert_says(&make(model, Choice::Operate { node, operation }), "c1 cannot reach n2.");
}

#[test]
fn a_home_that_is_cut_off_answers_no_requests() {
    let model = &mut opened(Lab::Cache);
    cut_off(model, "h1");
    at(model, "h1", Choice::Pause);
    assert_eq!(at(model, "h1", Choice::Resume), "h1 runs again. h1 cannot reach n1.");
}

#[test]
fn three_phase_commit_decides_without_the_coordinator() {
    let said = tap(&mut three_phase(), "crash");
    assert_eq!(
        said,
        "The coordinator is down. n1 decides without the coordinator: T1 aborts. \
         Three-phase commit allows that, because no survivor in reach has pre-committed."
    );
}

#[test]
fn a_write_that_a_healing_leaves_open_can_survive() {
    let model = &mut opened(Lab::Raft);
    idle(model, 1_000_000);
    for key in ["partition", "write"] {
        press(model, key);
    }
    assert_says(&tap(model, "partition"), "x=1 is still uncommitted, and lost if");
    let said = tap(model, "crash");
    let has_survived = tap(model, "read").contains("reads x=1");
    assert_says(&said, if has_survived { "so that write survives" } else { "lacks x=1" });
}

#[test]
fn a_lost_price_and_a_lost_message_are_told() {
    let model = &mut opened(Lab::System);
    press(model, "price");
    let lost = "n1 is down. Only n1 had the book's price of 13, so that is lost.";
    assert_eq!(make(model, Choice::Crash(N1)), lost);
    assert!(!tap(model, "order").contains("for 13"));

    let model = &mut configured("queue", r#""consumers": 0, "features": { "sync": "never" }"#);
    press(model, "send");
    let said = [N1, N2, N3].map(|broker| make(model, Choice::Crash(broker))).concat();
    assert_says(&said, "Message 1 is lost: no broker has it.");
}

#[test]
fn a_shop_that_loses_the_majority_does_not_blame_the_post() {
    let model = &mut opened(Lab::System);
    cut_off(model, "n2");
    let across = move_across(&model.run, N3).unwrap();
    assert_says(&make(model, across), "The shop is cut off from the majority of machines");
}

#[test]
fn a_rush_needs_a_shop() {
    let model = &mut opened(Lab::System);
    at(model, "c1", Choice::Crash);
    assert_eq!(tap(model, "rush"), "No shop is running, so no order begins.");
}

#[test]
fn a_repair_counts_the_servers_that_take_part() {
    let model = &mut opened(Lab::Paxos);
    make(model, Choice::Crash(N1));
    make(model, Choice::Crash(N2));
    let said = make(model, Choice::Restart(N2));
    assert_eq!(said, "n2 is back. Now 2 of 3 can take part, and a quorum needs 2.");
}

#[test]
fn a_value_that_was_not_chosen_yet_does_not_stay_chosen() {
    let mut adoptions = 0;
    for delay_us in (10_000..100_000).step_by(2_000) {
        let model = &mut opened(Lab::Paxos);
        let key = keys(model).remove(0).action.unwrap();
        act(model, [key.into()]);
        seek(model, model.run.session.moment().time_us + delay_us);
        let said = tap(model, "propose");
        let Some(Paxos::Decree(decree)) = model.run.scene.view.picture() else {
            panic!("the lab opens with a single decree")
        };
        if decree.chosen[0].ballot.server != N1 && said.contains("found a vote") {
            assert_says(&said, "X is chosen. n2 wanted Y, but found a vote for X, which might");
            adoptions += 1;
        }
    }
    assert!(adoptions > 0);
}

#[test]
fn a_lease_is_the_reason_only_for_a_read_that_has_not_waited() {
    let model = &mut configured("raft", r#""features": { "reads": "lease" }"#);
    assert_says(&tap(model, "read"), "answers once a majority confirms");
    assert_says(&tap(model, "read"), "answers alone while it has a lease");
}

#[test]
fn a_refused_vote_and_a_refused_pre_vote_are_told() {
    let model = &mut opened(Lab::Raft);
    idle(model, 1_000_000);
    let stale = follower(model);
    cut_off(model, &stale);
    press(model, "write");
    at(model, &stale, Choice::Pause);
    make(model, Choice::HealAll);
    idle(model, 1_000_000);
    let said = at(model, &stale, Choice::Resume);
    assert_says(&said, &format!("refuses to vote for {stale}, whose log is behind."));

    let model = &mut configured("raft", r#""features": { "pre_vote": true }"#);
    let name = follower(model);
    let said = at(model, &name, |node| Choice::Fire { node, timer: Timer::Election.number() });
    assert_says(&said, &format!("refuses {name}'s pre-vote, because it hears a leader."));
    cut_off(model, &name);
    assert_says(&make(model, Choice::HealAll), "It asked only for pre-votes");
}

#[test]
fn a_snapshot_is_named() {
    let model = &mut configured("raft", r#""features": { "snapshot_every": 3 }"#);
    let name = follower(model);
    at(model, &name, Choice::Crash);
    (0..4).for_each(|_| press(model, "write"));
    assert_says(&tap(model, "restart"), "catches up by a snapshot, which ends at entry 3.");
}

#[test]
fn a_change_of_members_is_refused_with_its_reason_and_then_committed() {
    let model = &mut opened(Lab::Raft);
    idle(model, 1_000_000);
    let voters = NodeSet::first(5).without(node(model, &follower(model)));
    let (instruction, operand) =
        Instruction::Reconfigure { voters, learners: NodeSet::EMPTY }.numbers();
    let change = Choice::Instruct { node: node(model, &leader(model)), instruction, operand };
    assert_says(
        &make(model, change.clone()),
        "committed nothing in its term yet. Write a value first.",
    );
    assert_eq!(model.notice, None);
    press(model, "write");
    assert_says(&make(model, change), "commits the change. The voters are n1, n2, n3 and n4.");
}

#[test]
fn a_paused_holder_is_old_news_at_the_next_fault() {
    let model = &mut opened(Lab::Locks);
    idle(model, 1_000_000);
    let key = keys(model)[0].name;
    press(model, key);
    at(model, "c1", Choice::Pause);
    let name = follower(model);
    assert_says(
        &cut_off(model, &name),
        &format!("{name} is cut off. {} still leads", leader(model)),
    );
}

#[test]
fn a_defeat_has_no_green_badge_and_outlasts_a_crash() {
    let model = &mut opened(Lab::Generals);
    press(model, "last");
    assert_eq!(Rendered::of(model).texts(".check-state"), ["⚠ The generals lose"]);
    for choice in [Choice::Crash(N1), Choice::Restart(N1), Choice::Pause(N1)] {
        assert_says(&make(model, choice), "The time of the attack has passed");
    }
}

#[test]
fn a_clients_fault_and_a_timeout_have_a_result() {
    let model = &mut opened(Lab::Raft);
    idle(model, 1_000_000);
    press(model, "write");
    assert_eq!(at(model, "c1", Choice::Crash), "c1 is down. Its write x=1 stays committed.");

    let model = &mut opened(Lab::Pbft);
    cut_off(model, "c1");
    let call = verbs(&model.run, Language::ENGLISH, node(model, "c1")).remove(0).call;
    play(model, Action::Interventions(Call(call)));
    assert_says(&headline(model), "c1 gets no answer, and gives up. c1 cannot reach n");

    let model = &mut opened(Lab::Queue);
    idle(model, 1_000_000);
    assert_says(
        &make(model, Choice::Fire { node: N1, timer: Timer::Heartbeat.number() }),
        "heartbeat timer expires. It reaches keeper",
    );
}

#[test]
fn a_client_that_is_cut_off_and_a_timer_behind_a_cut_are_the_subject() {
    for lab in [Lab::Raft, Lab::Locks, Lab::Pbft, Lab::Quorums] {
        let model = &mut opened(lab);
        idle(model, 1_000_000);
        assert_eq!(cut_off(model, "c1"), "c1 is cut off, so its requests get no answer.");
    }
    let model = &mut opened(Lab::Raft);
    idle(model, 1_000_000);
    let (leader, follower) = (leader(model), follower(model));
    at(model, &follower, Choice::Crash);
    let said = at(model, &leader, |node| Choice::Fire { node, timer: Timer::Heartbeat.number() });
    assert_says(&said, &format!("It reaches n2, n3 and n4 ahead of time. {follower} is down."));
}

#[test]
fn a_quorum_that_needs_a_liar_is_no_promise() {
    let model = &mut opened(Lab::Pbft);
    for key in ["write", "lie"] {
        press(model, key);
    }
    assert_says(&make(model, Choice::Pause(N2)), "so it depends on the lying n4.");
}

#[test]
fn a_later_repair_is_not_drawn_into_a_write() {
    let model = &mut opened(Lab::Quorums);
    for key in ["crash", "write", "crash", "read"] {
        press(model, key);
    }
    idle(model, 1_000_000);
    let board = model.run.scene.view.picture::<Board>().unwrap();
    assert!(board.columns[2].has_last_write);
    assert_eq!(board.rows[0].cells[2], Cell::Silent);
}

#[test]
fn a_move_in_a_figure_is_answered_and_drops_the_script_beyond_it() {
    let model = &mut figure("system-tour-1", 2, 1..=2);
    make(model, Choice::Crash(N3));
    settle(model);
    let said = Rendered::of(model).text("#sentence");
    assert!(said.starts_with("n3 is down.") && said.contains("2 of 3 machines"), "{said}");
    let later = model.run.session.choices().iter().filter(|it| matches!(it.1, Choice::Crash(_)));
    assert_eq!(later.count(), 1);
}

#[test]
fn a_move_after_a_failure_has_its_own_answer() {
    let model = &mut configured("paxos", r#""servers": 3, "phase1_quorum": 1, "phase2_quorum": 1"#);
    cut_off(model, "n1");
    for node in [N1, N2] {
        let call = verbs(&model.run, Language::ENGLISH, node).remove(0).call;
        play(model, Action::Interventions(Call(call)));
    }
    assert_says(&headline(model), "is violated");
    assert_says(&make(model, Choice::Crash(N3)), "n3 is down.");
    assert_says(&Rendered::of(model).text(".subline"), "is violated");
}

#[test]
fn a_deadlock_without_a_leader_offers_no_abort() {
    let model = &mut opened(Lab::Locks);
    (0..4).for_each(|_| press(model, "lock"));
    let leader = node(model, &leader(model));
    act(model, [Action::Interventions(Make(vec![Choice::Pause(leader)]))]);
    assert_says(&headline(model), "a deadlock. No lock is granted until");
}

#[test]
fn a_cut_names_the_cache_and_a_vote_names_its_server() {
    assert_says(&cut_off(&mut opened(Lab::Cache), "n2"), "n2 cannot reach h1: a miss waits");
    assert_says(&cut_off(&mut opened(Lab::Commit), "n2"), "can get no vote from n2.");
}

#[test]
fn an_order_in_a_rush_is_followed() {
    let model = &mut opened(Lab::System);
    press(model, "rush");
    assert_says(&tap(model, "order"), " ships");
}

#[test]
fn a_request_that_has_waited_for_its_turn_is_followed() {
    let model = &mut figure("minority-leader", 2, 1..=3);
    let call = verbs(&model.run, Language::ENGLISH, node(model, "c1")).remove(0).call;
    act(model, [Action::Interventions(Call(call))]);
    settle(model);
    let answer = crate::labs::play::answer(&model.run, Language::ENGLISH).unwrap();
    assert!(!answer.contains("this one waits"), "{answer}");
}

#[test]
fn a_request_is_answered_although_the_script_gives_its_client_another() {
    let model = &mut figure("quorums-both-win", 1, 1..=3);
    let call = verbs(&model.run, Language::ENGLISH, node(model, "c1")).remove(1).call;
    act(model, [Action::Interventions(Call(call))]);
    settle(model);
    let said = Rendered::of(model).text("#sentence");
    assert!(said.starts_with("c1 reads that x is empty."), "{said}");
}

#[test]
fn a_quorum_behind_a_slow_link_is_not_said_to_go_on() {
    let model = &mut figure("quorums-meet", 2, 1..=4);
    make(model, Choice::Crash(N2));
    settle(model);
    let said = Rendered::of(model).text("#sentence");
    assert!(said.starts_with("n2 is down.") && !said.contains("can go on"), "{said}");
}

#[test]
fn a_client_is_the_subject_of_its_crash() {
    let model = &mut opened(Lab::Pbft);
    assert_says(&at(model, "c1", Choice::Crash), "The servers do not need it");
    assert_says(&at(model, "c1", Choice::Restart), "can send requests again");
}

#[test]
fn an_abort_is_blamed_on_a_lock_only_if_one_has_refused_it() {
    let model = &mut configured("commit", r#""protocol": "replicated""#);
    press(model, "partition");
    press(model, "transfer");
    assert_says(&tap(model, "transfer"), "T2 aborts: no vote came from n3");
}

#[test]
fn a_lock_is_answered_and_not_an_older_abort() {
    let model = &mut opened(Lab::Locks);
    play(model, Action::Settings(Step(Counted::Named("policy"), 2)));
    (0..3).for_each(|_| press(model, "lock"));
    let mut offered = verbs(&model.run, Language::ENGLISH, node(model, "c4")).into_iter();
    let call = offered.find(|it| it.label == "Lock ledger").unwrap().call;
    play(model, Action::Interventions(Call(call)));
    assert_says(&headline(model), "c4 gets an exclusive lock on ledger");
}

#[test]
fn a_replica_that_resumes_becomes_the_awaited_primary() {
    let model = &mut opened(Lab::Pbft);
    make(model, Choice::Pause(N2));
    press(model, "crash");
    press(model, "read");
    assert_says(&make(model, Choice::Resume(N2)), "made n2 the primary");
}

#[test]
fn a_fault_is_answered_by_the_role_of_its_node() {
    let model = &mut opened(Lab::Queue);
    press(model, "send");
    assert_says(&cut_off(model, "keeper"), "hears no broker, and takes them all for failed");

    let model = &mut opened(Lab::Pbft);
    make(model, Choice::Pause(N2));
    assert_says(&at(model, "c2", Choice::Crash), "The servers do not need it");
    assert_says(&at(model, "c2", Choice::Restart), "can send requests again");

    let model = &mut configured("commit", r#""protocol": "replicated""#);
    at(model, "a1", Choice::Crash);
    assert_says(&at(model, "a2", Choice::Crash), "No decision is possible");
}

#[test]
fn a_duel_goes_on_after_a_third_server_is_back() {
    let model = &mut opened(Lab::Paxos);
    play(model, Action::Settings(Step(Counted::Named("backoff"), 0)));
    make(model, Choice::Crash(N1));
    press(model, "duel");
    assert_says(&make(model, Choice::Restart(N1)), "n1 is back. n2 and n3 duel");
}

#[test]
fn a_step_is_named_as_its_key() {
    for (lab, key) in [(Lab::System, "price"), (Lab::Pbft, "lie"), (Lab::Detectors, "stall")] {
        let model = &mut opened(lab);
        let label = keys(model).into_iter().find(|it| it.name == key).unwrap().label;
        press(model, key);
        assert_eq!(Rendered::of(model).text(".lesson-steps li"), format!("1 {label}"));
    }
}

#[test]
fn no_order_is_promised_to_a_worker_without_a_broker() {
    let model = &mut opened(Lab::System);
    assert_says(&at(model, "w2", Choice::Crash), "It held no order, and w1 can take the next.");
    at(model, "w2", Choice::Restart);
    for machine in [N1, N2, N3] {
        make(model, Choice::Pause(machine));
    }
    assert_says(&at(model, "w2", Choice::Crash), "No broker runs");
}

#[test]
fn a_stalled_node_is_heard_only_once_it_has_sent_a_heartbeat() {
    let model = &mut opened(Lab::Detectors);
    let before_us = model.run.session.moment().time_us;
    assert_says(&tap(model, "stall"), "still hears");
    assert!(model.run.session.moment().time_us > before_us + 100_000);
}

#[test]
fn a_client_that_takes_the_first_reply_outvotes_no_liar() {
    let model = &mut opened(Lab::Pbft);
    let bug = Quiz::breakable(Lab::Pbft).into_iter().find(|it| it.name() == "first_reply_believed");
    play(model, Action::Settings(Plant(bug)));
    press(model, "lie");
    assert!(!tap(model, "write").contains("outvote"), "{}", headline(model));
}
