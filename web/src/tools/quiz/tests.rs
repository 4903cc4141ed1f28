//! Tests of the quiz through the whole page.

use lockstep_core::lab::Lab;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::raft::planted::GUESSED;
use lockstep_core::raft::bug::Bug;
use lockstep_core::raft::participant::Timer;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open, Page};
use crate::app::model::{Dialog, Model, Notice};
use crate::app::update::driver::{
    address, apply, assert_says, click, count, file_at, go_to, press_keys, words,
};
use crate::app::update::tests::{act, fragment, page, seek, settle};
use crate::player::interventions::{Action as Act, Command};
use crate::shared::words::Language;
use crate::tools::quiz::{Action as QuizAction, End, Quiz};
use crate::tools::settings::Pane;

fn with(bug: Bug) -> Model {
    let place = GUESSED.iter().position(|other| *other == bug).expect("it is to be found");
    let mut model = page();
    act(&mut model, [Action::Quiz(QuizAction::Drawn(place as u64 + 7 * GUESSED.len() as u64))]);
    model
}

#[test]
fn on_a_phone_what_is_to_be_done_is_not_hidden() {
    assert!(with(Bug::VoteTwice).shows_details);
}

#[test]
fn a_bug_that_no_answer_names_is_no_quiz() {
    let asks = |bug| {
        let mut scenario = Quiz::scenario(Lab::Raft, 0);
        scenario.config.bugs = vec![bug];
        Quiz::of(&scenario).is_some()
    };
    assert!(asks(Bug::VoteTwice) && !asks(Bug::SnapshotForgetsSessions));
}

fn does(model: &mut Model, actions: &[QuizAction]) {
    act(model, actions.iter().map(|action| Action::Quiz(*action)));
}

/// Returns a quiz with a failed check: two candidates of one term are cut off from each other, and
/// the other servers vote for both.
fn broken() -> Model {
    let mut model = with(Bug::VoteTwice);
    let fire = |node| Action::Interventions(Act::Fire(NodeId(node), Timer::Election));
    act(&mut model, [Action::Touch(NodeId(0)), Action::from(Command::CutLink)]);
    act(&mut model, [Action::Touch(NodeId(1)), fire(0), fire(1)]);
    seek(&mut model, 200_000);
    model
}

#[test]
fn the_rule_is_named_once_the_cluster_is_broken() {
    let mut model = with(Bug::VoteTwice);
    does(&mut model, &[QuizAction::Pick(Some(Bug::VoteTwice.into())), QuizAction::Answer]);
    let quiz = model.per_run.quiz.clone().expect("there is one");
    assert_eq!((quiz.tries, quiz.end, quiz.broken), (0, None, None), "nothing shows it yet");

    let mut model = broken();
    assert_eq!(model.notice, Some(Notice::Broken));
    does(&mut model, &[QuizAction::Pick(Some(Bug::CommitOldTerm.into())), QuizAction::Answer]);
    does(&mut model, &[QuizAction::Pick(Some(Bug::VoteTwice.into())), QuizAction::Answer]);
    let quiz = model.per_run.quiz.clone().expect("there is one");
    assert_eq!((quiz.tries, quiz.end), (2, Some(End::Found)));
    assert_eq!((quiz.told(), &model.notice), (Some(Bug::VoteTwice.into()), &None));
}

#[test]
fn nothing_tells_the_bug_before_one_gives_up_and_a_hint_tells_its_part() {
    let mut model = with(Bug::CommitOldTerm);
    act(&mut model, [Action::Page(Page::Dialog(Dialog::Settings(Pane::NewRun)))]);
    assert!(model.new_run.bugs.is_empty(), "the form of a new run keeps silent");
    let quiz = model.per_run.quiz.clone().expect("there is one");
    assert_eq!((quiz.told(), quiz.hint()), (None, None));
    does(&mut model, &[QuizAction::Hint]);
    let quiz = model.per_run.quiz.clone().expect("there is one");
    assert_eq!((quiz.told(), quiz.hint()), (None, Some(Bug::CommitOldTerm.into())));
    does(&mut model, &[QuizAction::GiveUp]);
    let quiz = model.per_run.quiz.clone().expect("there is one");
    assert_eq!(quiz.told(), Some(Bug::CommitOldTerm.into()));
}

#[test]
fn a_link_asks_the_same_of_whoever_opens_it() {
    let mut model = broken();
    let link = fragment(&act(&mut model, [Action::Share]));
    let mut other = page();
    act(&mut other, [Action::Open(Open::Link(link))]);
    settle(&mut other);
    let quiz = other.per_run.quiz.as_ref().expect("it is asked there, too");
    assert!(quiz.broken.is_some() && quiz.told().is_none());
}

