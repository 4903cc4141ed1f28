//! The menu of every node in every lab, through the whole page.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::sim::process::NodeId;

use super::placement::{self, overlap};
use super::{MAX_ENTRIES, area, heading};
use crate::app::action::{Action as Any, Open, Page};
use crate::app::effect::Effect;
use crate::app::features::interventions::{deed, verbs};
use crate::app::model::Model;
use crate::app::update::playground::{idle, opened, play};
use crate::app::update::tests::{act, open_file, page, seek};
use crate::app::view::rendered::{Rendered, offered_actions};
use crate::player::interventions::sides::move_across;
use crate::player::interventions::{Action, Command, Deed, Tool, verb};
use crate::shared::run::Selection;
use crate::shared::words::Language;
use crate::tools::inspect::Tab;

/// The picture's room in a window of 1280 × 720.
const ROOM_PX: [u32; 2] = [1_248, 490];
const FOLLOWER: NodeId = NodeId(1);

/// Returns five Raft servers, of which n1 leads.
fn cluster() -> Model {
    let mut model = page();
    open_file(&mut model, "{lockstep: 1, lab: 'raft', choices: [{at: '1ms', timeout: 'n1'}]}");
    seek(&mut model, 300_000);
    model.shows_details = false;
    model
}

fn send(model: &mut Model, action: Action) -> Vec<Effect> {
    act(model, [Any::Interventions(action)])
}

fn labels(model: &Model) -> Vec<String> {
    Rendered::of(model).texts(".node-menu .button")
}

/// Opens a node's menu, and lists the labels on each page.
fn pages(model: &mut Model, node: NodeId) -> Vec<Vec<String>> {
    act(model, [Any::Touch(node)]);
    let mut pages = vec![labels(model)];
    while pages.concat().last().is_some_and(|label| label == "More") {
        send(model, Action::TurnMenu(pages.len()));
        pages.push(labels(model));
    }
    pages
}

#[test]
fn a_follower_has_the_usual_entries_under_a_sentence() {
    let mut model = cluster();
    let usual = "Crash, Write here, Read here, Time out, Cut off, Pause, Log lines, More";
    assert_eq!(pages(&mut model, FOLLOWER)[0].join(", "), usual);
    assert_eq!(heading::of(&model.run, Language::ENGLISH, FOLLOWER), "n2 follows n1 in term 1.");
    send(&mut model, Action::Choose(Command::Crash));
    assert_eq!(pages(&mut model, FOLLOWER)[0], ["Restart", "Log lines", "More"]);
    assert_eq!(heading::of(&model.run, Language::ENGLISH, FOLLOWER), "n2 is down.");
}

#[test]
fn every_entry_closes_the_menu_and_only_a_panel_or_a_shortcut_keeps_the_halo() {
    let others = offered_actions(&cluster(), || "");
    let at_page = |number| {
        let mut model = cluster();
        act(&mut model, [Any::Touch(FOLLOWER), Any::Interventions(Action::TurnMenu(number))]);
        model
    };
    let mut entries = [0, 1].map(|number| offered_actions(&at_page(number), || "")).concat();
    entries.retain(|it| {
        !others.contains(it) && !matches!(it, Any::Interventions(Action::TurnMenu(_)))
    });
    assert!(entries.contains(&Any::Page(Page::Tab(Tab::Inspect))));
    for entry in entries {
        let mut model = at_page(0);
        act(&mut model, [entry.clone()]);
        assert_eq!(model.per_run.interventions.node_menu, None, "{entry:?}");
        assert_eq!(model.run.selection.is_some(), model.shows_panel(), "{entry:?}");
    }
    let mut model = at_page(0);
    send(&mut model, Action::Do(Command::Crash));
    assert_eq!(model.run.selection, Some(Selection::Node(FOLLOWER)));
}

#[test]
fn the_menu_stays_open_while_the_run_plays() {
    let mut model = opened(Lab::Raft);
    idle(&mut model, 1_000_000);
    act(&mut model, [Any::Touch(FOLLOWER)]);
    let shown = |model: &Model| (labels(model), area(&model.run, FOLLOWER, MAX_ENTRIES));
    let before = shown(&model);
    idle(&mut model, 1_000_000);
    assert_eq!(shown(&model), before);
    play(&mut model, Any::Interventions(Action::Choose(Command::Crash)));
    assert!(model.run.player.is_playing() && !model.run.scene.view.servers[1].up);
}

