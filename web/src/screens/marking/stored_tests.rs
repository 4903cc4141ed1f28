//! The table across reloads, in a browser whose web worker is called in place.

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Challenge;
use lockstep_core::list::{List, Target};
use lockstep_core::marking::code_hand_in;
use lockstep_core::marking::read::{Pick, Role};
use lockstep_core::scenario::exercise::HandIn;

use super::tests::{class_with_sets, exercise, hand_in, state};
use super::{Action, challenge_text, stored};
use crate::app::action::{Action as Any, Page};
use crate::app::features::work::browser::Browser;
use crate::app::features::work::never_stored;
use crate::screens::backup;

/// The text of a column that marking does not read.
const UNREAD: &str = "a private remark";

fn send(browser: &mut Browser, action: Action) {
    browser.send(Any::Marking(action));
}

/// Returns a form whose names are in a column that has to be chosen.
fn form() -> Action {
    let own = HandIn { student: "8".into(), reason: "It echoes.".into(), ..HandIn::default() };
    let code = code_hand_in(Challenge::Echo, Program::new("throw new Error('no');"), own).encode();
    let text = format!("Name,Who,Link,Remark\nx,Ayu,#{},{UNREAD}\ny,Bima,#{code},", hand_in(7));
    Action::AddFile("form.csv".to_owned(), Some(text.into()))
}

fn correction(column: usize) -> Action {
    let (table, pick) = ("form.csv".to_owned(), Some(Pick::Index(column)));
    Action::Correct { file: 0, table, role: Role::Name, pick }
}

/// Returns a browser that has marked the form against a task, with typed seeds if it tests code.
fn marked(task: String) -> Browser {
    let mut browser = Browser::at("marking");
    let seeds = [Action::TypeSeed("42".into()), Action::TypeRuns("3".into()), Action::UseSeeds];
    for action in [Action::Open(task), form(), correction(1)].into_iter().chain(seeds) {
        send(&mut browser, action);
    }
    browser
}

fn list() -> String {
    let mut list = List::default();
    for target in [Target::Challenge(Challenge::Echo), Target::Exercise(exercise())] {
        list.add(target).unwrap();
    }
    list.link()
}

fn table(browser: &Browser) -> String {
    browser.words(".marking-head, .marking-seeds, .marking-columns summary, table, footer")
}

#[test]
fn a_reload_shows_the_same_table_and_runs_nothing_again() {
    let set = "problems=commit-timeout_1_0".to_owned();
    for task in [exercise().name.to_owned(), challenge_text(Challenge::Echo), set, list()] {
        let mut browser = marked(task.clone());
        let (before, stored) = (table(&browser), browser.storage.tab.clone());
        assert!(before.contains("Bima") && !before.contains("not marked"), "{before}");
        browser.marking_jobs = 0;
        browser.reload();
        assert_eq!((table(&browser), browser.marking_jobs), (before.clone(), 0));
        assert_eq!(browser.storage.tab, stored, "a reload does not put off the expiry");

        // The way back may also lead through the task's own page.
        browser.visit("find");
        browser.reload();
        send(&mut browser, Action::Open(task));
        assert_eq!((table(&browser), browser.marking_jobs), (before, 0));
    }
}

#[test]
fn a_reload_before_the_first_hand_in_keeps_the_task_and_its_seeds() {
    let chosen = |browser: &Browser| {
        let marking = state(&browser.tab.model);
        (marking.choice(), marking.any_test().copied())
    };
    for task in [exercise().name.to_owned(), challenge_text(Challenge::Echo), list()] {
        let mut browser = Browser::at("marking");
        send(&mut browser, Action::Open(task));
        let before = chosen(&browser);
        browser.reload();
        assert!(before.0.is_some() && chosen(&browser) == before, "{before:?}");
        send(&mut browser, Action::ChangeExercise);
        browser.reload();
        assert_eq!(chosen(&browser), (None, None));
    }
}

#[test]
fn marking_goes_on_after_a_reload_with_the_links_that_are_left() {
    let (mut browser, (list, file)) = (Browser::at("marking"), class_with_sets(3, 10));
    send(&mut browser, Action::Open(list.link()));
    // The web worker reads the file, and judges one set.
    browser.max_marking_jobs = Some(2);
    send(&mut browser, file);
    assert_eq!(state(&browser.tab.model).pending_count(), 20);
    (browser.marking_jobs, browser.max_marking_jobs) = (0, None);
    browser.reload();
    assert_eq!((state(&browser.tab.model).pending_count(), browser.marking_jobs), (0, 2));
}

#[test]
fn no_file_is_stored_and_adding_it_again_lets_its_columns_be_changed() {
    let mut browser = marked(list());
    let bodies = browser.storage.tab.iter().filter(|(key, _)| key.contains("/marking/"));
    let bytes = bodies.flat_map(|(_, text)| stored::bytes_of(text.splitn(3, ' ').last()?));
    let text = String::from_utf8_lossy(&bytes.flatten().collect::<Vec<_>>()).into_owned();
    assert!(text.contains("Bima") && !text.contains(UNREAD));

    browser.reload();
    assert!(browser.words(".marking-columns").contains("Add it again"));
    send(&mut browser, form());
    assert_eq!(browser.words("tbody th bdi"), "Ayu Bima");
    send(&mut browser, correction(0));
    assert_eq!(browser.words("tbody th bdi"), "x y");
}

#[test]
fn removing_the_hand_ins_or_marking_another_task_empties_the_store_and_can_be_undone() {
    for removal in [Action::Clear, Action::Open(exercise().name.to_owned())] {
        let mut browser = marked(list());
        let before = table(&browser);
        send(&mut browser, removal);
        assert!(browser.storage.tab.keys().all(|key| !key.contains("/marking/")));
        browser.marking_jobs = 0;
        browser.send(Any::Page(Page::Backup(backup::Action::Undo)));
        assert_eq!((table(&browser), browser.marking_jobs), (before, 0));
    }
}

#[test]
fn the_table_is_gone_after_twelve_hours() {
    for (hours, rows) in [(11, 2), (12, 0)] {
        let mut browser = marked(list());
        browser.storage.seconds += hours * 3_600;
        browser.reload();
        assert_eq!(state(&browser.tab.model).student_count(), rows);
    }
}

#[test]
fn a_reload_is_known_to_lose_only_pasted_text_and_a_refused_table() {
    let mut browser = marked(list());
    assert_eq!(never_stored(&browser.tab.model), [""; 0]);
    send(&mut browser, Action::TypeHandIns(format!("Citra #{}", hand_in(9))));
    assert_eq!(never_stored(&browser.tab.model), ["files"]);
    browser.storage.is_full = true;
    send(&mut browser, Action::AddPasted);
    assert_eq!(never_stored(&browser.tab.model), ["files"]);
}
