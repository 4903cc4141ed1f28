//! Tests of marking through the whole page, with the web worker's jobs done in place.

use std::rc::Rc;

use lockstep_core::exercise::{Breach, BuiltIn, Difference};
use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Challenge;
use lockstep_core::list::{List, ListHandIn, Target};
use lockstep_core::marking::read::{Pick, ReadError, Role, Unreadable};
use lockstep_core::marking::{
    Damage, Doubt, Flag, Group, Likeness, Missing, Move, Outcome, code_hand_in, wording,
};
use lockstep_core::problems::{Answer, Answered, Set, Work};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;

use super::{Action, Marking, Proposal, Refusal, Rejection, Status, challenge_text, words};
use crate::app;
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::driver::assert_says;
use crate::app::update::tests::{act, page};
use crate::app::view::rendered::Rendered;
use crate::screens::screen::Screen;
use crate::shared::words::{Language, assert_translated};
use crate::shared::worker::{Errand, carry_out};

pub(super) fn exercise() -> BuiltIn {
    BuiltIn::named("vanishing-entry").unwrap()
}

pub(super) fn hand_in(number: usize) -> String {
    let own = HandIn { student: number.to_string(), ..HandIn::default() };
    exercise().assignment().for_student(&own.student).hand_in(&[], own).encode()
}

fn list(count: usize) -> Action {
    let lines = Vec::from_iter((1..=count).map(|number| format!("#{}", hand_in(number))));
    Action::AddFile("list.txt".to_owned(), Some(lines.join("\n").into()))
}

fn choose() -> Action {
    Action::Choose(exercise().name.to_owned())
}

pub(super) fn state(model: &Model) -> &Marking {
    model.marking.as_ref().unwrap()
}

fn unmarked(model: &Model) -> usize {
    state(model).table.group(Group::NotMarked).len()
}

/// Applies an action, and returns the answer to the job that it starts, if it starts one.
fn step(model: &mut Model, action: Action) -> Option<Action> {
    act(model, [app::action::Action::Marking(action)]).into_iter().find_map(|effect| {
        let Effect::Ask(errand, language) = effect else { return None };
        let file = errand.file().unwrap_or_default().to_vec();
        let answer = carry_out(language, &errand.parts(), file, &mut |_| ());
        let Errand::Marking(job) = errand else { return None };
        Some(Action::Done(Box::new(job), answer))
    })
}

/// Applies an action, and answers jobs until there are no more.
fn finish(model: &mut Model, action: Action) {
    let mut next = Some(action);
    while let Some(action) = next {
        next = step(model, action);
    }
}

#[test]
fn hand_ins_wait_for_the_exercise_and_a_student_s_link_is_never_taken_for_it() {
    let mut model = page();
    finish(&mut model, list(2));
    assert_eq!(state(&model).proposal, Some(Proposal::Exercise(exercise())));
    finish(&mut model, Action::Choose(hand_in(1)));
    assert_eq!(state(&model).rejection, Some(Rejection::Refused(Refusal::HandIn)));
    assert!(state(&model).table.rows.is_empty());
    finish(&mut model, Action::ChooseFile(exercise().scenario().to_json().into()));
    assert_eq!(state(&model).table.group(Group::NotReached).len(), 2);
}

#[test]
fn stopping_keeps_the_rows_so_far_and_marking_can_continue() {
    let mut model = page();
    finish(&mut model, list(13));
    let first_batch = step(&mut model, choose()).unwrap();
    finish(&mut model, Action::ToggleStop);
    finish(&mut model, first_batch);
    assert_eq!((state(&model).table.rows.len(), unmarked(&model)), (13, 3));
    finish(&mut model, Action::ToggleStop);
    assert_eq!(unmarked(&model), 0);
}

#[test]
fn a_larger_class_gets_larger_jobs() {
    let mut model = page();
    finish(&mut model, list(600));
    let Some(Action::Done(job, _)) = step(&mut model, choose()) else { panic!("no job") };
    assert!(
        matches!(*job, crate::shared::worker::marking::Job::Judge(_, links) if links.len() == 20)
    );
}

