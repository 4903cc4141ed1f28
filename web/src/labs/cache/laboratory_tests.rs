//! Tests of the picture with all states, and of the cache lab's details.

use lockstep_core::analysis::landmark::Landmark;
use lockstep_core::lab::Lab;
use lockstep_core::labs::cache::protocol::event::{CacheEvent, CellLandmark, DirectoryEvent};
use lockstep_core::labs::cache::protocol::state::{CacheState, DirectoryState};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::transaction::Transaction;

use crate::app::action::{Action, Page, Window};
use crate::app::model::Model;
use crate::app::update::driver::{
    apply, assert_says, attributes, click, count, file_at, go_to, show, touch, words,
};
use crate::app::update::playground;
use crate::app::update::tests::of_lab;
use crate::app::view::rendered::Rendered;
use crate::labs::cache::coherence::Look;
use crate::labs::cache::tests::UPGRADE;
use crate::shared::geometry::Form;
use crate::shared::words::Language;
use crate::tools::inspect::Tab;
use crate::tools::{branches, search};

/// Opens a file in the picture with all states.
fn at(file: &str, time_us: u64) -> Model {
    let mut model = file_at(file, time_us);
    apply(&mut model, of_lab(Look::Transient(true)));
    model
}

/// Returns the file of three caches with these choices. Every message takes 10 ms.
fn with_choices(choices: &str) -> String {
    let config = "{ caches: 3, lines: 2, network: { delay: ['10ms', '10ms'] } }";
    format!("{{ lockstep: 1, lab: 'cache', until: '2s', config: {config}, choices: [{choices}] }}")
}

/// Opens a run in which n2's read makes the home wait for n1's data, while n3's read arrives.
fn stalled(time_us: u64) -> Model {
    let choices = "{ at: '5ms', client: 'n1', write: ['x', 7] },
        { at: '40ms', client: 'n2', read: 'x' }, { at: '45ms', client: 'n3', read: 'x' }";
    at(&with_choices(choices), time_us)
}

/// Returns the states of x on the cards of n1 and n2.
fn states(model: &Model) -> [String; 2] {
    ["n1", "n2"].map(|name| {
        let row = format!(".cache-card:has([data-node={name}]) [data-line=x]");
        attributes(model, &row, "data-state").concat()
    })
}

/// Selects a cell of the table, and goes back to where the run used it.
fn go_to_example(model: &mut Model, cell: CellLandmark) {
    click(model, of_lab(Look::Cell(cell)));
    click(model, Action::Search(search::Action::Previous(Landmark::Own(cell.any()))));
}

#[test]
fn a_write_is_seen_from_its_request_to_its_last_acknowledgement() {
    let mut model = at(UPGRADE, 0);
    for (time_ms, expected, messages) in [
        (0, ["I", "I"], &[][..]),
        (30, ["E", "I"], &[]),
        (75, ["S", "S"], &[]),
        (85, ["SM_AD", "S"], &["line-request"]),
        (95, ["SM_AD", "S"], &["invalidate", "data"]),
        (105, ["SM_A", "I"], &["invalidate-ack"]),
        (120, ["M", "I"], &[]),
    ] {
        go_to(&mut model, time_ms * 1_000);
        assert_eq!(states(&model), expected, "at {time_ms} ms");
        for kind in messages {
            assert_eq!(count(&model, &format!(".stage .message.{kind}")), 1, "{kind}");
        }
    }
    assert_eq!(words(&model, ".home-card [data-line=x] .stale"), "0 (stale)");
}

