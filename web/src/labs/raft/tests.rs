//! The lessons of the Raft lab, through the whole page.

use lockstep_core::lab::view::ServerView;
use lockstep_core::lab::{Choice, Lab, LabView, NodeName};
use lockstep_core::raft::setting::Setting;
use lockstep_core::sim::process::NodeId;

use super::reach::{majority_leader, minority_leader};
use crate::app::action::{Action, Open};
use crate::app::features::interventions::verbs;
use crate::app::model::{Model, Notice};
use crate::app::update::playground::{headline, idle, keys, opened, play, press};
use crate::app::update::tests::{act, fragment, page, seeds, settle};
use crate::app::view::rendered::Rendered;
use crate::player::interventions::Action::{Call, CutOff, Make};
use crate::shared::run::{Reason, Selection};
use crate::shared::words::Language;

/// Lists new runs on several seeds, each with a time that passes between two taps.
fn runs() -> impl Iterator<Item = (Model, u64)> {
    seeds(4, 40).zip([0, 200_000, 900_000, 5_000_000].into_iter().cycle()).map(|(seed, gap_us)| {
        let mut model = opened(Lab::Raft);
        make(&mut model, Choice::Reseed(seed + 2));
        (model, gap_us)
    })
}

fn make(model: &mut Model, choice: Choice) {
    play(model, Action::Interventions(Make(vec![choice])));
}

fn find(model: &Model, server: fn(&LabView) -> Option<&ServerView>) -> (NodeId, NodeName) {
    server(&model.run.scene.view).map(|it| (it.node, it.name)).expect("there is such a server")
}

fn follower(view: &LabView) -> Option<&ServerView> {
    view.servers.iter().find(|it| it.up && Some(it.name) != view.situation.leader)
}

fn write_here(model: &mut Model, server: NodeId) {
    let call = verbs(&model.run, Language::ENGLISH, server).remove(0).call;
    play(model, Action::Interventions(Call(call)));
}

/// Returns the headline, which must outlast a wait.
#[track_caller]
fn lasting(model: &mut Model, gap_us: u64) -> String {
    let said = headline(model);
    idle(model, gap_us);
    assert_eq!(headline(model), said);
    assert!(said.len() <= 96, "{said}");
    said
}

#[track_caller]
fn tap(model: &mut Model, key: &'static str, gap_us: u64) -> String {
    press(model, key);
    lasting(model, gap_us)
}

fn texts(model: &Model, selector: &str) -> Vec<String> {
    Rendered::of(model).texts(selector).iter().map(|it| it.trim_end().to_owned()).collect()
}

fn assert_link_replays(model: &mut Model) {
    let link = fragment(&act(model, [Action::Share]));
    assert!(link.len() < 1_100, "an address has 1,200 characters: {}", link.len());
    let mut other = page();
    act(&mut other, [Action::Open(Open::Link(link))]);
    settle(&mut other);
    assert_eq!(other.run.scene.digest, model.run.scene.digest);
    assert_eq!(other.run.scene.layout.clients, model.run.scene.layout.clients);
}

#[test]
fn the_lab_opens_with_a_leader_and_its_idle_clients_one_tap_away() {
    let mut model = opened(Lab::Raft);
    assert!(lasting(&mut model, 1_000_000).starts_with("The servers have elected n"));
    let labels: Vec<_> = keys(&model).into_iter().map(|key| key.label).collect();
    assert_eq!(labels, ["Write x=1", "Read x", "Crash the leader", "Partition"]);
    assert_eq!(texts(&model, ".node.client, .idle-clients"), ["4 idle clients"]);
    act(&mut model, [Action::Select(Some(Selection::Node(NodeId(5))))]);
    assert_eq!(texts(&model, ".node.client .name, .idle-clients"), ["c1", "c2", "c3", "c4"]);
}

#[test]
fn each_crash_of_a_leader_is_one_tap_until_no_majority_is_left() {
    for (mut model, gap_us) in runs() {
        for _ in 0..2 {
            let (_, old) = find(&model, majority_leader);
            let said = tap(&mut model, "crash", gap_us);
            let (_, new) = find(&model, majority_leader);
            let start = format!("{old} is down, so its heartbeats stop. {new} is elected for term");
            assert!(said.starts_with(&start) && said.ends_with("of 5 votes."), "{said}");
        }
        assert_link_replays(&mut model);
        for key in ["crash", "write"] {
            let said = tap(&mut model, key, gap_us);
            assert!(said.ends_with("a majority is 3, with only 2 of 5 servers running."), "{said}");
        }
        let said = tap(&mut model, "restart", gap_us);
        assert!(said.ends_with("with 3 of 5 votes."), "{said}");
    }
}

