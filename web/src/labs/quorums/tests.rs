//! Tests of the quorums lab's picture and texts.

use lockstep_core::lab::{Lab, LabConfig, Names};
use lockstep_core::labs::quorums::picture::{Board, Cell};
use lockstep_core::labs::quorums::{MANIFEST, Setting};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;

use crate::app::action::{Action, Page};
use crate::app::model::Dialog;
use crate::app::update::playground;
use crate::app::update::tests::{act, open_file, page, seek};
use crate::app::view::rendered::Rendered;
use crate::labs::declared::form::like;
use crate::labs::quorums::{geometry, notes};
use crate::shared::geometry::area::assert_apart;
use crate::shared::geometry::{Form, Room};
use crate::shared::words::Language;
use crate::tools::by_hand;
use crate::tools::new_run::{self, NewRun};
use crate::tools::settings::Pane;

fn board(story: &str, time_ms: u64) -> Board {
    let story = Story::named(story).expect("the story exists");
    let mut model = page();
    open_file(&mut model, story.json());
    seek(&mut model, time_ms * 1_000);
    model.run.scene.view.picture::<Board>().expect("the lab has a picture").clone()
}

/// Writes each row as its request, a letter for each cell, and its result.
fn rows(story: &str, time_ms: u64) -> Vec<String> {
    let board = board(story, time_ms);
    let letter = |cell: &Cell| match cell {
        Cell::Idle => '.',
        Cell::OnItsWay => '>',
        Cell::Silent => '?',
        Cell::Stored => 'S',
        Cell::Replaced => 's',
        Cell::Discarded => 'x',
        Cell::HandedOff => 'h',
        Cell::Replied { is_repaired: true, .. } => 'w',
        Cell::Replied { has_last_write: true, .. } => 'O',
        Cell::Replied { .. } => 'r',
        Cell::Late => 'l',
    };
    let rows = board.rows.iter().map(|row| {
        let (request, result) =
            (notes::request(Language::ENGLISH, &board, row), notes::result(Language::ENGLISH, row));
        let cells: String = row.cells.iter().map(letter).collect();
        format!("{} {cells} {}", request.title, result.title)
    });
    rows.collect()
}

#[test]
fn the_second_read_misses_the_unfinished_write_that_the_first_has_met() {
    let expected = [
        "c1 writes B S>> Acknowledged: 1 of 2",
        "c2 reads Orl Returns B",
        "c2 reads lrr Returns A: back in time",
    ];
    assert_eq!(rows("quorums-back-in-time", 580), expected);
}

#[test]
fn the_last_write_stays_among_the_rows_and_a_write_back_spreads_it() {
    let rows = rows("quorums-back-in-time", 940);
    assert_eq!(rows[..2], ["c1 writes B SSS Acknowledged: 1 of 2", "c2 reads Owl Returns B"]);
}

#[test]
fn a_write_that_loses_is_on_no_server() {
    assert_eq!(
        rows("quorums-last-writer", 300)[1],
        "c2 writes B xxx Done, but version 200 ms loses"
    );
    let board = board("quorums-last-writer", 300);
    assert!(board.columns.iter().all(|column| !column.has_last_write));
}

#[test]
fn fallbacks_show_their_hints_until_they_have_handed_them_off() {
    let hints = |time_ms| {
        let columns = board("quorums-sloppy", time_ms).columns;
        columns.iter().map(|column| column.hints_for.bits()).collect::<Vec<_>>()
    };
    assert_eq!(hints(580), [0, 0, 0, 0b01, 0b10]);
    assert_eq!(hints(1_120), [0; 5]);
    assert_eq!(rows("quorums-sloppy", 1_120)[0], "c2 writes B SSShh Done");
}

#[test]
fn cards_lie_apart_and_inside_the_picture() {
    for form in [Form::Wide, Form::Narrow] {
        for (servers, clients) in [(3, 1), (3, 4), (7, 1), (7, 4)] {
            let names = Names { servers, clients, ..Names::default() };
            let layout = geometry::layout(names, Room { form, ..Room::default() });
            let cards: Vec<_> = (0..names.count()).map(|node| layout.card(node.into())).collect();
            assert_apart(&cards, (layout.width, layout.height), "the cards");
        }
    }
}

#[test]
fn the_form_limits_a_quorum_to_the_replicas() {
    let mut new_run = NewRun::of(&LabConfig::default_of(Lab::Quorums));
    new_run.own_settings[usize::from(Setting::WriteAcks)].1 = "5".to_owned();
    let config = new_run.config().expect("the form is valid");
    assert_eq!(config.declared().unwrap().settings[usize::from(Setting::WriteAcks)], 3);
}

#[test]
fn a_write_that_has_timed_out_is_read_later() {
    let expected =
        ["c1 writes B SS? Outcome unknown", "c2 reads ?rr Returns A", "c2 reads Owl Returns B"];
    assert_eq!(rows("quorums-timed-out", 1_680), expected);
}

#[test]
fn the_preset_gives_the_same_run_in_the_form_as_in_a_file() {
    let file = |like| format!("{{lockstep: 1, lab: 'quorums', config: {{{like} servers: 5}}}}");
    let mut model = page();
    open_file(&mut model, &file(""));
    act(&mut model, [Action::Page(Page::Dialog(Dialog::Settings(Pane::NewRun)))]);
    assert_eq!(Rendered::of(&model).text(".like [aria-pressed=false]"), "Like Cassandra");

    let new_run = like(&NewRun::of(model.run.session.config()), &MANIFEST.presets[0]);
    let written = Scenario::from_json(&file("like: 'cassandra',")).expect("the file is valid");
    assert_eq!(new_run.config(), Some(written.config));
    act(&mut model, [Action::NewRun(new_run::Action::Change(Box::new(new_run)))]);
    assert_eq!(Rendered::of(&model).text(".like [aria-pressed=true]"), "Like Cassandra");
}

#[test]
fn hints_without_a_fallback_get_a_note() {
    let mut model = page();
    open_file(
        &mut model,
        "{lockstep: 1, lab: 'quorums', config: {features: {fallbacks: 'hints'}}}",
    );
    let page = Rendered::of(&model).texts(".notice").concat();
    assert!(page.contains("a fallback needs more servers than replicas"), "{page}");
}

#[test]
fn by_hand_the_timer_of_anti_entropy_is_called_so() {
    let mut model = page();
    open_file(
        &mut model,
        "{lockstep: 1, lab: 'quorums', config: {features: {anti_entropy: '1s'}}}",
    );
    act(&mut model, [Action::ByHand(by_hand::Action::Switch)]);
    let alarms = Rendered::of(&model).texts(".inboxes title").concat();
    assert!(alarms.contains("anti-entropy") && !alarms.contains("Heartbeat"), "{alarms}");
}

#[test]
fn the_picture_marks_the_overlap_that_the_headline_names() {
    let mut model =
        playground::opened(Lab::ALL.into_iter().find(|it| it.name() == "quorums").unwrap());
    playground::press(&mut model, "write");
    playground::press(&mut model, "read");
    assert!(playground::headline(&model).ends_with("overlaps the write's at n1."));
    let texts = Rendered::of(&model).texts(".stage text");
    assert_eq!(texts.iter().filter(|text| text.trim() == "overlap").count(), 1, "{texts:?}");
}
