//! Attempts that outlast a visit, in tabs that share one browser's storage.

use lockstep_core::exercise::BuiltIn;
use lockstep_core::lab::Choice;
use lockstep_core::sim::process::NodeId;

use super::kept::MAX_SET_ASIDE;
use super::stored::record_name;
use super::tests::solving;
use super::{Action, Note};
use crate::app::action::{Action as Any, Open};
use crate::app::features::trail::here;
use crate::app::features::work::browser::{CHANGED, act_on};
use crate::app::model::Model;
use crate::app::update::tests::page;
use crate::app::view::rendered::Rendered;
use crate::shared::run::Play;
use crate::store::Entries;
use crate::store::storage::InMemory;

const ADDRESS: &str = "#exercise=lost-write";
const STUDENT: &str = "A11.2021.13456";

/// The browser's storage. It tells no tab of another's change, as if those tabs slept.
#[derive(Default)]
struct Browser {
    storage: InMemory,
}

impl Browser {
    fn act(&mut self, tab: &mut Model, action: Any) {
        act_on(&mut self.storage, tab, action);
    }

    /// Returns the stored attempts.
    fn records(&self) -> Entries {
        let entries = self.storage.browser.clone().into_iter();
        entries.filter(|(key, _)| key.contains("/attempt/")).collect()
    }

    fn send(&mut self, tab: &mut Model, action: Action) {
        self.act(tab, Any::Exercise(action));
    }

    fn open(&mut self, open: Open) -> Model {
        let mut tab = page();
        self.act(&mut tab, Any::Open(open));
        tab
    }

    fn start(&mut self, address: &str, student: &str) -> Model {
        let mut tab = self.open(Open::Link(address.to_owned()));
        self.send(&mut tab, Action::Number(student.to_owned()));
        let start = if student.is_empty() { Action::StartWithoutNumber } else { Action::Start };
        self.send(&mut tab, start);
        tab
    }

    /// Crashes a server a little later, and replaces the explanation.
    fn work(&mut self, tab: &mut Model, server: u8, reason: &str) {
        self.act(tab, Any::Play(Play::SeekBy(10_000)));
        self.send(tab, Action::Make(Choice::Crash(NodeId(server))));
        self.send(tab, Action::Reason(reason.to_owned()));
    }

    /// Returns a tab with one move and the explanation "first".
    fn begun(&mut self) -> Model {
        let mut tab = self.start(ADDRESS, STUDENT);
        self.work(&mut tab, 0, "first");
        tab
    }
}

/// Lists the number of moves and the explanation of the attempt, and of those that are set aside.
fn attempts(tab: &Model) -> Vec<(usize, &str)> {
    let solving = solving(tab);
    let in_run = tab.run.session.choices().len() - solving.assignment.start().choices.len();
    assert_eq!(in_run, solving.moves.len(), "the run has the attempt's moves");
    let others =
        solving.kept.set_aside.iter().map(|it| (it.work.attempt.moves.len(), &*it.work.reason));
    std::iter::once((in_run, &*solving.own.reason)).chain(others).collect()
}

fn history_entry(tab: &Model) -> Open {
    Open::Visit(Some(here(tab).unwrap().text()), String::new())
}

#[test]
fn the_same_exercise_and_number_continue_and_any_other_starts_empty() {
    let mut browser = Browser::default();
    let mut first = browser.begun();
    browser.send(&mut first, Action::Check);
    let again = browser.start(ADDRESS, "a11 2021 13456");
    assert_eq!(attempts(&again), [(1, "first")]);
    assert_eq!((solving(&again).own.tries, solving(&again).note), (1, Some(Note::Continued)));
    for (address, student) in [(ADDRESS, "B7"), (ADDRESS, ""), ("#exercise=split-vote", STUDENT)] {
        assert_eq!(attempts(&browser.start(address, student)), [(0, "")]);
    }
    assert_eq!(browser.records().len(), 1, "looking stores nothing");
}

#[test]
fn practice_without_a_number_is_kept_and_each_number_keeps_its_own_attempt() {
    let mut browser = Browser::default();
    let mut tab = browser.start(ADDRESS, "");
    browser.work(&mut tab, 1, "");
    browser.begun();
    browser.act(&mut tab, CHANGED);
    for (student, expected) in [(STUDENT, (1, "first")), ("B7", (0, ""))] {
        for action in [Action::ChangeNumber, Action::Number(student.into()), Action::Start] {
            browser.send(&mut tab, action);
        }
        assert_eq!(attempts(&tab), [expected]);
    }
    assert_eq!(attempts(&browser.start(ADDRESS, "")), [(1, "")]);
}