/// Partitions the cluster, lets `write` write on each side, and heals it.
fn split_brain(write: fn(&mut Model, NodeId)) {
    for (mut model, gap_us) in runs() {
        let said = tap(&mut model, "partition", gap_us);
        let (stale, old) = find(&model, minority_leader);
        let (current, new) = find(&model, majority_leader);
        assert!(
            said.starts_with(&format!("{old} is cut off, but still thinks it leads. {new} is"))
        );
        write(&mut model, stale);
        let reason = format!("{old} reaches only 2 of 5 servers, and a majority is 3.");
        assert_eq!(lasting(&mut model, gap_us), format!("x=1 is not committed. {reason}"));
        write(&mut model, current);
        assert_eq!(texts(&model, ".client .asks-for"), ["writes x=1", "writes x=2"]);
        assert_eq!(texts(&model, ".client .is-answered"), ["committed"]);
        assert_eq!(texts(&model, ".divide-line").len(), 1);
        let both = format!("{new} commits x=2 with 3 of 5. {old}'s x=1 is on only 2 of 5.");
        assert_eq!(lasting(&mut model, gap_us), both);
        let lost = "x=2 overwrites x=1, which was never committed.";
        let healed = format!("{old} sees {new}'s newer term and steps down. {lost}");
        assert_eq!(tap(&mut model, "partition", gap_us), healed);
        assert_eq!(texts(&model, ".log-row .entry text:not(.entry-term)"), ["x=2"; 5]);
        assert_link_replays(&mut model);
    }
}

#[test]
fn four_keys_write_on_both_sides_of_a_partition_and_overwrite_one() {
    split_brain(|model, _| {
        press(model, "write");
    });
}

#[test]
fn write_here_writes_on_its_own_side_of_a_partition() {
    split_brain(write_here);
}

#[test]
fn a_stale_write_outlasts_the_healing_until_the_next_write() {
    let mut model = opened(Lab::Raft);
    let said = ["partition", "write", "partition", "write", "read"]
        .map(|key| tap(&mut model, key, 300_000));
    assert!(said[2].contains("x=1 is still uncommitted, and lost if n"), "{said:?}");
    assert!(said[3].ends_with("x=2 overwrites x=1, which was never committed."), "{said:?}");
    assert!(said[4].contains(" reads x=2. "), "{said:?}");
}

#[test]
fn a_retry_is_told() {
    let mut model = opened(Lab::Raft);
    make(&mut model, Choice::Set { setting: Setting::Retries.number(), value: 1 });
    // Alone, the leader has no follower that would send the client back to it.
    let (leader, _) = find(&model, majority_leader);
    play(&mut model, Action::Interventions(CutOff(leader)));
    let said = ["write", "partition"].map(|key| tap(&mut model, key, 300_000));
    assert!(said[0].starts_with("c1 gets no answer, and retries."), "{said:?}");
    assert!(said[1].ends_with("x=1 is overwritten, but c1 has retried it."), "{said:?}");
}

#[test]
fn a_fifth_waiting_write_is_refused_until_a_client_gives_up() {
    let mut model = opened(Lab::Raft);
    press(&mut model, "partition");
    let (stale, _) = find(&model, minority_leader);
    (0..5).for_each(|_| write_here(&mut model, stale));
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::ClientsBusy)));
    assert_eq!(texts(&model, ".client .was-told"), ["waits: 2 of 5"; 4]);
    idle(&mut model, 1_000_000);
    assert!(tap(&mut model, "write", 0).contains("commits x=5"));
}

#[test]
fn a_follower_redirects_is_not_missed_catches_up_and_disrupts() {
    let mut model = opened(Lab::Raft);
    let ((node, name), (_, leader)) = (find(&model, follower), find(&model, majority_leader));
    write_here(&mut model, node);
    assert!(
        headline(&model).starts_with(&format!("{name} does not lead, so c1 turns to {leader}"))
    );
    make(&mut model, Choice::Crash(node));
    let kept = format!("{leader} still leads, and reaches a majority: 4 of 5 servers.");
    assert_eq!(headline(&model), format!("{name} is down. {kept}"));
    assert!(
        tap(&mut model, "write", 0).ends_with("a majority has stored it: at least 3 of 5 servers.")
    );
    assert!(tap(&mut model, "restart", 500_000).ends_with("catches up on 1 entry."));
    play(&mut model, Action::Interventions(CutOff(node)));
    assert_eq!(lasting(&mut model, 1_000_000), format!("{name} is cut off. {kept}"));
    let said = tap(&mut model, "partition", 500_000);
    assert!(said.starts_with(&format!("{name} is back with a newer term")), "{said}");
}

#[test]
fn a_paused_leader_is_replaced_and_steps_down_when_it_resumes() {
    let mut model = opened(Lab::Raft);
    let (leader, _) = find(&model, majority_leader);
    make(&mut model, Choice::Pause(leader));
    assert!(lasting(&mut model, 500_000).contains("is paused, so its heartbeats stop."));
    make(&mut model, Choice::Resume(leader));
    assert!(lasting(&mut model, 500_000).ends_with("newer term and steps down."));
}
