//! Claims that the oracle must refute, and the walks.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::sim::process::NodeId;

use super::walk::Tally;
use super::{replay, walk, what_if};
use crate::app::action::Action;
use crate::app::features::autoplay::case_tests::{cache_with_leases, make, node, three_phase};
use crate::app::update::playground::{opened, press};
use crate::app::update::tests::{act, seeds, seek};
use crate::labs::obstacle::Fault;
use crate::labs::play::Claim;
use crate::shared::run::Play;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const H1: NodeId = NodeId(3);

#[test]
fn a_message_that_was_never_sent_is_refuted() {
    let model = &mut cache_with_leases();
    press(model, "write");
    make(model, Choice::Pause(N1));
    press(model, "read");
    assert!(!replay::holds(&model.run, &Claim::Sent(N1, N2)));
    assert!(replay::holds(&model.run, &Claim::Sent(node(model, "h1"), N2)));
}

#[test]
fn a_wait_that_ends_by_itself_is_not_blocked() {
    for (mut model, is_blocked) in [(three_phase(), false), (opened(Lab::Commit), true)] {
        press(&mut model, "crash");
        let crash = model.run.session.end_of_move(model.run.session.moves().len() - 1);
        act(&mut model, [Action::Play(Play::Stop)]);
        seek(&mut model, crash.time_us + 100_000);
        assert_eq!(replay::holds(&model.run, &Claim::Blocked(N2)), is_blocked);
    }
}

#[test]
fn a_bystander_cannot_be_blamed() {
    let model = &mut opened(Lab::Cache);
    make(model, Choice::Pause(N3));
    make(model, Choice::Crash(H1));
    press(model, "read");
    assert!(!replay::holds(&model.run, &Claim::Blames(N1, Fault::Paused(N3))));
    assert!(replay::holds(&model.run, &Claim::Blames(N1, Fault::Down(H1))));
}

#[test]
fn servers_serve_only_with_a_majority() {
    let model = &mut opened(Lab::Paxos);
    for (node, serves) in [(N1, true), (N2, false)] {
        make(model, Choice::Crash(node));
        assert!(replay::holds(&model.run, &Claim::Serves(serves)));
        assert!(!replay::holds(&model.run, &Claim::Serves(!serves)));
    }
}

#[test]
fn a_home_that_is_cut_off_and_a_shop_without_machines_serve_nobody() {
    let model = &mut opened(Lab::Cache);
    assert!(replay::holds(&model.run, &Claim::Serves(true)));
    make(model, Choice::Partition(vec![vec![H1], vec![N1, N2, N3]]));
    assert!(!replay::holds(&model.run, &Claim::Serves(true)));

    let model = &mut opened(Lab::System);
    for (node, serves) in [(N1, true), (N2, false)] {
        make(model, Choice::Crash(node));
        assert_eq!(replay::holds(&model.run, &Claim::Serves(true)), serves);
    }
}

/// Returns the seeds of the walks.
fn chosen_seeds(short: u64, long: u64) -> std::ops::Range<u64> {
    let Ok(range) = std::env::var("LOCKSTEP_WALKS") else { return seeds(short, long) };
    let (first, end) = range.split_once("..").expect("LOCKSTEP_WALKS is FIRST..END");
    first.parse().unwrap()..end.parse().unwrap()
}

mod long {
    use super::*;

    #[test]
    fn no_claim_in_free_play_is_refuted() {
        let mut tally = Tally::default();
        for lab in Lab::with_protocol().filter(|lab| lab.name() != "example") {
            chosen_seeds(4, 230).for_each(|seed| walk::in_lab(lab, seed, &mut tally));
        }
        tally.judge();
    }

    #[test]
    fn no_comparison_of_what_if_is_refuted() {
        let mut tally = what_if::Tally::default();
        for lab in Lab::with_protocol().filter(|lab| lab.name() != "example") {
            chosen_seeds(24, 190).for_each(|seed| what_if::in_lab(lab, seed, &mut tally));
        }
        // In this lesson, a duel goes on after its value is chosen.
        what_if::in_lab(Lab::Paxos, 5_108, &mut tally);
        tally.judge();
    }

    /// In these walks, a request has met a fault that it can do without.
    #[test]
    fn no_bystander_is_blamed() {
        let mut tally = Tally::default();
        let walks: [(Lab, &[u64]); _] = [
            (Lab::Raft, &[13_084]),
            (Lab::Locks, &[4214]),
            (
                Lab::Cache,
                &[24, 69, 192, 4116, 4120, 10_002, 10_003, 10_210, 11_088, 11_094, 12_064],
            ),
            (Lab::Queue, &[4192, 4221, 11_026]),
        ];
        for (lab, seeds) in walks {
            seeds.iter().for_each(|seed| walk::in_lab(lab, *seed, &mut tally));
        }
        tally.judge();
    }

    #[test]
    fn no_claim_in_a_figure_is_refuted() {
        let mut tally = Tally::default();
        chosen_seeds(4, 30).for_each(|seed| walk::in_figures(seed, &mut tally));
        tally.judge();
    }
}
