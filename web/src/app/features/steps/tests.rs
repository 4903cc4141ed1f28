//! Steps, links that tell them, and "What if".

use lockstep_core::lab::{Choice, Lab, LabConfig};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Scenario, story};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::rules::EngineVersion;

use super::Action::{Play, Show, Start, Tell};
use super::replay::{Keep, replay};
use super::walk::Walk;
use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::playground::{frame, headline, idle, opened, play, press, visited};
use crate::app::update::tests::{act, fragment, settle};
use crate::app::view::rendered::Rendered;
use crate::labs;
use crate::labs::door::Values;
use crate::labs::register::variables;
use crate::player::interventions::Action::{CutOff, Make};
use crate::screens::story;
use crate::screens::story_editor;
use crate::shared::geometry::stepper::Counted;
use crate::shared::run::embed::Embed;
use crate::shared::run::{self, Replay};
use crate::shared::words::Language;
use crate::tools::by_hand;
use crate::tools::moves;
use crate::tools::quiz::Quiz;
use crate::tools::settings::wanted::Wanted;
use crate::tools::settings::{self, count};
use lockstep_core::sim::time::Moment;

const PARTITION: [&str; 4] = ["partition", "write", "write", "partition"];
const N3: NodeId = NodeId(2);

/// Taps keys with the pause of a user who reads, and returns the sentences.
pub(super) fn tap(model: &mut Model, keys: &[&str]) -> Vec<String> {
    let tap = |key: &&str| {
        idle(model, 200_000);
        press(model, key);
        headline(model)
    };
    keys.iter().map(tap).collect()
}

pub(super) fn make(model: &mut Model, action: crate::player::interventions::Action) {
    idle(model, 200_000);
    play(model, Action::Interventions(action));
}

/// Changes a setting, and returns the line below the sentence once all steps are compared.
pub(super) fn change(model: &mut Model, action: settings::Action) -> String {
    play(model, Action::Settings(action));
    while model.is_reading || model.run.player.plays_move() {
        frame(model);
    }
    Rendered::of(model).texts(".difference span").concat()
}

pub(super) fn set(model: &mut Model, name: &'static str, value: u64) -> String {
    change(model, settings::Action::Step(Counted::Named(name), value))
}

#[track_caller]
pub(super) fn assert_says(text: &str, expected: &str) {
    assert!(text.contains(expected), "{text}");
}

#[test]
fn each_move_is_a_named_step_that_returns_to_its_sentence() {
    let model = &mut opened(Lab::Raft);
    let said = tap(model, &PARTITION);
    let names = ["1 Partition", "2 Write x=1", "3 Write x=2", "4 Heal"];
    assert_eq!(Rendered::of(model).texts(".lesson-steps li"), names);
    for index in [2, 0, 3, 1] {
        play(model, Action::Steps(Show(index)));
        assert_eq!(headline(model), said[index]);
        assert_eq!(Rendered::of(model).text("[aria-current=step]"), names[index]);
    }
    play(model, Action::Steps(Start));
    play(model, Action::Steps(Play(0)));
    assert_eq!((headline(model), model.run.player.is_playing()), (said[0].clone(), false));
}

#[test]
fn a_step_has_the_sentence_of_its_move_in_every_lab() {
    for lab in Lab::with_protocol().filter(|it| it.name() != "example") {
        let model = &mut opened(lab);
        let mut said = Vec::new();
        for nth in [0, 0, 2] {
            let keys = crate::app::update::playground::keys(model);
            let key = keys.iter().cycle().skip(nth).find(|it| it.action.is_ok()).unwrap().name;
            said = tap(model, &[key]);
        }
        let last = model.run.session.moves().len() - 1;
        let result = Walk::through(&model.run, super::list(model), last);
        assert_eq!(result.sentence(Language::ENGLISH), said[0], "{lab:?}");
    }
}

#[test]
fn a_long_run_folds_its_steps() {
    let model = &mut opened(Lab::Raft);
    tap(model, &["write"; 20]);
    play(model, Action::Steps(Show(9)));
    let page = Rendered::of(model);
    assert_eq!(page.texts(".lesson-steps li b"), ["8", "9", "10", "11", "12", "13"]);
    assert_eq!(page.texts(".folded-steps"), ["1–7", "14–20"]);
}