/// Returns a list of sets, and a file in which each student has answered them all.
pub(super) fn class_with_sets(sets: usize, students: usize) -> (List, Action) {
    let set = |salt| Set::read(&format!("problems=commit-timeout_1_{salt}")).unwrap().unwrap();
    let (mut list, sets) = (List::default(), Vec::from_iter((0..sets).map(set)));
    sets.iter().for_each(|set| list.add(Target::Problems(set.clone())).unwrap());
    let work = Work(vec![Answered { tries: 1, answer: Answer::of(0), is_right: false }]);
    let line = |student: usize| {
        let parts = sets.iter().map(|set| set.hand_in(&student.to_string(), &work)).collect();
        format!("#{}\n", ListHandIn { name: String::new(), parts }.link().unwrap())
    };
    let text = String::from_iter((1..=students).map(line));
    (list, Action::AddFile("class.txt".to_owned(), Some(text.into())))
}

#[test]
fn a_list_s_table_is_built_a_few_times_while_the_progress_follows_every_batch() {
    let (mut model, (list, file)) = (page(), class_with_sets(4, 40));
    finish(&mut model, Action::Open(list.link()));
    let (mut next, mut tables, mut pending) = (step(&mut model, file), Vec::new(), Vec::new());
    while let Some(answer) = next {
        next = step(&mut model, answer);
        tables.push(Rc::clone(&state(&model).list.as_ref().unwrap().table));
        pending.push(state(&model).pending_count());
    }
    assert_eq!(pending, Vec::from_iter((0..=16).rev().map(|batches| batches * 10)));
    tables.dedup_by(|one, other| Rc::ptr_eq(one, other));
    assert_eq!(tables.len(), 4);
    assert_eq!(Rendered::of(&model).texts(".marking-list .not-marked"), [""; 0]);
}

#[test]
fn a_large_table_is_drawn_in_pages_and_printed_whole() {
    let (mut model, (list, _)) = (page(), class_with_sets(20, 0));
    let lines = String::from_iter((100..178).map(|number| format!("Ayu {number},{number}\n")));
    finish(&mut model, Action::Open(list.link()));
    let file = format!("Name,Student number\n{lines}");
    finish(&mut model, Action::AddFile("class.csv".into(), Some(file.into())));
    finish(&mut model, Action::ShowPage(1));
    let shown = Rendered::of(&model);
    assert_eq!(shown.texts(".marking-pages button"), ["Students 1–75", "Students 76–78"]);
    assert_eq!(shown.texts("tbody th bdi"), ["Ayu 175", "Ayu 176", "Ayu 177"]);
    model.run.window.prints = true;
    assert_eq!(Rendered::of(&model).texts("tbody th").len(), 78);
}

#[test]
fn a_set_alone_is_marked_and_saved_as_an_exercise_is() {
    let (mut model, address) = (page(), "https://example.org/#problems=commit-timeout_1_0");
    finish(&mut model, Action::Open("#problems=commit-timeout_25_0".to_owned()));
    assert_says(&model, ".marking-rejection", "1 to 20");
    finish(&mut model, Action::Choose(address.to_owned()));
    let set = Set::read(address).unwrap().unwrap();
    let answer = set.problem("7", 0, 0).deal(None, Language::ENGLISH).right;
    let link = set.hand_in("7", &Work(vec![Answered { tries: 1, answer, is_right: true }]));
    finish(&mut model, Action::AddFile("a.txt".into(), Some(format!("#{}", link.encode()).into())));
    finish(&mut model, class_with_sets(1, 1).1);
    assert_says(&model, ".marking-head", "1 of 2 students reached the goal.");
    let saved = step(&mut model, Action::Save).unwrap();
    let effects = act(&mut model, [app::action::Action::Marking(saved)]);
    let Some(Effect::Download { name, text }) = effects.first() else { panic!("{effects:?}") };
    assert!(name == "marks-problems.csv" && text.contains(",not reached,"), "{name}: {text}");
}

