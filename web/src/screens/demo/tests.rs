//! Tests of the demo, without a browser.

use lockstep_core::check::Verdict;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, fragment, page, settle};
use crate::app::view::rendered::Rendered;
use crate::screens::demo::Mode;
use crate::screens::demo::scenes::Scene;
use crate::screens::story::Action::{Back, Halt, Next, Tell, To};
use crate::shared::run::embed::Embed;
use crate::shared::run::{Origin, Play};
use crate::shared::words::Language;

/// The longest time that a frame may cover, which keeps these tests short.
const FRAME_MS: f64 = 100.0;
const N3: NodeId = NodeId(2);

fn visit(mut model: Model, fragment: &str) -> Model {
    act(&mut model, [Action::Open(Open::Visit(None, fragment.to_owned()))]);
    model
}

fn opened(fragment: &str) -> Model {
    visit(page(), fragment)
}

/// Sends the frames of some seconds, as far as the page asks for them.
fn watch(model: &mut Model, seconds: u32) {
    let start_ms = model.run.player.last_frame_ms().unwrap_or(0.0);
    for frame in 1..=seconds * 10 {
        if model.is_moving() {
            act(model, [Action::Frame(start_ms + f64::from(frame) * FRAME_MS)]);
        }
    }
}

fn step(model: &Model) -> usize {
    model.story.as_ref().and_then(|telling| telling.step(&model.run)).expect("it is told")
}

fn now_us(model: &Model) -> u64 {
    model.run.scene.moment.time_us
}

fn sentence(model: &Model) -> String {
    Rendered::of(model).text("#sentence")
}

fn is_announcing(model: &Model) -> bool {
    model.run.player.way().is_some_and(crate::shared::run::player::way::Way::is_announced)
}

#[test]
fn it_has_eight_scenes_and_at_most_450_words_in_single_sentences() {
    let model = opened("demo");
    let steps = model.run.told_on(0);
    assert!(Scene::ALL.into_iter().all(|scene| (2..=8).contains(&scene.steps(&steps).len())));
    let words: usize = steps.iter().map(|step| step.english.split(' ').count()).sum();
    assert!(words <= 450, "{words}");
    assert!(steps.iter().all(|step| !step.english.contains(". ") && step.ask.is_none()));
}

#[test]
fn a_tap_on_next_plays_one_step_and_then_waits() {
    let mut model = opened("demo");
    watch(&mut model, 1);
    act(&mut model, [Action::Story(Next)]);
    assert!(sentence(&model).starts_with("The machines need a leader"));
    settle(&mut model);
    assert_eq!((step(&model), now_us(&model)), (1, model.run.captions[1].at.time_us));
    act(&mut model, [Action::Story(Back)]);
    settle(&mut model);
    assert_eq!((step(&model), model.per_run.demo.mode), (0, Mode::Waits));
}

#[test]
fn it_pauses_and_goes_on() {
    for toggle in [Action::Story(Halt), Action::Play(Play::Toggle)] {
        let mut model = opened("demo");
        watch(&mut model, 1);
        act(&mut model, [toggle.clone()]);
        assert!(!model.is_moving());
        act(&mut model, [toggle]);
        watch(&mut model, 5);
        assert_eq!(step(&model), 1);
    }
}

#[test]
fn with_reduced_motion_it_waits_and_jumps_from_step_to_step() {
    let mut model = page();
    model.run.window.reduced_motion = true;
    let mut model = visit(model, "demo");
    assert!(!model.is_moving() && Rendered::of(&model).texts(".transport .play").is_empty());
    act(&mut model, [Action::Story(Next), Action::Play(Play::Toggle)]);
    assert!(!model.is_moving());
    assert_eq!(now_us(&model), model.run.captions[2].at.time_us);
}