#[test]
fn a_link_opens_at_the_end_and_tells_its_steps_from_the_start() {
    let sender = &mut opened(Lab::Raft);
    let said = tap(sender, &PARTITION);
    let model = &mut visited(&fragment(&act(sender, [Action::Share])));
    assert!(matches!(model.run.replay, Replay::Verified(_)));
    assert_eq!(headline(model), said[3]);
    assert_eq!(Rendered::of(model).text(".notice p"), "This link has 4 steps.");
    assert_eq!(Rendered::of(model).text(".notice .tell"), "Play from the start");

    act(model, [Action::Steps(Tell)]);
    let mut read: Vec<(String, u32)> = Vec::new();
    while model.run.player.is_playing() {
        frame(model);
        match read.last_mut().filter(|it| it.0 == headline(model)) {
            Some((_, frames)) => *frames += 1,
            None => read.push((headline(model), 1)),
        }
    }
    for sentence in &said[..3] {
        assert!(read.iter().any(|(text, frames)| text == sentence && *frames >= 30), "{read:?}");
    }
    assert_eq!((headline(model), &model.notice), (said[3].clone(), &None));
}

#[test]
fn a_key_or_pause_ends_the_telling() {
    let model = &mut opened(Lab::Raft);
    let said = tap(model, &PARTITION);
    for stops in [Action::Play(run::Play::Toggle), Action::Interventions(CutOff(N3))] {
        act(model, [Action::Steps(Tell)]);
        while headline(model) != said[0] || model.run.player.plays_move() {
            frame(model);
        }
        play(model, stops);
        assert!(!model.run.player.is_playing());
    }
    assert_eq!(Rendered::of(model).texts(".lesson-steps li"), ["1 Partition", "2 Cut off n3"]);
}

#[test]
fn an_embedded_page_has_steps_and_with_act_also_keys() {
    for (controls, keys) in [("play", 0), ("play,act", 4)] {
        let model = &mut opened(Lab::Raft);
        let said = tap(model, &PARTITION);
        model.run.window.embed = Embed::of_query(&format!("?embed&controls={controls}"));
        model.run.window.stage_px = Some([720, 280]);
        play(model, Action::Steps(Show(1)));
        let page = Rendered::of(model);
        let counts = [".lesson-steps li", ".move-keys button", ".what-if, .tools"];
        assert_eq!(counts.map(|it| page.texts(it).len()), [3, keys, 0]);
        assert_eq!(headline(model), said[1]);
    }
}

#[test]
fn the_first_pages_story_ends_at_the_first_chapter() {
    let model = &mut visited("");
    play(model, Action::Open(Open::Welcome));
    model.run.window.reduced_motion = true;
    while Rendered::of(model).texts("a.next").is_empty() {
        assert_eq!(model.run.captions.len(), story!("first-election").scenario().captions.len());
        play(model, Action::Story(story::Action::Next));
        frame(model);
    }
    assert_eq!(Rendered::of(model).text("a.next[href$='learn/one-server/']"), "Read chapter 1");
}

#[test]
fn the_story_editor_starts_from_the_steps() {
    let model = &mut opened(Lab::Raft);
    let said = tap(model, &PARTITION);
    act(model, [Action::Author(story_editor::Action::Write(true))]);
    assert!(model.per_run.author.writes());
    assert_eq!(Vec::from_iter(model.run.captions.iter().map(|it| it.english.clone())), said);
    let reader = &mut visited(&fragment(&act(model, [Action::Share])));
    settle(reader);
    assert_eq!((reader.story.is_some(), &reader.notice), (true, &None));
}

#[test]
fn pre_vote_spares_an_election_and_switching_back_restores_it() {
    let model = &mut opened(Lab::Raft);
    make(model, CutOff(N3));
    let said = tap(model, &["partition"]).concat();
    assert_eq!(set(model, "pre_vote", 1), format!("Without “Pre-vote”: {said}"));
    assert_says(&headline(model), "It asked only for pre-votes, so it forces no election.");
    play(model, Action::Moves(moves::Action::Undo));
    assert_eq!(headline(model), said);
}

