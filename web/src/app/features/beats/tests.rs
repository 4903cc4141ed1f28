//! Beats as a viewer meets them: the strip, the path, and the ways to take charge.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::{NodeId, TimerKind};

use super::Action::{Again, Play as PlayBeat, Skip};
use super::*;
use crate::app::action::{Action as Any, Open, Page, Window};
use crate::app::update::driver::{apply, count};
use crate::app::update::playground::{self, frame, headline, opened, press, visited};
use crate::app::update::tests::{act, open_file, page, settle};
use crate::app::view::move_keys;
use crate::app::view::rendered::{Rendered, context};
use crate::player::interventions::Action::Make;
use crate::screens::story;
use crate::shared::geometry::Form;
use crate::shared::run::embed::Embed;
use crate::shared::run::speed::{Speed, Tempo};

const CHIPS: &str = ".beats li > button:not(.to-come)";

fn texts(model: &Model, selector: &str) -> Vec<String> {
    Rendered::of(model).texts(selector).iter().map(|text| text.trim().to_owned()).collect()
}

/// Lists the lines of the beats that have begun.
fn lines(model: &Model) -> Vec<String> {
    Rendered::of(model).attributes(CHIPS, "title")
}

/// Taps a key as the row draws it, and does not wait.
pub(super) fn tap(model: &mut Model, name: &str) {
    let keys = move_keys::of(model, &context(model, yew::Callback::noop()));
    let key = keys.into_iter().find(|key| key.name == name).expect(name);
    act(model, [key.tap()]);
}

/// Plays up to the first frame at which a condition holds.
fn play_until(model: &mut Model, holds: impl Fn(&Model) -> bool) {
    while !holds(model) {
        assert!(model.run.player.is_playing_beats(), "the move has ended: {:?}", lines(model));
        frame(model);
    }
}

#[test]
fn an_election_has_three_beats_and_leaves_its_path() {
    let mut model = opened(Lab::Raft);
    press(&mut model, "partition");
    let expected = ["n4 times out", "n4 asks for votes", "n3 and n5 vote for n4"];
    assert_eq!(lines(&model), expected);
    assert_eq!(count(&model, ".path-cross"), 2, "n1 and n2 are cut off");
    playground::idle(&mut model, 1_000_000);
    assert_eq!(count(&model, ".path-shaft"), 6, "it stays while the run goes on");
    press(&mut model, "write");
    assert_eq!(lines(&model)[0], "c1 sends “write x=1” to n1");
}

#[test]
fn a_chip_gets_its_words_when_its_beat_begins() {
    let mut model = opened(Lab::Paxos);
    tap(&mut model, "propose");
    play_until(&mut model, |it| lines(it).len() == 2);
    assert_eq!(count(&model, ".beats .to-come:not([title])"), 3);
    assert_eq!(texts(&model, ".beat-line"), ["n2 and n3 send “promise” to n1"]);
    assert!(count(&model, ".track") > 0 && count(&model, ".path-shaft") == 0);
}

#[test]
fn an_order_has_one_beat_for_each_layer_and_another_for_a_second_try() {
    let mut model = opened(Lab::System);
    press(&mut model, "order");
    assert_eq!(texts(&model, ".beats li span"), ["lock", "price", "sale", "queue", "worker"]);
    press(&mut model, "crash");
    press(&mut model, "order");
    let tries =
        ["c1 asks n1 for the item's lock", "c1 times out", "c1 asks n2 and n3 for the item's lock"];
    assert_eq!(lines(&model)[..3], tries);
}

#[test]
fn an_endless_duel_says_that_its_repeats_are_skipped() {
    let mut model = visited("story=paxos-duel");
    let last = model.run.told_on(0).iter().map(|step| step.at).max().unwrap();
    model.run.find_beats(Moment::START, last);
    let (run, beats) = (&model.run, model.run.beats().unwrap());
    let mut said =
        beats.list.iter().map(|it| beats::words::line(model.preferences.language, run, it));
    assert!(said.any(|line| line.ends_with(" repeats are skipped")), "{:?}", beats.list);
}

#[test]
fn a_beat_is_skipped_only_if_one_of_its_kind_is_shown() {
    let model = visited("story=far-leader&step=3");
    let (run, beats) = (&model.run, model.run.beats().unwrap());
    let names = beats.list.iter().map(|it| beats::words::name(model.preferences.language, run, it));
    let expected = "entry|heartbeat|ok|take over|vote?|yes|write x=2|redirect|3 more|answer";
    assert_eq!(Vec::from_iter(names).join("|"), expected);
}