#[test]
fn a_step_has_an_address_that_plays_it() {
    let mut model = opened("demo&step=5");
    watch(&mut model, 1);
    assert!(sentence(&model).starts_with("It asks the leader"));
    assert!(now_us(&model) < model.run.captions[4].at.time_us);
    assert_eq!(fragment(&act(&mut model, [Action::Share])), "demo&step=5");
}

#[test]
fn the_bar_names_the_scene_and_leads_to_its_chapter() {
    let mut model = opened("demo");
    let first = Scene::Deadlock.steps(&model.run.told_on(0)).start;
    act(&mut model, [Action::Story(To(first))]);
    watch(&mut model, 1);
    let shown = Rendered::of(&model);
    assert_eq!(shown.text(".lesson-steps [aria-current]"), "3 Deadlock");
    assert_eq!(shown.text(".asked"), "The system in four minutes · 3 of 8");
    assert_eq!(shown.attributes("[aria-current=step]", "data-step"), [(first + 1).to_string()]);
    assert!(shown.text(".more-about[href='learn/locks/']").starts_with("Chapter 8: "));
    assert!(Scene::ALL.into_iter().all(|scene| scene.chapter().is_some()));
}

#[test]
fn the_third_and_fourth_scenes_enlarge_their_layer() {
    let mut model = opened("demo");
    let whole = model.run.scene.lab;
    for scene in &Scene::ALL[..6] {
        let first = scene.steps(&model.run.told_on(0)).start;
        act(&mut model, [Action::Story(To(first))]);
        watch(&mut model, 1);
        let is_enlarged = matches!(scene, Scene::Deadlock | Scene::Coherence);
        assert_eq!(model.run.scene.layout.lab != whole, is_enlarged, "{scene:?}");
        if *scene == Scene::Deadlock {
            let drawn = Rendered::of(&model).text(".stage");
            assert!(drawn.contains("pen") && !drawn.contains("tea:"), "unused items are left out");
        }
        assert!(!Rendered::of(&model).texts(".order-footer").concat().contains("ended"));
    }
}

#[test]
fn a_stopped_machine_does_not_count_among_those_that_agree() {
    let mut model = opened("demo&step=29");
    watch(&mut model, 5);
    assert!(sentence(&model).contains("in n2's log"));
    assert!(Rendered::of(&model).text(".stage").contains("2 of 3 agree"));
}

/// Opens a step, and plays it to its end.
fn at_step(step: usize, language: Language) -> Rendered {
    let mut model = page();
    (model.run.window.reduced_motion, model.preferences.language) = (true, language);
    let mut model = visit(model, &format!("demo&step={step}"));
    settle(&mut model);
    Rendered::of(&model)
}

#[test]
fn the_picture_names_the_log_and_has_no_word_that_was_not_explained() {
    let tags = |step| at_step(step, Language::ENGLISH).texts(".price-tag").concat();
    let (before, after) = (tags(7), tags(27));
    assert!(before.contains("12") && !before.contains(char::is_alphabetic), "{before}");
    assert!(after.contains("S 5"), "{after}");
    assert!(at_step(7, Language::ENGLISH).texts(".log-cells").is_empty(), "no caption needs a log");
    assert!(at_step(27, Language::ENGLISH).text("[data-node=n1] .log-cells").contains("log"));
    let stopped = at_step(27, Language::ENGLISH).text("[data-node=n3]");
    assert!(stopped.contains("down") && !stopped.contains("cup"), "{stopped}");
}

#[test]
fn an_item_has_one_name_in_a_translation() {
    for step in 12..=16 {
        let drawn = at_step(step, Language::indonesian()).texts(".stage text").concat();
        let has = |name| drawn.split(|it: char| !it.is_alphabetic()).any(|word| word == name);
        assert!(has("buku") && !has("book") && !has("pen"), "step {step}: {drawn}");
        assert!(!has("Penyimpanan"), "the caption calls it store: {drawn}");
    }
}

#[test]
fn the_picture_has_its_text_while_it_plays() {
    let mut model = opened("demo&step=9");
    watch(&mut model, 1);
    let lines = Rendered::of(&model).texts(".picture-text li").concat();
    assert!(model.is_moving() && lines.contains("c2 waits for that lock"), "{lines}");
}