/// Opens a lab, paused, so that each move is made at the last one's result.
pub(super) fn paused(lab: Lab) -> Model {
    let mut model = opened(lab);
    model.run.player.pause();
    model
}

#[test]
fn a_move_that_was_made_at_a_result_waits_for_the_new_one() {
    for (keys, last) in [(&PARTITION[..], "steps down"), (&["write", "crash"], "is elected")] {
        let model = &mut paused(Lab::Raft);
        tap(model, keys);
        let line = set(model, "pre_vote", 1);
        assert_eq!(
            line,
            "Replayed with this change, each step ends as before.",
            "{}",
            headline(model)
        );
        assert_says(&headline(model), last);
    }
}

#[test]
fn a_move_after_a_pause_keeps_its_distance() {
    let model = &mut paused(Lab::Detectors);
    tap(model, &["pause"]);
    crate::app::update::tests::seek(model, model.run.scene.moment.time_us + 300_000);
    tap(model, &["pause"]);
    assert_says(&set(model, "timeout", 2_000), "n1 hears nothing, and declares n2 failed.");
    assert_eq!(Rendered::of(model).text("[aria-current=step]"), "1 Pause n2");
    assert!(!headline(model).contains("declares"), "{}", headline(model));
}

#[test]
fn the_first_step_that_differs_is_played() {
    let model = &mut paused(Lab::Queue);
    tap(model, &["send"]);
    make(model, Make(vec![Choice::Crash(NodeId(0))]));
    tap(model, &["take"]);
    act(model, [Action::Settings(settings::Action::Step(Counted::Named("copies"), 1))]);
    while !model.run.player.plays_move() {
        assert!(model.is_reading, "nothing is played");
        frame(model);
    }
    while model.run.player.plays_move() {
        frame(model);
    }
    assert_eq!(Rendered::of(model).text("[aria-current=step]"), "2 Crash n1");
}

#[test]
fn a_partition_survives_another_number_of_servers() {
    for (servers, sizes) in [(3, [1, 2]), (4, [1, 3]), (6, [2, 4]), (7, [2, 5])] {
        let model = &mut paused(Lab::Raft);
        tap(model, &["partition", "write"]);
        change(model, settings::Action::Step(Counted::Servers, servers));
        let Choice::Partition(sides) = &model.run.session.choices()[0].1 else { panic!() };
        assert_eq!([sides[0].len(), sides[1].len()], sizes);
        play(model, Action::Steps(Show(1)));
        assert_says(&headline(model), "x=1 is not committed");
    }
}

#[test]
fn under_a_load_the_moves_keep_their_times() {
    let model = &mut paused(Lab::Raft);
    tap(model, &["write", "crash"]);
    let (old, mut config) = (&model.run.session, model.run.session.config().clone());
    config.features.pre_vote = true;
    let replayed = |config: &LabConfig| {
        let wanted = Wanted { config: config.clone(), seed: old.seed(), pinned: Vec::new() };
        replay(old, &wanted, Keep::Places(&model.run)).scenario.choices
    };
    let last_us = |choices: &[(Moment, Choice)]| choices.last().unwrap().0.time_us;
    assert_ne!(last_us(&replayed(&config)), last_us(old.choices()));
    config.load_us = Some(100_000);
    assert_eq!(last_us(&replayed(&config)), last_us(old.choices()));
}

#[test]
fn cuts_add_up() {
    let model = &mut paused(Lab::Raft);
    make(model, CutOff(NodeId(4)));
    make(model, CutOff(NodeId(3)));
    assert_says(&headline(model), "n4 and n5 are cut off.");
    tap(model, &["partition"]);
    make(model, CutOff(N3));
    assert_says(&headline(model), "n3 is cut off.");
}

#[test]
fn a_stale_copy_is_a_difference() {
    let model = &mut paused(Lab::Quorums);
    tap(model, &["crash", "write", "crash", "read", "read"]);
    assert_says(&set(model, "read_repair", 2), "Now it has reached n3 too.");
    assert!(!headline(model).contains("reached n3"), "{}", headline(model));
}