#[test]
fn another_bug_is_another_run_and_every_one_comes_up() {
    let bugs: Vec<Bug> = (0..GUESSED.len() as u64)
        .flat_map(|drawn| Quiz::scenario(Lab::Raft, drawn).config.bugs)
        .collect();
    assert_eq!(bugs, GUESSED);
    // Several bugs share each set of features, so the settings do not reveal the bug.
    let all = GUESSED.len() as u64;
    for scenario in (0..2 * all).map(|drawn| Quiz::scenario(Lab::Raft, drawn)) {
        let alike = |drawn: &u64| {
            let other = Quiz::scenario(Lab::Raft, *drawn).config;
            other.features == scenario.config.features && other.bugs != scenario.config.bugs
        };
        assert!((0..2 * all).filter(alike).count() >= 10, "{:?}", scenario.config);
    }
    assert!((0..20).all(|drawn| Quiz::scenario(Lab::Raft, drawn).check() == Ok(())));
}

#[test]
fn in_the_cache_lab_a_rule_of_the_cache_is_broken() {
    let bugs = Quiz::guessed(Lab::Cache);
    let all = bugs.len() as u64;
    for drawn in 0..4 * all {
        let scenario = Quiz::scenario(Lab::Cache, drawn);
        assert_eq!(scenario.check(), Ok(()), "{drawn}");
        let planted: Vec<AnyBug> = scenario.config.all_bugs().collect();
        assert_eq!(planted, [bugs[usize::try_from(drawn % all).unwrap()]]);
        assert_eq!(Quiz::of(&scenario).map(|quiz| quiz.lab()), Some(Lab::Cache));
        // The features must not reveal the bug.
        let features = |scenario: &Scenario| scenario.config.cache().map(|own| own.features);
        let alike =
            |other: &u64| features(&Quiz::scenario(Lab::Cache, *other)) == features(&scenario);
        assert!((0..4 * all).filter(alike).count() >= 10);
    }
}

#[test]
fn a_links_card_names_no_bug_and_gives_its_hint_in_the_readers_language() {
    let mut other = address(&with(Bug::VoteTwice).scenario().encode());
    other.preferences.language = Language::indonesian();
    assert_says(&other, "#quiz-title", "Temukan bug yang ditanam");
    assert!(!words(&other, ".panel").contains("dalam satu term (§5.2)"));
    assert_eq!(count(&other, ".panel [value=vote_twice]"), 0);
    click(&mut other, Action::Quiz(QuizAction::Hint));
    assert_says(&other, ".quiz", "Perhatikan: Pemilihan.");
    assert_eq!(other.run.scene.branches.len(), 1);
}

#[test]
fn the_card_of_the_cache_lab_has_its_own_guide_answers_and_hints() {
    let file = "{ lockstep: 1, lab: 'cache', until: '20s', quiz: true,
        config: { network: { delay: ['5ms', '5ms'] }, caches: 3, lines: 2,
            bugs: ['shared_written'] },
        choices: [{ at: '10ms', client: 'n1', read: 'x' }, { at: '30ms', client: 'n2', read: 'x' },
            { at: '60ms', client: 'n1', write: ['x', 1] },
            { at: '80ms', client: 'n2', read: 'x' }] }";
    let guide = "Every node here has the same planted bug. Read, write, evict";
    let answer = |model: &mut Model, name: &str| {
        let bug = AnyBug::all().find(|bug| bug.lab() == Lab::Cache && bug.name() == name);
        click(model, Action::Quiz(QuizAction::Pick(bug)));
        click(model, Action::Quiz(QuizAction::Answer));
    };
    let mut model = file_at(file, 0);
    assert_says(&model, ".quiz", guide);
    assert_eq!(count(&model, ".panel [value=shared_written]"), 0);
    press_keys(&mut model, "n");
    assert!(count(&model, "dialog .bugs input") > 0);
    assert_eq!(count(&model, "dialog .bugs input[checked]"), 0, "the form keeps silent");
    press_keys(&mut model, "Escape");
    go_to(&mut model, 200_000);
    assert_says(&model, ".notice", "A check fails: something is broken.…Name the bug");
    assert_eq!(count(&model, ".quiz option[value=vote_twice]"), 0, "it offers none of Raft's");
    answer(&mut model, "stale_write_back");
    assert_says(&model, ".quiz", "No, it is a different bug. Tries: 1.");
    click(&mut model, Action::Quiz(QuizAction::Hint));
    assert_says(&model, ".quiz", "Look at: Write permission.");
    model.preferences.language = Language::indonesian();
    assert_says(&model, ".quiz", "Semua node di sini punya bug yang ditanam. Baca, tulis, evict");
    assert_says(&model, ".quiz", "Perhatikan: Izin tulis.");
    model.preferences.language = Language::ENGLISH;
    answer(&mut model, "shared_written");
    assert_says(&model, ".quiz", "Right! Tries: 2.");

    click(&mut model, Action::Quiz(QuizAction::Begin));
    apply(&mut model, Action::Quiz(QuizAction::Drawn(3)));
    assert_says(&model, ".quiz", &format!("{guide}…No check has failed yet."));
    assert_eq!(count(&model, ".quiz select"), 0, "there is nothing to name yet");
}
