//! Tests of the cards in stories.

use crate::app::action::{Action, Page, Window};
use crate::app::model::Model;
use crate::app::update::tests::{act, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::cache::tests::told;
use crate::shared::geometry::Form;

fn on_phone(link: &str) -> Model {
    let mut model = told(link);
    let window = [Window::Form(Form::Narrow), Window::Stage([360, 340])];
    act(&mut model, window.map(|change| Action::Page(Page::Window(change))));
    settle(&mut model);
    model
}

/// Returns the words of all elements that match a selector.
fn words(model: &Model, selector: &str) -> String {
    Rendered::of(model).texts(selector).concat().split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_directory_stands_within_the_room() {
    let model = on_phone("story=cache-bug-write-back-without-data&step=2");
    assert!(model.run.scene.layout.card(3).bottom() <= model.run.window.room().upright().1);
}

#[test]
fn a_crashed_cache_has_the_shared_sign_and_word() {
    assert_eq!(words(&on_phone("story=cache-owner-crash&step=2"), ".node.down .state"), "down");
}

#[test]
fn the_demo_draws_only_the_caches_that_take_part_in_the_words_of_the_shop() {
    let model = on_phone("demo&step=20");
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