#[test]
fn a_picture_with_a_free_area_lists_the_lines_there() {
    let mut model = opened(Lab::Paxos);
    press(&mut model, "propose");
    assert_eq!(texts(&model, ".beat-list .path-word"), lines(&model));
    assert_eq!(count(&model, ".path-pill"), 0, "the arrows have only numbers");
    let mut model = opened(Lab::Quorums);
    model.run.window.form = Form::Narrow;
    model.run.resize([390, 428]);
    press(&mut model, "write");
    press(&mut model, "read");
    assert_eq!(texts(&model, ".beat-list .path-word")[0], "request: c1 → n3", "there is less room");
    let mut model = opened(Lab::Pbft);
    press(&mut model, "write");
    let words = ["request", "pre-prepare", "prepare", "commit", "reply"];
    assert_eq!(
        (count(&model, ".beat-list"), texts(&model, ".path-word")),
        (0, words.map(String::from).into())
    );
}

#[test]
fn free_play_leaves_out_details_until_they_are_asked_for() {
    for (lab, detail) in [(Lab::Pbft, "[data-number]"), (Lab::System, ".log-cells")] {
        let mut model = opened(lab);
        let key = playground::keys(&model)[0].name;
        press(&mut model, key);
        assert_eq!(count(&model, detail), 0, "{lab:?}");
        act(&mut model, [Any::from(crate::labs::Action::Details(true))]);
        assert!(count(&model, detail) > 0, "{lab:?}");
    }
}

#[test]
fn a_message_that_is_lost_as_it_leaves_has_a_beat() {
    let mut model = opened(Lab::Generals);
    press(&mut model, "last");
    assert_eq!(lines(&model)[2], "“confirmation 2” from n1 to n2 is lost");
}

#[test]
fn the_backups_are_seen_to_time_out_before_they_change_the_view() {
    let mut model = opened(Lab::Pbft);
    press(&mut model, "crash");
    press(&mut model, "write");
    let lines = lines(&model);
    let place = |line| lines.iter().position(|it| it.contains(line)).expect(line);
    assert!(place("n2, n3 and n4 time out") < place("“view change”"));
    assert!(place("prepare: n3, n4 → the others") < place("“reply”"));
}

#[test]
fn each_detector_has_its_name_on_its_chip() {
    let mut model = opened(Lab::Detectors);
    model.run.window.form = Form::Narrow;
    tap(&mut model, "crash");
    play_until(&mut model, |it| lines(it).len() == 2);
    assert_eq!(headline(&model), "n2 is down. n1's detectors disagree on n2.");
    assert_eq!(texts(&model, ".beats li span"), ["φ", "φ Akka", "timeout"]);
}

#[test]
fn the_list_keeps_off_the_logs_while_the_run_goes_on() {
    let mut model = opened(Lab::Raft);
    model.run.resize([1_248, 464]);
    press(&mut model, "crash");
    assert!(model.run.player.is_playing());
    assert_eq!((count(&model, ".beat-list"), &*texts(&model, ".path-word")[0]), (0, "RequestVote"));
}

#[test]
fn a_phone_names_the_beat_that_plays_and_at_the_result_as_many_as_have_room() {
    let mut model = opened(Lab::Commit);
    model.run.window.form = Form::Narrow;
    tap(&mut model, "transfer");
    play_until(&mut model, |it| lines(it).len() == 3);
    assert_eq!(texts(&model, ".beats li span"), ["prepare"]);
    act(&mut model, [Any::Beats(Skip)]);
    assert_eq!(texts(&model, ".beats li span"), ["transfer", "prepared"]);

    let mut model = visited("story=incident-cloudflare-2020&step=5");
    model.run.window.form = Form::Narrow;
    let (numbers, all) = (texts(&model, ".beats li b"), model.run.beats().unwrap().list.len());
    assert!(all > 10 && numbers.len() == 10 && numbers[9] == all.to_string(), "{numbers:?}");
}

#[test]
fn heartbeats_are_dim_while_nothing_else_happens_but_not_when_paused() {
    let mut model = opened(Lab::Raft);
    press(&mut model, "crash");
    while model.run.scene.view.messages.is_empty() {
        frame(&mut model);
    }
    assert!(count(&model, ".message") > 0 && count(&model, ".message:not(.dim)") == 0);
    model.run.player.pause();
    assert_eq!(count(&model, ".message.dim"), 0);
}