#[test]
fn an_open_attempt_follows_the_number_that_another_tab_has_entered() {
    let mut browser = Browser::default();
    let mut tab = browser.begun();
    let (entry, link) = (history_entry(&tab), tab.scenario().encode());
    browser.start(ADDRESS, "B7");
    browser.act(&mut tab, CHANGED);
    for tab in [&tab, &browser.open(entry)] {
        assert_eq!((&*solving(tab).own.student, attempts(tab)), ("B7", vec![(0, "")]));
    }
    browser.work(&mut tab, 1, "B7's");
    let mut reader = browser.open(Open::Link(link));
    browser.send(&mut reader, Action::Reason("B7's too".into()));
    assert!(solving(&reader).is_reading());
    browser.send(&mut reader, Action::TakeOver);
    assert_eq!((reader.store.student(), solving(&reader).is_reading()), (STUDENT, false));
    assert_eq!(attempts(&browser.start(ADDRESS, STUDENT)), [(1, "first")]);
    assert_eq!(attempts(&browser.start(ADDRESS, "B7")), [(1, "B7's")]);
}

#[test]
fn a_lecturers_exercise_is_continued_also_after_its_text_is_corrected() {
    let mut scenario = BuiltIn::named("lost-write").unwrap().scenario();
    scenario.seed += 100;
    let mut browser = Browser::default();
    let mut tab = browser.start(&scenario.encode(), STUDENT);
    browser.work(&mut tab, 0, "first");
    // A reload knows only the variant.
    let mut tab = browser.open(history_entry(&tab));
    browser.work(&mut tab, 1, "second");
    scenario.exercise.as_mut().unwrap().task.english.push_str(" Good luck!");
    assert_eq!(attempts(&browser.start(&scenario.encode(), STUDENT)), [(2, "second")]);
}

#[test]
fn starting_again_sets_the_attempt_aside_until_it_is_resumed_or_deleted() {
    let mut browser = Browser::default();
    let mut tab = browser.begun();
    browser.send(&mut tab, Action::StartAgain);
    let mut tab = browser.start(ADDRESS, STUDENT);
    assert_eq!(attempts(&tab), [(0, ""), (1, "first")]);
    browser.work(&mut tab, 1, "second");
    browser.send(&mut tab, Action::Resume(0));
    assert_eq!(attempts(&tab), [(1, "first"), (1, "second")]);
    browser.send(&mut tab, Action::Discard(0));
    assert_eq!(attempts(&browser.start(ADDRESS, STUDENT)), [(1, "first")]);
}

#[test]
fn many_new_starts_do_not_push_out_an_explanation() {
    let mut browser = Browser::default();
    let mut tab = browser.begun();
    for wait_ms in 1..=8 {
        browser.send(&mut tab, Action::StartAgain);
        browser.act(&mut tab, Any::Play(Play::SeekBy(wait_ms * 1_000)));
        browser.work(&mut tab, 1, "");
    }
    assert_eq!(attempts(&tab).len(), 1 + MAX_SET_ASIDE);
    assert_eq!(attempts(&tab).last(), Some(&(1, "first")));
}

#[test]
fn every_explained_attempt_stays_also_after_a_restore() {
    let [mut own, other] = ["own", "other"].map(|name| {
        let mut browser = Browser::default();
        let mut tab = browser.start(ADDRESS, STUDENT);
        for number in 0..8 {
            browser.send(&mut tab, Action::StartAgain);
            browser.work(&mut tab, 1, &format!("{name} {number}"));
        }
        browser
    });
    own.storage.browser.extend(other.records());
    assert_eq!(attempts(&own.start(ADDRESS, STUDENT)).len(), 16);
}

#[test]
fn a_tab_follows_another_without_writing_back() {
    let mut browser = Browser::default();
    let (mut one, mut other) = (browser.begun(), browser.start(ADDRESS, "a11202113456"));
    browser.work(&mut other, 1, "second");
    let writes = browser.records();
    browser.act(&mut one, CHANGED);
    assert_eq!((attempts(&one), solving(&one).note), (vec![(2, "second")], Some(Note::Followed)));
    assert_eq!(browser.records(), writes);
}

#[test]
fn a_tab_that_has_missed_a_change_does_not_destroy_it() {
    let mut browser = Browser::default();
    let (mut one, mut other) = (browser.begun(), browser.start(ADDRESS, STUDENT));
    browser.work(&mut other, 1, "theirs");
    browser.send(&mut one, Action::Reason("mine".into()));
    browser.act(&mut one, CHANGED);
    assert_eq!(solving(&one).note, Some(Note::SetAside));
    browser.act(&mut other, CHANGED);
    for tab in [&one, &other, &browser.start(ADDRESS, STUDENT)] {
        assert_eq!(attempts(tab), [(1, "mine"), (2, "theirs")]);
    }
}

