//! Homework from its first answer to its link, in the hands of a careless student.

use lockstep_core::exercise::BuiltIn;
use lockstep_core::labs::code::Challenge;
use lockstep_core::list::{ListHandIn, Target};
use lockstep_core::problems::{Kind, Set};
use lockstep_core::scenario::Scenario;

use super::browser::{Browser, CHANGED};
use super::pieces::list_of;
use crate::app::action::Action;
use crate::app::model::Notice;
use crate::screens::backup::Report;
use crate::screens::code_editor::{self, hand_in};
use crate::screens::{catalogue, exercise, list, practice, student};

pub(super) const STUDENT: &str = "2301140011";

pub(super) fn set() -> Set {
    Set::new(vec![Kind::PaxosValue], 5, 1).unwrap()
}

pub(super) fn week() -> String {
    let exercise = Target::Exercise(BuiltIn::named("lost-write").unwrap());
    list_of("Week 4", [Target::Problems(set()), exercise, Target::Challenge(Challenge::Echo)])
}

/// Returns a browser in which the student has solved so many problems.
pub(super) fn having_solved(count: usize) -> Browser {
    let mut browser = Browser::at(&week());
    browser.use_number(STUDENT);
    browser.visit(&set().to_string());
    browser.solve(count);
    browser
}

pub(super) fn source(part: &Scenario) -> String {
    part.config.program().unwrap().source.to_string()
}

pub(super) fn parts(browser: &mut Browser) -> Vec<Scenario> {
    browser.visit(&week());
    ListHandIn::read(&browser.copy_hand_in()).unwrap().unwrap().parts
}

/// Returns the link of a student who has worked on every task.
pub(super) fn whole_hand_in() -> String {
    let mut browser = having_solved(5);
    browser.start_exercise("lost-write");
    browser.send(Action::Exercise(exercise::Action::Reason("From my phone.".into())));
    browser.open_editor(Challenge::Echo);
    browser.write_code("phone");
    browser.visit(&week());
    browser.copy_hand_in()
}

#[test]
fn a_set_follows_another_tab_and_a_late_wrong_answer_takes_nothing_away() {
    let mut browser = having_solved(2);
    browser.switch_tabs();
    browser.visit(&set().to_string());
    browser.solve(2);
    browser.switch_tabs();
    browser.answer(false);
    browser.send(CHANGED);
    browser.send(Action::Practice(practice::Action::Next));
    assert!(browser.words(".practice-head").contains("5 of 5"));
    browser.switch_tabs();
    browser.solve(1);
    browser.switch_tabs();
    browser.send(CHANGED);
    assert_eq!(browser.words(".practice-total h3"), "5 of 5 right");
    let answers = parts(&mut browser).remove(0).hand_in.unwrap().answers.unwrap();
    assert_eq!(set().right_count(STUDENT, &answers), 5);
}

#[test]
fn every_task_shows_whose_work_it_is() {
    let mut browser = having_solved(0);
    assert!(browser.words(".practice-owner").contains("Student 2301140011 Change"));
    browser.open_editor(Challenge::Echo);
    assert!(browser.words(".code-pane .student").contains("Student 2301140011 Change"));
    browser.write_code("mine");
    browser.use_number("2301140012");
    let model = &browser.tab.model;
    assert_eq!(source(&model.scenario()), Challenge::Echo.starter(), "nor does the run keep it");
}

#[test]
fn a_list_hints_at_work_under_another_number_and_names_neither() {
    let (mut browser, hint) = (having_solved(2), "work under another number");
    browser.visit(&week());
    assert!(!browser.words(".list-page").contains(hint));
    browser.send(Action::Student(student::Action::Type(STUDENT.into())));
    assert!(browser.words("form.student").contains("even a mistyped one"));
    browser.use_number("2301140012");
    let said = browser.words(".list-page");
    assert!(said.contains(hint) && !said.contains(STUDENT) && !said.contains("Right:"), "{said}");
}