#[test]
fn a_followed_transaction_dims_the_others_and_lists_its_messages() {
    let other = r#"["x", 7] }, { "at": "84ms", "client": "n3", "read": "y" }"#;
    let mut model = at(&UPGRADE.replace(r#"["x", 7] }"#, other), 90_000);
    let counts = [".finished .transaction", ".transactions .transaction"];
    assert_eq!(counts.map(|selector| count(&model, selector)), [2, 4]);
    let follow = of_lab(Look::Follow(Transaction { requester: NodeId(0), number: 2 }, 0));
    click(&mut model, follow.clone());
    let dimmed = attributes(&model, ".stage .message.dim .shape", "aria-label");
    assert!(matches!(&dimmed[..], [label] if label.contains("GetS y")), "{dimmed:?}");
    go_to(&mut model, 105_000);
    assert_eq!(count(&model, ".stage .message:not(.dim)"), 1, "the acknowledgement belongs to it");

    go_to(&mut model, 150_000);
    let followed = attributes(&model, ".finished [aria-pressed=true]", "data-transaction");
    assert_eq!((followed.concat().as_str(), count(&model, ".trail tbody tr")), ("n1#2", 4));
    assert_says(&model, ".trail tbody tr:first-child", "GetM n1 → h1 80.0 → 90.0 ms");
    assert_says(&model, ".trail tbody tr:last-child", "Inv-Ack n2 → n1 100.0 → 110.0 ms");
    for shade in ["past", "concurrent"] {
        assert!(count(&model, &format!(".scrubber path.flight.{shade}")) > 0, "{shade}");
    }
    click(&mut model, follow);
    go_to(&mut model, 90_000);
    assert_eq!(count(&model, ".stage .message.dim"), 0);
}

fn current_state(model: &Model) -> String {
    attributes(model, ".state-diagram", "data-current").concat()
}

#[test]
fn the_state_diagram_lights_the_last_transition_of_the_selected_cache() {
    let mut model = at(UPGRADE, 85_000);
    touch(&mut model, "n1");
    assert_eq!([current_state(&model), words(&model, ".happened")], ["SM_AD", "store"]);
    assert_says(&model, ".transition.lit title", "S → SM_AD: store");
    go_to(&mut model, 120_000);
    assert_eq!(current_state(&model), "M");
    touch(&mut model, "n2");
    assert_says(&model, ".transition.lit title", "S → I: Inv");
}

#[test]
fn the_directory_has_a_state_diagram_of_its_own() {
    let mut model = stalled(52_000);
    click(&mut model, of_lab(Look::Table { of_directory: true }));
    assert_eq!([current_state(&model), words(&model, ".happened")], ["S_D", "GetS"]);
    assert_says(&model, ".transition.lit title", "M → S_D: GetS");
    assert_eq!(count(&model, ".state-diagram .state"), 5);
    click(&mut model, of_lab(Look::Table { of_directory: false }));
    assert_eq!(count(&model, ".state-diagram .state"), 13);
}

#[test]
fn the_table_counts_its_seen_cells_and_a_cell_leads_to_its_example() {
    let mut model = at(UPGRADE, 150_000);
    show(&mut model, Tab::Rules);
    let seen = count(&model, ".matrix button.moves.seen");
    assert!(seen >= 6, "{seen}");
    assert_says(&model, ".cells-seen", &format!("seen {seen} of…{seen} of them in this run"));
    assert_eq!(count(&model, ".matrix [aria-label='S × store: seen']"), 1);
    go_to_example(&mut model, CellLandmark::Cache(CacheState::S, CacheEvent::Store));
    assert_says(&model, ".cell-detail", "send GetM → SM_AD");
    assert_eq!((model.run.scene.moment.time_us, states(&model)[0].as_str()), (80_000, "SM_AD"));
    assert_says(&model, ".cells-seen", &format!("seen {seen} of…of them in this run"));
    let counted = words(&model, ".cells-seen");
    assert!(!counted.contains(&format!("{seen} of them")), "later cells do not count: {counted}");
}

#[test]
fn a_stalled_request_counts_as_seen_and_leads_to_where_it_waited() {
    let mut model = stalled(150_000);
    show(&mut model, Tab::Rules);
    click(&mut model, of_lab(Look::Table { of_directory: true }));
    assert!(count(&model, ".matrix tbody tr") >= 4);
    assert_eq!(count(&model, ".matrix [aria-label='S_D × GetS: seen']"), 1);
    go_to_example(&mut model, CellLandmark::Directory(DirectoryState::S_D, DirectoryEvent::GetS));
    assert_eq!(model.run.scene.moment.time_us, 55_000);
    assert_says(&model, ".home-card [data-line=x] .waits", "n3 GetS");
}

#[test]
fn the_figures_count_hits_and_kinds_of_misses() {
    let mut model = at(UPGRADE, 150_000);
    show(&mut model, Tab::Clients);
    assert_says(&model, "#panel", "hit rate 0 %");
    assert_says(&model, "#panel", "cold");
}

#[test]
fn a_broken_connection_is_drawn_between_its_nodes_and_on_their_lanes() {
    let choices = "{ at: '30ms', partition: [['n1'], ['n2', 'n3', 'h1']] },
        { at: '60ms', heal: 'all' }";
    let mut model = at(&with_choices(choices), 40_000);
    let broken = "[role=img][aria-label^='The connection between n1 and'][aria-label$='is broken']";
    assert_eq!(count(&model, broken), 3);
    go_to(&mut model, 65_000);
    assert_eq!(count(&model, "[role=img][aria-label='n1 and h1 are reconnecting']"), 1);
    go_to(&mut model, 1_500_000);
    assert_eq!(count(&model, ".joint"), 0);
    assert!(count(&model, ".scrubber .dot.parted") > 0);
    assert!(count(&model, ".scrubber .dot.joined") > 0);
}

#[test]
fn a_failed_check_is_the_headline_with_the_values_that_show_it() {
    let story = Story::named("cache-bug-swap-on-shared");
    let mut model = at(story.expect("the story exists").json(), 20_000);
    assert!(!words(&model, ".situation").contains("” fails"));
    go_to(&mut model, 200_000);
    let shown = "n2 read x = 0, the last write was 1";
    assert_eq!(words(&model, "#headline"), "n2 has read x = 0, although 1 was written last.");
    assert_says(&model, ".situation", &format!("“Data value” fails: {shown}"));
    show(&mut model, Tab::Checks);
    assert_says(&model, "#panel .failure", shown);
}

#[test]
fn an_unvisited_branch_is_drawn_when_compared_and_has_a_translated_name() {
    let mut model = at(story!("cache-owner-crash").json(), 300_000);
    model.preferences.language = Language::indonesian();
    let other = "Write-back dalam 20 ms";
    assert_eq!(Rendered::of(&model).texts(".limb text"), ["Tanpa batas", other]);
    click(&mut model, Action::Branches(branches::Action::Compare(Some(1))));
    assert!(count(&model, ".line.other .lanes path[d]") > 3);
    assert_eq!(count(&model, ".difference"), 1);
    assert_eq!(words(&model, ".line.other .branch-name"), other);
}

#[test]
fn on_a_phone_the_states_are_one_row_and_leave_their_room_to_the_messages() {
    let mut model = playground::opened(Lab::Cache);
    model.run.player.pause();
    let form = Action::Page(Page::Window(Window::Form(Form::Narrow)));
    apply(&mut model, form);
    ["read", "read", "write"].iter().for_each(|key| playground::press(&mut model, key));
    let arrows = |model: &Model| Rendered::of(model).attributes("[data-arrow]", "data-arrow");
    let flight = |model: &Model| model.run.scene.layout.cache().unwrap().flight;
    assert_eq!(arrows(&model), ["SM", "SI"]);
    assert!(flight(&model) >= 125.0, "{}", flight(&model));
    click(&mut model, of_lab(Look::Whole(true)));
    assert_eq!(arrows(&model).len(), 10);
}