#[test]
fn an_older_entry_of_the_history_leads_to_the_last_attempt() {
    let mut browser = Browser::default();
    let mut tab = browser.begun();
    let older = history_entry(&tab);
    browser.work(&mut tab, 1, "first, and more");
    assert_eq!(attempts(&browser.open(older.clone())), [(2, "first, and more")]);
    browser.send(&mut tab, Action::Reason("reworded".into()));
    assert_eq!(attempts(&browser.open(older.clone())), [(2, "reworded"), (1, "first")]);
    // An earlier release stored no record.
    assert_eq!(attempts(&Browser::default().open(older)), [(1, "first")]);
}

#[test]
fn a_hand_in_is_shown_as_it_is_and_stored_only_once_it_is_changed() {
    let mut browser = Browser::default();
    let mut tab = browser.begun();
    let link = solving(&tab).scenario().encode();
    browser.work(&mut tab, 1, "second");
    let (writes, mut reader) = (browser.records(), browser.open(Open::Link(link)));
    browser.send(&mut reader, Action::TakeOver);
    browser.send(&mut reader, Action::Check);
    browser.act(&mut reader, CHANGED);
    assert_eq!((attempts(&reader), browser.records()), (vec![(1, "first")], writes));
    browser.send(&mut reader, Action::Reason("third".into()));
    assert_eq!(attempts(&browser.start(ADDRESS, STUDENT)), [(1, "third"), (2, "second")]);
}

#[test]
fn a_hand_in_that_is_read_cannot_change_and_is_not_stored_by_a_reload() {
    let link = solving(&Browser::default().begun()).scenario().encode();
    let mut browser = Browser::default();
    let mut reader = browser.open(Open::Link(link));
    browser.work(&mut reader, 1, "changed");
    let reader = browser.open(history_entry(&reader));
    assert!(solving(&reader).is_reading() && browser.records().is_empty());
    assert_eq!(attempts(&reader), [(1, "first")]);
}

#[test]
fn a_verdict_and_its_explanation_survive_a_reload_and_the_same_moves_count_once() {
    let mut browser = Browser::default();
    let mut tab = browser.begun();
    browser.send(&mut tab, Action::Check);
    let mut tab = browser.open(history_entry(&tab));
    let shown = Rendered::of(&tab);
    assert_eq!(shown.text(".exercise-verdict b"), "Not reached yet.");
    assert_eq!(shown.texts(".hand-in textarea").len(), 1);
    browser.send(&mut tab, Action::Check);
    browser.send(&mut tab, Action::ShowMove(0));
    browser.work(&mut tab, 1, "first");
    assert_eq!((&solving(&tab).checked, solving(&tab).own.tries), (&None, 1));
    for action in [Action::Check, Action::Undo, Action::Check] {
        browser.send(&mut tab, action);
    }
    assert_eq!(solving(&browser.start(ADDRESS, STUDENT)).own.tries, 2);
}

#[test]
fn an_attempt_that_has_reached_the_goal_is_handed_in_whatever_has_come_after_it() {
    use super::stored::{best, reaches_goal};
    use super::tests::{send, solved};
    for spoil in [Action::StartAgain, Action::Undo] {
        let mut tab = solved();
        send(&mut tab, Action::Check);
        let reached = solving(&tab).work();
        send(&mut tab, spoil);
        let (variant, student) = (&solving(&tab).assignment, &solving(&tab).own.student);
        assert!(!reaches_goal(variant, &solving(&tab).attempt()));
        let for_list = best(&tab.store, variant, student).unwrap();
        assert_eq!(super::stored::Work::of(&for_list), reached);
        send(&mut tab, Action::HandingIn(true));
        assert!(solving(&tab).work() == reached && solving(&tab).is_reached());
    }
}

#[test]
fn a_full_or_damaged_storage_does_not_take_the_work_from_the_page() {
    let mut browser = Browser::default();
    let mut tab = browser.begun();
    browser.storage.is_full = true;
    browser.work(&mut tab, 1, "second");
    browser.act(&mut tab, CHANGED);
    assert!(solving(&tab).kept.is_refused);
    assert_eq!(attempts(&tab), [(2, "second")]);
    let foreign = BuiltIn::named("split-vote").unwrap().scenario().encode();
    for damaged in ["damaged", &foreign] {
        let records = browser.records().into_keys().map(|key| (key, format!("1  {damaged}")));
        browser.storage.browser.extend(records);
        assert_eq!(attempts(&browser.start(ADDRESS, STUDENT)), [(0, "")]);
    }
}

#[test]
fn the_name_of_a_record_never_changes() {
    let variant = BuiltIn::named("lost-write").unwrap().assignment().for_student(STUDENT);
    assert_eq!(record_name(&variant, STUDENT), "15722158131327639352:A11202113456");
}