#[test]
fn a_number_that_finds_no_room_leaves_no_tab_with_the_one_before() {
    let mut browser = having_solved(5);
    browser.storage.is_full = true;
    browser.use_number("2301140012");
    browser.switch_tabs();
    browser.visit(&week());
    let said = browser.words(".list-page");
    assert!(said.contains("Your student number") && !said.contains(STUDENT), "{said}");
    browser.exchange();
    assert!(browser.words(".list-hand-in").contains("Student 2301140012"));
}

#[test]
fn another_tab_hands_in_the_answers_that_found_no_room() {
    let mut browser = having_solved(2);
    browser.storage.is_full = true;
    browser.solve(3);
    browser.switch_tabs();
    browser.visit(&week());
    browser.exchange();
    assert!(browser.words(".notice").contains("storage is full"));
    let answers = parts(&mut browser).remove(0).hand_in.unwrap().answers.unwrap();
    assert_eq!(set().right_count(STUDENT, &answers), 5);
}

#[test]
fn an_open_list_loses_its_ticks_with_the_sites_data() {
    let mut browser = having_solved(5);
    browser.visit(&week());
    assert_eq!(browser.words(".list-page header p"), "1 of 3 done");
    browser.storage.browser.clear();
    browser.send(CHANGED);
    assert_eq!(browser.words(".list-page header p"), "0 of 3 done");
}

#[test]
fn the_notice_of_refused_work_outlasts_another_until_it_is_dismissed() {
    let (mut browser, refusal) = (having_solved(1), Some(Notice::Backup(Report::Refused)));
    browser.storage.is_full = true;
    browser.solve(1);
    for (notice, expected) in [(Some(Notice::Broken), refusal.clone()), (refusal, None)] {
        for next in [notice, None] {
            browser.tab.model.notice = next;
            browser.send(CHANGED);
        }
        assert_eq!(browser.tab.model.notice, expected);
    }
}

#[test]
fn a_set_alone_is_handed_in_at_any_point_and_its_link_shows_its_answers() {
    let mut browser = Browser::at(&set().to_string());
    browser.use_number(STUDENT);
    browser.solve(2);
    browser.send(Action::Practice(practice::Action::HandIn(true)));
    let early = Scenario::decode(&browser.copy_hand_in()).unwrap().hand_in.unwrap();
    assert_eq!(set().right_count(&early.student, &early.answers.unwrap()), 2);
    browser.send(Action::Practice(practice::Action::HandIn(false)));
    browser.solve(3);
    let lecturer = Browser::at(&browser.copy_hand_in());
    assert!(lecturer.words(".list-hand-in").contains("Right: 5 of 5"));
}

#[test]
fn an_opened_hand_in_shows_its_own_work_stores_none_and_is_copied_whole() {
    let link = whole_hand_in();
    let mut lecturer = Browser::at(&link);
    lecturer.reload();
    let said = lecturer.words(".list-page");
    assert!(said.contains("Hand-in of student 2301140011") && said.contains("Right: 5 of 5"));
    assert!(!said.contains("Your student number"));
    assert_eq!(lecturer.copy_hand_in(), link);
    lecturer.send(Action::List(list::Action::Open(0)));
    assert_eq!(lecturer.words(".practice-total h3"), "5 of 5 right");
    assert!(lecturer.backup().keys().all(|name| name.starts_with("store/autosave/")));
    lecturer.visit(&link);
    lecturer.send(Action::List(list::Action::AddToMyWork));
    assert_eq!(parts(&mut lecturer), ListHandIn::read(&link).unwrap().unwrap().parts);
}

#[test]
fn a_hand_in_with_the_number_in_use_joins_the_work_and_rival_code_stays_on_offer() {
    let mut browser = having_solved(1);
    browser.open_editor(Challenge::Echo);
    browser.write_code("laptop");
    browser.visit(&whole_hand_in());
    assert!(browser.words(".list-hand-in").contains("Right: 5 of 5"));
    let [answers, attempt, code] = parts(&mut browser).try_into().unwrap();
    assert_eq!(answers.hand_in.unwrap().answers.unwrap().places.len(), 5);
    assert_eq!(attempt.hand_in.unwrap().reason, "From my phone.");
    assert!(source(&code).contains("phone"), "it may have passed there");
    browser.open_editor(Challenge::Echo);
    assert!(browser.words("code-editor").contains("laptop"));
    browser.send(Action::Write(code_editor::Action::Restore(0)));
    assert!(browser.words("code-editor").contains("phone"));
    assert!(source(&parts(&mut browser)[2]).contains("phone"));
}