#[test]
fn a_form_takes_the_focus_when_it_opens_and_not_when_it_is_edited() {
    let mut model = cluster();
    assert!(send(&mut model, Action::Do(Command::Operate)).contains(&Effect::FocusForm));
    let Tool::Operate(form) = model.per_run.interventions.tool.clone() else { panic!("no form") };
    assert!(!send(&mut model, Action::Form(form)).contains(&Effect::FocusForm));
}

#[test]
fn a_partition_starts_empty_and_a_node_then_moves_across() {
    let mut model = cluster();
    act(&mut model, [Any::Touch(FOLLOWER), Command::Partition.into()]);
    assert_eq!(model.per_run.interventions.tool, Tool::Partition { side: Vec::new() });
    assert!(Rendered::of(&model).text(".tools .ask").contains("drag a line"));
    act(&mut model, [Any::Touch(NodeId(0)), Any::Interventions(Action::Confirm)]);
    assert!(pages(&mut model, FOLLOWER)[0].contains(&"Move across".to_owned()));
    let sides = vec![[0, 1].map(NodeId).to_vec(), [2, 3, 4].map(NodeId).to_vec()];
    assert_eq!(move_across(&model.run, FOLLOWER), Some(Choice::Partition(sides)));
    assert_eq!(move_across(&model.run, NodeId(0)), Some(Choice::HealAll));
    send(&mut model, Action::Heal { from: NodeId(0), to: NodeId(4), both_ways: true });
    assert_eq!(move_across(&model.run, FOLLOWER), None, "n5 reaches both sides");
}

#[test]
fn a_menu_stays_in_the_room_and_beside_its_node_and_in_a_ring_off_all_nodes() {
    for lab in Lab::ALL {
        let mut model = page();
        act(&mut model, [Any::Open(Open::Lab(lab))]);
        if lab == Lab::Raft {
            // A ring has room for a menu only with few clients, and without the log table.
            open_file(&mut model, "{ lockstep: 1, lab: 'raft' }");
        }
        model.run.resize(ROOM_PX);
        let layout = &model.run.scene.layout;
        let (room, _) = placement::room(layout, Some(ROOM_PX));
        for (index, node) in (0..layout.bodies()).zip((0..).map(NodeId)) {
            let (area, _) = area(&model.run, node, MAX_ENTRIES);
            assert!(overlap(area, room) > area.width * area.height - 0.1, "{lab:?} {index}");
            let covers = |body| overlap(area, layout.card(body)) > 0.1;
            assert!(!covers(index), "{lab:?} {index}");
            let gap = placement::gap(area, layout.card(index));
            assert!(gap < 80.0 || !layout.shows(index), "{lab:?} {index}: {gap}");
            assert!(lab != Lab::Raft || !(0..layout.bodies()).any(covers), "{index}");
        }
    }
}

mod long {
    use super::*;

    #[test]
    fn every_menu_is_short_has_one_order_and_reaches_every_request() {
        for lab in Lab::with_protocol() {
            let mut model = opened(lab);
            for node in (0..).map(NodeId).take(model.run.scene.layout.bodies()) {
                let pages = pages(&mut model, node);
                let (all, what) = (pages.concat(), format!("{lab:?} {node:?} {pages:?}"));
                assert!(pages.iter().all(|page| page.len() <= MAX_ENTRIES), "{what}");
                let order =
                    ["Crash", "a verb", "Time out", "Cut off", "Pause", "Log lines", "More"];
                let rank = |label: &String| order.iter().position(|it| *it == label.as_str());
                let ranks: Vec<_> = pages[0].iter().map(|it| rank(it).unwrap_or(1)).collect();
                assert!(ranks.is_sorted() && ranks.ends_with(&[5, 6]), "{what}");

                let verbs = verbs(&model.run, Language::ENGLISH, node);
                assert!(verbs.iter().all(|verb| all.contains(&verb.label)), "{what}");
                let has_form = all.iter().any(|label| label.ends_with('…'));
                assert!(has_form || verbs.iter().all(|verb| verb.change.is_none()), "{what}");
                match deed(&model, Command::Operate) {
                    Ok(Deed::Ask(tool)) => assert!(has_form || !tool.concerns(node), "{what}"),
                    Ok(Deed::Make(choice)) => {
                        let mut made =
                            verbs.into_iter().map(|it| verb::choices(&model.run, it.call));
                        assert!(made.any(|choices| choices.contains(&choice)), "{what}");
                    }
                    _ => {}
                }
                assert!(heading::of(&model.run, Language::ENGLISH, node).ends_with('.'), "{what}");
            }
        }
    }
}
