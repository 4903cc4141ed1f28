//! Tests of the Paxos lab's layouts, explanations and forms.

use lockstep_core::lab::{Lab, LabView, Names};
use lockstep_core::labs::paxos::picture::Board;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Page};
use crate::app::features::interventions::deed;
use crate::app::model::Model;
use crate::app::update::tests::{act, open_file, page, seek};
use crate::app::view::rendered::Rendered;
use crate::labs;
use crate::labs::declared::RequestForm;
use crate::labs::paxos::decree::voters_side;
use crate::labs::paxos::geometry::{self, Grid, Table};
use crate::labs::paxos::notes;
use crate::player::interventions::{Command, Deed, Tool};
use crate::shared::geometry::area::{assert_apart, assert_clear};
use crate::shared::geometry::{Area, Form, Layout, Room};
use crate::shared::words::Language;
use crate::tools::inspect::Tab;

fn at(story: &str, time_ms: u64) -> Model {
    let story = Story::named(story).expect("the story exists");
    let mut model = page();
    open_file(&mut model, story.json());
    seek(&mut model, time_ms * 1_000);
    model
}

fn head(story: &str, time_ms: u64) -> String {
    let (headline, remark) =
        labs::page(Lab::Paxos).head(Language::ENGLISH, &at(story, time_ms).run.scene.view);
    format!("{headline}. {remark}")
}

fn ballot_notes(view: &LabView) -> Vec<String> {
    let Some(Board::Decree(decree)) = view.picture() else { panic!("it is no single decree") };
    decree.ballots.iter().map(|row| notes::ballot(Language::ENGLISH, decree, row).title).collect()
}

#[test]
fn the_headline_tells_chosen_from_learned() {
    let said = |time_ms| head("paxos-chosen", time_ms);
    assert_eq!(said(130), "No value is chosen yet. Ballot 1.1: X is 1 vote short.");
    assert_eq!(said(220), "X is chosen. Nobody has learned it.");
    assert_eq!(said(564), "X is chosen. Known only to n3.");
    assert_eq!(head("paxos-disjoint-quorums", 580), "X and Y are chosen. The servers disagree.");
    let gap = "n1 leads in ballot 1.1. Slot 3 is a gap: later commands must wait.";
    assert_eq!(head("paxos-gap", 520), gap);
    assert_eq!(head("paxos-gap", 760), "n2 leads in ballot 2.2. Slots 1 to 4 are chosen.");
}

#[test]
fn the_note_says_why_nobody_has_learned_a_chosen_value() {
    let why = |model: &Model| match model.run.scene.view.picture() {
        Some(Board::Decree(decree)) => notes::learners(Language::ENGLISH, decree).detail,
        _ => panic!("it is no single decree"),
    };
    assert_eq!(why(&at("paxos-chosen", 144)), "n1 is waiting for the votes.");
    assert_eq!(why(&at("paxos-chosen", 220)), "Its proposer n1 is down.");
    let mut model = page();
    let file = r#"{ "lockstep": 1, "lab": "paxos", "until": "1s",
        "config": { "servers": 3, "features": { "backoff": false },
            "network": { "delay": ["40ms", "40ms"] }, "disk": { "sync": ["1ms", "1ms"] } },
        "choices": [{ "at": "0ms", "client": "n1", "propose": { "value": "X" } },
            { "at": "82ms", "client": "n3", "propose": { "value": "Y" } }] }"#;
    open_file(&mut model, file);
    seek(&mut model, 164_000);
    assert_eq!(why(&model), "n1 gave ballot 1.1 up.");
}

#[test]
fn each_ballot_is_explained_by_its_own_votes() {
    let model = at("paxos-different-ballots", 880);
    let expected =
        ["X is 1 vote short", "Y is 1 vote short", "n3 must propose X, not Z", "Y is chosen"];
    assert_eq!(ballot_notes(&model.run.scene.view), expected);
}

#[test]
fn a_chosen_value_stays_when_a_bug_reuses_its_ballot() {
    let said = head("paxos-bug-ballot-reused", 5_000);
    assert!(said.starts_with("Y and X are chosen."), "{said}");
}

#[test]
fn quorums_overlap_unless_they_are_too_small() {
    let overlap = |story, time_ms| match at(story, time_ms).run.scene.view.picture() {
        Some(Board::Decree(decree)) => decree.overlap().iter().collect::<Vec<_>>(),
        _ => panic!("it is no single decree"),
    };
    assert_eq!(overlap("paxos-chosen", 482), [NodeId(1)]);
    assert_eq!(overlap("paxos-disjoint-quorums", 580), []);
}