#[test]
fn the_link_keeps_the_code_that_has_passed_until_newer_code_does() {
    let mut browser = having_solved(0);
    browser.open_editor(Challenge::Echo);
    browser.write_code("passes");
    browser.test_code(None);
    browser.send(Action::Write(code_editor::Action::Reset));
    assert!(source(&parts(&mut browser)[0]).contains("passes"));
    assert!(browser.words(".list-hand-in").contains("the code that last passed the test"));
    browser.open_editor(Challenge::Echo);
    browser.write_code("better");
    browser.test_code(None);
    assert!(source(&parts(&mut browser)[0]).contains("better"));
}

#[test]
fn code_without_a_number_is_offered_and_goes_to_the_one_who_claims_or_hands_it_in() {
    let mut browser = Browser::default();
    browser.open_editor(Challenge::Echo);
    browser.write_code("nobody's");
    let mut copy = Browser::default();
    copy.storage = browser.storage.clone();
    browser.visit(&week());
    browser.use_number(STUDENT);
    let said = browser.words(".list-hand-in");
    assert!(said.contains("without a student number") && !said.contains("Copy my link"));
    browser.send(Action::List(list::Action::Claim(Challenge::Echo)));
    assert!(source(&parts(&mut browser)[0]).contains("nobody's"));
    browser.use_number("2301140012");
    assert!(!browser.words(".list-hand-in").contains("without a student number"));

    copy.open_editor(Challenge::Echo);
    for action in [hand_in::Action::Student(STUDENT.into()), hand_in::Action::Copy] {
        copy.send(Action::Write(code_editor::Action::HandIn(action)));
    }
    assert!(source(&parts(&mut copy)[0]).contains("nobody's"));
}

#[test]
fn a_round_and_the_way_back_to_it_outlast_a_reload_and_topics_ends_every_round() {
    let mut browser = Browser::at("practice");
    browser.send(Action::Practice(practice::Action::Start(practice::Selection::Topic(0))));
    browser.visit("problem=paxos-value&seed=37");
    browser.solve(1);
    browser.answer(false);
    browser.send(Action::Practice(practice::Action::Watch(1)));
    browser.reload();
    assert!(browser.words(".page").contains("Back to practice"));
    browser.visit("problem=paxos-value&seed=37");
    assert!(browser.words(".practice-head").contains("2 of 3"));
    assert_eq!(browser.words(".practice-marks").replace(' ', ""), "✓✕");
    browser.send(Action::Practice(practice::Action::Quit));
    assert!(!browser.words(".practice-topics").is_empty());
}

#[test]
fn the_score_of_a_chapters_problems_leads_to_the_next_chapter() {
    let mut browser = Browser::at("problem=raft-append&seed=1");
    browser.solve(3);
    assert!(browser.words(".practice-total a").starts_with("Chapter 4"));
}

#[test]
fn a_restore_names_a_student_number_with_its_leading_zero() {
    let mut elsewhere = having_solved(0);
    elsewhere.use_number("0231");
    elsewhere.solve(1);
    let mut browser = having_solved(0);
    browser.restore(&elsewhere.backup());
    assert!(browser.words(".notice").contains("student 0231 "));
}

#[test]
fn clearing_the_progress_says_that_homework_stays() {
    let mut browser = having_solved(1);
    browser.make(crate::store::Kind::Progress, 0);
    browser.visit("find");
    browser.send(Action::Find(catalogue::Action::Forget));
    let said = browser.words(".notice");
    assert!(said.contains("Your homework stays") && said.contains("Undo"), "{said}");
}