#[test]
fn the_page_asks_for_a_class_list_and_then_says_which_numbers_are_verified() {
    let mut list = List::default();
    list.add(Target::Exercise(exercise())).unwrap();
    let form = format!("Name,Link\nAyu Lestari,#{}\nBima Putra,#{}", hand_in(2301), hand_in(1999));
    let class = "Name,Student number\nAyu Lestari,2301\nBima Putra,2302";
    for task in [exercise().name.to_owned(), list.link()] {
        let mut model = page();
        finish(&mut model, Action::Open(task));
        finish(&mut model, Action::AddFile("form.csv".into(), Some(form.clone().into())));
        assert_says(&model, ".marking-class-list", "Add a class list…");
        let numbers = |model: &Model| Rendered::of(model).texts("tbody th small");
        assert_eq!(numbers(&model), ["2301 · not verified", "1999 · not verified"]);
        finish(&mut model, Action::AddFile("class.csv".into(), Some(class.into())));
        assert_says(&model, ".marking-class-list", "by a class list: 1 of 3.");
        // A name alone does not join Bima's link to his line of the class list.
        assert_eq!(numbers(&model), ["1999 · not verified", "2302", "2301 · verified"]);
    }
}

#[test]
fn an_answer_about_the_exercise_before_is_not_used() {
    let mut model = page();
    finish(&mut model, list(1));
    let late = step(&mut model, choose()).unwrap();
    let mut other = exercise().scenario();
    other.until_us += 1;
    finish(&mut model, Action::Choose(other.encode()));
    finish(&mut model, late);
    assert_eq!(state(&model).table.rows[0].outcome.name(), "task differs");
}

#[test]
fn a_failed_worker_stops_marking_until_it_is_continued() {
    let mut model = page();
    finish(&mut model, list(1));
    let Some(Action::Done(job, _)) = step(&mut model, choose()) else { panic!("no job") };
    finish(&mut model, Action::Done(job, Err(String::new())));
    assert_eq!((state(&model).has_failed, unmarked(&model)), (true, 1));
    finish(&mut model, Action::ToggleStop);
    assert_eq!((state(&model).has_failed, unmarked(&model)), (false, 0));
}

#[test]
fn every_input_is_accounted_for() {
    let mut model = page();
    let file = |name: &str, bytes: Option<Vec<u8>>| Action::AddFile(name.to_owned(), bytes);
    let scenario = exercise().scenario();
    let own = file("exercise.json", Some(scenario.to_json().into()));
    for action in [list(1), list(1), own, file("folder", None), file("empty", Some(Vec::new()))] {
        finish(&mut model, action);
    }
    let statuses = Vec::from_iter(state(&model).inputs.iter().map(|input| &input.status));
    let empty = Status::Refused(ReadError::Empty);
    let own = Status::Exercise(scenario.encode());
    assert_eq!(statuses, [&Status::Read(1), &Status::Repeated, &own, &Status::Failed, &empty]);
}

#[test]
fn opening_marking_keeps_the_hand_ins_of_the_same_exercise_only() {
    let (mut model, mut scenario) = (page(), exercise().scenario());
    finish(&mut model, list(1));
    for _ in 0..2 {
        finish(&mut model, Action::Open(scenario.encode()));
        assert_eq!((&model.screen, state(&model).table.rows.len()), (&Screen::Marking, 1));
    }
    scenario.until_us += 1;
    finish(&mut model, Action::Open(scenario.encode()));
    assert!(state(&model).inputs.is_empty() && state(&model).table.rows.is_empty());
}

#[test]
fn a_corrected_column_changes_the_table_until_the_correction_is_taken_back() {
    let mut model = page();
    let form = format!("Name,Pet,Link\nAyu,Rex,#{}", hand_in(7));
    finish(&mut model, list(1));
    finish(&mut model, Action::AddFile("form.csv".to_owned(), Some(form.into())));
    finish(&mut model, choose());
    for (pick, label) in [(Some(Pick::Index(1)), "Rex"), (Some(Pick::Nothing), "7"), (None, "Ayu")]
    {
        let table = "form.csv".to_owned();
        finish(&mut model, Action::Correct { file: 1, table, role: Role::Name, pick });
        let labels = Vec::from_iter(state(&model).table.rows.iter().map(|row| row.entry.label()));
        assert_eq!(labels, ["1", label]);
    }
}

#[test]
fn a_folder_is_read_as_one_input() {
    let mut model = page();
    let files = [("Bima.pdf", "%PDF-1.7".to_owned()), ("Ayu.txt", hand_in(7))];
    let paths = files.iter().map(|(path, text)| ((*path).to_owned(), text.len())).collect();
    let bytes = files.iter().flat_map(|(_, text)| text.bytes()).collect();
    finish(&mut model, Action::AddFolder("class".to_owned(), paths, bytes));
    finish(&mut model, choose());
    let rows = state(&model).table.rows.iter().map(|row| (row.entry.label(), row.outcome.name()));
    assert_eq!(Vec::from_iter(rows), [("Bima", "unreadable"), ("Ayu", "not reached")]);
}

