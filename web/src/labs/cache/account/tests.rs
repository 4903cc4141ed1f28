//! Tests of the headline, and of the names that the page shows.

use lockstep_core::labs::cache::protocol::address::{Address, Line};
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::scenario::story;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, of_lab, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::cache::coherence::Look;
use crate::labs::head;
use crate::shared::words::Language;

/// Opens a run of three caches in which every message takes 5 ms. `config` has further fields, each
/// with a comma before it. A step of the script is a time in milliseconds and the rest of a choice.
fn run(config: &str, script: &[(u32, &str)]) -> Model {
    let choice = |(ms, rest): &(u32, &str)| match rest.split_once(' ') {
        Some((node, rest)) if node.starts_with('n') => {
            format!(r#"{{ "at": "{ms}ms", "client": "{node}", {rest} }}"#)
        }
        _ => format!(r#"{{ "at": "{ms}ms", {rest} }}"#),
    };
    let choices: Vec<String> = script.iter().map(choice).collect();
    let file = format!(
        r#"{{ "lockstep": 1, "lab": "cache", "until": "10s", "choices": [{}],
            "config": {{ "caches": 3, "network": {{ "delay": ["5ms", "5ms"] }} {config} }} }}"#,
        choices.join(",")
    );
    let mut model = page();
    open_file(&mut model, &file);
    model
}

/// Returns the headline and the remark at a time.
fn said(model: &mut Model, ms: u64) -> (String, String) {
    seek(model, ms * 1_000);
    head(model.run.scene.lab, Language::ENGLISH, &model.run.scene)
}

fn told(model: &mut Model, ms: u64) -> String {
    let (headline, remark) = said(model, ms);
    format!("{headline} | {remark}")
}

const READ_1: &str = r#"n1 "read": "x""#;
const READ_2: &str = r#"n2 "read": "x""#;
const READ_3: &str = r#"n3 "read": "x""#;
const WRITE_1: &str = r#"n1 "write": ["x", 7]"#;
const WRITE_2: &str = r#"n2 "write": ["x", 8]"#;
const EVICT_1: &str = r#"n1 "evict": "x""#;
const BUS: &str = r#", "bus": true"#;

#[test]
fn each_access_is_told_with_its_reason_until_the_next_begins() {
    let accesses = [READ_1, READ_1, WRITE_1, READ_2, READ_3, WRITE_1, WRITE_1, EVICT_1, EVICT_1];
    let script: Vec<_> = (1..).map(|nth| nth * 100).zip(accesses).collect();
    let headlines = [
        "n1: I → E, because nobody else has x",
        "n1 stays in E, because reading x is a hit",
        "n1: E → M, without a message, because nobody else has x",
        "n2: I → S, because n1 also has x",
        "n3: I → S, because n1 and n2 also have x",
        "n1: S → M, because it writes x",
        "n1 stays in M, because writing x is a hit",
        "n1: M → I, because it evicts x and writes it back",
        "n1 stays in I, because “evict x” has nothing to do",
    ];
    for config in ["", BUS] {
        let mut model = run(config, &script);
        // Seeking backwards gives the same headlines.
        for nth in (0..9_u8).chain((0..9).rev()) {
            let ms = u64::from(nth) * 100 + 199;
            assert_eq!(said(&mut model, ms).0, headlines[usize::from(nth)], "{config}");
        }
        assert_eq!(said(&mut model, 402).0, "n2 waits for x");
        assert_eq!(said(&mut model, 499).1, "n1: M → S, because n2 reads x.");
        let invalidated = "n2 and n3: S → I, because n1 needs the only copy of x.";
        assert_eq!(said(&mut model, 699).1, invalidated);
    }
}

#[test]
fn the_headline_outranks_the_step_at_which_the_access_ends() {
    let mut model = run("", &[(10, READ_1)]);
    seek(&mut model, 20_000);
    model.run.player = model.run.player.for_another_run();
    assert_eq!(Rendered::of(&model).text("#headline"), "n1: I → E, because nobody else has x.");
    let read = Operation::Read(Address { line: Line(0), word: 0 });
    act(&mut model, [of_lab(Look::Ask(NodeId(0), read))]);
    let page = Rendered::of(&model);
    assert_eq!(page.text("#headline"), "n1 stays in E, because reading x is a hit.");
    assert!(page.texts(".invitation").is_empty(), "a hit leaves nothing to play");
}