#[test]
fn a_read_at_a_blocked_account_waits_for_its_answer() {
    let model = &mut paused(Lab::Commit);
    for key in ["crash", "read"] {
        press(model, key);
    }
    let bug =
        Quiz::breakable(Lab::Commit).into_iter().find(|it| it.name() == "read_passes_prepared");
    assert_says(&change(model, settings::Action::Plant(bug)), "n1 refuses the read");
}

#[test]
fn an_old_price_is_harm_even_without_a_pause() {
    let model = &mut paused(Lab::System);
    tap(model, &["order", "price", "order"]);
    let bug = Quiz::breakable(Lab::System).into_iter().find(|it| it.name() == "old_price");
    assert_says(&change(model, settings::Action::Plant(bug)), "ships for 13");
    assert_eq!(headline(model), "c1 charges 12 for the book, although it costs 13.");
}

#[test]
fn a_deadlock_that_needs_no_tap_and_a_read_after_a_lease_are_differences() {
    let model = &mut opened(Lab::Locks);
    tap(model, &["share", "share", "upgrade", "upgrade"]);
    assert_says(&set(model, "policy", 4), "Tap “Abort c2” to go on.");

    let model = &mut opened(Lab::Cache);
    tap(model, &["write"]);
    make(model, Make(vec![Choice::Crash(NodeId(0))]));
    tap(model, &["read"]);
    let line = set(model, "cache_lease", 500);
    assert_eq!(super::begun(model), 3);
    assert_says(&headline(model), "n2 reads x=0");
    assert_says(&line, "n2 waits");
}

#[test]
fn without_snapshots_the_restart_is_the_step_that_differs() {
    let model = &mut opened(Lab::Raft);
    set(model, "snapshot_every", 2);
    make(model, Make(vec![Choice::Crash(N3)]));
    tap(model, &["write", "write", "write", "write", "restart"]);
    assert_says(&set(model, "snapshot_every", 0), "n3 catches up by a snapshot");
    assert_eq!(super::begun(model), 6);
}

#[test]
fn a_commit_keeps_its_reason_until_the_broken_rule_acts() {
    let model = &mut opened(Lab::Raft);
    make(model, CutOff(N3));
    let said = tap(model, &["write", "partition"]);
    let bug = Quiz::breakable(Lab::Raft).into_iter().find(|it| it.name() == "vote_for_stale_log");
    change(model, settings::Action::Plant(bug));
    play(model, Action::Steps(Show(1)));
    assert_eq!(headline(model), said[0]);
}

#[test]
fn a_late_answer_is_not_told_as_that_of_a_later_transfer() {
    let model = &mut paused(Lab::Commit);
    set(model, "protocol", 1);
    let said = tap(model, &["transfer", "crash", "transfer"]);
    assert!(said[2].starts_with("T3 "), "{said:?}");
}

#[test]
fn two_proposals_one_after_the_other_are_told_as_a_duel() {
    let model = &mut paused(Lab::Paxos);
    set(model, "backoff", 0);
    play(model, Action::ByHand(by_hand::Action::Switch));
    let keys = crate::app::update::playground::keys(model);
    let Some(Ok(labs::Action::Interventions(Make(both)))) =
        keys.into_iter().find(|it| it.name == "duel").map(|it| it.action)
    else {
        panic!("no duel");
    };
    both.into_iter().for_each(|it| make(model, Make(vec![it])));
    play(model, Action::ByHand(by_hand::Action::Switch));
    assert_says(&headline(model), "n1 and n2 duel");
}

#[test]
fn a_server_catches_up_by_snapshot() {
    let model = &mut opened(Lab::Raft);
    make(model, Make(vec![Choice::Crash(N3)]));
    tap(model, &["write", "write", "write", "restart"]);
    assert_says(&set(model, "snapshot_every", 2), "n3 catches up on 3 entries");
    assert_says(&headline(model), "n3 catches up by a snapshot");
}

#[test]
fn a_new_server_joins_by_the_protocol() {
    let model = &mut opened(Lab::Raft);
    tap(model, &["write"]);
    change(model, settings::Action::Member(NodeId(5)));
    assert_says(
        &headline(model),
        "The voters are n1, n2, n3, n4, n5 and n6. A majority is now 4 of 6.",
    );
    assert_eq!(Rendered::of(model).text("[aria-current=step]"), "2 Ask for 6 voters");
    change(model, settings::Action::Member(NodeId(5)));
    assert_says(&headline(model), "The voters are n1, n2, n3, n4 and n5.");
}