#[test]
fn each_sentence_about_a_figure_agrees_with_its_card() {
    let mut model = page();
    model.run.window.reduced_motion = true;
    let mut model = visit(model, "demo");
    let steps = Scene::Figures.steps(&model.run.told_on(0));
    let claims = [
        ("about 45 orders", 41.0..50.0),
        ("about a hundredth of a second", 10.0..13.0),
        ("almost nine of ten", 86.0..90.0),
        ("a quarter of a second", 0.2..0.25),
    ];
    assert_eq!(steps.len(), 1 + claims.len());
    for (step, (claim, range)) in steps.skip(1).zip(claims) {
        act(&mut model, [Action::Story(To(step))]);
        while model.is_moving() || model.is_reading {
            act(&mut model, [Action::Frame(0.0)]);
        }
        let shown = Rendered::of(&model);
        let mut number = shown.text(".key-figure.highlighted .key-number");
        number.retain(|letter| letter.is_ascii_digit() || letter == '.');
        assert!(shown.text("#sentence").contains(claim), "{claim}");
        assert!(number.parse().is_ok_and(|it: f64| range.contains(&it)), "{claim}: {number}");
        assert_eq!(shown.texts(".key-verdict b"), ["Met", "Met", "Met"]);
    }
}

#[test]
fn the_answer_to_a_tap_is_the_sentence() {
    let mut model = opened("demo&step=3");
    model.preferences.autoplay = true;
    watch(&mut model, 1);
    act(&mut model, [Action::Touch(NodeId(0))]);
    let answer = crate::labs::play::answer(&model.run, Language::ENGLISH);
    assert_eq!(Some(sentence(&model)), answer);
    assert!(Rendered::of(&model).text(".asked").starts_with("You crashed n1."));
}

#[test]
fn a_tap_stops_a_machine_and_the_demo_can_be_resumed() {
    let mut model = opened("demo&step=5");
    watch(&mut model, 1);
    act(&mut model, [Action::Touch(N3)]);
    assert!(sentence(&model).starts_with("Term 1 has no leader"), "{}", sentence(&model));
    let has_shipped = |_: &u32| {
        watch(&mut model, 1);
        sentence(&model).contains("3 shipped")
    };
    assert!((0..70).find(has_shipped).is_some(), "{}", sentence(&model));
    let shown = Rendered::of(&model);
    assert!(shown.text(".asked").starts_with("You crashed n3."));
    assert!(shown.text("#sentence").contains("3 shipped"), "{}", shown.text("#sentence"));
    assert_eq!(shown.text(".foot > .hint"), "Tap n3 to start it again.");
    act(&mut model, [Action::Touch(N3)]);
    assert!(model.run.scene.view.servers[2].up);

    // The link of the changed run opens as that run, and still leads back to the demo.
    let link = fragment(&act(&mut model, [Action::Share]));
    let mut received = opened(&link);
    settle(&mut received);
    assert_eq!(received.run.session.digest(), model.run.session.digest());
    assert_eq!(Rendered::of(&received).text(".back"), "Back to the demo");

    act(&mut model, [Action::Story(Back)]);
    watch(&mut model, 1);
    assert_eq!((step(&model), model.run.scene.branch), (4, 0));
    assert_eq!(model.per_run.demo.mode, Mode::Plays);
}

#[test]
fn the_hint_names_any_stopped_node_in_every_picture() {
    for step in [5, 13, 18] {
        for (node, name) in [(N3, "n3"), (NodeId(5), "c1"), (NodeId(7), "store")] {
            let mut model = opened(&format!("demo&step={step}"));
            assert_eq!(Rendered::of(&model).text(".foot > .hint"), "Tap a machine to stop it.");
            act(&mut model, [Action::Touch(node)]);
            let hint = Rendered::of(&model).text(".foot > .hint");
            assert_eq!(hint, format!("Tap {name} to start it again."), "step {step}");
        }
    }
}