#[test]
fn each_quorum_is_named_on_the_side_of_its_servers() {
    let side = |story, time_ms| match at(story, time_ms).run.scene.view.picture() {
        Some(Board::Decree(decree)) => voters_side(decree, 3),
        _ => panic!("it is no single decree"),
    };
    assert_eq!(side("paxos-chosen", 130), 1, "n1 and n2 have answered, and nobody has voted");
    assert_eq!(side("paxos-chosen", 482), 0, "n1 and n2 have voted, and n2 and n3 answered");
    assert_eq!(side("paxos-bug-first-vote-adopted", 5_000), 1, "it is the other way round");
}

#[test]
fn the_timeline_marks_the_deciding_vote_and_the_first_learner() {
    let view = at("paxos-chosen", 700).run.scene.view;
    let moments = labs::page(Lab::Paxos).key_moments(Language::ENGLISH, &view);
    let places: Vec<_> = moments.iter().map(|it| (it.time_us, it.node)).collect();
    assert_eq!(places, [(143_000, NodeId(1)), (543_000, NodeId(2))]);
}

#[test]
fn a_request_goes_to_a_server_or_to_a_client_of_the_store() {
    let tool = |story| match deed(&at(story, 0), Command::Operate) {
        Ok(Deed::Ask(tool)) => tool,
        other => panic!("no bar opens: {other:?}"),
    };
    assert!(tool("paxos-chosen").own::<RequestForm>().is_some());
    assert!(matches!(tool("paxos-gap"), Tool::Operate(_)));
}

#[test]
fn nothing_overlaps_and_nothing_leaves_the_stage() {
    let parts = |layout: &Layout| {
        let own = layout.own.as_ref().expect("the layout has parts");
        let grid = own.get::<Grid>().map(|grid| vec![grid.ballots, grid.learners.unwrap()]);
        grid.or_else(|| Some(vec![own.get::<Table>()?.rows])).expect("it is a grid or a table")
    };
    for (servers, clients) in (1..=9).flat_map(|one| (0..=4).map(move |other| (one, other))) {
        for room in Room::samples() {
            let lay_out = if clients == 0 { geometry::decree } else { geometry::log };
            let layout = lay_out(Names { servers, clients, ..Names::default() }, room);
            let areas = [layout.drawn(), parts(&layout)].concat();
            let what = format!("{servers} + {clients}, {room:?}");
            assert_apart(&areas, (layout.width, layout.height), &what);
        }
    }
}

#[test]
fn only_a_log_has_the_clients_tab_and_the_key_skips_missing_tabs() {
    let visited = |story| {
        let mut model = at(story, 0);
        [(); 5].map(|()| {
            act(&mut model, [Action::Page(Page::NextTab)]);
            model.tab
        })
    };
    let (decree, log) = (visited("paxos-chosen"), visited("paxos-gap"));
    assert_eq!(decree[..4], [Tab::Inspect, Tab::Events, Tab::Rules, Tab::Checks]);
    assert!(!decree.contains(&Tab::Clients));
    assert_eq!(log, [Tab::Inspect, Tab::Events, Tab::Rules, Tab::Checks, Tab::Clients]);
}

#[test]
fn a_clients_messages_cross_no_server_and_no_log() {
    for (servers, room) in (1..=9).flat_map(|count| Room::samples().map(move |room| (count, room)))
    {
        let layout = geometry::log(Names { servers, clients: 2, ..Names::default() }, room);
        let servers = usize::from(servers);
        let cards = (0..servers).map(|server| layout.card(server));
        let rows: Vec<_> = cards.map(|card| Area { width: layout.width, ..card }).collect();
        for (server, client) in (0..servers).flat_map(|it| [(it, servers), (it, servers + 1)]) {
            let lane = geometry::lane(&layout, client, server, 1.0).expect("it has a lane");
            assert_clear(lane, &rows, &format!("{client} to {server}, {room:?}"));
        }
    }
}

#[test]
fn a_phone_says_which_value_each_proposer_wants() {
    let mut model = at("paxos-duel", 91);
    model.run.window.form = Form::Narrow;
    model.run.lay_out(true);
    let row = Rendered::of(&model).text("[data-ballot='2.3']");
    assert!(row.contains("Ballot 2.3 · n3 wants Y"), "{row}");
}
