//! Lies as a user makes them, on the whole page.

use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;

use super::*;
use crate::app::action::{Action, Open};
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, page, seek};
use crate::player::interventions::{Action as Act, Command};
use crate::shared::words::Language;

/// Opens a story in the laboratory, and makes the leader at `time_us` lie.
fn with_lying_leader(story: Story, time_us: u64) -> (Model, NodeId) {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Story(story))]);
    seek(&mut model, time_us);
    let leader = model.run.scene.view.situation.leader.expect("a server leads");
    let leader = model.run.session.names().id(leader).expect("it is a node");
    act(&mut model, [Action::Touch(leader), Action::from(Command::Lie)]);
    (model, leader)
}

/// Returns each server's value of the key that the copies write.
fn values(model: &Model) -> Vec<&str> {
    let servers = model.run.scene.view.servers.iter();
    servers.map(|it| it.store.iter().find(|(key, _)| key == KEY).map_or("", |it| &it.1)).collect()
}

fn harm(model: &Model) -> Option<String> {
    Language::ENGLISH.main_harm_by_liars(&model.run.scene.checks, model.run.session.names())
}

#[test]
fn the_default_sides_divide_all_other_nodes_evenly() {
    for (servers, clients) in (1..=9).flat_map(|one| (0..=4).map(move |other| (one, other))) {
        let names = LabConfig { servers, clients, ..LabConfig::default() }.names();
        for liar in (0..servers).map(NodeId) {
            let sides = default_sides(names, liar);
            let mut all = [&sides[0][..], &sides[1], &[liar]].concat();
            all.sort_unstable();
            assert_eq!(all, (0..names.count()).map(NodeId).collect::<Vec<_>>());
            let [first, second] = sides.map(|side| side.iter().filter(|it| it.0 < servers).count());
            assert!(first.abs_diff(second) <= 1, "{servers} servers");
        }
    }
}

#[test]
fn with_two_idle_clients_a_lie_is_enough_to_make_the_followers_disagree() {
    let (mut model, _) = with_lying_leader(story!("minority-leader"), 600_000);
    assert_eq!(harm(&model), None);
    seek(&mut model, 790_000);
    assert_eq!(values(&model), ["A", "A", "B", "A", "B"]);
    let harm = harm(&model).expect("the followers disagree");
    assert!(harm.starts_with("Honest servers disagreed at 0.6"), "{harm}");
    assert!(harm.ends_with("does not allow for so many lying servers."), "{harm}");
}

#[test]
fn a_single_client_writes_to_one_copy_and_then_to_the_other() {
    let (mut model, leader) = with_lying_leader(story!("first-election"), 1_000_000);
    let remark = view::remark(&model.run, Language::ENGLISH).expect("a server lies");
    assert!(remark.ends_with("n5b has no client: send it a write."), "{remark}");
    let write = || Action::Interventions(Act::WriteTo(leader, 1));
    act(&mut model, [write()]);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::ClientsBusy)));
    seek(&mut model, 1_200_000);
    assert_eq!(harm(&model), None);
    act(&mut model, [write()]);
    seek(&mut model, 1_400_000);
    assert_eq!(values(&model), ["A", "A", "B", "B", "A"]);
    assert!(harm(&model).is_some());
}

#[test]
fn a_run_with_a_workload_gets_no_extra_writes() {
    let (model, _) = with_lying_leader(story!("leader-crash"), 600_000);
    let mut own = model.run.session.choices().iter().filter(|(at, _)| at.time_us == 600_000);
    assert!(matches!(own.next(), Some((_, Choice::Twin { .. }))));
    assert_eq!(own.next(), None);
}

#[test]
fn the_same_command_stops_the_lie() {
    let (mut model, _) = with_lying_leader(story!("first-election"), 1_000_000);
    assert_eq!(model.run.scene.view.liars.len(), 1);
    act(&mut model, [Action::from(Command::Lie)]);
    assert_eq!(model.run.scene.view.liars, []);
}

#[test]
fn only_a_running_server_of_a_lab_with_liars_can_lie() {
    for lab in Lab::ALL {
        let mut model = page();
        act(&mut model, [Action::Open(Open::Lab(lab))]);
        assert_eq!(toggle(&model.run, NodeId(0)).is_ok(), lab.can_lie(), "{lab:?}");
    }
    let mut model = page();
    assert_eq!(toggle(&model.run, NodeId(5)), Err(Reason::CannotLie), "a client");
    act(&mut model, [Action::Touch(NodeId(0)), Action::from(Command::Pause)]);
    assert_eq!(toggle(&model.run, NodeId(0)), Err(Reason::IsPaused));
    act(&mut model, [Action::from(Command::Crash)]);
    assert_eq!(toggle(&model.run, NodeId(0)), Err(Reason::IsDown));
}
