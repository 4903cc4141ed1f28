//! Tests of the search's controls, and of what the details say about its results.

use lockstep_core::analysis::condition::Occasion;
use lockstep_core::scenario::story;

use crate::app::action::{Action as Any, Open};
use crate::app::model::{Model, Notice};
use crate::app::update::driver::{
    address, apply, assert_says, click, count, go_to, laboratory, node, operate, press_keys, show,
    words,
};
use crate::app::update::tests::{act, fragment, open_file};
use crate::app::view::rendered::Rendered;
use crate::shared::run::{Replay, Selection};
use crate::tools::inspect::Tab;
use crate::tools::search::{Action, Filter, Finding, Target};

fn search(model: &mut Model, action: Action) {
    click(model, Any::Search(action));
}

/// Types into the search field of the list of events.
fn find(model: &mut Model, text: &'static str) {
    let filter = Filter { text: text.to_owned(), ..model.per_run.search.listing.filter.clone() };
    operate(model, text, |it| *it == Any::Search(Action::Filter(filter.clone())));
}

/// Presses the oldest row of the list, and then its “Why?”.
fn explain_oldest(model: &mut Model) {
    let rows = model.per_run.search.listing.rows();
    let id = rows.iter().map(|event| event.id).min_by_key(|id| id.step()).expect("there is a row");
    search(model, Action::Visit(id));
    assert_eq!(model.run.scene.steps(), id.step());
    assert_says(model, ".events li.selected", "Why?");
    search(model, Action::Why(id));
    assert_eq!(model.run.selection, Some(Selection::Event(id)));
}

#[test]
fn the_step_button_and_its_keys_name_the_commit_that_they_find() {
    let mut model = laboratory();
    search(&mut model, Action::Step { backwards: false });
    assert_says(&model, ".notice", "commits up to entry 1");
    let first = model.run.scene.digest;
    press_keys(&mut model, ".");
    assert_eq!(model.run.scene.view.situation.committed, 2);
    press_keys(&mut model, ",");
    assert_eq!(model.run.scene.digest, first);
    press_keys(&mut model, ",");
    assert_says(&model, ".notice", "None before this.");
}

#[test]
fn a_long_search_has_a_notice_until_escape() {
    let mut model = laboratory();
    search(&mut model, Action::Target(Target::Failure));
    act(&mut model, [Any::Search(Action::Step { backwards: false })]);
    assert_says(&model, ".notice", "Searching");
    press_keys(&mut model, "Escape");
    assert_eq!((count(&model, ".notice"), model.run.scene.moment.time_us), (0, 0));
}

#[test]
fn a_condition_that_cannot_be_meant_is_refused_with_what_is_possible() {
    let mut model = laboratory();
    show(&mut model, Tab::Checks);
    search(&mut model, Action::Compose(None));
    search(&mut model, Action::Compose(Some("leaders".to_owned())));
    let mut answer = |text: &'static str| {
        operate(&mut model, text, |action| {
            let Any::Search(Action::Draft(Some(draft))) = action else { return false };
            matches!(&draft.occasion, Occasion::Fact(fact) if fact.answer == text)
        });
        (words(&model, ".compose [role=alert]"), words(&model, ".compose button[disabled]"))
    };
    for (text, expected) in [
        ("n9", "the answer is never “n9”; possible: n1, n2"),
        ("n2 n1", "did you mean “n1 n2”?"),
        ("n1 for 2 seconds", "the condition ends before “for 2 seconds”"),
    ] {
        let (refusal, disabled) = answer(text);
        assert!(refusal.contains(expected) && disabled.contains("Stop there"), "{refusal}");
    }
    assert_eq!(answer("n1 n2"), (String::new(), String::new()));
}

#[test]
fn a_file_with_a_condition_that_cannot_be_meant_opens_with_a_warning() {
    let file = "{ lockstep: 1, lab: 'raft', seed: 78, breakpoints: ['role n1 is leder'] }";
    let mut model = laboratory();
    open_file(&mut model, file);
    let warning = "breakpoints[0]: the answer is never “leder”; did you mean “leader”?";
    assert_says(&model, ".notice", warning);
    assert_eq!(model.run.session.seed(), 78);
}

#[test]
fn the_list_of_events_is_filtered_by_a_text_and_by_a_node() {
    let mut model = laboratory();
    press_keys(&mut model, ".");
    show(&mut model, Tab::Events);
    assert!((2..=200).contains(&count(&model, ".events li")));
    find(&mut model, "becomes the LEADER");
    assert_eq!(count(&model, ".events li"), 1);
    explain_oldest(&mut model);
    assert_eq!(count(&model, ".members"), 1);
    show(&mut model, Tab::Events);
    find(&mut model, "");
    let node = Some(node(&model, "n2"));
    search(&mut model, Action::Filter(Filter { node, ..Filter::default() }));
    let rows = Rendered::of(&model).texts(".events li");
    assert!(rows.len() > 1 && rows.iter().all(|row| row.contains("n2")), "{rows:?}");
}

#[test]
fn cause_and_effect_are_counted_and_drawn_and_both_clocks_are_told() {
    let mut model = laboratory();
    press_keys(&mut model, ".");
    let Some(Notice::Search(Finding::Found(commit))) = model.notice.clone() else {
        panic!("{:?}", model.notice)
    };
    search(&mut model, Action::Why(commit.id));
    search(&mut model, Action::Cone(true));
    let said = words(&model, ".cone-counts");
    let numbers = said.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
    let numbers: Vec<u64> = numbers.collect();
    assert!(numbers[0] > 10 && numbers[2] > 0, "the past and the concurrent events: {said}");
    assert!(count(&model, ".lanes .past") > 0);
    search(&mut model, Action::Clocks);
    assert_says(&model, ".stamp", "Lamport");
}

#[test]
fn the_events_explain_an_isolated_leaders_lost_write_and_a_link_leads_there() {
    let mut model = laboratory();
    apply(&mut model, Any::Open(Open::Story(story!("minority-leader"))));
    assert_says(&model, ".panel", "cannot commit them");
    let end_us = model.run.until_us;
    go_to(&mut model, end_us);
    show(&mut model, Tab::Clients);
    assert_says(&model, ".operations tr:has(.unknown)", "put x 2 unknown");
    show(&mut model, Tab::Events);
    find(&mut model, "removes");
    let rows = Rendered::of(&model).texts(".events li");
    assert!(rows.iter().all(|row| row.contains("removes")), "{rows:?}");
    assert!(rows.last().is_some_and(|oldest| oldest.starts_with("2.")), "{rows:?}");
    explain_oldest(&mut model);
    assert_says(&model, ".inspect > .chain > li:first-child", "timer expires");
    let removal = "removes its entries from 2 on";
    assert_says(&model, ".inspect > .chain > li:last-child", &format!("{removal}…conflict…§5.3"));

    let link = fragment(&act(&mut model, [Any::Share]));
    assert!(link.len() < 1_900, "with the page's address, it is safe to send: {}", link.len());
    let other = address(&link);
    assert_eq!(other.run.replay, Replay::Verified(model.run.scene.digest));
    assert_eq!(other.run.scene.steps(), model.run.scene.steps());
    assert_says(&other, "#headline, .last-step", removal);
}