#[test]
fn a_refused_change_of_members_is_called_so() {
    let model = &mut opened(Lab::Raft);
    change(model, settings::Action::Member(NodeId(5)));
    assert_says(&headline(model), "it has committed nothing in its term yet");
    assert_eq!(Rendered::of(model).text("[aria-current=step]"), "1 Refused: Ask for 6 voters");
}

#[test]
fn a_server_joins_a_long_run_once_the_replay_has_caught_up() {
    let model = &mut opened(Lab::Raft);
    tap(model, &["write"]);
    model.run.player.pause();
    crate::app::update::tests::seek(model, 300_000_000);
    act(model, [Action::Settings(settings::Action::Member(NodeId(5)))]);
    assert!(model.run.session.is_travelling(), "one frame does not replay it all");
    while model.run.session.is_travelling() {
        frame(model);
    }
    assert_eq!(Rendered::of(model).text("[aria-current=step]"), "2 Ask for 6 voters");
}

#[test]
fn three_phase_commit_does_not_block() {
    let model = &mut opened(Lab::Commit);
    tap(model, &["crash"]);
    assert_says(&set(model, "protocol", 1), "Two-phase commit”: T1 is blocked");
    assert_says(&headline(model), "T1 aborts. Three-phase commit allows that, because");
}

/// Opens a link, and returns the comparison once all steps are compared.
fn received(link: &Scenario) -> String {
    let mut model = visited(&link.encode());
    while model.is_reading {
        frame(&mut model);
    }
    assert!(matches!(model.run.replay, Replay::Verified(_) | Replay::Unclaimed));
    Rendered::of(&model).texts(".difference span").concat()
}

#[test]
fn the_reader_of_a_link_sees_the_senders_comparison() {
    let sender = &mut opened(Lab::Commit);
    set(sender, "protocol", 1);
    tap(sender, &["crash"]);
    assert_eq!(received(&sender.scenario()), "", "the sender has no comparison");
    let line = set(sender, "protocol", 0);
    assert_says(&line, "With “Protocol: Three-phase commit”");
    assert_eq!(received(&sender.scenario()), line, "after a change back to the default");

    let sender = &mut opened(Lab::Raft);
    tap(sender, &["write"]);
    make(sender, Make(vec![Choice::Crash(NodeId(4))]));
    set(sender, "pre_vote", 1);
    let line = change(sender, settings::Action::Step(Counted::Servers, 4));
    assert_says(&line, "Replayed with 4 servers");
    assert_eq!(received(&sender.scenario()), line, "after two changes");
    tap(sender, &["read"]);
    assert_eq!(sender.scenario().before, None);
}

#[test]
fn a_released_link_is_compared_with_the_value_that_the_lab_opens_with() {
    let sender = &mut opened(Lab::Commit);
    tap(sender, &["crash"]);
    let line = set(sender, "protocol", 1);
    let model = &mut visited(
        &Scenario { before: None, ..sender.scenario() }.by_rules(EngineVersion::of(7)).encode(),
    );
    while model.is_reading {
        frame(model);
    }
    assert_eq!(Rendered::of(model).texts(".difference").concat(), line);
}

#[test]
fn a_story_keeps_both_sentences_of_the_step_that_differs() {
    let model = &mut opened(Lab::Commit);
    tap(model, &["crash"]);
    let (line, now) = (set(model, "protocol", 1), headline(model));
    act(model, [Action::Author(story_editor::Action::Write(true))]);
    assert_eq!(model.run.captions.last().unwrap().english, format!("{now} {line}"));
}

