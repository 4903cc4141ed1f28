//! Every screen tells the same trouble of the same run.

use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::scenario::{Caption, Cursor, Scenario};
use lockstep_core::sim::time::Moment;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::driver::{apply, go_to, words};
use crate::app::update::tests::{open_file, page};
use crate::app::view::said;
use crate::labs::report::{Kind, Report};
use crate::screens::{exercise, exercise_editor, story, story_editor};
use crate::shared::run::embed::Embed;
use crate::shared::words::Language;

/// Returns a story without its captions. Its choices are moves if `as_moves`, and else a script.
fn uncaptioned(name: &str, as_moves: bool) -> Scenario {
    let story = Story::named(name).expect(name);
    let Scenario { config, seed, until_us, choices, .. } = story.scenario();
    let by_hand = (0..choices.len()).filter(|_| as_moves).collect();
    Scenario { config, seed, until_us, choices, by_hand, ..Scenario::default() }
}

/// Lists a run with each kind of trouble.
fn troubled_runs() -> [(Kind, Scenario); 5] {
    let logs = "{ lockstep: 1, lab: 'raft', until: '1ms', config: { servers: 2, start: {
        n1: { term: 2, log: [{ term: 1, put: ['x', '1'] }, { term: 2, put: ['x', '2'] }] },
        n2: { term: 2, log: [{ term: 2, put: ['x', '3'] }] } } } }";
    [
        (Kind::FailedCheck, uncaptioned(story!("old-term-counted").name(), false)),
        (Kind::HarmByLiars, uncaptioned("pbft-two-liars", false)),
        (Kind::SmallQuorums, uncaptioned("paxos-disjoint-quorums", false)),
        (Kind::ImpossibleLogs, Scenario::from_json(logs).unwrap()),
        (Kind::WrongRead, uncaptioned("local-read", false)),
    ]
}

/// Opens a run's link at its end, with a new visitor's preferences.
fn at_end(run: &Scenario, query: &str) -> Model {
    let mut model = page();
    (model.preferences.autoplay, model.run.window.reduced_motion) = (true, true);
    model.run.window.embed = Embed::of_query(query);
    let cursor = Some(Cursor { branch: 0, at: Moment::before(run.until_us) });
    apply(&mut model, Action::Open(Open::Visit(None, Scenario { cursor, ..run.clone() }.encode())));
    model
}

/// Lists the sentence of each screen at the end of a run.
fn on_every_screen(run: &Scenario) -> Vec<(&'static str, String)> {
    let then = |run: &Scenario, action: Action, selector| {
        let mut model = at_end(run, "");
        apply(&mut model, action);
        go_to(&mut model, run.until_us);
        words(&model, selector)
    };
    let laboratory = at_end(run, "");
    let mut listener = at_end(run, "");
    go_to(&mut listener, 0);
    listener.speech.forget();
    go_to(&mut listener, run.until_us);
    let bookmark = Caption::new(Moment::START, String::new(), String::new());
    let note = Caption::new(Moment::before(run.until_us + 1), "Later.".into(), "Later.".into());
    let told = Scenario { captions: vec![bookmark, note], ..run.clone() };
    let mut figure = at_end(&told, "");
    figure.run.window.embed = Embed::of_query("?embed&figure");
    go_to(&mut figure, run.until_us);
    let task = "exercise: { task: { en: 'Break it.' }, allow: ['crash'], max_moves: 1,
        goal: ['failure'] },";
    let mut solver = at_end(run, "");
    open_file(&mut solver, &run.to_json().replacen('{', &format!("{{ {task}"), 1));
    assert_eq!(solver.notice, None);
    apply(&mut solver, Action::Exercise(exercise::Action::StartWithoutNumber));
    go_to(&mut solver, run.until_us);
    let beside = at_end(&Scenario { beside: vec![run.config.clone()], ..run.clone() }, "");
    vec![
        ("laboratory", words(&laboratory, "#headline")),
        ("embed", words(&at_end(run, "?embed"), "#headline")),
        ("saved picture", said(&laboratory, Language::ENGLISH)),
        ("screen reader", listener.speech.text.clone()),
        ("story", then(run, Action::Story(story::Action::Tell(true)), "#sentence")),
        ("story between captions", words(&at_end(&told, ""), "#sentence")),
        ("figure", words(&figure, ".in-figure #sentence")),
        ("exercise", words(&solver, ".exercise-said")),
        (
            "exercise editor",
            then(run, Action::ExerciseEditor(exercise_editor::Action::Begin), "#headline"),
        ),
        ("other column", words(&beside, ".runs-beside > section:last-child header p")),
    ]
}

#[test]
fn every_screen_tells_each_kind_of_trouble() {
    for (kind, run) in troubled_runs() {
        let trouble = Report::of(&at_end(&run, "").run, Language::ENGLISH).trouble.unwrap();
        assert_eq!(trouble.kind, kind);
        let mut silent = on_every_screen(&run);
        silent.retain(|(_, sentence)| !sentence.contains(&trouble.headline));
        assert_eq!(silent, [], "{}", trouble.headline);
    }
}

/// Returns the captions with which the story editor opens for a story's choices as moves.
fn captions(name: &str) -> Vec<String> {
    let mut model = at_end(&uncaptioned(name, true), "");
    apply(&mut model, Action::Author(story_editor::Action::Write(true)));
    model.run.captions.iter().map(|caption| caption.english.clone()).collect()
}

#[test]
fn the_story_editor_captions_a_step_with_its_trouble() {
    for (name, trouble) in
        [("pbft-two-liars", "Honest servers disagreed"), ("local-read", ", although ")]
    {
        let captions = captions(name);
        assert!(captions.iter().any(|it| it.contains(trouble)), "{captions:?}");
    }
}

#[test]
fn a_caption_does_not_repeat_the_result_of_an_earlier_step() {
    let captions = captions("quorums-back-in-time");
    assert!(captions.contains(&"c2 connects to n3.".to_owned()), "{captions:?}");
}

#[test]
fn an_exercise_answers_a_move_and_says_why_its_result_waits() {
    let mut model = at_end(&Scenario::default(), "");
    apply(&mut model, Action::Open(Open::Link("#exercise=lost-write".into())));
    apply(&mut model, Action::Exercise(exercise::Action::StartWithoutNumber));
    go_to(&mut model, 300_000);
    let crash = lockstep_core::lab::Choice::Crash(lockstep_core::sim::process::NodeId(0));
    apply(&mut model, Action::Exercise(exercise::Action::Make(crash)));
    let said = words(&model, ".exercise-said");
    assert!(said.starts_with("n1 is down") && said.ends_with("until you press Play."), "{said}");
    go_to(&mut model, 1_000_000);
    assert!(words(&model, ".exercise-said").contains(" is elected for term 2"));
}