#[test]
fn overlapping_writes_are_told_one_by_one() {
    let mut model = run("", &[(10, READ_1), (30, READ_2), (60, WRITE_1), (61, WRITE_2)]);
    let first = "n2: S → I, because n1 needs the only copy of x";
    assert_eq!(said(&mut model, 72).0, first);
    // The request of n2 was stalled until this write.
    let passed = "n1: M → I, because n2 needs the only copy of x.";
    let expected =
        format!("n1: S → M, because it writes x | {first}. {passed} x moves from n1 to n2.");
    assert_eq!(told(&mut model, 77), expected);
    assert_eq!(told(&mut model, 99), format!("n2: I → M, because it writes x | {passed}"));
}

#[test]
fn a_reason_is_true_under_a_planted_bug_and_under_msi() {
    let script = [(10, READ_1), (50, READ_2), (100, WRITE_1), (150, READ_2)];
    let mut model = run(r#", "bugs": ["shared_written"]"#, &script);
    assert_eq!(said(&mut model, 149).0, "n1: S → M, although n2 still has x");
    let stale = "n2 stays in S, because reading x is a hit | n2's copy of x is stale.";
    assert_eq!(told(&mut model, 199), stale);
    let script = [(10, READ_1), (50, READ_2), (100, READ_3)];
    let mut model = run(r#", "bus": true, "bugs": ["sharer_forgotten"]"#, &script);
    assert_eq!(said(&mut model, 149).0, "n3: I → E, although n1 and n2 still have x");
    let mut model = run(r#", "features": { "exclusive": false }"#, &script);
    assert_eq!(said(&mut model, 49).0, "n1: I → S, because it reads x, and MSI has no state E");
}

#[test]
fn an_eviction_that_makes_room_belongs_to_its_access() {
    let mut model =
        run(r#", "features": { "capacity": 1 }"#, &[(10, READ_1), (50, r#"n1 "read": "y""#)]);
    let expected = "n1: I → E, because nobody else has y | To make room, n1 evicts x.";
    assert_eq!(told(&mut model, 99), expected);
}

#[test]
fn the_headline_outlasts_renewals_but_not_the_lease_or_the_cache() {
    let leases = r#", "features": { "cache_lease": 100 }"#;
    let mut model =
        run(leases, &[(50, READ_1), (5_000, r#""partition": [["n1"], ["n2", "n3", "h1"]]"#)]);
    assert_eq!(said(&mut model, 4_900).0, "n1: I → E, because nobody else has x");
    assert!(model.run.scene.steps() > 1_000);
    assert_eq!(said(&mut model, 5_900).0, "n1: E → I, because it has lost its lease on x");
    let mut model = run("", &[(10, READ_1), (50, r#""crash": "n1""#), (70, r#""restart": "n1""#)]);
    assert_eq!([60, 80].map(|ms| said(&mut model, ms).0), ["Nothing in progress"; 2]);
}

/// Tells whether the page's text names a transient state.
fn names_transient_state(model: &Model) -> bool {
    let text = Rendered::of(model).texts("*").concat();
    let mut transient = CacheState::ALL.iter().filter(|state| !state.is_stable());
    text.contains("S_D") || transient.any(|state| text.contains(state.name()))
}

#[test]
fn transient_states_are_named_only_on_request() {
    let mut model = run("", &[(10, READ_1), (30, READ_2), (60, WRITE_1), (61, WRITE_2)]);
    for ms in [10, 20, 35, 45, 61, 70, 71, 75] {
        said(&mut model, ms);
        assert!(!names_transient_state(&model), "{ms} ms");
    }
    act(&mut model, [of_lab(Look::Transient(true))]);
    assert!(names_transient_state(&model));
    let in_story = |link: &str| {
        let mut model = page();
        act(&mut model, [Action::Open(Open::Link(link.to_owned()))]);
        settle(&mut model);
        names_transient_state(&model)
    };
    assert!(!in_story("story=cache-silent-upgrade&step=5"));
    assert!(!in_story("story=cache-eviction-race&step=2"));
    assert!(in_story("story=cache-upgrade-race&step=3"), "this story is about them");
}

#[test]
fn a_bus_has_its_own_names_for_messages() {
    let mut model = page();
    open_file(&mut model, story!("cache-bus").json());
    let mut labels = |ms| {
        said(&mut model, ms);
        let page = Rendered::of(&model);
        assert!(!page.texts("*").concat().contains("Get"), "{ms} ms");
        assert_eq!(page.texts(".bus .stub").len(), 4);
        page.texts(".message .says")
    };
    assert_eq!(labels(12), ["BusRd x "]);
    assert_eq!(labels(62), ["Snooped x ", "Flush x=0 "]);
    assert_eq!(labels(97), ["BusRdX x "; 2]);
}