/// Returns a page with one hand-in of this code, on which echo is chosen and waits for its seed.
fn page_with_code(source: &str) -> Model {
    let (mut model, own) = (page(), HandIn { student: "1".into(), ..HandIn::default() });
    let link = code_hand_in(Challenge::Echo, Program::new(source), own).encode();
    finish(&mut model, Action::AddFile("list.txt".to_owned(), Some(format!("#{link}").into())));
    assert_eq!(state(&model).proposal, Some(Proposal::Challenge(Challenge::Echo)));
    let choose = app::action::Action::Marking(Action::Choose(challenge_text(Challenge::Echo)));
    assert!(act(&mut model, [choose]).contains(&Effect::DrawMarkingSeed(Challenge::Echo)));
    model
}

#[test]
fn code_is_tested_with_the_drawn_seed_and_again_with_a_typed_one() {
    let mut model = page_with_code("throw new Error('no');");
    let failing_seed = |model: &Model| {
        state(model).table.rows[0].code().and_then(|it| it.failure.as_ref()).map(|it| it.seed)
    };
    let late = step(&mut model, Action::Drawn(Challenge::Echo, 7)).unwrap();
    finish(&mut model, Action::TypeSeed("42".to_owned()));
    finish(&mut model, Action::UseSeeds);
    let next = step(&mut model, late).unwrap();
    assert_eq!(failing_seed(&model), None, "an answer about other seeds is not used");
    finish(&mut model, next);
    assert_eq!(failing_seed(&model), Some(42));
}

#[test]
fn a_stopped_test_of_code_continues_after_the_runs_that_it_has_passed() {
    let mut model = page();
    finish(&mut model, Action::Drawn(Challenge::Blank, 7));
    finish(&mut model, Action::TypeRuns("21".to_owned()));
    finish(&mut model, Action::UseSeeds);
    let file = Action::AddFile("ayu.js".to_owned(), Some("on('request', () => {});".into()));
    let read = step(&mut model, file).unwrap();
    let first_runs = step(&mut model, read).unwrap();
    finish(&mut model, Action::ToggleStop);
    finish(&mut model, first_runs);
    assert_eq!(
        (unmarked(&model), state(&model).tested.as_ref().map(|it| it.1.runs)),
        (1, Some(20))
    );
    finish(&mut model, Action::ToggleStop);
    assert_eq!(state(&model).table.rows[0].outcome.name(), "passed");
}

#[test]
fn a_list_is_marked_column_by_column_with_one_seed_for_its_code() {
    let (mut model, mut list) = (page(), List::default());
    for target in [Target::Challenge(Challenge::Echo), Target::Exercise(exercise())] {
        list.add(target).unwrap();
    }
    let own = HandIn { student: "1".into(), ..HandIn::default() };
    let code = code_hand_in(Challenge::Echo, Program::new("on('request', () => {});"), own);
    let parts = vec![code, Scenario::decode(&hand_in(1)).unwrap()];
    let link = ListHandIn { name: String::new(), parts }.link().unwrap();
    let opened = act(&mut model, [app::action::Action::Marking(Action::Open(list.link()))]);
    assert!(opened.contains(&Effect::DrawMarkingSeed(Challenge::Echo)));
    finish(&mut model, Action::Drawn(Challenge::Echo, 77));
    let text = format!("#{link}\n#{}", hand_in(2));
    finish(&mut model, Action::AddFile("class.txt".into(), Some(text.into())));
    assert_eq!((state(&model).pending_count(), state(&model).size()), (0, 4));
    finish(&mut model, Action::ShowColumn(Some(1)));
    assert_eq!(state(&model).table.group(Group::NotReached).len(), 2);
    let Some(Action::Done(_, Ok(csv))) = step(&mut model, Action::Save) else { panic!("no CSV") };
    assert!(csv.contains(",1,,failed,not reached,0,") && csv.contains(",77,"), "{csv}");
    finish(&mut model, choose());
    assert!(state(&model).list.is_none() && unmarked(&model) == 0);
}

