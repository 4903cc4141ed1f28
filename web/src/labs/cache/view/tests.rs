//! Tests of the cards in stories.

use lockstep_core::scenario::gallery::Story;

use crate::app::action::{Action, Open};
use crate::app::model::{Model, Preferences};
use crate::app::update::tests::{act, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::cache::tests::told;
use crate::screens::story::{self, Telling};
use crate::shared::geometry::Form;
use crate::shared::run::Surroundings;

fn on_phone(name: &str, step: usize) -> Model {
    let (form, stage_px) = (Form::Narrow, Some([360, 340]));
    let window = Surroundings { form, stage_px, reduced_motion: true, ..Surroundings::default() };
    let mut model = Model::new(Preferences::default(), window);
    model.story = Some(Telling::default());
    let story = Story::named(name).expect("the story exists");
    for action in [Action::Open(Open::Story(story)), Action::Story(story::Action::To(step - 1))] {
        act(&mut model, [action]);
        settle(&mut model);
    }
    model
}

/// Returns the words of all elements that match a selector.
fn words(model: &Model, selector: &str) -> String {
    Rendered::of(model).texts(selector).concat().split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_directory_stands_within_the_room() {
    let model = on_phone("cache-bug-write-back-without-data", 2);
    assert!(model.run.scene.layout.card(3).bottom() <= model.run.window.room().upright().1);
}

#[test]
fn a_crashed_cache_has_the_shared_sign_and_word() {
    assert_eq!(words(&on_phone("cache-owner-crash", 2), ".node.down .state"), "down");
}

#[test]
fn the_demo_draws_only_the_caches_that_take_part_in_the_words_of_the_shop() {
    let model = on_phone("system-demo", 20);
    assert_eq!(words(&model, ".cache-card .name"), "n1 n2");
    assert_eq!(words(&model, ".cache-card .line-row"), "pen I pen M 5");
    assert_eq!(words(&model, ".state-key"), "Not shown: 5 other caches, 2 other homes");
}

#[test]
fn a_home_that_moves_early_shows_the_lease_the_wanted_price_and_the_new_home() {
    let link = |step: u8| format!("story=system-bug-home-moves-early&step={step}");
    let at = |step, selector| words(&told(&link(step)), selector);
    assert_eq!(at(1, "[data-node=c1] .lease-name"), "lease");
    assert_eq!(at(2, "[data-node=n1] .operation"), "write book 15");
    assert_eq!(at(3, ".home-card .face > .aside"), "home old home");
    assert_eq!(at(3, ".home-card .name"), "n1 n2");
}

#[test]
fn a_small_phone_has_the_switches_within_its_room() {
    let model = on_phone("cache-silent-upgrade", 2);
    assert_eq!(words(&model, ".picture-bar .switch"), "Line x ▸ Transient states");
    assert!(model.run.scene.layout.height <= model.run.window.room().upright().1);
}