#[test]
fn a_rush_has_no_beats_and_keeps_its_pace() {
    let mut model = opened(Lab::System);
    tap(&mut model, "rush");
    assert!(model.run.beats().is_some_and(|beats| beats.is_busy && beats.list.is_empty()));
}

#[test]
fn a_quick_hand_gets_the_same_lesson_as_a_slow_one() {
    let keys = ["write", "crash", "crash", "write"];
    let (mut quick, mut slow) = (opened(Lab::Raft), opened(Lab::Raft));
    slow.run.player.pause();
    for key in keys {
        press(&mut slow, key);
        tap(&mut quick, key);
        frame(&mut quick);
    }
    act(&mut quick, [Any::Beats(Skip)]);
    assert_eq!(quick.run.session.choices(), slow.run.session.choices());
    assert_eq!(headline(&quick), headline(&slow));
}

#[test]
fn while_a_move_plays_the_keys_say_what_they_will_do_at_its_result() {
    let mut model = opened(Lab::Cache);
    tap(&mut model, "read");
    let meanwhile = texts(&model, ".move-keys button");
    act(&mut model, [Any::Beats(Skip)]);
    assert_eq!(meanwhile, texts(&model, ".move-keys button"));
}

#[test]
fn after_a_single_beat_a_key_acts_right_there() {
    let mut model = opened(Lab::Commit);
    press(&mut model, "transfer");
    playground::play(&mut model, Any::Beats(PlayBeat(2)));
    let stop = model.run.session.moment();
    assert!(!model.run.player.is_moving() && lines(&model).len() == 3, "{:?}", lines(&model));
    let coordinator = model.run.session.names().nodes().last().unwrap().0;
    playground::play(&mut model, Any::Interventions(Make(vec![Choice::Crash(coordinator)])));
    assert_eq!(model.run.applied().last(), Some(&(stop, Choice::Crash(coordinator))));
}

#[test]
fn a_move_is_played_again_or_goes_on_after_a_stop_with_the_same_result() {
    let mut model = opened(Lab::Pbft);
    model.run.player.pause();
    press(&mut model, "write");
    let result = (model.run.scene.moment, model.run.scene.digest, lines(&model));
    act(&mut model, [Any::Beats(Again)]);
    assert_eq!((lines(&model).len(), texts(&model, ".once-more")), (0, vec!["Skip".to_owned()]));
    play_until(&mut model, |it| count(it, ".wave-band") == 1);
    assert!(texts(&model, ".path-word")[0].starts_with("prepare ×"));
    act(&mut model, [Any::Play(Play::Toggle), Any::Play(Play::Toggle)]);
    assert!(model.run.player.plays_move());
    act(&mut model, [Any::Beats(Skip), Any::Play(Play::Stop)]);
    assert_eq!((model.run.scene.moment, model.run.scene.digest, lines(&model)), result);
}

#[test]
fn the_reader_of_a_link_and_reduced_motion_get_the_same_path() {
    let played = |reduced_motion| {
        let mut model = opened(Lab::Cache);
        model.run.window.reduced_motion = reduced_motion;
        model.run.player.pause();
        ["read", "read", "write"].iter().for_each(|key| press(&mut model, key));
        model
    };
    let sender = played(false);
    for model in [&sender, &played(true), &visited(&sender.scenario().encode())] {
        assert_eq!(texts(model, ".beats li span"), ["GetM", "Data, Inv", "Inv-Ack"]);
        assert_eq!(count(model, ".path-shaft"), 4);
    }
}

#[test]
fn a_story_says_its_beats_in_place_of_the_last_caption() {
    let mut model = visited("story=first-election&step=1");
    let caption = texts(&model, "#sentence");
    act(&mut model, [Any::Story(story::Action::Next)]);
    assert_ne!(texts(&model, "#sentence"), caption);
    play_until(&mut model, |it| texts(it, "#sentence") == ["n5 asks for votes"]);
    settle(&mut model);
    let step = (model.run.scene.moment, lines(&model));
    assert_eq!(step.1, lines(&visited("story=first-election&step=2")));

    act(&mut model, [Any::Beats(PlayBeat(0))]);
    settle(&mut model);
    assert_eq!(texts(&model, "#sentence"), ["n5 times out"]);
    act(&mut model, [Any::Story(story::Action::Next)]);
    settle(&mut model);
    assert_eq!((model.run.scene.moment, lines(&model)), step);
}