#[test]
fn the_english_of_a_row_is_that_of_the_csv() {
    let mut model = page();
    finish(&mut model, choose());
    finish(&mut model, list(1));
    let (language, assignment) = (Language::ENGLISH, exercise().assignment());
    let indonesian = Language::indonesian();
    let mut row = state(&model).table.rows[0].clone();
    let crash = Move { time_us: 1_250_000, kind: "crash".to_owned(), text: "crash n1".to_owned() };
    row.judgement.as_mut().unwrap().moves = Some(vec![crash; 2]);
    for outcome in [
        Outcome::Reached,
        Outcome::WrongNumber(None),
        Outcome::WrongSeed(Some("Ani".into())),
        Outcome::Differs(Difference::Engine),
        Outcome::Breach(Breach::TooEarly(1)),
        Outcome::Breach(Breach::TooMany),
        Outcome::Missing(Missing::Damaged(Damage::Newer)),
        Outcome::Missing(Missing::Unreadable(Unreadable::Pdf)),
        Outcome::Missing(Missing::Damaged(Damage::CutByWorkbook)),
        Outcome::NoCode,
    ] {
        row.outcome = outcome;
        assert_eq!(words::row::result(language, &row.outcome), row.outcome.name());
        assert_eq!(words::row::cause(language, &row, &assignment), row.cause(&assignment));
        if let Some(english) = row.cause(&assignment) {
            assert_translated(&words::row::cause(indonesian, &row, &assignment).unwrap(), &english);
        }
    }
    (row.hand_in_count, row.entry.link_count) = (2, 3);
    row.entry.guessed_encoding = Some("GBK".to_owned());
    assert_eq!(wording::notes(language, &row), row.notes());
    for (likeness, unnamed_count) in [(Likeness::Link, 0), (Likeness::Moves, 2)] {
        let flag = Flag { likeness, named: vec!["Budi S.".to_owned()], unnamed_count };
        assert_eq!(wording::flag(language, &flag), flag.to_string());
    }
    for doubt in [Doubt::Order, Doubt::GuessedDate] {
        assert_eq!(wording::doubt(language, doubt), doubt.to_string());
    }
    for error in [ReadError::UnpacksTooLarge, ReadError::FolderTooLarge, ReadError::Empty] {
        assert_eq!(words::status(language, &Status::Refused(error)), format!("{error}."));
    }
}

#[test]
fn the_tables_of_an_exercise_and_of_a_list_name_a_guessed_encoding() {
    let mut list = List::default();
    list.add(Target::Exercise(exercise())).unwrap();
    for (task, remarks) in [(exercise().name.to_owned(), ".mark-note"), (list.link(), ".mark-flag")]
    {
        let mut model = page();
        finish(&mut model, Action::Open(task));
        let file = [&b"Name,Link\nJ\xfcrgen M\xfcller,#"[..], hand_in(1).as_bytes()].concat();
        finish(&mut model, Action::AddFile("form.csv".into(), Some(file)));
        let texts = Rendered::of(&model).texts(remarks);
        assert!(texts.concat().contains("It was read as windows-1252"), "{texts:?}");
    }
}

mod long {
    use super::*;

    #[test]
    fn code_that_waits_for_the_faults_to_end_is_flagged_under_both_versions_of_the_test() {
        let source = include_str!("../../../../tests/challenges/echo/wrong-waits.js");
        let mut model = page_with_code(source);
        // The typed number of runs replaces the default while the first batch is under way.
        let late = step(&mut model, Action::Drawn(Challenge::Echo, 7)).unwrap();
        finish(&mut model, Action::TypeRuns("21".to_owned()));
        finish(&mut model, Action::UseSeeds);
        for (action, outcome) in [(late, "failed"), (Action::UseVersion(1), "passed")] {
            finish(&mut model, action);
            let row = &state(&model).table.rows[0];
            assert_eq!((row.outcome.name(), &row.doubts[..]), (outcome, &[Doubt::OnlyOldTest][..]));
        }
        let notes = state(&model).table.rows[0].notes();
        assert!(notes.iter().any(|it| it.starts_with("Answered under faults: 0 of ")), "{notes:?}");
    }
}