#[test]
fn the_frames_of_a_comparison_grow_with_the_number_of_steps_and_no_faster() {
    let frames = |count: u64| {
        let write = |nth| {
            format!("{{ at: '{}s', client: 'c1', put: ['x', '{nth}'], by_hand: true }},", 10 * nth)
        };
        let moves = String::from_iter((1..=count).map(write));
        let run = format!("config: {{ clients: 4 }}, choices: [{moves}]");
        let file = format!("{{ lockstep: 1, lab: 'raft', {run}, before: {{ {run} }} }}");
        let (mut model, mut frames) = (visited(&Scenario::from_json(&file).unwrap().encode()), 0);
        while model.is_reading {
            frame(&mut model);
            frames += 1;
        }
        assert_says(&Rendered::of(&model).text(".difference"), "each step ends as before");
        frames
    };
    let (few, many) = (frames(10), frames(40));
    assert!(few > 1 && many <= 5 * few, "{few}, {many}");
}

#[test]
fn proposers_without_random_waits_choose_nothing() {
    let model = &mut opened(Lab::Paxos);
    tap(model, &["duel"]);
    assert_eq!(Rendered::of(model).text(".lesson-steps li"), "1 n1 wants X, n2 wants Y");
    assert_says(&set(model, "backoff", 0), "With “Random waits”: ");
    assert_says(&headline(model), "stops a lower one. No value is chosen so far.");
}

#[test]
fn a_smaller_read_quorum_reads_a_stale_value() {
    let model = &mut opened(Lab::Quorums);
    tap(model, &["crash", "write", "crash", "read"]);
    assert_says(&set(model, "read_replies", 1), "c1 reads x=1.");
    assert_says(&headline(model), "although the write of 1 had finished");
    while model.run.watch.judged(&model.run.session).is_none() {
        model.run.watch.work(&model.run.session);
    }
    assert_says(&Rendered::of(model).text(".situation"), "R + W is at most N");

    let model = &mut opened(Lab::Quorums);
    set(model, "read_replies", 1);
    assert_says(&tap(model, &["partition"])[0], "A read needs 1, and a write 2.");
}

#[test]
fn msi_and_wait_die_end_differently() {
    let model = &mut opened(Lab::Cache);
    tap(model, &["read"]);
    assert_says(&set(model, "exclusive", 0), "its copy is Exclusive");

    let model = &mut opened(Lab::Locks);
    tap(model, &["lock"; 4]);
    assert_eq!(Rendered::of(model).texts(".lesson-steps li")[0], "1 c1 locks orders");
    assert_says(&set(model, "policy", 1), "a deadlock");
    assert_says(&headline(model), "Wait-die");
}

#[test]
fn other_numbers_are_no_other_outcome_and_a_move_that_is_left_out_is_named() {
    let model = &mut opened(Lab::Raft);
    let servers = |count| settings::Action::Step(Counted::Servers, count);
    tap(model, &["write"]);
    make(model, Make(vec![Choice::Crash(NodeId(4))]));
    let same = "servers from the start, each step ends as before.";
    assert_eq!(change(model, servers(6)), format!("Replayed with 6 {same}"));
    assert_eq!(Rendered::of(model).texts(".difference button")[0], "See where it matters");
    make(model, Make(vec![Choice::Crash(NodeId(3))]));
    assert_says(&change(model, servers(2)), "Step 3, “Crash n4”, no longer applies.");
    tap(model, &["restart"]);
    assert!(Rendered::of(model).texts(".difference").is_empty());
}

#[test]
fn every_variable_and_rule_of_every_lab_can_be_changed() {
    for lab in Lab::with_protocol().filter(|it| it.name() != "example") {
        let session = &opened(lab).run.session;
        assert!(variables(lab).len() <= 3);
        for it in variables(lab) {
            let (_, bounds) = count::value(session, it.counted).expect("the lab has it");
            let values = match it.values {
                Values::Neighbours => vec![],
                Values::Switch(on) => vec![0, on],
                Values::All => (bounds.low..=bounds.high).collect(),
                Values::These(values) => values.to_vec(),
            };
            let is_valid = |value| count::stepped(session.config(), it.counted, value).is_some();
            assert!(values.into_iter().all(is_valid), "{it:?}");
            assert!(Story::ALL.iter().any(|story| story.name() == it.story), "{it:?}");
        }
        for bug in Quiz::breakable(lab) {
            let config = count::planting(session.config(), Some(bug)).expect("it can be planted");
            assert_eq!(count::planting(&config, None).as_ref(), Some(session.config()));
        }
    }
}