#[test]
fn a_story_on_a_phone_has_its_path_only_where_that_crowds_nothing() {
    for (address, has_path) in [
        ("one-write&step=3", true),
        // A message is still in flight, a tag would cover another arrow, an arrow is too short.
        ("generals-last-lost&step=2", false),
        ("lock-holder-crash&step=2", false),
        ("minority-leader&step=3", false),
    ] {
        let mut model = visited(&format!("story={address}"));
        apply(&mut model, Any::Page(Page::Window(Window::Form(Form::Narrow))));
        assert!(model.run.beats().is_some_and(|beats| !beats.list.is_empty()), "{address}");
        assert_eq!(count(&model, ".path-shaft") > 0, has_path, "{address}");
    }
}

#[test]
fn a_question_has_no_beats_and_no_path() {
    let mut model = visited("story=paxos-duel&step=2");
    for form in [Form::Wide, Form::Narrow] {
        apply(&mut model, Any::Page(Page::Window(Window::Form(form))));
        assert!(model.run.beats().is_some_and(|beats| !beats.list.is_empty()));
        assert_eq!(count(&model, ".beats, .path-shaft"), 0);
    }
}

#[test]
fn a_count_of_votes_is_seen_to_rise_even_if_they_arrive_together() {
    let file = "{ lockstep: 1, lab: 'raft', config: { network: { delay: ['10ms', '10ms'] } } }";
    let mut model = opened(Lab::Raft);
    open_file(&mut model, file);
    act(
        &mut model,
        [Any::Interventions(Make(vec![Choice::Fire {
            node: NodeId(0),
            timer: Timer::Election.number(),
        }]))],
    );
    let mut seen = Vec::new();
    while model.run.player.plays_move() {
        frame(&mut model);
        seen.push(Rendered::of(&model).text("[data-node=n1]"));
    }
    for shown in ["1 vote", "2 votes", "leader"] {
        assert!(seen.iter().any(|text| text.contains(shown)), "{shown}: {seen:?}");
    }
}

#[test]
fn an_entry_is_struck_out_before_it_is_replaced() {
    let mut model = opened(Lab::Raft);
    ["partition", "write"].iter().for_each(|key| press(&mut model, key));
    playground::play(&mut model, Any::Interventions(Make(vec![Choice::HealAll])));
    let has_lost = |model: &Model| model.run.scene.view.servers[0].log.is_empty();
    assert!(!has_lost(&model) && count(&model, ".struck-entries") == 0);
    tap(&mut model, "write");
    play_until(&mut model, |it| count(it, ".struck-entries") > 0);
    let struck = model.run.scene.view.servers[0].log[0].term;
    play_until(&mut model, |it| count(it, ".struck-entries") == 0);
    assert!(model.run.scene.view.servers[0].log[0].term > struck);
}

#[test]
fn a_chosen_speed_is_remembered_but_not_in_an_embed_or_for_a_script() {
    let slow = Speed::default().changed(-1);
    let mut model = opened(Lab::Raft);
    act(&mut model, [Any::Play(Play::Speed(slow))]);
    assert_eq!(model.preferences.speed, Speed::default());
    let effects = act(&mut model, [Any::Play(Play::Prefer(slow))]);
    assert!(
        effects.iter().any(|it| matches!(it, Effect::Prefer(stored, _) if stored.speed == slow))
    );
    act(&mut model, [Any::Open(Open::Story(Story::ALL[0])), Any::Story(story::Action::Tell(true))]);
    act(&mut model, [Any::Story(story::Action::Tempo(Tempo::Half))]);

    let mut window = page().run.window;
    let speeds = |it: &Model| (it.run.player.speed(), it.run.player.tempo());
    assert_eq!(speeds(&Model::new(model.preferences, window)), (slow, Tempo::Half));
    window.embed = Embed::of_query("?embed&controls=speed");
    let mut embedded = Model::new(model.preferences, window);
    assert_eq!(speeds(&embedded), Default::default());
    act(&mut embedded, [Any::Play(Play::Prefer(Speed::new(0)))]);
    assert_eq!(embedded.preferences.speed, slow);
}
