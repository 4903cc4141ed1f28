//! Helpers for tests that operate the page through its controls and keys, and read its HTML.

use lockstep_core::lab::config::Field;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open, Page};
use crate::app::keys::{Focus, pressed};
use crate::app::model::{Model, Preferences};
use crate::app::update::tests::{act, open_file};
use crate::app::view::rendered::{Rendered, offered_actions};
use crate::shared::run::{Play, Surroundings};
use crate::tools::inspect::Tab;
use crate::tools::new_run::{self, NewRun};

/// Opens the laboratory in a wide window, with its details and lanes unfolded.
pub(crate) fn laboratory() -> Model {
    let preferences = Preferences { details: true, lanes: true, ..Preferences::default() };
    let window = Surroundings { line_px: 1_200, reduced_motion: true, ..Surroundings::default() };
    Model::new(preferences, window)
}

/// Opens a scenario file in that laboratory, and goes to a time.
pub(crate) fn file_at(text: &str, time_us: u64) -> Model {
    let mut model = laboratory();
    open_file(&mut model, text);
    assert_eq!(model.notice, None, "the file is valid");
    go_to(&mut model, time_us);
    model
}

/// Opens an address in the same window.
pub(crate) fn address(fragment: &str) -> Model {
    let mut model = laboratory();
    apply(&mut model, Action::Open(Open::Visit(None, fragment.to_owned())));
    model
}

/// Applies an action, and finishes the work that it starts, except that of a web worker.
pub(crate) fn apply(model: &mut Model, action: impl Into<Action>) {
    act(model, [action.into()]);
    for frame in 0..10_000 {
        if model.run.watch.is_pending() {
            act(model, [Action::Judge]);
        } else if model.is_moving() || model.is_reading {
            act(model, [Action::Frame(f64::from(frame) * 16.0)]);
        } else {
            return;
        }
    }
    panic!("the page does not come to rest");
}

pub(crate) fn go_to(model: &mut Model, time_us: u64) {
    apply(model, Action::Play(Play::Seek(time_us)));
}

/// Opens a section of the details.
pub(crate) fn show(model: &mut Model, tab: Tab) {
    apply(model, Action::Page(Page::Tab(tab)));
}

/// Presses shortcuts, which `keys` separates by spaces.
#[track_caller]
pub(crate) fn press_keys(model: &mut Model, keys: &str) {
    for key in keys.split(' ') {
        apply(model, pressed(key, false, Focus::Page).expect("the key is a shortcut"));
    }
}

#[track_caller]
pub(crate) fn node(model: &Model, name: &str) -> NodeId {
    let name = name.parse().expect("it is a node's name");
    model.run.session.names().id(name).expect("the run has the node")
}

/// Touches a node in the picture.
#[track_caller]
pub(crate) fn touch(model: &mut Model, name: &str) {
    apply(model, Action::Touch(node(model, name)));
}

/// Uses the first control whose action `is_wanted` accepts. If it is a field, it gets `text`.
#[track_caller]
pub(crate) fn operate(model: &mut Model, text: &'static str, is_wanted: impl Fn(&Action) -> bool) {
    let action = offered_actions(model, || text).into_iter().find(is_wanted);
    apply(model, action.expect("the page has such a control"));
}

/// Uses the control that sends this action.
#[track_caller]
pub(crate) fn click(model: &mut Model, action: impl Into<Action>) {
    let action = action.into();
    operate(model, "", |offered| *offered == action);
}

/// Uses the control in the form of settings that makes this change. If it is a field, it gets
/// `text`.
#[track_caller]
pub(crate) fn change_form(model: &mut Model, text: &'static str, change: impl FnOnce(&mut NewRun)) {
    let mut form = model.new_run.clone();
    change(&mut form);
    let action = Action::NewRun(new_run::Action::Change(Box::new(form)));
    operate(model, text, |offered| *offered == action);
}

/// Types into a field of the form of settings.
#[track_caller]
pub(crate) fn fill(model: &mut Model, field: Field, text: &'static str) {
    let index = Field::ALL.iter().position(|other| *other == field).expect("it is listed");
    change_form(model, text, |form| text.clone_into(&mut form.texts[index]));
}

pub(crate) fn count(model: &Model, selector: &str) -> usize {
    Rendered::of(model).texts(selector).len()
}

/// Returns the words of all elements that match a selector.
pub(crate) fn words(model: &Model, selector: &str) -> String {
    Rendered::of(model).words(selector)
}

pub(crate) fn attributes(model: &Model, selector: &str, name: &str) -> Vec<String> {
    Rendered::of(model).attributes(selector, name)
}

/// Asserts that the words of a selector contain `expected`, in which `…` stands for any text.
#[track_caller]
pub(crate) fn assert_says(model: &Model, selector: &str, expected: &str) {
    let said = words(model, selector);
    let rest = expected.split('…').try_fold(&*said, |rest, part| Some(rest.split_once(part)?.1));
    assert!(rest.is_some(), "`{selector}` lacks “{expected}”: {said}");
}