#[test]
fn a_run_that_was_broken_before_the_first_step_comes_back_from_the_laboratory() {
    let mut model = opened("demo");
    watch(&mut model, 1);
    act(&mut model, [Action::Touch(N3), Action::Story(Tell(false)), Action::Story(Tell(true))]);
    assert_eq!(Rendered::of(&model).text(".back"), "Back to the demo");
}

#[test]
fn another_run_with_the_same_captions_is_an_ordinary_story() {
    for (seed_change, is_demo) in [(0, true), (1, false)] {
        let mut scenario = Story::DEMO.in_english();
        scenario.seed += seed_change;
        let shown = Rendered::of(&opened(&scenario.encode()));
        assert_eq!(shown.texts(".page.demo").len(), usize::from(is_demo));
    }
}

#[test]
fn a_step_that_the_reader_has_asked_for_pauses_at_the_first_press() {
    let mut model = opened("demo");
    act(&mut model, [Action::Story(Next), Action::Story(Halt)]);
    assert!(!model.is_moving());
}

#[test]
fn the_last_step_leads_into_the_playing_laboratory() {
    let last = opened("demo").run.captions.len();
    let mut model = opened(&format!("demo&step={last}"));
    watch(&mut model, 10);
    assert_eq!(Rendered::of(&model).text(".next"), "Break it yourself");
    act(&mut model, [Action::Story(Next)]);
    assert!(
        model.story.is_none() && model.run.player.is_playing() && !model.preferences.laboratory
    );
    assert_eq!(model.run.origin, Origin::Gallery(Story::DEMO));
}

#[test]
fn the_demo_plays_from_its_start_when_it_is_chosen() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Welcome), Action::Open(Open::Story(Story::DEMO))]);
    assert_eq!((model.per_run.demo.mode, now_us(&model)), (Mode::Plays, 0));
}

#[test]
fn an_embedded_story_takes_the_steps_that_its_controls_allow() {
    let embed = |query| Embed::of_query(query).expect("it is embedded");
    for action in [Next, Back, To(3), Halt].map(Action::Story) {
        assert!(action.is_allowed(embed("?embed")), "{action:?}");
        assert!(!action.is_allowed(embed("?embed&controls=speed")), "{action:?}");
    }
    for (query, can_break) in [("?embed", false), ("?embed&controls=act", true)] {
        let mut model = page();
        model.run.window.embed = Some(embed(query));
        let mut model = visit(model, "demo");
        watch(&mut model, 1);
        act(&mut model, [Action::Touch(N3)]);
        assert_eq!(model.run.scene.view.servers[2].up, !can_break, "{query}");
        assert_eq!(Rendered::of(&model).texts(".foot > .hint").len(), usize::from(can_break));
    }
}

mod long {
    use super::*;

    #[test]
    fn left_alone_it_moves_at_once_and_tells_every_step_within_four_minutes() {
        let mut model = opened("demo");
        assert_eq!(now_us(&model), 0);
        assert!(sentence(&model).starts_with("Two online shops"));
        let (mut told, mut seconds) = (vec![0], 0);
        while model.is_moving() {
            watch(&mut model, 1);
            assert!(now_us(&model) > 0);
            let is_last = told.len() == model.run.captions.len();
            seconds += u32::from(!is_last || is_announcing(&model));
            if told.last() != Some(&step(&model)) {
                told.push(step(&model));
            }
        }
        assert_eq!(told, Vec::from_iter(0..model.run.captions.len()));
        assert!((150..=240).contains(&seconds), "{seconds} s");
        assert!(sentence(&model).starts_with("The system survived"));
        assert_eq!(now_us(&model), model.run.until_us, "the picture has kept running");
        assert!(!model.run.scene.checks.iter().any(|it| matches!(it.verdict, Verdict::Fails(_))));
    }
}
